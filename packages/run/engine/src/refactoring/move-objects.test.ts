import { formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { call, moved, stateOf } from "../testing/edit-fixture.js";
import { loadFiles, terraform, tofu } from "../testing/engine-fixture.js";
import { addressAfterMoves, moveObjects } from "./move-objects.js";

const resource = (name, body = "") => `resource "t" "${name}" {\n${body}\n}\n`;
/** `FROM > TO, FROM > TO` as blocks. */
const blocks = (moves) =>
  moves
    .split(", ")
    .flatMap((move) => (move === "" ? [] : moved(...move.split(" > "))))
    .join("");

async function movesOf({ stored, root = "", child = "", grandchild = "", dialect = tofu }) {
  const config = await loadFiles({ "main.tf": root, "m/main.tf": child, "m/m/main.tf": grandchild }, dialect);
  return moveObjects(config, stateOf(stored.split(" ")), dialect);
}

/** Where each of the `stored` objects is afterwards, followed by the moves that were blocked. */
async function placesAfter(edit) {
  const { state, moved, blocked, previousAddress } = await movesOf(edit);
  const places = new Map();
  for (const { module, resource, instances } of state.resources.values()) {
    for (const [key, { current }] of instances) {
      const { id } = JSON.parse(current.attributesJson);
      places.set(id, formatAbsResourceInstance({ module, resource, key }));
      expect(formatAbsResourceInstance(previousAddress({ module, resource, key }))).toBe(id);
    }
  }
  const recorded = moved.map(({ from, to }) => [from, to].map(formatAbsResourceInstance));
  expect(new Map(recorded)).toEqual(new Map([...places].filter(([from, to]) => from !== to)));
  const obstacles = blocked.map(({ actual, wanted }) => `(${actual} cannot be ${wanted})`);
  return [...edit.stored.split(" ").map((id) => places.get(id)), ...obstacles].join(" ");
}

describe("moved blocks", () => {
  it.each([
    ["t.a > t.b", 't.a[0] t.a["k"] t.c', 't.b[0] t.b["k"] t.c'],
    ["t.a > t.b", "data.t.a u.a module.m.t.a", "data.t.a u.a module.m.t.a"],
    ['t.a[0] > t.b["k"]', "t.a[0] t.a[1]", 't.b["k"] t.a[1]'],
    ["t.a[0] > t.b", 't.a[0] t.a["0"]', 't.b t.a["0"]'],
    ['t.a > t.a["k"]', "t.a t.a[1]", 't.a["k"] t.a[1]'],
    ["t.a[0] > t.b", "t.a[1]", "t.a[1]"],
    ["t.a > module.m[0].t.b", "t.a[1]", "module.m[0].t.b[1]"],
    ["module.m[0].t.a > t.a", "module.m[0].t.a module.m[1].t.a", "t.a module.m[1].t.a"],
    ["module.a > module.b", "module.a[0].t.x module.a[1].t.x t.x", "module.b[0].t.x module.b[1].t.x t.x"],
    ["module.a > module.b", "module.a.module.n[1].t.x[2]", "module.b.module.n[1].t.x[2]"],
    ["module.a > module.b[0].module.c", "module.a[1].t.x", "module.b[0].module.c[1].t.x"],
    ["module.a[0].module.n > module.c", "module.a[0].module.n[1].t.x", "module.c[1].t.x"],
    ["module.a > module.a.module.b", "module.a.t.x", "module.a.module.b.t.x"],
    ["module.a[0] > module.b", "module.a[0].t.x module.a[1].t.x", "module.b.t.x module.a[1].t.x"],
    ['module.a > module.a["k"]', "module.a.t.x module.a.t.y", 'module.a["k"].t.x module.a["k"].t.y'],
  ])("%s: %s", async (moves, stored, want) => {
    expect(await placesAfter({ root: blocks(moves), stored })).toBe(want);
  });

  it.each([
    ["t.a > t.b", "t.a[0] t.b[1]", "t.a[0] t.b[1] (t.a cannot be t.b)"],
    ["t.a[0] > t.b[0], t.a[1] > t.b[1]", "t.a[0] t.a[1] t.b[1]", "t.b[0] t.a[1] t.b[1] (t.a[1] cannot be t.b[1])"],
    [
      "module.a > module.b",
      "module.a[0].t.x module.a[1].t.x module.b[0].t.y",
      "module.a[0].t.x module.b[1].t.x module.b[0].t.y (module.a[0] cannot be module.b[0])",
    ],
    [
      "module.a > module.b[0]",
      "module.a.t.x module.b[0].t.y",
      "module.a.t.x module.b[0].t.y (module.a cannot be module.b[0])",
    ],
    ["t.a > t.c, t.b > t.c", "t.a[0] t.b[1]", "t.c[0] t.b[1] (t.b cannot be t.c)"],
  ])("replace nothing that is in the way: %s", async (moves, stored, want) => {
    expect(await placesAfter({ root: blocks(moves), stored })).toBe(want);
  });

  it.each([
    ["t.a > t.b, t.b > t.c, t.c > t.d", "t.a", "t.d"],
    ["t.a[0] > t.b[0], t.b[0] > t.c", "t.a[0]", "t.c"],
    ["t.a > t.b, t.b[0] > t.c", "t.a[0] t.a[1]", "t.c t.b[1]"],
    ["t.a > t.b, t.a[0] > t.c", "t.a[0] t.a[1]", "t.c t.b[1]"],
    ["t.a > t.b, t.c > t.b[1]", "t.a[0] t.c", "t.b[0] t.b[1]"],
    ["t.a > t.b, t.c > t.a[1]", "t.a[0] t.c", "t.b[0] t.b[1]"],
    ["t.a > t.b, t.b[0] > t.c, t.d[0] > t.e", "t.a[0] t.d[0]", "t.c t.e"],
    ["t.a[0] > t.c, t.a > t.b", "t.a[0] t.b[1]", "t.c t.b[1]"],
    ["module.a > module.b, module.b.t.x > t.x", "module.a.t.x", "t.x"],
    ["module.a > module.b, t.y > module.b.t.y", "module.a.t.x t.y", "module.b.t.x module.b.t.y"],
    ["module.a > module.b, t.y > module.a.t.y", "t.y", "module.b.t.y"],
    ["module.a > module.a[0], module.a.t.x > t.x", "module.a.t.x", "t.x"],
    ["t.a > t.b, t.b > t.a, t.c > t.d", "t.a t.c", "t.a t.c"],
  ])("are chained in whichever order they are written: %s", async (moves, stored, want) => {
    expect(await placesAfter({ root: blocks(moves), stored })).toBe(want);
    expect(await placesAfter({ root: blocks(moves.split(", ").reverse().join(", ")), stored })).toBe(want);
  });

  it("take the first of two destinations", async () => {
    const root = blocks("t.b > t.z, t.a > t.b[0], t.a > t.b[1], t.a > t.b[2]");
    expect(await placesAfter({ root, stored: "t.a" })).toBe("t.z[0]");
  });

  it.each([
    ["", "t.a > t.b", "module.m[0].t.a module.m[1].t.a t.a", "module.m[0].t.b module.m[1].t.b t.a"],
    ["", "t.a > module.n.t.a", "module.m[1].t.a", "module.m[1].module.n.t.a"],
    ["", "module.n.t.a > t.a", "module.m[1].module.n.t.a", "module.m[1].t.a"],
    ["", "module.a > module.b", "module.m[1].module.a[2].t.x", "module.m[1].module.b[2].t.x"],
    ["module.old > module.m", "t.a > t.b", "module.old[0].t.a", "module.m[0].t.b"],
    ["module.m > module.m[0]", "t.a > t.b", "module.m.t.a", "module.m[0].t.b"],
    ["module.m[0].t.a > t.b", "t.a[0] > t.c", "module.m[0].t.a[0] module.m[0].t.a[1]", "module.m[0].t.c t.b[1]"],
    ["module.m[0].t.a > t.b", "t.x > t.a[0]", "module.m[0].t.x", "t.b[0]"],
    ["module.m[0].module.a > module.b", "t.x > module.a.t.x", "module.m[0].t.x", "module.b.t.x"],
    [
      "module.m[0].module.a > module.m[0].module.b",
      "t.x > module.a.t.x",
      "module.m[0].t.x",
      "module.m[0].module.b.t.x",
    ],
  ])("of a module apply in each instance: %s, and inside %s", async (outer, inner, stored, want) => {
    const root = call("m", "for_each = {}") + blocks(outer);
    expect(await placesAfter({ root, child: blocks(inner), stored })).toBe(want);
  });

  it.each([
    ["t.a[1]", "t.c[1]"],
    ["t.i[0]", "t.j"],
    ["t.i[1]", "t.i[1]"],
    ["module.x.t.a", "module.x.t.a"],
    ["module.m[1].t.x", "module.m[1].t.y"],
    ["module.x.t.x", "module.x.t.x"],
    ["t.x", "t.x"],
    ["module.p[0].module.q[1].t.r", "t.r"],
    ["module.p[0].module.q[2].t.r", "module.p[0].module.q[2].t.r"],
    ["module.p[0].module.x[1].t.r", "module.p[0].module.x[1].t.r"],
    ["module.u[0].module.v[1].t.r", "module.w[1].t.r"],
    ["module.u[1].module.v[1].t.r", "module.u[1].module.v[1].t.r"],
    ["module.u[0].t.r", "module.u[0].t.r"],
    ["module.k[1].t.r", "module.k[1].t.r"],
  ])("say where an object at %s would be", async (address, want) => {
    const moves = [
      "t.b > t.c, t.a > t.b, t.i[0] > t.j",
      "module.p[0].module.q[1].t.r > t.r, module.u[0].module.v > module.w, module.k[0] > module.l",
    ];
    const config = await loadFiles({
      "main.tf": call("m") + moves.map(blocks).join(""),
      "m/main.tf": blocks("t.x > t.y"),
    });
    expect(formatAbsResourceInstance(addressAfterMoves(config, parseAbsResourceInstance(address)))).toBe(want);
  });
});

describe("the implied move of a resource", () => {
  it.each([
    ["count = 2", "", "t.a", "t.a[0]"],
    ["", "", "t.a[0] t.a[1]", "t.a t.a[1]"],
    ["", "", 't.a["0"]', 't.a["0"]'],
    ["for_each = {}", "", "t.a[0]", "t.a[0]"],
    ["for_each = {}", "", "t.a", "t.a"],
    ["count = 2", "", "t.a t.a[0]", "t.a t.a[0] (t.a cannot be t.a[0])"],
    ["count = 2", "", "t.b module.gone.t.a", "t.b module.gone.t.a"],
    ["count = 2", "t.a > t.a[1]", "t.a", "t.a[1]"],
    ["count = 2", "t.z > t.a[1]", "t.a", "t.a"],
    ["count = 2", "t.a[1] > t.z", "t.a", "t.a"],
    ["count = 2", "t.y > t.z", "t.a", "t.a[0]"],
    ["count = 2", "t.z > t.a", "t.z", "t.a"],
  ])("with %j and the moves %j: %s", async (body, moves, stored, want) => {
    expect(await placesAfter({ root: resource("a", body) + blocks(moves), stored })).toBe(want);
  });

  it.each([
    ["", "module.m[0].t.a[0] module.m[1].t.a[0]"],
    ["module.old > module.m", "module.m[0].t.a[0] module.m[1].t.a[0]"],
    ["t.z > module.m[1].t.a[1]", "module.m[0].t.a[0] module.m[1].t.a"],
  ])("in each module instance, with the moves %j", async (moves, want) => {
    const edit = { root: call("m", "count = 2") + blocks(moves), child: resource("a", "count = 1") };
    expect(await placesAfter({ ...edit, stored: "module.m[0].t.a module.m[1].t.a" })).toBe(want);
  });

  it.each([
    { moves: "", stored: "module.m.t.a", want: { isImplied: true, line: 2 } },
    { moves: "module.m.t.z > module.m.t.y", stored: "module.m.t.z", want: { isImplied: false, line: 5 } },
    { moves: "module.m > module.n", stored: "module.m.t.a", want: { isImplied: false, line: 5 } },
  ])("is told apart from $moves", async ({ moves, stored, want }) => {
    const { moved } = await movesOf({ root: call("m") + blocks(moves), child: resource("a", "count = 1"), stored });
    expect(moved.map(({ isImplied, range }) => ({ isImplied, line: range.start.line }))).toEqual([want]);
  });
});

describe("the implied move of a module", () => {
  const withEnabled = { ...terraform, features: ["enabled"] };

  it.each([
    { body: "count = 1", stored: "module.m.t.a", want: "module.m[0].t.a" },
    { body: "", stored: "module.m[0].t.a module.m[1].t.a", want: "module.m.t.a module.m[1].t.a" },
    { body: "for_each = {}", stored: "module.m.t.a", want: "module.m.t.a" },
    { body: "count = 2", stored: "module.m[1].t.a", want: "module.m[1].t.a" },
    { body: "count = 1", stored: "module.m.module.n.t.a", want: "module.m[0].module.n.t.a" },
    { body: "", stored: "module.m.module.counted.t.a", want: "module.m.module.counted[0].t.a" },
    { body: "count = 1", dialect: terraform, stored: "module.m.t.a", want: "module.m.t.a" },
    {
      body: "count = 1",
      dialect: withEnabled,
      stored: "module.m.t.a module.gone.t.a",
      want: "module.m.t.a module.gone.t.a",
    },
    { body: "lifecycle { enabled = true }", dialect: withEnabled, stored: "module.m[0].t.a", want: "module.m.t.a" },
  ])("with $body: $stored", async ({ body, want, ...edit }) => {
    expect(await placesAfter({ root: call("m", body), child: call("n") + call("counted", "count = 1"), ...edit })).toBe(
      want,
    );
  });

  it.each([
    ["module.z > module.m[1]", "module.m.t.a", "module.m[0].t.a"],
    ["module.z > module.m[0]", "module.m.t.a", "module.m[0].t.a"],
    ["module.z > module.m", "module.m.t.a", "module.m.t.a"],
    ["module.m.t.z > t.z", "module.m.t.a", "module.m.t.a"],
    ["module.m.module.z > module.z", "module.m.t.a", "module.m[0].t.a"],
    ["module.m.module.z > module.z", "module.m.module.n.t.a", "module.m.module.n.t.a"],
    ["module.z > module.m[0].module.z", "module.m.module.n.t.a", "module.m.module.n.t.a"],
    ["module.z > module.m[1].module.z", "module.m.module.n.t.a", "module.m[0].module.n.t.a"],
  ])("that gains count, with the move %s: %s", async (moves, stored, want) => {
    expect(await placesAfter({ root: call("m", "count = 2") + blocks(moves), child: call("n"), stored })).toBe(want);
  });

  it("is not prevented by a move that is written further inside", async () => {
    const edit = { root: call("m", "count = 1"), child: call("n"), grandchild: blocks("t.a > t.b") };
    expect(await placesAfter({ ...edit, stored: "module.m.module.n.t.a" })).toBe("module.m[0].module.n.t.b");
  });
});
