// The test plays the part of the walk, so that it decides when each step starts and when the apply stalls.
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, test } from "vitest";
import { nothingFound } from "../../resource/findings.js";
import {
  createFirst,
  decisionsFor,
  labelsOf,
  named,
  nothing,
  object,
  table,
  zone,
} from "../../testing/conditional-fixture.js";
import { JointDecisions } from "./joint-decisions.js";
import { Schedule } from "./schedule.js";

const failed = { ...nothingFound, diagnostics: [{ severity: "error", summary: "Failed", detail: "" }] };

/** The schedule reacts within a few turns of the event loop, and uses no timer. */
async function settle() {
  for (let turn = 0; turn < 10; turn++) await new Promise((resolve) => setImmediate(resolve));
}

/** An apply in which a trial plan finds that no object can stay. */
async function start(source, { destroy = () => nothingFound, remains } = {}) {
  const { graph, input, changeOf, decisions, replaced } = await decisionsFor(source);
  const [events, retained, tallied] = [[], [], []];
  const run = {
    ...input,
    context: { ...input, onEvent: ({ address }) => events.push(`replace ${address.resource.name}`) },
    providers: { retain: ({ provider }) => retained.push(provider.type), configured: () => undefined },
    tally: { end: ({ change }) => tallied.push(change) },
    working: { getObject: () => remains },
    modules: { at: () => undefined },
    providerFunctions: { settle: async () => nothingFound },
    isStopping: () => false,
  };
  const schedule = new Schedule(graph, async () => destroy(), run, new DiagnosticList());
  for (const change of schedule.decisions.replacements) schedule.postponed.pass(change);
  const stepOf = (label) => graph.vertices.find(({ kind, change }) => kind === "apply" && change === changeOf(label));
  const busy = Promise.withResolvers();
  void schedule.track({ kind: "barrier" }, () => busy.promise);
  await settle();
  return {
    ...{ schedule, run, graph, decisions, replaced, retained, tallied, stepOf },
    changesOf: (labels) => labels.split(" ").filter(Boolean).map(changeOf),
    keep: (label) => schedule.postponed.decide(changeOf(label), "keep"),
    /** End the last step that is running. */
    stall: () => busy.resolve(nothingFound),
    begin(label, wait) {
      void schedule.track(stepOf(label), async () => {
        events.push(`${(await wait(stepOf(label))) ? "start" : "skip"} ${label}`);
        return nothingFound;
      });
    },
    /** What has happened since the last call. */
    async news() {
      await settle();
      return events.splice(0).join(", ");
    },
  };
}

/** `p` and `q` are updated. `a`, `b` and `c` may be replaced, and only `a` depends on `p` and `q`. */
const source =
  named("p", "p", "value = $V") +
  named("q", "q", "value = $V") +
  object("a", zone, "depends_on = [test_object.p, test_object.q]") +
  object("b", zone) +
  table("c", `fixed = ${zone}`);

function beginUpdate({ begin, schedule, changesOf }, possible, known?) {
  const find = known === undefined ? undefined : () => changesOf(known);
  begin("p", (step) => schedule.waitForPossibleBlockers(step, changesOf(possible), find));
}

describe("an update that waits for old objects", () => {
  test.for([
    ["starts at once if there are none", "", "", ["start p", ""]],
    ["has a dependent that blocks it replaced at once", "a", "a", ["replace a, start p", ""]],
    ["does so if it lists itself too", "p a", "p a", ["replace a, start p", ""]],
    ["has another object replaced only at a stall", "b", "b", ["", "replace b, start p"]],
    ["overtakes at a stall what may not block it", "b", "", ["", "start p"]],
    [
      "has all replaced at a stall if it cannot overtake",
      "b",
      undefined,
      ["", "replace a, replace b, replace c, start p"],
    ],
  ])("%s", async ([, possible, known, want]) => {
    const apply = await start(source);
    beginUpdate(apply, possible, known);
    const early = await apply.news();
    apply.stall();
    const sorted = (news) => news.split(", ").sort().join(", ");
    expect([early, await apply.news()].map(sorted)).toEqual(want);
  });

  test.for([
    ["they are kept", "b", ""],
    ["it is its turn anyway", "a", "b"],
  ])("starts when %s", async ([, kept, overtaken]) => {
    const apply = await start(source);
    beginUpdate(apply, "b", "b");
    apply.keep(kept);
    expect(await apply.news()).toBe("start p");
    expect(labelsOf(apply.schedule.overtaken.get(apply.stepOf("p")))).toBe(overtaken);
  });

  test("has nothing replaced for a blocking object that has been kept", async () => {
    const apply = await start(source);
    beginUpdate(apply, "b", "c");
    apply.keep("c");
    apply.stall();
    expect(await apply.news()).toBe("start p");
  });

  test.for([
    ["a failure", ({ schedule }) => schedule.track({ kind: "barrier" }, async () => failed)],
    ["an interrupt", ({ run }) => Object.assign(run, { isStopping: () => true })],
  ])("is skipped after %s, and has nothing replaced", async ([, happen]) => {
    const apply = await start(source);
    await happen(apply);
    beginUpdate(apply, "a", "a");
    apply.stall();
    expect(await apply.news()).toBe("skip p");
  });

  test.for([
    ["fails", { destroy: () => failed }],
    ["leaves the object", { remains: {} }],
  ])("is skipped if the destruction %s", async ([, options]) => {
    const apply = await start(source, options);
    beginUpdate(apply, "a", "a");
    apply.stall();
    expect([await apply.news(), labelsOf(apply.tallied)]).toEqual(["replace a, skip p", "a"]);
  });

  test("is skipped if the destruction throws, and the exception ends the apply", async () => {
    const apply = await start(source, { destroy: () => Promise.reject(new Error("bug")) });
    beginUpdate(apply, "a", "a");
    apply.stall();
    expect(await apply.news()).toBe("replace a, skip p");
    await expect(apply.schedule.close()).rejects.toThrow("bug");
  });
});

