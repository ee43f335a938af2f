import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { runAltered } from "../testing/altered-provider.js";
import { applied, terraform, tofu } from "../testing/engine-fixture.js";

const source = (value: string) => `
resource "test_object" "a" { value = ${value} }
resource "test_object" "b" {
  name = "b"
  lifecycle { replace_triggered_by = [test_object.a.value.x] }
}`;

describe.each([terraform, tofu])("a change of sensitivity in $name", (dialect) => {
  it.each([
    { before: "{ x = null }", after: "{ x = sensitive(null) }", firesInTerraform: true },
    { before: "{ x = sensitive(1) }", after: "{ x = 1 }", firesInTerraform: true },
    { before: "{ x = 1 }", after: "sensitive({ x = 1 })", firesInTerraform: true },
    { before: "{ x = [1] }", after: "{ x = [sensitive(1)] }", firesInTerraform: true },
    { before: "{ x = sensitive(1) }", after: "sensitive({ x = 1 })", firesInTerraform: false },
    { before: "{ x = 1, y = 1 }", after: "{ x = 1, y = sensitive(1) }", firesInTerraform: false },
  ])("$before to $after", async ({ before, after, firesInTerraform }) => {
    const { state: priorState } = await applied(source(before), { dialect });
    const { log } = await applied(source(after), { dialect, priorState, refresh: false });
    expect(log.includes("destroy b")).toBe(firesInTerraform && dialect === terraform);
  });
});

describe("an edit of the first element of a[1].value", () => {
  const counted = (trigger, version) => `
resource "test_object" "a" {
  count = 2
  value = [count.index == 1 ? ${version} : 0, 0]
}
resource "test_object" "b" {
  count = 2
  name  = "b\${count.index}"
  lifecycle { replace_triggered_by = [${trigger}] }
}`;
  const edited = (trigger, dialect) =>
    runAltered({ before: counted("test_object.a", 1), after: counted(trigger, 2), dialect });

  it.each([
    ["test_object.a", ["b0", "b1"]],
    ["test_object.a[0]", []],
    ["test_object.a[count.index]", ["b1"]],
    ["test_object.a[count.index].value", ["b1"]],
    ["test_object.a[count.index].name", []],
    ["test_object.a[1].value[count.index]", ["b0"]],
    ["test_object.a[1].value[1]", []],
    ["test_object.a[0], test_object.a[1].value[0]", ["b0", "b1"]],
  ])("with the trigger %s replaces %j", async (trigger, want) => {
    const { errors, log } = await edited(trigger, dialects["terraform-1.15"]);
    const destroyed = log.filter((line) => line.startsWith("destroy")).toSorted();
    expect([errors, destroyed]).toEqual([[], want.map((name) => `destroy ${name}`)]);
  });

  it.each([
    ["test_object.a[2]", "terraform", ["no change found for test_object.a[2] in the root module"]],
    ["test_object.a[1].valeu", "terraform-1.15", ["Unsupported attribute"]],
    ["test_object.a[1].valeu", "terraform", []],
  ])("with the trigger %s in %s reports %j", async (trigger, name, want) => {
    expect(new Set((await edited(trigger, dialects[name])).summaries)).toEqual(new Set(want));
  });
});
