import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Encryption } from "@landform/encryption";
import {
  type OpenOperation,
  type StateFile,
  type StateManager,
  type StateStore,
  type StoreResult,
  unknownCreatesIn,
} from "@landform/state";
import type { Project } from "../../project.js";
import { mayWrite, type StateOptions } from "../state-options.js";
import type { Assessment } from "./assess-journals.js";
import { hasTravellingJournal, type JournalTarget, journalStatus } from "./find-journal.js";
import { unreadJournal } from "./interrupted-run.js";
import { type BatchList, batchesIn, listSideObjects } from "./journal-batches.js";
import {
  hasRemoteJournal,
  type RecoveredState,
  type Recovery,
  type RecoveryResult,
  readReminders,
  recoverInMemory,
  recoverState,
} from "./recover-state.js";
import type { RecoverySettings } from "./recovery-settings.js";
import { createsToRecord, type UnknownCreate, unknownCreate, unknownCreatesOf } from "./unknown-creates.js";

interface RecoveryParts {
  readonly project: Project;
  readonly options: StateOptions;
  readonly settings: RecoverySettings;
  readonly encryption: Encryption;
  readonly target: JournalTarget | undefined;
  readonly store: StateStore;
}

type Listing = StoreResult<readonly string[]>;

/** Finds the journals of other runs when a session opens, and recovers those that it may. */
export class SessionRecovery {
  readonly #parts: RecoveryParts;
  readonly #manager: StateManager;
  #recovered: RecoveredState | undefined;
  /** What the journals said, if this session has recovered them. */
  #found: Assessment | undefined;
  /** The journal of another run that this session has not recovered. */
  #unread: "none" | "active" | "abandoned" = "none";
  #warnings: readonly Diagnostic[] = [];

  constructor(parts: RecoveryParts, manager: StateManager) {
    this.#parts = parts;
    this.#manager = manager;
  }

  get recovered(): RecoveredState | undefined {
    return this.#recovered;
  }

  get warnings(): readonly Diagnostic[] {
    return this.#warnings;
  }

  /** A concurrent run is using the journal file. */
  get isFileInUse(): boolean {
    return this.#unread === "active";
  }

  /** The stored state lacks what a journal has, so an apply must not replace it. */
  get isPending(): boolean {
    return this.#unread === "abandoned" || this.#recovered?.isStored === false;
  }

  get unknownCreates(): readonly UnknownCreate[] {
    return this.#found ? unknownCreatesOf(this.#found, this.#manager.state) : this.recordedCreates.map(unknownCreate);
  }

  get recordedCreates(): readonly OpenOperation[] {
    return this.#found ? createsToRecord(this.#found) : unknownCreatesIn(this.#manager.state);
  }

  /** Call when an apply begins. From then on, the records of its state say which creates are unknown. */
  forgetJournals(): void {
    this.#found = undefined;
  }

  /** See `StateSession.completesRecovery`. */
  isCompletedBy(file: StateFile): boolean {
    const { lineage, serial, state } = this.#manager;
    if (this.#recovered === undefined || file.lineage !== lineage || file.serial !== serial) return false;
    return [...state.resources].every(([address, { resource, instances }]) => {
      const others = file.state.resources.get(address)?.instances;
      return resource.mode !== "managed" || [...instances.keys()].every((key) => others?.has(key));
    });
  }

  /** With `recovery = false`, side objects are listed only on request, or to complete a journal that this run has found. */
  async refreshAndList(): Promise<{ problems: readonly Diagnostic[]; listed: Listing }> {
    const { project, options, settings, target, store } = this.#parts;
    const { sideObjects } = store;
    const refreshing = this.#manager.refresh({ acceptsDamage: options.acceptsDamage === true });
    if (!settings.isDeclined || options.findsSideObjects === true) {
      const [problems, listed] = await Promise.all([refreshing, listSideObjects(sideObjects)]);
      return { problems, listed };
    }
    const problems = await refreshing;
    const isInSnapshot = this.#manager.journal?.run !== undefined;
    const knowsOfJournal = isInSnapshot || (target !== undefined && hasTravellingJournal(target, project.dialect));
    return { problems, listed: await listSideObjects(knowsOfJournal ? sideObjects : undefined) };
  }

  /** Recover interrupted runs if the session may write or only plans. Otherwise `warnings` names them. */
  async settle(listed: Listing, isLocked: boolean): Promise<readonly Diagnostic[]> {
    const { project, options, target, store } = this.#parts;
    const batches = batchesIn(listed);
    const status = target === undefined ? "none" : journalStatus(target, project.dialect);
    if (status === "active") this.#unread = status;
    // A journal is judged by the state that it belongs to, so it waits until that is restored.
    if (options.recovers === false || this.#manager.damage !== undefined) return [];
    const places = this.places(batches);
    // The run that has the journal file open may be frozen, and have lost its lock to this one.
    const isAlone = status !== "active" || (isLocked && !store.writesUnchanged);
    if (isAlone && (mayWrite(options) || (options.onlyPlans === true && batches.kind !== "failed"))) {
      const { value, diagnostics, found } = await this.#recover(places, isLocked);
      this.#found = found;
      this.#recovered = value;
      return diagnostics;
    }
    if (status !== "active" && (status === "abandoned" || hasRemoteJournal(this.#manager, batches)))
      this.#unread = "abandoned";
    const unread = this.#unread === "none" ? [] : [unreadJournal("warning")];
    const reminders = await readReminders({ ...places, target: status === "reminder" ? target : undefined });
    this.#warnings = [...unread, ...reminders];
    return [];
  }

  places(batches: BatchList): Recovery {
    const { project, target, encryption, store } = this.#parts;
    return {
      manager: this.#manager,
      sideObjects: store.sideObjects,
      batches,
      target,
      isFileInUse: this.isFileInUse,
      notePlace: store.notePlace,
      locksEndWithConnection: store.locking?.endsWithConnection === true,
      dialect: project.dialect,
      config: project.root,
      encryption: encryption.journal,
    };
  }

  async #recover(places: Recovery, isLocked: boolean): Promise<RecoveryResult> {
    if (this.#parts.options.onlyPlans !== true) return recoverState(places);
    // Without a lock, the journal may be that of a running apply.
    if (!isLocked) return recoverInMemory(places);
    const stored = await recoverState({ ...places, isDispensable: true });
    const refusal = stored.diagnostics.find(({ severity }) => severity === "error");
    if (refusal === undefined || refusal.extra?.kind === "journalFailure") return stored;
    const problems = await this.#manager.refresh();
    return hasErrors(problems) ? { value: undefined, diagnostics: problems } : recoverInMemory(places, refusal);
  }
}
