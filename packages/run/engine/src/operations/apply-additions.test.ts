import { string, stringValue, unknownValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { object } from "../testing/edit-fixture.js";
import { applied, contextFor, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { apply } from "./apply.js";
import { plan } from "./plan.js";

const variablesOf = (a, b) =>
  new Map(Object.entries({ a, b }).map(([name, value]) => [name, { value, source: "call" }]));
const inputs = (text) => variablesOf(...text.split(" ").map((each) => stringValue(each)));

/**
 * Apply `source` with the variables `a` and `b` as "old". Plan while both are unknown, as the outputs of another root
 * are, and apply that plan with `outputs`.
 */
async function applyWithOutputs(source, outputs) {
  const cloud = new TestCloud();
  const files = { "main.tf": `variable "a" {}\nvariable "b" {}\n${source}` };
  const { state: priorState } = await applied(files, { cloud, variables: inputs("old old") });
  const context = await contextFor(files, cloud);
  const unknown = variablesOf(unknownValue(string), unknownValue(string));
  const { value } = await plan(context, { ...planRequest, priorState, variables: unknown });
  const variables = new Map(Array.from(inputs(outputs), ([name, input]) => [name, input.value]));
  const events = [];
  cloud.log.length = 0;
  const { diagnostics } = await apply(
    { ...context, onEvent: ({ kind }) => events.push(kind) },
    { plan: { ...value, variables, hadUnknownVariables: true }, variables: inputs(outputs) },
  );
  const errors = diagnostics.map(({ summary, detail }) => `${summary}: ${detail.match(/test_\w+\.\w+/g).join(" ")}`);
  return { lines: [...cloud.log, ...errors].join(", "), events };
}

const refused = (...names) =>
  `Plan would replace objects needlessly: ${names.map((name) => `test_object.${name}`).join(" ")}`;
const parent = object("parent", 'name = "parent"\nfixed = var.a');
const child = (name, on) => object(name, `name = "${name}"\nfixed = var.b\ndepends_on = [${on}]`);
const family = parent + child("child", "test_object.parent");

describe("a plan that was made before the outputs of other roots were known", () => {
  const nested = family + child("grandchild", "test_object.child");
  const unrelated = parent + child("other", "");
  const referring = parent + object("child", 'name = "child"\nfixed = test_object.parent.id');
  const both = "destroy child, destroy parent, create parent, create child";

  it.each([
    ["is refused if it replaces a child that Terraform keeps", family, "new old", refused("child")],
    ["is refused with the names of all such objects", nested, "new old", refused("child", "grandchild")],
    ["changes nothing if the outputs are as before", family, "old old", ""],
    ["replaces only the child if only its value differs", family, "old new", "destroy child, create child"],
    ["replaces both if both values differ", family, "new new", both],
    ["replaces a child that needs the parent's new ID", referring, "new old", both],
    ["keeps an unrelated object", unrelated, "new old", "destroy parent, create parent"],
  ])("%s", async (_, source, outputs, want) => {
    expect((await applyWithOutputs(source, outputs)).lines).toBe(want);
  });

  it("shows no progress of the plan with which it is compared", async () => {
    const read = 'data "test_data" "d" { name = "d" }\n';
    const source = read + parent + child("child", "test_object.parent, data.test_data.d");
    const { lines, events } = await applyWithOutputs(source, "new old");
    expect(lines).toContain(refused("child"));
    expect(events).toEqual([]);
  });
});
