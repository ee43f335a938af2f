import { describe, expect, it } from "vitest";
import { applied, contextFor, formatDiagnostics, planRequest } from "../testing/engine-fixture.js";
import {
  after,
  component,
  deployment,
  dialect,
  filesOf,
  forgets,
  from,
  keyed,
  object,
  output,
  removed,
} from "../testing/stack-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { plan } from "./plan.js";
import { validate } from "./validate.js";

const createsFirst = "lifecycle { create_before_destroy = true }";
const destroy = { mode: "destroy" };
const chain = component("base") + component("app", from("base"));
const base = (version) =>
  object("a", `fixed = ${version}`) + object("b", after("a")) + object("c", after("b")) + output('"x"');

describe("order", () => {
  it("finishes a component before its dependent starts, and destroys in reverse", async () => {
    const { run } = deployment();
    const modules = { base: base(1), app: object("x") + object("y", after("x")) };
    expect(await run(chain, modules)).toEqual(["create a, create b, create c, create x, create y"]);
    expect(await run(chain, modules, destroy)).toEqual(["destroy y, destroy x, destroy c, destroy b, destroy a"]);
  });

  it("destroys the objects of a dependent only after the upstream changes", async () => {
    const { run } = deployment();
    await run(chain, { base: base(1), app: object("x", "fixed = 1") });
    expect(await run(chain, { base: base(2), app: object("x", "fixed = 2") })).toEqual([
      "destroy a, create a, destroy x, create x",
    ]);
  });

  it("keeps create_before_destroy within its component", async () => {
    const { run } = deployment();
    const app = (version) =>
      object("x", `fixed = ${version}`) + object("y", `fixed = test_object.x.id\n${createsFirst}`);
    await run(chain, { base: base(1), app: app(1) });
    expect(await run(chain, { base: base(2), app: app(2) })).toEqual([
      "destroy a, create a, create x, create y, destroy y, destroy x",
    ]);
  });

  it("reads a data source in the plan although the upstream component changes", async () => {
    const { run } = deployment();
    const app = `data "test_data" "zone" { name = "zone" }\n${object("x", "fixed = data.test_data.zone.result")}`;
    await run(chain, { base: base(1), app });
    expect(await run(chain, { base: base(2), app })).toEqual(["destroy a, create a"]);
  });

  it("leaves the dependents of a failed component untouched, also behind one without changes", async () => {
    const { run, cloud } = deployment();
    const stack = chain + component("top", "depends_on = [component.app]");
    await run(stack, { base: base(1), app: "", top: object("x") + object("y", "value = 1") });
    cloud.failing.add("destroy c");
    const smaller = object("a", "fixed = 1") + object("b", after("a")) + output('"x"');
    expect(await run(stack, { base: smaller, app: "", top: object("y", "value = 2") })).toEqual([
      "destroy c",
      "Destruction failed",
    ]);
  });

  it("leaves a component untouched if its input proves invalid", async () => {
    const { run } = deployment();
    const stack = component("base") + component("app", "inputs = { size = component.base.value }");
    const size = 'variable "size" {\nvalidation {\ncondition = var.size < 2\nerror_message = "Too big."\n}\n}\n';
    const modules = (version) => ({
      base: object("a", `value = ${version}`) + output("test_object.a.result"),
      app: size + object("x", `fixed = ${version}`),
    });
    await run(stack, modules(1));
    expect(await run(stack, modules(2))).toEqual(["update a", "Invalid value for variable"]);
  });

  it("applies a declared component first although it loses all its objects", async () => {
    const { run } = deployment();
    await run(chain, { base: base(1), app: object("x", "value = 1") });
    expect(await run(chain, { base: output('"x"'), app: object("x", "value = 2") })).toEqual([
      "destroy c, destroy b, destroy a, update x",
    ]);
  });

  it("takes whole upstream components with a target, and dependents with the target of a destroy", async () => {
    const { run } = deployment();
    const [stack, modules] = [chain + component("other"), { base: base(1), app: object("x"), other: object("z") }];
    expect(await run(stack, modules, { targets: ["module.app"] })).toEqual(["create a, create b, create c, create x"]);
    await run(stack, modules);
    expect(await run(stack, modules, { ...destroy, targets: ["module.base"] })).toEqual([
      "destroy x, destroy c, destroy b, destroy a",
    ]);
  });

  it("refuses a rollout", async () => {
    const modules = {
      app: object("x", "count = 2") + object("y"),
      "landform.hcl": 'lifecycle "*.test_object.x" { rollout = 1 }',
    };
    expect(await deployment().run(component("app"), modules)).toEqual(["Rollouts are not supported in a Stack"]);
  });

  it("accepts a rule without a rollout", async () => {
    const modules = { app: object("x"), "landform.hcl": 'lifecycle "*.test_object.x" { prevent_destroy = true }' };
    expect(await deployment().run(component("app"), modules)).toEqual(["create x"]);
  });
});

