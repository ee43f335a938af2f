import { WorkingState } from "@landform/state";
import { describe, expect, it } from "vitest";
import { each, kindsOf, namesOf, rolloutOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { HealthLog } from "./health-log.js";

const outcomes = {
  done: { diagnostics: [], effects: [{ kind: "object" }, { kind: "instanceValue" }] },
  destroyed: { diagnostics: [], effects: [{ kind: "object" }] },
  failed: { diagnostics: [{ severity: "error" }], effects: [{ kind: "instanceValue" }] },
  skipped: { diagnostics: [], effects: [] },
  onlyChecked: { diagnostics: [], effects: [{ kind: "check" }] },
};

/** A health log after each vertex in `ran` has had its outcome. */
async function logAfter({
  ran = {},
  isStopping = false,
  rules = [rule("n", 1, "f, g, data.h, data.p, data.c")],
  ...setup
}) {
  const { all, plan, built, steps, timetable } = rolloutOf({ rules, ...setup });
  const log = new HealthLog(all, plan);
  const run = { plan, context: {}, working: new WorkingState(plan.priorState), isStopping: () => isStopping };
  const execute = log.watch(({ name }) => outcomes[ran[name]], built.graph.vertices, run, timetable.earlyCreations);
  for (const name of Object.keys(ran)) await execute(steps[name].vertex);
  return { log, run, all };
}

const recordsAfter = async (setup) => kindsOf((await logAfter(setup)).log.results());

describe("a step", () => {
  const replaced = "replace n[0], no-op f[0], read data.c, read data.other";
  const rebuilt = `create n[0], no-op n[1], create f[0], no-op f[1], ${each("read data.h", 2)}, ${each("read data.p", 2)}`;
  const lostFiles = { changes: `${each("update n", 2)}, ${each("create f", 2)}`, lost: each("f", 2) };
  const stillLost = { "f[0]": "lostByAll, serving", "f[1]": "lostByAll, serving" };

  it.each([
    { does: "begins its member", changes: replaced, ran: { "destroy n[0]": "destroyed" }, want: { "n[0]": "begun" } },
    {
      does: "that has ended during an interrupt begins its member",
      changes: replaced,
      ran: { "destroy n[0]": "destroyed" },
      isStopping: true,
      want: { "n[0]": "begun" },
    },
    {
      does: "that had nothing to destroy begins its member",
      changes: replaced,
      ran: { "destroy n[0]": "skipped" },
      want: { "n[0]": "begun" },
    },
    {
      does: "that an interrupt has prevented leaves no record",
      changes: replaced,
      ran: { "destroy n[0]": "skipped" },
      isStopping: true,
      want: {},
    },
    {
      does: "that has only checked its conditions does not finish its member",
      changes: replaced,
      ran: { "destroy n[0]": "destroyed", "create n[0]": "onlyChecked" },
      want: { "n[0]": "begun" },
    },
    {
      does: "that is the last change finishes its member",
      changes: replaced,
      ran: { "destroy n[0]": "destroyed", "create n[0]": "done" },
      want: {},
    },
    {
      does: "records a failed read only for a health check",
      changes: replaced,
      ran: { "read data.c": "failed", "read data.other": "failed" },
      want: { "data.c": "failedRead" },
    },
    {
      does: "that builds a member marks its checks as unread, and no other part",
      changes: rebuilt,
      ran: { "create n[0]": "done" },
      want: { "data.h[0]": "unread", "data.p[0]": "unread" },
    },
    {
      does: "that reads for a new member marks nothing",
      changes: rebuilt,
      ran: { "read data.h[0]": "done" },
      want: {},
    },
    {
      does: "that changes an existing member marks no check as unread",
      changes: `${each("update n", 2)}, update f[0], ${each("read data.h", 2)}`,
      tainted: "n[0]",
      ran: { "update f[0]": "done" },
      want: { "f[0]": "begun" },
    },
    {
      does: "that fails to create a file early changes no record",
      ...lostFiles,
      ran: { "create f[1]": "failed" },
      want: stillLost,
    },
    {
      does: "that is prevented from creating a file early changes no record",
      ...lostFiles,
      ran: { "create f[1]": "skipped" },
      want: stillLost,
    },
  ])("$does", async ({ want, ...setup }) => {
    expect(await recordsAfter(setup)).toEqual(want);
  });

  it.each([
    { ran: { "destroy n[0]": "failed" }, want: "n[0]" },
    { ran: { "create n[0]": "failed" }, want: "" },
  ])("counts as a failed change of an existing object: $ran", async ({ ran, want }) => {
    const { log } = await logAfter({ changes: replaced, ran });
    expect(namesOf([...log.failedChanges])).toBe(want);
  });
});

describe("a member that is found in service", () => {
  it.each([
    { part: "update f[0]", want: undefined },
    { part: "deposed f[0]", want: "serving" },
    { part: "update f[0]", record: "changedAlone", want: "changedAlone" },
    { part: "update f[0]", record: "failedDeletion", want: "failedDeletion, serving" },
    { part: "update f[0]", record: "begun", want: undefined },
  ])("has $want for $part with the record $record", async ({ part, record = "", want }) => {
    const { log, all } = await logAfter({ changes: `update n[0], ${part}`, records: { "f[0]": record } });
    log.recordServing(all[0].members[0]);
    expect(kindsOf(log.results())["f[0]"]).toBe(want);
  });

  it("keeps that record when its check passes again", async () => {
    const changes = `${each("no-op n", 2)}, ${each("read data.h", 2)}`;
    const records = { "data.h[0]": "failedRead, serving" };
    expect(await recordsAfter({ changes, records, ran: { "read data.h[0]": "failed" } })).toEqual({
      "data.h[0]": "failedRead",
    });
    const { log, all } = await logAfter({ changes, records });
    log.recordRead(all[0].members[0].parts[1].change, true);
    expect(kindsOf(log.results())).toEqual({ "data.h[0]": "serving" });
  });
});

describe("the end of an apply", () => {
  const records = { "n[0]": "begun", "data.c": "failedRead", other: "begun" };

  it.each([
    { hasSucceeded: true, targets: [], want: {} },
    { hasSucceeded: true, targets: ["test_object.n"], want: { "data.c": "failedRead", other: "begun" } },
    { hasSucceeded: false, targets: [], want: { "n[0]": "begun", "data.c": "failedRead" } },
  ])("with success $hasSucceeded and the targets $targets keeps $want", async ({ hasSucceeded, targets, want }) => {
    const { log, run } = await logAfter({ changes: "update n[0], read data.c", records, plan: { targets } });
    log.close(run, hasSucceeded);
    expect(kindsOf(run.working.snapshot().records)).toEqual(want);
  });
});
