import type { Diagnostic } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { applied, contextFor, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { plan } from "./plan.js";
import { validate } from "./validate.js";

const main = `
variable "size" { default = 2 }
variable "siblings" { default = ["test_object.disk"] }
resource "test_object" "node" { count = 3 }
resource "test_object" "disk" { count = 3 }`;

const rule = (body: string, label = "test_object.node") => `lifecycle "${label}" {\n${body}\n}`;
const withSiblings = (list: string) => rule(`rollout = 1\nrollout_with = ${list}`);
const problems = (diagnostics: readonly Diagnostic[]) =>
  diagnostics.map(({ severity, detail }) => `${severity}: ${detail}`).join("\n");

it.each([
  ["rollout = 1", { size: 1, with: [] }],
  ['rollout = "3"\nrollout_with = []', { size: 3, with: [] }],
  ["rollout = var.size\nrollout_with = var.siblings", { size: 2, with: ["test_object.disk"] }],
  ['rollout = 1\nrollout_with = [var.siblings[0], "*.disk[*]"]', { size: 1, with: ["test_object.disk", "*.disk[*]"] }],
])("evaluates %s", async (body, want) => {
  const context = await contextFor({ "main.tf": main, "landform.hcl": rule(body) }, new TestCloud());
  const { value, diagnostics } = await plan(context, planRequest);
  const rollout = value?.lifecycleRules?.[0]?.rollout;
  expect([...diagnostics, ...(await validate(context)).diagnostics]).toEqual([]);
  expect({ size: rollout?.size, with: rollout?.with.map(({ text }) => text) }).toEqual(want);
});

it.each([
  ...["0", "-1", "1.5", "null", "true", '"25%"', "[1]", "1e30"].map((size) => [
    rule(`rollout = ${size}`),
    "whole number",
  ]),
  ...['"test_object.disk"', "[test_object.disk]", "null", "[null]", "[1]", '[["a.b"]]', "{}"].map((list) => [
    withSiblings(list),
    "list of addresses in quotes",
  ]),
  [withSiblings("tolist(null)"), "list of addresses in quotes"],
  [withSiblings("[tostring(null)]"), "list of addresses in quotes"],
  [withSiblings('["test_object"]'), '"test_object" is not valid'],
  [withSiblings('["module.m.data.http.health"]'), "matches no resource or data source"],
  [rule("rollout = 1", "data.http.health"), "is a data source"],
])("plan and validate refuse %s", async (rules, want) => {
  const context = await contextFor({ "main.tf": main, "landform.hcl": rules }, new TestCloud());
  for (const { diagnostics } of [await plan(context, planRequest), await validate(context)])
    expect(problems(diagnostics)).toMatch(new RegExp(`^error: .*${want}.*$`));
});

it.each([
  [rule("rollout = 1", "test_object.nodes"), 'Did you mean "test_object.node"?'],
  [withSiblings('["test_object.disc"]'), 'Did you mean "test_object.disk"?'],
  [withSiblings('["test_object.disk[7]"]'), "matches no resource"],
])("a plan refuses %s, and a destroy does not", async (rules, want) => {
  const context = await contextFor({ "main.tf": main, "landform.hcl": rules }, new TestCloud());
  const { value, diagnostics } = await plan(context, planRequest);
  expect(problems(diagnostics)).toContain(want);
  expect(value?.errored).toBe(true);
  expect((await plan(context, { ...planRequest, mode: "destroy" })).value?.errored).toBe(false);
});

it.each([
  ["a deleted sibling", main.replace(/.*"disk".*/, ""), withSiblings('["test_object.disk"]'), /^$/],
  ["deleted members", main.replace(/.*"node".*/, ""), rule("rollout = 1"), /^$/],
  ["deleted members and their check", main.replace(/.*"node".*/, ""), withSiblings('["data.test_data.health"]'), /^$/],
  [
    "an earlier address",
    `${main.replace('"node"', '"server"')}\nmoved {\nfrom = test_object.node\nto = test_object.server\n}`,
    rule("rollout = 1"),
    /^error: test_object.node matches no managed resource/,
  ],
])("a rollout that names %s", async (_, edited, rules, want) => {
  const cloud = new TestCloud();
  const { state } = await applied({ "main.tf": main }, { cloud });
  const context = await contextFor({ "main.tf": edited, "landform.hcl": rules }, cloud);
  expect(problems((await plan(context, { ...planRequest, priorState: state })).diagnostics)).toMatch(want);
  expect(problems((await validate(context)).diagnostics)).toMatch(/^warning: .*$/);
});
