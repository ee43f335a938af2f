import { describe, expect, it } from "vitest";
import { TimedCloud, takes, timed } from "../../testing/timed-cloud.js";
import { planTimings } from "./plan-timings.js";

const bulk = (body = "") => timed("test_quick.bulk", 7, `count = 120\n ${body}`);
const chain = (cluster = "") =>
  `${timed("test_quick.network", 1)}locals { network = test_quick.network.result }
   module "m" {\n source = "./m"\n v = local.network\n}
   ${timed("test_slow.cluster", 100, `fixed = module.m.out\n ${cluster}`)}`;
const files = (main: string, rules = "") => ({
  "main.tf": main,
  "m/main.tf": `variable "v" {}\n${timed("test_quick.subnet", 2, "value = var.v")}output "out" { value = test_quick.subnet.result }`,
  "landform.hcl": rules,
});

/** The steps that took time, as `ACTION ADDRESS RAN`. It checks that running and waiting add up to the apply's length. */
function steps({ timings, now }: TimedCloud): readonly string[] {
  expect([timings?.elapsedMs, timings && timings.ranMs + timings.waitedMs]).toEqual([now * 1000, now * 1000]);
  return (timings?.chain ?? []).flatMap(({ action, address, ranMs }) =>
    ranMs > 0 ? `${action} ${address} ${ranMs / 1000}` : [],
  );
}

const creations = [
  "create test_quick.network 1",
  "create module.m.test_quick.subnet 2",
  "create test_slow.cluster 100",
];

describe("the chain of an apply", () => {
  it.each([
    { name: "by default", settings: {} },
    { name: "with exact", settings: { exact: true } },
    { name: "under a lower limit", settings: { limits: [{ pattern: "test_quick", parallelism: 9 }] } },
  ])("leads through locals and outputs $name, and its rule ends the waits", async ({ settings }) => {
    const cloud = new TimedCloud();
    await cloud.apply(files(bulk() + chain()), settings);
    expect(steps(cloud)).toEqual(creations);
    expect(cloud.timings?.rules).toEqual([{ pattern: "test_slow.cluster", takes: "100s" }]);

    const ruled = new TimedCloud();
    await ruled.apply(files(bulk() + chain(), takes("test_slow.cluster", "100s")), settings);
    expect(steps(ruled)).toEqual(creations);
    expect(ruled.timings).toMatchObject({ waitedMs: 0, rules: [] });
  });

  it("runs backwards in a destroy", async () => {
    const cloud = new TimedCloud();
    await cloud.apply(files(bulk() + chain()));
    await cloud.apply(files(bulk() + chain()), {}, { mode: "destroy" });
    expect(steps(cloud)).toEqual(creations.map((step) => step.replace("create", "delete")).toReversed());
  });

  it.each([
    { kind: "certain", fixed: "value", order: ["delete test_slow.b 9", "update test_quick.a 1"] },
    { kind: "conditional", fixed: "result", order: ["update test_quick.a 1", "delete test_slow.b 9"] },
  ])("has both steps of a $kind replacement", async ({ fixed, order }) => {
    const cloud = new TimedCloud();
    const version = (value: string) =>
      files(timed("test_quick.a", 1, `value = "${value}"`) + timed("test_slow.b", 9, `fixed = test_quick.a.${fixed}`));
    await cloud.apply(version("1"));
    await cloud.apply(version("2"));
    expect(steps(cloud)).toEqual([...order, "create test_slow.b 9"]);
  });

  it.each(["", 'takes = "9m"'])("leads through the waves of a rollout %s", async (setting) => {
    const cloud = new TimedCloud();
    const rule = `lifecycle "test_slow.node" {\n rollout = 1\n ${setting}\n}`;
    const version = (value: string) => files(timed("test_slow.node", 5, `count = 3\n value = "${value}"`), rule);
    await cloud.apply(version("1"));
    await cloud.apply(version("2"));
    expect(steps(cloud)).toEqual([0, 1, 2].map((index) => `update test_slow.node[${index}] 5`));
  });

  it("ends with a change that has failed", async () => {
    const cloud = new TimedCloud();
    const later = timed("test_quick.later", 1, "depends_on = [test_slow.cluster]");
    expect(await cloud.apply(files(bulk() + chain('value = "fail"') + later))).toContain("Creation failed");
    expect(steps(cloud)).toEqual(creations);
  });

  it.each(["", takes("test_slow.cluster", "9m")])(
    "has no change that an interrupt kept from starting",
    async (rules) => {
      const cloud = new TimedCloud();
      const interrupt = new AbortController();
      cloud.onCall = (name) => name === "create bulk25" && interrupt.abort();
      await cloud.apply(files(bulk() + chain(), rules), { signal: interrupt.signal });
      expect(cloud.calls.at(-1)?.name).toBe("create bulk25");
      expect(steps(cloud).length).toBe(cloud.timings?.chain.length);
    },
  );
});

