import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { formatJournalRecord } from "@landform/state";
import { expect, it, onTestFinished } from "vitest";
import { setAsideName } from "../state/journal/find-journal.js";
import { packConfiguration } from "./pack-configuration.js";

const journal = formatJournalRecord({ kind: "start", lineage: "a", serial: 1 });

async function isUploaded(name, content, ignored) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-pack-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
  writeFileSync(path.join(directory, name), `${content}the-content`);
  writeFileSync(path.join(directory, ".terraformignore"), ignored);
  const { value } = await packConfiguration(directory, new AbortController().signal);
  return gunzipSync(value).includes("the-content");
}

it.each([
  { name: "terraform.tfstate.backup", content: "" },
  { name: "terraform.tfstate.1767225600.backup", content: "" },
  { name: "terraform.tfstate.d/dev/terraform.tfstate.backup", content: "" },
  { name: "terraform.tfstate.journal", content: journal },
  { name: setAsideName("app/terraform.tfstate.journal"), content: journal },
  { name: "state.json.journal", content: journal },
  { name: setAsideName("state.json.journal"), content: journal },
  { name: "data/journal/default.jsonl", content: journal },
])("leaves out $name, unless .terraformignore includes it", async ({ name, content }) => {
  expect([await isUploaded(name, content, ""), await isUploaded(name, content, `!${name}`)]).toEqual([false, true]);
});

it.each(["terraform.tfstate", "accounts.journal", "events.jsonl", "database.backup"])("uploads %s", async (name) => {
  expect(await isUploaded(name, "", "")).toBe(true);
});

it.each([
  ".terraform/modules/.landform-builds.v1/0123abcd",
  ".terraform/modules/.landform-builds.json",
  "app/data/modules/.landform-builds.v1/0123abcd",
])("never uploads %s", async (name) => {
  for (const ignored of ["", "!.terraform/", `!${name}`]) expect(await isUploaded(name, "", ignored)).toBe(false);
});
