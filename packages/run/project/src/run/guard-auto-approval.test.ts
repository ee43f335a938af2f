import { boolValue, withMarks } from "@landform/cty";
import { parseExpression } from "@landform/hcl";
import { emptyState } from "@landform/state";
import { expect, it } from "vitest";
import { placeOf } from "../../../../../tests/support/journal-notation.js";
import { guardAutoApproval } from "./guard-auto-approval.js";

const expression = (text) => parseExpression(text, "main.tfdeploy.hcl").value;
const variables = new Map([
  ["yes", boolValue(true)],
  ["secret", withMarks(boolValue(true), new Set(["sensitive"]))],
]);

function change(action, text, { from = text, importing } = {}) {
  return { ...placeOf(text), previousAddress: placeOf(from).address, change: { action, importing } };
}

const changes = [
  change("create", "module.web.a.one"),
  change("delete-then-create", "module.web.a.two"),
  change("update", 'module.db["eu"].module.inner.a.one'),
  change("forget", 'module.db["us"].a.one'),
  change("no-op", "a.imported", { importing: { id: "7" } }),
  change("no-op", "a.new", { from: "a.old" }),
  change("delete", "module.web.data.a.read"),
];

/** Each check is a condition, or a condition and a reason. */
function guard(checks, { scope = { variables }, manualStart, ...plan } = {}) {
  const decoded = checks.map(([condition, reason]) => ({
    rule: "deployment_auto_approve.safe",
    condition: expression(condition),
    reason: reason && expression(reason),
    scope,
    conceal: (error) => error,
  }));
  const root = { module: { moduleCalls: new Map(["web", "db", "idle"].map((name) => [name, {}])) } };
  const empty = {
    invocations: [],
    targets: [],
    outputChanges: [],
    priorState: emptyState,
    previousRunState: emptyState,
  };
  const project = { root, deployment: { name: "prod", checks: decoded, manualStart } };
  return guardAutoApproval({ project, plan: { mode: "normal", changes, ...empty, ...plan } }, [
    { severity: "warning", summary: "Deprecated", detail: "Use another." },
  ]);
}

const counts = (given) => {
  const all = { add: 0, change: 0, remove: 0, forget: 0, import: 0, move: 0, total: 0, ...given };
  return JSON.stringify(all);
};
const ofComponent = (name) => `context.plan.component_changes[${JSON.stringify(`component.${name}`)}]`;

it.each([
  "yes",
  "[for each in context.errors : each] == []",
  '[for each in context.warnings : "${each.summary}: ${each.detail}"] == ["Deprecated: Use another."]',
  'context.operation == "plan" && context.success && context.plan.applyable',
  'context.plan.mode == "normal" && context.plan.deployment.deployment_name == "prod"',
  `context.plan.changes == ${counts({ add: 2, change: 1, remove: 1, forget: 1, import: 1, move: 1, total: 7 })}`,
  `${ofComponent("web")} == ${counts({ add: 2, remove: 1, total: 3 })}`,
  `${ofComponent("db")} == ${counts({ change: 1, forget: 1, total: 2 })}`,
  `${ofComponent('db["eu"]')} == ${counts({ change: 1, total: 1 })}`,
  `${ofComponent("idle")} == ${counts({})}`,
])("approves a plan by %s", async (condition) => {
  expect(await guard([[condition]])).toEqual([]);
});

const fails = "This plan fails a check of deployment_auto_approve.safe.";
const invalid = "A condition of deployment_auto_approve.safe cannot be evaluated here, so it counts as failed.";

it.each([
  [["context.plan.changes.remove == 0"], fails],
  [["false", '"It removes ${context.plan.changes.remove}."'], `${fails} It removes 1.`],
  [["false", "7"], fails],
  [["false", '"${secret}!"'], fails],
  [["context.plan.replans == 0"], invalid],
  [['"true"'], invalid],
  [["null"], invalid],
  [["true ? null : false"], invalid],
  [["secret"], invalid],
])("asks for a review after the check %j", async (check, cause) => {
  const diagnostics = await guard([["true"], check]);
  expect(diagnostics.map(({ severity, summary, detail }) => [severity, summary, detail.split("\n")[0]])).toEqual([
    ["error", "Plan needs a review", cause],
  ]);
});

it.each([
  [["context.plan.replans == 0"], /^Unsupported attribute: .*"replans"/],
  [["false", "context.cost"], /^Unsupported attribute: .*"cost"/],
  [["secret"], /^Invalid condition: It must be true or false/],
])("shows why the check %j cannot be evaluated", async (check, want) => {
  const [{ detail }] = await guard([check]);
  expect(detail.split("\n\n")[1]).toMatch(want);
});

it('refuses a plan with changes if the group has eager_plan = "off"', async () => {
  const manualStart = expression("off").range;
  expect(await guard([["true"]], { manualStart })).toMatchObject([{ summary: "Deployment needs a manual start" }]);
  expect(await guard([], { manualStart, changes: [] })).toEqual([]);
});

it("evaluates a check in a file without local values", async () => {
  expect(await guard([["context.success"]], { scope: {} })).toEqual([]);
});

it("has nothing to refuse without changes, without checks, or outside a Stack", async () => {
  expect(await guard([["false"]], { changes: [] })).toEqual([]);
  expect(await guard([])).toEqual([]);
  expect(await guardAutoApproval({ project: {} }, [])).toEqual([]);
});
