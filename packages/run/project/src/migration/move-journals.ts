import path from "node:path";
import { type Backend, LocalBackend } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { backendDigest } from "../backend/backend-digest.js";
import { type BackendSettings, createBackend } from "../backend/open-backend.js";
import type { Project } from "../project.js";
import {
  currentFiles,
  fileStatus,
  filesIn,
  type JournalTarget,
  journalBackend,
  journalFiles,
  journalTarget,
  setAsideFiles,
  setAsideName,
} from "../state/journal/find-journal.js";
import { moveJournal } from "../state/journal/journal-file.js";
import type { Migration } from "./migrate-states.js";

/** After a migration: the journals that still list objects follow their states. `names` has each workspace's new name. */
export async function moveJournals(
  { from, to }: Migration,
  names: ReadonlyMap<string, string>,
  project: Project,
): Promise<readonly Diagnostic[]> {
  const diagnostics: Diagnostic[] = [];
  for (const [workspace, newName] of names) {
    const source = await journalTarget({ ...project, workspace }, from.backend, from.digest);
    const target = await journalTarget({ ...project, workspace: newName }, to.backend, to.digest);
    if (source.file === target.file && source.backend === target.backend) continue;
    diagnostics.push(...moveFiles(source, target, project).map(notMoved));
  }
  return diagnostics;
}

/** Returns the reason for each file that stays. */
function moveFiles(source: JournalTarget, target: JournalTarget, { dialect }: Project): readonly string[] {
  const isOwn = (file: string) => journalBackend(file, dialect) === source.backend;
  const reminders = currentFiles(source).filter((file) => isOwn(file) && fileStatus(file, dialect) === "reminder");
  return [
    ...setAsideFiles(source)
      .filter(isOwn)
      .map((file) => moveJournal(file, setAsideName(target.file), target.backend)),
    ...reminders.map((file) =>
      currentFiles(target).some((other) => other !== file)
        ? "the new state file has a journal of its own."
        : moveJournal(file, target.file, target.backend),
    ),
  ].filter((problem) => problem !== undefined);
}

function notMoved(problem: string): Diagnostic {
  const detail = `Later runs will not list the objects that may have been created, so look for them now: ${problem}`;
  return { severity: "warning", summary: "Failed to move the journal of an interrupted run", detail };
}

/** After any change of backend: warn of the journal files that do not belong to the states of the `current` one. */
export async function reportLeftJournals(
  previous: BackendSettings | undefined,
  current: BackendSettings,
  project: Project,
): Promise<readonly Diagnostic[]> {
  const { dataDirectory, directory, dialect } = project;
  const files = new Set([
    ...filesIn(dataDirectory.journals).filter((file) => /\.(?:jsonl|pending)$/.test(file)),
    ...(await filesOf(new LocalBackend({ directory }), project)),
    ...(await filesOf(await localBackend(previous, project), project)),
  ]);
  const digest = await backendDigest(current, project.dialect);
  const reachable = digest === undefined ? await filesOf(await localBackend(current, project), project) : [...files];
  const left = [...files].filter((file) => !reachable.includes(file) || journalBackend(file, dialect) !== digest);
  if (left.length === 0) return [];
  const list = left.map((file) => `  - ${path.relative(directory, file)}`).join("\n");
  const detail = `These journals record objects of interrupted runs that used another backend configuration:\n${list}\n\nUnless the new one has the same states, nothing will add or list those objects. Initialize the earlier configuration again, and run "${commandOf(dialect)} state recover".`;
  return [{ severity: "warning", summary: "Journals stay with the previous backend", detail }];
}

async function localBackend(settings: BackendSettings | undefined, project: Project): Promise<Backend | undefined> {
  return settings?.type.name === "local" ? (await createBackend(settings, project)).value : undefined;
}

async function filesOf(local: Backend | undefined, project: Project): Promise<readonly string[]> {
  if (local === undefined) return [];
  const files: string[] = [];
  for (const workspace of (await local.workspaces()).value)
    files.push(...journalFiles(await journalTarget({ ...project, workspace }, local, undefined)));
  return files;
}
