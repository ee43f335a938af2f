// The engine's plan in virtual time, so every figure here is the same in each run.
import { formatAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { virtualPlan } from "../../bench/random-states/virtual-plan.mjs";
import { sleep } from "../../support/virtual-time.mjs";

const fourServices = ["aws_iam_group", "aws_ecr_repository", "aws_sqs_queue", "aws_subnet"].map((type) => ({
  type,
  count: 30,
}));
const atTen = { wideReads: undefined };

/** `answer` gets each call as it starts, and returns its `ms` and `outcome`. A read takes 400 ms, and other calls none. */
async function run({ blocks = fourServices, code, context, answer } = {}) {
  const calls = [];
  const running = new Set();
  const changes = [];
  const events = [];
  async function call(kind, { type }, id) {
    const own = { kind, type, id, at: performance.now() };
    running.add(own);
    calls.push(Object.assign(own, { beside: [...running] }));
    const { ms = kind === "read" ? 400 : 0, outcome } = answer?.(own, calls) ?? {};
    await sleep(ms);
    running.delete(own);
    return outcome;
  }
  const onReadLimit = (change) => changes.push({ ...change, at: performance.now() });
  const listeners = { onReadLimit, onEvent: (event) => events.push(event) };
  const { value, diagnostics, seconds } = await virtualPlan({
    blocks,
    code,
    call,
    context: { ...listeners, ...context },
  });
  const planned = value.changes.filter(({ change }) => change.action !== "no-op");
  return {
    seconds,
    calls,
    events,
    changes,
    brake: changes.find(({ kind }) => kind === "braked"),
    problems: diagnostics.map(({ summary, detail }) => (summary === "Refused" ? detail : summary)),
    actions: planned.map(({ address, change }) => `${change.action} ${formatAbsResourceInstance(address)}`),
    readsOf: (id) => calls.filter((each) => each.kind === "read" && each.id === id),
    peak: (pattern = /./, after = -1) =>
      Math.max(
        ...calls
          .filter(({ at }) => at > after)
          .map(({ beside }) => beside.filter(({ type }) => pattern.test(type)).length),
      ),
  };
}

describe("the limits", () => {
  it("are 24 reads at once, and nothing is read twice", async () => {
    const { peak, changes, calls, seconds } = await run();
    expect(peak()).toBe(24);
    expect(changes).toMatchObject([{ kind: "widened", limit: 24, limitPerService: 10 }]);
    expect(calls.filter(({ kind }) => kind === "read")).toHaveLength(120);
    expect(seconds).toBeLessThan(0.5 * (await run({ context: atTen })).seconds);
  });

  it("are ten calls for one service, over all its types, configurations and kinds of call", async () => {
    const blocks = [
      { type: "aws_subnet", count: 30 },
      { type: "aws_route_table", count: 30, alias: "west" },
      { type: "aws_ami", count: 20, isData: true },
      { type: "aws_instance", count: 20, isNew: true },
      { type: "aws_iam_group", count: 60 },
    ];
    const code = `provider "aws" { alias = "west" }
      import {
        for_each = range(20)
        to       = aws_instance.all[each.key]
        id       = "aws_instance \${each.key}"
      }`;
    const { peak, problems, calls } = await run({ blocks, code, answer: () => ({ ms: 400 }) });
    expect(problems).toEqual([]);
    expect(new Set(calls.map(({ kind }) => kind))).toEqual(new Set(["read", "plan", "import"]));
    expect([peak(/^aws_(?!iam)/), peak(/iam/), peak()]).toEqual([10, 10, 20]);
  });

  it("are ten for another provider beside it", async () => {
    const others = ["other_a", "other_b"].map((type) => ({ type, count: 60 }));
    const { peak } = await run({ blocks: [...fourServices, ...others] });
    expect([peak(/other/), peak()]).toEqual([10, 24]);
  });

  it.each([
    ['provider "aws" { max_retries = 24 }', 10],
    ['provider "aws" { max_retries = "1" }', 10],
    ['provider "aws" { token_bucket_rate_limiter_capacity = 500 }', 10],
    ['provider "aws" { max_retries = parseint(formatdate("YYYY", timestamp()), 10) }', 10],
    ['provider "aws" { max_retries = 25 }', 24],
    ['provider "aws" { max_retries = 0 }', 24],
    ['provider "aws" { max_retries = null }', 24],
  ])("follow the retries: %s", async (code, limit) => {
    expect((await run({ code })).peak()).toBe(limit);
  });

  it("are ten from the start if a configuration that starts late lowers the retries", async () => {
    const code = 'provider "aws" {\nalias = "late"\nmax_retries = length(aws_subnet.all) / 10\n}\n';
    const { peak, changes } = await run({
      blocks: [...fourServices, { type: "aws_vpc", count: 1, alias: "late" }],
      code,
    });
    expect([peak(), changes]).toEqual([10, []]);
  });
});

describe("the brake", () => {
  it("returns to ten when crowded reads are slow", async () => {
    const { brake, peak } = await run({
      answer: ({ beside, at }) => (at > 0 && beside.length > 10 ? { ms: 2500 } : {}),
    });
    expect(brake).toMatchObject({ cause: "slowReads", limit: 10 });
    expect(peak(/./, brake.at)).toBe(10);
  });

  it("stays off for a few late answers, and for a type that is always slow", async () => {
    const blocks = [...fourServices, { type: "aws_s3_bucket", count: 20 }];
    const isLate = ({ type, id }) => type === "aws_s3_bucket" || ["aws_subnet 5", "aws_iam_group 20"].includes(id);
    const { brake } = await run({
      blocks,
      answer: (call) => (call.kind === "read" && isLate(call) ? { ms: 3000 } : {}),
    });
    expect(brake).toBeUndefined();
  });

  it("stays off if an object of a slow type is found gone at once", async () => {
    const blocks = [...fourServices, { type: "aws_s3_bucket", count: 30 }];
    const ofBucket = (id) => (id === "aws_s3_bucket 0" ? { ms: 100, outcome: "gone" } : { ms: 3000 });
    const answer = ({ kind, type, id }) => (kind === "read" && type === "aws_s3_bucket" ? ofBucket(id) : {});
    expect((await run({ blocks, answer })).brake).toBeUndefined();
  });
});

it("gives a service with slow reads no fewer than five places", async () => {
  const answer = ({ kind, at }) => (kind === "read" && at > 0 ? { ms: 5000 + (at % 7) * 100 } : {});
  const { calls } = await run({ blocks: [{ type: "aws_route53_record", count: 60 }], answer });
  const crowds = calls.filter(({ kind, at }) => kind === "read" && at > 0).map(({ beside }) => beside.length);
  expect(Math.min(...crowds.slice(10))).toBe(5);
});

describe("width changes no result", () => {
  it.each([
    ["read", "failed"],
    ["read", "gone"],
    ["plan", "failed"],
  ])("if a crowded %s has %s", async (failing, outcome) => {
    const answer = ({ kind, beside }) => (kind === failing && beside.length > 10 ? { outcome } : {});
    const { problems, actions, events, calls } = await run({ answer });
    expect(calls.filter(({ kind }) => kind === failing).length).toBeGreaterThan(120);
    expect([problems, actions]).toEqual([[], []]);
    expect(events.filter(({ kind }) => kind === "refreshStart")).toHaveLength(120);
  });

  it("if a quota stays drained for a moment after the crowd", async () => {
    const wasCrowded = (calls, now) => calls.some(({ at, beside }) => beside.length > 10 && now - at < 1000);
    const answer = ({ kind, at }, calls) => (kind === "read" && wasCrowded(calls, at) ? { outcome: "gone" } : {});
    expect((await run({ answer })).actions).toEqual([]);
  });

  it.each([
    ["failed", ["read aws_subnet 7"], []],
    ["gone", [], ["create aws_subnet.all[7]"]],
  ])("and an object that has really %s is reported once, after a read at ten", async (outcome, ...expected) => {
    const answer = ({ kind, id }) => (kind === "read" && id === "aws_subnet 7" ? { outcome } : {});
    const { problems, actions, readsOf } = await run({ answer });
    expect([problems, actions]).toEqual(expected);
    expect(readsOf("aws_subnet 7")).toHaveLength(2);
    expect(readsOf("aws_subnet 7")[1].beside.length).toBeLessThanOrEqual(10);
  });

  it("and a plan that was never wide repeats nothing", async () => {
    const blocks = [{ type: "aws_subnet", count: 30 }];
    const { readsOf } = await run({ blocks, answer: ({ id }) => (id === "aws_subnet 7" ? { outcome: "failed" } : {}) });
    expect(readsOf("aws_subnet 7")).toHaveLength(1);
  });

  it("and expired credentials do not make every read wait for a repeat", async () => {
    const { calls, problems } = await run({ answer: () => ({ ms: 400, outcome: "failed" }) });
    expect(problems).toHaveLength(120);
    expect(calls.length).toBeLessThan(170);
  });

  it("and a function is invoked once, at ten", async () => {
    const invocation = { type: "aws_lambda_invocation", count: 1, isData: true, needs: ["aws_vpc"] };
    const blocks = [...fourServices, { type: "aws_vpc", count: 1 }, invocation];
    const answer = ({ type }) => (type === invocation.type ? { outcome: "failed" } : {});
    const { readsOf, problems, peak } = await run({ blocks, answer });
    expect(peak()).toBe(24);
    expect(readsOf("aws_lambda_invocation 0").map(({ beside }) => beside.length > 10)).toEqual([false]);
    expect(problems).toEqual(["read aws_lambda_invocation 0"]);
  });

  it.each(["failed", "gone"])(
    "and an interrupt drops a read that has %s, and waits for its repeat",
    async (outcome) => {
      const interrupt = new AbortController();
      const answer = ({ beside }, calls) => {
        if (calls.length === 1) setTimeout(() => interrupt.abort(), 600);
        return calls.length <= 24 && beside.length > 10 ? { outcome } : {};
      };
      const { calls, problems, actions, seconds } = await run({ answer, context: { signal: interrupt.signal } });
      expect([problems, actions]).toEqual([["execution halted"], []]);
      expect(calls.filter(({ at }) => at > 600)).toEqual([]);
      expect(seconds).toBeLessThan(1);
    },
  );
});

describe("for any provider", () => {
  const quick = ["a", "b", "c", "d", "e", "f"].map((name) => ({ type: `other_${name}`, count: 30 }));

  it("a slow type does not start last", async () => {
    const answer = ({ kind, type }) => (kind === "read" && type === "other_slow" ? { ms: 5000 } : {});
    const { seconds } = await run({ blocks: [...quick, { type: "other_slow", count: 8 }], answer });
    const leastSeconds = (180 * 0.4 + 8 * 5) / 10;
    expect(seconds).toBeLessThan(1.05 * leastSeconds);
  });

  it.each([
    ["a data source", { type: "other_late", count: 1, isData: true, needs: ["other_a"] }, ""],
    [
      "a provider",
      { type: "other_late", count: 1, alias: "late" },
      'provider "other" {\nalias = "late"\nmax_retries = length(other_a.all)\n}\n',
    ],
  ])("what %s waits for is read early", async (_, block, code) => {
    const { readsOf, seconds } = await run({ blocks: [...quick, block], code });
    expect(readsOf("other_late 0")[0].at / 1000).toBeLessThan(seconds / 2);
  });
});
