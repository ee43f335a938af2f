import { expect, it } from "vitest";
import { mergeSharedFindings } from "./shared-findings.js";

const at = (filename, line = 1) => ({ filename, start: { line }, end: { line } });
const finding = (filename, more) => ({ code: "r", summary: "S", detail: "D.", subject: at(filename), ...more });

it("lists the other places after the first occurrence", () => {
  const other = finding("a/main.tf", { code: "other" });
  const findings = [finding("a/main.tf", { note: "N." }), other, finding("b/x.tf", { note: "N." })];
  expect(mergeSharedFindings([...findings, { ...findings[2], subject: at("b/x.tf", 7) }])).toEqual([
    { ...findings[0], note: "N.\n\nThe same finding is in 2 more places:\n  b/x.tf line 1\n  b/x.tf line 7" },
    other,
  ]);
});

it.each([
  { code: "other" },
  { summary: "T" },
  { detail: "E." },
  { note: "N." },
  { address: "a.b" },
  { values: [{ traversal: "var.a", statement: "is 1" }] },
  { related: [at("b/other.tf")] },
  { subject: { ...at("b/main.tf"), callers: [at("b/caller.ts")] } },
  { subject: at("a/other.tf") },
  { subject: undefined },
])("keeps a finding with %j apart", (more) => {
  const findings = [finding("a/main.tf"), finding("b/main.tf", more)];
  expect(mergeSharedFindings(findings)).toEqual(findings);
});
