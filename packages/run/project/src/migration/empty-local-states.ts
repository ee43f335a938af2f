import { LocalBackend } from "@landform/backends";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { emptyState, StateManager, type StateStore } from "@landform/state";
import type { Project } from "../project.js";
import { journalStatus, journalTarget } from "../state/journal/find-journal.js";
import { isEmpty, type NamedBackend } from "./migrate-states.js";

/** The workspaces that have a journal. Ask before the migration, which recovers them. */
export async function interruptedWorkspaces(
  { backend, digest }: NamedBackend,
  project: Project,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const workspace of (await backend.workspaces()).value) {
    const target = await journalTarget({ ...project, workspace }, backend, digest);
    if (journalStatus(target, project.dialect) !== "none") found.push(workspace);
  }
  return found;
}

/**
 * Empty the migrated local states, so that each state has one location, and keep a backup. An `interrupted` workspace keeps its lineage
 * and serial: the saved plan of the killed apply still points here, and would take an empty file for the lack of a state
 * that it was created from.
 */
export async function emptyLocalStates(
  { backend: from }: NamedBackend,
  { backend: to }: NamedBackend,
  interrupted: readonly string[],
  project: Project,
): Promise<readonly Diagnostic[]> {
  if (from instanceof LocalBackend && to instanceof LocalBackend && (await from.sharesFilesWith(to))) return [];
  const { value: names, diagnostics } = await from.workspaces();
  const problems: Diagnostic[] = [...diagnostics];
  for (const name of hasErrors(problems) ? [] : names) {
    const { value: store, diagnostics: opening } = await from.open(name);
    problems.push(...opening);
    if (store !== undefined) problems.push(...(await emptyStore(store, interrupted.includes(name), project)));
    if (hasErrors(problems)) break;
  }
  return problems;
}

async function emptyStore(store: StateStore, keepsSerial: boolean, project: Project): Promise<readonly Diagnostic[]> {
  const { value: encryption } = await project.encryption();
  const manager = new StateManager(store, project.dialect, project.log, encryption?.state);
  const problems = await manager.refresh();
  if (hasErrors(problems) || isEmpty(manager.state)) return problems;
  if (!keepsSerial) return truncate(store);
  manager.setState(emptyState);
  return manager.persist();
}

async function truncate(store: StateStore): Promise<readonly Diagnostic[]> {
  const { value: content, diagnostics } = await store.read();
  if (content === undefined) return diagnostics;
  const problems = (await store.writeBackup?.(content)) ?? [];
  return hasErrors(problems) ? problems : [...problems, ...(await store.write(new Uint8Array()))];
}
