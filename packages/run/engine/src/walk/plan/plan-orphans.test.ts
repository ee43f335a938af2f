import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { apply } from "../../operations/apply.js";
import { call, data, moved, object, outcomeOf, planEdit, problemsOf, storedAfter } from "../../testing/edit-fixture.js";
import { applied, terraform, tofu } from "../../testing/engine-fixture.js";
import { formatPlan } from "../../testing/format-plan.js";
import { TestCloud } from "../../testing/test-provider.js";

const removed = (from, destroy, body = "") =>
  `removed {\nfrom = ${from}\n${destroy === undefined ? "" : `lifecycle { destroy = ${destroy} }`}\n${body}\n}\n`;
const modules = { "m/main.tf": object("x") };
const changesOf = async (edit) => (await outcomeOf({ modules, ...edit })).replaceAll(/, warning: [^,]*/g, "");

describe("an object that is no longer declared", () => {
  it.each([
    { stored: "test_object.a", after: "", want: "no_resource_config" },
    { stored: "test_object.a[0]", after: object("a", "count = 0"), want: "count_index" },
    { stored: 'test_object.a["k"]', after: object("a", "for_each = {}"), want: "each_key" },
    { stored: 'test_object.a["k"]', after: object("a", "count = 0"), want: "wrong_repetition" },
    { stored: "test_object.a[0]", after: object("a", "for_each = {}"), want: "wrong_repetition" },
    { stored: "test_object.a", after: object("a", "for_each = {}"), want: "wrong_repetition" },
    { stored: "test_object.a", after: object("a", "lifecycle { enabled = false }"), want: "enabled_false" },
    { stored: "module.m[0].test_object.x", after: call("m", "count = 0"), want: "no_module" },
    { stored: "test_object.a", after: moved("test_object.a", "test_object.b"), want: "no_move_target" },
    { stored: "test_object.a", after: object("a", "count = 0"), want: "count_index" },
  ])("is deleted because of $want: $stored", async ({ stored, after, want }) => {
    const { value } = await planEdit({ stored: [stored], after, modules });
    expect(value.changes.map(({ change, reason }) => [change.action, reason])).toEqual([
      ["delete", `delete_because_${want}`],
    ]);
  });

  it.each([
    { stored: "test_object.a[5]", after: object("a", "count = length(uuid())") },
    { stored: "module.m[5].test_object.x", after: call("m", "count = length(uuid())") },
  ])("stays while the keys are unknown: $stored", async ({ stored, after }) => {
    const { value } = await planEdit({ stored: [stored], after, modules, allowDeferral: true });
    expect([value.changes, value.deferred.map(({ change }) => change.change.action)]).toEqual([[], ["create"]]);
  });

  it.each([
    { after: "", want: "" },
    { after: data("d", 'count = 1\nname = "d"'), want: "data.d[0]" },
  ])("is only dropped from the state if it is a data source: $want", async ({ after, want }) => {
    const edit = { before: data("d", 'count = 2\nname = "d"'), after };
    expect([await outcomeOf(edit), await storedAfter(edit)]).toEqual(["", want]);
  });

  it("stays in the state if it is an excluded instance of a data source", async () => {
    const edit = { before: data("d", 'count = 2\nname = "d"'), after: "", excludes: ["data.test_data.d[1]"] };
    expect(await storedAfter(edit)).toBe("data.d[1]");
  });

  it("needs the instance of its provider", async () => {
    const regions = (keys) => `provider "test" {\nalias = "each"\nfor_each = toset(${keys})\n}\n`;
    const before = regions('["eu"]') + object("a", 'provider = test.each["eu"]');
    expect(await outcomeOf({ before, after: regions("[]") })).toBe("error: Provider instance not present");
  });

  it("needs its provider to know the type", async () => {
    expect(await outcomeOf({ stored: ["test_unknown.a"], after: "" })).toMatch(/^error: /);
  });

  it.each([
    { dialect: terraform, want: "- a[0], error: Instance cannot be destroyed" },
    { dialect: { ...terraform, version: "1.6.6" }, want: "error: Instance cannot be destroyed" },
  ])("is protected by prevent_destroy in $dialect.version", async ({ dialect, want }) => {
    const after = object("a", "count = 0\nlifecycle { prevent_destroy = true }");
    expect(await outcomeOf({ stored: ["test_object.a[0]"], after, dialect })).toBe(want);
  });

  it.each([
    { dialect: { ...terraform, version: "1.6.6" }, lifecycle: "", want: "- a[0]" },
    { dialect: tofu, lifecycle: "prevent_destroy = true\ndestroy = false", want: ". a[0]" },
  ])("is otherwise planned: $want", async ({ dialect, lifecycle, want }) => {
    const after = object("a", `count = 0\nlifecycle {\n${lifecycle}\n}`);
    expect(await changesOf({ stored: ["test_object.a[0]"], after, dialect })).toBe(want);
  });

  it("is protected in a module instance that is gone", async () => {
    const protecting = { "m/main.tf": object("x", "lifecycle { prevent_destroy = true }") };
    expect(
      await outcomeOf({ stored: ["module.m[0].test_object.x"], after: call("m", "count = 0"), modules: protecting }),
    ).toBe("- module.m[0].x, error: Resource instance cannot be destroyed");
  });

  it.each([false, true])("is protected by a local value of its own module: %s", async (keep) => {
    const child = `locals { keep = ${keep} }\n${object("x", "count = 0\nlifecycle { prevent_destroy = local.keep }")}`;
    expect(
      await outcomeOf({ stored: ["module.m.test_object.x[0]"], after: call("m"), modules: { "m/main.tf": child } }),
    ).toBe(`- module.m.x[0]${keep ? ", error: Resource instance cannot be destroyed" : ""}`);
  });

  it.each([
    { pattern: "test_object.a", setting: true, want: true },
    { pattern: "test_object.a", setting: false, want: false },
    { pattern: "test_object.b", setting: true, want: false },
  ])("takes create_before_destroy = $setting from a rule for $pattern: $want", async ({ pattern, setting, want }) => {
    const rules = `lifecycle "${pattern}" { create_before_destroy = ${setting} }\nlifecycle "test_object.c" { create_before_destroy = true }`;
    const { value } = await planEdit({ stored: ["test_object.a"], after: { "main.tf": "", "landform.hcl": rules } });
    expect(value.priorState.resources.get("test_object.a").instances.get(undefined).current.createBeforeDestroy).toBe(
      want,
    );
  });

  it.each([
    { options: { mode: "refresh-only" }, want: '["test_object.a[0]", "test_object.a[1]"]' },
    { options: { targets: ["test_object.a[0]"] }, want: '["test_object.a[0]", "test_object.a[1]"]' },
    { options: {}, want: '["test_object.a[0]"]' },
  ])("counts among the instances of its block as long as it stays: $options", async ({ options, want }) => {
    const stored = ["test_object.a[0]", "test_object.a[1]", "test_object.a[1] deposed"];
    const after = `${object("a", "count = 1")}output "ids" { value = test_object.a[*].id }`;
    const { value } = await planEdit({ stored, after, ...options });
    expect(formatPlan(value).split("\n").at(-1)).toBe(`+ output.ids = ${want}`);
  });
});

