// The seeded histories pass with a blind judge too, so these cases show that it sees each kind of fault.
import { expect, it } from "vitest";
import { findDelays } from "../../oracles/simulation/delays.mjs";
import { findWorse } from "../../oracles/simulation/judge.mjs";
import { Lockstep } from "../../oracles/simulation/lockstep.mjs";
import { findMisreports } from "../../oracles/simulation/reports.mjs";
import { findLateDeletions } from "../../oracles/simulation/starts.mjs";

const graph = { modules: {}, nodes: ["a", "b"].map((id) => ({ id, module: "", values: {} })) };
const context = { graph, graphs: [graph], way: "direct" };
const objectOf = (owner, serial) => ({ owner, serial, id: serial, name: owner, link: owner, parent: null });
const textsOf = (faults) => faults.map(({ text }) => text);

function callOf(text) {
  const [operation, owner, error] = text.split(" ");
  return { operation, owner, error };
}

/** The outcome of writes such as "delete a, create a denied" on the objects `a` and `b`. */
function outcomeOf(writes, overrides = {}) {
  const calls = writes.split(", ").map(callOf);
  const before = [objectOf("a", "a#1"), objectOf("b", "b#1")];
  const owners = (operation) =>
    calls.filter((call) => call.operation === operation && !call.error).map(({ owner }) => owner);
  const kept = before.filter(({ owner }) => !owners("delete").includes(owner));
  const objects = [...kept, ...owners("create").map((owner) => objectOf(owner, `${owner}#2`))];
  const error = calls.find((call) => call.error)?.error;
  const apply = {
    code: error ? 1 : 0,
    error,
    calls,
    before,
    objects,
    stored: objects,
    output: "",
    excess: [],
    ...overrides,
  };
  return { ...apply, applies: [apply] };
}

it.each([
  ["update a denied", "update a denied", []],
  ["update a denied, delete b, create b", "update a denied", ["data is lost in b#1"]],
  ["update a denied, update b denied", "update a denied, update b", ["update b fails: denied"]],
  ["update a denied, delete b", "update a denied, delete b, create b", ["an unrelated failure leaves b destroyed"]],
])("judges %j against %j", (ours, control, want) => {
  expect(textsOf(findWorse(outcomeOf(ours), outcomeOf(control), context))).toEqual(want);
});

it.each([
  ["delete mcrowd[0], delete mcrowd[1], create acrowd[0]", ["user"], []],
  ["delete mcrowd[0], create a, delete b", ["user"], []],
  ["delete mcrowd[0], update a, delete mcrowd[1]", ["user"], ["delete mcrowd[1] starts after update a"]],
  [
    "create acrowd[0], delete mcrowd[0]",
    [],
    ["delete mcrowd[0] starts after create acrowd[0]", "the cloud lacks 1 members"],
  ],
])("judges the starts %j", (starts, members, want) => {
  // The writes take effect in another order than they start.
  const calls = starts
    .split(", ")
    .map((text, start) => ({ ...callOf(text), start }))
    .toReversed();
  const stored = [{ owner: "acrowd[0]", principal: "user" }];
  expect(textsOf(findLateDeletions({ applies: [{ calls, stored, members }] }))).toEqual(want);
});

it("sees downtime behind a slow write", () => {
  const [ours, control] = [outcomeOf("delete b, update a, create b"), outcomeOf("delete b, create b, update a")];
  expect(textsOf(findDelays(ours, control, callOf("update a")))).toEqual([
    "b stays destroyed during the unrelated update a",
  ]);
});

it("sees a loss that is not named", () => {
  const before = [objectOf("a", "a#1"), { ...objectOf("b", "b#1"), parent: "a" }];
  const outcome = outcomeOf("delete a, create a", { before, objects: [objectOf("a", "a#2")] });
  expect(textsOf(findMisreports(outcome))).toEqual(["the loss of b is not named"]);
});

it.each([
  [["create a"], ["create a"], undefined],
  [["create a"], ["create a", "create b"], "only Terraform starts create b before create a"],
  [["create a", "create b"], ["create a"], "only landform starts create b beside create a"],
])("compares the started writes %j with Terraform's %j", async (ours, theirs, want) => {
  const lockstep = new Lockstep([{ waiting: ours.map(callOf) }], { quietMs: 1, limitMs: 1 });
  await Promise.all(theirs.map(callOf).map(lockstep.queue));
  expect(lockstep.difference).toBe(want);
});
