import { describe, expect, it } from "vitest";
import { plan } from "../../operations/plan.js";
import { contextFor, planRequest } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";
import { CheckResults } from "./check-results.js";

describe("CheckResults", () => {
  const block = { objectKind: "resource", configAddress: "a" } as const;
  const object = (address: string, status: string, ...failureMessages: string[]) => ({
    address,
    status,
    failureMessages,
  });

  it("lists blocks by address, as unknown until their objects are known", () => {
    const checks = new CheckResults();
    checks.declare("var", "var.v");
    checks.expect({ ...block, addresses: [] });
    checks.declare("output", "output.o");
    expect(checks.results()).toEqual([
      { ...block, status: "pass", objects: [] },
      { objectKind: "output", configAddress: "output.o", status: "unknown", objects: undefined },
      { objectKind: "var", configAddress: "var.v", status: "unknown", objects: undefined },
    ]);
  });

  it("lists objects by address, as unknown until they are evaluated", () => {
    const checks = new CheckResults();
    checks.expect({ ...block, addresses: ["a[2]", "a[1]"] });
    checks.expect({ ...block, addresses: ["a[0]"] });
    checks.add({ ...block, result: object("a[1]", "pass") });
    checks.add({ ...block, result: object("a[3]", "pass") });
    const objects = [
      object("a[0]", "unknown"),
      object("a[1]", "pass"),
      object("a[2]", "unknown"),
      object("a[3]", "pass"),
    ];
    expect(checks.results()).toEqual([{ ...block, status: "unknown", objects }]);
  });

  it("lists the objects of a block of which none was evaluated", () => {
    const checks = new CheckResults();
    checks.expect({ ...block, addresses: ["a"] });
    expect(checks.results()).toEqual([{ ...block, status: "unknown", objects: [object("a", "unknown")] }]);
  });

  it.each([
    { before: object("a", "pass"), after: undefined, want: object("a", "unknown") },
    { before: object("a", "fail", "1"), after: undefined, want: object("a", "fail", "1") },
    { before: object("a", "pass"), after: object("a", "pass"), want: object("a", "pass") },
    { before: object("a", "unknown"), after: object("a", "pass"), want: object("a", "unknown") },
    { before: object("a", "pass"), after: object("a", "error"), want: object("a", "error") },
    { before: object("a", "fail", "1"), after: object("a", "fail", "2"), want: object("a", "fail", "1", "2") },
  ])("preconditions $before.status and postconditions $after.status give $want.status", ({ before, after, want }) => {
    const checks = new CheckResults();
    checks.add({ ...block, result: before, awaitsObject: true });
    if (after !== undefined) checks.add({ ...block, result: after });
    expect(checks.results()).toEqual([{ ...block, status: want.status, objects: [want] }]);
  });

  it.each([
    ["pass", false],
    ["unknown", false],
    ["fail", true],
    ["error", true],
  ])("an object with the status %s has failed: %s", (status, want) => {
    const checks = new CheckResults();
    checks.add({ ...block, result: object("a[0]", status) });
    expect(checks.hasFailed("a", "a[0]")).toBe(want);
    expect(checks.hasFailed("a", "a[1]")).toBe(false);
    expect(checks.hasFailed("b", "b")).toBe(false);
  });
});

const checked = (name: string, count: string, condition: string) => `
  resource "test_object" "${name}" {
    count = ${count}
    name  = "${name}"
    lifecycle {
      postcondition {
        condition     = ${condition}
        error_message = "No."
      }
    }
  }
`;

describe("results of conditions", () => {
  it.each([
    { name: "nothing to check", config: checked("a", "0", "self.id != null"), want: "test_object.a pass:" },
    {
      name: "known when planning",
      config: checked("a", "1", 'self.name == "a"'),
      want: "test_object.a pass: test_object.a[0] pass",
    },
    {
      name: "known after apply",
      config: checked("a", "2", 'self.id == "a"'),
      want: "test_object.a unknown: test_object.a[0] unknown, test_object.a[1] unknown",
    },
    {
      name: "never evaluated, as what is before it fails",
      config: `${checked("a", "1", 'self.name == "b"')}${checked("b", "length(test_object.a)", "test_object.a[0].name == self.name")}`,
      want: "test_object.a fail: test_object.a[0] fail\ntest_object.b unknown",
    },
    {
      name: "not expanded, as what its arguments need fails",
      config: `${checked("a", "1", 'self.name == "b"')}${checked("b", "2", "self.name == test_object.a[0].name")}`,
      want: "test_object.a fail: test_object.a[0] fail\ntest_object.b unknown",
    },
    {
      name: "only in part, as there is no object",
      config: `variable "word" {
        default = "x"
      }
      resource "test_object" "a" {
        name = tonumber(var.word)
        lifecycle {
          precondition {
            condition     = var.word != ""
            error_message = "No."
          }
          postcondition {
            condition     = self.name != ""
            error_message = "No."
          }
        }
      }`,
      want: "test_object.a unknown: test_object.a unknown",
    },
  ])("$name", async ({ config, want }) => {
    const context = await contextFor({ "main.tf": config }, new TestCloud());
    const { value } = await plan(context, planRequest);
    const lines = value?.checkResults.map(({ configAddress, status, objects }) => {
      const found = objects?.map((object) => `${object.address} ${object.status}`).join(", ");
      return `${configAddress} ${status}${found === undefined ? "" : `: ${found}`.trimEnd()}`;
    });
    expect(lines?.join("\n") ?? "none").toBe(want);
  });

  it("are all unknown when everything goes away", async () => {
    const context = await contextFor({ "main.tf": checked("a", "1", "self.id != null") }, new TestCloud());
    const { value } = await plan(context, { ...planRequest, mode: "destroy" });
    expect(value?.checkResults).toEqual([
      { objectKind: "resource", configAddress: "test_object.a", status: "unknown", objects: undefined },
    ]);
  });
});
