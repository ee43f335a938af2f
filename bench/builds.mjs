// The other builds of landform that bench/run.mjs can measure. Each function returns the path of a command.
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { buildExecutable } from "../scripts/build-executable.mjs";
import { cacheDirectory } from "../scripts/cache-directory.mjs";
import { executableNode } from "../scripts/executable-node.mjs";
import { runNpm } from "../scripts/run-npm.mjs";

/** Version 0.7.0, for a clone that has no tag of a release. */
const untaggedRelease = "d9fbe359";

/** The newest release before the checked-out commit. It is built once, and kept in the cache directory. */
export function buildLastRelease(root) {
  const git = (...argv) => execFileSync("git", argv, { cwd: root, encoding: "utf8" }).trim();
  const tag = spawnSync("git", ["describe", "--tags", "--abbrev=0", "--match=v[0-9]*", "HEAD^"], { cwd: root });
  const release = tag.status === 0 ? String(tag.stdout).trim() : untaggedRelease;
  const commit = git("rev-parse", "--verify", `${release}^{commit}`);
  const directory = cacheDirectory(`release-${commit}`);
  // The code cache is the last thing that a build writes.
  if (!existsSync(path.join(directory, "dist", "code-cache"))) {
    console.error(`Building the release ${release} in ${directory}`);
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true });
    git("archive", `--output=${path.join(directory, "source.tar")}`, commit);
    execFileSync("tar", ["-xf", "source.tar"], { cwd: directory });
    runNpm(["ci", "--no-audit"], directory);
    for (const name of ["source.tar", "node_modules"]) rmSync(path.join(directory, name), { recursive: true });
  }
  return path.join(directory, "bin", "landform");
}

/** The executable that `npm run release` would make of `dist`, in the empty directory `scratch`. */
export async function buildOwnExecutable(root, scratch) {
  const node = executableNode();
  if (node.problem !== undefined) throw new Error(node.problem);
  console.error(`Building the executable with Node.js ${node.version}`);
  const installation = path.join(scratch, "package");
  const filter = (file) => !/[\\/]dist[\\/](code-cache|release)$/.test(file);
  for (const name of ["package.json", "bin", "dist"])
    cpSync(path.join(root, name), path.join(installation, name), { recursive: true, filter });
  const built = path.join(scratch, "built");
  await buildExecutable({ installation, node, scratch, output: built });
  // Linux maps a file that was just written in one piece in larger parts, which would add 20 MiB to its measured memory.
  const installed = path.join(scratch, process.platform === "win32" ? "landform.exe" : "landform");
  cpSync(built, installed);
  return installed;
}
