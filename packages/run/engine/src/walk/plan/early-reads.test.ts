// @module-tag long
import { formatAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import type { OperationContext, PlanRequest } from "../../operation.js";
import { apply } from "../../operations/apply.js";
import { plan } from "../../operations/plan.js";
import { applied, contextFor, formatDiagnostics, formatState, planRequest } from "../../testing/engine-fixture.js";
import { formatPlan } from "../../testing/format-plan.js";
import { TestCloud, testProvider } from "../../testing/test-provider.js";
import { ReadWatcher } from "../../testing/watch-reads.js";

const object = (name: string, more = "") => `resource "test_object" "${name}" {\nname = "${name}"\n${more}\n}\n`;
const counted = (name: string, count: number, more = "") =>
  `resource "test_object" "${name}" {\ncount = ${count}\nname = "${name}\${count.index}"\n${more}\n}\n`;
const chain = (length: number, first = "") =>
  Array.from({ length }, (_, at) => object(`c${at}`, at === 0 ? first : `value = test_object.c${at - 1}.id`)).join("");

interface Scenario {
  readonly before: string;
  readonly after?: string;
  readonly request?: Partial<PlanRequest>;
  readonly context?: Partial<OperationContext>;
  readonly prepare?: (cloud: TestCloud, reads: ReadWatcher) => void;
}

async function run({ before, after = before, request, context, prepare }: Scenario) {
  const cloud = new TestCloud();
  const { state: priorState } = await applied(before, { cloud });
  const reads = new ReadWatcher();
  prepare?.(cloud, reads);
  const events: string[] = [];
  const { value, diagnostics } = await plan(
    {
      ...reads.watch(await contextFor({ "main.tf": after }, cloud)),
      onEvent: (event) => {
        if (event.kind === "refreshStart") events.push(formatAbsResourceInstance(event.address));
      },
      ...context,
    },
    { ...planRequest, priorState, ...request },
  );
  const outcome = {
    plan: formatPlan(value),
    state: value && formatState(value.priorState),
    diagnostics: formatDiagnostics(diagnostics),
  };
  return { reads, events, outcome };
}

it("reads a chain at the limit, each object once, and reports the reads in dependency order", async () => {
  const { reads, events } = await run({ before: chain(20), context: { parallelism: 4 } });
  expect(reads.mostAtOnce).toBe(4);
  // A task that waits for its early read must not hold a second place.
  expect(reads.moments.filter(({ length }) => length === 4).length).toBeGreaterThanOrEqual(4);
  expect(reads.started).toHaveLength(20);
  expect(events).toEqual(Array.from({ length: 20 }, (_, at) => `test_object.c${at}`));
});

it("reads the objects of the provider local in dependency order", async () => {
  const cloud = new TestCloud();
  const requirement = 'terraform {\nrequired_providers {\ntest = { source = "hashicorp/local" }\n}\n}\n';
  const start = testProvider(cloud);
  const context = {
    ...(await contextFor({ "main.tf": requirement + chain(4) }, cloud)),
    providers: { get: () => start },
  };
  const { state } = await apply(context, { plan: (await plan(context, planRequest)).value, variables: new Map() });
  const reads = new ReadWatcher();
  await plan(reads.watch(context), { ...planRequest, priorState: state });
  expect(reads.started).toHaveLength(4);
  expect(reads.mostAtOnce).toBe(1);
});

it("keeps to a limit by pattern", async () => {
  const before = chain(12) + counted("z", 12, "value = test_object.c11.id");
  const { reads } = await run({ before, context: { parallelism: 5, limits: [{ pattern: "*.c*", parallelism: 2 }] } });
  expect(Math.max(...reads.moments.map((names) => names.filter((name) => name.startsWith("c")).length))).toBe(2);
  expect(reads.mostAtOnce).toBe(5);
  expect(reads.started).toHaveLength(24);
});

describe("the plan and the reads are those of a walk without early reads", () => {
  const base = chain(4) + counted("n", 3, "value = test_object.c3.id");
  const second = 'provider "test" {\nalias = "b"\nregion = test_object.c3.id\n}\n';
  it.each<Scenario & { name: string }>([
    {
      name: "drift and a lost object",
      before: base,
      prepare({ objects }) {
        for (const [id, found] of objects) {
          if (found.name === "c2") objects.delete(id);
          if (found.name === "n1") found.name = "renamed";
        }
      },
    },
    { name: "fewer instances", before: base, after: base.replace("count = 3", "count = 1") },
    {
      name: "forgotten instances",
      before: base,
      after: base.replace("count = 3", "count = 1\nlifecycle {\ndestroy = false\n}"),
    },
    { name: "a removed block", before: base, after: chain(4) },
    {
      name: "a move",
      before: base,
      after: `${base.replace('"n" {', '"m" {')}moved {\nfrom = test_object.n\nto = test_object.m\n}\n`,
    },
    { name: "a target", before: base, request: { targets: ["test_object.c1"] } },
    { name: "a targeted instance", before: base, request: { targets: ["test_object.n[1]"] } },
    { name: "an exclusion", before: base, request: { excludes: ["test_object.c2"] } },
    { name: "an excluded instance", before: base, request: { excludes: ["test_object.n[1]"] } },
    { name: "a replacement", before: base, request: { forceReplace: ["test_object.c2"] } },
    { name: "a destroy", before: base, request: { mode: "destroy" } },
    { name: "a refresh", before: base, request: { mode: "refresh-only" } },
    { name: "no refresh", before: base, request: { refresh: false } },
    { name: "a provider that depends on a resource", before: base + second + counted("b", 3, "provider = test.b") },
  ])("$name", async (scenario) => {
    const early = await run(scenario);
    const inOrder = await run({ ...scenario, context: { parallelism: 1 } });
    expect(early.outcome).toEqual(inOrder.outcome);
    expect(early.outcome.diagnostics).not.toContain("error");
    expect(early.reads.started.toSorted()).toEqual(inOrder.reads.started.toSorted());
    expect(early.events.toSorted()).toEqual(inOrder.events.toSorted());
  });
});

it("stops after a failure, says nothing of the skipped blocks, and closes no provider during a read", async () => {
  const other = `provider "test" {\nalias = "b"\n}\n${object("b", "provider = test.b")}`;
  const failing = 'lifecycle {\nprecondition {\ncondition = path.root == ""\nerror_message = "No."\n}\n}';
  const { reads, events, outcome } = await run({
    before: chain(40) + other,
    after: chain(40, failing) + other,
    context: { parallelism: 4 },
    prepare: (_, watcher) => {
      watcher.fails = (name) => name === "c7";
    },
  });
  expect(outcome.diagnostics).toMatch(/^error: .*Resource precondition failed.*$/);
  expect(events.toSorted()).toEqual(["test_object.b", "test_object.c0"]);
  expect(reads.started.length).toBeLessThan(15);
  expect(reads.cutOff).toEqual([]);
});

it("reports a failed read once, at its block", async () => {
  const prepare: Scenario["prepare"] = (_, reads) => {
    reads.fails = (name) => name === "c2" || name === "c3";
  };
  const { reads, outcome } = await run({ before: chain(5), prepare });
  expect(outcome.diagnostics).toMatch(/^error: .*Read failed \[test_object.c2\]; c2$/);
  expect(reads.started.filter((name) => name === "c2")).toHaveLength(1);
});

it("repeats a failed read after the data sources that its block depends on", async () => {
  const tunnel = 'data "test_data" "tunnel" {\nname = test_object.c1.name\n}\n';
  const { reads, outcome } = await run({
    before: chain(2) + tunnel + object("a", "depends_on = [data.test_data.tunnel]"),
    prepare(cloud, watcher) {
      cloud.log.length = 0;
      watcher.fails = (name) => name === "a" && !cloud.log.includes("read c1");
    },
  });
  expect(outcome.diagnostics).toBe("");
  expect(reads.started.filter((name) => name === "a")).toHaveLength(2);
});

it("starts no read after an interrupt", async () => {
  const interrupt = new AbortController();
  const { reads, outcome } = await run({
    before: chain(30),
    context: { parallelism: 4, signal: interrupt.signal },
    prepare: (_, watcher) => {
      watcher.fails = (name) => {
        if (name === "c5") interrupt.abort();
        return false;
      };
    },
  });
  expect(outcome.diagnostics).toContain("execution halted");
  expect(reads.started.length).toBeLessThan(10);
  expect(reads.cutOff).toEqual([]);
});
