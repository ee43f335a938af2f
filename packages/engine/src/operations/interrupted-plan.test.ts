import { expect, it } from "vitest";
import { applied, contextFor, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { plan } from "./plan.js";

const eight = 'resource "test_object" "a" {\n  count = 8\n}\n';

it.each([
  { name: "instances", source: eight, mode: "normal" },
  { name: "orphans", source: "", mode: "normal" },
  { name: "objects to destroy", source: eight, mode: "destroy" },
] as const)("refreshes no more $name of a block after an interrupt", async ({ source, mode }) => {
  const cloud = new TestCloud();
  const { state: priorState } = await applied({ "main.tf": eight }, { cloud });
  const interrupt = new AbortController();
  let refreshed = 0;
  const { value, diagnostics } = await plan(
    {
      ...(await contextFor({ "main.tf": source }, cloud)),
      parallelism: 2,
      signal: interrupt.signal,
      onEvent: ({ kind }) => {
        if (kind !== "refreshStart") return;
        refreshed++;
        interrupt.abort();
      },
    },
    { ...planRequest, mode, priorState },
  );
  expect(refreshed).toBe(2);
  expect(diagnostics.map(({ summary }) => summary)).toEqual(["execution halted"]);
  expect(value?.errored).toBe(true);
  expect(value?.priorState.resources.get("test_object.a")?.instances.size).toBe(8);
});
