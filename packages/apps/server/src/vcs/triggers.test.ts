import { describe, expect, it } from "vitest";
import { codeBlocks, read } from "../../../../../tests/manual/repository.js";
import { archiveOf } from "../../../../../tests/support/run-server.js";
import { readArchiveEntries } from "../archive/read-archive.js";
import { isAffected, matchesPattern, triggersOf } from "../runs/file-triggers.js";
import { mergeSnapshots, refuseIfIncomplete, stripTopDirectoryAndIndex, withAttributedFiles } from "./snapshot.js";

const call = (source) => `module "m" {\n  source = "${source}"\n}\n`;
const link = (linkname) => ({ type: "symlink", linkname });
const snapshotOf = async (files) =>
  stripTopDirectoryAndIndex(
    await archiveOf(Object.fromEntries(Object.entries(files).map(([name, entry]) => [`top/${name}`, entry]))),
  );

const tree = {
  "envs/prod/main.tf": call("../../modules/app"),
  "envs/test/main.tf": "",
  "modules/app/main.tf.json": JSON.stringify({ module: { net: { source: "../net/" } } }),
  "modules/net/main.tf": "",
  "modules/other/main.tf": "",
};
const extra = (text) => ({ "modules/net/main.tf": text });
const downloading = extra(call("hashicorp/subnets/cidr"));
const patterns = { "trigger-patterns": ["/envs/prod/*.tf", "config/**/*.yaml"] };
const prefixes = { "trigger-prefixes": ["/config/"] };

describe("isAffected", () => {
  it.each([
    { file: "envs/prod/templates/a.tpl", want: true },
    { file: "modules/app/main.tf.json", want: true },
    { file: "modules/net/deleted.tf", want: true },
    { file: "envs/.terraform-version", want: true },
    { file: "modules", want: true },
    { file: "modules/other/main.tf", want: false },
    { file: "modules/network/main.tf", want: false },
    { file: "envs/test/terraform.tfvars", want: false },
    { file: "README.md", want: false },
    ...["README.md", "a.hcl", "a.tfvars", "envs/test/main.tf", ".gitignore"].flatMap((file) => [
      { file, files: downloading, want: true },
      { file, files: downloading, downloadsStayInside: true, want: false },
    ]),
    { file: "README.md", notes: { "file-triggers-enabled": false }, want: true },
    { file: "README.md", directory: "", want: true },
    { file: "envs/prod/a.tf", directory: "./envs/prod/", want: true },
    { file: "envs/test/main.tf", directory: "envs/next", want: false },
    { file: "envs/gone/main.tf", directory: "envs/gone", want: true },
    { file: "a.yaml", files: extra('locals { a = file("../../a.yaml") }'), want: true },
    { file: "a.yaml", files: extra("locals { a = dirname(path.cwd) }"), want: true },
    { file: "a.yaml", files: extra('data "external" "a" {}'), want: true },
    { file: "a.yaml", want: false },
    { file: "README.md", files: extra("locals { a = abspath(path.root) }"), want: true },
    { file: "a.yaml", files: extra("locals { a = max([1]...) }"), want: false },
    { file: "a.yaml", files: extra('module "m" { source = var.place }'), want: true },
    { file: "a.yaml", files: extra('module "m" {'), want: true },
    { file: "a.yaml", files: extra(`${call("../other")}locals { a = "../other" }`), want: true },
    { file: "a.yaml", files: { ...extra(""), "envs/prod/run.sh": "cat ../../a.yaml" }, want: true },
    { file: "a.yaml", files: { ...extra(""), "envs/prod/main.tf.ts": "" }, want: true },
    { file: "shared.tf", files: { "envs/prod/shared.tf": link("../../shared.tf") }, want: true },
    { file: "envs/test/main.tf", directory: "now/test", files: { now: link("envs") }, want: true },
    { file: "prod.tfvars", values: ["-var-file=../../prod.tfvars"], want: true },
    { file: "config/eu/a.yaml", notes: patterns, want: true },
    { file: "envs/prod/notes.txt", notes: patterns, want: false },
    { file: "modules/net/main.tf", notes: patterns, want: true },
    { file: "modules/net/user-data.tpl", notes: patterns, want: true },
    { file: "config/a.yaml", notes: prefixes, want: true },
    { file: "modules/net/a.tpl", notes: prefixes, want: true },
    { file: "a.yaml", notes: prefixes, files: extra('data "external" "a" {}'), want: false },
    { file: "modules/other/main.tf", notes: prefixes, files: extra('module "m" { source = var.place }'), want: true },
    { file: "shared.tf", notes: patterns, files: { "envs/prod/shared.tf": link("../../shared.tf") }, want: true },
  ])("$file with $files $notes $directory: $want", async (row) => {
    const { index } = await snapshotOf({ ...tree, ...row.files });
    const triggers = triggersOf({ notes: row.notes ?? {}, workingDirectory: row.directory ?? "envs/prod" });
    const { values = [], downloadsStayInside } = row;
    expect(isAffected(triggers, { files: [row.file], index, values, downloadsStayInside })).toBe(row.want);
  });

  it("plans the workspaces that the manual's example lists", async () => {
    const page = "docs/reference/server-repositories.md";
    const files = codeBlocks(page, "hcl").map((text) => [text.slice("# ".length, text.indexOf("\n")), text]);
    const { index } = await snapshotOf(Object.fromEntries(files));
    const attributes = JSON.parse(codeBlocks(page, "json").join(""));
    const planned = (file, notesByWorkspace) => {
      const names = ["shop", "users"].filter((name) => {
        const triggers = triggersOf({ notes: notesByWorkspace[name] ?? {}, workingDirectory: name });
        return isAffected(triggers, { files: [file], index, values: [] });
      });
      return names.map((name) => `\`${name}\``).join(", ") || "Nothing";
    };

    const rows = [...read(page).matchAll(/^\| `(\S+\.\w+)` \| (.+) \| (.+) \|$/gm)];
    expect(rows).toHaveLength(5);
    for (const [, file, ...want] of rows)
      expect([planned(file, {}), planned(file, { users: attributes })], file).toEqual(want);
  });

  it("plans if the changed files are not known", async () => {
    const triggers = triggersOf({ notes: patterns, workingDirectory: "envs/prod" });
    expect(isAffected(triggers, { ...(await snapshotOf(tree)), files: undefined, values: [] })).toBe(true);
  });
});

