import { attributeStep, listValue, nullValue, setValue, string, unknownValue, withMarks } from "@landform/cty";
import { sensitiveDifference } from "@landform/schema";
import { expect, it } from "vitest";
import { evaluated } from "../../../../../tests/support/value-notation.js";
import { formatDiagnostics, loadFiles } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { argumentChangedAdvice, changedArguments } from "./changed-arguments.js";

const unknown = unknownValue(string);
const prefixed = (stringPrefix) => ({ ...unknown, refinement: { ...unknown.refinement, stringPrefix } });
const list = (...texts) => listValue(string, texts.map(valueOfData));
const set = (...texts) => setValue(string, texts.map(valueOfData));
const secret = (text) => withMarks(valueOfData(text), new Set(["sensitive"]));

/** The two values that the error shows, if the configuration is to blame for a difference in the argument `name`. */
async function shown({ name = "value", planned, config, final = config }) {
  const { module } = await loadFiles({ "main.tf": 'resource "test_object" "a" {\nvalue = 1\nrule {}\n}' });
  const { body } = module.managedResources.get("test_object.a");
  const objectOf = (value) => valueOfData({ [name]: value });
  const replanned = { name: "a", body, planned: objectOf(planned), config: objectOf(config), final: objectOf(final) };
  const problem = { path: [attributeStep(name)], message: "differs" };
  const errors = changedArguments(replanned, [problem, problem]);
  return errors.map(({ detail }) => /planned: (.*)\n +now: +(.*)/.exec(detail).slice(1).join(" to "));
}

it.each([
  { planned: "a", config: "b", want: '"a" to "b"' },
  { planned: "a", config: "b", final: "hash of b", want: '"a" to "hash of b"' },
  { planned: "a", config: "b", final: unknown, want: '"a" to "b"' },
  { planned: "a", config: null, want: '"a" to null' },
  { planned: nullValue(string), config: "b", want: 'null to "b"' },
  { planned: prefixed("web-"), config: "db-1", want: '"web-" + (known after apply) to "db-1"' },
  { planned: secret("a"), config: "b", want: "(sensitive value) to (sensitive value)" },
  { planned: ["a", unknown], config: ["b", "c"], want: '["a", (known after apply)] to ["b", "c"]' },
  { planned: list("a", "b"), config: list("b", "a"), want: '["a", "b"] to ["b", "a"]' },
  { planned: list("a", "b"), config: list("a"), want: '["a", "b"] to ["a"]' },
  { planned: set("a", "b"), config: set("a", "c"), want: '["a", "b"] to ["a", "c"]' },
  { planned: { a: "1", b: "1" }, config: { a: "1", b: "2" }, want: '{"a" = "1", "b" = "1"} to {"a" = "1", "b" = "2"}' },
  { planned: { a: "1", b: null }, config: { a: "1" }, want: '{"a" = "1"} to {"a" = "1"}' },
  { planned: { a: "1" }, config: { b: "1" }, want: '{"a" = "1"} to {"b" = "1"}' },
  { planned: { a: list("1") }, config: { a: list("2") }, want: '{"a" = ["1"]} to {"a" = ["2"]}' },
  { planned: { a: "1" }, config: { a: [] }, want: '{"a" = "1"} to {"a" = []}' },
  {
    planned: { a: list("1") },
    config: { a: evaluated("unknown_list") },
    final: { a: evaluated("unknown_list") },
    want: '{"a" = ["1"]} to {"a" = (known after apply)}',
  },
  { planned: { a: "1", b: "1" }, config: { a: "1" }, want: '{"a" = "1", "b" = "1"} to {"a" = "1"}' },
  { planned: evaluated("tomap({ a = 1 })"), config: evaluated("tomap({ a = 2 })"), want: '{"a" = 1} to {"a" = 2}' },
  { planned: evaluated("null_list"), config: list("a"), want: 'null to ["a"]' },
  { planned: "a", config: list("a"), want: '"a" to ["a"]' },
  { name: "rule", planned: "a", config: "b", want: '"a" to "b"' },
  { planned: list("a", unknown), config: list("b", "c"), want: '["a", (known after apply)] to ["b", "c"]' },
  { planned: set("a", unknown), config: set("b"), want: '["a", (known after apply)] to ["b"]' },
])("an argument has changed from $want", async ({ want, ...values }) => {
  expect(await shown(values)).toEqual([want]);
});

