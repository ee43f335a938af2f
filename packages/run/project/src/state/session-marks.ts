import { type Diagnostic, messageOf } from "@landform/diagnostics";
import type { MarksRecord, Version } from "@landform/plan/marks";
import type { MarksRecorder, SideObjects, StateFile, StoreResult } from "@landform/state";
import { type MarksPlaces, marksWarning, readMarks, unreadableMarks, writeMarks } from "./marks-store.js";

/** A version of a state, and the text of that state's record. */
export interface MarkedFile {
  readonly file: StateFile | undefined;
  readonly marks: string | undefined;
}

/** Records what an apply has left. `isPartial` is set if it has not evaluated everything. */
export type ApplyRecorder = (isPartial: boolean) => MarksRecorder | undefined;

const noVersion: Version = { lineage: "", serial: 0 };

/**
 * A state's record of marks during one session. A remote state carries it as a member, and a copy beside the state
 * outlasts the writes of other tools. Failures are warnings.
 */
export class SessionMarks {
  /** For a write that names no recorder. Without either, the old record stays, and its serial makes it incomplete. */
  defaultRecorder: MarksRecorder | undefined;
  #places: MarksPlaces;
  readonly #writesSideObjects: boolean;
  #text: string | undefined;
  /** Undefined if the copy must be saved even if it is unchanged. */
  #copy: string | undefined;
  /** The result of the recorder, until its snapshot is stored. */
  #pending: { readonly text?: string | undefined; readonly failure?: Diagnostic } = {};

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
    stored?: StateFile,
  ): Promise<readonly Diagnostic[]> {
    if (listed.kind === "done") this.#places = { ...this.#places, sideObjects, listed: listed.value };
    const { value, isDenied, needsSaving, diagnostics } = await readMarks(this.#places);
    const member = stored?.marks;
    this.#text = value;
    this.#copy = needsSaving ? undefined : value;
    if (member === undefined && !isDenied) return diagnostics;
    const { decodeRecord, marksOfVersion } = await import("@landform/plan/marks");
    const [copy, own] = [decodeRecord(value), decodeRecord(member).version];
    const version = stored ?? noVersion;
    // After a restore by the server or a failed write, the member is outdated, and the copy knows more.
    const isNewer = !isSameVersion(version, own) && isAtLeast(copy.version, own);
    if (!marksOfVersion(copy, version).isComplete && !isNewer) this.#text = member ?? unreadableMarks;
    return member === undefined ? diagnostics : [];
  }

  /** The member for `next`. A recorder that fails leaves the old record, and does not stop the write. */
  async memberFor(
    next: StateFile,
    base: StateFile | undefined,
    recorder = this.defaultRecorder,
  ): Promise<string | undefined> {
    try {
      this.#pending = { text: await recorder?.(next, base) };
    } catch (error) {
      this.#pending = { failure: marksWarning("saved", messageOf(error)) };
    }
    const isUnchanged = isSameVersion(next, base);
    if (isUnchanged && this.#pending.text === undefined) return base?.marks;
    const text = this.#pending.text ?? this.#text;
    if (text === undefined || text === base?.marks) return text;
    const { decodeRecord, encodeRecord, haveSameMarks, isBlank, isUnusable } = await import("@landform/plan/marks");
    const record = decodeRecord(text);
    // A new serial makes saved plans stale, so another text alone is no reason for one.
    if (isUnchanged && haveSameMarks(record, decodeRecord(base?.marks))) return base?.marks;
    if (isBlank(record)) return undefined;
    // An unusable text may not be JSON.
    return isUnusable(record) ? encodeRecord(record) : text;
  }

  /** Adopt the record that the last `memberFor` has computed, and save its copy. */
  async saveCopy(): Promise<readonly Diagnostic[]> {
    const { text, failure } = this.#pending;
    if (text === undefined) return failure === undefined ? [] : [failure];
    this.#text = text;
    if (text === this.#copy) return [];
    this.#copy = text;
    const { decodeRecord, isBlank } = await import("@landform/plan/marks");
    const places = this.#writesSideObjects ? this.#places : { ...this.#places, sideObjects: undefined };
    return writeMarks(places, text, isBlank(decodeRecord(text)));
  }

  /** Records an edit. `others` are the states that it has taken objects from. */
  afterEdit(others: readonly MarkedFile[] = []): MarksRecorder {
    return async (next, base) => {
      const texts = [this.#text, ...others.map(({ marks }) => marks)];
      if (texts.every((text) => text === undefined) || isSameVersion(next, base)) return undefined;
      const { carryMarks, decodeRecord, marksOfVersion, withVersion } = await import("@landform/plan/marks");
      const marked = ({ file, marks }: MarkedFile) => ({
        state: file?.state ?? { resources: new Map(), outputs: new Map(), checkResults: undefined },
        marks: marksOfVersion(decodeRecord(marks), file ?? noVersion),
      });
      const { marks } = carryMarks(next.state, marked({ file: base, marks: this.#text }), others.map(marked));
      return updated(this.#text, (record) => withVersion(record, base ?? noVersion, next, marks));
    };
  }

  /** Records a push of `file`. Only a restored version keeps its marks, because any other file may have been edited. */
  afterPush(file: StateFile, isRestore: boolean): MarksRecorder {
    return async (next, base) => {
      const text = this.#text ?? file.marks;
      if (text === undefined || isSameVersion(next, base)) return undefined;
      const { marksOfVersion, withPushedVersion, withVersion } = await import("@landform/plan/marks");
      // Other runs have written the serials that a restore skips, so its marks say nothing about them.
      const previous = { lineage: next.lineage, serial: next.serial - 1 };
      return updated(text, (record) =>
        isRestore ? withVersion(record, previous, next, marksOfVersion(record, file)) : withPushedVersion(record, next),
      );
    };
  }
}

/** Records the copy of `file` in another backend. */
export function afterMigration({ file, marks }: MarkedFile): MarksRecorder {
  return async (next) => {
    if (file === undefined || marks === undefined || isSameVersion(next, file)) return marks;
    const { marksOfVersion, withVersion } = await import("@landform/plan/marks");
    return (await updated(marks, (record) => withVersion(record, file, next, marksOfVersion(record, file)))) ?? marks;
  };
}

/** Undefined if the record is unusable. */
async function updated(
  text: string | undefined,
  change: (record: MarksRecord) => MarksRecord,
): Promise<string | undefined> {
  const { decodeRecord, encodeRecord, isUnusable } = await import("@landform/plan/marks");
  const record = decodeRecord(text);
  return isUnusable(record) ? undefined : encodeRecord(change(record));
}

function isSameVersion(a: Version, b: Version | undefined): boolean {
  return a.lineage === b?.lineage && a.serial === b.serial;
}

function isAtLeast(a: Version | undefined, b: Version | undefined): boolean {
  return a !== undefined && a.lineage === b?.lineage && a.serial >= b.serial;
}
