import { describe, expect, it } from "vitest";
import {
  after,
  component,
  deployment,
  forgets,
  from,
  keyed,
  object,
  output,
  removed,
} from "../../testing/stack-fixture.js";

const chain = component("base") + component("app", from("base"));
const destroy = { mode: "destroy" };
const nested = (name, lines = "") => `module "${name}" {\nsource = "../inner"\n${lines}\n}\n`;

describe("a failure", () => {
  it("in a dependent keeps a destroy from its upstream component", async () => {
    const { run, cloud } = deployment();
    const modules = { base: object("a") + output(1), app: object("x") };
    await run(chain, modules);
    cloud.failing.add("destroy x");
    expect(await run(chain, modules, destroy)).toEqual(["destroy x", "Destruction failed"]);
  });

  it("upstream keeps a dependent without variables from destroying an object", async () => {
    const { run, cloud } = deployment();
    const stack = component("base") + component("app", "depends_on = [component.base]");
    await run(stack, { base: "", app: object("x") });
    cloud.failing.add("create a");
    expect(await run(stack, { base: object("a"), "app/main.tf": "" })).toEqual(["create a", "Creation failed"]);
  });

  it("upstream keeps a dependent from forgetting an object", async () => {
    const { run, cloud, stored } = deployment();
    await run(chain, { base: output(1), app: object("x") });
    cloud.failing.add("create a");
    await run(chain, { base: object("a") + output(1), app: `removed {\nfrom = test_object.x\n${forgets}\n}` });
    expect(stored()).toEqual(["module.app.test_object.x"]);
  });

  it("of a nested module's input stops only that module", async () => {
    const { run } = deployment();
    const inner = 'variable "size" {\nvalidation {\ncondition = var.size == ""\nerror_message = "No."\n}\n}\n';
    const modules = {
      base: object("a") + output("test_object.a.id"),
      app: object("x") + nested("m", "size = var.value"),
      inner,
    };
    expect(await run(chain, modules)).toEqual(["create a, create x", "Invalid value for variable"]);
  });

  it("does not reach a component through a nested module of the same name", async () => {
    const { run, cloud } = deployment();
    const stack = component("base") + component("other");
    const base = object("a") + nested("other", after("a"));
    cloud.failing.add("create a");
    const [log] = await run(stack, { base, other: object("z"), inner: "" });
    expect(log.split(", ").sort()).toEqual(["create a", "create z"]);
  });

  it("does not reach a nested module through a component of the same name", async () => {
    const { run, cloud } = deployment();
    const stack = component("base") + component("other");
    cloud.failing.add("create z");
    const [log] = await run(stack, {
      base: nested("other") + object("a", "depends_on = [module.other]"),
      other: object("z"),
      inner: "",
    });
    expect(log.split(", ").sort()).toEqual(["create a", "create z"]);
  });

  it("in the removal of an instance does not stop the dependents of its component", async () => {
    const { run, cloud } = deployment();
    const top = component("top", "depends_on = [component.app]");
    await run(component("app", keyed("eu", "us")) + top, { app: object("x"), top: "" });
    cloud.failing.add("destroy x-us");
    expect(
      await run(component("app", keyed("eu")) + removed('app["us"]') + top, { app: object("x"), top: object("t") }),
    ).toEqual(["create t, destroy x-us", "Destruction failed"]);
  });
});

it("destroys removed components in the reverse of their stored order", async () => {
  const { run, cloud } = deployment();
  const modules = { base: object("a") + output(1), app: object("x") };
  await run(chain, modules);
  cloud.failing.add("destroy x");
  expect(await run(removed("base") + removed("app"), modules)).toEqual(["destroy x", "Destruction failed"]);
});

it("destroys in the stored order if the configuration has reversed it", async () => {
  const { run } = deployment();
  const modules = { base: object("a") + output(1), app: object("x") + output(1) };
  await run(chain, modules);
  expect(await run(component("app") + component("base", from("app")), modules, { ...destroy, refresh: false })).toEqual(
    ["destroy x, destroy a"],
  );
});

describe("a destroy without a refresh", () => {
  const request = { ...destroy, refresh: false };

  it("evaluates the keys of a component, also from another one", async () => {
    const { run } = deployment();
    const stack = component("base") + component("app", "for_each = toset([component.base.value])");
    const modules = { base: object("a") + output("test_object.a.name"), app: object("x") };
    await run(stack, modules);
    expect(await run(stack, { ...modules, base: object("a") + output('"b"') }, request)).toEqual([
      "Unclaimed component instance",
    ]);
    expect(await run(stack, modules, request)).toEqual(["destroy x, destroy a"]);
  });

  it("evaluates nothing else of the upstream components", async () => {
    const { run } = deployment();
    await run(chain, { base: object("a") + output(1), app: object("x") });
    const base = object("a") + output("tonumber(test_object.a.name)");
    expect(await run(chain, { base, app: object("x") }, request)).toEqual(["destroy x, destroy a"]);
  });

  it("checks the keys of a component whose objects are all in nested modules", async () => {
    const { run } = deployment();
    const modules = { app: nested("app"), inner: object("x") };
    await run(component("app", keyed("eu", "us")), modules);
    expect(await run(component("app", keyed("eu")), modules, request)).toEqual(["Unclaimed component instance"]);
  });
});
