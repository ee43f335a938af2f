import { asMap, objectValue, stringValue } from "@landform/cty";
import { describe, expect, test } from "vitest";
import {
  createFirst,
  decisionsFor,
  labelsOf,
  markAll,
  named,
  nothing,
  object,
  table,
  zone,
} from "../../testing/conditional-fixture.js";

/** Ask about the change `label` with its planned values, or those in `final`. Every replacement counts as conditional. */
async function ask(question, source, label, final = {}) {
  const { decisions, changeOf } = await decisionsFor(source, { editPlan: markAll });
  const change = changeOf(label);
  const known = Object.entries(final).map(([name, text]) => [name, stringValue(text)]);
  return decisions.blockingObjects[question](change, objectValue(new Map([...asMap(change.change.after), ...known])));
}

const forced = 'fixed = "f$V"';

describe("an old object is in the way of a creation", () => {
  const renamed = table("a", 'name = "a$V"', forced);
  const keepingName = table("a", 'name = "a"', 'database = "d$V"', forced);
  const twoNames = table("a", 'key = "k"', 'name = "a$V"', forced);
  const created = (...lines) => table("n", "count = $V - 1", ...lines);

  test.for([
    ["that takes the name which it gives up", renamed + created('name = "a1"'), "a"],
    ["of another version of its type", renamed + created('name = "a1"').replace("db_table", "db_table_v2"), "a"],
    ["but not of another type", renamed + named("n", "a1", "count = $V - 1"), ""],
    ["but not under another name", renamed + created('name = "n"', 'fixed = "f1"'), ""],
    ["but not while the name is unknown", renamed + created(`name = "a1${nothing}"`), ""],
    [
      "but not if it is destroyed last anyway",
      table("a", 'name = "a$V"', forced, createFirst) + created('name = "a1"'),
      "",
    ],
    ["that takes its name in the place that it leaves", keepingName + created('name = "a"', 'database = "d1"'), "a"],
    ["but not if its successor has that name too", keepingName + created('name = "a"', 'database = "other"'), ""],
    ["that takes both of its names", twoNames + created('key = "k"', 'name = "a1"'), "a"],
    ["but not if only one is taken", twoNames + created('key = "other"', 'name = "a1"'), ""],
  ])("%s", async ([, source, want]) => {
    expect(labelsOf(await ask("ofCreation", source, "n[0]"))).toBe(want);
  });

  test("but is not listed for its own successor", async () => {
    expect(labelsOf(await ask("ofCreation", renamed, "a", { name: "a1" }))).toBe("");
  });
});

describe("a creation waits for an old object of its type", () => {
  const owned = (...lines) => table("a", 'name = "a"', forced, ...lines);
  const created = (...lines) => table("n", "count = $V - 1", ...lines);
  const takingOwner = created('name = "n"', 'owner = "o1"');
  const other = (count, ...lines) => table("b", `count = ${count}`, 'key = "k"', ...lines);
  const takingBoth = created('key = "k"', 'owner = "o1"');

  test.for([
    ["whose changing value it takes", owned('owner = "o$V"') + takingOwner, "a"],
    ["but not if that keeps the value", owned('owner = "o1"') + takingOwner, ""],
    ["but not if it has the value in another argument", owned('owner = "o$V"') + created('database = "o1"'), ""],
    ["but not if that is only updated", owned() + other(1, 'owner = "o$V"') + takingOwner, ""],
    [
      "that leaves the place where it takes its name",
      owned('database = "d$V"') + created('name = "a"', 'database = "d1"'),
      "a",
    ],
    [
      "but not if it takes only one of two names",
      table("a", 'key = "k"', 'name = "a$V"', forced) + created('key = "x"', 'name = "a1"'),
      "",
    ],
    [
      "but not for a value that its deleted predecessor had",
      owned('owner = "o$V"') + other("2 - $V", 'owner = "o1"') + takingBoth,
      "",
    ],
    [
      "even if an object that stays has the value",
      owned('owner = "o$V"') + other(1, 'owner = "o1"', 'name = "b$V"') + takingBoth,
      "a",
    ],
    [
      "even if several deleted objects had it",
      owned('owner = "o$V"') + other("4 - 2 * $V", 'owner = "o1"') + takingBoth,
      "a",
    ],
  ])("%s", async ([, source, want]) => {
    expect(labelsOf(await ask("possibleBlockersOf", source, "n[0]"))).toBe(want);
  });

  test("but not for its own predecessor", async () => {
    expect(labelsOf(await ask("possibleBlockersOf", table("a", 'name = "a$V"', forced), "a", { name: "a1" }))).toBe("");
  });
});

describe("a creation waits for an old object of another type", () => {
  const old = table("a", 'name = "a"', forced);

  test.for([
    ["whose forcing value it takes", named("n", "f$V", 'fixed = $V == 1 ? "x" : "f1"'), "a"],
    ["but not for a value that it had before", named("n", "f1", 'fixed = "n$V"'), ""],
    ["but not for a value that forces nothing", named("n", "n", 'fixed = $V == 1 ? "x" : "a"'), ""],
  ])("%s", async ([, created, want]) => {
    expect(labelsOf(await ask("possibleBlockersOfOtherTypes", old + created, "n"))).toBe(want);
  });
});