it.each([
  { what: "an attribute", unset: null, filled: "x", text: '"x"' },
  { what: "a nested list", unset: list(), filled: list("x"), text: '["x"]' },
  { what: "a nested set", unset: set(), filled: set("x"), text: '["x"]' },
])("an argument has changed although the provider fills in $what", async ({ unset, filled, text }) => {
  const found = await shown({
    planned: { a: "1", b: filled },
    config: { a: "2", b: unset },
    final: { a: "2", b: filled },
  });
  expect(found).toEqual([`{"a" = "1", "b" = ${text}} to {"a" = "2", "b" = ${text}}`]);
});

it.each([
  { title: "the argument is as planned", planned: "a", config: "a", final: "b" },
  { title: "the plan allows its value", planned: prefixed("web-"), config: "web-1", final: "other" },
  { title: "it is not written", name: "other", planned: "a", config: "b" },
  { title: "a block leaves it out", name: "rule", planned: "a", config: null },
  { title: "it is null, and the provider fills it in", planned: "a", config: null, final: "b" },
  { title: "it is a null string, and the provider fills it in", planned: "a", config: nullValue(string), final: "b" },
  { title: "the planned set may have its elements", planned: set("b", unknown), config: set("a", "b") },
  { title: "it leaves out the attribute", planned: { a: "1" }, config: { a: null }, final: { a: "2" } },
  { title: "it has no nested list", planned: { a: list("1") }, config: { a: list() }, final: { a: list("2") } },
  { title: "it has no nested set", planned: { a: set("1") }, config: { a: set() }, final: { a: set("2") } },
  { title: "the planned list has its elements", planned: list("a", unknown), config: list("a", "b") },
  { title: "the planned set has its elements", planned: set("a", "b"), config: set("b", "a") },
  { title: "the final plan lacks its value too", planned: list("a"), config: list("b"), final: list("c") },
])("the provider is to blame if $title", async (values) => {
  expect(await shown(values)).toEqual([]);
});

/** The errors for a difference at `value.a`, where each version of `value` is an expression. */
async function reported({
  planned = '{ a = "1" }',
  config = '{ a = "2" }',
  final = '{ a = "2" }',
  message = "differs",
}) {
  const { module } = await loadFiles({ "main.tf": 'resource "test_object" "a" {\nvalue = { a = 2 }\n}' });
  const { body } = module.managedResources.get("test_object.a");
  const [before, now, after] = [planned, config, final].map((value) => evaluated(`{ value = ${value} }`));
  const replanned = { name: "test_object.a", body, planned: before, config: now, final: after };
  const path = [attributeStep("value"), attributeStep("a")];
  return formatDiagnostics(changedArguments(replanned, [{ path, message }]));
}

it("points at the part of the argument that has changed", async () => {
  expect(await reported({})).toBe(`error: main.tf:2,15-16: Argument changed between plan and apply [test_object.a]; \
The argument value.a of test_object.a has another value than in the plan:

  planned: "1"
  now:     "2"

${argumentChangedAdvice}`);
});

it.each([{ message: sensitiveDifference }, { config: '{ a = sensitive("2") }' }, { final: 'sensitive({ a = "2" })' }])(
  "hides both values with %o",
  async (versions) => {
    expect(await reported(versions)).toContain("planned: (sensitive value)\n  now:     (sensitive value)\n");
  },
);

it.each(["planned", "config", "final"])("blames the provider if the %s object lacks the place", async (version) => {
  expect(await reported({ [version]: "null_object" })).toBe("");
});
