import { parseAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { byStackInstance, configuredOrder, storedOrder, withinStackComponent } from "./stack-components.js";
import { stateOf } from "./testing/edit-fixture.js";
import { loadFiles } from "./testing/engine-fixture.js";
import { component, dialect, filesOf, from, output } from "./testing/stack-fixture.js";

const modules = { a: output(1), b: output(1), c: output(1), d: "" };
const chain = component("a") + component("b", from("a")) + component("c", from("b")) + component("d");
const listed = (order) => Object.fromEntries(Array.from(order, ([name, others]) => [name, [...others].sort().join()]));

it("orders a component after all that it depends on, however indirectly", async () => {
  const root = await loadFiles(filesOf(chain, modules), dialect);
  expect(listed(configuredOrder(root))).toEqual({ a: "", b: "a", c: "a,b", d: "" });
});

it("finds the order of the last apply in the state, also in deposed objects", () => {
  const state = stateOf(["module.a.t.x", "module.b[0].t.x", "module.b[1].t.x deposed"]);
  const instanceIn = (module) => state.resources.get(`${module}.t.x`).instances.get(undefined);
  instanceIn("module.b[0]").current.dependencies = ["module.a.t.x", "module.b.t.y"];
  instanceIn("module.b[1]").deposed.get("00000001").dependencies = ["module.old.module.inner.t.x"];
  expect(listed(storedOrder(state))).toEqual({ a: "", b: "a,old" });
});

describe.each([
  { kind: "a Stack", files: filesOf(chain, modules), blocks: ["module.a.t.x"], groups: [2, 1, 1] },
  { kind: "an ordinary root", files: { "main.tf": "" }, blocks: ["module.a.t.x", "module.ab.t.x"], groups: [4] },
])("in $kind", ({ files, blocks, groups }) => {
  it("the dependencies of an object are $blocks", async () => {
    expect(withinStackComponent(await loadFiles(files, dialect), "a", ["module.a.t.x", "module.ab.t.x"])).toEqual(
      blocks,
    );
  });

  it("changes are ordered within groups of $groups", async () => {
    const addresses = ["module.a[0].t.x", "module.a[0].module.inner.t.x", "module.a[1].t.x", "module.b.t.x"];
    const steps = addresses.map((text) => ({ change: { address: parseAbsResourceInstance(text) } }));
    expect(Array.from(byStackInstance(await loadFiles(files, dialect), steps), ({ length }) => length)).toEqual(groups);
  });
});
