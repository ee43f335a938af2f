import { dynamicNull } from "@landform/cty";
import { emptyState } from "@landform/state";
import { expect, it } from "vitest";
import { contextFor, planned } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { importObject } from "./import.js";

const address = { module: [], resource: { mode: "managed", type: "test_object", name: "a" }, key: undefined } as const;
const target = 'resource "test_object" "a" {}\n';

it.each([
  { source: 'resource "test_object" "a" { unfinished = var.later }', errors: [] },
  { source: `${target}resource "test_object" "b" { name = test_object.later.id }`, errors: [] },
  { source: `${target}data "test_data" "d" {}`, errors: ["Missing required argument"] },
  { source: `${target}locals { a = local.later }`, errors: ["Reference to undeclared local value"] },
  { source: `${target}provider "test" { region = timestamp() }`, errors: ["Invalid provider configuration"] },
])("import checks only what it evaluates: $source", async ({ source, errors }) => {
  const cloud = new TestCloud();
  cloud.objects.set("x", { name: "a", value: dynamicNull });
  const context = await contextFor({ "main.tf": source }, cloud);
  const { state, diagnostics } = await importObject(context, {
    state: emptyState,
    variables: new Map(),
    address,
    id: "x",
  });
  expect(diagnostics.map(({ summary }) => summary)).toEqual(errors);
  expect([...state.resources.keys()]).toEqual(errors.length === 0 ? ["test_object.a"] : []);
});

it("hides an imported value whose argument is sensitive but ignored", async () => {
  const cloud = new TestCloud();
  cloud.objects.set("x", { name: "secret", value: dynamicNull });
  const source = `import {
  to = test_object.a
  id = "x"
}
resource "test_object" "a" {
  name = sensitive("other")
  lifecycle { ignore_changes = [name] }
}
resource "test_object" "b" { name = test_object.a.name }`;
  expect(await planned(source, { cloud })).toContain("name = (sensitive)");
});
