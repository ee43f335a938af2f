import { checkLocalPrefix } from "@landform/config";
import { GraphDraft, reachable } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { connectProgramChecks } from "./connect-program-checks.js";

/**
 * Order a graph that is given as the dependencies of each vertex. A vertex is written as `KIND NAME`, or as
 * `KIND MODULE/NAME`. `changes` has further members for the change of that name, which is a deletion by default.
 */
function ordered(dependencies, { plan = {}, changes = {} } = {}) {
  const cached = (make) => {
    const made = new Map();
    return (key) => made.getOrInsertComputed(key, make);
  };
  const moduleAt = cached((name) => ({ path: name === "" ? [] : [name], module: { program: {} } }));
  const changeOf = cached((place) => {
    const [name, ...calls] = place.split("/").reverse();
    const { action = "delete", mode = "managed", deposedKey } = changes[place] ?? {};
    const address = { module: calls.map((call) => ({ name: call })), resource: { mode, type: "vm", name } };
    return { address, deposedKey, change: { action } };
  });
  const vertexOf = cached((text) => {
    const [kind, place] = text.split(" ");
    const [name, call = ""] = place.split("/").reverse();
    if (["apply", "destroy", "forget", "barrier"].includes(kind)) return { text, kind, change: changeOf(place) };
    const module = moduleAt(call);
    return kind === "check"
      ? { text, kind: "local", module, config: { name: checkLocalPrefix + name } }
      : { text, kind, module, config: { name } };
  });
  const draft = new GraphDraft();
  for (const text of Object.entries(dependencies).flat(2)) draft.add(vertexOf(text));
  for (const [text, others] of Object.entries(dependencies))
    for (const other of others) draft.connect({ vertex: vertexOf(text), waitsFor: vertexOf(other) });
  const diags = new DiagnosticList();
  connectProgramChecks(draft, { plan: { mode: "normal", ...plan }, config: moduleAt("") }, diags);
  const graph = draft.finish();
  /** All that the vertex waits for, directly or not. */
  const before = (text) =>
    [...reachable(graph, [...draft.dependenciesOf(vertexOf(text))], "dependencies")]
      .flatMap((vertex) => vertex.text ?? [])
      .sort();
  for (const text of Object.keys(dependencies)) expect(before(text)).not.toContain(text);
  return { before, errors: diags.items };
}

describe("a check that the plan could not confirm", () => {
  it.each(["apply b", "destroy b", "forget b", "trigger b", "directInvocation b", "output b"])(
    "comes before %s",
    (vertex) => {
      const { before, errors } = ordered({ "check 1": ["apply a"], [vertex]: [] });
      expect([before("apply a"), before(vertex), errors]).toEqual([[], ["apply a", "check 1"], []]);
    },
  );

  it.each(["local b", "provider b", "output m/b"])("does not delay %s, which has no effect", (vertex) => {
    expect(ordered({ "check 1": ["apply a"], [vertex]: [] }).before(vertex)).toEqual([]);
  });

  it("comes before what a later check needs", () => {
    const { before } = ordered({ "check 10": ["apply a", "apply b"], "check 2": ["apply a"], "apply c": [] });
    expect(["apply a", "apply b", "apply c"].map(before)).toEqual([
      [],
      ["apply a", "check 2"],
      ["apply a", "apply b", "check 10", "check 2"],
    ]);
  });

  it("still counts if a later check needs no change", () => {
    const { before } = ordered({ "check 1": ["apply a"], "check 2": [], "apply b": [] });
    expect(before("apply b")).toEqual(["apply a", "check 1", "check 2"]);
  });

  it("comes before what the check of a module needs", () => {
    const { before } = ordered({ "check m/1": ["apply m/b"], "check 1": ["apply a"] });
    expect([before("apply a"), before("apply m/b")]).toEqual([[], ["apply a", "check 1"]]);
  });

  it("follows the checks of a module whose output it needs", () => {
    const { before } = ordered({ "check 1": ["output m/o"], "output m/o": ["apply m/b"], "check m/1": ["apply m/a"] });
    expect([before("apply m/a"), before("apply m/b")]).toEqual([[], ["apply m/a", "check m/1"]]);
  });

  it.each(["destroy old", "barrier old"])(
    "does not wait for %s, which only precedes a change that it needs",
    (first) => {
      const { before, errors } = ordered({ "check 1": ["apply a"], "apply a": [first, "local b"], "destroy old": [] });
      expect([before("apply a"), before("destroy old"), errors]).toEqual([
        ["local b"],
        ["apply a", "check 1", "local b"],
        [],
      ]);
    },
  );
});

it.each([
  ["that the plan has confirmed", { confirmedChecks: [`local.${checkLocalPrefix}1`] }],
  ["in a destroy", { mode: "destroy" }],
])("a check %s changes no order", (_, plan) => {
  const { before } = ordered({ "check 1": ["apply a"], "apply a": ["destroy old"], "apply b": [] }, { plan });
  expect([before("apply a"), before("apply b")]).toEqual([["destroy old"], []]);
});

describe("a check that needs a replacement, which first destroys another object,", () => {
  const orderedWith = (check, place, change) =>
    ordered(
      { [check]: ["apply a"], "apply a": ["destroy a"], "destroy a": [`destroy ${place}`] },
      { changes: { a: { action: "delete-then-create" }, [place]: change } },
    );

  it.each([
    ["check 1", "old", "vm.old"],
    ["check 1", "m/old", "module.m.vm.old"],
    ["check m/1", "m/old", "module.m.vm.old"],
  ])("is refused if %s may have decided to delete %s", (check, place, address) => {
    expect(orderedWith(check, place).errors).toMatchObject([
      {
        severity: "error",
        summary: "Program cannot be verified in time",
        detail: expect.stringContaining(`first destroys ${address}, which`),
      },
    ]);
  });

  it.each([
    ["is replaced too", "check 1", "old", { action: "delete-then-create" }],
    ["is deposed", "check 1", "old", { deposedKey: "00000001" }],
    ["is a data source", "check 1", "old", { mode: "data" }],
    ["belongs to the calling module", "check m/1", "old", {}],
    ["belongs to another module", "check m/1", "n/old", {}],
  ])("waits for that if the object %s", (_, check, place, change) => {
    const { before, errors } = orderedWith(check, place, change);
    expect([before(check), errors]).toEqual([["apply a", "destroy a", `destroy ${place}`], []]);
  });
});
