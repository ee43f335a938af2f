import { existsSync } from "node:fs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { JournalEncryption } from "../encryption/journal-cipher.js";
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
