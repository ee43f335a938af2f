import { invariant, type WithDiagnostics } from "@landform/diagnostics";
import { pathRefersToRoot } from "@landform/repository/roots";
import type { State } from "@landform/state";
import { RootHistory } from "../changes/root-history.js";
import { loadRoot } from "../link/load-root.js";
import type { LoadedRoot } from "../loaded-root.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { type RemovedSource, readRemovedSource } from "./former-sources.js";
import { FormerStates } from "./former-states.js";
import { type PendingRename, pendingRename } from "./pending-renames.js";
import { type ReadState, readState } from "./read-state.js";

type Roots = Pick<RootSet, "directory" | "past"> & { readonly roots: ReadonlyMap<string, Root | LoadedRoot> };
type Access = Pick<RootsRun, "lock" | "lockTimeoutMs" | "signal" | "rootParallelism" | "onWaitForLock">;

/** Reads the states that `moved` blocks refer to, for existing roots and for those that are only in Git's history. */
export class MoveStates {
  readonly #set: Roots;
  readonly #access: Access;
  readonly #history: RootHistory | undefined;
  readonly #states: FormerStates;

  constructor(set: Roots, access: Access) {
    this.#set = set;
    this.#access = access;
    this.#history = RootHistory.of(set);
    this.#states = new FormerStates(set, access);
  }

  /** Read the state of an existing or removed root, without locking. Returns undefined if it cannot be read. */
  async of(name: string): Promise<State | undefined> {
    if (!this.#set.roots.has(name)) return (await this.readRemovedRootState(name, true)).state;
    return (await this.readExistingRootState(name, false)).value?.state;
  }

  readExistingRootState(name: string, lock: boolean): Promise<WithDiagnostics<ReadState | undefined>> {
    return readState(this.#root(name), {
      ...this.#access,
      lock,
      onLockWait: (holder) => this.#access.onWaitForLock?.(name, holder),
    });
  }

  async readRemovedRootState(name: string, mayFetch: boolean): Promise<RemovedSource> {
    const history = this.#history;
    const states = this.#states;
    const block = this.#set.past?.removals.find(({ from }) => pathRefersToRoot(from, name));
    return history && block ? readRemovedSource(name, block.from, mayFetch, { history, states }) : { state: undefined };
  }

  /** Find a rename to the root `name` whose state has not been moved yet. `own` is the root's current state. */
  async pendingRename(name: string, own: State): Promise<WithDiagnostics<PendingRename | undefined>> {
    const history = this.#history;
    const states = this.#states;
    const given = this.#root(name);
    const names = this.#set.past?.formerNames.filter(({ to }) => to === name) ?? [];
    if (history === undefined || names.length === 0) return { value: undefined, diagnostics: [] };
    const root = "project" in given ? given : await loadRoot(given, new Set(), "graph");
    const readPresent = (other: string) =>
      this.#set.roots.has(other) ? this.readExistingRootState(other, this.#access.lock) : undefined;
    return pendingRename(root, own, names, { history, states, readPresent });
  }

  #root(name: string): Root | LoadedRoot {
    const root = this.#set.roots.get(name);
    invariant(root !== undefined, "a move is between roots of the set");
    return root;
  }
}
