import { dynamic } from "@landform/cty";
import { expect, it } from "vitest";
import { placeOf } from "../../../../../../tests/support/journal-notation.js";
import { LiveModule } from "../../evaluate/live-module.js";
import { LiveModules } from "../../evaluate/live-modules.js";
import { LiveResource } from "../../evaluate/live-resource.js";
import { formatUnexpanded, isUnexpanded, mayBeCalled, unexpandedIn } from "./unexpanded.js";

const unknown = { kind: "unknown", by: "count" };
const two = { kind: "count", count: 2 };

/** Each module has the calls and resources `two` and `unknown`, named after their counts. Calls go two levels deep. */
function expand(module) {
  for (const [name, repetition] of Object.entries({ two, unknown })) {
    module.setResource(`test_a.${name}`, new LiveResource(repetition, dynamic));
    if (module.address.length < 2) module.expandCall(name, module.node, repetition).instances.forEach(expand);
  }
}

const modules = new LiveModules({});
expand(modules.root);

it.each([
  ["test_a.two[1]", false, "test_a.two[1]"],
  ["test_a.unknown", false, "test_a.unknown[*]"],
  ["test_a.undeclared[3]", false, "test_a.undeclared[3]"],
  ["module.two[1].test_a.two[0]", false, "module.two[1].test_a.two[0]"],
  ["module.two[1].module.two[0].test_a.unknown", false, "module.two[1].module.two[0].test_a.unknown[*]"],
  ["module.unknown.test_a.two[0]", true, "module.unknown[*].test_a.two[0]"],
  ["module.unknown.module.two[1].test_a.two[0]", true, "module.unknown[*].module.two[1].test_a.two[0]"],
  ["module.two[0].module.unknown.test_a.two[0]", true, "module.two[0].module.unknown[*].test_a.two[0]"],
])("%s is in an unexpanded module: %s, and is written %s", (text, want, written) => {
  const { address } = placeOf(text);
  const module = modules.at(address.module);
  expect([isUnexpanded(module), formatUnexpanded(module, address)]).toEqual([want, written]);
});

it("takes a module whose call is not recorded as expanded", () => {
  const { address } = placeOf("module.other[1].test_a.a");
  const module = new LiveModule({}, address.module, modules.root);
  expect([isUnexpanded(module), formatUnexpanded(module, address)]).toEqual([false, "module.other[1].test_a.a"]);
});

it.each([
  ["module.unknown[7]", true],
  ["module.unknown[7].module.gone", true],
  ["module.two[1].module.unknown[7]", true],
  ["module.two[7]", false],
  ["module.two[7].module.unknown[0]", false],
  ["module.gone.module.unknown[0]", false],
])("%s may turn out to be called: %s", (text, want) => {
  expect(mayBeCalled(placeOf(`${text}.test_a.a`).address.module, modules)).toBe(want);
});

it("finds each call and block that a plan leaves unexpanded", () => {
  const deferred = ["test_a.a[0]", "module.m[*].test_a.b[*]", "module.m[*].test_a.c"].map((address) => ({ address }));
  expect(unexpandedIn(deferred)).toEqual(new Set(["module.m", "module.m[*].test_a.b"]));
});
