import { setTimeout } from "node:timers/promises";
import { messageOf } from "@landform/diagnostics";
import type { Log } from "../errors.js";
import type { Database, Transaction } from "./database.js";
import { findHiddenParts, type Identity, lockIdentity, readIdentity, storeIdentity } from "./database-identity.js";
import { listRunning, type ProcessRecord } from "./process-record.js";
import { beginRestoreHold, confirmWorkspaces, findRestoreHold } from "./restore-hold.js";
import { isTransient } from "./transient-errors.js";

const intervalMs = 1000;
/** Long enough for every process to replace its silent connections. */
const proofWaitMs = 60_000;
const stopWaitMs = 2000;

const holdAdvice =
  'The next apply of each workspace waits for a person. Once you have checked them, end the hold in the list of workspaces, or run "landform server -end-restore".';

/**
 * Begins the hold when the database may have lost writes, and logs it. A failover holds nothing if every process that was
 * running finds all its writes again. Any other change of the database's identity holds, and so does any missing write.
 */
export class RestoreWatch {
  readonly #database: Database;
  readonly #record: ProcessRecord;
  readonly #log: Log;
  #hiddenParts: readonly string[] = [];
  #checking: Promise<boolean> | undefined;
  #waitingSince: number | undefined;
  #isStopped = false;
  /** As of the last check that was decided. */
  #knownIdentity: string | undefined;
  #loggedHoldTime = -1;

  constructor(database: Database, record: ProcessRecord, log: Log) {
    this.#database = database;
    this.#record = record;
    this.#log = log;
  }

  /** Check now, and then every second. */
  async start(): Promise<void> {
    await this.#record.register();
    await this.#check();
    void this.#keepChecking();
  }

  /** Call this before anything that can lead to an apply. After a failover, it waits for the proof or the hold. */
  async settle(): Promise<void> {
    while (!this.#isStopped && !(await this.#check())) await setTimeout(intervalMs);
  }

  /** Call this after a commit that has created or renamed a workspace. */
  noteWorkspace(): void {
    this.#record.noteWorkspace();
  }

  /** Call this after the process's last write, so that no failover waits for its confirmation. Never rejects. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    const removal = Promise.allSettled([this.#checking]).then(() => this.#record.remove());
    await Promise.race([removal.catch(() => undefined), setTimeout(stopWaitMs, undefined, { ref: false })]);
  }

  async #keepChecking(): Promise<void> {
    for (;;) {
      await setTimeout(intervalMs, undefined, { ref: false });
      if (this.#isStopped) return;
      await this.#check().catch((error: unknown) => {
        if (isTransient(error) || this.#isStopped) return;
        this.#log(`Failed to check the database for lost writes: ${messageOf(error)}`);
      });
    }
  }

  /** False while a failover is undecided. */
  #check(): Promise<boolean> {
    this.#checking ??= this.#compare().finally(() => (this.#checking = undefined));
    return this.#checking;
  }

  async #compare(): Promise<boolean> {
    const { current, change, readAt } = await this.#readIdentity();
    const hasOwnWrites = await this.#record.confirm(current, change === "none" ? readAt : undefined);
    if (change !== "none" || !hasOwnWrites) {
      const isDecided = await this.#database.transaction((transaction) => this.#decide(transaction, hasOwnWrites));
      return isDecided && this.#compare();
    }
    this.#waitingSince = undefined;
    await this.#report(current);
    return true;
  }

  /** A change or an error may only mean that the database now hides other parts. */
  async #readIdentity(): Promise<Identity> {
    const { query } = this.#database;
    const identity = await readIdentity(query, this.#hiddenParts).catch((error: unknown) => {
      if (isTransient(error)) throw error;
    });
    if (identity?.change === "none") return identity;
    this.#hiddenParts = await findHiddenParts(query);
    return readIdentity(query, this.#hiddenParts);
  }

  /** Store the new identity, with a hold if it needs one. False if other processes still have time to confirm their writes. */
  async #decide(transaction: Transaction, hasOwnWrites: boolean): Promise<boolean> {
    const { query } = transaction;
    await lockIdentity(query);
    const identity = await readIdentity(query, this.#hiddenParts);
    if (identity.change === "restore") {
      await beginRestoreHold(transaction, "The database has been restored or moved.");
    } else if (!hasOwnWrites) {
      await this.#holdForLoss(transaction, identity);
    } else if (identity.change === "failover") {
      const running = await listRunning(query);
      const unconfirmed = running?.filter(({ confirmedIdentity }) => confirmedIdentity !== identity.current).length;
      if (unconfirmed !== undefined && unconfirmed > 0 && this.#mayWaitForProof()) return false;
      if (unconfirmed !== 0) await beginRestoreHold(transaction, describeMissingProof(unconfirmed), running);
    }
    await storeIdentity(query, identity);
    if (!hasOwnWrites) await this.#record.storeCounts(query);
    return true;
  }

  async #holdForLoss(transaction: Transaction, { change }: Identity): Promise<void> {
    const { query } = transaction;
    const cause = "A failover or a recovery of the database has lost writes";
    if (await this.#record.mayLackWorkspace(query))
      return beginRestoreHold(transaction, `${cause}, which may include a workspace.`);
    const hold = await findRestoreHold(transaction);
    const isHeldAlready = change === "none" && hold !== undefined && hold.time > this.#loggedHoldTime;
    if (isHeldAlready) return;
    await beginRestoreHold(transaction, `${cause}.`, change === "failover" ? await listRunning(query) : undefined);
  }

  #mayWaitForProof(): boolean {
    if (this.#waitingSince === undefined) {
      this.#log("The database had a failover or a recovery. Runs wait until all processes have checked their writes.");
      this.#waitingSince = performance.now();
    }
    return performance.now() - this.#waitingSince < proofWaitMs;
  }

  async #report(identity: string): Promise<void> {
    const hold = await findRestoreHold(this.#database);
    if (hold?.awaitedIds?.includes(this.#record.id)) await this.#confirmWorkspaces(identity);
    if (hold !== undefined && hold.time > this.#loggedHoldTime) {
      this.#log(`${hold.cause} ${holdAdvice}`);
      this.#loggedHoldTime = hold.time;
    } else if (!identity.startsWith(this.#knownIdentity ?? "")) {
      this.#log("The database had a failover, and this process has found all its writes. Runs go on.");
    }
    this.#knownIdentity = identity;
  }

  /** Does nothing if another failover has followed the check of `identity`. */
  #confirmWorkspaces(identity: string): Promise<void> {
    return this.#database.transaction(async (transaction) => {
      const { current } = await readIdentity(transaction.query, this.#hiddenParts);
      if (current === identity) await confirmWorkspaces(transaction, this.#record.id);
    });
  }
}

function describeMissingProof(unconfirmed: number | undefined): string {
  const reason =
    unconfirmed === undefined
      ? "no server or worker was running to check them"
      : `${unconfirmed} of the servers and workers did not come back to check them`;
  return `A failover or a recovery of the database may have lost writes: ${reason}.`;
}
