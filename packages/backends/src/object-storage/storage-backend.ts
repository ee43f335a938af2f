import { compareStrings } from "@landform/cty";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { SideObjects, StateStore, StoreResult } from "@landform/state";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { makeWorkspace } from "../make-workspace.js";
import { problem } from "../remote-problems.js";
import { done, inTurn, type Storage } from "./storage.js";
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

  async workspaces(): Promise<WithDiagnostics<readonly string[]>> {
    const listed = await this.#storage.workspaces();
    if (listed.kind !== "done") return { value: [defaultWorkspace], diagnostics: [problem(listed.message)] };
    return { value: [...new Set([defaultWorkspace, ...listed.value.toSorted(compareStrings)])], diagnostics: [] };
  }

  async open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>> {
    const place = this.#storage.workspace(workspace);
    if (typeof place === "string") return { value: undefined, diagnostics: [problem(place)] };
    const opened = { value: new VersionedStateStore(place), diagnostics: [] };
    if (workspace === defaultWorkspace || this.#context.readOnly === true) return opened;
    const { value: names, diagnostics } = await this.workspaces();
    if (diagnostics.length > 0) return { value: undefined, diagnostics };
    return names.includes(workspace) ? opened : makeWorkspace(opened.value, this.#context);
  }

  async deleteWorkspace(workspace: string): Promise<readonly Diagnostic[]> {
    if (workspace === defaultWorkspace || workspace === "") return [problem("can't delete default state")];
    const place = this.#storage.workspace(workspace);
    if (typeof place === "string") return [problem(place)];
    // The state goes first: if it cannot be deleted, its journal is still needed.
    const deleted = await place.state.delete();
    const result = deleted.kind === "done" ? await deleteAll(place.sideObjects) : deleted;
    return result.kind === "done" ? [] : [problem(result.message)];
  }
}

async function deleteAll(objects: SideObjects): Promise<StoreResult<void>> {
  const names = await objects.list();
  // Credentials that are limited to the states cannot have written side objects.
  if (names.kind !== "done") return names.kind === "denied" ? done(undefined) : names;
  return inTurn(names.value, (name) => objects.delete(name));
}
