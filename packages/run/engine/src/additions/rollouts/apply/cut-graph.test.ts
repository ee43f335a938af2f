import { describe, expect, it } from "vitest";
import { each, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { cutGraph } from "./cut-graph.js";

const setup = {
  changes: `${each("replace n", 2)}, no-op n[2], ${each("read data.h", 3)}, update w[0], read data.c, read data.d, update x`,
  rules: [rule("n", 1, "data.c, data.h"), rule("w", 1, "data.d")],
};

function cutAt(phase: string, after: Record<string, string>) {
  const { timetable, steps, phaseNames } = rolloutOf({ ...setup, after });
  const cut = cutGraph(timetable, phaseNames.indexOf(phase));
  return { ...cut, treatmentOf: (name: string) => cut.places.get(steps[name].vertex)?.treatment ?? "left out" };
}

describe("in the first wave, the dependency of a member", () => {
  it.each([
    { on: "local a", after: "update w[0]", want: "provisional" },
    { on: "local a", after: "read data.h[0]", want: "final" },
    { on: "local a", want: "left out" },
    { on: "check k", after: "create n[1]", want: "pass" },
    { on: "barrier b", want: "pass" },
    { on: "barrier b", after: "read data.h[0]", want: "pass" },
    { on: "create n[1]", want: "left out" },
    { on: "read data.c", want: "provisional" },
    { on: "read data.d", want: "provisional" },
  ])("on $on after $after is $want", ({ on, after = "", want }) => {
    expect(cutAt("n wave 1", { "create n[0]": on, [on]: after }).treatmentOf(on)).toBe(want);
  });
});

describe("in the first wave, the dependency of a deletion", () => {
  it.each([
    { on: "read data.c", which: "its own cluster's check", want: "provisional" },
    { on: "read data.d", which: "another cluster's check", want: "left out" },
    { on: "read data.h[2]", which: "the check of a member without changes", want: "pass" },
  ])("on $which is $want", ({ on, want }) => {
    expect(cutAt("n wave 1", { "destroy n[0]": on, [on]: "create n[1]" }).treatmentOf(on)).toBe(want);
  });
});

describe("in a gate", () => {
  it("a check does not run the change that it waits for", () => {
    const { treatmentOf } = cutAt("n gate 1", { "read data.c": "update x" });
    expect(["read data.c", "update x"].map(treatmentOf)).toEqual(["provisional", "left out"]);
  });

  it("a member's check does not read the check of another cluster", () => {
    const { treatmentOf } = cutAt("n gate 1", { "read data.h[0]": "read data.d" });
    expect(["read data.h[0]", "read data.d"].map(treatmentOf)).toEqual(["provisional", "pass"]);
  });
});

it("keeps the edges between the vertices of a phase, in both directions", () => {
  const { graph } = cutAt("n wave 2", { "create n[1]": "create n[0]", "read data.h[1]": "create n[1], destroy n[1]" });
  expect({ ...graph, vertices: graph.vertices.map(({ name }) => name) }).toEqual({
    vertices: ["destroy n[1]", "create n[1]", "read data.h[1]"],
    dependencies: [[], [0], [1, 0]],
    dependents: [[1, 2], [2], []],
  });
});
