import { LocalBackend } from "@landform/backends";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { SideObjects, StateLocking } from "@landform/state";
import { isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { openBackend } from "../../backend/open-backend.js";
import type { Project } from "../../project.js";

/** A workspace's lock mechanism, for `force-unlock`. */
export interface FoundLocking {
  readonly locking: StateLocking;
  readonly sideObjects?: SideObjects;
  /** The lock stays when the process that took it is gone. */
  readonly outlivesProcess: boolean;
}

export async function findLocking(project: Project): Promise<WithDiagnostics<FoundLocking | undefined>> {
  if (isReadOnlyMode(project.env)) return { value: undefined, diagnostics: [readOnlyRefusal("remove a lock")] };
  const backend = await openBackend(project);
  if (backend.value === undefined) return { value: undefined, diagnostics: backend.diagnostics };
  const { value: store, diagnostics } = await backend.value.open(project.workspace);
  const problems = [...backend.diagnostics, ...diagnostics];
  if (store === undefined) return { value: undefined, diagnostics: problems };
  const { locking, sideObjects } = store;
  if (locking === undefined) return { value: undefined, diagnostics: [...problems, noLocking] };
  return {
    value: { locking, ...(sideObjects && { sideObjects }), outlivesProcess: !(backend.value instanceof LocalBackend) },
    diagnostics: problems,
  };
}

const noLocking: Diagnostic = { severity: "error", summary: "Locking is disabled for this backend", detail: "" };
