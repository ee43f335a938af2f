import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  journaledName,
  mayHaveCreated,
  type OpenOperation,
  type StateManager,
  type StateStore,
  snapshotDigest,
  statesEqual,
  unknownCreatesIn,
  withUnknownCreates,
} from "@landform/state";
import { wasNeverStored } from "../missing-state.js";
import { type Assessment, assessJournals, distinct, type ProvenRun, runName } from "./assess-journals.js";
import { setAside } from "./find-journal.js";
import { findRemains, type JournalPlaces, type RunRemains } from "./find-remains.js";
import { incompleteJournal, interrupted, notStored } from "./interrupted-run.js";
import { type BatchList, deleteBatches } from "./journal-batches.js";
import { removeJournal, rewriteJournal } from "./journal-file.js";
import { notAdopted, notMigrated } from "./pending-objects.js";
import { createsToRecord } from "./unknown-creates.js";

export interface Recovery extends JournalPlaces {
  /** The server ends the lock of a suspended run, so nobody has confirmed that the interrupted run is dead. */
  readonly locksEndWithConnection?: boolean;
  readonly notePlace?: StateStore["notePlace"];
  /** The caller goes on if the state cannot be written. */
  readonly isDispensable?: boolean;
  /** The state of this workspace is about to be migrated. Only journal files can follow it. */
  readonly migratedWorkspace?: string | undefined;
}

/** The state is the result of one recovery and nothing else. */
export interface RecoveredState {
  /** Equal for two recoveries of the same part of the same journal. */
  readonly mark: string;
  /** False if only this process has that state. */
  readonly isStored: boolean;
}

export interface RecoveryResult extends WithDiagnostics<RecoveredState | undefined> {
  /** What the journals said. Absent after an error. */
  readonly found?: Assessment;
}

/** Whether the backend holds the journal of an apply that is running or was interrupted. */
export function hasRemoteJournal(manager: StateManager, batches: BatchList): boolean {
  return manager.journal?.run !== undefined || (batches.kind === "done" && batches.value.length > 0);
}

/** Like `hasRemoteJournal`, but also true if the listing failed or was wrongly denied, which `recoverState` then reports. */
export function needsRecovery(manager: StateManager, batches: BatchList): boolean {
  const isWronglyDenied = batches.kind === "denied" && batches.remedy !== undefined;
  return batches.kind === "failed" || isWronglyDenied || hasRemoteJournal(manager, batches);
}

/** Read and judge all journals, without changing the state. The value is undefined after an error. */
export async function inspectJournals(recovery: Recovery): Promise<WithDiagnostics<Assessment | undefined>> {
  const { value: runs, diagnostics } = await findRemains(recovery);
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const value = assessJournals(runs, recovery.manager, (run) => wasNeverStored(run, recovery));
  return { value, diagnostics: value.isIncomplete ? [incompleteJournal, ...diagnostics] : diagnostics };
}

/**
 * Add the changes of the run that left the stored snapshot, save the state, and list what other journals know. Journals
 * are deleted only once the state is saved, so a recovery that is itself interrupted can be repeated.
 */
export async function recoverState(recovery: Recovery): Promise<RecoveryResult> {
  const { value: found, diagnostics } = await inspectJournals(recovery);
  if (found === undefined) return { value: undefined, diagnostics };
  const { manager } = recovery;
  const { proven, pending, settled, reminder } = found;
  const warnings = [...diagnostics, ...describe(found, recovery)];
  const unresolved = createsToRecord(found);
  const isWritten = proven !== undefined && changesSnapshot(proven, manager);
  const problems = isWritten ? await store(proven, unresolved, recovery) : [];
  if (hasErrors(problems)) return { value: undefined, diagnostics: [...diagnostics, ...problems] };
  for (const { remains } of pending) if (remains.local?.isSetAside === false) setAside(remains.local.file);
  for (const remains of settled) await deleteRemains(remains, recovery);
  if (proven?.remains.id !== undefined) await deleteRemains(proven.remains, recovery);
  // The journal file keeps the list too, because another tool erases it from the state.
  const listed = proven !== undefined && proven.remains.id === undefined ? proven.remains : reminder;
  if (listed?.local !== undefined) await keepReminder(listed.local.file, unresolved, recovery);
  return {
    value: isWritten ? { mark: markOf(proven), isStored: true } : storedRecovery(manager),
    diagnostics: warnings,
    found,
  };
}

/** Like `recoverState`, but only the manager gets the changes. `refusal` is why they could not be stored, if that was tried. */
export async function recoverInMemory(recovery: Recovery, refusal?: Diagnostic): Promise<RecoveryResult> {
  const { value: found, diagnostics } = await inspectJournals(recovery);
  if (found === undefined) return { value: undefined, diagnostics };
  const { manager } = recovery;
  const { proven } = found;
  const warnings = [...diagnostics, ...describe(found, recovery)];
  if (proven === undefined || !changesSnapshot(proven, manager))
    return { value: storedRecovery(manager), diagnostics: warnings, found };
  takeState(proven, recovery);
  return { value: { mark: markOf(proven), isStored: false }, diagnostics: [...warnings, notStored(refusal)], found };
}