describe("a provider that is configured from a component", () => {
  const provider = 'provider "test" "inner" {\nconfig { region = component.base.value }\n}\n';
  const stack = component("base") + provider + component("app", "", "inner");
  const modules = (version, app = object("x", `fixed = ${version}`)) => ({
    base: object("a", `fixed = ${version}`) + object("b", after("a")) + output("test_object.a.id"),
    app,
  });

  it("waits for that component, and outlives its own objects", async () => {
    const { run } = deployment();
    expect(await run(stack, modules(1))).toEqual([expect.stringMatching(/^create a, .*configure id1.*, create x$/)]);
    expect(await run(stack, modules(2))).toEqual(["destroy a, create a, configure id4, destroy x, create x"]);
    expect(await run(stack, modules(2), destroy)).toEqual(["configure id4, destroy x, destroy b, destroy a"]);
  });

  it("destroys a removed component", async () => {
    const { run } = deployment();
    await run(stack, modules(1));
    const removal = removed("app").replace("test.main", "test.inner");
    expect(await run(component("base") + provider + removal, modules(1))).toEqual(["configure id1, destroy x"]);
  });

  it("has to stay until its objects are gone", async () => {
    const { run } = deployment();
    const regions = (keys) => `provider "test" "each" {\nfor_each = toset(${keys})\nconfig { region = each.key }\n}\n`;
    const app = (...keys) => component("app", keyed(...keys), "each[each.key]");
    const removal = removed('app["us"]').replace("test.main", 'test.each["us"]');
    await run(regions('["eu", "us"]') + app("eu", "us"), { app: object("x") });
    expect(await run(regions('["eu"]') + app("eu") + removal, { app: object("x") })).toEqual([
      "Provider instance not present",
    ]);
    expect(await run(regions('["eu", "us"]') + app("eu") + removal, { app: object("x") })).toEqual([
      expect.stringMatching(/^(configure \w+, )+destroy x-us$/),
    ]);
  });
});

