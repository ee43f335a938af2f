import { describe, expect, it } from "vitest";
import { outcomeOf, problemsOf } from "../../testing/edit-fixture.js";
import { component, dialect, filesOf, forgets, keyed, object, output, removed } from "../../testing/stack-fixture.js";

const modules = { app: object("x"), db: object("x"), base: object("a") + output("test_object.a.id") };
const edit = (stack, ...stored) => ({ after: filesOf(stack, modules), stored, dialect, allowDeferral: true });
const us = 'module.app["us"].test_object.x';

it.each([
  {
    stack: "",
    stored: [us, 'module.app["us"].test_object.y', "module.app.test_object.x"],
    want: 'component.app["us"], component.app',
  },
  { stack: component("app", keyed("eu")), stored: [us, 'module.app["eu"].test_object.x'], want: 'component.app["us"]' },
  { stack: component("app", keyed()) + removed('db["us"]'), stored: [us], want: 'component.app["us"]' },
  { stack: "", stored: ["test_object.x", "test_object.y"], want: "test_object.x, test_object.y" },
  { stack: "", stored: ["module.app.data.test_data.d"], want: undefined },
])("names the objects that no block claims: $want", async ({ stack, stored, want }) => {
  const problems = await problemsOf(edit(stack, ...stored));
  expect(/The state has (?:objects of )?(.*), (?:which|but)/.exec(problems)?.[1] ?? problems).toBe(want ?? "");
});

it("leaves an ordinary root's modules unclaimed", async () => {
  const after = { "main.tf": 'module "app" {\nsource = "./m"\ncount = 0\n}', "m/main.tf": "" };
  expect(await outcomeOf({ after, stored: [us, "module.db.test_object.x"] })).toBe(
    '- module.app["us"].x, - module.db.x',
  );
});

describe("the key of a removed block", () => {
  const secret = 'variable "e" {\ntype = string\ndefault = "us"\nephemeral = true\n}\n';

  it.each([
    { block: removed('app["u${"s"}"]'), want: '- module.app["us"].x' },
    {
      block: removed('app["us"]', forgets),
      want: '. module.app["us"].x, warning: Some objects will no longer be managed by Terraform',
    },
    { block: `${removed("app[local.key]")}locals { key = [] }`, want: "error: Invalid `from` attribute" },
    { block: removed("app[var.e]") + secret, want: "error: Invalid `from` attribute" },
    { block: removed('app[tonumber("x")]'), want: "error: Invalid function argument" },
    { block: removed("app[each.key]", "for_each = 1"), want: "error: Invalid for_each argument" },
    { block: removed("app[component.base.value]") + component("base"), want: "error: Unknown keys in removed block" },
    {
      block: removed('app["us"]', "for_each = toset([component.base.value])") + component("base"),
      want: "error: Unknown keys in removed block",
    },
    {
      block: removed('app["eu"]') + removed("app[component.base.value]") + component("base"),
      want: "error: Unknown keys in removed block",
    },
  ])("$want: $block", async ({ block, want }) => {
    expect((await outcomeOf(edit(block, us))).replace(/^errored, |\+ module.base.a, /, "")).toBe(want);
  });

  it("may be unknown in several blocks, which then name no instance twice", async () => {
    const stack = component("base") + component("app") + removed("app[component.base.value]").repeat(2);
    expect(await problemsOf(edit(stack))).toBe("");
  });

  it("is not compared with keys of the component that are unknown", async () => {
    const stack =
      component("base") + component("app", "for_each = toset([component.base.value])") + removed('app["us"]');
    expect(await problemsOf(edit(stack, us))).toBe("");
  });
});

it("reports keys of a component that cannot be evaluated, and no unclaimed instance", async () => {
  const stack = `${component("app", "for_each = var.keys")}variable "keys" {\ntype = set(string)\ndefault = null\n}`;
  expect(await outcomeOf(edit(stack, us))).toBe("error: Invalid for_each argument");
});
