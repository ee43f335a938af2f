import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import {
  type ReadOptions,
  type SideObjects,
  type SnapshotDetails,
  type StateLocking,
  type StateStore,
  stateConflict,
} from "@landform/state";
import { OptionalNotes } from "../optional-notes.js";
import { OwnSnapshots } from "../own-snapshots.js";
import { damagedRead, loadingProblem, savingProblem } from "../remote-problems.js";
import type { StateObject, WorkspaceStorage } from "./storage.js";

const mostAttempts = 3;

/** A state in an object that has a version, on which every write is conditional. */
export class VersionedStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly writesConditionally = true;
  readonly locking: StateLocking;
  readonly sideObjects: SideObjects;
  readonly history: StateStore["history"];
  readonly notePlace: StateStore["notePlace"];
  readonly #object: StateObject;
  readonly #own = new OwnSnapshots();
  readonly #notes = new OptionalNotes();
  /** Undefined before the first read or write. */
  #version: string | undefined;
  #versionId: string | undefined;

  constructor({ state, locking, sideObjects, history, notePlace }: WorkspaceStorage) {
    this.#object = state;
    this.locking = locking;
    this.sideObjects = sideObjects;
    this.history = history;
    this.notePlace = notePlace;
  }

  versionId(): string | undefined {
    return this.#versionId;
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const result = await this.#object.read();
    if (result.kind !== "done") return { value: undefined, diagnostics: [loadingProblem(result.message)] };
    const { data, version, versionId, damage } = result.value;
    this.#versionId = versionId;
    if (damage === undefined || options?.acceptsDamage === true) this.#confirm(data, version);
    if (damage !== undefined) return damagedRead(data, damage, options);
    return { value: data?.length ? data : undefined, diagnostics: [] };
  }

  /**
   * A version also changes with the object's metadata, and with a write of ours whose answer was lost. So after a
   * refusal it is the stored content that shows whether somebody else wrote.
   */
  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    let version = details?.isForced === true ? undefined : this.#version;
    this.#own.add(snapshot);
    for (let attempts = 1; ; attempts++) {
      const written = await this.#notes.write(
        details?.note,
        (note) => this.#object.write(snapshot, version, note),
        ({ kind }) => (kind === "denied" || kind === "failed") && details?.signal?.aborted !== true,
      );
      if (written.kind === "done") return this.#confirm(snapshot, written.value);
      if (written.kind !== "refused") return [savingProblem(written.message)];
      const current = await this.#object.read();
      if (current.kind !== "done") return [savingProblem(`${written.message}\n${current.message}`)];
      const { data, version: found } = current.value;
      if (data !== undefined && Buffer.compare(data, snapshot) === 0) return this.#confirm(snapshot, found);
      if (version !== undefined && !this.#own.has(data)) return [stateConflict(this.#object.location)];
      if (found === version || attempts === mostAttempts) return [savingProblem(written.message)];
      if (version !== undefined) version = found;
    }
  }

  #confirm(snapshot: Uint8Array | undefined, version: string): readonly Diagnostic[] {
    this.#own.confirm(snapshot);
    this.#version = version;
    return [];
  }
}
