import {
  type CarriedRun,
  type Discrepancies,
  followsJournal,
  type JournalRecord,
  journaledName,
  journalPosition,
  listRecords,
  mayHaveCreated,
  type OpenOperation,
  type Replay,
  reconcileJournal,
  replayRecords,
  type State,
  type StateManager,
  snapshotDigest,
  unknownCreatesIn,
} from "@landform/state";
import type { RunRemains } from "./find-remains.js";
import type { Batch } from "./journal-batches.js";

/** What the journals of a state say about it. */
export interface Assessment {
  /** The run that left the stored snapshot. Only its changes may be added without asking. */
  readonly proven: ProvenRun | undefined;
  /** Runs with objects that the state lacks, and which somebody may have released since. */
  readonly pending: readonly PendingRun[];
  /** Runs whose journals say nothing that the state does not. */
  readonly settled: readonly RunRemains[];
  /** A reminder file that is about this state. */
  readonly reminder: RunRemains | undefined;
  /** The creates of earlier runs whose outcome is still unknown. */
  readonly unresolved: readonly OpenOperation[];
  /** Part of a journal is missing. */
  readonly isIncomplete: boolean;
}

export interface ProvenRun extends Replay, Progress {
  readonly remains: RunRemains;
  readonly isIncomplete: boolean;
}

export interface PendingRun extends Discrepancies {
  readonly remains: RunRemains;
}

/** How much of a journal a state reflects. */
type Progress = Pick<CarriedRun, "position" | "batches">;

/** For a state that is missing: whether it is certain that nobody has deleted one since this run. */
type TrustsAbsence = (run: RunRemains) => boolean;

/** Decide what may be done with each journal. */
export function assessJournals(
  runs: readonly RunRemains[],
  manager: StateManager,
  trustsAbsence: TrustsAbsence,
): Assessment {
  const reminder = runs.find((run) => isReminder(run, manager));
  const recovered = runs.find((run) => progressAsRecovered(run, manager) !== undefined);
  const others = runs.filter((run) => run !== reminder);
  const proven = prove(others, recovered, manager, trustsAbsence);
  const state = proven?.state ?? manager.state;
  const rest = others
    .filter((run) => run !== proven?.remains)
    .map((remains) => {
      const isSpent = !hasNews(remains, progressAsRecovered(remains, manager));
      const records = isSpent ? [] : knownRecords(remains, manager);
      return { remains, ...reconcileJournal(withoutDiscarded(records, remains, state), state) };
    });
  const pending = rest.filter(({ objects, open }) => objects.length + open.length > 0);
  const reminded = reminder?.local?.records.filter((record) => record.kind === "begin") ?? [];
  return {
    proven,
    pending,
    settled: rest.filter((run) => !pending.includes(run)).map(({ remains }) => remains),
    reminder,
    unresolved: distinct([...unknownCreatesIn(state), ...reminded]).filter((each) => mayHaveCreated(each, state)),
    isIncomplete: proven?.isIncomplete === true || rest.some(({ remains }) => isDamaged(remains, manager)),
  };
}

/** Names a run in the state's records. A journal that stays on its machine has no ID. */
export function runName({ id, local }: RunRemains): string {
  return id ?? `process ${local?.start.pid}`;
}

function withoutDiscarded(records: readonly JournalRecord[], run: RunRemains, state: State): readonly JournalRecord[] {
  const discarded = listRecords(state)
    .filter(({ record }) => record.kind === "discardedCreate" && record.run === runName(run))
    .map(({ address }) => address);
  if (discarded.length === 0) return records;
  return records.filter((record) => !("address" in record) || !discarded.includes(journaledName(record)));
}

/** The last operation on each object. */
export function distinct(operations: readonly OpenOperation[]): readonly OpenOperation[] {
  return [...new Map(operations.map((operation) => [journaledName(operation), operation])).values()];
}

/** A reminder has no changes, so it also holds for later snapshots, and where there is none: a migration copies no empty state. */
function isReminder({ local }: RunRemains, { exists, lineage }: StateManager): boolean {
  if (local === undefined || local.isSetAside || local.start.pid !== undefined) return false;
  return (!exists || local.start.lineage === lineage) && local.records.slice(1).every(({ kind }) => kind === "begin");
}

/** In this order: the run wrote the snapshot; it started from it; or it went on after it was recovered into it. */
function prove(
  runs: readonly RunRemains[],
  recovered: RunRemains | undefined,
  manager: StateManager,
  trustsAbsence: TrustsAbsence,
): ProvenRun | undefined {
  const { stored, state } = manager;
  const carried = manager.journal?.run;
  const writer = carried && runs.find(({ id }) => id === carried.id);
  if (stored && writer && (carried.digest === undefined || carried.digest === snapshotDigest(stored)))
    return replay(writer, carried, state);
  const starter = runs.find((run) => run !== writer && run !== recovered && startsFrom(run, manager, trustsAbsence));
  if (starter !== undefined) return replay(starter, { position: 0, batches: 0 }, state);
  const progress = recovered && progressAsRecovered(recovered, manager);
  return recovered && progress && hasNews(recovered, progress) ? replay(recovered, progress, state) : undefined;
}

