import { createHash } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import type { LockAttempt, LockInfo, StateLocking, StoreResult, UnlockResult } from "@landform/state";
import type { PgConnection, PgQuery, PgResult } from "./pg-connection.js";
import { isPgProblem, type PgProblem, pgProblem } from "./pg-problem.js";

export interface LockTarget {
  /** Quoted, with its schema. */
  readonly table: string;
  readonly workspace: string;
  /** The key that is locked while the workspace has no row. */
  readonly creationKey: string;
  /** The user's `application_name`, or a default. */
  readonly application: string;
}

interface Session {
  readonly pid: string;
  readonly info: LockInfo;
}

/**
 * An advisory lock on the ID of the state's row, which ends with the session. PostgreSQL stores nothing with such a
 * lock, so the session's `application_name` carries the lock's ID.
 *
 * Without a row, Terraform locks the creation key, which many states have in common. landform takes that key in shared
 * mode: it then excludes Terraform, and not its own runs on other states. Its runs on one state meet at the name key.
 */
export class AdvisoryLock implements StateLocking {
  readonly endsWithConnection = true;
  readonly #connection: PgConnection;
  readonly #target: LockTarget;
  readonly #nameKey: string;
  #held: LockInfo | undefined;
  #loss: PgProblem | undefined;
  #mayHaveBegun = false;
  /** The keys that we hold exclusively. A pooled session can also have those of other clients. */
  readonly #keys = new Set<string>();
  #sharesCreationKey = false;

  constructor(connection: PgConnection, target: LockTarget) {
    this.#connection = connection;
    this.#target = target;
    this.#nameKey = nameKey(target);
  }

  /** Set if the connection broke and another session took the lock. */
  get loss(): PgProblem | undefined {
    return this.#loss;
  }

