import { Gauge, Histogram, Registry } from "prom-client";
import type { Database } from "../database/database.js";
import { type Sql, sql } from "../database/sql.js";

/** The metrics need no token, so they are totals and name nothing. */
export interface Metrics {
  readonly registry: Registry;
  observe(endpoint: string, status: number, seconds: number): void;
}

const gauges: readonly {
  readonly name: string;
  readonly help: string;
  readonly label?: string;
  readonly query: Sql;
}[] = [
  {
    name: "runs",
    help: "Runs that have not ended",
    label: "status",
    query: sql`SELECT status AS label, count(*) AS value FROM runs WHERE ended_at IS NULL GROUP BY status`,
  },
  {
    name: "held_runs",
    help: "Runs that wait for a person after an interruption",
    query: sql`SELECT count(*) AS value FROM runs WHERE ended_at IS NULL AND hold_reason IS NOT NULL`,
  },
  {
    name: "workers",
    help: "Workers that were seen in the last 15 seconds",
    query: sql`SELECT count(*) AS value FROM workers WHERE NOT is_dead AND seen_at > now() - interval '15 seconds'`,
  },
  {
    name: "workspaces",
    help: "Workspaces",
    query: sql`SELECT coalesce(sum(workspace_count), 0) AS value FROM organizations`,
  },
  {
    name: "drifted_workspaces",
    help: "Workspaces whose last check found drift",
    query: sql`SELECT count(*) AS value FROM workspaces WHERE drift ->> 'status' = 'drifted'`,
  },
];

export function createMetrics(database: Database): Metrics {
  const registry = new Registry();
  for (const { name, help, label, query } of gauges) {
    const gauge: Gauge = new Gauge({
      name: `landform_${name}`,
      help,
      labelNames: label === undefined ? [] : [label],
      registers: [registry],
      async collect() {
        const rows = await database.rows<{ label?: string; value: number }>(query);
        gauge.reset();
        for (const row of rows) gauge.set(label === undefined ? {} : { [label]: row.label }, row.value);
      },
    });
  }
  const requests = new Histogram({
    name: "landform_request_seconds",
    help: "Time that this server took to answer",
    labelNames: ["endpoint", "status"],
    buckets: [0.005, 0.025, 0.1, 0.5, 2.5],
    registers: [registry],
  });
  return { registry, observe: (endpoint, status, seconds) => requests.observe({ endpoint, status }, seconds) };
}
