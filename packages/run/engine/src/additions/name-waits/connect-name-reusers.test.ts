import { expect, test } from "vitest";
import { block, edit, later, site } from "../../testing/service-fixture.js";
import { component, deployment, object, removed } from "../../testing/stack-fixture.js";

const old = (...lines) => block("old", "count = 2 - $V", ...lines);
const reuser = (...lines) => block("reuser", "count = $V - 1", ...lines);
const inA = ['name = "app"', 'parent = "a"'];
const aliases = (first, second) =>
  `provider "svc" {\n${first}\n}\nprovider "svc" {\nalias = "other"\n${second}\n}\n` +
  old(...inA) +
  reuser(...inA, "provider = svc.other");
const role = (account, name) => `role_arn = "arn:aws:iam::${account}:role/${name}"`;
const replaced = block("old", 'fixed = "v$V"');
const firstRound = { request: { allowDeferral: true } };
const laterRound = { request: { allowDeferral: true, followsRound: true } };

test.for([
  ["its namesake", true, old(...inA) + reuser(...inA, 'size = "large"')],
  ["an object that is renamed", true, block("old", 'name = "n$V"') + reuser('name = "n1"')],
  ["a namesake whose scope it may have", true, site + old(...inA) + reuser('name = "app"', `parent = ${later("a")}`)],
  ["a namesake in another scope", false, old(...inA) + reuser('name = "app"', 'parent = "b"')],
  [
    "a namesake outside its new parent",
    false,
    old(...inA) + block("p", "count = $V - 1") + reuser('name = "app"', "parent = svc_item.p[0].id"),
  ],
  ["a namesake whose owner has its name", true, old(...inA, 'member = "app"') + reuser(...inA, 'member = "b"')],
  ["a namesake whose owner has its parent's name", true, old(...inA, 'member = "a"') + reuser(...inA, 'member = "b"')],
  ["a namesake of another alias", true, aliases("", "")],
  ["a namesake of another user of the host", true, aliases('host = "a"\nuser = "x"', 'host = "a"\nuser = "y"')],
  ["a namesake on the default host", false, aliases("", 'host = "a"')],
  ["a namesake on a host that may be the default", true, site + aliases("", `host = ${later("b")}`)],
  ["a namesake on a host that is spelt otherwise", true, aliases('host = "localhost"', 'host = "127.0.0.1"')],
  ["a namesake on a host that may be its own", true, site + aliases('host = "a"', `host = ${later("b")}`)],
  ["a namesake of another role in the account", true, aliases(role(1, "x"), role(1, "y"))],
  ["a namesake in another account", false, aliases(role(1, "x"), role(2, "x"))],
  ["a namesake in another region", false, aliases('region = "eu"', 'region = "us"')],
  ["a namesake on another host", false, aliases('host = "a"', 'host = "b"')],
  ["a namesake on a host that an object names", false, block("b") + aliases('host = "a"', "host = svc_item.b.label")],
  ["an update that keeps its name", false, block("old", 'name = "app"', 'member = "m$V"') + reuser('name = "app"')],
  ["a rename whose result is unknown", false, site + block("old", `name = ${later("n$V")}`) + reuser('name = "n1"')],
  [
    "one of two namesakes in different scopes",
    true,
    old(...inA) + block("more", "count = 2 - $V", 'name = "app"') + reuser(...inA),
  ],
  [
    "a namesake whose scope an existing object gives",
    true,
    site + old(...inA) + block("p", "count = $V - 1") + reuser('name = "app"', `parent = ${later("a")}`),
  ],
  [
    "a namesake outside a parent that is partly new",
    false,
    site +
      old(...inA) +
      block("p", "count = $V", "port = $V") +
      reuser('name = "app"', `parent = "\${svc_item.p[$V - 1].id}\${${later("")}}"`),
  ],
  [
    "a namesake that is destroyed last",
    false,
    block("old", 'name = "n$V"', 'fixed = "$V"', "lifecycle { create_before_destroy = true }") + reuser('name = "n1"'),
  ],
  ["a replaced object whose value it takes", false, replaced + reuser('fixed = "v1"')],
  ["the same in a later round", true, replaced + reuser('fixed = "v1"'), laterRound],
  ["a replaced object with another value in a later round", false, replaced + reuser('fixed = "x"'), laterRound],
  ["a named object in a later round, if it has no name", true, old(...inA) + reuser(), laterRound],
  ["its namesake in an exact later round", true, old(...inA) + reuser(...inA), { ...laterRound, exact: true }],
  [
    "a namesake of another type",
    false,
    `${old('name = "reuser"')}resource "test_object" "reuser" {\ncount = $V - 1\nname = "reuser"\n}`,
  ],
  [
    "a renamed object of another list and scope",
    false,
    block("old", "count = 1", 'name = "n$V"', 'parent = "a"') + reuser('name = "n1"', 'parent = "b"'),
  ],
  [
    "a namesake without a scope, beside one with another",
    true,
    block("more", "count = 2 - $V", ...inA) + old('name = "app"') + reuser('name = "app"', 'parent = "b"'),
  ],
  [
    "a renamed object that keeps a forcing value",
    false,
    block("more", 'fixed = "v$V"') + block("old", 'fixed = "x"', 'name = "n$V"') + reuser('fixed = "x"'),
    laterRound,
  ],
  ["its namesake in an exact apply", false, old(...inA) + reuser(...inA), { exact: true }],
  ["a nameless object in a first round", false, old() + reuser(), firstRound],
  ["a nameless object in a later round", true, old() + reuser(), laterRound],
  ["another name in a later round", false, old(...inA) + reuser('name = "web"'), laterRound],
])("whether a creation waits for %s: %s", async ([, waits, source, options]) => {
  const { calls } = await edit(source, { ...options, failing: ["destroy old", "update old"] });
  expect(calls.includes("create reuser")).toBe(!waits);
});

const failing = ["destroy old", "update old"];

test.for([
  ["a rename waits for the deletion of its namesake", false, old('name = "n2"') + block("reuser", 'name = "n$V"')],
  ["an update that keeps its name does not wait", true, old(...inA) + block("reuser", ...inA, "port = $V")],
  ["an update does not wait for a nameless object", true, old() + block("reuser", "port = $V"), laterRound],
  [
    "an update that keeps a forcing value does not wait",
    true,
    replaced + block("reuser", 'fixed = "v1"', "port = $V"),
    laterRound,
  ],
])("%s", async ([, isUpdated, source, options]) => {
  const { calls } = await edit(source, { ...options, failing });
  expect(calls.includes("update reuser")).toBe(isUpdated);
});

test.for([
  ["count = 2", "count.index", false],
  ["count = 3 - $V", "count.index", true],
  ["for_each = { 0 = 0, 1 = 1 }", "each.value", true],
])("names pass between scopes only if a list shifts: %s", async ([repetition, index, isUpdated]) => {
  const lines = [`label = ["reuser", "old"][${index}]`, `name = "n\${${index} + $V}"`, `parent = "p\${${index}}"`];
  const { calls } = await edit(block("list", repetition, ...lines), { failing });
  expect(calls.includes("update reuser")).toBe(isUpdated);
});

test("a guess in a later round makes nothing wait for a removed instance of a Stack", async () => {
  const { run, cloud } = deployment();
  const modules = { old: object("old"), app: 'resource "test_object" "x" {}' };
  await run(component("old"), modules);
  cloud.failing.add("destroy old");
  const [calls] = await run(removed("old") + component("app"), modules, { followsRound: true });
  expect(calls.split(", ").sort()).toEqual(["create null", "destroy old"]);
});
