import { formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { JournalEncryption } from "@landform/encryption";
import {
  type EncryptionProblem,
  type JournalRecord,
  type OpenOperation,
  readJournal,
  replayJournal,
  type State,
  type StateManager,
  statesEqual,
} from "@landform/state";
import { readJournalFile, removeJournal, rewriteJournal } from "./journal-file.js";
import { decryptJournal } from "./journal-text.js";

/** A journal file, and the `backendDigest` of the state that it is opened for. */
export interface JournalTarget {
  readonly file: string;
  readonly backend: string | undefined;
}

/**
 * Bring the state to what a killed run knew at its end, if one left a journal, and tell of what nobody knows the end of.
 * An object that may have been created stays on record until it is in the state, or the next run that changes something.
 */
export async function recoverJournal(
  { file, backend }: JournalTarget,
  manager: StateManager,
  dialect: Dialect,
  encryption?: JournalEncryption,
): Promise<readonly Diagnostic[]> {
  const stored = readJournalFile(file);
  if (stored === undefined) return [];
  const text = await decryptJournal(stored, encryption);
  if (typeof text !== "string") return [unreadable(file, text)];
  const records = updateReminder(readJournal(text, dialect), manager);
  const [start] = records;
  if (start?.kind !== "start") return removed(file);
  const before = manager.exists ? manager.file() : undefined;
  const replay = replayJournal(records, before);
  // If the journal continues this very state, only arguments such as credentials have changed.
  const continuesState = replay !== undefined && start.lineage === before?.lineage;
  if (start.backend !== backend && !continuesState) return [ofOtherBackend(openIn(records))];
  if (replay === undefined) {
    removeJournal(file);
    return [doesNotFit(openIn(records))];
  }
  // A first snapshot gets the lineage that the run chose, which its errored.tfstate has too.
  if (before === undefined && start.lineage !== "") manager.replace({ ...manager.file(), lineage: start.lineage });
  const wasChanged = !statesEqual(replay.state, manager.state);
  const open = replay.open.filter((operation) => mayBeUnknown(operation, replay.state));
  // A plan from before the interruption would create these objects again, and its reviewer has not been told of them.
  const raisesSerial = open.length > 0 && start.pid !== undefined;
  const problems = await saveReplayed(replay.state, manager, raisesSerial);
  if (hasErrors(problems)) return problems;
  if (open.length === 0) removeJournal(file);
  else await keepOpen({ file, backend }, open, manager, encryption);
  return wasChanged || replay.open.length > 0 ? [interrupted(wasChanged, replay.open, replay.state)] : [];
}

/** Tell of the objects in a reminder that are still not in the state, and change neither. */
export async function readReminder(
  { file, backend }: JournalTarget,
  manager: StateManager,
  dialect: Dialect,
  encryption?: JournalEncryption,
): Promise<readonly Diagnostic[]> {
  const text = await decryptJournal(readJournalFile(file) ?? "", encryption);
  if (typeof text !== "string") return [unreadable(file, text)];
  const records = updateReminder(readJournal(text, dialect), manager);
  const [start] = records;
  const open = openIn(records);
  if (start?.kind !== "start" || open.length === 0) return [];
  const isOfThisState = manager.exists ? start.lineage === manager.lineage : start.backend === backend;
  if (isOfThisState) return [interrupted(false, open, manager.state)];
  return [start.backend === backend ? doesNotFit(open) : ofOtherBackend(open)];
}

/** About a journal that was not recovered, because the run that writes it may still be under way. */
export function unreadJournal(severity: Diagnostic["severity"]): Diagnostic {
  const detail =
    "An apply in this directory is still running or was interrupted, so its last changes may not be in the state yet. The next operation that locks the state, such as a plan, adds them.";
  return { severity, summary: "The state may be incomplete", detail };
}

/**
 * A journal from `keepOpen` has no process and no changes, so it also holds for later snapshots, and where there is
 * none: a migration does not copy an empty state. Drop the objects that have been imported since.
 */
function updateReminder(
  records: readonly JournalRecord[],
  { exists, lineage, serial, state }: StateManager,
): readonly JournalRecord[] {
  const [start, ...rest] = records;
  if (start?.kind !== "start" || start.pid !== undefined || (exists && start.lineage !== lineage)) return records;
  if (!rest.every((record) => record.kind === "begin")) return records;
  return [{ ...start, serial }, ...rest.filter((operation) => mayBeUnknown(operation, state))];
}

async function keepOpen(
  { file, backend }: JournalTarget,
  open: readonly OpenOperation[],
  { lineage, serial }: StateManager,
  encryption: JournalEncryption | undefined,
): Promise<void> {
  const cipher = await encryption?.newCipher();
  if (cipher !== undefined && "kind" in cipher) return removeJournal(file);
  rewriteJournal(file, [{ kind: "start", lineage, serial, backend }, ...open], cipher);
}

/** An empty first snapshot is stored only for its serial. */
async function saveReplayed(
  state: State,
  manager: StateManager,
  raisesSerial: boolean,
): Promise<readonly Diagnostic[]> {
  if (!manager.exists && state.resources.size === 0 && !raisesSerial) return [];
  manager.setState(state);
  return manager.persist({ raisesSerial });
}

function removed(file: string): readonly Diagnostic[] {
  removeJournal(file);
  return [];
}

/** What is in the state will be looked at when it is refreshed. */
function mayBeUnknown({ action, address, deposedKey }: OpenOperation, state: State): boolean {
  if (action === "replace") return true;
  const instance = state.resources.get(formatAbsResource(address))?.instances.get(address.key);
  return action === "create" && deposedKey === undefined && instance?.current === undefined;
}

function interrupted(wasChanged: boolean, open: readonly OpenOperation[], state: State): Diagnostic {
  const parts: string[] = [];
  if (wasChanged) parts.push("Changes that it had made and not saved yet have been added to the state.");
  const created = open.filter((operation) => mayBeUnknown(operation, state));
  const others = open.filter((operation) => !created.includes(operation));
  if (created.length > 0) {
    parts.push(
      `These objects may have been created, but are not in the state:\n${list(created)}\n\nLook for them before you apply: import those that are there, or delete them by hand. Otherwise they are created again.`,
    );
  }
  if (created.some(({ action }) => action === "replace")) {
    parts.push("For a replacement, the state still has the old object. Look for a second one beside it.");
  }
  if (others.length > 0)
    parts.push(`It is not known how these operations ended; the objects are looked at again:\n${list(others)}`);
  return { severity: "warning", summary: "An earlier run was interrupted", detail: parts.join("\n\n") };
}

/** It stays where it is until the next run that changes something begins its own. */
function unreadable(file: string, { message }: EncryptionProblem): Diagnostic {
  const detail = `What it did last may not be in the state. That is written down in ${file}, which can't be read: ${message}.`;
  return { severity: "warning", summary: "An earlier run was interrupted", detail };
}

function ofOtherBackend(operations: readonly OpenOperation[]): Diagnostic {
  const detail = `That run used another backend configuration, so its changes have not been added to this state. To save them, initialize that configuration again and run a plan. Applying changes here first discards the record of these operations:\n${list(operations)}`;
  return { severity: "warning", summary: "An earlier run was interrupted", detail };
}

function doesNotFit(open: readonly OpenOperation[]): Diagnostic {
  const detail = `The state has been changed since by someone else, so what that run did last can't be added to it.${open.length === 0 ? "" : ` These operations may have happened without being in the state:\n${list(open)}`}`;
  return { severity: "warning", summary: "An earlier run was interrupted", detail };
}

function openIn(records: ReturnType<typeof readJournal>): readonly OpenOperation[] {
  return records.filter((record) => record.kind === "begin");
}

function list(operations: readonly OpenOperation[]): string {
  return operations
    .map(({ address, deposedKey, action }) => {
      const name = formatAbsResourceInstance(address);
      return `  - ${deposedKey === undefined ? name : `${name} (deposed object ${deposedKey})`} (${action})`;
    })
    .join("\n");
}
