import { formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import { expect, it } from "vitest";
import { stateOf } from "../../testing/edit-fixture.js";
import { loadFiles } from "../../testing/engine-fixture.js";
import { component, dialect, filesOf, from, output, removed } from "../../testing/stack-fixture.js";
import { deferStackComponents, mayJoinDeferred } from "./defer-stack-components.js";

/** `b` depends on `a`, and `c` on `b`. In the state, `a` depends on `old`, and `old` on `older`. */
const stack =
  component("a") +
  component("b", from("a")) +
  component("c", from("b")) +
  component("other") +
  removed("old") +
  removed("older");
const modules = Object.fromEntries(["a", "b", "c", "other", "old", "older"].map((name) => [name, output(1)]));
const instances = ["older", "old", "a", 'a["gone"]', "b", "c", "other"];
const changeIn = (instance, action = "update") => ({
  address: parseAbsResourceInstance(`module.${instance}.t.x`),
  change: { action },
});
const instanceOf = ({ address }) => formatAbsResourceInstance(address).slice("module.".length, -".t.x".length);

/** The end of a walk that has planned a change in each instance, and has deferred a further one in each of `deferred`. */
async function walked({ deferred = [], unknownKeys = "", isStack = true }) {
  const config = await loadFiles(isStack ? filesOf(stack, modules) : { "main.tf": "" }, dialect);
  const state = stateOf(["module.a.t.x", "module.old.t.x"]);
  for (const [name, upstream] of Object.entries({ a: "old", old: "older" }))
    state.resources.get(`module.${name}.t.x`).instances.get(undefined).current.dependencies = [
      `module.${upstream}.t.x`,
    ];
  const results = {
    changes: [...instances.map((each) => changeIn(each)), changeIn('c["same"]', "no-op")],
    deferred: deferred.map((each) => ({ change: changeIn(each) })),
    removedInstances: new Set(["module.old", "module.older", 'module.a["gone"]']),
    previousRun: { snapshot: () => state },
    deferChanges(mustWait) {
      const waiting = this.changes.filter(mustWait);
      this.changes = this.changes.filter((change) => !waiting.includes(change));
      this.deferred.push(...waiting.map((change) => ({ change })));
    },
  };
  const call = (name) => ({ repetition: { kind: name === unknownKeys ? "unknown" : "single" } });
  return { results, modules: { root: { call } }, context: { config } };
}

it.each([
  { deferred: [], want: "" },
  { deferred: ["other"], want: "" },
  { deferred: ["c"], want: 'older old a["gone"]' },
  { deferred: ["b"], want: 'older old a["gone"] c' },
  { deferred: ["a"], want: 'older old a["gone"] b c' },
  { deferred: ["a"], needed: "b", want: 'older old a["gone"] c' },
  { deferred: ['a["gone"]'], want: "older old" },
  { deferred: ["old"], want: "older" },
  { unknownKeys: "other", want: "other" },
  { unknownKeys: "b", want: 'older old a["gone"] b c' },
  { deferred: ["b"], isDestroy: true, want: 'older old a a["gone"]' },
  { deferred: [], unknownKeys: "b", isDestroy: true, want: "" },
  { deferred: ["a"], isStack: false, want: "" },
])(
  "defers $want after $deferred, unknown keys $unknownKeys, destroy $isDestroy",
  async ({ want, needed, isDestroy, ...walk }) => {
    const run = await walked(walk);
    deferStackComponents(run, { isDestroy, ...(needed && { isNeeded: (change) => instanceOf(change) === needed }) });
    const left = run.results.changes.map(instanceOf);
    expect([...instances, 'c["same"]'].filter((each) => !left.includes(each)).join(" ")).toBe(want);
  },
);

it.each([
  { deferred: ["a", "c"], want: "a c" },
  { deferred: ['a["gone"]'], want: 'a["gone"]' },
  { deferred: [], isStack: false, want: instances.join(" ") },
])("lets the changes of $want join those of $deferred", async ({ want, ...walk }) => {
  const mayJoin = mayJoinDeferred(await walked(walk));
  expect(instances.filter((each) => mayJoin(changeIn(each))).join(" ")).toBe(want);
});
