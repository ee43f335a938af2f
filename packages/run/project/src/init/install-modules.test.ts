import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { dialects } from "@landform/dialect";
import { formatModuleLocks, moduleLocksName, readModuleLocks } from "@landform/installer";
import { describe, expect, it, onTestFinished } from "vitest";
import { zipOf } from "../../../../../tests/support/archives.js";
import { installModules, lockingModules } from "./install-modules.js";

const call = (name, archive = name) => `module "${name}" {\nsource = "$ROOT/${archive}.zip"\n}\n`;
const testRun = (archive) => `run "r" {\nmodule {\nsource = "$ROOT/${archive}.zip"\n}\n}\n`;
const oldLocks = formatModuleLocks(new Map([["old", { source: "acme/old/aws", hash: `m1:${"A".repeat(43)}=` }]]));

/** A root with `files`, and the archives `good.zip` and `broken.zip`. */
function rootWith(files) {
  const directory = mkdtempSync(path.join(tmpdir(), "install-modules-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const at = (name) => path.join(directory, name);
  mkdirSync(at("tests"));
  writeFileSync(at("good.zip"), zipOf([{ name: "main.tf", content: "# Empty." }]));
  writeFileSync(at("broken.zip"), zipOf([{ name: "main.tf", content: "locals {" }]));
  for (const [name, text] of Object.entries(files))
    writeFileSync(at(name), text.replaceAll("$ROOT", directory.replaceAll("\\", "/")));
  const options = { dialect: dialects["terraform-1.15"], directory, env: { HOME: directory } };
  return { directory, lockFile: at(moduleLocksName), install: (lockMode) => installModules(options, { lockMode }) };
}

const severities = ({ diagnostics }) => diagnostics.map(({ severity }) => severity);

describe("a module lock file", () => {
  it.each([
    ["gets a new call, and loses one that is gone", { "main.tf": call("good") }, ["good"]],
    ["gets the module of a test", { "main.tf": "", "tests/a.tftest.hcl": testRun("good") }, ["test.tests.a.r"]],
    ["loses its last entry", { "main.tf": "" }, []],
  ])("%s", async (_, files, want) => {
    const { directory, install } = rootWith({ ...files, [moduleLocksName]: oldLocks });
    expect((await install("update")).diagnostics).toEqual([]);
    expect([...(await readModuleLocks(directory)).value.keys()]).toEqual(want);
  });

  it.each([
    ["a download fails", { "main.tf": call("good") + call("missing") }],
    ["the root has an error", { "main.tf": `${call("good")}unknown {}` }],
    ["a module has an error", { "main.tf": call("good") + call("broken") }],
    ["the download for a test fails", { "tests/a.tftest.hcl": testRun("missing") }],
    ["a test has an error", { "tests/a.tftest.hcl": "run {" }],
    ["it is read-only", {}, "readonly"],
  ])("stays as it is if %s", async (_, files, mode = "update") => {
    const { lockFile, install } = rootWith({ "main.tf": call("good"), ...files, [moduleLocksName]: oldLocks });
    expect(severities(await install(mode))).toContain("error");
    expect(readFileSync(lockFile, "utf8")).toBe(oldLocks);
  });

  it("is not created by an installation", async () => {
    const { lockFile, install } = rootWith({ "main.tf": call("good") });
    expect((await install("update")).diagnostics).toEqual([]);
    expect(existsSync(lockFile)).toBe(false);
  });
});

describe("locking the modules", () => {
  it.each([
    ["creates the file", { "main.tf": call("good") }, { locked: ["good"], exists: true }],
    ["removes its new file after an error", { "main.tf": call("missing") }, { exists: false }],
    [
      "keeps an older file after an error",
      { "main.tf": call("missing"), [moduleLocksName]: oldLocks },
      { exists: true },
    ],
  ])("%s", async (_, files, want) => {
    const { directory, lockFile, install } = rootWith(files);
    const { value } = await lockingModules(directory, () => install("update"));
    expect({ locked: value && [...value.keys()], exists: existsSync(lockFile) }).toEqual(want);
  });
});
