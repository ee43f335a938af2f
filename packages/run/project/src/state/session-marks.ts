import type { Diagnostic } from "@landform/diagnostics";
import type { MarksRecord, Version } from "@landform/plan/marks";
import type { SideObjects, StateFile, StoreResult } from "@landform/state";
import { type MarksPlaces, marksName, readMarks, unreadableMarks, writeMarks } from "./marks-store.js";

/** A version of a state, and the text of that state's record. */
export interface MarkedFile {
  readonly file: StateFile | undefined;
  readonly marks: string | undefined;
}

const noVersion: Version = { lineage: "", serial: 0 };

/** The text of a state's record of marks during one session. Failures are warnings. */
export class SessionMarks {
  #places: MarksPlaces;
  readonly #writesSideObjects: boolean;
  #text: string | undefined;
  /** The text must be saved even if it is unchanged, or it is lost with the old key. */
  #isOldEncryption = false;
  /** The version that the session has begun with, until the record accounts for a later one. */
  #base: StateFile | undefined;

  constructor(places: Pick<MarksPlaces, "target" | "encryption">, writesSideObjects: boolean) {
    this.#places = { ...places, sideObjects: undefined, listed: [] };
    this.#writesSideObjects = writesSideObjects;
  }

  /** Undefined if there is none, and until `read`. */
  get text(): string | undefined {
    return this.#text;
  }

  /** The side objects are used only if they have been listed, because a later run would not find the marks otherwise. */
  async read(
    sideObjects: SideObjects | undefined,
    listed: StoreResult<readonly string[]>,
    stored: Version = noVersion,
  ): Promise<readonly Diagnostic[]> {
    if (listed.kind === "done") this.#places = { ...this.#places, sideObjects, listed: listed.value };
    const { value, isDenied, isOldEncryption = false, diagnostics } = await readMarks(this.#places);
    this.#text = value;
    this.#isOldEncryption = isOldEncryption;
    if (isDenied) {
      // The file is as good as the side object only if it was written for this very version.
      const { decodeRecord, marksOfVersion } = await import("@landform/plan/marks");
      if (!marksOfVersion(decodeRecord(value), stored).isComplete) this.#text = unreadableMarks;
    }
    return diagnostics;
  }

  /** Call once the state is read and recovered. */
  begin(stored: StateFile | undefined): void {
    this.#base = this.#text === undefined ? undefined : stored;
  }

  /** Call at the end of a session without an apply. It records a write that has bypassed `afterEdit`, as `state recover` makes. */
  async finish(stored: StateFile | undefined): Promise<readonly Diagnostic[]> {
    const base = this.#base;
    return base && stored && stored.serial > base.serial ? this.afterEdit(base, stored) : [];
  }

  async save(text: string | undefined): Promise<readonly Diagnostic[]> {
    const isStored = text === this.#text && !this.#isOnlyOnThisMachine && !this.#isOldEncryption;
    if (text === undefined || isStored) return [];
    this.#text = text;
    this.#isOldEncryption = false;
    return writeMarks(this.#writesSideObjects ? this.#places : { ...this.#places, sideObjects: undefined }, text);
  }

  /** Record an edit that has turned `base` into `next`. `others` are the states that it has taken objects from. */
  async afterEdit(
    base: StateFile | undefined,
    next: StateFile,
    others: readonly MarkedFile[] = [],
  ): Promise<readonly Diagnostic[]> {
    if ([this.#text, ...others.map(({ marks }) => marks)].every((text) => text === undefined)) return [];
    const { carryMarks, decodeRecord, marksOfVersion, withVersion } = await import("@landform/plan/marks");
    const marked = ({ file, marks }: MarkedFile) => ({
      state: file?.state ?? { resources: new Map(), outputs: new Map(), checkResults: undefined },
      marks: marksOfVersion(decodeRecord(marks), file ?? noVersion),
    });
    const { marks } = carryMarks(next.state, marked({ file: base, marks: this.#text }), others.map(marked));
    return this.#update((record) => withVersion(record, base ?? noVersion, next, marks));
  }

  /** Record that `next` has replaced `base`. It takes the marks of the version that it restores. A pushed file has none. */
  async afterPush(base: Version | undefined, next: Version, restored?: Version): Promise<readonly Diagnostic[]> {
    if (this.#text === undefined) return [];
    const { marksOfVersion, withPushedVersion, withVersion } = await import("@landform/plan/marks");
    return this.#update((record) =>
      restored === undefined
        ? withPushedVersion(record, next)
        : withVersion(record, base ?? noVersion, next, marksOfVersion(record, restored)),
    );
  }

  async #update(change: (record: MarksRecord) => MarksRecord): Promise<readonly Diagnostic[]> {
    this.#base = undefined;
    const { decodeRecord, encodeRecord, isUnusable } = await import("@landform/plan/marks");
    const record = decodeRecord(this.#text);
    const changed = isUnusable(record) ? record : change(record);
    return changed === record ? [] : this.save(encodeRecord(changed));
  }

  /** The text came from a file, as after `recovery = false`, but other machines could read it from a side object. */
  get #isOnlyOnThisMachine(): boolean {
    const { sideObjects, listed } = this.#places;
    const maySave = this.#writesSideObjects && sideObjects !== undefined;
    return maySave && this.#text !== undefined && !listed.includes(marksName);
  }
}
