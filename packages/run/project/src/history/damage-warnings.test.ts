import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { restoreAdvice } from "../state/last-readable.js";
import { damageWarnings } from "./damage-warnings.js";

const project = { dialect: dialects.tofu };
const lastReadable = { file: { serial: 7 }, version: { id: "v7" } };
const newest = "The newest readable version is serial 7 (v7).";

it.each([
  { lastReadable, summary: "The state is missing", facts: newest },
  { damage: { bytes: Buffer.from("secret") }, facts: "The 6 stored bytes are not a valid state." },
  { damage: { bytes: Buffer.from("") }, facts: "The state is missing or empty, but its checksum is still recorded." },
  {
    damage: { bytes: Buffer.from("{}"), file: {} },
    lastReadable,
    facts: `The stored state does not match its recorded checksum. ${newest}`,
  },
])("warns: $facts", ({ damage, lastReadable, summary = "The state is damaged", facts }) => {
  expect(damageWarnings(project, { manager: { damage }, lastReadable })).toEqual([
    { severity: "warning", summary, detail: `${facts}\n\n${restoreAdvice(project.dialect)}` },
  ]);
});

it("says nothing about a state that is whole, or has never existed", () => {
  expect(damageWarnings(project, { manager: {} })).toEqual([]);
});
