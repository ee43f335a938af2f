import { DiagnosticList } from "@landform/diagnostics";
import { dialectNamed } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { evaluated, expressionOf, scope } from "../../../../../tests/support/scripted-instance.js";
import { LiveModule } from "../evaluate/live-module.js";
import { isTriggered } from "./replace-triggers.js";

const change = (action, before, after) => ({ change: { action, before: evaluated(before), after: evaluated(after) } });

/** Whether the triggers fire, then the errors. `changes` are those of `test_a.a`, by key. */
function fired(triggers, changes, dialect = "terraform", address = []) {
  const diags = new DiagnosticList();
  const results = { changesOf: ({ resource }) => new Map(resource.name === "a" ? changes : []) };
  const module = new LiveModule({ path: address.map(({ name }) => name) }, address);
  const context = { results, dialect: dialectNamed(dialect) };
  const fires = isTriggered(triggers.split(", ").map(expressionOf), module, scope, context, diags);
  return [fires, ...diags.items.map(({ summary }) => summary)];
}

it.each([
  ["update", true, true],
  ["delete-then-create", true, true],
  ["create-then-forget", true, true],
  ["create", false, true],
  ["no-op", false, false],
  ["delete", false, false],
])("the action %s fires in Terraform: %s, and in OpenTofu: %s", (action, inTerraform, inTofu) => {
  const changes = [[undefined, change(action, "{ x = 1 }", "{ x = 1 }")]];
  const results = ["terraform", "tofu"].map((dialect) => fired("test_a.a", changes, dialect));
  expect(results).toEqual([[inTerraform], [inTofu]]);
});

it.each([
  ["{ x = 1 }", "{ x = 2 }", true, true],
  ["{ x = 1, y = 1 }", "{ x = 1, y = 2 }", false, false],
  ["{ x = 1 }", "{ x = sensitive(1) }", true, false],
  ["{ x = sensitive(1) }", "{ x = sensitive(1) }", false, false],
  ["{ x = var.unknown }", "{ x = var.unknown }", true, true],
  ["{}", "{ x = 1 }", true, true],
  ["{ x = 1 }", "{}", true, true],
  ["{}", "{}", false, false],
])("x, from %s to %s, fires in Terraform: %s, and in OpenTofu: %s", (before, after, inTerraform, inTofu) => {
  const changes = [[undefined, change("update", before, after)]];
  const results = ["terraform", "tofu"].map((dialect) => fired("test_a.a.x", changes, dialect));
  expect(results).toEqual([[inTerraform], [inTofu]]);
});

describe("where only a[1].disks[1] changes, and count.index is 1", () => {
  const changes = () => [
    [0, change("no-op", "{ name = 1, disks = [1, 1] }", "{ name = 1, disks = [1, 1] }")],
    [1, change("update", "{ name = 1, disks = [1, 1] }", "{ name = 1, disks = [1, 2] }")],
  ];

  it.each([
    ["test_a.a", true],
    ["test_a.a[0]", false],
    ["test_a.a[0], test_a.a[1]", true],
    ["test_a.a[count.index]", true],
    ["test_a.a[count.index].name", false],
    ["test_a.a[count.index].disks", true],
    ["test_a.a[1].disks[0]", false],
    ["test_a.a[1].disks[count.index]", true],
    ["test_a.a[var.unknown]", false],
    ["test_a.a[var.unknown].disks", false],
    ["test_a.a[var.unknown].disks[count.index]", false],
  ])("%s fires: %s", (triggers, want) => {
    expect(fired(triggers, changes(), "terraform-1.15")).toEqual([want]);
  });

  it.each([
    ["test_a.a[2]", "no change found for test_a.a[2] in the root module"],
    ["test_a.b", "no change found for test_a.b in the root module"],
    ["var.plain", "no change found for var.plain in the root module"],
    ["[test_a.a]", "Invalid replace_triggered_by expression"],
    ["test_a.a[1].nmae", "Unsupported attribute"],
  ])("%s is reported: %s", (triggers, summary) => {
    expect(fired(triggers, changes(), "terraform-1.15")).toEqual([false, summary]);
  });

  it.each([
    ["test_a.a[1].nmae", "terraform-1.14"],
    ["test_a.a[0].nmae", "terraform-1.15"],
    ['test_a.a[1]["nmae"]', "terraform-1.15"],
  ])("%s is not checked in %s", (triggers, dialect) => {
    expect(fired(triggers, changes(), dialect)).toEqual([false]);
  });

  it("names the module instance that has no such change", () => {
    expect(fired("test_a.b", changes(), "terraform", [{ name: "m", key: 1 }])).toEqual([
      false,
      "no change found for test_a.b in module.m[1]",
    ]);
  });
});