it("deletes a deposed object of a declared instance, despite prevent_destroy", async () => {
  const edit = { stored: ["test_object.a deposed"], after: object("a", "lifecycle { prevent_destroy = true }") };
  expect(await outcomeOf(edit)).toBe("+ a, - a (deposed)");
});

describe("a removed block", () => {
  const stored = [
    "test_object.a[0]",
    "test_object.b",
    "module.old[0].test_object.a",
    "module.old[0].module.n.test_object.a",
  ];
  const actionsOf = async (edit) =>
    (await changesOf({ stored, ...edit }))
      .split(", ")
      .map((change) => change[0])
      .join(" ");

  it.each([
    { from: "test_object.a", destroy: false, inTerraform: ". - - -", inTofu: ". - - -" },
    { from: "test_object.a", destroy: true, inTerraform: "- - - -", inTofu: "- - - -" },
    { from: "test_object.a", destroy: undefined, inTerraform: "- - - -", inTofu: ". - - -" },
    { from: "module.old", destroy: false, inTerraform: "- - . .", inTofu: "- - . ." },
    { from: "module.old.test_object.a", destroy: false, inTerraform: "- - . -", inTofu: "- - . -" },
    { from: "module.old.module.n", destroy: false, inTerraform: "- - - .", inTofu: "- - - ." },
  ])("for $from with destroy = $destroy", async ({ from, destroy, inTerraform, inTofu }) => {
    expect(await actionsOf({ after: removed(from, destroy), dialect: terraform })).toBe(inTerraform);
    expect(await actionsOf({ after: removed(from, destroy), dialect: tofu })).toBe(inTofu);
  });

  it.each([
    { from: "test_object.a", want: "- - . -" },
    { from: "module.n", want: "- - - ." },
  ])("is relative to its module: $from", async ({ from, want }) => {
    const after = { "main.tf": call("old", "count = 1"), "m/main.tf": removed(from, false) };
    expect(await actionsOf({ after })).toBe(want);
  });

  it.each([
    {
      dialect: terraform,
      declared: object("a"),
      from: "test_object.a",
      want: "main.tf:1,1-27: Removed resource still exists",
    },
    {
      dialect: tofu,
      declared: object("a"),
      from: "test_object.a",
      want: "main.tf:4,1-8: Removed resource block still exists",
    },
    { dialect: terraform, declared: call("m"), from: "module.m", want: "main.tf:1,1-11: Removed module still exists" },
    {
      dialect: tofu,
      declared: call("m"),
      from: "module.m.test_object.x",
      want: "main.tf:5,1-8: Removed resource block still exists",
    },
  ])("cannot name $from while it is declared, in $dialect.name", async ({ dialect, declared, from, want }) => {
    const problems = await problemsOf({ after: declared + removed(from, false), modules, dialect });
    expect(problems.split("; ")[0]).toBe(`error: ${want}`);
  });

  it("is ignored for a declared block, if a destroy has not refused it", async () => {
    const edit = { stored: ["test_object.a"], after: object("a") + removed("test_object.a", false), mode: "destroy" };
    expect(await changesOf(edit)).toBe("- a");
  });

  it("makes Terraform list what it forgets", async () => {
    const after = removed("test_object.b", false) + removed("module.old", false);
    expect((await problemsOf({ stored, after, dialect: terraform })).match(/^ - .*/gm)).toEqual([
      " - module.old[0].module.n.test_object.a",
      " - module.old[0].test_object.a",
      " - test_object.b",
    ]);
    expect(await problemsOf({ stored, after: "", dialect: terraform })).toBe("");
  });

  it("is not needed for that warning if a replacement forgets", async () => {
    const after = object("a", 'fixed = "new"\nlifecycle { destroy = false }');
    const problems = await problemsOf({ stored: ["test_object.a"], after, dialect: dialects["terraform-1.16"] });
    expect(problems.match(/^ - .*/gm)).toEqual([" - test_object.a"]);
  });

  it.each([
    { destroy: false, want: [] },
    { destroy: true, want: ["cleanup", "destroy a"] },
  ])("with destroy = $destroy makes the apply do $want", async ({ destroy, want }) => {
    const cloud = new TestCloud();
    const provisioner = destroy ? 'provisioner "local-exec" {\nwhen = destroy\ncommand = "cleanup"\n}' : "";
    const after = removed("test_object.a", destroy, provisioner);
    const { context, value } = await planEdit({ before: object("a", 'name = "a"'), after, cloud, dialect: terraform });
    const { state } = await apply(context, { plan: value, variables: new Map() });
    expect([cloud.log.slice(1), state.resources.size]).toEqual([want, 0]);
  });
});