describe("removal", () => {
  const modules = { app: object("x") };
  const unclaimed = ["Unclaimed component instance"];
  const twice = ["Component instance named twice"];
  const eu = component("app", keyed("eu"));
  const started = async (code = modules) => {
    const result = deployment();
    await result.run(component("app", keyed("eu", "us")), code);
    return result;
  };

  it.each([
    ["a dropped key", eu, unclaimed],
    ["a dropped block", "", unclaimed],
    ["a dropped for_each", component("app"), unclaimed],
    ["a removed block without the keys", removed("app"), unclaimed],
    ["a removed block for one of two keys", removed('app["us"]'), unclaimed],
    ["an instance in both blocks", component("app", keyed("eu", "us")) + removed('app["us"]'), twice],
    ["an instance in two removed blocks", eu + removed('app["us"]') + removed('app["us"]', forgets), twice],
    ["a null key", `${eu + removed("app[local.key]")}locals { key = null }`, ["Invalid `from` attribute"]],
    ["a secret key", eu + removed('app[sensitive("us")]'), ["Invalid `from` attribute"]],
  ])("refuses %s", async (_, stack, want) => {
    const { run } = await started();
    const targets = ['module.app["us"]'];
    for (const request of [{}, { targets }, destroy, { ...destroy, refresh: false }, { ...destroy, targets }])
      expect(await run(stack, modules, request), JSON.stringify(request)).toEqual(want);
  });

  it("says what to do about an unclaimed instance", async () => {
    const { state } = await applied(filesOf(component("app", keyed("eu", "us")), modules), { dialect });
    const context = await contextFor(filesOf(eu, modules), new TestCloud(), dialect);
    const { diagnostics } = await plan(context, { ...planRequest, priorState: state });
    expect(formatDiagnostics(diagnostics)).toMatchInlineSnapshot(
      `"error: main.tfcomponent.hcl:5,1-16: Unclaimed component instance; The state has objects of component.app["us"], which no component block or removed block names. To keep an instance, declare it again. To destroy or forget it, name it with its key in the "from" of a removed block."`,
    );
  });

  it("refuses the state of an ordinary root", async () => {
    const { state } = await applied('resource "test_object" "x" {}', { dialect });
    expect(await deployment().run(eu, modules, { priorState: state })).toEqual(["Objects outside of components"]);
  });

  it("validates the references of a removed block", async () => {
    const context = await contextFor(
      filesOf(removed("app[each.key]", "for_each = var.old"), modules),
      new TestCloud(),
      dialect,
    );
    expect(formatDiagnostics((await validate(context)).diagnostics)).toContain(
      "Reference to undeclared input variable",
    );
  });

  it.each([
    ["a key", removed('app["us"]')],
    [
      "keys from a local value",
      `${removed("app[each.key]", "for_each = local.old")}locals { old = toset(["us", "ap"]) }`,
    ],
  ])("destroys the instance with %s", async (_, block) => {
    expect(await (await started()).run(eu + block, modules)).toEqual(["destroy x-us"]);
  });

  it.each([
    [{}, [""], ['module.app["eu"].test_object.x']],
    [destroy, ["destroy x-eu"], []],
    [{ ...destroy, refresh: false }, ["destroy x-eu"], []],
  ])("forgets one instance, with the objects that have no block any more, in %j", async (request, log, left) => {
    const { run, stored } = deployment();
    const inner = `module "inner" {\nsource = "../inner"\ncount = var.key == "-us" ? 1 : 0\n}\n`;
    await run(component("app", keyed("eu", "us")), { app: object("x") + inner, inner: object("y") });
    expect(await run(eu + removed('app["us"]', forgets), modules, request)).toEqual(log);
    expect(stored()).toEqual(left);
  });

  it("keeps the prevent_destroy of a removed component", async () => {
    const { run } = deployment();
    const kept = { app: object("x", "lifecycle { prevent_destroy = true }") };
    await run(component("app"), kept);
    for (const request of [{}, destroy])
      expect(await run(removed("app"), kept, request)).toEqual(["Instance cannot be destroyed"]);
    expect(await run(removed("app", forgets), kept)).toEqual([""]);
  });

  it("waits for former dependents, and stays if one fails", async () => {
    const { run, cloud } = deployment();
    const app = (version) => object("x", `value = ${version}`) + object("y", `count = ${2 - version}\n${after("x")}`);
    await run(chain, { base: object("a") + output('"x"'), app: app(1) });
    const next = [removed("base") + component("app"), { base: object("a"), app: app(2) }];
    cloud.failing.add("destroy y");
    expect(await run(...next)).toEqual(["destroy y", "Destruction failed"]);
    cloud.failing.clear();
    expect(await run(...next)).toEqual(["destroy y, update x, destroy a"]);
  });

  it("keeps a removed instance if a new dependent of its component fails", async () => {
    const { run, cloud } = await started();
    cloud.failing.add("create t");
    const stack = eu + removed('app["us"]') + component("top", "depends_on = [component.app]");
    expect(await run(stack, { ...modules, top: object("t") })).toEqual(["create t", "Creation failed"]);
  });

  it("frees a name before the successor of a renamed component takes it", async () => {
    const { run } = deployment();
    const named = object("a") + output("test_object.a.id");
    const app = object("x", "value = var.value");
    await run(chain, { base: named, app });
    const renamed = removed("base") + component("core") + component("app", from("core"));
    expect(await run(renamed, { base: named, core: named, app })).toEqual(["destroy a, create a, update x"]);
  });
});

