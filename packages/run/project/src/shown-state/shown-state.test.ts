import { attributeStep, concealingMarks, formatPath } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  concealedOutputs,
  lostRecord,
  outputsAfter,
  schemasForCopies,
  secretLabelsInState,
  shownState,
} from "./shown-state.js";
import { projectOf, remoteState, safe, schemas, stateOf } from "./testdata/vault-fixture.mjs";

const resource = (name, body) => `resource "vault_safe" "${name}" { ${body} }\n`;
const output = (value) => `output "a" { value = ${value} }\n`;
const givenSecret = `variable "key" { sensitive = true }\n${resource("a", "key = var.key")}`;
const withCopy = { key: "hunter-22", url: "https://hunter-22@db" };
const markedLabel = { sensitive_attributes: [[{ type: "get_attr", value: "label" }]] };
const received = (variables, reads = []) => ({
  secrets: () => ({ variables: new Set(variables), reads: new Map(reads) }),
});

/** The record beside a state, which conceals this path in every current object. */
function recorded(...names) {
  const concealed = [{ path: names.map(attributeStep), marks: concealingMarks("the record") }];
  function conceal(state) {
    for (const { instances } of state.resources.values())
      for (const [key, each] of instances) instances.set(key, { ...each, current: { ...each.current, concealed } });
    return state;
  }
  return { secrets: () => undefined, marks: { conceal } };
}

/** What a schema calls sensitive needs no mark, and is not listed. */
function hiddenIn({ resources, outputs }) {
  const inObjects = [...resources.values()].flatMap(({ resource: { name }, instances }) =>
    [...instances.values()]
      .flatMap(({ current, deposed }) => [current, ...deposed.values()])
      .flatMap((object) => object?.sensitivePaths.map((path) => name + formatPath(path)) ?? []),
  );
  const inOutputs = [...outputs].flatMap(([name, { sensitive }]) => (sensitive ? `output.${name}` : []));
  return [...new Set(inObjects), ...inOutputs].sort();
}

const reader = `data "terraform_remote_state" "a" {}\n`;
const reads = received([], [["data.terraform_remote_state.a", { attribute: "outputs", outputs: ["key"] }]]);

it.each([
  { title: "nothing in plain values", source: output(1), state: stateOf([safe({ label: "x" })], { a: "x" }), want: [] },
  { title: "a provider's copy of a secret", source: givenSecret, state: stateOf([safe(withCopy)]), want: ["a.url"] },
  {
    title: "that copy in a deposed object",
    source: givenSecret,
    state: stateOf([safe(withCopy, { deposed: "00000001" })]),
    want: ["a.url"],
  },
  {
    title: "no copy of a plain value in a sensitive argument",
    source: resource("a", 'key = "hunter-22"'),
    state: stateOf([safe(withCopy)]),
    want: [],
  },
  {
    title: "a copy of what the state marks",
    state: stateOf([safe({ label: "hunter-22", url: "https://hunter-22@db" }, markedLabel)]),
    want: ["a.label", "a.url"],
  },
  {
    title: "such a copy if the schema has nothing sensitive",
    state: stateOf([{ ...safe({ label: "hunter-22", url: "https://hunter-22@db" }, markedLabel), type: "vault_note" }]),
    want: ["a.label", "a.url"],
  },
  {
    title: "a copy of a secret that the provider has generated",
    state: stateOf([{ ...safe({ result: "hunter-22", url: "https://hunter-22@db" }), type: "vault_token" }]),
    want: ["a.url"],
  },
  {
    title: "the arguments and outputs that take a copy",
    source: givenSecret + resource("b", "label = vault_safe.a.url") + output("vault_safe.a.url"),
    state: stateOf([safe(withCopy), safe({ label: "x" }, { name: "b" })], { a: "x", plain: "x" }),
    want: ["a.url", "b.label", "output.a"],
  },
  {
    title: "what takes the secret of another root",
    source: `variable "key" {}\n${resource("a", "label = var.key")}${output("var.key")}`,
    otherStates: received(["key"]),
    state: stateOf([safe({ label: "x" })], { a: "x" }),
    want: ["a.label", "output.a"],
  },
  {
    title: "both the recorded places and those of the configuration",
    source: `variable "key" {}\n${resource("a", "label = var.key")}`,
    otherStates: { ...recorded("url"), ...received(["key"]) },
    state: stateOf([safe({ label: "x", url: "y" })]),
    want: ["a.label", "a.url"],
  },
  {
    title: "the recorded places beside a secret argument",
    source: givenSecret,
    otherStates: recorded("label"),
    state: stateOf([safe({ label: "x", key: "y" })]),
    want: ["a.label"],
  },
  {
    title: "the recorded places of an object that does not fit its schema",
    otherStates: recorded("label"),
    state: stateOf([safe({ label: ["x"] })]),
    want: ["a.label"],
  },
  {
    title: "all outputs of a remote state without a record",
    source: reader,
    otherStates: reads,
    state: stateOf([remoteState({ attributes: {} })]),
    want: ["a.outputs"],
  },
  {
    title: "only the secret outputs of a remote state with one",
    source: reader,
    otherStates: { ...recorded("outputs", "key"), ...reads },
    state: stateOf([remoteState({ attributes: {} })]),
    want: ["a.outputs.key"],
  },
])("a shown state marks $title", async ({ source = "", otherStates, state, want }) => {
  expect(hiddenIn(shownState(state, await projectOf(source, otherStates), schemas))).toEqual(want);
});

