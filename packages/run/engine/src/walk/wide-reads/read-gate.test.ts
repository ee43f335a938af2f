import { describe, expect, it } from "vitest";
import { pass, sleep, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { SharedPlaces } from "../../providers/limits/shared-places.js";
import { ReadGate } from "./read-gate.js";

useFakeClock();

const responses = {
  found: { diagnostics: [] },
  gone: { diagnostics: [], isGone: true },
  failed: { diagnostics: [{ severity: "error", summary: "Throttled", detail: "" }] },
};

function newGate(places) {
  const interrupt = new AbortController();
  const changes = [];
  const gate = new ReadGate({
    signal: interrupt.signal,
    wideReads: { places },
    onReadLimit: ({ kind, cause }) => changes.push(cause ?? kind),
  });
  const origin = performance.now();
  let running = 0;

  /** Each attempt gets the next of `answers`. The result has the second at which each started, and the answer that counts. */
  async function call({ service = "own", kind = "read", isActing = false, seconds = 1, answers = ["found"] } = {}) {
    const starts = [];
    async function send() {
      const answer = answers[starts.push((performance.now() - origin) / 1000) - 1];
      running++;
      await sleep(seconds);
      running--;
      return { ...responses[answer], answer };
    }
    const saysGone = kind === "read" ? ({ isGone }) => isGone === true : undefined;
    const response = await gate.pass({ key: service, service, isActing, quota: service }, { kind, send, saysGone });
    return { starts, answer: response?.answer };
  }

  /** Starts reads of as many services. */
  const crowd = (count, seconds = 1) =>
    Promise.all(Array.from({ length: count }, (_, index) => call({ service: `s${index}`, seconds })));
  const runningAfter = (seconds) => pass(seconds).then(() => running);
  return { gate, changes, interrupt, call, crowd, runningAfter };
}

const ended = async (work) => (await Promise.all([work, pass(600)]))[0];

describe("the limit", () => {
  it.each([
    { calls: 10, want: [10, []] },
    { calls: 11, want: [11, ["widened"]] },
    { calls: 30, want: [24, ["widened"]] },
  ])("of $calls calls to different services", async ({ calls, want }) => {
    const { crowd, runningAfter, changes } = newGate();
    void crowd(calls);
    expect([await runningAfter(0), changes]).toEqual(want);
  });

  it("is ten for one service, whose other calls hold up no other service", async () => {
    const { call, runningAfter } = newGate();
    for (let count = 0; count < 25; count++) void call();
    void call({ service: "other" });
    expect([await runningAfter(0), await runningAfter(1), await runningAfter(1)]).toEqual([11, 10, 5]);
  });

  it("is ten until every hold has ended", async () => {
    const { gate, crowd, runningAfter } = newGate();
    const [first, second] = [gate.hold(), gate.hold()];
    void crowd(30);
    first();
    expect(await runningAfter(0)).toBe(10);
    second();
    expect(await runningAfter(0)).toBe(24);
  });

  it("returns to ten for good, and reports only the first cause", async () => {
    const { gate, crowd, runningAfter, changes } = newGate();
    void crowd(60);
    await pass(0);
    gate.brake("lowerRetries");
    gate.brake("slowReads");
    expect([await runningAfter(1), gate.isBraked, changes]).toEqual([10, true, ["widened", "lowerRetries"]]);
  });

  it.each([
    { what: "reads", first: {}, later: {}, want: true },
    { what: "plans", first: { kind: "plan" }, later: { kind: "plan" }, want: false },
    { what: "reads after failures", first: { answers: ["failed"] }, later: {}, want: false },
    { what: "reads after missing objects", first: { answers: ["gone"] }, later: {}, want: false },
  ])("is braked by three $what that take much longer: $want", async ({ first, later, want }) => {
    const { gate, call } = newGate();
    for (const service of ["a", "b", "c"]) await ended(call({ service, ...first }));
    await ended(Promise.all(["a", "b", "c"].map((service) => call({ service, seconds: 5, ...later }))));
    expect(gate.isBraked).toBe(want);
  });

  it.each([
    [0, 10],
    [1, 8],
    [2, 6],
    [4, 5],
  ])("of refreshes in a service with %i slow reads is %i", async (slowReads, want) => {
    const { gate, call } = newGate();
    for (let count = 0; count < slowReads; count++) void call({ seconds: 60 });
    await pass(10);
    await Promise.all([call(), pass(1)]);
    expect([gate.placesFor("own"), gate.placesFor("other")]).toEqual([want, 10]);
  });
});

describe("a call beside others that take three seconds", () => {
  it.each([
    { what: "a found object", others: 10, answers: ["found"], want: { starts: [0], answer: "found" } },
    { what: "a missing object among ten", others: 9, answers: ["gone"], want: { starts: [0], answer: "gone" } },
    { what: "a failure among ten", others: 9, answers: ["failed"], want: { starts: [0], answer: "failed" } },
    { what: "a missing object", others: 10, answers: ["gone", "found"], want: { starts: [0, 3], answer: "found" } },
    { what: "one that stays missing", others: 20, answers: ["gone", "gone"], want: { starts: [0, 4], answer: "gone" } },
    { what: "a failure", others: 20, answers: ["failed", "found"], want: { starts: [0, 4], answer: "found" } },
    { what: "one that stays", others: 10, answers: ["failed", "failed"], want: { starts: [0, 3], answer: "failed" } },
    { what: "a plan", others: 20, kind: "plan", want: { starts: [0], answer: "found" } },
    {
      what: "a plan of an acting type",
      others: 20,
      kind: "plan",
      isActing: true,
      want: { starts: [0], answer: "found" },
    },
    {
      what: "an acting read",
      others: 20,
      isActing: true,
      answers: ["failed"],
      want: { starts: [4], answer: "failed" },
    },
    { what: "an opening", others: 20, kind: "open", answers: ["failed"], want: { starts: [4], answer: "failed" } },
    { what: "an opening among ten", others: 9, kind: "open", want: { starts: [0], answer: "found" } },
  ])("$what", async ({ others, want, ...own }) => {
    const { call, crowd } = newGate();
    void crowd(others, 3);
    expect(await ended(call(own))).toEqual(want);
  });

  it("leaves the width as it was once it has had its calm", async () => {
    const { call, crowd, runningAfter } = newGate();
    await ended(Promise.all([crowd(20, 3), call({ kind: "open" })]));
    void crowd(30);
    expect(await runningAfter(0)).toBe(24);
  });

  it.each([
    { when: "before its turn", seconds: 0.5, others: 24, own: {}, want: { starts: [] } },
    { when: "while it waits for calm", seconds: 2, own: { answers: ["gone"] }, want: { starts: [0] } },
    { when: "before a repeat", seconds: 1.5, own: { answers: ["failed"] }, want: { starts: [0] } },
    { when: "while it fails", seconds: 0.5, own: { answers: ["failed"] }, want: { starts: [0], answer: "failed" } },
  ])("has no doubtful answer if the plan is interrupted $when", async ({ seconds, others = 20, own, want }) => {
    const { call, crowd, interrupt } = newGate();
    void crowd(others, 3);
    void sleep(seconds).then(() => interrupt.abort());
    expect(await ended(call(own))).toEqual(want);
  });
});

describe("long after a crowd", () => {
  const attempts = async (call, ...answers) => (await ended(call({ answers }))).starts.length;

  it("a missing object is believed", async () => {
    const { call, crowd } = newGate();
    await ended(crowd(20));
    expect(await attempts(call, "gone")).toBe(1);
  });

  it("failures are repeated until a repeat fails too", async () => {
    const { call, crowd, changes } = newGate();
    await ended(crowd(20));
    const counts = [];
    for (const repeat of ["found", "found", "failed", "found"]) counts.push(await attempts(call, "failed", repeat));
    expect([counts, changes]).toEqual([
      [2, 2, 2, 1],
      ["widened", "failedCall"],
    ]);
  });
});

describe("plans that share their places", () => {
  function newPlans(count, places = new SharedPlaces()) {
    const plans = Array.from({ length: count }, () => newGate(places));
    const fill = (plan, calls, own) => Promise.all(Array.from({ length: calls }, () => plan.call(own)));
    const runningAfter = (seconds) => pass(seconds).then(() => Promise.all(plans.map((plan) => plan.runningAfter(0))));
    return { plans, places, fill, runningAfter };
  }

  it("each have 24 for different services", async () => {
    const { plans, runningAfter } = newPlans(3);
    for (const plan of plans) void plan.crowd(30);
    expect(await runningAfter(0)).toEqual([24, 24, 24]);
  });

  it("have 20 for one service, and a free one goes to the plan with the fewest calls", async () => {
    const { plans, fill, runningAfter } = newPlans(3);
    void fill(plans[0], 10, { seconds: 5 });
    void fill(plans[1], 30);
    void fill(plans[2], 30);
    expect([await runningAfter(0), await runningAfter(1)]).toEqual([
      [10, 10, 0],
      [10, 5, 5],
    ]);
  });

  it.each([
    { what: "usual reads", later: {}, want: 20 },
    { what: "one slow read", later: { seconds: 5 }, want: 10 },
    { what: "one slow read of another service", later: { seconds: 5, service: "other" }, want: 20 },
  ])("have $want for a service after $what", async ({ later, want }) => {
    const { plans, fill, runningAfter } = newPlans(2);
    await ended(plans[0].call({ service: later.service }));
    await ended(plans[0].call(later));
    for (const plan of plans) void fill(plan, 10);
    const [first, second] = await runningAfter(0);
    expect(first + second).toBe(want);
  });

  it("refresh two objects fewer for each slow read that is running", async () => {
    const { plans, fill, runningAfter } = newPlans(2);
    void fill(plans[0], 2, { seconds: 60 });
    await pass(10);
    await Promise.all([plans[0].call(), pass(1)]);
    void fill(plans[1], 10);
    expect(await runningAfter(0)).toEqual([2, 4]);
  });

  it("start afresh once all have ended", async () => {
    const {
      plans: [slow],
      places,
    } = newPlans(1);
    for (const seconds of [1, 5]) await ended(slow.call({ seconds }));
    slow.gate.end();
    const { plans, fill, runningAfter } = newPlans(2, places);
    for (const plan of plans) void fill(plan, 10);
    expect(await runningAfter(0)).toEqual([10, 10]);
  });

  it.each([
    { others: 9, answers: ["failed"], want: { starts: [0], answer: "failed" } },
    { others: 10, answers: ["failed", "found"], want: { starts: [0, 3], answer: "found" } },
    { others: 10, answers: ["gone", "found"], want: { starts: [0, 3], answer: "found" } },
  ])("repeat $answers beside $others calls of another plan", async ({ others, answers, want }) => {
    const { plans, fill } = newPlans(2);
    void fill(plans[0], others, { seconds: 3 });
    expect(await ended(plans[1].call({ answers }))).toEqual(want);
  });
});
