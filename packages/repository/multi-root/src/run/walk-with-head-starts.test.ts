import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { walkWithHeadStarts } from "./walk-with-head-starts.js";

/** `graph` has what each item waits for. A visit lasts until `end`, and head starts of the `useless` come to nothing. */
function walk(graph, limit, useless = []) {
  const [early, running, closed, ends] = [new Set(), new Set(), [], new Map()];
  const done = walkWithHeadStarts(
    Object.keys(graph).map((name) => ({ name })),
    {
      waitsFor: ({ name }) => graph[name],
      limit,
      start({ name }) {
        if (!useless.includes(name)) early.add(name);
        return { isUseful: Promise.resolve(early.has(name)), close: async () => void closed.push(name) };
      },
      async visit({ name }) {
        early.delete(name);
        running.add(name);
        const error = await new Promise((end) => ends.set(name, end));
        running.delete(name);
        if (error) throw error;
        return name;
      },
    },
  );
  done.catch(() => {});
  const after = async (name?, error?) => {
    ends.get(name)?.(error);
    for (let turn = 0; turn < 10; turn++) await setImmediate();
    return `${[...running].join("")} ${[...early].join("")}`;
  };
  return { after, done, closed };
}

it("gives the free places to the items that are nearest to their turn, which keep them", async () => {
  const { after, done, closed } = walk({ a: [], b: ["a"], c: ["b"], d: ["c"], x: [], y: ["x"] }, 4);
  expect(await after()).toBe("ax by");
  expect(await after("a")).toBe("xb yc");
  expect(await after("x")).toBe("by cd");
  for (const name of "bycd") await after(name);
  expect(await done).toEqual([..."abcdxy"]);
  expect(closed).toEqual([..."bycd"]);
});

it("gives a place to a ready item first", async () => {
  const { after } = walk({ a: [], b: ["a"], x: [], y: [] }, 2);
  expect(await after()).toBe("ax ");
  expect(await after("x")).toBe("ay ");
  expect(await after("y")).toBe("a b");
});

it("keeps no item from a place for the sake of its dependents", async () => {
  const { after } = walk({ a: [], b: ["a"], c: ["a"], x: ["b"], y: ["c"] }, 3, ["b", "c"]);
  expect(await after()).toBe("a ");
  expect(await after("a")).toBe("bc x");
});

it("closes the head starts below a visit that throws", async () => {
  const { after, done, closed } = walk({ a: [], b: ["a"], c: ["b"] }, 3);
  await after();
  await after("a", new Error("bug"));
  await expect(done).rejects.toThrow("bug");
  expect(closed).toEqual(["b", "c"]);
});
