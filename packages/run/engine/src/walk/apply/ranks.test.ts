import { describe, expect, it } from "vitest";
import { TimedCloud, takes, timed } from "../../testing/timed-cloud.js";

const bulk = (body = "") => timed("test_quick.bulk", 7, `count = 60\n ${body}`);
const chain = (body = "") =>
  timed("test_quick.network", 1, body) +
  timed("test_quick.subnet", 2, `depends_on = [test_quick.network]\n ${body}`) +
  timed("test_slow.cluster", 100, `depends_on = [test_quick.subnet]\n ${body}`);
const rule = takes("test_slow.cluster", "9m");
const files = (main: string, rules = rule) => ({ "main.tf": main, "landform.hcl": rules });

interface Job {
  readonly name: string;
  readonly seconds: number;
  readonly after: readonly Job[];
}

/** Jobs whose durations make ties rare, and each of which needs up to two earlier ones. */
function randomJobs(seed: number): readonly Job[] {
  let state = seed;
  const below = (limit: number): number => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  const jobs: Job[] = [];
  for (let index = 0; index < 90; index++) {
    const after = [...new Set([below(300), below(300)])].flatMap((at) => jobs[at] ?? []);
    const seconds = 1000 + below(below(15) === 0 ? 900_000 : 50_000);
    jobs.push({ name: `j${String(index).padStart(2, "0")}`, seconds, after });
  }
  return jobs;
}

/** When a list scheduler with ten places ends. It takes the highest rank, and among equals the job that was ready first. */
function predictedEnd(jobs: readonly Job[], stated: (job: Job) => number): number {
  const rank = (job: Job): number =>
    stated(job) + Math.max(0, ...jobs.filter(({ after }) => after.includes(job)).map(rank));
  const ready = jobs.filter(({ after }) => after.length === 0);
  const running: { job: Job; end: number }[] = [];
  const done = new Set<Job>();
  for (let now = 0; ;) {
    ready.sort((a, b) => rank(b) - rank(a));
    for (const job of ready.splice(0, 10 - running.length)) running.push({ job, end: now + job.seconds });
    const next = running.sort((a, b) => a.end - b.end).shift();
    if (next === undefined) return now;
    now = next.end;
    done.add(next.job);
    ready.push(...jobs.filter(({ after }) => after.includes(next.job) && after.every((each) => done.has(each))));
  }
}

describe.each([1, 2, 3])("the random graph %i", (seed) => {
  const jobs = randomJobs(seed);
  const block = ({ name, seconds, after }: Job) =>
    timed(`test_quick.${name}`, seconds, `depends_on = [${after.map((each) => `test_quick.${each.name}`).join()}]`);

  it.each([
    { rules: "no rule", ruled: [], tolerance: 0.02 },
    { rules: "three rules", ruled: jobs.toSorted((a, b) => b.seconds - a.seconds).slice(0, 3), tolerance: 0.02 },
    { rules: "all durations", ruled: jobs, tolerance: 0 },
  ])("takes as long as a list scheduler with $rules, and keeps its edges and limit", async ({ ruled, tolerance }) => {
    const cloud = new TimedCloud();
    const rules = ruled.map(({ name, seconds }) => takes(`test_quick.${name}`, `${seconds}s`));
    expect(await cloud.apply(files(jobs.map(block).join(""), rules.join("")))).toBe("");
    const predicted = predictedEnd(jobs, (job) => (ruled.some((each) => each === job) ? job.seconds : 0));
    expect(Math.abs(cloud.now / predicted - 1)).toBeLessThanOrEqual(tolerance);
    expect(cloud.calls.map(({ name }) => name).sort()).toEqual(jobs.map(({ name }) => `create ${name}`));
    expect(cloud.peak()).toBe(10);
    expect(cloud.timings && cloud.timings.ranMs + cloud.timings.waitedMs).toBe(cloud.now * 1000);
    const start = ({ name }: Job) => cloud.startOf(`create ${name}`) ?? Number.NaN;
    expect(jobs.filter((job) => job.after.some((each) => start(each) + each.seconds > start(job)))).toEqual([]);
  });
});

