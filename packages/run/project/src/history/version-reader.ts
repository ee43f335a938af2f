import { once } from "@landform/diagnostics";
import { decodeRecord, type MarksRecord } from "@landform/plan/marks";
import { contentsOf, noContents, type StateContents } from "@landform/plan/state-view";
import {
  type HistoryResult,
  historyProblem,
  readCarriedJournal,
  type StateFile,
  type StateHistory,
  type StoredVersion,
} from "@landform/state";
import { backendBlock } from "../backend/backend-block.js";
import { readPushedState } from "../operations/push-state.js";
import type { Project } from "../project.js";
import type { StateSession } from "../state/state-session.js";

export interface ReadVersion extends StoredVersion {
  /** Undefined if it is unreadable. */
  readonly contents: StateContents | undefined;
  /** Set if it was read from a snapshot. */
  readonly file?: StateFile;
  /** Why it is, on one line, such as that its key is gone. */
  readonly unreadable?: string;
}

/** What is known of a root that is read without `init`. */
export interface Uninitialized {
  readonly lacksModules: boolean;
  /** Called whenever values are hidden that an `init` might show. */
  readonly onHidden: () => void;
}

/** What comparing versions needs. A server has this without a project. */
export interface VersionSource {
  readonly history: Pick<StateHistory, "entries">;
  read(version: StoredVersion): Promise<HistoryResult<ReadVersion | undefined>>;
}

/** Reads the versions of one state, and counts the work for a display of progress. */
export class VersionReader implements VersionSource {
  readonly project: Project;
  readonly session: StateSession;
  readonly history: StateHistory;
  /** Makes the secrets of other states known to the project, once. Only a viewer needs them. */
  readonly findSecrets: () => Promise<void>;
  readonly uninitialized: Uninitialized | undefined;
  readonly progress = { versions: 0, bytes: 0 };
  readonly #record: MarksRecord;
  readonly #serials = new Map<string, Promise<HistoryResult<number | undefined>>>();
  #current: (ReadVersion & { readonly contents: StateContents }) | undefined;

  constructor(
    project: Project,
    session: StateSession,
    findSecrets = async (): Promise<void> => {},
    uninitialized?: Uninitialized,
  ) {
    this.uninitialized = uninitialized;
    this.findSecrets = once(findSecrets);
    this.project = project;
    this.session = session;
    this.history = session.history ?? noHistory(backendBlock(project)?.type ?? "local");
    this.#record = decodeRecord(session.marks.text);
  }

  /** The stored state, or the newest readable version if that is damaged or missing. */
  get current(): ReadVersion & { readonly contents: StateContents } {
    const { latest, lastReadable, manager } = this.session;
    const stored = { id: "current", size: manager.storedBytes, serial: latest?.serial };
    this.#current ??= { ...(lastReadable?.version ?? stored), contents: this.#contentsOf(latest) };
    return this.#current;
  }

  /** The value is undefined if there is no such version. */
  async read(version: StoredVersion): Promise<HistoryResult<ReadVersion | undefined>> {
    if (version.isDeletion === true) return { kind: "done", value: { ...version, contents: noContents } };
    const read = await this.history.read(version.id);
    if (read.kind === "unreadable")
      return { kind: "done", value: { ...version, contents: undefined, unreadable: oneLine(read.problem.detail) } };
    if (read.kind !== "done") return read;
    return { kind: "done", value: read.value && (await this.decode(version, read.value)) };
  }

  async serialOf({ id, serial }: StoredVersion): Promise<HistoryResult<number | undefined>> {
    if (serial !== undefined) return { kind: "done", value: serial };
    return this.#serials.getOrInsertComputed(id, () =>
      this.history.serialOf(id).finally(() => this.progress.versions++),
    );
  }

  async decode({ id, time, notBefore, serial }: StoredVersion, bytes: Uint8Array): Promise<ReadVersion> {
    this.progress.versions++;
    this.progress.bytes += bytes.length;
    const version = { id, time, notBefore, size: bytes.length, serial };
    // Some tools store an empty object when they create a workspace.
    if (bytes.length === 0) return { ...version, contents: noContents };
    // A pulled file, or a version from before the state was encrypted, is plain text.
    const read = await readPushedState(this.project, bytes);
    if (read.kind !== "read") return { ...version, contents: undefined, unreadable: oneLine(read.message) };
    // The journal's mark tells a recovery from the writes of the run that has stored it.
    const journal = readCarriedJournal(read.plain);
    const file = journal === "unreadable" ? read.file : { ...read.file, journal };
    return { ...version, serial: file.serial, file, contents: this.#contentsOf(read.file) };
  }

  #contentsOf(file: StateFile | undefined): StateContents {
    return file === undefined ? noContents : contentsOf(file, this.#record);
  }
}

function oneLine(text: string): string {
  return text.replace(/\s*\n(?:- )?/g, " ");
}

function noHistory(backend: string): StateHistory {
  const problem = historyProblem(
    "unsupported",
    `The "${backend}" backend gives no earlier versions of this state.`,
    'For a history, keep the state in a bucket with versioning, or on a server. "state recover" lists the copies from before your own edits, and "state diff" compares those and files.',
  );
  async function* list() {
    yield problem;
  }
  return { entries: list, versions: list, serialOf: async () => problem, read: async () => problem };
}
