import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { isDamage } from "./damage.js";
import type { StateFile } from "./state.js";
import type { SnapshotDetails, StateStore } from "./state-store.js";
import { statesEqual } from "./states-equal.js";

type Decode = (bytes: Uint8Array) => Promise<StateFile | undefined>;

/** A number: nothing was written, because the snapshot needs a serial above that one. */
type GuardedWrite = readonly Diagnostic[] | number;

/** Writes snapshots to a shared store, but never over one that another run has written since this one read it. */
export class GuardedWriter {
  /** The ID of the apply that writes. */
  run: string | undefined;
  readonly #store: StateStore;
  readonly #decode: Decode;
  /** The snapshot last read or written, and those of failed writes since, which may have been stored all the same. */
  #own: StateFile[];
  #ownBytes: Uint8Array | undefined;
  /** Until the damaged bytes that this run has read are replaced. */
  #acceptsDamage: boolean;
  /** Final, because reading the other snapshot makes it the one that a conditional write would replace. */
  #conflict: Diagnostic | undefined;
  /** The serial of a snapshot that another run recovered from this run's journal, taking it for dead. */
  #recoveredSerial = -1;
  #queue: Promise<unknown> = Promise.resolve();

  /** `read` has no `file` if its bytes are damaged. */
  constructor(store: StateStore, decode: Decode, read?: { readonly file?: StateFile; readonly bytes: Uint8Array }) {
    this.#store = store;
    this.#decode = decode;
    this.#own = read?.file === undefined ? [] : [read.file];
    this.#acceptsDamage = read !== undefined && read.file === undefined;
    this.#ownBytes = read?.bytes;
  }

  get recoveredSerial(): number {
    return this.#recoveredSerial;
  }

  /** Errors if the store cannot be read, or holds another run's snapshot. */
  check(): Promise<readonly Diagnostic[]> {
    return this.#inTurn(async () => (await this.#readOwn()).diagnostics);
  }

  write(bytes: Uint8Array, given: SnapshotDetails): Promise<GuardedWrite> {
    const details = given.isForced
      ? given
      : { ...given, checkUnchanged: async () => (await this.#readOwn()).diagnostics };
    return this.#inTurn(async () => {
      const problems = await this.#checkBefore(details);
      if (problems.length > 0) return problems;
      if (details.file.serial <= this.#recoveredSerial) return this.#recoveredSerial;
      this.#own.push(details.file);
      const written = await this.#store.write(bytes, details);
      const diagnostics = written.some(isStateConflict) ? await this.#writeAgain(bytes, details) : written;
      if (typeof diagnostics === "number" || hasErrors(diagnostics)) return diagnostics;
      this.#own = [details.file];
      this.#ownBytes = bytes;
      this.#acceptsDamage = false;
      return diagnostics;
    });
  }

  async #checkBefore({ isForced }: SnapshotDetails): Promise<readonly Diagnostic[]> {
    const mayReplace = isForced || (this.#store.writesConditionally === true && this.#conflict === undefined);
    return mayReplace && this.#own.length > 0 ? [] : (await this.#readOwn()).diagnostics;
  }

  /** After a lost answer, a conditional write conflicts with the run's own snapshot. */
  async #writeAgain(bytes: Uint8Array, details: SnapshotDetails): Promise<GuardedWrite> {
    const { value: stored, diagnostics } = await this.#readOwn();
    if (diagnostics.length > 0) return diagnostics;
    if (details.file.serial <= this.#recoveredSerial) return this.#recoveredSerial;
    return stored !== undefined && Buffer.compare(stored, bytes) === 0 ? [] : this.#store.write(bytes, details);
  }

  async #readOwn(): Promise<WithDiagnostics<Uint8Array | undefined>> {
    if (this.#conflict !== undefined) return { value: undefined, diagnostics: [this.#conflict] };
    const { value, diagnostics } = await this.#store.read(this.#acceptsDamage ? { acceptsDamage: true } : undefined);
    if (hasErrors(diagnostics.filter((each) => !this.#acceptsDamage || !isDamage(each))))
      return { value: undefined, diagnostics };
    if (value === undefined || value.length === 0) return { value: undefined, diagnostics: [] };
    if (this.#ownBytes !== undefined && Buffer.compare(value, this.#ownBytes) === 0) return { value, diagnostics: [] };
    const stored = await this.#decode(value);
    const recovered = stored?.journal?.recovered;
    if (stored !== undefined && recovered?.run === this.run && recovered?.serial === stored.serial) {
      this.#recoveredSerial = stored.serial;
      return { value, diagnostics: [] };
    }
    if (stored !== undefined && this.#isOwn(stored)) return { value, diagnostics: [] };
    this.#conflict = conflictWith(stored);
    return { value: undefined, diagnostics: [this.#conflict] };
  }

  /** A server may reformat a snapshot, or return an earlier one until it has processed the latest. */
  #isOwn({ lineage, serial, state, journal }: StateFile): boolean {
    const [base] = this.#own;
    if (base?.lineage === lineage && serial < base.serial) return true;
    return this.#own.some(
      (own) =>
        own.lineage === lineage &&
        own.serial === serial &&
        own.journal?.run?.id === journal?.run?.id &&
        statesEqual(own.state, state),
    );
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work, work);
    this.#queue = result;
    return result;
  }
}

export function isStateConflict({ extra }: Diagnostic): boolean {
  return extra?.kind === "stateConflict";
}

function conflictWith(stored: StateFile | undefined): Diagnostic {
  const serial = stored === undefined ? "" : ` (serial ${stored.serial})`;
  return {
    severity: "error",
    summary: "State changed during the run",
    detail: `Another run wrote the state${serial} after this run read it, so this run did not overwrite it. A forced push would drop the other run's objects.`,
    extra: { kind: "stateConflict" },
  };
}
