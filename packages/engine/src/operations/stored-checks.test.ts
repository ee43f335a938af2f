import { expect, it } from "vitest";
import { applied } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";

it("stores the failure of a check whose data source a refresh-only plan could not read", async () => {
  const config = `check "c" {
  data "test_data" "d" { name = "d" }
  assert {
    condition     = data.test_data.d.result != ""
    error_message = "Empty."
  }
}`;
  const cloud = new TestCloud();
  const { state: priorState } = await applied(config, { cloud });
  cloud.failing.add("read d");
  const { state } = await applied(config, { cloud, priorState, mode: "refresh-only" });
  expect(state.checkResults?.flatMap(({ objects }) => objects)).toEqual([
    { address: "check.c", status: "fail", failureMessages: ["Read failed: d can't be read."] },
  ]);
});

it("stores the precondition of a root output as unknown after destroying", async () => {
  const config = `resource "test_object" "a" {}
output "o" {
  value = 1
  precondition {
    condition     = test_object.a.id != ""
    error_message = "Empty."
  }
}`;
  const cloud = new TestCloud();
  const { state: priorState } = await applied(config, { cloud });
  const { state } = await applied(config, { cloud, priorState, mode: "destroy" });
  expect(state.checkResults?.flatMap(({ objects }) => objects)).toEqual([
    { address: "output.o", status: "unknown", failureMessages: [] },
  ]);
});
