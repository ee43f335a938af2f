import { DiagnosticList } from "@landform/diagnostics";
import { emptyState, WorkingState } from "@landform/state";
import { describe, expect, it } from "vitest";
import { objectWith, provider } from "../../../../../../../tests/support/journal-notation.js";
import {
  addressOf,
  each,
  kindsOf,
  nameOf,
  planOf,
  rolloutOf,
  rule,
  short,
} from "../../../../../../../tests/support/rollout-notation.js";
import { prepareRollouts } from "../apply-rollouts.js";
import { assessFleets } from "../members/assess-fleets.js";
import { approvedWaves } from "./approved-waves.js";
import { HealthLog } from "./health-log.js";
import { dropUndeclaredReads } from "./stored-reads.js";
import { walkInWaves } from "./walk-in-waves.js";

const nodes = each("update n", 2);
const checked = { changes: `${nodes}, ${each("read data.h", 2)}, read data.c`, rules: [rule("n", 1, "data.*")] };
const saved = (label: string, ...keys: number[]) => ({
  label,
  waves: keys.map((key) => ({ members: [{ address: `test_object.n[${key}]` }] })),
});

describe("the walk of a rollout", () => {
  /** Walk with a request to stop from the phase `stop` on. Returns what has happened, in order. */
  async function walked(stop?: string) {
    const { timetable, built, all, plan, phaseNames } = rolloutOf(checked);
    const working = new WorkingState(emptyState);
    const events: string[] = [];
    const onEvent = ({ members }) => events.push(`start ${short(members.join())}`);
    const host = {
      built,
      run: { working, isStopping: () => false, modules: { at: () => undefined }, context: { onEvent } },
      walk: async (_, { releasesProviders }) => {
        const begun = Object.keys(kindsOf(working.snapshot().records));
        events.push(...begun.map((name) => `${name} begun`), ...(releasesProviders ? ["release"] : []));
      },
      store: async () => {
        events.push("store");
        return [];
      },
      mayGoOn: () => stop === undefined || !events.includes(stop),
    };
    const onPhase = (index: number) => events.push(phaseNames[index]);
    const walk = { timetable, walking: {}, host, log: new HealthLog(all, plan), onPhase };
    const hasFinished = await walkInWaves(walk, new DiagnosticList());
    return { events: events.join(", "), hasFinished };
  }
  const wave = (key: number) => `n wave ${key + 1}, store, start n[${key}], n[${key}] begun`;

  it("stores the state before each wave, and keeps the providers running", async () => {
    expect(await walked()).toEqual({
      events: `n gate 1, ${wave(0)}, n gate 2, ${wave(1)}, n closing, n last gate`,
      hasFinished: true,
    });
  });

  it("starts no further wave after a request to stop", async () => {
    expect(await walked("n wave 2")).toMatchObject({ hasFinished: false });
    expect(await walked("n gate 2")).toEqual({ events: `n gate 1, ${wave(0)}, n gate 2`, hasFinished: false });
  });
});

describe("an apply with a rollout rule", () => {
  const prepared = (setup) => {
    const { plan, built } = rolloutOf(setup);
    return { ...prepareRollouts(plan, plan.priorState), built };
  };

  it("announces the provider calls up to the next wave", () => {
    const rollouts = [saved("test_object.n", 0, 1)];
    const { operations, built } = prepared({ changes: `${nodes}, update x`, plan: { rollouts } });
    expect(operations(built).map((call) => `${call.action} ${nameOf(call)}`)).toEqual(["update n[0]", "update x"]);
  });

  it("announces no call before its first gate has passed", () => {
    const { operations, built } = prepared({ ...checked, plan: { rollouts: [saved("test_object.n", 0, 1)] } });
    expect(operations(built)).toEqual([]);
  });

  it("keeps the usual order and calls if the plan has no waves", () => {
    const { operations, orders, built } = prepared({ changes: each("create n", 2) });
    expect([orders, operations(built)]).toEqual([{}, undefined]);
  });

  it("starts from a state that records what all members have lost", () => {
    const { start } = prepared({ changes: each("create n", 2), lost: each("n", 2) });
    expect(kindsOf(start.records)).toEqual({ "n[0]": "lostByAll", "n[1]": "lostByAll" });
  });

  it("starts with the last results of the members' checks, each with its provider instance", () => {
    const previous = new WorkingState(emptyState);
    const object = objectWith({ attributesJson: "{}" });
    previous.setObject(addressOf("data.h[0]"), object, { ...provider, key: "eu" });
    const { start } = prepared({ ...checked, plan: { previousRunState: previous.snapshot() } });
    const instances = start.resources.get("data.test_data.h")?.instances;
    expect([...instances]).toMatchObject([[0, { current: object, providerKey: "eu" }]]);
  });

  it("drops only the results of the data sources that are no longer declared", () => {
    const [{ members }] = assessFleets(planOf({ ...checked, unplanned: "data.old[0]", lost: "data.old[1]" }));
    const dropped: string[] = [];
    dropUndeclaredReads(members, { record: (effect) => dropped.push(nameOf(effect)) });
    expect(dropped).toEqual(["data.old[1]"]);
  });

  it("takes the waves of a cluster only from the rollout with its label", () => {
    const plan = planOf({ changes: nodes, plan: { rollouts: [saved("*.n", 0), saved("test_object.n", 1, 0)] } });
    const [{ waves }] = approvedWaves(assessFleets(plan), plan);
    expect(waves.flat().map(nameOf)).toEqual(["n[1]", "n[0]"]);
  });
});
