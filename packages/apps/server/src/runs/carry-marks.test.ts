import { dialects } from "@landform/dialect";
import { encodeRecord, marksOfVersion, noRecord, withVersion } from "@landform/plan/marks";
import { formatStateFile } from "@landform/state";
import { describe, expect, it } from "vitest";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { hasRecord, readMarks, writeMarks } from "../store/stored-marks.js";
import { recordRow, secretsStore } from "../testdata/secrets-store.mjs";
import { recordClientWrite } from "./carry-marks.js";

function versionOf(id, serial, objects, { lineage = "l", ...columns } = {}) {
  const file = { terraformVersion: "1.12.6", lineage, serial, state: stateWith(objects) };
  const content = formatStateFile(file, "compact", dialects.tofu);
  return { id, workspaceId: "app", lineage, serial, content, restoredFrom: null, ...columns };
}

const object = { id: "1" };
const [first, second] = [versionOf("first", 1, { "a.b": { id: "0" } }), versionOf("second", 2, { "a.b": object })];
const [oldMarks, marks] = [{ objects: { "a.b": ["old"] } }, { objects: { "a.b": ["key"] } }];
const record = withVersion(
  withVersion(noRecord, { lineage: "", serial: 0 }, first, marksWith(oldMarks)),
  first,
  second,
  marksWith(marks),
);
const unrecorded = { ...marks, isComplete: false };
const moved = (columns?) => versionOf("new", 3, { "a.c": object }, columns);

/** An upload without new values, whose member `landform_marks` has `own`. */
function uploaded(own) {
  const version = versionOf("new", 3, { "a.b": object });
  const member = typeof own === "string" ? own : encodeRecord(withVersion(noRecord, second, version, marksWith(own)));
  return { ...version, content: version.content.replace("{", `{"landform_marks":${member},`) };
}

describe("a version that a client has written", () => {
  it.each([
    { title: "keeps the marks of a moved object", version: moved(), want: { objects: { "a.c": ["key"] } } },
    {
      title: "gains the marks that an apply without changes has added",
      version: uploaded({ objects: { "a.b": ["id"] } }),
      want: { objects: { "a.b": ["key", "id"] } },
    },
    { title: "keeps the marks that the client does not know", version: uploaded({}), want: marks },
    { title: "keeps them if the client's record is damaged", version: uploaded("[]"), want: marks },
    { title: "has those of the version that it restores", version: moved({ restoredFrom: "first" }), want: oldMarks },
    { title: "has no record if that had no lineage", version: moved({ restoredFrom: "bare" }), want: unrecorded },
    { title: "has none if a value is new", version: versionOf("new", 3, { "a.b": { id: "2" } }), want: unrecorded },
    { title: "has none in another lineage", version: moved({ lineage: "m" }), want: unrecorded },
    { title: "has none if it is encrypted", version: moved({ content: '{"encrypted_data": ""}' }), want: unrecorded },
    { title: "has none without a previous one", version: moved(), previous: null, want: unrecorded },
    { title: "has none if that has expired", version: moved(), previous: "expired", want: unrecorded },
    { title: "has none if it reuses a serial", version: versionOf("new", 2, { "a.c": object }), want: unrecorded },
  ])("$title", async ({ version, previous = "second", want }) => {
    const others = [versionOf("bare", 1, {}, { lineage: "" }), { ...second, id: "expired", content: null }];
    const store = secretsStore({ stateVersions: [first, second, ...others, version] });
    await writeMarks(store, "app", record);
    await recordClientWrite(store, version, previous);
    expect(marksOfVersion(await readMarks(store, "app"), version)).toEqual(marksWith(want));
    expect(await hasRecord(store, version)).toBe(want !== unrecorded);
  });

  const damaged = { ...recordRow(second), content: "{" };

  it.each([
    ["does not start a record", [], moved()],
    ["leaves a record that it cannot use", [damaged], moved()],
    ["leaves a record that it does not concern", [recordRow(second)], moved({ lineage: "m" })],
    ["leaves it if neither version has a lineage", [recordRow(second)], moved({ lineage: "" }), ""],
  ])("%s", async (_, journalEntries, version, lineage = "l") => {
    const store = secretsStore({ stateVersions: [{ ...second, lineage }, version], journalEntries });
    await recordClientWrite(store, version, "second");
    expect(store.tables.journalEntries).toBe(journalEntries);
    expect(await hasRecord(store, version)).toBe(false);
  });
});