describe("a second attempt", () => {
  const beginRetry = ({ begin, schedule, changesOf }, old) =>
    begin("q", (step) => schedule.waitToRetry(step, changesOf(old)));

  test("waits for the old objects of its type that do not depend on it", async () => {
    const { schedule, stepOf } = await start(source);
    expect(labelsOf(schedule.overdueOfType(stepOf("q")))).toBe("b");
    expect(["q", "a"].map((label) => schedule.isSuccessor(stepOf(label)))).toEqual([false, true]);
  });

  test("starts when they are settled, and not when it is its turn", async () => {
    const apply = await start(source);
    beginRetry(apply, "b");
    apply.keep("a");
    expect(await apply.news()).toBe("");
    apply.keep("b");
    expect(await apply.news()).toBe("start q");
  });

  test("starts at a stall if one of them is settled", async () => {
    const apply = await start(source);
    beginRetry(apply, "b c");
    apply.keep("c");
    apply.stall();
    expect(await apply.news()).toBe("start q");
  });

  test("ends before any replacement is forced", async () => {
    const apply = await start(source);
    beginRetry(apply, "b");
    beginUpdate(apply, "a", "a");
    expect(await apply.news()).toBe("");
    apply.stall();
    expect(await apply.news()).toBe("skip q, replace a, start p");
  });
});

test("the providers of conditional changes keep running", async () => {
  expect((await start(source)).retained.toSorted()).toEqual(["db", "test", "test"]);
});

describe("the joint decision about a suffix and the object named after it", () => {
  const linked =
    object("s", `"x${nothing}"`) +
    named("w", "w-${test_object.s.id}", `fixed = ${zone}\n${createFirst}`) +
    table("c", `fixed = ${zone}`);
  const decided = /^(replace [sw], ){2}start s$/;
  const beginDecision = ({ begin, schedule }) => begin("s", (step) => schedule.waitForJointDecision(step));

  test("is made without a stall", async () => {
    const apply = await start(linked);
    beginDecision(apply);
    expect(await apply.news()).toMatch(decided);
  });

  test("waits for a running step that it needs", async () => {
    const apply = await start(linked);
    const update = Promise.withResolvers();
    void apply.schedule.track(apply.stepOf("site"), () => update.promise);
    beginDecision(apply);
    expect(await apply.news()).toBe("");
    update.resolve(nothingFound);
    expect(await apply.news()).toMatch(decided);
  });

  test("is made at a stall if that step cannot end, and forces no other replacement", async () => {
    const { schedule, stall, news, begin } = await start(linked);
    const keepRunning = () => new Promise(() => {});
    begin("site", (step) => schedule.waitForTurn(step).then(keepRunning));
    begin("s", (step) => schedule.waitForJointDecision(step).then(keepRunning));
    expect(await news()).toBe("");
    stall();
    expect(await news()).toMatch(/^replace [sw], replace [sw]$/);
  });

  async function jointDecisions() {
    const { graph, decisions, run, stepOf, replaced } = await start(linked);
    const joint = new JointDecisions(graph, decisions, run);
    const [site, suffix] = ["site", "s"].map(stepOf);
    return { joint, site, suffix, replaced, run };
  }

  test("is ready while a step waits and none that it needs is running", async () => {
    const { joint, site, suffix, replaced } = await jointDecisions();
    expect([joint.mayBeReady, await joint.decide(false)]).toEqual([false, []]);
    joint.begin(site);
    joint.begin(suffix);
    expect([joint.hold(suffix), joint.mayBeReady]).toEqual([true, true]);
    expect([await joint.decide(false), joint.mayBeReady]).toEqual([[], false]);
    joint.end(site, true);
    expect(joint.mayBeReady).toBe(true);
    expect([(await joint.decide(false)).includes(suffix), joint.mayBeReady]).toEqual([true, false]);
    expect(labelsOf(replaced)).toBe("s w");
  });

  test("is not made for a step that has been skipped", async () => {
    const { joint, suffix } = await jointDecisions();
    joint.hold(suffix);
    joint.end(suffix, false);
    expect(joint.mayBeReady).toBe(false);
  });

  test("holds no step twice, even if the trial plan has forced nothing", async () => {
    const { joint, suffix, replaced, run } = await jointDecisions();
    run.isStopping = () => true;
    joint.hold(suffix);
    await joint.decide(false);
    expect([replaced, joint.hold(suffix)]).toEqual([[], false]);
  });
});
