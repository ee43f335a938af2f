import { describe, expect, it } from "vitest";
import { call, moved, object, outcomeOf, problemsOf } from "../testing/edit-fixture.js";

/** `FROM > TO, FROM > TO` as blocks, with `t.` for `test_object.`. */
const blocks = (moves) =>
  moves
    .replaceAll(/\bt\./g, "test_object.")
    .split(", ")
    .map((move) => moved(...move.split(" > ")))
    .join("");
const modules = { "m/main.tf": object("x") };
const problems = async (edit) => (await problemsOf({ modules, ...edit })).replaceAll("test_object.", "t.");

describe("what is still declared cannot move", () => {
  it.each([
    [object("a", "count = 0"), "t.a > t.b", "resource", "main.tf:1,1"],
    [object("a"), "t.a > t.b[0]", "resource instance", "main.tf:1,1"],
    [object("a", "count = 2"), "t.a[1] > t.b", "resource instance", "main.tf:2,9"],
    [object("a", "for_each = { k = 1 }"), 't.a["k"] > t.b', "resource instance", "main.tf:2,12"],
    [call("m"), "module.m.t.x > t.b", "resource", "m/main.tf:1,1"],
    [call("m", "count = 0"), "module.m > module.n", "module call", "main.tf:1,1"],
    [call("m"), "module.m > module.n[0]", "module instance", "main.tf:1,1"],
    [call("m", "count = 2"), "module.m[1] > module.n", "module instance", "main.tf:3,9"],
    [call("m", "for_each = { k = 1 }"), 'module.m["k"] > module.n', "module instance", "main.tf:3,12"],
  ])("%j %s", async (declared, move, noun, place) => {
    const [from, to] = move.split(" > ");
    expect((await problems({ after: declared + blocks(move) })).replace(/^error: \S+ /, "")).toBe(
      `Moved object still exists; ${from} cannot move, because that ${noun} is still declared at ${place}. Rename it to ${to} there, or delete the moved block.`,
    );
  });

  it.each([
    [object("a", "count = 1"), "t.a[1] > t.b"],
    [object("a", "count = 1"), "t.a > t.a[0]"],
    [call("m", "count = 1"), "module.m[1] > module.n"],
    [call("m", "count = 1"), "module.m[1].t.x > t.x"],
    [call("m"), "module.gone.module.m > module.n"],
    [call("m"), "module.m.module.m > module.n"],
  ])("but what is not declared can: %j %s", async (declared, move) => {
    expect(await problems({ after: declared + blocks(move) })).toBe("");
  });

  it.each([
    { declared: object("a"), move: "t.a > t.b" },
    { declared: call("a"), move: "module.a > module.b" },
  ])("in any instance of a module: $move", async ({ declared, move }) => {
    const after = { "main.tf": call("m", "count = 2"), "m/main.tf": declared + blocks(move), "m/m/main.tf": "" };
    const from = move.split(" > ")[0];
    expect((await problems({ after })).match(/\S+(?= cannot move)/g)).toEqual([
      `module.m[0].${from}`,
      `module.m[1].${from}`,
    ]);
  });
});

it.each([
  [
    "t.a > t.a",
    'main.tf:1,1-6: Redundant move statement; "from" and "to" are both t.a. Correct one of them, or delete the moved block.',
  ],
  [
    "t.a > t.b, t.a > t.c",
    "main.tf:5,1-6: Ambiguous move statements; t.a has two destinations: t.c here, and t.b at main.tf:1,1. Keep one moved block for this resource.",
  ],
  [
    "module.a > module.c[0], module.b > module.c[0]",
    "main.tf:5,1-6: Ambiguous move statements; module.c[0] has two sources: module.b here, and module.a at main.tf:1,1. Keep one moved block for this instance.",
  ],
  [
    "t.b > t.a, t.a > t.b",
    "Cyclic dependency in move statements; These moved blocks lead back to where they start:\n  - main.tf:1,1: t.b[*] → t.a[*]\n  - main.tf:5,1: t.a[*] → t.b[*]\n\nRemove the outdated one, so that the chain ends at the object's current address.",
  ],
])("refuses %s", async (moves, want) => {
  expect(await problems({ after: blocks(moves) })).toBe(`error: ${want}`);
});

it.each([
  ["t.a[0] > t.b, t.b > t.a[0]", "module.m[*].t.a[0] → module.m[*].t.b"],
  ["module.a > module.b, module.b > module.a", "module.m[*].module.a[*] → module.m[*].module.b[*]"],
])("names the cycle %s in a module", async (moves, want) => {
  const after = { "main.tf": call("m"), "m/main.tf": blocks(moves) };
  expect((await problems({ after })).split("\n")[1]).toBe(`  - m/main.tf:1,1: ${want}`);
});

it.each(["t.a > t.b, t.a > t.b", "t.a > t.b, t.a > t.c[0]", "t.a[0] > t.b[0], t.a[1] > t.b[1]"])(
  "accepts %s",
  async (moves) => {
    expect(await problems({ after: blocks(moves) })).toBe("");
  },
);

it("reports a cycle only if nothing else is wrong", async () => {
  expect(await outcomeOf({ after: blocks("t.a > t.b, t.b > t.a, t.c > t.c") })).toBe("error: Redundant move statement");
});

it("warns that an object which cannot move is destroyed", async () => {
  const edit = { stored: ["test_object.a", "test_object.b"], after: blocks("t.a > t.b") };
  expect(await outcomeOf(edit)).toBe("- a, - b, warning: Unresolved resource instance address changes");
  expect(await problems(edit)).toContain(":\n  - t.a could not move to t.b\n\n");
});

describe("a move to a block whose keys are unknown", () => {
  const after = object("b", "count = length(uuid())");

  it.each([
    { from: "test_suffix.a", want: "error: Cannot move to another resource type yet" },
    { from: "test_object.a", want: undefined },
  ])("is refused only if the type changes: $from", async ({ from, want }) => {
    const edit = { stored: [`${from}[0]`], after: after + moved(from, "test_object.b"), allowDeferral: true };
    expect(/error: [^,]*/.exec(await outcomeOf(edit))?.[0]).toBe(want);
  });
});

it("destroys a moved object under its new address", async () => {
  const edit = { before: object("a"), after: object("b") + blocks("t.a > t.b"), mode: "destroy" };
  expect(await outcomeOf(edit)).toBe("- b");
});
