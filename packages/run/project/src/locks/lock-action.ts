import type { WithDiagnostics } from "@landform/diagnostics";
import { missingWorkspaceError, workspacesIfMissing } from "../backend/missing-workspace.js";
import type { Project } from "../project.js";
import { type FreezeWait, freezeState, type LockChange, thawState } from "./freeze.js";
import { type OpenedLock, openLock } from "./open-lock.js";
import { readLock } from "./read-lock.js";

/** What `state locks` does with a lock. Check a reason with `freezeReasonProblems` first. */
export type LockAction = { readonly kind: "read" | "thaw" } | { readonly kind: "freeze"; readonly reason: string };

export async function actOnLock(
  opened: OpenedLock,
  action: LockAction,
  wait?: FreezeWait,
): Promise<WithDiagnostics<LockChange | undefined>> {
  if (action.kind === "freeze") return freezeState(opened, action.reason, wait);
  if (action.kind === "thaw") return thawState(opened);
  const { value: lock, diagnostics } = await readLock(opened);
  return { value: lock && { lock, isChanged: false }, diagnostics };
}

/**
 * Act on the lock of a project's workspace. One that an environment declares can be frozen before its first apply. Any
 * other must exist or have a lock, so that a typo is not reported as frozen or as free.
 */
export async function actOnLockOf(
  project: Project,
  action: LockAction,
  { isDeclared, ...wait }: FreezeWait & { readonly isDeclared: boolean },
): Promise<WithDiagnostics<LockChange | undefined>> {
  const { value: opened, diagnostics } = await openLock(project);
  if (opened === undefined) return { value: undefined, diagnostics };
  const others = isDeclared ? undefined : await workspacesIfMissing(project);
  if (others !== undefined && (await readLock(opened)).value?.kind === "unlocked")
    return { value: undefined, diagnostics: [missingWorkspaceError(project, others, "")] };
  const result = await actOnLock(opened, action, wait);
  return { ...result, diagnostics: [...diagnostics, ...result.diagnostics] };
}
