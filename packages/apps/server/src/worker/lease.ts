import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "@landform/diagnostics";
import { isTransient, type Transaction } from "../database/database.js";
import { deadWorkers, declareDead, hasFailingWorker, renewLease, silentWorkers } from "../store/workers.js";
import type { WorkerParts } from "./claim-job.js";
import { requeue } from "./requeue.js";

const beatsPerLease = 8;
/** After an outage of the database every lease has expired, so the others get time to renew theirs. */
const beatsBeforeTakeover = 3;
/** A takeover can fail, or its worker die. So the workflows of workers that died long ago are looked for too, but seldom. */
const beatsPerSearch = 32;
const takeoverLock = 0x74616b65;

/**
 * Renew this worker's lease and take over from dead workers. Resolves when this worker has itself been declared dead.
 * A renewal waits for nothing else that the worker does, or others would take a busy worker for a dead one.
 */
export async function keepLease(worker: WorkerParts): Promise<void> {
  const { id, database, settings, log } = worker;
  let [beats, lastBeatAt] = [0, performance.now()];
  let isReachable = true;
  let takeover: Promise<void> | undefined;
  for (; ; await sleep(settings.leaseMs / beatsPerLease)) {
    try {
      if (!(await renewLease(database.reserved, id))) return;
      // The machine may have been suspended, together with the other workers.
      beats = performance.now() - lastBeatAt > settings.leaseMs / 2 ? 0 : beats + 1;
      lastBeatAt = performance.now();
      isReachable = true;
      takeover ??= takeOver(worker, beats).finally(() => (takeover = undefined));
    } catch (error) {
      if (isReachable) log(`The database does not answer: ${messageOf(error)}`);
      [beats, isReachable] = [0, false];
    }
  }
}

async function takeOver(worker: WorkerParts, beats: number): Promise<void> {
  try {
    const isSearchDue = beats % beatsPerSearch === 1;
    if (!isSearchDue && !(await hasFailingWorker(worker.database.reserved, worker.settings.leaseMs / 1000))) return;
    if (beats > beatsBeforeTakeover) await expireLeases(worker);
    await resumeOrphans(worker);
  } catch (error) {
    // The renewals report an outage.
    if (!isTransient(error)) worker.log(`Failed to take over from dead workers: ${messageOf(error)}`);
  }
}

async function expireLeases({ database, settings, log }: WorkerParts): Promise<void> {
  for (const id of await silentWorkers(database.reserved, settings.leaseMs / 1000)) {
    await database.transaction((transaction) => declareDead(transaction, id));
    log(`${id} has lost its lease: the worker has stopped answering, so other workers take over its runs`);
  }
}

/** Put the workflows of dead workers back into their queues. DBOS does not check their owner, so one worker at a time does. */
function resumeOrphans({ database }: WorkerParts): Promise<void> {
  return database.transaction(async (transaction) => {
    const executorId = await deadWorkers(transaction);
    if (executorId.length > 0 && (await tryTakeoverLock(transaction))) await requeue(database, { executorId });
  });
}

async function tryTakeoverLock({ query }: Transaction): Promise<boolean> {
  const attempt = query.selectNoFrom((eb) =>
    eb.fn<boolean>("pg_try_advisory_xact_lock", [eb.val(takeoverLock)]).as("isLocked"),
  );
  return (await attempt.executeTakeFirstOrThrow()).isLocked;
}
