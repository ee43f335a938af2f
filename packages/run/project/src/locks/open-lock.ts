import type { Backend } from "@landform/backends";
import type { WithDiagnostics } from "@landform/diagnostics";
import type { StateStore } from "@landform/state";
import { createBackend, settingsInUse } from "../backend/open-backend.js";
import type { Project } from "../project.js";

/** The store of a project's workspace, of which only the lock is used. */
export interface OpenedLock {
  readonly project: Project;
  readonly store: Pick<StateStore, "locking" | "sideObjects">;
  /** Such as `s3`. */
  readonly backendType: string;
}

/**
 * It reads no state, so a damaged one does not matter. It creates no workspace. `opened` is the project's backend, if
 * the caller has opened it for reading already.
 */
export async function openLock(project: Project, opened?: Backend): Promise<WithDiagnostics<OpenedLock | undefined>> {
  const { value: settings, diagnostics: invalid } = await settingsInUse(project);
  if (settings === undefined) return { value: undefined, diagnostics: invalid };
  const reader = { ...project, backendAccess: { ...project.backendAccess, readOnly: true } };
  const { value: backend, diagnostics } = opened
    ? { value: opened, diagnostics: [] }
    : await createBackend(settings, reader);
  if (backend === undefined) return { value: undefined, diagnostics };
  const { value: store, diagnostics: problems } = await backend.open(project.workspace);
  return { value: store && { project, store, backendType: settings.type.name }, diagnostics: problems };
}
