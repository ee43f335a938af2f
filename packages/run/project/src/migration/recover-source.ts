import { LocalBackend } from "@landform/backends";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Project } from "../project.js";
import { journalBackend, journalFiles, journalStatus, journalTarget } from "../state/journal/find-journal.js";
import { listBatches } from "../state/journal/journal-batches.js";
import { needsRecovery } from "../state/journal/recover-state.js";
import { type Migration, migrationRefusal, openState } from "./migrate-states.js";
import { lockAndRecover } from "./migration-lock.js";

/**
 * Recover the journals of killed applies into the source of a migration. Afterwards they could not be found, because
 * they are named after the workspace and the state file.
 */
export async function recoverSource(migration: Migration, project: Project): Promise<readonly Diagnostic[]> {
  const { backend } = migration.from;
  const listed = await backend.workspaces({ isExhaustive: true });
  if (hasErrors(listed.diagnostics)) return listed.diagnostics;
  const diagnostics: Diagnostic[] = [];
  for (const workspace of listed.value) {
    diagnostics.push(...(await recoverWorkspace(migration, { ...project, workspace })));
    if (hasErrors(diagnostics)) break;
  }
  return diagnostics;
}

async function recoverWorkspace(migration: Migration, project: Project): Promise<readonly Diagnostic[]> {
  const { from, dialect } = migration;
  const target = await journalTarget(project, from.backend, from.digest);
  const status = journalStatus(target, dialect);
  // With `-reconfigure` or without a record of the backend, the source is local whichever backend was in use.
  const hasFile = journalFiles(target).some(
    (file) => from.digest !== undefined || journalBackend(file, dialect) === undefined,
  );
  if (status === "active" || (!hasFile && from.backend instanceof LocalBackend)) return [];
  const source = await openState(from, project.workspace, migration);
  // The migration reports a state that it needs and cannot read.
  if (Array.isArray(source)) return hasFile ? source : [];
  if (!hasFile && !needsRecovery(source.manager, await listBatches(source.store.sideObjects))) return [];
  if (migration.isReadOnly === true) return [migrationRefusal];
  const { lock, diagnostics } = await lockAndRecover(migration, source, "migration source state", {
    workspace: project.workspace,
    target: hasFile ? target : undefined,
  });
  return [...diagnostics, ...((await lock?.release()) ?? [])];
}
