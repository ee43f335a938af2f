import { formatAbsResourceInstance } from "@landform/addrs";
import { expect, it } from "vitest";
import { runAltered } from "../testing/altered-provider.js";
import { tofu } from "../testing/engine-fixture.js";

const source = (enabled) => `
variable "passing" {
  ephemeral = true
  default   = true
}
resource "test_object" "source" { name = "source" }
resource "test_object" "a" {
  name = "a"
  lifecycle { enabled = ${enabled} }
}`;
const unknown = 'test_object.new.id != ""';
const withNew = (enabled) => `${source(enabled)}\nresource "test_object" "new" { name = "new" }`;

it.each([
  ["false", "true", ["create a"]],
  ["false", '"true"', ["create a"]],
  ["true", "true", []],
  ["true", "false", ["destroy a"]],
  ["true", '"false"', ["destroy a"]],
  ["true", "nonsensitive(sensitive(false))", ["destroy a"]],
  ["true", 'test_object.source.name == "other"', ["destroy a"]],
])("enabled changes from %s to %s", async (before, after, log) => {
  const outcome = await runAltered({ before: source(before), after: source(after), dialect: tofu });
  expect(outcome).toMatchObject({ log, summaries: [] });
});

it.each([
  ["sensitive(false)", "comes from a sensitive value", { causedBySensitive: true }],
  ["var.passing", "the given value is ephemeral", {}],
  ["null", "the given value is null", {}],
  ['"no"', "must be true or false", {}],
  ["0", "must be true or false", {}],
  ["[]", "must be true or false", {}],
  [unknown, "not known until apply", { causedByUnknown: true }],
])("refuses enabled = %s, and keeps the object", async (enabled, why, extra) => {
  const { errors, log } = await runAltered({ before: source(true), after: withNew(enabled), dialect: tofu });
  expect(errors).toMatchObject([
    { summary: "Invalid enabled argument", detail: expect.stringContaining(why), subject: { start: { line: 9 } } },
  ]);
  expect(errors[0].extra ?? {}).toMatchObject(extra);
  expect(log).toEqual([]);
});

it("reports only the error in the expression", async () => {
  const { summaries } = await runAltered({ after: source('tobool("no")'), dialect: tofu });
  expect(summaries).toEqual(["Invalid function argument"]);
});

it("leaves the creation of an object to a later round if the value is unknown", async () => {
  const { plan, log, summaries } = await runAltered({
    before: source(false),
    after: withNew(unknown),
    dialect: tofu,
    allowDeferral: true,
  });
  expect(plan.deferred.map(({ change }) => formatAbsResourceInstance(change.address))).toEqual(["test_object.a"]);
  expect([log, summaries]).toEqual([["create new"], []]);
});

it("leaves an unchanged object to a later round too, which may delete it", async () => {
  const { plan, log } = await runAltered({
    before: source(true),
    after: withNew(unknown),
    dialect: tofu,
    allowDeferral: true,
  });
  expect(plan.deferred.map(({ change }) => formatAbsResourceInstance(change.address))).toEqual(["test_object.a"]);
  expect(log).toEqual(["create new"]);
});
