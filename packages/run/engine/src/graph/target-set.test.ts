import { configResourceOf, formatTarget, parseTarget, targetContains } from "@landform/addrs";
import { expect, it } from "vitest";
import { TargetSet } from "./target-set.js";

const modules = [
  "module.a",
  "module.a[0]",
  'module.a["0"]',
  "module.ab",
  "module.a.module.b",
  "module.a[0].module.b",
  "module.a[0].module.b[1]",
];
const resources = ["", ...modules.map((module) => `${module}.`)].flatMap((prefix) =>
  ["t.x", "t.x[0]", 't.x["0"]', "data.t.x"].map((resource) => prefix + resource),
);
const parsed = (address: string) => parseTarget(address) ?? expect.unreachable();
const instances = resources
  .map(parsed)
  .flatMap((target) => (target.kind === "module" ? [] : [{ key: undefined, ...target }]));

it("contains what its member contains", () => {
  for (const target of [...modules, ...resources].map(parsed)) {
    const set = new TargetSet([target]);
    expect(
      instances.filter((each) => set.contains(each)),
      formatTarget(target),
    ).toEqual(instances.filter((each) => targetContains(target, each)));
  }
});

it.each([
  { target: "t.x[1]", block: "t.x", want: true },
  { target: "t.x", block: "module.a.t.x", want: false },
  { target: "module.a[3]", block: "module.a.module.b.t.x", want: true },
  { target: "module.a", block: "module.ab.t.x", want: false },
  { target: "module.a.module.b", block: "module.a.t.x", want: false },
])("$target concerns $block: $want", ({ target, block, want }) => {
  const instance = instances.find((each) => formatTarget(each) === block) ?? expect.unreachable();
  expect(new TargetSet([parsed(target)]).concerns(configResourceOf(instance))).toBe(want);
});

it.each([
  { target: "t.x", block: "t.x", want: true },
  { target: "t.x[0]", block: "t.x", want: false },
  { target: "module.a", block: "module.a.module.b.t.x", want: true },
  { target: "module.a.module.b", block: "module.a.module.b.t.x", want: true },
  { target: "module.a[0].module.b", block: "module.a.module.b.t.x", want: false },
  { target: "module.a[0].t.x", block: "module.a.t.x", want: false },
  { target: "module.a", block: "t.x", want: false },
])("$target covers all instances of $block: $want", ({ target, block, want }) => {
  const instance = instances.find((each) => formatTarget(each) === block) ?? expect.unreachable();
  expect(new TargetSet([parsed(target)]).covers(configResourceOf(instance))).toBe(want);
});
