import { compareStrings } from "@landform/cty";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { isFreeze, isStateConflict, type StateLocking, StateManager, type StateStore } from "@landform/state";
import type { DeleteOptions, ListOptions } from "../backend.js";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { loadingProblem, problem, sideObjectsRemain } from "../remote-problems.js";
import { inTurn, type Storage, type WorkspaceStorage } from "./storage.js";
import { VersionedStateStore } from "./versioned-state-store.js";

/** The result of `BackendType.create` when the backend `type` cannot reach or sign in to its service. */
export function notConfigured(type: string, { message }: { readonly message: string }): CreatedBackend {
  const summary = `Failed to configure the "${type}" backend`;
  return { value: undefined, diagnostics: [{ severity: "error", summary, detail: message }] };
}

/** A backend in which a workspace exists as long as its state object does. */
export class StorageBackend implements Backend {
  readonly hasWorkspaces = true;
  readonly #storage: Storage;
  readonly #context: BackendContext;

  constructor(storage: Storage, context: BackendContext) {
    this.#storage = storage;
    this.#context = context;
  }

  async workspaces(options: ListOptions = {}): Promise<WithDiagnostics<readonly string[]>> {
    const listed = await this.#storage.workspaces(options);
    if (listed.kind !== "done") return { value: [defaultWorkspace], diagnostics: [problem(listed.message)] };
    return { value: [...new Set([defaultWorkspace, ...listed.value.toSorted(compareStrings)])], diagnostics: [] };
  }

  async open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>> {
    const place = this.#storage.workspace(workspace);
    if (typeof place === "string") return { value: undefined, diagnostics: [problem(place)] };
    if (this.#context.readOnly === true) return { value: new VersionedStateStore(place), diagnostics: [] };
    const locking = this.#storage.locksWithoutState === true ? place.locking : this.#lockingAfterState(place);
    const store = new VersionedStateStore({ ...place, locking });
    if (workspace === defaultWorkspace) return { value: store, diagnostics: [] };
    const { value: names, diagnostics } = await this.workspaces();
    const problems =
      diagnostics.length > 0 || names.includes(workspace) ? diagnostics : await this.#storeEmpty(place, false);
    return { value: hasErrors(problems) ? undefined : store, diagnostics: problems };
  }

  /**
   * Terraform and OpenTofu lock to create a missing state, even in `force-unlock`, so they can never release a lock that
   * has no state. Serial 0 keeps a plan valid that was made without one. Credentials that may only lock go on without it.
   */
  #lockingAfterState(place: WorkspaceStorage): StateLocking {
    const { locking } = place;
    let stored: Promise<unknown> | undefined;
    const tryLock: StateLocking["tryLock"] = async (info) => {
      stored ??= this.#storeEmpty(place, true);
      await stored;
      return locking.tryLock(info);
    };
    const { holder } = locking;
    return { tryLock, unlock: locking.unlock.bind(locking), ...(holder && { holder: holder.bind(locking) }) };
  }

  /** The write is conditional, so it needs no lock. */
  async #storeEmpty(place: WorkspaceStorage, hasSerialZero: boolean): Promise<readonly Diagnostic[]> {
    const { dialect, log, stateEncryption } = this.#context;
    const found = await place.state.read();
    if (found.kind !== "done") return [loadingProblem(found.message)];
    if (found.value.data?.length) return [];
    // In a freeze, a deleted state stays as the responder has found it.
    const holder = hasSerialZero ? await place.locking.holder?.() : undefined;
    if (holder?.kind === "done" && holder.value !== undefined && isFreeze(holder.value)) return [];
    const encryption = await stateEncryption?.();
    if (encryption !== undefined && hasErrors(encryption.diagnostics)) return encryption.diagnostics;
    const manager = new StateManager(new VersionedStateStore(place), dialect, log, encryption?.value);
    const problems = await manager.persist({ isCopy: hasSerialZero });
    return problems.filter((each) => !isStateConflict(each));
  }

  async deleteWorkspace(workspace: string, { evenDefault }: DeleteOptions = {}): Promise<readonly Diagnostic[]> {
    if ((workspace === defaultWorkspace && !evenDefault) || workspace === "")
      return [problem("can't delete default state")];
    const place = this.#storage.workspace(workspace);
    if (typeof place === "string") return [problem(place)];
    // The state goes first: if it cannot be deleted, its journal is still needed.
    const deleted = await place.state.delete();
    if (deleted.kind !== "done") return [problem(deleted.message)];
    const names = await place.sideObjects.list();
    if (names.kind === "denied") return sideObjectsRemain(names);
    const cleared = names.kind === "done" ? await inTurn(names.value, (name) => place.sideObjects.delete(name)) : names;
    return cleared.kind === "done" ? [] : [problem(cleared.message)];
  }
}