function startsFrom(remains: RunRemains, { stored }: StateManager, trustsAbsence: TrustsAbsence): boolean {
  const { local, stored: run } = remains;
  if (local?.isSetAside === true || (stored === undefined && !trustsAbsence(remains))) return false;
  const [first] = run?.batches ?? [];
  // Batches are deleted once a snapshot reflects them, so without the first, the run has left a later snapshot.
  if (first !== undefined && first.index > 0) return false;
  if (local !== undefined) return followsJournal(local.records, stored);
  if (first === undefined) return false;
  return stored === undefined ? first.start.serial === 0 : followsJournal([first.start], stored);
}

/** Undefined unless the snapshot is an unchanged recovery of this run. */
function progressAsRecovered({ id }: RunRemains, { journal, stored }: StateManager): Progress | undefined {
  const recovered = journal?.recovered;
  if (stored === undefined || recovered === undefined || recovered.run !== id) return undefined;
  return recovered.reflects?.digest === snapshotDigest(stored) ? recovered.reflects : undefined;
}

function hasNews({ local, stored }: RunRemains, progress: Progress | undefined): boolean {
  if (progress === undefined) return true;
  if (local !== undefined && journalPosition(local.records) > progress.position) return true;
  const last = stored?.batches.at(-1);
  return last !== undefined && last.index >= progress.batches && (last.start.position ?? 0) >= progress.position;
}

function replay(remains: RunRemains, from: Progress & Partial<CarriedRun>, state: State): ProvenRun {
  const { id, stored, local } = remains;
  const last = stored?.batches.at(-1);
  const position = Math.max(from.position, last?.start.position ?? 0);
  const batches = Math.max(from.batches, (last?.index ?? -1) + 1);
  const inFile = local && journalPosition(local.records);
  if (local !== undefined && inFile !== undefined && (id === undefined || (!local.isCut && inFile >= position)))
    return { ...replayRecords(local.records, state), remains, position: inFile, batches, isIncomplete: local.isCut };
  const later = stored?.batches.filter(({ index }) => index >= from.batches) ?? [];
  const replayed = replayRecords([...(from.running ?? []), ...recordsOf(later)], state);
  const isIncomplete = stored?.isDamaged === true || later.some(({ index }, at) => index !== from.batches + at);
  const open = distinct([...replayed.open, ...announced(from.next ?? [], state)]);
  return { state: replayed.state, open, remains, position, batches, isIncomplete };
}

/** If the state still has an object where a create was announced, its deletion was announced too. */
function announced(next: readonly OpenOperation[], state: State): readonly OpenOperation[] {
  return next.map((operation) =>
    operation.action === "create" && !mayHaveCreated(operation, state)
      ? { ...operation, action: "replace" }
      : operation,
  );
}

/** The most complete copy of a journal. */
function knownRecords({ id, stored, local }: RunRemains, { journal }: StateManager): readonly JournalRecord[] {
  const batches = stored?.batches ?? [];
  if (local !== undefined && journalPosition(local.records) >= (batches.at(-1)?.start.position ?? 0))
    return local.records;
  const carried = id !== undefined && journal?.run?.id === id ? journal.run : undefined;
  // A run that was killed while it deleted its batches leaves gaps. Each batch repeats what was running before it.
  const unbroken = batches.findLastIndex(({ index }, at) => batches[at - 1]?.index !== index - 1);
  const beforeGap = recordsOf(batches.slice(0, unbroken));
  const ends = replayRecords(beforeGap, undefined).open.map((operation) => ({ ...operation, kind: "end" }) as const);
  const named = [...(carried?.running ?? []), ...(carried?.next ?? [])];
  return [...beforeGap, ...ends, ...named, ...recordsOf(batches.slice(unbroken))];
}

/** Missing first batches are damage only if the state is still the one that the run started from. */
function isDamaged({ stored, local }: RunRemains, manager: StateManager): boolean {
  const [first] = stored?.batches ?? [];
  const lacksStart = first !== undefined && first.index > 0 && followsJournal([first.start], manager.stored);
  return stored === undefined ? local?.isCut === true : stored.isDamaged || lacksStart;
}

function recordsOf(batches: readonly Batch[]): readonly JournalRecord[] {
  return batches.flatMap(({ records }) => records);
}
