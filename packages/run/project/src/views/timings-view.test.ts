import { expect, it } from "vitest";
import { rootsTimingsText } from "./roots-timings-view.js";
import { timingsJson, timingsText } from "./timings-view.js";

const braked = {
  operation: "plan",
  elapsedMs: 4000,
  reads: [{ type: "aws_iam_role", count: 100, sumMs: 30_000, medianMs: 250 }],
  bound: { limit: 24, limitPerService: 10, leastMs: 3000 },
  brake: { afterMs: 1500, limit: 10, cause: "slowReads" },
};
const narrow = {
  operation: "plan",
  elapsedMs: 2500,
  reads: [{ type: "aws_iam_role", count: 50, sumMs: 20_000, medianMs: 400 }],
  bound: { limit: 10, leastMs: 2000 },
  higherBound: { limit: 25, leastMs: 800 },
};
const idle = { operation: "plan", elapsedMs: 100, reads: [], bound: { limit: 10, leastMs: 0 } };
const applied = {
  operation: "apply",
  elapsedMs: 9000,
  ranMs: 5000,
  waitedMs: 4000,
  chain: [{ address: "cloud_cluster.main", action: "create", ranMs: 5000, waitedMs: 4000 }],
  rules: [{ pattern: "cloud_cluster.main", takes: "5s" }],
};

it("gives the limits of a wide plan, and the time and cause of its brake", () => {
  expect(timingsText(braked)).toMatchInlineSnapshot(`
    "
    Timings: the plan took 4.0 seconds. It read these types from providers, with times in seconds:

       reads      sum   median
         100     30.0     0.25  aws_iam_role
         100     30.0           in all

    Up to 24 reads run in parallel, and 10 for one service, so reading accounts for at least 3.0 seconds of the plan.
    After 1.5 seconds, the plan went back to 10 reads at once: reads became slow, as they do when a service throttles them.
    "
  `);
  expect(timingsJson(braked)).toMatchObject({
    bound: { limit: 24, limit_per_service: 10, least_seconds: 3 },
    brake: { after_seconds: 1.5, limit: 10, cause: "slow_reads" },
  });
});

it("sums up the roots and rounds of a run", () => {
  const steps = [
    { root: "app", timings: idle, endedMs: 200 },
    { root: "new", timings: idle, endedMs: 300 },
    { root: "network", timings: braked, endedMs: 4100 },
    { root: "app", timings: narrow, endedMs: 6700 },
    { root: "app", timings: applied, endedMs: 15_800 },
  ];
  expect(rootsTimingsText(steps)).toMatchInlineSnapshot(`
    "
    Timings: the run took 15.8 seconds. Its roots, in seconds:

        plan    apply    ended    limit    bound
         2.6      9.0     15.8       10      2.0  app
         4.0               4.1       24      3.0  network
         0.1               0.3                    new

    The reads of all plans:

       reads      sum     mean
         150     50.0     0.33  aws_iam_role
         150     50.0           in all

    [network] After 1.5 seconds, the plan went back to 10 reads at once: reads became slow, as they do when a service throttles them.
    With read_parallelism = 25 in landform.hcl, the reads of app would need at least 0.8 seconds, unless a service throttles them.

    The chain that ended last in each apply:

         ran   waited
         5.0      4.0  [app] cloud_cluster.main (create)
         5.0      4.0  [app] in all

    To start the slow object first, add this to the landform.hcl of app:

      lifecycle "cloud_cluster.main" {
        takes = "5s"
      }
    "
  `);
});
