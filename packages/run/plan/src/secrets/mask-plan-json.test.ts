import { expect, it } from "vitest";
import { maskPlanJson } from "./mask-plan-json.js";

/** A plan with `value` at `path`, in which `#` is an element of an array. */
const planWith = (path: string, value: unknown) =>
  JSON.stringify(path.split(".").reduceRight((inner, key) => (key === "#" ? [inner] : { [key]: inner }), value));

it.each([
  "variables.token.value",
  "variables.tokens.value.#.name",
  "resource_changes.#.change.before.id",
  "resource_changes.#.change.after.id",
  "resource_changes.#.change.before_identity.id",
  "resource_changes.#.change.after_identity.id",
  "resource_changes.#.change.importing.id",
  "resource_changes.#.change.generated_config",
  "resource_drift.#.change.after.id",
  "deferred_changes.#.resource_change.change.after.id",
  "output_changes.url.after",
  "action_invocations.#.config_values.body",
  "planned_values.outputs.url.value",
  "planned_values.root_module.resources.#.identity.id",
  "prior_state.values.outputs.url.value",
  "prior_state.values.root_module.child_modules.#.child_modules.#.resources.#.values.id",
  "configuration.provider_config.aws.expressions.token.constant_value",
  "configuration.root_module.variables.token.default",
  "checks.#.instances.#.problems.#.message",
])("masks the value at %s", (path) => {
  expect(maskPlanJson(planWith(path, "is hunter2"), ["hunter2"])).toBe(planWith(path, "(sensitive value 1)"));
});

it.each([
  "resource_changes.#.address",
  "resource_changes.#.change.replace_paths.#.#",
  "resource_changes.#.change.after_unknown",
  "planned_values.root_module.resources.#.name",
  "configuration.root_module.resources.#.expressions.a.references.#",
])("keeps the name at %s", (path) => {
  expect(maskPlanJson(planWith(path, "hunter2"), ["hunter2"])).toBe(planWith(path, "hunter2"));
});

it.each([
  [
    "gives equal values equal numbers, so that only a change is a change",
    ["hunter2"],
    '["a hunter2","b hunter2","a hunter2"]',
    '["(sensitive value 1)","(sensitive value 2)","(sensitive value 1)"]',
  ],
  ["masks a number with a number", ["4711", "1234"], "[1234,4711,47110,true]", "[-1,-2,47110,true]"],
  ["masks the whole of a number", ["4711"], "[-4711,4711.25,1.5e+4711,1.5E-4711]", "[-1,-2,-3,-4]"],
  ["keeps other numbers exact", ["4711"], "[100000000000000000001,4711]", "[100000000000000000001,-1]"],
  ["masks a long number by its digits", ["100000000000000000001"], "100000000000000000001", "-1"],
  ["masks a short string, but no short number", ["7", "123"], '[7,123,"7"]', '[7,123,"(sensitive value 1)"]'],
  ["reads escapes", ["hunter2"], String.raw`"hunt\u0065r2"`, '"(sensitive value 1)"'],
  [
    "takes no quote or bracket in a string for its end",
    ["hunter2"],
    String.raw`["a\"]}, b\"]} c\\","x\" hunter2 \"y"]`,
    String.raw`["a\"]}, b\"]} c\\","(sensitive value 1)"]`,
  ],
  ["goes on after nested values", ["hunter2"], '[[],{},[{}],"hunter2"]', '[[],{},[{}],"(sensitive value 1)"]'],
  ["keeps keys, in any layout", ["hunter2"], '{ "hunter2"  : "hunter2" }', '{ "hunter2"  : "(sensitive value 1)" }'],
  ["changes nothing without secrets", [], '"hunter2"', '"hunter2"'],
])("%s", (_, secrets, value, want) => {
  const plan = (json) => `{"checks":[{"address":{}}],"variables":{"a":{"value":${json}},"b":{"value":${json}}}}`;
  expect(maskPlanJson(plan(value), secrets)).toBe(plan(want));
});

it("masks a value whose text has been a name before", () => {
  const plan = (value) => `{"resource_changes":[{"index":4711,"change":{"after":{"pin":${value}}},"name":"4711"}]}`;
  expect(maskPlanJson(plan(4711), ["4711"])).toBe(plan(-1));
});
