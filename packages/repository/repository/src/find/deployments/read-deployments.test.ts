import path from "node:path";
import { asBool, asMap, asString } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate } from "@landform/hcl";
import { expect, it } from "vitest";
import { ModuleScanner } from "../module-scanner.js";
import { checkSchema, groupSchema, ruleSchema } from "./deployment-groups.js";
import { deploymentSchema, readDeployments } from "./read-deployments.js";

function read({ deployment = "deployment_group = deployment_group.g", group = "", check = "condition = true" }) {
  const text = `
locals { none = 0 }
deployment "a" {\n${deployment}\n}
deployment_group "g" {\n${group}\n}
deployment_auto_approve "r" {\ncheck {\n${check}\n}\n}`;
  const entry = { name: "main.tfdeploy.hcl", isDirectory: () => false, isSymbolicLink: () => false };
  const scanner = new ModuleScanner({ read: () => Buffer.from(text), list: () => [entry], spell: (file) => file });
  const diags = new DiagnosticList();
  const [found] = readDeployments("shop", path.resolve("shop"), scanner, diags).deployments;
  return { found, errors: diags.items.map(({ detail }) => detail) };
}

const group = "auto_approve_checks = [deployment_auto_approve.r]";
const resultOf = ({ checks: [check] }, part) => evaluate(check[part], check.scope, new DiagnosticList());

/** For each argument, files that set it, and how its effect shows. */
const effects = {
  inputs: [{ deployment: "inputs = { x = 1 }" }, ({ inputs }) => inputs.has("x")],
  destroy: [{ deployment: "destroy = true" }, ({ destroys }) => destroys],
  import: [{ deployment: "import = true" }, ({ problems }) => problems.length === 1],
  deployment_group: [{ group }, ({ checks }) => checks.length === 1],
  auto_approve_checks: [{ group }, ({ checks }) => checks[0].rule === "deployment_auto_approve.r"],
  eager_plan: [{ group: 'eager_plan = "off"' }, ({ manualStart }) => manualStart !== undefined],
  failure_tolerance: [
    { group: "failure_tolerance = local.none" },
    ({ failureTolerance }) => failureTolerance.limit === 0,
  ],
  check: [{ group, check: "condition = true\n}\ncheck {\ncondition = true" }, ({ checks }) => checks.length === 2],
  condition: [{ group, check: "condition = local.none == 0" }, (found) => asBool(resultOf(found, "condition"))],
  reason: [
    { group, check: 'condition = true\nreason = "Why"' },
    (found) => asString(resultOf(found, "reason")) === "Why",
  ],
};

const names = [deploymentSchema, groupSchema, ruleSchema, checkSchema].flatMap(({ attributes, blocks }) => [
  ...attributes.map(({ name }) => name),
  ...blocks.map(({ type }) => type),
]);

it.each(names)("%s has an effect", (name) => {
  expect(effects, "Honor or refuse each argument of a schema, and list it here").toHaveProperty(name);
  const [files, hasEffect] = effects[name];
  const { found, errors } = read(files);
  expect([errors, hasEffect(found)]).toEqual([[], true]);
});

it.each(['eager_plan = "on"', "eager_plan = null", "failure_tolerance = null"])("%s is the default", (group) => {
  const { found, errors } = read({ group });
  expect([errors, found.manualStart, found.failureTolerance]).toEqual([[], undefined, undefined]);
});

it.each([
  [{ group: "eager_plan = false" }, '"eager_plan" must be "on" or "off".'],
  [{ group: "failure_tolerance = -1" }, '"failure_tolerance" must be a whole number'],
  [{ group: "failure_tolerance = 0.5" }, '"failure_tolerance" must be a whole number'],
  [{ group: "failure_tolerance = []" }, '"failure_tolerance" must be a whole number'],
  [{ deployment: 'deployment_group = "g"' }, "must refer to a declared block"],
  [{ deployment: 'deployment_group = "deployment.a"' }, "must refer to a declared block"],
  [{ deployment: "deployment_group = [deployment_group.g, deployment_group.g]" }, "only one group"],
])("refuses %j", (files, want) => {
  expect(read(files).errors).toEqual([expect.stringContaining(want)]);
});

it("accepts a group in quotes, and a deployment in a check", () => {
  const { found } = read({
    deployment: 'deployment_group = "deployment_group.g"',
    group,
    check: "condition = deployment.a",
  });
  expect(asString(asMap(resultOf(found, "condition")).get("deployment_name"))).toBe("a");
});
