// Builds of earlier commits, for the scripts that compare this source with a release.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { cacheDirectory } from "./cache-directory.ts";
import { runNpm } from "./run-npm.ts";

/** Version 0.12.0, for a clone that has no tag of a release. */
const untaggedRelease = "541a79672";

/** The tag or the commit of the newest release before the commit that is checked out in `root`. */
export function lastRelease(root: string): string {
  const tag = spawnSync("git", ["describe", "--tags", "--abbrev=0", "--match=v[0-9]*", "HEAD^"], { cwd: root });
  return tag.status === 0 ? String(tag.stdout).trim() : untaggedRelease;
}

/** The full ID of the commit that a tag, a branch or a short ID names. */
export function commitOf(root: string, revision: string): string {
  return execFileSync("git", ["rev-parse", "--verify", `${revision}^{commit}`], { cwd: root, encoding: "utf8" }).trim();
}

/** Returns the `bin/landform` of any commit. It is built once, and kept with its source in the cache directory. */
export function buildRelease(root: string, release: string = lastRelease(root)): string {
  const commit = commitOf(root, release);
  const directory = cacheDirectory(`release-${commit}`);
  // The code cache is the last thing that a build writes.
  if (!existsSync(path.join(directory, "dist", "code-cache"))) {
    console.error(`Building the release ${release} in ${directory}`);
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true });
    execFileSync("git", ["archive", `--output=${path.join(directory, "source.tar")}`, commit], { cwd: root });
    execFileSync("tar", ["-xf", "source.tar"], { cwd: directory });
    runNpm(["ci", "--no-audit"], directory);
    for (const name of ["source.tar", "node_modules"]) rmSync(path.join(directory, name), { recursive: true });
  }
  return path.join(directory, "bin", "landform");
}
