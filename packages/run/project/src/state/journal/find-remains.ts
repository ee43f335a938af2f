import type { ModuleNode } from "@landform/config";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { JournalEncryption } from "@landform/encryption";
import {
  followsJournal,
  isLaterJournal,
  type JournalRecord,
  readJournal,
  type SideObjects,
  type StateManager,
} from "@landform/state";
import { isSetAside, type JournalTarget, journalFiles, setAsideFiles } from "./find-journal.js";
import {
  deniedJournal,
  hiddenJournal,
  incompleteJournal,
  ofOtherBackend,
  undecryptable,
  unusableJournal,
} from "./interrupted-run.js";
import { type BatchList, journalNotRead, readRuns, type StartRecord, type StoredRun } from "./journal-batches.js";
import { journalFileProblem, readJournalFile, removeJournal } from "./journal-file.js";
import { decryptJournal } from "./journal-text.js";

/** Where the journals of one state can be. */
export interface JournalPlaces {
  readonly manager: StateManager;
  readonly sideObjects: SideObjects | undefined;
  /** The result of `listBatches`. */
  readonly batches: BatchList;
  /** Undefined: leave the journal files alone. */
  readonly target: JournalTarget | undefined;
  /** A running apply writes the file of `target`. Only those that were set aside are read. */
  readonly isFileInUse?: boolean;
  /** Report refused side objects even if nothing suggests that they hold a journal. */
  readonly reportsDenial?: boolean;
  readonly dialect: Dialect;
  /** It decides the advice on unknown creates. */
  readonly config?: ModuleNode;
  readonly encryption: JournalEncryption | undefined;
}

/** What is left of one interrupted run. The snapshot itself may carry more. */
export interface RunRemains {
  /** Undefined if the journal does not travel with the state. */
  readonly id: string | undefined;
  readonly stored?: StoredRun | undefined;
  readonly local?: LocalJournal | undefined;
}

/** A journal file. One without a process is a reminder: it only lists objects that may have been created. */
interface LocalJournal {
  readonly file: string;
  readonly start: StartRecord;
  readonly records: readonly JournalRecord[];
  /** The file goes on after the last record that can be read. */
  readonly isCut: boolean;
  readonly isSetAside: boolean;
}

/** Read the journals of a state, from its snapshot, its side objects and this machine. */
export async function findRemains(places: JournalPlaces): Promise<WithDiagnostics<readonly RunRemains[]>> {
  const diagnostics: Diagnostic[] = [];
  const files = await readFiles(places, diagnostics);
  const stored = await readStored(places, files, diagnostics);
  const ids = [places.manager.journal?.run?.id, ...files.map(({ start }) => start.run), ...stored.map(({ id }) => id)];
  const travelling = [...new Set(ids.filter((id) => id !== undefined))].map((id) => ({
    id,
    stored: stored.find((run) => run.id === id),
    local: files.find(({ start }) => start.run === id),
  }));
  const others = files.filter(({ start }) => start.run === undefined).map((local) => ({ id: undefined, local }));
  return { value: [...travelling, ...others], diagnostics };
}

/** Whether the listing or the snapshot shows that side objects hold a journal. */
export function hasKnownBatches({ batches, manager }: JournalPlaces): boolean {
  return (batches.kind === "done" ? batches.value.length : (manager.journal?.run?.batches ?? 0)) > 0;
}

const laterVersion = "a later version of landform has written it";

async function readStored(
  places: JournalPlaces,
  files: readonly LocalJournal[],
  diagnostics: Diagnostic[],
): Promise<readonly StoredRun[]> {
  const { sideObjects, batches, dialect, encryption, reportsDenial } = places;
  if (sideObjects === undefined) return [];
  const read = batches.kind === "done" ? await readRuns(sideObjects, batches.value, dialect, encryption) : batches;
  if (read.kind === "done") {
    for (const { id, problem, isLater } of read.value) {
      const place = `the objects journal-${id}-* beside the state`;
      if (isLater) diagnostics.push(unusableJournal(place, laterVersion));
      else if (problem !== undefined) diagnostics.push(undecryptable(place, problem));
    }
    return read.value.filter(({ problem, isLater }) => problem === undefined && !isLater);
  }
  if (read.kind === "failed") diagnostics.push(journalNotRead(read.message));
  else if (reportsDenial === true || read.remedy !== undefined)
    diagnostics.push(deniedJournal(read.message, read.remedy));
  else if (hasKnownBatches(places) && files.every(({ start }) => start.run === undefined))
    diagnostics.push(
      batches.kind === "done"
        ? unusableJournal("objects beside the state", `this run may not read them (${read.message})`)
        : hiddenJournal(read.message),
    );
  return [];
}

async function readFiles(places: JournalPlaces, diagnostics: Diagnostic[]): Promise<readonly LocalJournal[]> {
  const { target, isFileInUse, manager } = places;
  if (target === undefined) return [];
  const found: LocalJournal[] = [];
  for (const file of isFileInUse === true ? setAsideFiles(target) : journalFiles(target)) {
    const journal = await readFile(file, places, diagnostics);
    if (journal === undefined) continue;
    const { start, records } = journal;
    // With the same lineage, only arguments such as credentials have changed, or else the state is a copy.
    const isRelated = manager.exists && start.lineage === manager.lineage;
    if (start.backend === target.backend || (isRelated && (journal.isSetAside || isContinued(journal, manager))))
      found.push(journal);
    else if (!journal.isSetAside) diagnostics.push(ofOtherBackend(records.filter((record) => record.kind === "begin")));
  }
  return found;
}

function isContinued({ start, records }: LocalJournal, { journal, stored }: StateManager): boolean {
  const isCarried = start.run !== undefined && journal?.run?.id === start.run;
  return isCarried || start.pid === undefined || followsJournal(records, stored);
}

async function readFile(
  file: string,
  { dialect, encryption }: JournalPlaces,
  diagnostics: Diagnostic[],
): Promise<LocalJournal | undefined> {
  const stored = readJournalFile(file);
  if (stored === undefined || isLaterJournal(stored)) {
    const problem = stored === undefined ? journalFileProblem(file) : laterVersion;
    if (problem !== undefined) diagnostics.push(unusableJournal(file, problem));
    return undefined;
  }
  const text = await decryptJournal(stored, encryption);
  if (typeof text !== "string") {
    diagnostics.push(undecryptable(file, text.message));
    return undefined;
  }
  const records = readJournal(text, dialect);
  const keyLines = text === stored ? 0 : 1;
  const isCut = !stored.endsWith("\n") || records.length + keyLines < stored.split("\n").length - 1;
  const [start] = records;
  if (start?.kind === "start") return { file, start, records, isCut, isSetAside: isSetAside(file) };
  // Such a file names nothing, so the warning is all that can be made of it.
  diagnostics.push(incompleteJournal);
  removeJournal(file);
  return undefined;
}
