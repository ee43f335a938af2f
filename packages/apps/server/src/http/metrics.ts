import { Gauge, Histogram, Registry } from "prom-client";
import type { Database, Store } from "../database/database.js";
import { secondsAgo } from "../database/expressions.js";
import { loadOfPools } from "../pools/pool-queue.js";
import { countRows } from "../store/count-rows.js";
import { halfAppliedWorkspaces } from "../store/half-applied.js";
import { selectSilentJobs } from "../store/jobs.js";
import { listAllPools } from "../store/pools.js";
import { hasDrifted, isStayingBehind } from "../store/workspaces.js";

/** The metrics need no token, so they are totals, and name nothing but the IDs of pools. */
export interface Metrics {
  readonly registry: Registry;
  observe(endpoint: string, status: number, seconds: number): void;
}

const totals: readonly {
  readonly name: string;
  readonly help: string;
  readonly read: (store: Store) => Promise<number>;
}[] = [
  {
    name: "held_runs",
    help: "Runs that wait for a person although they were approved in advance",
    read: ({ query }) =>
      countRows(query.selectFrom("runs").where("endedAt", "is", null).where("holdReason", "is not", null)),
  },
  {
    name: "restored_workspaces",
    help: "Workspaces whose next apply needs a person, because a failover or a restore may have lost writes",
    read: ({ query }) => countRows(query.selectFrom("workspaces").where("isRestored", "=", true)),
  },
  {
    name: "silent_runs",
    help: "Runs whose worker has stopped answering, and that no other has taken over",
    read: (store) => countRows(selectSilentJobs(store)),
  },
  {
    name: "workers",
    help: "Workers with the database that were seen in the last 15 seconds",
    read: ({ query }) =>
      countRows(
        query
          .selectFrom("workers")
          .where("isDead", "=", false)
          .where("tokenId", "is", null)
          .where("seenAt", ">", secondsAgo(15)),
      ),
  },
  {
    name: "workspaces",
    help: "Workspaces",
    async read({ query }) {
      const sum = query
        .selectFrom("organizations")
        .select((eb) => eb.fn.sum<number | null>("workspaceCount").as("sum"));
      return (await sum.executeTakeFirstOrThrow()).sum ?? 0;
    },
  },
  {
    name: "behind_workspaces",
    help: "Workspaces that lack a commit or a changed output, and have no run under way",
    read: ({ query }) => countRows(query.selectFrom("workspaces").where(isStayingBehind)),
  },
  {
    name: "half_applied_workspaces",
    help: "Workspaces whose apply has stopped halfway or lacks a round, and that have no run under way",
    read: async (store) => (await halfAppliedWorkspaces(store)).length,
  },
  {
    name: "drifted_workspaces",
    help: "Workspaces whose last check found drift",
    read: ({ query }) => countRows(query.selectFrom("workspaces").where(hasDrifted)),
  },
];

export function createMetrics(database: Database): Metrics {
  const registry = new Registry();
  const runs: Gauge = new Gauge({
    name: "landform_runs",
    help: "Runs that have not ended",
    labelNames: ["status"],
    registers: [registry],
    async collect() {
      const counts = await database.query
        .selectFrom("runs")
        .select((eb) => ["status", eb.fn.countAll<number>().as("count")])
        .where("endedAt", "is", null)
        .groupBy("status")
        .execute();
      runs.reset();
      for (const { status, count } of counts) runs.set({ status }, count);
    },
  });
  for (const { name, help, read } of totals) {
    const gauge: Gauge = new Gauge({
      name: `landform_${name}`,
      help,
      registers: [registry],
      collect: async () => gauge.set(await read(database)),
    });
  }
  registerPoolGauges(registry, database);
  const requests = new Histogram({
    name: "landform_request_seconds",
    help: "Time that this server took to answer",
    labelNames: ["endpoint", "status"],
    buckets: [0.005, 0.025, 0.1, 0.5, 2.5],
    registers: [registry],
  });
  return { registry, observe: (endpoint, status, seconds) => requests.observe({ endpoint, status }, seconds) };
}

/** Every pool has a series, also one without workers. */
function registerPoolGauges(registry: Registry, database: Database): void {
  const workers: Gauge = new Gauge({
    name: "landform_pool_workers",
    help: "Workers of a pool that are running",
    labelNames: ["pool"],
    registers: [registry],
    async collect() {
      const pools = await listAllPools(database);
      workers.reset();
      for (const { id, workerCount } of pools) workers.set({ pool: id }, workerCount);
    },
  });
  const jobs: Gauge = new Gauge({
    name: "landform_pool_jobs",
    help: "Plans and applies of a pool that are waiting for a worker, or running",
    labelNames: ["pool", "status"],
    registers: [registry],
    async collect() {
      const loads = await loadOfPools(database, await listAllPools(database));
      jobs.reset();
      for (const { pool, waiting, running } of loads) {
        jobs.set({ pool: pool.id, status: "waiting" }, waiting);
        jobs.set({ pool: pool.id, status: "running" }, running);
      }
    },
  });
}