describe("an old object is in the way of an update", () => {
  const renamed = table("p", 'name = "p$V"');
  const newOwner = table("p", 'name = "p"', 'owner = "o$V"');
  const dependent = (...lines) => table("a", "depends_on = [db_table.p]", ...lines);

  test.for([
    ["that renames what its forcing value mentions", renamed + dependent('fixed = "db/p$V"'), "a"],
    ["that renames what an unchanged argument mentions", renamed + dependent(forced, 'owner = "p1"'), "a"],
    ["that renames what its ID mentions", renamed + dependent(forced, 'name = "p$V.sales"'), "a"],
    ["but not if it can follow the new name in place", renamed + dependent(forced, 'owner = "p$V"'), ""],
    ["but not if it mentions only a similar name", renamed + dependent('fixed = "p$V-logs"'), ""],
    ["but not if it is no dependent", renamed + table("a", 'fixed = "db/p$V"'), ""],
    ["but not if the name stays", newOwner + dependent('fixed = "p/$V"'), ""],
    ["that takes its name", table("p", 'name = "n$V"') + table("a", 'name = "n${$V + 1}"', forced), "a"],
    [
      "but not if both had that name before",
      newOwner + table("a", 'database = "d"', 'name = $V == 1 ? "p" : "q"', forced),
      "",
    ],
    ["that changes its forcing value", newOwner + dependent("fixed = db_table.p.owner", 'key = "k$V"'), "a"],
    [
      "that changes a part of the ID which it reads",
      table("p", 'database = "d"', 'name = "p$V"') + dependent("fixed = db_table.p.id", `owner = ${zone}`),
      "a",
    ],
    [
      "but not for a short number within a forcing value",
      table("p", 'name = "p"', 'owner = "$V"') + dependent('fixed = "x/${db_table.p.owner}"'),
      "",
    ],
    [
      "but not for a sign within a forcing value",
      table("p", 'name = "p"', 'owner = $V == 1 ? "-" : "+"') + dependent('fixed = "x/${db_table.p.owner}"'),
      "",
    ],
    [
      "that changes its forcing value, which another argument has too",
      table("p", 'name = "o1"', 'owner = "o$V"') + dependent("fixed = db_table.p.owner"),
      "a",
    ],
    [
      "but not if it reads the argument of another block",
      newOwner +
        table("q", 'name = "q"', 'owner = "o$V"') +
        dependent('fixed = "${db_table.q.owner}/${db_table.p.name}"'),
      "",
    ],
    ["but not if the values are equal by chance", newOwner + dependent('fixed = "o$V"'), ""],
    [
      "but not if the forcing value stays",
      table("p", 'name = "p$V"', 'owner = "o"') + dependent(`fixed = "\${db_table.p.owner}${nothing}"`),
      "",
    ],
    [
      "but not if only another part of that argument changes",
      named("p", "p", 'value = { version = "$V", zone = "1" }') +
        object("a", `"\${test_object.p.value.zone}${nothing}"`),
      "",
    ],
  ])("%s", async ([, source, want]) => {
    expect(labelsOf(await ask("ofUpdate", source, "p"))).toBe(want);
  });
});

describe("an object that stayed would exchange its name", () => {
  const renamed = table("a", 'name = "n$V"', forced);
  const other = (before, after, ...lines) => table("b", `name = $V == 1 ? "${before}" : "${after}"`, ...lines);

  test.for([
    ["if it takes the old name of another", renamed + other("n2", "b"), true],
    ["if another takes its old name", renamed + other("b", "n1"), true],
    ["if another's new name is unknown", renamed + table("b", `name = ${zone}`), true],
    [
      "if that holds for one of its two names",
      table("a", 'key = "k"', 'name = "n$V"', forced) + other("n2", "b"),
      true,
    ],
    ["but not if the other names are unrelated", renamed + other("b", "c"), false],
    [
      "but not with a namesake that keeps its name",
      renamed + other("n1", "n1", 'database = "d"', 'owner = "o$V"'),
      false,
    ],
    ["but not if it keeps its own", table("a", 'name = "n"', forced) + other("b", "n"), false],
    ["but not with itself", table("a", `name = ${zone}`, forced), false, { name: "2" }],
  ])("%s", async ([, source, want, final]) => {
    expect(await ask("exchangesName", source, "a", final)).toBe(want);
  });
});

describe("names may shift unseen", () => {
  const unknownName = (key) => `name = "\${${key}}${nothing}"`;

  test.for([
    ["in a list whose names are unknown", ["count = 2", unknownName("count.index")], "a[0]", true],
    [
      "if one of two names is unknown",
      ["count = 2", 'key = "k${count.index}"', unknownName("count.index")],
      "a[0]",
      true,
    ],
    ["but not if they are known", ["count = 2", 'name = "n${count.index}-$V"'], "a[0]", false],
    ["but not in a list of one", ["count = 1", unknownName("count.index")], "a[0]", false],
    ["but not with for_each", ['for_each = toset(["x", "y"])', unknownName("each.key")], 'a["x"]', false],
  ])("%s", async ([, lines, label, want]) => {
    expect(await ask("mayHideShift", table("a", ...lines), label)).toBe(want);
  });
});

test.for([
  ["may be outdated if an argument changes in place", 'owner = "o$V"', true],
  ["are current if only its forcing values change", 'owner = "o"', false],
])("the stored values of an old object %s", async ([, owner, want]) => {
  expect(await ask("mayBeOutdated", table("a", forced, owner), "a")).toBe(want);
});