describe("the suggested rule", () => {
  it.each([
    { case: "all objects are alike", main: timed("test_quick.bulk", 7, "count = 11"), parallelism: 10 },
    { case: "nothing has waited", main: chain(), parallelism: 10 },
    { case: "the places were always full", main: bulk() + chain(), parallelism: 1 },
  ])("is absent if $case", async ({ main, parallelism }) => {
    const cloud = new TimedCloud();
    await cloud.apply(files(main), { parallelism });
    expect(cloud.timings?.rules).toEqual([]);
  });

  it.each([
    { body: "count = 2", seconds: "540", pattern: "module.m.test_slow.node" },
    { body: "count = 60", seconds: "count.index == 59 ? 540 : 7", pattern: 'module.m["a"].test_slow.node[59]' },
  ])("names $pattern, and works", async ({ body, seconds, pattern }) => {
    const main = (rules: string) => ({
      ...files(`${bulk()}module "m" {\n source = "./m"\n for_each = toset(["a"])\n}`, rules),
      "m/main.tf": timed("test_slow.node", seconds, body),
    });
    const [first, second] = [new TimedCloud(), new TimedCloud()];
    await first.apply(main(""));
    expect(first.timings?.rules).toEqual([{ pattern, takes: "9m" }]);
    await second.apply(main(takes(pattern, "9m")));
    expect(second.now).toBe(540);
  });
});

it("sums up the reads of a plan by type", () => {
  const reads = (mode: "managed" | "data", type: string, durations: readonly number[]) =>
    durations.map((elapsedMs) => ({ resource: { mode, type, name: "a" }, elapsedMs }));
  const all = [...reads("data", "a", [100, 300]), ...reads("managed", "a", [...Array(49).fill(200), 800])];
  expect(planTimings(all, 2000, { limit: 10, higherLimit: 25 })).toEqual({
    operation: "plan",
    elapsedMs: 2000,
    reads: [
      { type: "a", count: 50, sumMs: 10_600, medianMs: 200 },
      { type: "data.a", count: 2, sumMs: 400, medianMs: 200 },
    ],
    bound: { limit: 10, leastMs: 1100 },
    higherBound: { limit: 25, leastMs: 800 },
  });
  expect(planTimings(all, 2000, { limit: 25, higherLimit: 50 }).higherBound).toBeUndefined();
  expect(planTimings(all, 2000, { limit: 10 }).higherBound).toBeUndefined();
});

describe("the bound of a plan that reads widely", () => {
  const reads = (service: string | undefined, count: number) =>
    Array.from({ length: count }, () => ({
      resource: { mode: "managed", type: "a", name: "a" },
      elapsedMs: 100,
      service,
    }));
  const limits = { limit: 24, limitPerService: 10, higherLimit: 48 };

  it.each([
    {
      limit: "the overall limit",
      all: ["aws.ec2", "aws.iam", "aws.s3"].flatMap((each) => reads(each, 80)),
      want: 1000,
    },
    { limit: "that of one service", all: [...reads("aws.ec2", 200), ...reads("aws.iam", 40)], want: 2000 },
    { limit: "that of other providers", all: [...reads(undefined, 200), ...reads("aws.iam", 40)], want: 2000 },
  ])("follows $limit", ({ all, want }) => {
    const { bound, higherBound } = planTimings(all, 3000, limits);
    expect(bound).toEqual({ limit: 24, limitPerService: 10, leastMs: want });
    expect(higherBound).toEqual({ limit: 48, leastMs: 500 });
  });

  it("suggests a higher limit only if that could save a tenth of the plan", () => {
    const all = ["aws.ec2", "aws.iam", "aws.s3"].flatMap((each) => reads(each, 80));
    expect(planTimings(all, 4000, limits).higherBound).toEqual({ limit: 48, leastMs: 500 });
    expect(planTimings(all, 6000, limits).higherBound).toBeUndefined();
  });

  it("suggests no higher limit after the brake", () => {
    const brake = { afterMs: 900, limit: 10, cause: "slowReads" };
    const timings = planTimings(reads("aws.ec2", 200), 3000, { ...limits, brake });
    expect([timings.brake, timings.higherBound]).toEqual([brake, undefined]);
  });
});
