import { asMap, attributeStep, nullValue, objectValue, string, stringValue, unknownValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { runAltered } from "../testing/altered-provider.js";
import { formatState } from "../testing/engine-fixture.js";

const object = (...lines) => `resource "test_object" "a" {\n${['name = "a"', ...lines].join("\n")}\n}\n`;
const withAttribute = (name, value) => (given) => objectValue(new Map([...asMap(given), [name, value]]));
const misshapen = withAttribute("extra", stringValue("x"));
const renamed = withAttribute("name", stringValue("other"));
const unknownName = withAttribute("name", unknownValue(string));
const absent = (given) => nullValue(given.type);
const denied = { diagnostics: [{ severity: "error", summary: "Denied", detail: "" }] };
const changing = (member, change, more?) => (response) => ({ [member]: change(response[member]), ...more });

const invalidObject = "Provider produced invalid object";
const invalidPlan = "Provider produced invalid plan";
const invalidResult = "Provider returned invalid result object after apply";

describe("the result of a creation", () => {
  it.each([
    ["does not fit the schema", changing("newState", misshapen), [invalidObject], "lost"],
    ["has an unknown value", changing("newState", unknownName), [invalidResult], "tainted"],
    ["has one beside an error", changing("newState", unknownName, denied), ["Denied", invalidResult], "tainted"],
    ["differs from the plan", changing("newState", renamed), [expect.stringContaining("inconsistent")], "tainted"],
    ["differs beside an error", changing("newState", renamed, denied), ["Denied"], "tainted"],
    ["differs in a legacy provider", changing("newState", renamed, { legacyTypeSystem: true }), [], "ready"],
    ["is null", changing("newState", absent, { legacyTypeSystem: true }), [invalidResult], "lost"],
    ["is null beside an error", changing("newState", absent, denied), ["Denied"], "absent"],
    ["is not known", changing("newState", absent, { ...denied, isOutcomeUnknown: true }), ["Denied"], "lost"],
  ])("%s", async (_, applyResourceChange, want, fate) => {
    const { summaries, errors, state } = await runAltered({ after: object(), alter: { applyResourceChange } });
    const status = state.resources.get("test_object.a")?.instances.get(undefined)?.current?.status;
    const isLost = errors.some(({ extra }) => extra?.kind === "lostObject");
    expect([summaries, status ?? (isLost ? "lost" : "absent")]).toEqual([want, fate]);
  });

  it("is stored with null for what is unknown, and the error names each such place", async () => {
    const alter = { applyResourceChange: changing("newState", unknownName) };
    const { errors, state } = await runAltered({ after: object(), alter });
    expect(errors.map(({ detail }) => /left (\S+) unknown/.exec(detail)[1])).toEqual(["test_object.a.name"]);
    expect(formatState(state)).toContain('"name":null');
  });
});

it("an object stays in the state if its destruction returns it", async () => {
  const alter = { applyResourceChange: (_, { priorState }) => ({ newState: priorState }) };
  const { errors, state } = await runAltered({ before: object(), after: "", alter });
  expect(errors).toMatchObject([{ summary: invalidResult, detail: expect.stringContaining("asked to delete") }]);
  expect([...state.resources.keys()]).toEqual(["test_object.a"]);
});

describe("nothing is applied", () => {
  const [old, updated, replaced] = [object('fixed = "1"'), object('fixed = "1"', "value = 2"), object('fixed = "2"')];
  const planning = (planResourceChange) => ({ planResourceChange });
  const forSuccessor = (alter) =>
    planning((response, { priorState }) => (priorState.kind === "null" ? alter(response) : {}));
  const plansDestruction = ({ capabilities }) => ({ capabilities: { ...capabilities, planDestroy: true } });

  it.each([
    ["a refresh fails", updated, { readResource: () => denied }, "Denied"],
    ["a refresh does not fit the schema", updated, { readResource: changing("newState", misshapen) }, invalidObject],
    ["a refresh leaves a value unknown", updated, { readResource: changing("newState", unknownName) }, invalidObject],
    ["an upgrade fails", updated, { upgradeResourceState: () => denied }, "Denied"],
    [
      "an upgrade does not fit the schema",
      updated,
      { upgradeResourceState: changing("upgradedState", misshapen) },
      "Invalid resource state upgrade",
    ],
    ["a plan fails", updated, planning(() => denied), "Denied"],
    ["a plan does not fit the schema", updated, planning(changing("plannedState", misshapen)), invalidPlan],
    ["a plan departs from the configuration", updated, planning(changing("plannedState", renamed)), invalidPlan],
    [
      "a plan blames an attribute that does not exist",
      updated,
      planning(() => ({ requiresReplace: [[attributeStep("missing")]] })),
      invalidPlan,
    ],
    ["the plan of a successor fails", replaced, forSuccessor(() => denied), "Denied"],
    ["the plan of a successor does not fit", replaced, forSuccessor(changing("plannedState", misshapen)), invalidPlan],
    ["the plan of a destruction fails", "", { schemas: plansDestruction, ...planning(() => denied) }, "Denied"],
    [
      "the plan of a destruction keeps the object",
      "",
      { schemas: plansDestruction, ...planning((_, { priorState }) => ({ plannedState: priorState })) },
      invalidPlan,
    ],
  ])("if %s", async (_, after, alter, want) => {
    const { summaries, log } = await runAltered({ before: old, after, alter });
    expect([summaries, log]).toEqual([[want], []]);
  });

  it("but a legacy provider's plan may depart from the configuration", async () => {
    const alter = planning(changing("plannedState", renamed, { legacyTypeSystem: true }));
    expect(await runAltered({ before: old, after: updated, alter })).toMatchObject({
      errors: [],
      log: ["update other"],
    });
  });

  it("but an attribute that stays as it is forces no replacement", async () => {
    const alter = planning(() => ({ requiresReplace: [[attributeStep("name")]] }));
    expect(await runAltered({ before: old, after: updated, alter })).toMatchObject({ errors: [], log: ["update a"] });
  });

  it.each([
    ["another value", changing("plannedState", withAttribute("id", stringValue("other")))],
    ["another action", () => ({ requiresReplace: [[attributeStep("value")]] })],
  ])("if the final plan has %s", async (_, change) => {
    let plans = 0;
    const alter = planning((response) => (++plans > 1 ? change(response) : {}));
    const { summaries, log } = await runAltered({ before: old, after: updated, alter });
    expect([new Set(summaries), log]).toEqual([new Set(["Provider produced inconsistent final plan"]), []]);
  });
});

describe.each([
  ["the plan", "", []],
  ["the apply", "depends_on = [test_object.a]", ["test_object.a"]],
])("a data source that is read during %s", (_, line, stored) => {
  const after = `${object()}data "test_data" "d" {\nname = "d"\n${line}\n}`;

  it.each([
    ["is invalid", { validateDataSourceConfig: () => denied }, "Denied"],
    ["fails", { readDataSource: () => denied }, "Denied"],
    ["is null", { readDataSource: changing("state", absent) }, "Provider produced null object"],
    ["does not fit the schema", { readDataSource: changing("state", misshapen) }, invalidObject],
    ["has an unknown value", { readDataSource: changing("state", unknownName) }, invalidObject],
  ])("is not stored if it %s", async (title, alter, want) => {
    const { summaries, state } = await runAltered({ after, alter });
    expect(summaries).toEqual([want]);
    expect([...state.resources.keys()]).toEqual(title === "is invalid" ? [] : stored);
  });
});

describe("an import fails", () => {
  const importing = (change) => changing("imported", ([first]) => change(first));

  it.each([
    ["with the provider's error", () => denied, "Denied"],
    ["without an object", importing(() => []), "Import returned no resources"],
    ["with two", importing((first) => [first, first]), "Multiple import states not supported"],
    ["with a null", importing((first) => [{ ...first, state: absent(first.state) }]), "Import returned null resource"],
    ["with one that does not fit", importing((first) => [{ ...first, state: misshapen(first.state) }]), invalidObject],
    ["with one that a read does not find", () => ({}), "Cannot import non-existent remote object"],
  ])("%s", async (_, importResourceState, want) => {
    const after = `${object()}import {\nto = test_object.a\nid = "id7"\n}`;
    const { summaries, log } = await runAltered({ after, alter: { importResourceState } });
    expect([summaries, log]).toEqual([[want], []]);
  });
});
