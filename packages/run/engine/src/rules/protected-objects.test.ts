import { expect, it } from "vitest";
import { plan } from "../operations/plan.js";
import { applied, contextFor, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { destroysObject } from "./protected-objects.js";

it.each([
  { action: "delete", want: true },
  { action: "delete-then-create", want: true },
  { action: "create-then-delete", want: true },
  { action: "forget", want: false },
  { action: "update", want: false },
  { action: "delete", deposedKey: "0000", want: false },
  { action: "delete", mode: "data", want: false },
])("$action of a $mode object, deposed: $deposedKey", ({ action, deposedKey, mode = "managed", want }) => {
  expect(destroysObject({ address: { resource: { mode } }, deposedKey, change: { action } })).toBe(want);
});

it.each([
  { rule: "test_object.new", want: 1 },
  { rule: "test_object.old", want: 1 },
  { rule: "test_object.other", want: 0 },
])("a rule for $rule gives $want errors for an object that is renamed and replaced", async ({ rule, want }) => {
  const cloud = new TestCloud();
  const { state } = await applied('resource "test_object" "old" {}', { cloud });
  const files = {
    "main.tf": 'moved {\nfrom = test_object.old\nto = test_object.new\n}\nresource "test_object" "new" { fixed = "x" }',
    "landform.hcl": `lifecycle "${rule}" { prevent_destroy = true }`,
  };
  const { diagnostics } = await plan(await contextFor(files, cloud), { ...planRequest, priorState: state });
  const naming = expect.stringContaining(`which the lifecycle rule ${rule} protects`);
  const errors = diagnostics.filter(({ severity }) => severity !== "warning");
  expect(errors.map(({ detail }) => detail)).toEqual(Array(want).fill(naming));
});

it("a rule says nothing about a plan that moves and destroys nothing", async () => {
  const files = {
    "main.tf": 'resource "test_object" "a" {}',
    "landform.hcl": 'lifecycle "*" { prevent_destroy = true }',
  };
  expect((await plan(await contextFor(files, new TestCloud()), planRequest)).diagnostics).toEqual([]);
});