it("names the labels of what it hides", async () => {
  const source = `${givenSecret}variable "other" {}\n${output("var.other")}`;
  const state = stateOf([safe(withCopy)], { a: "x", plain: "x" });
  expect(secretLabelsInState(state)).toEqual([]);
  const secretLabels = secretLabelsInState(shownState(state, await projectOf(source, received(["other"])), schemas));
  expect(new Set(secretLabels)).toEqual(new Set(["the secret in vault_safe.a.key", "var.other"]));
});

it.each([
  { title: "a copy, with the schemas", value: "vault_safe.a.url", catalog: schemas, want: true },
  { title: "no copy without them", value: "vault_safe.a.url", want: undefined },
  { title: "no plain argument", value: "vault_safe.a.label", catalog: schemas, want: undefined },
])("an output conceals $title", async ({ value, catalog, want }) => {
  const state = stateOf([safe(withCopy)], { a: "x" });
  expect(concealedOutputs(state, await projectOf(givenSecret + output(value)), catalog).get("a").concealed).toBe(want);
});

it("hides every value of a state whose record cannot be read", async () => {
  const otherStates = { secrets: () => undefined, marks: { conceal: (state) => state, hasLostRecord: true } };
  const state = stateOf([safe({ label: "x", url: "y", pin: null })], { a: "x" });
  const shown = shownState(state, await projectOf(output(1), otherStates), schemas);
  expect(hiddenIn(shown)).toEqual(["a.label", "a.url", "output.a"]);
  expect(new Set(secretLabelsInState(shown))).toEqual(new Set([lostRecord]));
});

