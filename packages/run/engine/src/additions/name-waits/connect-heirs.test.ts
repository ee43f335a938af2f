import { expect, test } from "vitest";
import { block, edit, later, site } from "../../testing/service-fixture.js";

const old = (...lines) => block("old", "count = 2 - $V", ...lines);
const heir = (...lines) => block("heir", "count = $V - 1", ...lines);
const inA = ['name = "app"', 'parent = "a"'];
const aliases = (first, second) =>
  `provider "svc" {\n${first}\n}\nprovider "svc" {\nalias = "other"\n${second}\n}\n` +
  old(...inA) +
  heir(...inA, "provider = svc.other");
const role = (account, name) => `role_arn = "arn:aws:iam::${account}:role/${name}"`;
const firstRound = { request: { allowDeferral: true } };
const laterRound = { request: { allowDeferral: true, followsRound: true } };

test.for([
  ["its namesake", true, old(...inA) + heir(...inA, 'size = "large"')],
  ["an object that is renamed", true, block("old", 'name = "n$V"') + heir('name = "n1"')],
  ["a namesake whose scope it may have", true, site + old(...inA) + heir('name = "app"', `parent = ${later("a")}`)],
  ["a namesake in another scope", false, old(...inA) + heir('name = "app"', 'parent = "b"')],
  [
    "a namesake outside its new parent",
    false,
    old(...inA) + block("p", "count = $V - 1") + heir('name = "app"', "parent = svc_item.p[0].id"),
  ],
  ["a namesake whose owner has its name", true, old(...inA, 'member = "app"') + heir(...inA, 'member = "b"')],
  ["a namesake whose owner has its parent's name", true, old(...inA, 'member = "a"') + heir(...inA, 'member = "b"')],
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
  ["its namesake in an exact apply", false, old(...inA) + heir(...inA), { exact: true }],
  ["a nameless object in a first round", false, old() + heir(), firstRound],
  ["a nameless object in a later round", true, old() + heir(), laterRound],
  ["another name in a later round", false, old(...inA) + heir('name = "web"'), laterRound],
])("whether a creation waits for %s: %s", async ([, waits, source, options]) => {
  const { calls } = await edit(source, { ...options, failing: ["destroy old", "update old"] });
  expect(calls.includes("create heir")).toBe(!waits);
});