it.each([
  ["/**/*", "a", true],
  ["*.tf", "a/b.tf", false],
  ["**/net/*", "a/b/net/c.tf", true],
  ["modules", "modules/a/b.tf", true],
  ["modules", "modules2/b.tf", false],
  ["a/?.tf", "a/b.tf", true],
  [`${"*a".repeat(100)}b`, "a".repeat(250), false],
])("the pattern %s and %s", (pattern, file, want) => {
  expect(matchesPattern(file, pattern)).toBe(want);
});

describe("the files of a run", () => {
  const snapshot = async (files, missing = []) => ({
    ...(await snapshotOf(files)),
    kind: "files",
    missing,
    submodules: new Map(),
    conflicts: [],
  });
  const reasonFor = (workingDirectory, given) => refuseIfIncomplete({ notes: {}, workingDirectory }, given).reason;

  it("are those of both sides of a pull request, unless both changed one that the workspace reads", async () => {
    const head = await snapshot({ "a/own.tf": "#new", "a/base.tf": "#old", "a/dropped.tf": "", "b/both.tf": "#1" });
    const base = await snapshot({ "a/own.tf": "#old", "a/base.tf": "#new", "a/gone.tf": "", "b/both.tf": "#2" });
    const ofHead = ["a/own.tf", "a/gone.tf", "b/both.tf"];
    const merged = await mergeSnapshots(head, base, ofHead, ["a/base.tf", "a/dropped.tf", "b/both.tf"]);
    const want = await snapshotOf({ "a/own.tf": "#new", "a/base.tf": "#new", "b/both.tf": "#1" });
    expect(merged.digests).toEqual(want.digests);
    expect([reasonFor("a", merged), reasonFor("b", merged)]).toEqual([undefined, expect.stringContaining("b/both.tf")]);
    expect(reasonFor("a", await mergeSnapshots(head, base, ofHead, undefined))).toContain("Update the branch");
  });

  it.each([
    [".gitattributes", ["a/main.tf", "ab/main.tf", "a/ignored.tf"]],
    ["a/.gitattributes", ["a/main.tf", "a/ignored.tf"]],
    ["a/old.gitattributes", []],
  ])("that change with %s are %j", async (file, want) => {
    const given = await snapshot({ "a/main.tf": "", "ab/main.tf": "" }, ["a/ignored.tf"]);
    expect(withAttributedFiles([file], given)).toEqual([file, ...want]);
  });

  it("are refused if one that the workspace reads is in Git LFS", async () => {
    const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${"0".repeat(64)}\nsize 9\n`;
    const given = await snapshot({ "a/main.tf": "", "a/app.zip": pointer, "b/main.tf": "" });
    expect([reasonFor("a", given), reasonFor("b", given)]).toEqual([expect.stringContaining("Git LFS"), undefined]);
  });

  it("are refused if the archive lacks one that the workspace reads", async () => {
    const given = await snapshot({ "a/main.tf": call("../vendor/m/net"), "b/main.tf": "" }, [
      "vendor/m",
      "c/README.md",
    ]);
    expect([reasonFor("a", given), reasonFor("b", given)]).toEqual([expect.stringContaining('"vendor/m"'), undefined]);
    expect(reasonFor("c", given)).toContain('"c/README.md"');
  });
});

describe("repack", () => {
  it("removes the top directory", async () => {
    const { archive } = await snapshotOf({ "": { type: "directory" }, "a/main.tf": "", b: link("a") });
    const names = [];
    for await (const { name } of readArchiveEntries(archive)) names.push(name);
    expect(names).toEqual(["a/main.tf", "b"]);
  });

  it.each([{ a: link("../b") }, { a: link("/b") }, { "../../a": "" }])("refuses %j", async (files) => {
    await expect(snapshotOf(files)).rejects.toThrow("outside of the configuration's directory");
  });
});
