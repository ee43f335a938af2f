import { expect, it } from "vitest";
import { writeArchive } from "../../archive/write-archive.js";
import { compareFilesOfWorkspace } from "./compare-files.js";

/** A file is a text, and a link is a header. */
const archiveOf = (files) =>
  writeArchive(async (add) => {
    for (const [name, entry] of Object.entries(files))
      await (typeof entry === "string" ? add({ name }, Buffer.from(entry)) : add({ name, ...entry }));
  });

const call = (source) => `module "m" {\n  source = "${source}"\n}\n`;
const repository = { "shop/main.tf": "", "shop/size.txt": "1", "billing/main.tf": "", "modules/db/main.tf": "" };
const otherRoot = { "billing/main.tf": "# edited" };
const dataFile = { "shop/size.txt": "3" };
const withModule = { "shop/main.tf": call("../modules/db") };
const withRemoteModule = { "shop/main.tf": call("acme/db/aws") };
const readingOutside = { "shop/main.tf": 'locals { a = file("../billing/main.tf") }' };

it.each([
  ["nothing", {}, "same"],
  ["another root", { edit: otherRoot }, "same"],
  ["a new README at the top", { edit: { "README.md": "" } }, "same"],
  ["a module that it does not call", { edit: { "modules/db/main.tf": "#" } }, "same"],
  ["another root that a prefix lists", { edit: otherRoot, notes: { "trigger-prefixes": ["billing"] } }, "same"],
  [
    "another root, beside the manifest that Terraform uploads",
    { base: { ...withModule, "shop/.terraform/modules/modules.json": '{"Source":"../modules/db"}' }, edit: otherRoot },
    "same",
  ],
  ["another root, with harmless downloads", { base: withRemoteModule, edit: otherRoot, isInside: true }, "same"],
  ["another root, with unknown downloads", { base: withRemoteModule, edit: otherRoot }, "other"],
  ["its own code", { edit: { "shop/new.tf": "" } }, "other"],
  ["its data file", { edit: dataFile }, "other"],
  ["a data file that its patterns omit", { edit: dataFile, notes: { "trigger-patterns": ["shop/*.tf"] } }, "other"],
  ["a module that it calls", { base: withModule, edit: { "modules/db/main.tf": "#" } }, "other"],
  ["its version file", { edit: { ".terraform-version": "1.9.0" } }, "other"],
  ["a file that it reads", { base: readingOutside, edit: otherRoot }, "other"],
  [
    "a file that it reads and its prefixes omit",
    { base: readingOutside, edit: otherRoot, notes: { "trigger-prefixes": ["modules"] } },
    "other",
  ],
  ["a file that a variable may name", { edit: otherRoot, values: ["../billing/main.tf"] }, "other"],
  [
    "a file behind a link",
    { base: { "shop/shared.tf": { type: "symlink", linkname: "../billing/main.tf" } }, edit: otherRoot },
    "other",
  ],
  ["another root, without file triggers", { edit: otherRoot, notes: { "file-triggers-enabled": false } }, "unknown"],
  ["its data file, without file triggers", { edit: dataFile, notes: { "file-triggers-enabled": false } }, "other"],
  ["any file, without a working directory", { edit: otherRoot, workingDirectory: "" }, "other"],
])("an edit of %s", async (_, { base, edit, notes = {}, workingDirectory = "shop", values = [], isInside }, want) => {
  const archives = [await archiveOf({ ...repository, ...base }), await archiveOf({ ...repository, ...base, ...edit })];
  const reads = { values, downloadsStayInside: isInside };
  for (const pair of [archives, archives.toReversed()])
    expect(await compareFilesOfWorkspace({ notes, workingDirectory }, pair, reads)).toBe(want);
});

it.each([
  ["missing", undefined],
  ["damaged", Buffer.from("text")],
])("a %s archive cannot be compared", async (_, archive) => {
  const archives = [await archiveOf(repository), archive];
  for (const pair of [archives, archives.toReversed()])
    expect(await compareFilesOfWorkspace({ notes: {}, workingDirectory: "shop" }, pair, { values: [] })).toBe(
      "unknown",
    );
});
