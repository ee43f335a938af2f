import { parseAbsResourceInstance } from "@landform/addrs";
import { impliedValueFromJson } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { openProject } from "@landform/project";
import { expect, it } from "vitest";
import { rootsDirectory } from "../testdata/roots-directory.js";
import { checkSharedObjects } from "./shared-objects.js";

const earlierWarning = { severity: "warning", summary: "Deprecated argument", detail: "" };
const policyResult = { severity: "warning", summary: "Advisory policy failed", detail: "" };
const refusal = { severity: "error", summary: "Object is still declared at another address" };
const warning = { severity: "warning", summary: "Two addresses hold one object" };
const former = { commit: "0a1b2c3" };

/** Check the plans of roots that all hold one topic. Each has an address for each of its `actions`, or else no plan. */
async function check(...roots) {
  const { directory } = rootsDirectory({ "main.tf": "" });
  const { value: project } = await openProject({ directory, dialect: dialects.tofu, env: {} });
  const provider = { module: [], provider: { type: "aws" } };
  const topic = impliedValueFromJson('{ "arn": "arn:aws:sns:north:1:alerts" }');
  const changeOf = (action, index) => {
    const address = parseAbsResourceInstance(`aws_topic.t[${index}]`);
    return { address, previousAddress: address, provider, change: { action, before: topic, after: topic } };
  };
  const given = roots.map(({ actions, ...root }) => {
    if (actions === undefined) return { status: "failed", findings: [], ...root };
    const plan = { mode: "normal", changes: actions.map(changeOf), deferred: [], targets: [], excludes: [] };
    return { status: "planned", paused: "run", findings: [], shown: { project, plan }, ...root };
  });
  const reported = {};
  const checked = checkSharedObjects(given, { report: (name, found) => Object.assign(reported, { [name]: found }) });
  return { given, checked, reported };
}

it("fails a root that would destroy what another root keeps, so that it cannot be applied", async () => {
  const { given, checked, reported } = await check(
    { name: "broken" },
    { name: "a", actions: ["delete"], warnings: [earlierWarning], findings: [policyResult] },
    { name: "b", actions: ["no-op"] },
  );
  expect(checked).toMatchObject([
    { name: "broken" },
    { name: "a", status: "failed", paused: undefined, warnings: [earlierWarning], findings: [policyResult, refusal] },
    { name: "b" },
  ]);
  expect(checked[2]).toEqual(given[2]);
  expect(Object.entries(reported)).toMatchObject([["a", [refusal]]]);
  expect(reported.a[0].note).toBeUndefined();
});

it("warns a root that changes what another root keeps, and lets it be applied", async () => {
  const { checked, reported } = await check({ name: "a", actions: ["no-op"] }, { name: "b", actions: ["update"] });
  expect(checked[1]).toMatchObject({ status: "planned", paused: "run", warnings: [warning], findings: [] });
  expect(Object.entries(reported)).toMatchObject([["b", [warning]]]);
});

it.each([
  ["a refusal", "delete", expect.stringContaining("set destroy = false in its removed block")],
  ["no warning", "update", undefined],
])("adds the advice for a removed root to %s", async (_, action, note) => {
  const { reported } = await check({ name: "a", actions: [action], former }, { name: "b", actions: ["no-op"] });
  expect(reported.a.map((each) => each.note)).toEqual([note]);
});

it.each([
  ["no root has a plan", [{ name: "a" }, { name: "b" }]],
  [
    "the only plan has both addresses, and so has reported them",
    [{ name: "a", actions: ["delete", "no-op"] }, { name: "b" }],
  ],
  [
    "both roots destroy the object",
    [
      { name: "a", actions: ["delete"] },
      { name: "b", actions: ["delete"] },
    ],
  ],
])("changes nothing if %s", async (_, roots) => {
  const { given, checked, reported } = await check(...roots);
  expect([checked, reported]).toEqual([given, {}]);
});