/** For runs that only read: the objects that an earlier run may have created, according to the snapshot and a reminder file. */
export async function readReminders(places: JournalPlaces): Promise<readonly Diagnostic[]> {
  const { manager, target, config } = places;
  const found = target && (await inspectJournals({ ...places, sideObjects: undefined }));
  const unresolved = found?.value?.unresolved ?? unknownCreatesIn(manager.state);
  return [
    ...(found?.diagnostics ?? []),
    ...(unresolved.length === 0 ? [] : [interrupted(false, unresolved, manager.state, config)]),
  ];
}

/** False if the side objects could not be deleted. */
export async function deleteRemains({ stored, local }: RunRemains, { sideObjects }: JournalPlaces): Promise<boolean> {
  if (local !== undefined) removeJournal(local.file);
  return stored === undefined || sideObjects === undefined || deleteBatches(sideObjects, stored.names);
}

function describe({ proven, pending, unresolved }: Assessment, recovery: Recovery) {
  const { manager, dialect, config, migratedWorkspace } = recovery;
  const state = proven?.state ?? manager.state;
  const wasChanged = !statesEqual(state, manager.state);
  const open = distinct([...unresolved, ...(proven?.open ?? [])]);
  const staysBehind = pending.some(({ remains }) => remains.stored !== undefined || remains.local === undefined);
  return [
    ...(wasChanged || open.length > 0 ? [interrupted(wasChanged, open, state, config)] : []),
    ...pending.map((run) => notAdopted(run, dialect)),
    ...(migratedWorkspace !== undefined && staysBehind ? [notMigrated(migratedWorkspace, dialect)] : []),
  ];
}

/** An unknown create raises the serial too: a plan from before the interruption would create that object again. */
function changesSnapshot({ remains, state, open }: ProvenRun, manager: StateManager): boolean {
  // The snapshot of a run in the backend must say that it is recovered, in case that run is only frozen.
  if (remains.stored !== undefined || (remains.id !== undefined && remains.id === manager.journal?.run?.id))
    return true;
  return !statesEqual(state, manager.state) || open.some((each) => mayHaveCreated(each, state));
}

/** An object is tainted while its provisioners run, so the taint of an open create does not show a failure. */
function takeState({ state, open }: ProvenRun, { manager, locksEndWithConnection }: Recovery): void {
  manager.setState(state);
  if (locksEndWithConnection !== true) return;
  const creating = open.filter(({ action }) => action === "create").map(journaledName);
  manager.setRecoveryTaints([...manager.recoveryTaints, ...creating]);
}

function store(
  proven: ProvenRun,
  unresolved: readonly OpenOperation[],
  recovery: Recovery,
): Promise<readonly Diagnostic[]> {
  const { remains, position, batches } = proven;
  const { manager, isDispensable = false } = recovery;
  // A first snapshot gets the lineage that the run chose, which its errored.tfstate has too.
  const { lineage, note } = (remains.local ?? remains.stored?.batches[0])?.start ?? {};
  if (!manager.exists && lineage) manager.replace({ ...manager.file(), lineage });
  takeState({ ...proven, state: withUnknownCreates(proven.state, unresolved) }, recovery);
  // Where notes are kept in locks, only this mark keeps the history from crediting the changes to the present run.
  if (remains.id !== undefined || (note !== undefined && recovery.notePlace === "lock")) {
    const serial = manager.serial + 1;
    const reflects = { position, batches, digest: snapshotDigest({ ...manager.file(), serial }) };
    manager.setJournal({ recovered: { run: runName(remains), serial, ...(note && { note }), reflects } });
  }
  return manager.persist({ raisesSerial: true, isDispensable, note: note ?? "" });
}

function markOf({ remains, position }: ProvenRun): string {
  return `${runName(remains)} ${position}`;
}

function storedRecovery({ journal, serial }: StateManager): RecoveredState | undefined {
  const recovered = journal?.recovered;
  return recovered?.serial === serial
    ? { mark: `${recovered.run} ${recovered.reflects?.position}`, isStored: true }
    : undefined;
}

/** Leave only the list `open` in a journal file, or delete the file if that is empty. */
export async function keepReminder(
  file: string,
  open: readonly OpenOperation[],
  { manager: { lineage, serial }, target, encryption }: Recovery,
): Promise<void> {
  const cipher = open.length === 0 ? undefined : await encryption?.newCipher();
  if (open.length === 0 || (cipher !== undefined && "kind" in cipher)) return removeJournal(file);
  rewriteJournal(file, [{ kind: "start", lineage, serial, backend: target?.backend }, ...open], cipher);
}