describe("an undeclared object that has changed outside", () => {
  /** Plans `after` once the object of `a[1]` has got another name, or is gone. */
  async function planAfter(name, after, options) {
    const cloud = new TestCloud();
    const { state } = await applied(object("a", "count = 2\nname = count.index"), { cloud });
    const [id, found] = [...cloud.objects].find(([, each]) => each.name === "1");
    if (name === undefined) cloud.objects.delete(id);
    else found.name = name;
    const { value } = await planEdit({ after, cloud, priorState: state, ...options });
    return formatPlan(value)
      .split("\n")
      .filter((line) => !/^ |^drift/.test(line));
  }

  const fewer = `${object("a", "count = 1\nname = count.index")}output "names" { value = test_object.a[*].name }`;

  it.each([
    { name: "new", after: fewer, want: ['+ output.names = ["0", "new"]'] },
    { name: undefined, after: fewer, want: ['+ output.names = ["0"]'] },
    { name: "new", after: "", want: [] },
  ])("is seen as it is now by a refresh: $want", async ({ name, after, want }) => {
    expect(await planAfter(name, after, { mode: "refresh-only" })).toEqual(want);
  });

  it("is not deleted if it is gone, whatever a rule says", async () => {
    const after = { "main.tf": "", "landform.hcl": 'lifecycle "test_object.a" { create_before_destroy = true }' };
    expect(await planAfter(undefined, after)).toEqual(["- test_object.a[0] delete_because_no_resource_config"]);
  });
});

it("counts an instance that has only a deposed object, but does not know its value", async () => {
  const after = `${object("a", "count = 1")}output "ids" { value = test_object.a[*].id }`;
  const { value } = await planEdit({
    stored: ["test_object.a[0]", "test_object.a[1] deposed"],
    after,
    mode: "refresh-only",
  });
  expect(formatPlan(value)).toBe('+ output.ids = ["test_object.a[0]", ?]');
});
