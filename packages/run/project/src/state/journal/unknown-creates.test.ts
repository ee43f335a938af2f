import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { formatRecords, recordOf, recordsOf, stateOf } from "../../../../../../tests/support/journal-notation.js";
import { loadText } from "../../../../../language/config/src/testing/load-text.js";
import { createsToRecord, settlingSteps, unknownCreatesOf } from "./unknown-creates.js";

const proven = (open, objects = "") => ({ proven: { open: recordsOf(open), state: stateOf(objects) } });
const pending = (open, ...objects) => ({ pending: [{ open: recordsOf(open), objects }] });
const assessment = ({ unresolved, ...found }) => ({ pending: [], unresolved: recordsOf(unresolved), ...found });

it.each([
  [{ unresolved: "create a" }, "create a"],
  [{ unresolved: "create a", ...proven("replace a, create b, create c, update d", "c=1") }, "replace a, create b"],
  [pending("create a"), ""],
])("records the creates that no pending journal keeps: case %#", (found, want) => {
  expect(formatRecords(createsToRecord(assessment(found)))).toBe(want);
});

it.each([
  ["recorded creates", { unresolved: "create a, replace b" }, ["a create", "b replace"]],
  ["the open creates of a pending run", pending("create a, create stored, delete b"), ["a create"]],
  ["no create whose object the recovery adds", { ...pending("create a"), ...proven("", "a=1") }, []],
  [
    "the objects that can be adopted",
    pending("", { record: recordOf("a=1") }, { record: recordOf("b=1"), conflict: "taken" }),
    ["a adoptable"],
  ],
  ["an address once", { unresolved: "create a", ...pending("", { record: recordOf("a=1") }) }, ["a adoptable"]],
])("lists %s", (_, found, want) => {
  const creates = unknownCreatesOf(assessment(found), stateOf("stored=1"));
  expect(creates.map(({ address, kind }) => `${address.replace("test_a.", "")} ${kind}`)).toEqual(want);
});

it("gives the commands that settle each kind", async () => {
  const source = 'resource "null_resource" "e" {\nprovisioner "local-exec" { command = "true" }\n}';
  const project = { dialect: dialects.tofu, root: (await loadText({ "main.tf": source })).value.root };
  const creates = [
    { address: 'a.b["it\'s"]', kind: "create" },
    { address: "a.old", plannedAddress: "a.new", kind: "create" },
    { address: "a.c", kind: "replace" },
    { address: "a.d", kind: "adoptable" },
    { address: "null_resource.e", kind: "create" },
  ];
  expect(settlingSteps(creates, project)).toEqual([
    `If an object exists, import it by its ID:
  tofu import 'a.b["it'\\''s"]' ID
  tofu import 'a.new' ID`,
    `The interrupted apply created these objects, but did not save them in the state. If they still belong here, add them:
  landform state recover -adopt 'a.d'`,
    `These were being replaced. Look for a second object besides the one that is in the state, and delete it by hand:
  - a.c`,
    `These cannot exist twice, but their provisioners or actions may have run. If those must not run again, apply once without them:
  - null_resource.e`,
    `If an object does not exist, or creating it again does no harm, discard its record:
  landform state recover -discard 'a.b["it'\\''s"]'
  landform state recover -discard 'a.old'
  landform state recover -discard 'a.c'
  landform state recover -discard 'a.d'
  landform state recover -discard 'null_resource.e'`,
    `To discard all records that are left:
  landform state recover -discard`,
  ]);
  expect(settlingSteps([], project)).toEqual([]);
});
