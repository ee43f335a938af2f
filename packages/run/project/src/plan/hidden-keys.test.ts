import { withLostObject } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import {
  hasHiddenKeys,
  hideKeys,
  hideKeysIn,
  hideKeysInChanges,
  hideKeysInDiagnostic,
  hideKeysInEvent,
  hideKeysInReview,
} from "./hidden-keys.js";

/** These keys are secret everywhere, and every key of `a.keyed` and `module.keyed` is. */
const secretKeys = ["k3y", 'q"${x}%{y}', "bad\\q"];
const shownKey = (key, block) => (secretKeys.includes(key) || /^(a|module)\.keyed$/.test(block) ? "hidden" : key);
const project = { otherStates: { marks: { shownKey } } };
const withoutMarks = [{}, { otherStates: {} }];

const instance = (name, key, module = []) => ({ module, resource: { mode: "managed", type: "a", name }, key });

it.each([
  ['a.b["k3y"] and a.b["plain"]', 'a.b["hidden"] and a.b["plain"]'],
  ['module.keyed["x"].a.keyed["y"].id', 'module.keyed["hidden"].a.keyed["hidden"].id'],
  ['data.a.keyed["x"]', 'data.a.keyed["hidden"]'],
  ['aa.keyed["x"]', 'aa.keyed["x"]'],
  ['each["k3y"]', 'each["hidden"]'],
  ['a.b["q\\"$${x}%%{y}"]', 'a.b["hidden"]'],
  ['a.b["plain\\"$${x}"]', 'a.b["plain\\"$${x}"]'],
  ['a.b["bad\\q"]', 'a.b["hidden"]'],
  ["a.keyed[0] k3y", "a.keyed[0] k3y"],
])("%s is shown as %s", (text, want) => {
  expect(hideKeys(text, project)).toBe(want);
});

describe("an event", () => {
  const action = (name, key) => ({ module: [], action: { type: "a", name }, key });
  const all = (key) => [
    { address: instance("keyed", key) },
    { address: instance("b", "plain", [{ name: "keyed", key }]) },
    { address: instance("keyed", 0) },
    { kind: "waveStart", label: "module.keyed", members: [`module.keyed["${key}"]`] },
    { invocation: { address: action("keyed", key) } },
    {
      invocation: {
        address: action("b", "plain"),
        trigger: { event: "after_create", resource: instance("keyed", key) },
      },
    },
  ];

  it("hides the keys of resources, modules, actions and triggers", () => {
    expect(all("x").map((event) => hideKeysInEvent(event, project))).toEqual(all("hidden"));
  });

  it.each(withoutMarks)("hides nothing in the project %j", (other) => {
    expect(all("x").map((event) => hideKeysInEvent(event, other))).toEqual(all("x"));
  });
});

const diagnostic = (key) => {
  const text = `a.b["${key}"]`;
  return { severity: "error", address: text, summary: text, detail: text, note: text };
};

it("hides the keys in each text of a diagnostic", () => {
  expect(hideKeysInDiagnostic(diagnostic("k3y"), project)).toEqual(diagnostic("hidden"));
  expect(hideKeysInDiagnostic({ summary: "a", detail: "b" }, project)).toEqual({ summary: "a", detail: "b" });
});

it("hides the key of an object that may exist, in its advice and in its record", () => {
  const lost = (key) => withLostObject(diagnostic(key), `a.b["${key}"]`);
  expect(hideKeysInDiagnostic(lost("k3y"), project)).toEqual(lost("hidden"));
});

it.each(["lost-objects", "ineffective-update"])("hides the keys in the record of a warning of the kind %s", (kind) => {
  const warning = (key) => ({ ...diagnostic(key), extra: { kind, addresses: [`a.b["${key}"]`] } });
  expect(hideKeysInDiagnostic(warning("k3y"), project)).toEqual(warning("hidden"));
});

it.each([
  ["check", "address"],
  ["failedRead", "object"],
  ["missingProviderInstance", "provider"],
])("hides the key in the record of an error of the kind %s", (kind, member) => {
  const error = (key) => ({ ...diagnostic(key), extra: { kind, provider: "", object: "", [member]: `a.b["${key}"]` } });
  expect(hideKeysInDiagnostic(error("k3y"), project)).toEqual(error("hidden"));
});

describe("a plan has hidden keys", () => {
  const moved = (from, to) => ({ previousAddress: instance("b", from), address: instance("b", to) });
  const planOf = (lists) => ({ changes: [], drift: [], deferred: [], ...lists });

  it.each([
    ["in a change", { changes: [moved("x", "x"), moved("x", "k3y")] }, true],
    ["in the old address of a move", { changes: [moved("k3y", "x")] }, true],
    ["in its drift", { drift: [moved("k3y", "k3y")] }, true],
    ["in a deferred change", { deferred: [{ change: moved("k3y", "k3y") }] }, true],
    ["not in plain addresses", { changes: [moved("x", "y")] }, false],
  ])("%s", (_, lists, want) => {
    expect(hasHiddenKeys(planOf(lists), project)).toBe(want);
  });

  it.each(withoutMarks)("not in the project %j", (other) => {
    expect(hasHiddenKeys(planOf({ changes: [moved("k3y", "k3y")] }), other)).toBe(false);
  });
});

it("hides the keys in plain data, also those of references and of the JSON log", () => {
  const data = { lines: ['a.b["k3y"].id', "local.map.k3y.id", 1], resource_key: "k3y", other: "k3y" };
  const lines = ['a.b["hidden"].id', 'local.map["hidden"].id', 1];
  expect(hideKeysIn(data, project)).toEqual({ lines, resource_key: "hidden", other: "k3y" });
  for (const other of withoutMarks) expect(hideKeysIn(data, other)).toEqual(data);
});

function changeOf(key) {
  const module_address = `module.keyed["${key}"]`;
  const address = `${module_address}.a.keyed["${key}"]`;
  return { address, previous_address: address, module_address, type: "a", name: "keyed", index: key };
}

it("hides the keys in each list of a plan's document", () => {
  const documentOf = (key) => ({
    resource_changes: [changeOf(key), { address: "a.keyed[0]", type: "a", name: "keyed", index: 0 }],
    resource_drift: [changeOf(key)],
    deferred_changes: [{ reason: "unknown", resource_change: changeOf(key) }],
  });
  expect(hideKeysInChanges(documentOf("x"), project)).toEqual(documentOf("hidden"));
  for (const other of withoutMarks) expect(hideKeysInChanges(documentOf("x"), other)).toEqual(documentOf("x"));
});

it("hides the keys in a review, which still finds the causes of a change", () => {
  const [secret, hidden] = ['a.b["k3y"]', 'a.b["hidden"]'];
  const change = changeOf("x");
  const details = {
    document: { resource_changes: [change] },
    causesOf: (each) => (each === change ? [secret] : []),
    outputCausesOf: (name) => [name, secret],
    dependencies: new Map([[secret, [secret]]]),
  };
  const review = hideKeysInReview({ notes: [secret], findings: [diagnostic("k3y")], details }, project);
  const { document, causesOf, outputCausesOf, dependencies } = review.details;
  expect([review.notes, review.findings]).toEqual([[hidden], [diagnostic("hidden")]]);
  expect(document.resource_changes).toEqual([changeOf("hidden")]);
  expect([causesOf(document.resource_changes[0]), outputCausesOf("o")]).toEqual([[hidden], ["o", hidden]]);
  expect([...dependencies]).toEqual([[hidden, [hidden]]]);
  expect(hideKeysInReview({ notes: [] }, project)).toEqual({ notes: [] });
});
