import { statSync, symlinkSync } from "node:fs";
import path from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { temporaryDirectory, writeFiles } from "../../../../../tests/support/directories.mjs";
import {
  announceRun,
  basesIn,
  latestDigests,
  logBuilds,
  readBuildLog,
  readUnloggedRun,
  withoutEnvironment,
} from "./build-log.js";
import { sha256, stampsOf } from "./built-file.js";
import { copiesFolder, readCopy } from "./kept-builds.js";

const zip = "app/out.zip";
let packages = {};
beforeEach(({ onTestFinished }) => {
  const files = { "usual/app/main.tf": "downloaded", "own/app/main.tf": "downloaded" };
  const rootDirectory = temporaryDirectory(files, onTestFinished);
  const [usual, own] = ["usual", "own"].map((name) => path.join(rootDirectory, name));
  packages = { rootDirectory, usual, own, keys: ["app"], environment: "dev" };
});

/** The log after a run of `blocks` that writes `files`. A write must change the size: file times may be coarse. */
async function run(environment, files, blocks = ["a"]) {
  const before = Object.fromEntries(await stampsOf(packages));
  writeFiles(packages.usual, files);
  await logBuilds(packages, { environment, builders: { app: blocks }, before });
  return Object.fromEntries(await readBuildLog(packages));
}

describe("a file that a run writes", () => {
  it("is logged and kept, with its time, mode and base", async () => {
    const log = await run("dev", { [zip]: "1" });
    const { mode, mtimeMs } = statSync(path.join(packages.usual, zip));
    const details = { mode: mode & 0o777, mtimeMs: Math.floor(mtimeMs), base: await (await basesIn(packages))(zip) };
    expect(log).toEqual({
      [zip]: { digests: { dev: sha256("1") }, builders: ["a"], details: { dev: details }, replacedUnlogged: false },
    });
    expect(String((await readCopy(packages.usual, sha256("1"))).bytes)).toBe("1");
  });

  it("has each environment's latest digest, and a base only for this environment", async () => {
    await run("dev", { [zip]: "1" });
    await run("prod", { [zip]: "22" });
    const { digests, details } = (await run("dev", { [zip]: "333" }))[zip];
    expect(digests).toEqual({ dev: sha256("333"), prod: sha256("22") });
    expect([typeof details.dev.base, typeof details.prod.base]).toEqual(["string", "undefined"]);
    expect(latestDigests(await readBuildLog(packages))).toEqual(new Set([sha256("333"), sha256("22")]));
  });

  it.each([
    [["a", "b"], ["b", "c"], ["b"]],
    [["a"], ["a", "b"], ["a"]],
    [["a"], ["b", "c"], ["b", "c"]],
  ])("after runs of %j and of %j is built by one of %j", async (first, second, want) => {
    await run("dev", { [zip]: "1" }, first);
    expect((await run("dev", { [zip]: "22" }, second))[zip].builders).toEqual(want);
  });

  it.each([
    [zip, true],
    ["app/main.tf", false],
  ])("remembers whether %s replaced an unknown environment's build: %s", async (file, want) => {
    writeFiles(packages.usual, { [zip]: "unlogged" });
    await run("dev", { [file]: "1" });
    expect((await run("prod", { [file]: "22" }))[file].replacedUnlogged).toBe(want);
  });

  it("may equal the downloaded one, which is a build only after another of the same environment", async () => {
    await run("dev", { "app/main.tf": "1" });
    const digestsAfter = async (...given) => (await run(...given))["app/main.tf"].digests;
    expect(await digestsAfter("prod", { "app/main.tf": "downloaded" })).toEqual({ dev: sha256("1") });
    writeFiles(packages.usual, { "app/main.tf": "1" });
    expect(await digestsAfter("dev", { "app/main.tf": "downloaded" })).toEqual({ dev: sha256("downloaded") });
  });
});

describe("a logged file", () => {
  it("stays as it is logged while runs leave it alone", async () => {
    const log = await run("dev", { [zip]: "1" });
    expect([await run("prod", {}), await run("dev", {})]).toEqual([log, log]);
  });

  it("is forgotten for each environment that does without it", async () => {
    await run("dev", { [zip]: "1" });
    await run("prod", { [zip]: "22" });
    expect((await run("dev", { [zip]: null }, []))[zip].digests).toEqual({ prod: sha256("22") });
    expect(await run("prod", {})).toEqual({});
  });

  it.each([
    ["only some of its builders have run", ["a"], ["app"]],
    ["the run does not use its package", ["a", "b"], ["other"]],
  ])("is still logged when it is missing, if %s", async (_, blocks, keys) => {
    const log = await run("dev", { [zip]: "1" }, ["a", "b"]);
    writeFiles(packages.usual, { [zip]: null });
    packages.keys = keys;
    expect(await run("dev", {}, blocks)).toEqual(log);
  });

  it("loses the digest and the details of one environment", () => {
    const build = { builders: ["a"], digests: { dev: "1", prod: "2" }, details: { dev: {}, prod: {} } };
    expect(withoutEnvironment(build, "dev")).toEqual({
      builders: ["a"],
      digests: { prod: "2" },
      details: { prod: {} },
    });
  });
});

it.each([
  ['{"version":1,"files":{"app/a":{"digests":{},"builders":[]}}}', ["app/a"]],
  ['{"version":2,"files":{"app/a":{"digests":{},"builders":[]}}}', []],
  ['{"version":1,"files":{"app/a":{}}}', []],
  ["{", []],
])("reads the log %s as that of %j", async (text, want) => {
  writeFiles(packages.usual, { ".landform-builds.json": text });
  expect([...(await readBuildLog(packages)).keys()]).toEqual(want);
});

describe("an announced run", () => {
  const announced = { environment: "dev", builders: { app: ["a"] }, before: { [zip]: "stamp" } };

  it("is stored until its builds are logged", async () => {
    await announceRun(packages, announced);
    expect(await readUnloggedRun(packages)).toMatchObject(announced);
    await logBuilds(packages, announced);
    expect(await readUnloggedRun(packages)).toBeUndefined();
  });

  it("does not concern a scratch copy that links to the folder", async () => {
    await announceRun(packages, announced);
    symlinkSync(copiesFolder(packages.usual), copiesFolder(packages.own), "junction");
    expect(await readUnloggedRun({ usual: packages.own })).toBeUndefined();
  });
});

it("gives a file another base with each source, version and downloaded content", async () => {
  const baseWith = async (Source, Version, content) => {
    const manifest = JSON.stringify({ Modules: [{ Key: "app", Source, Version, Dir: "own/app" }] });
    writeFiles(packages.own, { "modules.json": manifest, [zip]: content });
    return (await basesIn(packages))(zip);
  };
  const bases = [
    await baseWith("acme/app/aws", "1.0.0", null),
    await baseWith("acme/web/aws", "1.0.0", null),
    await baseWith("acme/app/aws", "2.0.0", null),
    await baseWith("acme/app/aws", "1.0.0", "shipped"),
    await baseWith("acme/app/aws", "1.0.0", null),
  ];
  expect(bases.map((base) => bases.indexOf(base))).toEqual([0, 1, 2, 3, 0]);
});
