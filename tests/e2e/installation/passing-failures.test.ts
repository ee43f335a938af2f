import { execFileSync } from "node:child_process";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { dialects } from "@landform/dialect";
import { SharedDownloads } from "@landform/installer";
import { describe, expect, it, onTestFinished } from "vitest";
import { ReleaseFinder } from "../../../packages/repository/edits/src/upgrade/releases/release-finder.js";
import { SourceCopier } from "../../../packages/repository/multi-root/src/units/source-copier.js";
import { RemoteModules } from "../../../packages/repository/repository/src/states/remote-modules.js";
import { temporaryDirectory } from "../../support/directories.mjs";

/** A module whose Git repository cannot be fetched until `publish` is called. */
function unavailableModule() {
  const directory = temporaryDirectory({ "module/main.tf": "" }, onTestFinished);
  const cwd = path.join(directory, "module");
  const env = { PATH: process.env.PATH, HOME: directory };
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.com", ...args], { cwd, env });
  function publish() {
    git("init", "-q");
    git("add", ".");
    git("commit", "-qm", "First");
    git("tag", "v1.0.0");
  }
  const options = { directory, env, dialect: dialects.terraform, signal: new AbortController().signal };
  return { address: `git::${pathToFileURL(cwd)}`, options, publish };
}

describe("after a failure, the same command asks again for", () => {
  it("a unit's source", async () => {
    const { address, options, publish } = unavailableModule();
    const copier = new SourceCopier({ ...options, project: () => ({}) });
    const source = { package: { kind: "remote", address }, copyDirectory: path.join(options.directory, "cache/copy") };
    expect(await copier.fetchSource(source)).toBeUndefined();
    publish();
    expect(await copier.fetchSource(source)).toContain(".landform-packages");
  });

  it("a module that may read a state", async () => {
    const { address, options, publish } = unavailableModule();
    const modules = new RemoteModules(options.signal);
    onTestFinished(() => modules.close());
    const range = { filename: "main.tf", start: { line: 1 } };
    const call = { name: "m", range, source: address, sourceAddress: { kind: "remote", address, subdirectory: "" } };
    const request = { path: ["m"], call, parentDirectory: options.directory };
    expect(await modules.resolve(request, options)).toBeUndefined();
    publish();
    expect(await modules.resolve(request, options)).toBe("unrelated");
  });

  it("a repository's releases", async () => {
    const { address, options, publish } = unavailableModule();
    const finder = new ReleaseFinder(new SharedDownloads(options.directory));
    const dependency = { fetchedFrom: { kind: "git", address }, present: "v1.0.0", address };
    expect(await finder.releasesOf(dependency, options)).toHaveProperty("reason");
    publish();
    expect(await finder.releasesOf(dependency, options)).toMatchObject({ all: [{ name: "v1.0.0" }] });
  });
});
