import { existsSync, renameSync } from "node:fs";
import { type Diagnostic, fileProblem, hasErrors } from "@landform/diagnostics";
import type { JournalEncryption } from "@landform/encryption";
import type { Project } from "../project.js";
import { journalBackend, journalPath, journalStatus } from "../state/find-journal.js";
import { recoverJournal } from "../state/recover-journal.js";
import { type Migration, openState, withLock } from "./migrate-states.js";

/**
 * Recover the journals of killed applies into the source of a migration. Afterwards they could not be found, because
 * they are named after the workspace and the state file.
 */
export async function recoverSource(
  migration: Migration,
  project: Project,
  encryption: JournalEncryption | undefined,
): Promise<readonly Diagnostic[]> {
  if (!existsSync(project.dataDirectory.journals)) return [];
  const { from, dialect } = migration;
  const listed = await from.backend.workspaces();
  if (hasErrors(listed.diagnostics)) return listed.diagnostics;
  const diagnostics: Diagnostic[] = [];
  for (const workspace of listed.value) {
    const file = await journalPath({ ...project, workspace }, from.backend);
    const status = journalStatus(file, dialect);
    if (status === "none" || status === "active") continue;
    // With `-reconfigure` or without a record of the backend, the source is local whichever backend was in use.
    if (from.digest === undefined && journalBackend(file, dialect) !== undefined) continue;
    const source = await openState(from, workspace, migration);
    if (Array.isArray(source)) return [...diagnostics, ...source];
    const result = await withLock(migration, source, "migration source state", async () => ({
      diagnostics: await recoverJournal({ file, backend: from.digest }, source.manager, dialect, encryption),
      isDeclined: false,
    }));
    diagnostics.push(...result.diagnostics);
  }
  return diagnostics;
}

/** After the migration: a list of objects that may have been created follows its state to a local file with another name. */
export async function moveReminders({ from, to }: Migration, project: Project): Promise<readonly Diagnostic[]> {
  if (!existsSync(project.dataDirectory.journals)) return [];
  const diagnostics: Diagnostic[] = [];
  for (const workspace of (await from.backend.workspaces()).value) {
    const source = await journalPath({ ...project, workspace }, from.backend);
    const target = await journalPath({ ...project, workspace }, to.backend);
    if (source === target || journalStatus(source, project.dialect) !== "reminder") continue;
    const problem = moveJournal(source, target);
    if (problem === undefined) continue;
    const detail = `Later runs will not list the objects that may have been created, so look for them now: ${problem}`;
    diagnostics.push({ severity: "warning", summary: "Failed to move the journal of an interrupted run", detail });
  }
  return diagnostics;
}

/** Returns the reason if it fails. */
function moveJournal(source: string, target: string): string | undefined {
  if (existsSync(target)) return "the new state file has a journal of its own.";
  try {
    renameSync(source, target);
    return undefined;
  } catch (error) {
    return fileProblem(error);
  }
}
