import { attributeStep, concealingMarks, formatPath } from "@landform/cty";
import { expect, it } from "vitest";
import { concealedOutputs, shownState, stateOrigins } from "./shown-state.js";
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

it("names the origins of what it hides", async () => {
  const source = `${givenSecret}variable "other" {}\n${output("var.other")}`;
  const state = stateOf([safe(withCopy)], { a: "x", plain: "x" });
  expect(stateOrigins(state)).toEqual([]);
  const origins = stateOrigins(shownState(state, await projectOf(source, received(["other"])), schemas));
  expect(new Set(origins)).toEqual(new Set(["the secret in vault_safe.a.key", "var.other"]));
});

it.each([
  { title: "a copy, with the schemas", value: "vault_safe.a.url", catalog: schemas, want: true },
  { title: "no copy without them", value: "vault_safe.a.url", want: undefined },
  { title: "no plain argument", value: "vault_safe.a.label", catalog: schemas, want: undefined },
])("an output conceals $title", async ({ value, catalog, want }) => {
  const state = stateOf([safe(withCopy)], { a: "x" });
  expect(concealedOutputs(state, await projectOf(givenSecret + output(value)), catalog).get("a").concealed).toBe(want);
});