describe("takes", () => {
  it.each([
    { name: "by default", settings: {} },
    { name: "with exact", settings: { exact: true } },
    { name: "with one place", settings: { parallelism: 1 } },
    { name: "under a lower limit", settings: { limits: [{ pattern: "test_quick", parallelism: 2 }] } },
  ])("starts a slow object and what it needs without a wait $name", async ({ settings }) => {
    const cloud = new TimedCloud();
    expect(await cloud.apply(files(bulk() + chain()), settings)).toBe("");
    expect(cloud.startOf("create cluster")).toBe(3);
    expect(cloud.peak("bulk")).toBeLessThanOrEqual(settings.limits?.[0]?.parallelism ?? settings.parallelism ?? 10);
  });

  it("reaches one instance in a module, through its variable", async () => {
    const cloud = new TimedCloud();
    const call = `module "m" {\n source = "./m"\n v = test_quick.network.result\n}\n`;
    await cloud.apply({
      ...files(bulk() + timed("test_quick.network", 1) + call, takes("module.m.test_slow.node[17]", "1h")),
      "m/main.tf": `variable "v" {}\n${timed("test_slow.node", 5, "count = 20\n value = var.v")}`,
    });
    expect(cloud.startOf("create node17")).toBe(1);
  });

  it("starts a slow deletion first, after what must go before it", async () => {
    const cloud = new TimedCloud();
    const main = files(
      bulk() + timed("test_slow.cluster", 100) + timed("test_quick.z", 2, "depends_on = [test_slow.cluster]"),
    );
    await cloud.apply(main);
    await cloud.apply(main, {}, { mode: "destroy" });
    expect(cloud.startOf("destroy cluster")).toBe(2);
  });

  it.each([
    { kind: "certain", fixed: "test_quick.source.value" },
    { kind: "conditional", fixed: "test_quick.source.result" },
  ])("is ignored in an apply with a $kind replacement", async ({ fixed }) => {
    const callsWith = async (rules: string) => {
      const cloud = new TimedCloud();
      const version = (value: string) =>
        files(
          bulk(value) + timed("test_quick.source", 1, value) + timed("test_slow.cluster", 100, `fixed = ${fixed}`),
          rules,
        );
      await cloud.apply(version('value = "1"'));
      expect(await cloud.apply(version('value = "2"'))).toBe("");
      expect(cloud.timings?.rules).toEqual([]);
      return cloud.calls;
    };
    expect(await callsWith(rule)).toEqual(await callsWith(""));
  });

  it("counts in an apply that only forgets objects beside its creations", async () => {
    const cloud = new TimedCloud();
    await cloud.apply({ "main.tf": timed("test_quick.old", 1) });
    const removed = "removed {\n from = test_quick.old\n lifecycle { destroy = false }\n}\n";
    await cloud.apply(files(bulk() + chain() + removed));
    expect(cloud.startOf("create cluster")).toBe(3);
  });

  it.each([
    { name: "matches nothing", rules: takes("test_slow.other", "9m"), output: /^warning: .* rule matches nothing/ },
    { name: "is zero", rules: takes("test_slow.cluster", "0s"), output: /^$/ },
  ])("leaves the order as it is if the rule $name", async ({ rules, output }) => {
    const [plain, ruled] = [new TimedCloud(), new TimedCloud()];
    await plain.apply({ "main.tf": bulk() + chain() });
    expect(await ruled.apply(files(bulk() + chain(), rules))).toMatch(output);
    expect(ruled.calls).toEqual(plain.calls);
    expect(plain.startOf("create cluster")).toBeGreaterThan(40);
  });

  it.each(['"soon"', '"9"', "9", '"-1m"', '""', "null", '["9m"]'])("refuses the duration %s", async (value) => {
    const rules = `lifecycle "test_slow.cluster" {\n takes = ${value}\n}`;
    expect(await new TimedCloud().apply(files(chain(), rules))).toMatch(
      /^error: landform.hcl:2.*Invalid lifecycle rule; "takes" estimates/,
    );
  });
});
