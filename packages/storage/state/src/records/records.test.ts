import { parseAbsResourceInstance, parseTarget } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { moveInState } from "../move-in-state.js";
import { readStateFile } from "../read-state-file.js";
import { statesEqual } from "../states-equal.js";
import { emptyState, WorkingState } from "../working-state.js";
import { formatStateFile } from "../write-state-file.js";

const provider = 'provider["registry.terraform.io/hashicorp/x"]';
const resource = (name, keys, module?) => ({
  module,
  mode: "managed",
  type: "x",
  name,
  provider,
  instances: keys.map((key) => ({ index_key: key, attributes: { id: name } })),
});
const resources = [resource("a", [undefined]), resource("ab", [0, 1]), resource("c", [undefined], "module.m")];
const read = (members) =>
  readStateFile(Buffer.from(JSON.stringify({ version: 4, resources, ...members })), dialects.terraform);
const stateWith = (objects) => read({ landform_records: { version: 1, objects } }).value.state;
const recordsIn = (state) => Object.fromEntries(state.records ?? []);
const at = (text) => parseAbsResourceInstance(text);
const begun = { kind: "begun" };
const unknownCreate = { kind: "unknownCreate", action: "create" };

describe("the member of the state file", () => {
  it("is absent without records", () => {
    expect(formatStateFile(read({}).value, "indented")).not.toContain("landform");
  });

  it.each(["indented", "compact"])("keeps unknown and damaged records when written %s", (layout) => {
    const objects = { "x.a": [begun, { kind: "failedUpdate" }, { kind: "later", more: [1] }], "x.z": [unknownCreate] };
    const text = formatStateFile(read({ landform_records: { version: 1, objects } }).value, layout);
    expect(JSON.parse(text).landform_records).toEqual({ version: 1, objects });
  });

  it.each([{ version: 2, objects: {} }, { version: 1, objects: 1 }, "x"])("warns of %j", (member) => {
    const { value, diagnostics } = read({ landform_records: member });
    expect([value.state.records, diagnostics.map(({ severity }) => severity)]).toEqual([undefined, ["warning"]]);
  });

  it("makes states differ, but not by its order", () => {
    const state = stateWith({ "x.a": [begun, { kind: "serving" }], "x.z": [begun] });
    expect(statesEqual(state, stateWith({ "x.z": [begun], "x.a": [{ kind: "serving" }, begun] }))).toBe(true);
    expect(statesEqual(state, stateWith({ "x.z": [begun] }))).toBe(false);
    expect(statesEqual(state, stateWith({}))).toBe(false);
  });
});

describe("the forms of earlier releases", () => {
  const message = (kind) => `Rollout record {"version":1,"kind":"${kind}"}`;
  it.each([
    { status: "error", messages: [message("begun")], kinds: ["begun"], left: [] },
    { status: "unknown", messages: [message("serving")], kinds: ["serving"], left: [] },
    { status: "error", messages: ["Too small.", message("begun")], kinds: ["begun"], left: ["fail Too small."] },
    { status: "error", messages: [message("serving")], kinds: ["serving"], left: ["error "] },
    { status: "fail", messages: ["Rollout record lost"], kinds: undefined, left: ["fail Rollout record lost"] },
    { status: "error", messages: [], kinds: undefined, left: ["error "] },
  ])("include the check result $status $messages", ({ status, messages, kinds, left }) => {
    const objects = [{ object_addr: "x.a", status, failure_messages: messages }];
    const { state } = read({ check_results: [{ object_kind: "resource", config_addr: "x.a", status, objects }] }).value;
    expect(state.records?.get("x.a").map(({ kind }) => kind)).toEqual(kinds);
    expect(state.checkResults.map((each) => `${each.status} ${each.objects[0].failureMessages}`)).toEqual(left);
  });

  it("include the lists of the journal", () => {
    const unresolved = [{ action: "create", address: "x.z" }];
    const { state } = read({
      landform_journal: { version: 1, unresolved, tainted: [{ address: "x.a", identity: "1" }] },
    }).value;
    expect(recordsIn(state)).toEqual({ "x.z": [unknownCreate], "x.a": [{ kind: "recoveryTaint", identity: "1" }] });
  });
});

describe("an edit", () => {
  const all = { "x.a": [begun], "x.ab[0]": [begun], "x.ab[1]": [begun], "module.m.x.c": [begun] };
  it.each([
    ["x.a", "x.z", ["x.z", "x.ab[0]", "x.ab[1]", "module.m.x.c"]],
    ["x.a", "x.z[2]", ["x.z[2]", "x.ab[0]", "x.ab[1]", "module.m.x.c"]],
    ["x.ab", "x.z", ["x.a", "x.z[0]", "x.z[1]", "module.m.x.c"]],
    ["x.ab[1]", "x.z", ["x.a", "x.ab[0]", "x.z", "module.m.x.c"]],
    ["module.m", "module.n[0]", ["x.a", "x.ab[0]", "x.ab[1]", "module.n[0].x.c"]],
  ])("moves the records of %s to %s", (from, to, want) => {
    const state = stateWith(all);
    const moved = moveInState({ from: state, to: state }, parseTarget(from), parseTarget(to));
    expect([...moved.to.records.keys()].sort()).toEqual(want.sort());
  });

  it("moves records to another state", () => {
    const states = { from: stateWith({ "x.a": [begun] }), to: emptyState };
    const { from, to } = moveInState(states, parseTarget("x.a"), parseTarget("x.z"));
    expect([from.records, recordsIn(to)]).toEqual([undefined, { "x.z": [begun] }]);
  });

  it("moves records with an instance, and leaves earlier snapshots alone", () => {
    const working = new WorkingState(stateWith({ "x.a": [begun] }));
    const before = working.snapshot();
    working.moveInstance(at("x.a"), at("x.z"));
    expect([recordsIn(before), recordsIn(working.snapshot())]).toEqual([{ "x.a": [begun] }, { "x.z": [begun] }]);
  });

  it("ends each kind by its own rule", () => {
    const replace = { ...unknownCreate, action: "replace" };
    const working = new WorkingState(stateWith({ "x.a": [begun, replace, { kind: "recoveryTaint", identity: "1" }] }));
    const [object, manager] = [working.getObject(at("x.a")), { config: working.getResource(at("x.a")).provider }];
    working.setObject(at("x.a"), object, manager);
    working.removeObject(at("x.a"));
    expect(working.getRecords(at("x.a"))).toEqual([begun, replace]);
    working.setObject(at("x.a"), object, manager);
    expect(working.getRecords(at("x.a"))).toEqual([begun]);
  });
});
