import { configResourceOf, formatAbsResourceInstance, parseAbsResourceInstance, parseTarget } from "@landform/addrs";
import { invariant } from "@landform/diagnostics";
import { readStateFile } from "@landform/state";
import { describe, expect, it } from "vitest";
import { indexState } from "../state-index.js";
import { tofu } from "../testing/engine-fixture.js";
import { neededBy, selectToDestroy } from "./select-to-destroy.js";
import { TargetSet } from "./target-set.js";

/** Resources `t_t.NAME` by `MODULE NAME`, each with its keys and what it depends on. */
type Objects = Record<string, { keys: readonly (number | undefined)[]; after?: readonly string[]; deposed?: string }>;

const state = stateOf({
  " a": { keys: [0, 1] },
  " b": { keys: [undefined], after: ["t_t.a"] },
  " c": { keys: [0, 1], after: ["t_t.b"] },
  " d": { keys: [undefined] },
  "module.m[0] x": { keys: [undefined], after: ["t_t.d"] },
  "module.m[0] y": { keys: [undefined], after: ["module.m.t_t.x", "t_t.d"] },
  "module.m[1] x": { keys: [undefined], after: ["t_t.d"] },
  "module.m[1] y": { keys: [undefined], after: ["module.m.t_t.x", "t_t.d"] },
  " e": { keys: [undefined], after: ["module.m.t_t.y", "t_t.gone"] },
});

function stateOf(objects: Objects) {
  const resources = Object.entries(objects).map(([place, { keys, after = [], deposed }]) => {
    const [module = "", name = ""] = place.split(" ");
    const instances = keys.map((key) => ({
      ...(key !== undefined && { index_key: key }),
      schema_version: 0,
      attributes: {},
      dependencies: after,
      deposed,
    }));
    const provider = 'provider["example.com/a/b"]';
    return { ...(module !== "" && { module }), mode: "managed", type: "t_t", name, provider, instances };
  });
  const text = JSON.stringify({ version: 4, serial: 1, lineage: "l", outputs: {}, resources });
  const { value } = readStateFile(Buffer.from(text), tofu);
  invariant(value !== undefined, "the state can be read");
  return value.state;
}

type Options = { readonly targets?: readonly string[]; readonly excludes?: readonly string[] };

function selectionOf({ targets = [], excludes = [] }: Options) {
  const parse = (texts: readonly string[]) => new TargetSet(texts.flatMap((text) => parseTarget(text) ?? []));
  return { targets: parse(targets), excludes: parse(excludes) };
}

/** The names of what is to be destroyed, without `t_t.`. */
function destroyed(options: Options, from = state): string {
  const { includes } = selectToDestroy(selectionOf(options), indexState(from));
  const addresses = [...from.resources.values()].flatMap((resource) =>
    [...resource.instances.keys()].map((key) => ({ ...resource, key })),
  );
  return addresses.filter(includes).map(formatAbsResourceInstance).join(" ").replaceAll("t_t.", "");
}

describe("selectToDestroy", () => {
  it.each([
    { targets: ["t_t.b"], want: "b c[0] c[1]" },
    { targets: ["t_t.a[0]"], want: "a[0] b c[0] c[1]" },
    { targets: ["t_t.c[0]", "t_t.b"], want: "b c[0] c[1]" },
    { targets: ["module.m[1].t_t.x"], want: "module.m[1].x module.m[1].y e" },
    { targets: ["t_t.d"], want: "d module.m[0].x module.m[0].y module.m[1].x module.m[1].y e" },
    { targets: ["module.m"], want: "module.m[0].x module.m[0].y module.m[1].x module.m[1].y e" },
    { targets: ["t_t.none"], want: "" },
    { excludes: ["t_t.b"], want: "c[0] c[1] d module.m[0].x module.m[0].y module.m[1].x module.m[1].y e" },
    { excludes: ["t_t.a[0]"], want: "a[1] b c[0] c[1] d module.m[0].x module.m[0].y module.m[1].x module.m[1].y e" },
    { excludes: ["module.m[1].t_t.y"], want: "a[0] a[1] b c[0] c[1] module.m[0].x module.m[0].y e" },
  ])("targets $targets, excludes $excludes", ({ want, ...options }) => {
    expect(destroyed(options)).toBe(want);
  });

  it.each([
    { target: "t_t.a[0]", block: "t_t.a", want: true },
    { target: "t_t.b", block: "t_t.a", want: false },
    { target: "module.m[1]", block: "module.m.t_t.x", want: true },
    { target: "t_t.gone", block: "t_t.gone", want: false },
  ])("$target concerns $block: $want", ({ target, block, want }) => {
    const { concerns } = selectToDestroy(selectionOf({ targets: [target] }), indexState(state));
    expect(concerns(configResourceOf(parseAbsResourceInstance(block) ?? expect.unreachable()))).toBe(want);
  });

  it("follows the dependencies of a deposed object", () => {
    const deposed = stateOf({
      " a": { keys: [undefined] },
      " b": { keys: [undefined], after: ["t_t.a"], deposed: "00000001" },
    });
    expect(destroyed({ targets: ["t_t.a"] }, deposed)).toBe("a b");
  });

  it("ends at a cycle of dependencies", () => {
    const cycle = stateOf({ " a": { keys: [0, 1], after: ["t_t.b"] }, " b": { keys: [undefined], after: ["t_t.a"] } });
    expect(destroyed({ targets: ["t_t.a[0]"] }, cycle)).toBe("a[0] a[1] b");
  });
});

it("neededBy follows dependencies through other resources", () => {
  expect(neededBy([state.resources.get("t_t.c")], indexState(state))).toEqual(new Set(["t_t.b", "t_t.a"]));
});