describe("rounds", () => {
  const source = (version) => object("a", `value = "k${version}"`) + output("test_object.a.result");
  const byValue = 'resource "test_object" "x" {\nfor_each = toset([var.value])\nname = each.key\n}\n';

  it("defers all changes of the dependents of a component with unknown keys", async () => {
    const { run } = deployment();
    const stack = chain + component("top", "depends_on = [component.app]");
    await run(stack, { base: source(1) + object("old"), app: "", top: object("z") });
    expect(await run(stack, { base: source(2), app: byValue, top: "" })).toEqual([
      expect.toBeOneOf(["update a, destroy old", "destroy old, update a"]),
      "create k2, destroy z",
    ]);
  });

  it("finishes an upstream component in the first round, also with what the unknown keys do not need", async () => {
    const { run } = deployment();
    const modules = (version) => ({
      base: source(version) + object("b", `value = ${version}\n${after("a")}`),
      app: byValue,
    });
    await run(chain, modules(1));
    expect(await run(chain, modules(2))).toEqual(["update a, update b", expect.stringContaining("create k2")]);
  });

  it("does not defer an independent component", async () => {
    const { run } = deployment();
    const modules = (version) => ({ base: source(version), app: byValue, other: object("z", `value = ${version}`) });
    await run(chain + component("other"), modules(1));
    const [first] = await run(chain + component("other"), modules(2));
    expect(first.split(", ").sort()).toEqual(["update a", "update z"]);
  });

  it("defers the removal of an instance on which a deferred component has depended", async () => {
    const { run } = deployment();
    const modules = (version) => ({ base: source(version), app: byValue, old: object("o") });
    await run(
      component("base") + component("old") + component("app", `${from("base")}\ndepends_on = [component.old]`),
      modules(1),
    );
    expect(await run(chain + removed("old"), modules(2))).toEqual([
      "update a",
      expect.toBeOneOf(["destroy k1, create k2, destroy o", "create k2, destroy k1, destroy o"]),
    ]);
  });

  it("destroys nothing of a component whose own keys are unknown, and then refuses a dropped key", async () => {
    const { run } = deployment();
    const stack = component("base") + component("app", "for_each = toset([component.base.value])");
    expect(await run(stack, { base: source(1), app: object("x") + object("y", after("x")) })).toEqual([
      "create a",
      "create x, create y",
    ]);
    expect(await run(stack, { base: source(2), app: object("x") })).toEqual([
      "update a",
      "Unclaimed component instance",
    ]);
  });

  it("refuses unknown keys of a removed block only if an instance depends on them", async () => {
    const { run } = deployment();
    const removal = removed("app[each.key]", "for_each = toset([component.base.value])");
    const modules = (version) => ({ base: source(version), app: object("x") });
    await run(component("base") + component("app", keyed("k2")) + removal, modules(1));
    expect(await run(component("base") + removal, modules(2))).toEqual(["Unknown keys in removed block"]);
    expect(await run(component("base") + removal, modules(2), { targets: ["module.base"] })).toEqual(["update a"]);
    expect(await run(component("base") + removal, modules(2))).toEqual(["destroy x-k2"]);
  });
});