describe("an output with the text that a provider has copied from a secret", () => {
  const readOnly = { LANDFORM_READ_ONLY: "1" };
  const current = { hasCurrentRecord: true };
  const outdated = { hasOutdatedRecord: true };
  const found = "a secret in the state";
  const [literal, revealed] = [output('"x"'), output("nonsensitive(vault_safe.a.url)")];

  /** With `isMarked`, the record conceals the output. */
  async function labelOf({ source = "", secret = "hunter-22", value = `is ${secret}`, env = {}, marks, isMarked }) {
    const state = stateOf([safe({ key: secret, url: secret, label: "ordinary-text" })], { a: value });
    if (isMarked) state.outputs.set("a", { ...state.outputs.get("a"), concealed: true, secretLabels: ["the record"] });
    const record = { conceal: (stored) => stored, newlyMarked: () => () => false, ...marks };
    const project = await projectOf(givenSecret + source, { secrets: () => undefined, marks: record });
    return concealedOutputs(state, { ...project, env }, schemas)
      .get("a")
      .secretLabels?.join();
  }

  it.each([
    { title: "is hidden if the configuration has lost it", want: found },
    { title: "is hidden if the secret has eight characters", secret: "hunter-2", want: found },
    { title: "is shown if the secret has seven", secret: "hunter2" },
    { title: "is shown if the secret is a plain word", secret: "production" },
    { title: "is shown if a current record does not conceal it", marks: current },
    { title: "is shown if its expression takes no secret", source: literal },
    { title: "is hidden in read-only mode, where that may be an edit", source: literal, env: readOnly, want: found },
    { title: "is shown in read-only mode with a current record", source: literal, env: readOnly, marks: current },
    { title: "is shown in read-only mode if the code reveals it", source: revealed, env: readOnly },
    { title: "is hidden if an outdated record has it", source: literal, marks: outdated, isMarked: true, want: found },
    { title: "is shown if an outdated record lacks it", source: literal, marks: outdated },
    { title: "is shown if the code reveals it since that record", source: revealed, marks: outdated, isMarked: true },
  ])("$title", async ({ want, ...row }) => {
    expect(await labelOf(row)).toBe(want);
  });

  it.each([
    { title: "is shown without a record" },
    { title: "stays hidden by a current record", source: literal, marks: current, isMarked: true, want: "the record" },
    { title: "is shown in spite of an outdated one", source: literal, marks: outdated, isMarked: true },
    { title: "stays hidden by that if it is not declared", marks: outdated, isMarked: true, want: "the record" },
  ])("differs from one with another text, which $title", async ({ want, ...row }) => {
    expect(await labelOf({ ...row, value: "ordinary-text" })).toBe(want);
  });
});

describe("the outputs after a run", () => {
  const providers = { get: () => () => {}, knownSchemas: () => schemas.all[0] };
  const whole = { mode: "normal", targets: [], excludes: [], deferred: [] };

  it.each([
    { title: "a whole apply, which has evaluated them", want: undefined },
    { title: "-target", plan: { targets: ["a.b"] }, want: true },
    { title: "-exclude", plan: { excludes: ["a.b"] }, want: true },
    { title: "a deferral", plan: { deferred: [{}] }, want: true },
    { title: "-invoke", plan: { invoke: {} }, want: true },
    { title: "-refresh-only", plan: { mode: "refresh-only" }, want: true },
    { title: "refresh", options: { isRefresh: true }, want: true },
  ])("are searched for a provider's copy after $title: $want", async ({ plan, options, want }) => {
    const state = stateOf([safe({ label: "hunter-22", url: "https://hunter-22@db" }, markedLabel)], { a: "x" });
    const project = { ...(await projectOf(resource("a", "") + output("vault_safe.a.url"))), providers };
    const outputs = await outputsAfter({ ...whole, ...plan }, state, project, options);
    expect(outputs.get("a").concealed).toBe(want);
  });

  const marked = safe({ label: "x" }, markedLabel);
  const instances = [
    { ...marked.instances[0], index_key: 0 },
    { attributes: {}, index_key: 1 },
  ];

  it.each([
    { title: "a provider with a marked object", resources: [marked], want: 1 },
    { title: "a provider with one marked instance of two", resources: [{ ...marked, instances }], want: 1 },
    { title: "a provider with a concealed object", resources: [safe({})], otherStates: recorded("label"), want: 1 },
    { title: "a provider with both kinds of mark", resources: [marked], otherStates: recorded("label"), want: 1 },
    { title: "no provider without a secret", resources: [safe({})], want: 0 },
    { title: "the provider if one output is visible", resources: [marked], sensitive: ["a"], want: 1 },
    { title: "no provider if none is", resources: [marked], sensitive: ["a", "b"], want: 0 },
  ])("need the schemas of $title", async ({ resources, otherStates, sensitive = [], want }) => {
    const state = stateOf(resources, { a: "x", b: "y" });
    for (const name of sensitive) state.outputs.set(name, { ...state.outputs.get(name), sensitive: true });
    const catalog = await schemasForCopies({ ...(await projectOf("", otherStates)), providers }, state);
    expect(catalog.all).toHaveLength(want);
  });
});
