import { expect, test } from "vitest";
import { block, edit, later, site } from "../../testing/service-fixture.js";

const old = (...lines) => block("old", "count = 2 - $V", ...lines);
const heir = (...lines) => block("heir", "count = $V - 1", ...lines);
const inA = ['name = "app"', 'parent = "a"'];
const far = 'provider "svc" { alias = "far" }';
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
  ["a namesake of another provider", false, far + old(...inA) + heir(...inA, "provider = svc.far")],
  ["its namesake in an exact apply", false, old(...inA) + heir(...inA), { exact: true }],
  ["a nameless object in a first round", false, old() + heir(), firstRound],
  ["a nameless object in a later round", true, old() + heir(), laterRound],
  ["another name in a later round", false, old(...inA) + heir('name = "web"'), laterRound],
])("whether a creation waits for %s: %s", async ([, waits, source, options]) => {
  const { calls } = await edit(source, { ...options, failing: ["destroy old", "update old"] });
  expect(calls.includes("create heir")).toBe(!waits);
});
