import { messageOf } from "@landform/diagnostics";
import { landformVersion } from "@landform/system";
import { type Database, isTransient } from "../database/database.js";
import { type DatabaseSettings, openDatabase } from "../database/open-database.js";
import { type Log, SetupError } from "../errors.js";
import { Health } from "../health.js";
import { listPools } from "../store/pools.js";
import { endedRunIds } from "../store/runs.js";
import { declareDead, registerWorker } from "../store/workers.js";
import { checkDatabaseLogin } from "./check-database-login.js";
import type { WorkerParts } from "./claim-job.js";
import { JobRunner } from "./job-runner.js";
import { keepLease } from "./lease.js";
import { keepTidy, openMachine } from "./open-machine.js";
import { newWorkerId, type RunningWorker } from "./running-worker.js";
import type { WorkerSettings } from "./settings.js";
import { watchRepositories } from "./watch-repositories.js";
import { launchWorkflows } from "./workflows.js";

/** Start a worker that has the database. Throws a `SetupError` if it cannot start. */
export async function startWorker(
  connection: DatabaseSettings,
  settings: WorkerSettings,
  log: Log,
): Promise<RunningWorker> {
  const machine = await openMachine(settings, log);
  const database = await openDatabase(connection, log);
  await checkDatabaseLogin(machine, database).catch(async (error: unknown) => {
    await database.close();
    if (error instanceof SetupError) throw error;
    throw new SetupError("Failed to check that the database needs a password", messageOf(error));
  });
  const poolId = settings.pool === undefined ? null : await poolNamed(database, settings.pool);
  const worker: WorkerParts = { id: newWorkerId(), poolId, database, settings, log };
  const jobs = new JobRunner(machine);
  await registerWorker(database, { id: worker.id, poolId, version: landformVersion }).catch(explainOutage);
  const expelled = keepLease(worker).then(
    () =>
      new SetupError(
        "This worker has lost its lease",
        "It did not reach the database for longer than -lease allows, so other workers have taken over its runs. Check its connection, and start it again.",
      ),
  );
  keepTidy(machine, (runIds) => endedRunIds(database, runIds));
  const health = new Health(() => database.connector.silenceMs);
  await launchWorkflows(worker, jobs, health).catch(explainOutage);
  // A pool's network may not reach the forges.
  if (poolId === null) void watchRepositories(worker);
  return {
    id: worker.id,
    finished: jobs.finished,
    expelled,
    health,
    isConnected: () =>
      database.ping().then(
        () => true,
        () => false,
      ),
    drain: (demand) => jobs.drain(demand),
    async retire() {
      await database.transaction((transaction) => declareDead(transaction, worker.id)).catch(() => undefined);
      await database.restoreWatch.stop();
    },
  };
}

async function poolNamed(database: Database, fullName: string): Promise<string> {
  const [organization = "", ...rest] = fullName.split("/");
  const pool = (await listPools(database, organization).catch(explainOutage)).find(
    ({ name }) => name === rest.join("/"),
  );
  if (pool !== undefined) return pool.id;
  await database.close();
  throw new SetupError(
    "Invalid -pool",
    `There is no pool ${JSON.stringify(fullName)}. Create it on the organization's Pools tab, and name it as ORGANIZATION/NAME.`,
  );
}

function explainOutage(error: unknown): never {
  if (!isTransient(error)) throw error;
  throw new SetupError(
    "Failed to open the database",
    `The connection broke while the worker started: ${messageOf(error)}`,
  );
}
