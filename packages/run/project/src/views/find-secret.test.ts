import { concealingMarks, markAtPaths, stringValue } from "@landform/cty";
import { emptyState } from "@landform/state";
import { describe, expect, it } from "vitest";
import { objectOf } from "../../../../language/schema/src/testing.js";
import { projectOf, safe, safeSchema, schemas, stateOf } from "../shown-state/testdata/vault-fixture.mjs";
import { holdsSecret, secretInOutputs, secretInPlan, secretInPlanDocument, secretInState } from "./find-secret.js";

it.each([
  ["x", true, true],
  [0, true, true],
  [false, true, true],
  [[null], true, true],
  [{ a: null }, true, true],
  ["", true, false],
  [null, true, false],
  [undefined, true, false],
  [[], true, false],
  [{}, true, false],
  ["x", false, false],
  [["x", "y"], [false, true], true],
  [["x", ""], [false, true], false],
  [{ a: "x", b: ["y"] }, { a: false, b: [true] }, true],
  [{ a: "x" }, { a: false, b: true }, false],
  [{ a: "x" }, undefined, false],
  [null, [true], false],
  [null, { a: true }, false],
])("%j with the mask %j holds a secret: %s", (value, mask, want) => {
  expect(holdsSecret(value, mask)).toBe(want);
});

it.each([
  ["x", { sensitive: true }, 'output "a"'],
  ["x", { concealed: true }, 'output "a"'],
  ["x", {}, undefined],
  ["", { sensitive: true }, undefined],
])("the output %j with %j is the secret in %s", (text, marks, want) => {
  expect(secretInOutputs(new Map([["a", { value: stringValue(text), ...marks }]]))).toBe(want);
});

describe("the document of a plan", () => {
  const block = { type: "vault_safe", name: "a" };
  const plain = { before: { key: "x" }, before_sensitive: {}, after: { key: "y" }, after_sensitive: {} };
  const created = { ...plain, after_sensitive: { key: true } };
  const deleted = { ...plain, before_sensitive: { key: true }, after: null };
  const action = (config_sensitive) => ({
    type: "vault_open",
    name: "a",
    config_values: { key: "x" },
    config_sensitive,
  });
  const configured = (root_module, provider_config) => ({ configuration: { root_module, provider_config } });
  const variable = (sensitive, value) => ({
    ...configured({ variables: { unset: { sensitive: true }, a: { sensitive } } }),
    variables: { a: { value } },
  });
  const prior = (root_module, outputs) => ({ prior_state: { values: { root_module, outputs } } });
  const stored = (sensitive_values) => ({ resources: [{ ...block, values: { key: "x" }, sensitive_values }] });
  const providers = (expressions) => ({
    vault: { name: "vault", full_name: "registry.terraform.io/hashicorp/vault", expressions },
  });
  const declared = (expressions) => ({
    resources: [{ ...block, address: "vault_safe.a", mode: "managed", provider_config_key: "vault", expressions }],
  });
  const literal = (constant_value) => ({ constant_value });
  const calling = (module) => ({ module_calls: { missing: {}, child: { module } } });

  it.each([
    ["var.a", "a variable", variable(true, "x")],
    ["vault_safe.a", "a new value", { resource_changes: [{ ...block, change: created }] }],
    ["vault_safe.a", "an old value", { resource_changes: [{ ...block, change: deleted }] }],
    ["vault_safe.a", "an object that was deleted elsewhere", { resource_drift: [{ ...block, change: deleted }] }],
    ["vault_safe.a", "a deferred change", { deferred_changes: [{ resource_change: { ...block, change: created } }] }],
    ["vault_open.a", "an action", { action_invocations: [action({ key: true })] }],
    ['output "a"', "an output", { output_changes: { plain, a: created } }],
    ['output "a"', "a stored output", prior({}, { a: { sensitive: true, value: "x" } })],
    ["vault_safe.a", "a stored object", prior(stored({ key: true }))],
    ["vault_safe.a", "a stored module", prior({ child_modules: [{}, { child_modules: [stored({ key: true })] }] })],
    ['provider "vault"', "a provider block", configured({}, providers({ token: literal("x") }))],
    ["vault_safe.a", "a resource block", configured(declared({ key: literal("x") }), providers())],
    ["vault_safe.a", "a module's block", configured(calling(calling(declared({ key: literal(0) }))), providers())],
    ["the default of var.a", "a default", configured(calling({ variables: { a: { sensitive: true, default: "x" } } }))],
  ])("has a secret in %s: %s", (want, _, document) => {
    expect(secretInPlanDocument(document, schemas)).toBe(want);
  });

  it.each([
    ["nothing", {}],
    ["a plain variable", variable(false, "x")],
    ["an empty variable", variable(true, "")],
    ["plain changes", { resource_changes: [{ ...block, change: plain }], output_changes: { plain } }],
    ["a plain action", { action_invocations: [action({})] }],
    ["an empty state", { prior_state: {} }],
    ["a plain state", prior({ child_modules: [stored({})] }, { a: { sensitive: false, value: "x" } })],
    ["plain arguments", configured(declared({ label: literal("x") }), providers({ address: literal("x") }))],
    ["empty arguments", configured(declared({ key: literal("") }), providers({ token: literal(null) }))],
    ["a reference", configured(declared({ key: { references: ["var.a"] } }), providers())],
    ["a block without arguments", configured(declared(), providers())],
    ["a block of an unknown provider", configured(declared({ key: literal("x") }))],
    ["a plain default", configured({ variables: { a: { default: "x" } } })],
  ])("has no secret in %s", (_, document) => {
    expect(secretInPlanDocument(document, schemas)).toBeUndefined();
  });

  it("has no sensitive arguments without schemas, as in a remote run", () => {
    const document = configured(declared({ key: literal("x") }), providers({ token: literal("x") }));
    expect(secretInPlanDocument(document)).toBeUndefined();
  });
});

