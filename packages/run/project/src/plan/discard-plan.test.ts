import { readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { discardSavedPlan } from "./discard-plan.js";

useOwnFolders();

it.each([
  ["an encrypted plan", '{"encrypted_data":"AA=="}', "discarded"],
  ["a plan of many roots", '{"format":"landform-roots-plan"}', "discarded"],
  ["a remote plan", '{"remote_plan_format":1}', "discarded"],
  ["a state", '{"version":4,"lineage":"l"}', "kept"],
  ["an encrypted state", '{"encrypted_data":"AA==","lineage":"l"}', "kept"],
  ["another archive", "PK\u0003\u0004code", "kept"],
  ["a configuration", 'resource "a" "b" {}', "kept"],
])("only an older plan is discarded from the file of -out: %s", async (_, content, want) => {
  writeFileSync("out", content);
  expect(await discardSavedPlan("out")).toEqual([]);
  expect(readFileSync("out", "utf8") === content ? "kept" : "discarded").toBe(want);
});
