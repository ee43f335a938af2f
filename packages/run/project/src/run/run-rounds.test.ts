import { parseAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { addressesLeftToReplace, remainderOf, runRounds } from "./run-rounds.js";

function deferred(address, { reason = "deferred_prereq", deposedKey } = {}) {
  return { address, reason, change: { address: parseAbsResourceInstance(address), deposedKey } };
}

const root = (name, ...changes) => ({ name, shown: { plan: { deferred: changes } } });
const leaving = (...addresses) => [root("app", ...addresses.map((address) => deferred(address)))];

describe("runRounds", () => {
  const [a, b, done] = [{ waiting: leaving("x.a") }, { waiting: leaving("x.b") }, { waiting: [] }];
  const retry = { ...a, isRetry: true };

  it.each([
    { rule: "ends when no root waits", results: [done], stalled: [] },
    { rule: "goes on while other changes wait", results: [a, b, done], stalled: [] },
    { rule: "stops when a round leaves the same changes as the last", results: [a, a], stalled: a.waiting },
    { rule: "stops when rounds take turns", results: [a, b, a], stalled: a.waiting },
    { rule: "does not count a retry as a round without progress", results: [retry, a, retry, done], stalled: [] },
  ])("$rule", async ({ results, stalled }) => {
    const rounds = [];
    const outcome = await runRounds("first", {
      async apply(round, count) {
        rounds.push({ round, count });
        return results[rounds.length - 1];
      },
      next: async (waiting) => waiting,
    });
    expect(outcome).toEqual({ stalled });
    expect(rounds).toEqual(
      results.map((_, index) => ({ round: results[index - 1]?.waiting ?? "first", count: index + 1 })),
    );
  });
});

describe("remainderOf", () => {
  it.each([
    ["another order", leaving("x.a", "x.b"), leaving("x.b", "x.a")],
    ["another index", leaving("x.a[1]"), leaving("x.a[23]")],
    ["other keys", leaving('module.m["one"].x.a["two"]'), leaving('module.m["three"].x.a["four"]')],
    ["a key with quotes and brackets", leaving('x.a["one"]'), leaving('x.a["say \\"]\\" twice"]')],
    ["another deposed key", ...["1", "2"].map((deposedKey) => [root("app", deferred("x.a", { deposedKey }))])],
    ["a root that still has no plan", [{ name: "app" }], [{ name: "app" }]],
  ])("sees no progress in %s", (_, before, after) => {
    expect(remainderOf(after)).toBe(remainderOf(before));
  });

  it.each([
    ["fewer instances", leaving("x.a[0]", "x.a[1]"), leaving("x.a[1]")],
    ["another block between two keys", leaving('module.m["k"].x.a["k"]'), leaving('module.m["k"].x.b["k"]')],
    ["keys that have become known", leaving("x.a[*]"), leaving("x.a[0]")],
    ["another reason", [root("app", deferred("x.a", { reason: "provider_config_unknown" }))], leaving("x.a")],
    ["a replacement that has left its old object", leaving("x.a"), [root("app", deferred("x.a", { deposedKey: "1" }))]],
    ["another root", [root("net", deferred("x.a"))], leaving("x.a")],
    ["a root that has got a plan", [{ name: "app" }], leaving("x.a")],
  ])("sees progress in %s", (_, before, after) => {
    expect(remainderOf(after)).not.toBe(remainderOf(before));
  });
});

describe("addressesLeftToReplace", () => {
  const plan = {
    changes: ["x.done", "x.split[0]"].map((address) => ({ address: parseAbsResourceInstance(address) })),
    deferred: [deferred("x.split[1]"), deferred("x.waits[0]"), deferred("x.done", { deposedKey: "00000001" })],
  };

  it.each([
    { rule: "drops what was replaced, although its old object waits", given: ["x.done"], left: [] },
    { rule: "keeps what waits", given: ["x.split[0]", "x.split[1]"], left: ["x.split[1]"] },
    { rule: "narrows a pattern to its instances that wait", given: ["x.split[*]"], left: ["x.split[1]"] },
    { rule: "keeps a pattern that has replaced nothing yet", given: ["x.waits[*]"], left: ["x.waits[*]"] },
    { rule: "leaves an invalid address for the plan to report", given: ["x["], left: ["x["] },
  ])("$rule", ({ given, left }) => {
    expect(addressesLeftToReplace(given, plan)).toEqual(left);
  });
});
