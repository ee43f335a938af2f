import { decodeRecord, type MarksRecord } from "@landform/plan/marks";
import { contentsOf, noContents, type StateContents } from "@landform/plan/state-view";
import { type HistoryResult, historyProblem, type StateFile } from "@landform/state";
import { backendBlock } from "../backend/backend-block.js";
import { readPushedState } from "../operations/push-state.js";
import type { Project } from "../project.js";
import type { History, Version } from "../state/local-history.js";
import type { StateSession } from "../state/state-session.js";

export interface ReadVersion extends Version {
  /** Undefined if it is unreadable. */
  readonly contents: StateContents | undefined;
  /** Set if it was read from a snapshot. */
  readonly file?: StateFile;
  /** Why it is, on one line, such as that its key is gone. */
  readonly unreadable?: string;
}

/** Reads the versions of one state, and counts the work for a display of progress. */
export class VersionReader {
  readonly project: Project;
  readonly session: StateSession;
  readonly history: History;
  /** The stored state, or the newest readable version if that is damaged or missing. */
  readonly current: ReadVersion & { readonly contents: StateContents };
  readonly progress = { versions: 0, bytes: 0 };
  readonly #record: MarksRecord;
  readonly #serials = new Map<string, Promise<HistoryResult<number | undefined>>>();

  constructor(project: Project, session: StateSession) {
    this.project = project;
    this.session = session;
    this.history = session.history ?? noHistory(backendBlock(project)?.type ?? "local");
    this.#record = decodeRecord(session.marks.text);
    const { latest, lastReadable, manager } = session;
    const stored = { id: "current", size: manager.storedBytes, serial: latest?.serial };
    this.current = { ...(lastReadable?.version ?? stored), contents: this.#contentsOf(latest) };
  }

  /** The value is undefined if there is no such version. */
  async read(version: Version): Promise<HistoryResult<ReadVersion | undefined>> {
    const read = await this.history.read(version.id);
    if (read.kind !== "done") return read;
    return { kind: "done", value: read.value && (await this.decode(version, read.value)) };
  }

  async serialOf({ id, serial }: Version): Promise<HistoryResult<number | undefined>> {
    if (serial !== undefined) return { kind: "done", value: serial };
    return this.#serials.getOrInsertComputed(id, () =>
      this.history.serialOf(id).finally(() => this.progress.versions++),
    );
  }

  async decode({ id, time, serial }: Version, bytes: Uint8Array): Promise<ReadVersion> {
    this.progress.versions++;
    this.progress.bytes += bytes.length;
    const version = { id, time, size: bytes.length, serial };
    // Some tools store an empty object when they create a workspace.
    if (bytes.length === 0) return { ...version, contents: noContents };
    // A pulled file, or a version from before the state was encrypted, is plain text.
    const read = await readPushedState(this.project, bytes);
    if (read.kind !== "read")
      return { ...version, contents: undefined, unreadable: read.message.replace(/\s*\n(?:- )?/g, " ") };
    return { ...version, serial: read.file.serial, file: read.file, contents: this.#contentsOf(read.file) };
  }

  #contentsOf(file: StateFile | undefined): StateContents {
    return file === undefined ? noContents : contentsOf(file, this.#record);
  }
}

function noHistory(backend: string): History {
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