  async tryLock(info: LockInfo): Promise<LockAttempt> {
    const attempt = await this.#connection.inSession<LockAttempt>(
      async (query) => {
        const refusal = this.#held ? this.#alreadyLocked : await this.#acquire(query, info.id);
        if (isPgProblem(refusal)) return refusal;
        if (refusal === undefined) return this.#hold(info);
        const session = await this.#holdingSession(query);
        const holder = isPgProblem(session) ? undefined : session?.info;
        return { kind: "held", message: refusal, retryLater: true, ...(holder && { holder }) };
      },
      { pins: true },
    );
    return isPgProblem(attempt) ? { kind: "failed", message: attempt.message } : attempt;
  }

  /** Another session's lock is released by terminating that session. */
  async unlock(id: string): Promise<UnlockResult> {
    const isOwn = this.#held?.id === id;
    const loss = this.#loss;
    this.#loss = undefined;
    if (loss !== undefined) return { kind: "failed", message: loss.message };
    if (isOwn) this.#forget();
    const result = await this.#connection.inSession<UnlockResult>(async (query) => {
      const released = isOwn ? await this.#release(query) : [];
      const session = isPgProblem(released) ? released : await this.#holdingSession(query);
      if (isPgProblem(session)) return session;
      if (session?.info.id === id) return (await this.#terminate(query, session)) ?? { kind: "unlocked" };
      if (isOwn || session === undefined) return { kind: "unlocked" };
      return { kind: "failed", message: `lock ID "${id}" does not match existing lock`, holder: session.info };
    });
    return isPgProblem(result) ? { kind: "failed", message: result.message } : result;
  }

  readonly holder = async (): Promise<StoreResult<LockInfo | undefined>> => {
    const session = await this.#connection.inSession((query) => this.#holdingSession(query));
    if (isPgProblem(session)) return { kind: "failed", message: session.message };
    // The query has restored our session or recorded the loss. Others can hold one key for a moment while they try to lock.
    return { kind: "done", value: this.#held ?? session?.info };
  };

  /** A run that has begun a change may only be cut off, so the server waits for it as long as for any other client. */
  readonly beginChanges = async (): Promise<StoreResult<void>> => {
    this.#mayHaveBegun = true;
    const result = await this.#connection.query(restoreKeepalives);
    return isPgProblem(result) ? { kind: "failed", message: result.message } : { kind: "done", value: undefined };
  };

  get #alreadyLocked(): string {
    return `Workspace is already locked: ${this.#target.workspace}`;
  }

  get #holderValues(): readonly string[] {
    return [this.#target.workspace, this.#target.creationKey, this.#nameKey];
  }

  #hold(info: LockInfo): LockAttempt {
    this.#held = { ...info, path: this.#target.workspace };
    this.#loss = undefined;
    this.#connection.keepAlive((query) => this.#reacquire(query, info.id));
    return { kind: "locked", id: info.id, diagnostics: [] };
  }

  #forget(): void {
    this.#held = undefined;
    this.#mayHaveBegun = false;
    this.#connection.keepAlive(undefined);
  }

  /** Every tool holds a key for a moment while it tries to lock, so one refusal does not prove a loss. */
  async #reacquire(query: PgQuery, id: string): Promise<PgProblem | undefined> {
    for (let attempts = 0; attempts < 3; attempts++) {
      const refusal = await this.#acquire(query, id);
      if (typeof refusal !== "string") return refusal;
      await setTimeout(200);
    }
    this.#forget();
    this.#loss = pgProblem(
      `the lock of workspace "${this.#target.workspace}" was lost: the connection to PostgreSQL broke, and another session took the lock`,
    );
    return undefined;
  }

  /** A string says why the lock was refused. A session of ours that the server has not seen die is terminated. */
  async #acquire(query: PgQuery, id: string): Promise<string | PgProblem | undefined> {
    const { table, application } = this.#target;
    this.#keys.clear();
    this.#sharesCreationKey = false;
    // A session can take its own lock again, and a pooler may have given us one in which Terraform left its lock.
    const inherited = await query(findHolder(table, "AND pid = pg_backend_pid()"), this.#holderValues);
    if (isPgProblem(inherited)) return inherited;
    if (inherited.length > 0) return this.#alreadyLocked;
    const earlier = await this.#holdingSession(query);
    if (isPgProblem(earlier)) return earlier;
    const problem = earlier?.info.id === id ? await this.#terminate(query, earlier) : undefined;
    const configured =
      problem ?? (await query(configureSession(this.#mayHaveBegun), [applicationName(application, id)]));
    if (isPgProblem(configured)) return configured;
    const refusal = await this.#lockKeys(query);
    if (refusal !== undefined) await this.#release(query);
    return refusal;
  }

  /** The name is reset too: a pooler would carry it to the session of another holder, which would then look like ours. */
  #release(query: PgQuery): Promise<PgResult> {
    const keys = [...this.#keys];
    const sharedKeys = this.#sharesCreationKey ? [this.#target.creationKey] : [];
    this.#keys.clear();
    this.#sharesCreationKey = false;
    return query(releaseKeys, [keys, this.#target.application, sharedKeys]);
  }

  async #lockKeys(query: PgQuery): Promise<string | PgProblem | undefined> {
    const { table, workspace, creationKey } = this.#target;
    const named = await query("SELECT pg_try_advisory_lock($1) AS locked", [this.#nameKey]);
    if (isPgProblem(named)) return named;
    if (named[0]?.locked !== true) return this.#alreadyLocked;
    this.#keys.add(this.#nameKey);
    const creation = await query("SELECT pg_try_advisory_lock_shared($1) AS locked", [creationKey]);
    if (isPgProblem(creation)) return creation;
    this.#sharesCreationKey = creation[0]?.locked === true;
    const rows = await query(`SELECT id, pg_try_advisory_lock(id) AS locked FROM ${table} WHERE name = $1`, [
      workspace,
    ]);
    if (isPgProblem(rows)) return rows;
    const isCreating = !this.#sharesCreationKey;
    if (rows.length === 0) return isCreating ? `Already locked for workspace creation: ${workspace}` : undefined;
    if (rows[0]?.locked !== true) return this.#alreadyLocked;
    this.#keys.add(String(rows[0].id));
    // Terraform's first apply holds only the creation key, even after it has written the row.
    if (isCreating) return `Another run is creating a workspace, so ${workspace} cannot be locked yet`;
    const released = await query("SELECT pg_advisory_unlock_shared($1)", [creationKey]);
    if (isPgProblem(released)) return released;
    this.#sharesCreationKey = false;
    return undefined;
  }

  async #holdingSession(query: PgQuery): Promise<Session | PgProblem | undefined> {
    const { table, workspace } = this.#target;
    const rows = await query(findHolder(table), this.#holderValues);
    if (isPgProblem(rows)) return rows;
    const [row] = rows;
    if (row === undefined) return undefined;
    const pid = String(row.pid);
    const info = {
      id: / lock (\S+)$/.exec(String(row.application))?.[1] ?? `session-${pid}`,
      operation: "",
      info: `PostgreSQL session ${pid}`,
      who: String(row.who),
      version: "",
      created: row.started instanceof Date ? row.started.toISOString() : "0001-01-01T00:00:00Z",
      path: workspace,
    };
    return { pid, info };
  }

  /** Termination is asynchronous, so wait until the session's lock is gone. */
  async #terminate(query: PgQuery, { pid }: Session): Promise<PgProblem | undefined> {
    const signalled = await query("SELECT pg_terminate_backend($1)", [pid]);
    if (isPgProblem(signalled)) return signalled;
    for (let polls = 0; polls < 200; polls++) {
      const session = await this.#holdingSession(query);
      if (isPgProblem(session)) return session;
      if (session?.pid !== pid) return undefined;
      await setTimeout(50);
    }
    return pgProblem(`PostgreSQL session ${pid} still holds the lock after being terminated`);
  }
}

/** Every release of landform must derive the same key. It is below the rows' IDs and the creation keys. */
function nameKey({ table, workspace }: LockTarget): string {
  const digest = createHash("sha256").update(`landform v1\0${table}\0${workspace}`).digest();
  return String(-(2n ** 62n) - (digest.readBigUInt64BE() >> 2n));
}

/** PostgreSQL truncates the name to 63 bytes. */
function applicationName(application: string, id: string): string {
  const suffix = ` lock ${id}`;
  return application.replaceAll(/[^ -~]/g, "?").slice(0, Math.max(0, 63 - suffix.length)) + suffix;
}

/**
 * The server keeps an idle holder's session. Until the first change, it ends a vanished holder's within a minute. It may lack
 * some settings.
 */
function configureSession(mayHaveBegun: boolean): string {
  const keepalive = (value: number): string => (mayHaveBegun ? "NULL" : `'${value}'`);
  return `SELECT set_config(name, coalesce(wanted, reset_val), false) FROM pg_settings JOIN (VALUES
      ('application_name', $1), ('idle_session_timeout', '0'), ('tcp_keepalives_idle', ${keepalive(30)}),
      ('tcp_keepalives_interval', ${keepalive(10)}), ('tcp_keepalives_count', ${keepalive(3)})
    ) AS settings (name, wanted) USING (name)`;
}

const restoreKeepalives =
  "SELECT set_config(name, reset_val, false) FROM pg_settings WHERE name LIKE 'tcp_keepalives_%'";

const releaseKeys = `SELECT set_config('application_name', $2, false),
    (SELECT bool_and(pg_advisory_unlock(key)) FROM unnest($1::bigint[]) AS key),
    (SELECT bool_and(pg_advisory_unlock_shared(key)) FROM unnest($3::bigint[]) AS key)`;

/** `pg_locks` splits a 64-bit key into two columns. The row's key sorts first, then the creation key, then the name key. */
function findHolder(table: string, condition = ""): string {
  return `SELECT pid, application_name AS application, backend_start AS started,
      concat(usename, '@', coalesce(host(client_addr), 'unknown')) AS who
    FROM (SELECT *, classid::bigint << 32 | objid::bigint AS key FROM pg_locks) AS locks JOIN pg_stat_activity USING (pid)
    WHERE locktype = 'advisory' AND objsubid = 1 AND granted AND mode = 'ExclusiveLock'
      AND datname = current_database() AND key IN ((SELECT id FROM ${table} WHERE name = $1), $2, $3) ${condition}
    ORDER BY key DESC LIMIT 1`;
}
