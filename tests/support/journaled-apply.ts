// An apply without an engine: a real journal, snapshot writer and lock over a backend in memory, on a fake clock.
// Tests play the engine's part in the notation of `journal-notation.ts`.
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { invariant } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { formatStateFile, readCarriedJournal, readJournal, replayRecords, StateManager } from "@landform/state";
import { onTestFinished, vi } from "vitest";
import { RunJournal } from "../../packages/run/project/src/state/journal/run-journal.js";
import { HeldLock } from "../../packages/run/project/src/state/lock/held-lock.js";
import { SnapshotWriter } from "../../packages/run/project/src/state/snapshot-writer.js";
import { temporaryDirectory } from "./directories.mjs";
import { formatRecords, recordsOf, snapshotOf, stateOf } from "./journal-notation.js";
import { MemoryStateServer } from "./memory-state-server.js";

const dialect = dialects.tofu;
const defaults = { remoteJournal: "auto", snapshotIntervalMs: 2000, persistIntervalMs: 20_000, leaseMs: 60_000 };

/** Let `ms` pass, after the work that only waits for turns of the event loop. */
export async function pass(ms: number): Promise<void> {
  for (let turn = 0; turn < 3; turn++) await vi.advanceTimersByTimeAsync(1);
  await vi.advanceTimersByTimeAsync(ms);
}

/** Let time pass until `work` is done. */
export async function finish<T>(work: T | Promise<T>): Promise<T> {
  let isDone = false;
  const result = Promise.resolve(work).finally(() => {
    isDone = true;
  });
  result.catch(() => {});
  for (let step = 0; step < 50; step++) {
    await vi.advanceTimersByTimeAsync(step < 5 ? 1 : 100);
    if (isDone) return result;
  }
  throw new Error("The work has not ended after four seconds.");
}

/** The server's store, with the faults that a test sets. */
function connect(server: MemoryStateServer, faults, options) {
  const { write, sideObjects, ...rest } = server.connect();
  const after = (ms) => ms && new Promise((resolve) => setTimeout(resolve, ms));
  const slowly =
    (request) =>
    async (...args) => {
      await after(faults.sideDelayMs);
      return request(...args);
    };
  const { put, delete: remove } = sideObjects;
  return {
    ...rest,
    write: async (snapshot) => {
      await after(faults.writeDelayMs);
      return faults.writeErrors ?? write(snapshot);
    },
    sideObjects: { ...sideObjects, put: slowly(put), delete: slowly(remove), endWithState: options.endWithState },
    ...options.store,
  };
}

/**
 * Start an apply of a remote state with side objects and a lock, and without a journal file.
 * `stored`: the objects of snapshot 3, or null for no state.
 * `prior`: the objects after the plan's moves. `planned`: the expected calls.
 * `target`, `store`, `server` and `settings` override members of those.
 */
export async function startApply(options = {}) {
  const { stored = "old=0", prior = stored ?? "", planned, parallelism = 1, isLocked = true } = options;
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(60_000);

  const server = Object.assign(new MemoryStateServer(), options.server);
  if (stored !== null) server.state = Buffer.from(formatStateFile(snapshotOf(3, stored), "indented"));
  const faults = { sideDelayMs: 0, writeDelayMs: 0, writeErrors: undefined };
  const store = connect(server, faults, options);
  const isRemote = !store.writesUnchanged;
  const settings = { ...defaults, ...options.settings };
  const notices = [];
  const shared = { dialect, settings, notify: (notice) => notices.push(notice) };
  const held = { ...shared, operation: "test", timeoutMs: 0, leaseMs: settings.leaseMs };
  const lock = isLocked ? (await HeldLock.acquire(store, held)).value : undefined;
  const manager = new StateManager(store, dialect);
  await manager.refresh();

  const directory = options.target && temporaryDirectory(options.files, onTestFinished);
  const { file = "journal", otherFile = "other", ...more } = options.target ?? {};
  const target = directory && { file: path.join(directory, file), otherFile: path.join(directory, otherFile), ...more };
  let state = stateOf(prior);
  const snapshots = new SnapshotWriter(manager, store, shared);
  const { sideObjects } = store;
  const journal = new RunJournal({
    ...shared,
    manager,
    snapshots,
    priorState: state,
    target,
    isRemote,
    isRateLimited: store.isRateLimited === true,
    sideObjects,
    lock,
    note: options.note,
    onRemoval: options.onRemoval,
  });
  snapshots.start(state, journal);
  onTestFinished(() => void Promise.allSettled([snapshots.stop(), journal.close()]));
  const operationOf = ({ kind: _, ...operation }) => operation;
  if (planned) journal.expect(() => recordsOf(planned).map(operationOf), parallelism);

  const fileRecords = () =>
    target && existsSync(target.file) ? readJournal(readFileSync(target.file, "utf8"), dialect) : [];
  const batches = () =>
    [...server.objects]
      .filter(([name]) => name.startsWith("journal-"))
      .map(([, bytes]) => readJournal(Buffer.from(bytes).toString(), dialect));
  const carried = () => server.state && readCarriedJournal(server.state);

  /** What a kill would leave now. Empty parts are omitted. */
  function left() {
    const { run } = carried() ?? {};
    const parts = {
      file: formatRecords(fileRecords().slice(1)),
      batches: batches()
        .map((records) => formatRecords(records.slice(1)))
        .join(" | "),
      running: formatRecords(run?.running ?? []),
      next: formatRecords(run?.next ?? []),
    };
    return Object.fromEntries(Object.entries(parts).filter(([, text]) => text !== ""));
  }

  /** Returns what was `left` at the moment when the last call was allowed to start. */
  async function play(text: string) {
    let atStart: object | undefined;
    for (const record of recordsOf(text)) {
      if (record.kind === "begin")
        atStart = await finish(Promise.resolve(journal.begin(operationOf(record))).then(left));
      else if (record.kind === "end") journal.end(operationOf(record));
      else {
        invariant(record.kind !== "saving", "the journal notes snapshots itself");
        journal.change({ ...record, provider: record.provider?.config });
        state = replayRecords([record], state).state;
        snapshots.checkpoint(() => state);
      }
    }
    return atStart;
  }

  return {
    journal,
    server,
    store,
    faults,
    manager,
    snapshots,
    notices,
    directory,
    fileRecords,
    batches,
    carried,
    left,
    play,
    serial: () => server.state && JSON.parse(server.text).serial,
    /** Write an intermediate snapshot. */
    snapshot: () => finish(snapshots.writeSoon()),
    /** Write the final snapshot, and close the journal. `meanwhile` is played once the state has been copied. */
    async save(meanwhile = "") {
      const saving = snapshots.writeFinal(state, undefined);
      await play(meanwhile);
      await finish(saving);
      return finish(
        journal
          .close()
          .then(() => journal.cleanup)
          .then(left),
      );
    },
  };
}
