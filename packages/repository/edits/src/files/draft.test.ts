import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { Draft } from "./draft.js";
import { writeDraft } from "./write-draft.js";

function fileWith(content, name = "a.tfvars") {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-draft-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(path.join(directory, name), content);
  return path.join(directory, name);
}

function replacing(file, old, text) {
  const draft = Draft.empty();
  const start = Buffer.from(draft.source(file)).indexOf(old);
  return draft.edit([{ filename: file, start, end: start + old.length, text }]);
}

const savedAs = {
  plain: (text) => Buffer.from(text),
  crlf: (text) => Buffer.from(text.replaceAll("\n", "\r\n")),
  cr: (text) => Buffer.from(text.replaceAll("\n", "\r")),
  "a byte order mark": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16": (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le"),
};

describe.each(Object.entries(savedAs))("a file saved with %s", (_, save) => {
  it("keeps its form and alignment through an edit", async () => {
    const file = fileWith(save('a = "größe"\nb = 2\n'));
    expect(await writeDraft(replacing(file, "2", "3\nlong = 4"))).toEqual([]);
    expect(readFileSync(file)).toEqual(save('a    = "größe"\nb    = 3\nlong = 4\n'));
  });

  it("keeps its form when a block is added", async () => {
    const file = fileWith(save("a {\n}\n"), "main.tf");
    await writeDraft(Draft.empty().append(file, "b {\n}\n"));
    expect(readFileSync(file)).toEqual(save("a {\n}\n\nb {\n}\n"));
  });
});

it("leaves the layout of a file that fmt would change", () => {
  const file = fileWith("a=1\nlong   = 2\n");
  expect(replacing(file, "2", "3").changes()).toEqual([
    { path: file, before: "a=1\nlong   = 2\n", after: "a=1\nlong   = 3\n" },
  ]);
});

it("writes nothing if a file has changed since it was read", async () => {
  const file = fileWith("a = 1\n");
  const added = path.join(path.dirname(file), "0.tf");
  const draft = replacing(file, "1", "2").replace(added, "# new\n");
  writeFileSync(file, "a = 5\n");
  expect(await writeDraft(draft)).toMatchObject([{ summary: "File changed during the run" }]);
  expect([readFileSync(file, "utf8"), existsSync(added)]).toEqual(["a = 5\n", false]);
});

it("restores what it wrote if another file cannot be written", async () => {
  const file = fileWith("a = 1\n");
  const draft = replacing(file, "1", "2").replace(path.join(path.dirname(file), "missing/b.tf"), "# new\n");
  expect(await writeDraft(draft)).toMatchObject([{ detail: expect.stringContaining("No file was changed.") }]);
  expect(readFileSync(file, "utf8")).toBe("a = 1\n");
});

it("writes no .tf file into a Terraform Stack, which would stop being one", async () => {
  const file = path.join(path.dirname(fileWith("", "main.tfcomponent.hcl")), "moved.tf");
  const problems = await writeDraft(Draft.empty().append(file, "moved {\n}\n"));
  expect(problems).toMatchObject([{ summary: "Not supported for a Terraform Stack" }]);
  expect(existsSync(file)).toBe(false);
});