const concealedOutput = { outputs: new Map([["a", { value: stringValue("x"), concealed: true }]]) };

it.each([
  ["vault_safe.a", stateOf([safe({ key: "x" })])],
  ['output "a"', { ...emptyState, ...concealedOutput }],
  [undefined, stateOf([safe({ label: "x" })])],
])("a state has a secret in %s", async (want, state) => {
  expect(secretInState(state, await projectOf(""), schemas)).toBe(want);
});

describe("a plan", () => {
  const { module, resource, provider } = [...stateOf([safe({})]).resources.values()][0];
  const labeled = objectOf(safeSchema, { label: "x" });
  const concealed = markAtPaths(labeled, [
    { path: [{ kind: "attribute", name: "label" }], marks: concealingMarks("x") },
  ]);
  function update({ key, ...change } = {}) {
    const address = { module, resource, key };
    const whole = { action: "update", before: labeled, after: labeled, ...change };
    return { address, previousAddress: address, provider, requiredReplace: [], change: whole };
  }
  const imported = (concealed) => update({ importing: { id: "x", concealed } });
  const variables = (name) => ({ variables: new Map([[name, stringValue("x")]]) });
  const otherStates = {
    secrets: () => ({ variables: new Set(["received"]), reads: new Map() }),
    marks: {
      conceal: (state) => state,
      doubtsAbout: () => undefined,
      shownKey: (key) => (key === "k3y" ? "(sensitive value 1)" : key),
    },
  };

  async function secretIn(differences, others) {
    const lists = { changes: [], deferred: [], drift: [], outputChanges: [], invocations: [], checkResults: [] };
    const rest = {
      mode: "normal",
      timestamp: new Date(0),
      variables: new Map(),
      relevantAttributes: [],
      targets: [],
      excludes: [],
    };
    const plan = { ...lists, ...rest, priorState: emptyState, previousRunState: emptyState, ...differences };
    return secretInPlan(plan, await projectOf('variable "received" {}\nvariable "own" {}', others), schemas);
  }

  it.each([
    ["the key of an instance", { changes: [update({ key: "k3y" })] }],
    ["the ID of an import", { changes: [update(), imported(true)] }],
    ["the ID of an import", { deferred: [{ change: imported(true) }] }],
    ["var.received", variables("received")],
    ["vault_safe.a", { changes: [update({ after: concealed })] }],
    ['output "a"', { priorState: { ...emptyState, ...concealedOutput } }],
    [undefined, { ...variables("own"), changes: [update({ key: "plain" }), imported(false)] }],
  ])("has a secret in %s", async (want, differences) => {
    expect(await secretIn(differences, otherStates)).toBe(want);
  });

  it.each([[undefined], [{ secrets: () => undefined }]])("receives no secret from %j", async (others) => {
    expect(await secretIn(variables("received"), others)).toBeUndefined();
  });
});
