import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { type Backend, defaultWorkspace, reasonOf } from "@landform/backends";
import { type Diagnostic, hasErrors, type Log } from "@landform/diagnostics";
import { formatStateFile, type State, StateManager, statesEqual, unknownCreatesIn } from "@landform/state";
import { readOnlyRefusal, writeInPlace } from "@landform/system";
import type { JournalTarget } from "../state/journal/find-journal.js";
import { type HeldLock, lockLost } from "../state/lock/held-lock.js";
import { noteOf, withNotes } from "../state/writer.js";
import { copyMarks } from "./copy-marks.js";
import { deleteMigratedCopies, type MigratedFrom } from "./left-copies.js";
import { lockAndRecover, type MigrationAccess, type OpenedState } from "./migration-lock.js";

/** The questions to confirm before states are copied. */
export type MigrationQuestion = { readonly from: string; readonly to: string } & (
  | { readonly kind: "allWorkspaces" }
  /** The destination has no default workspace. */
  | { readonly kind: "toNamed" }
  /** The source has several workspaces, but the destination holds only one state. */
  | { readonly kind: "oneWorkspace"; readonly workspace: string }
  /** The destination has no state yet. */
  | { readonly kind: "toEmpty" }
  /** The destination has a state. While the question is open, these files hold both states, except encrypted ones. */
  | { readonly kind: "overOther"; readonly files?: { readonly from: string; readonly to: string } }
);

/** A new name for the default workspace, or a pattern for all new names in which `*` stands for the old one. */
export type NameQuestion = "defaultWorkspace" | "pattern";

/** `undecided` gives the reason why the user could not be asked. */
export type MigrationAnswer = "yes" | "no" | { readonly undecided: string };

export interface Migration extends MigrationAccess {
  readonly from: NamedBackend;
  readonly to: NamedBackend;
  /** The selected workspace. */
  readonly workspace: string;
  readonly log: Log;
  /** Not called if there is nothing to copy. */
  readonly ask: (question: MigrationQuestion) => Promise<MigrationAnswer>;
  /** Absent if the user cannot be asked. */
  readonly askName?: (question: NameQuestion) => Promise<string | undefined>;
  /** Write to a remote workspace even if it is set to an incompatible version. */
  readonly ignoreRemoteVersion?: boolean;
  /** In read-only mode, a state that would have to be copied or recovered is an error. */
  readonly isReadOnly?: boolean;
  /** Called when a workspace continues in the destination, also if it had nothing to copy. */
  readonly onMoved?: (workspace: string, toWorkspace: string) => void;
  /** Where this machine keeps the files of a state, such as its record of marks. */
  readonly targetOf?: (backend: NamedBackend, workspace: string) => Promise<JournalTarget>;
}

export interface NamedBackend extends MigratedFrom {
  readonly type: string;
  readonly backend: Backend;
  /** See `backendDigest`. */
  readonly digest: string | undefined;
  /** Diagnostics about the backend's arguments. */
  readonly warnings: readonly Diagnostic[];
}

export interface MigrationResult {
  readonly diagnostics: readonly Diagnostic[];
  /** The user declined to copy a state, which remains only in the source. */
  readonly isDeclined: boolean;
  /** The workspace to select if the selected one no longer exists. */
  readonly selected?: string;
}

/**
 * Copy each workspace's state to the workspace of the same name in another backend, after confirmation. The source
 * keeps its states.
 */
export async function migrateStates(migration: Migration): Promise<MigrationResult> {
  const { value: names, diagnostics } = await migration.from.backend.workspaces({ isExhaustive: true });
  if (hasErrors(diagnostics)) return { diagnostics, isDeclined: false };
  if (names.length === 1 && names[0] === defaultWorkspace) return migrateState(migration, defaultWorkspace);
  if (!migration.to.backend.hasWorkspaces) return migrateOne(migration);
  if (!(await hasAnyState(migration, names))) {
    for (const name of names) migration.onMoved?.(name, name);
    return nothingToDo;
  }
  const refusal = refusalIn(await migration.ask({ kind: "allWorkspaces", ...namesOf(migration) }));
  if (refusal !== undefined) return refusal;
  const agreed: Migration = { ...migration, ask: async () => "yes" };
  const warnings: Diagnostic[] = [];
  for (const name of [...names].sort()) {
    const result = await migrateState(agreed, name);
    if (hasErrors(result.diagnostics)) return { ...result, diagnostics: [...warnings, ...result.diagnostics] };
    warnings.push(...result.diagnostics);
  }
  return { diagnostics: warnings, isDeclined: false };
}

/** Copy the selected workspace's state to a backend that has only the default workspace. */
async function migrateOne(migration: Migration): Promise<MigrationResult> {
  const { workspace } = migration;
  const refusal = refusalIn(await migration.ask({ kind: "oneWorkspace", workspace, ...namesOf(migration) }));
  if (refusal !== undefined) return refusal;
  const copied = await migrateState(migration, workspace, defaultWorkspace);
  // The states of the other workspaces exist only in the source.
  const result = { ...copied, isDeclined: true };
  return workspace === defaultWorkspace ? result : { ...result, selected: defaultWorkspace };
}

/** The error that stops the migration before the new backend is set up. */
export function refusalIn(answer: MigrationAnswer): MigrationResult | undefined {
  if (answer === "yes") return undefined;
  const problem =
    answer === "no" ? "Migration aborted by user." : `Error asking for state migration action: ${answer.undecided}`;
  return { diagnostics: [failure(problem)], isDeclined: true };
}

export async function hasAnyState(migration: Migration, names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    const opened = await openState(migration.from, name, migration);
    // An unreadable state is reported when it is copied.
    if (Array.isArray(opened) || hasContent(opened.manager)) return true;
  }
  return false;
}

export async function migrateState(
  migration: Migration,
  workspace: string,
  toWorkspace = workspace,
): Promise<MigrationResult> {
  const result = await lockAndCopy(migration, workspace, toWorkspace);
  if (!hasErrors(result.diagnostics) && !result.isDeclined) migration.onMoved?.(workspace, toWorkspace);
  return result;
}

async function lockAndCopy(migration: Migration, workspace: string, toWorkspace: string): Promise<MigrationResult> {
  const { from, to, ignoreRemoteVersion = false } = migration;
  const source = await openState(from, workspace, migration);
  if (Array.isArray(source)) return { diagnostics: source, isDeclined: false };
  if (!hasContent(source.manager)) return nothingToDo;
  const target = await openState(to, toWorkspace, migration);
  if (Array.isArray(target)) return { diagnostics: target, isDeclined: false };
  if (isSame(source.manager, target.manager)) return nothingToDo;
  if (migration.isReadOnly === true) return { diagnostics: [migrationRefusal], isDeclined: false };
  const conflicts = target.store.checkUse?.({ kind: "edit", ignoreRemoteVersion }) ?? [];
  if (hasErrors(conflicts)) return { diagnostics: conflicts, isDeclined: false };
  const result = await withLock(migration, source, "migration source state", (first) =>
    withLock(migration, target, "migration destination state", async (second) => {
      const warnings = await copyMarks(
        migration,
        { ...source, target: await migration.targetOf?.(from, workspace) },
        { ...target, target: await migration.targetOf?.(to, toWorkspace) },
      );
      const copied = await copyState(migration, source, target, [first, second]);
      return { ...copied, diagnostics: [...copied.diagnostics, ...warnings] };
    }),
  );
  const hasMoved = !hasErrors(result.diagnostics) && !result.isDeclined;
  const left = hasMoved ? await deleteMigratedCopies(from, workspace, source.manager.lineage) : [];
  return { ...result, diagnostics: [...conflicts, ...result.diagnostics, ...left] };
}

export const migrationRefusal: Diagnostic = readOnlyRefusal(
  "move a state to another backend",
  "Migrate without the variable.",
);

export const nothingToDo: MigrationResult = { diagnostics: [], isDeclined: false };

export async function openState(
  { backend, type }: NamedBackend,
  workspace: string,
  { dialect, log, encryption, findWriter }: Migration,
): Promise<OpenedState | Diagnostic[]> {
  const { value: store, diagnostics } = await backend.open(workspace);
  if (store === undefined) return diagnostics.map((problem) => notLoaded(problem, type));
  const writer = await findWriter?.(store);
  const manager = new StateManager(
    withNotes(store, () => writer && noteOf(writer)),
    dialect,
    log,
    encryption,
  );
  const problems = await manager.refresh();
  return hasErrors(problems) ? problems.map((problem) => notLoaded(problem, type)) : { store, manager, writer };
}

export function isEmpty({ resources, outputs }: State): boolean {
  return resources.size === 0 && outputs.size === 0;
}

/** A state without objects is still worth copying if it names some that an interrupted run may have created. */
function hasContent(manager: StateManager): boolean {
  return !isEmpty(manager.state) || unknownCreatesIn(manager.state).length > 0;
}

function isSame(a: StateManager, b: StateManager): boolean {
  return b.exists && a.lineage === b.lineage && statesEqual(a.state, b.state);
}

async function withLock(
  migration: Migration,
  opened: OpenedState,
  operation: string,
  work: (lock: HeldLock | undefined) => Promise<MigrationResult>,
): Promise<MigrationResult> {
  const { lock, diagnostics } = await lockAndRecover(migration, opened, operation);
  const result = hasErrors(diagnostics) ? nothingToDo : await work(lock);
  return { ...result, diagnostics: [...diagnostics, ...result.diagnostics, ...((await lock?.release()) ?? [])] };
}

async function copyState(
  migration: Migration,
  { manager: source }: OpenedState,
  { manager: target }: OpenedState,
  locks: readonly (HeldLock | undefined)[],
): Promise<MigrationResult> {
  const answer = isEmpty(target.state)
    ? await migration.ask({ kind: "toEmpty", ...namesOf(migration) })
    : await askAboutBoth(migration, source, target);
  if (answer === "no") return { diagnostics: [], isDeclined: true };
  if (answer !== "yes") return { diagnostics: [failure(answer.undecided)], isDeclined: true };
  // The question may have been open for long, and the copy replaces whatever is there.
  for (const lock of locks)
    if ((await lock?.confirm()) === "lost") return { diagnostics: [lockLost], isDeclined: false };
  target.replace(source.file(), { force: true });
  const problems = await target.persist({ isCopy: true });
  return { diagnostics: problems.map((problem) => notCopied(problem, migration)), isDeclined: false };
}

/** Write both states to temporary files for the user to compare during the question, except encrypted ones. */
async function askAboutBoth(
  migration: Migration,
  source: StateManager,
  target: StateManager,
): Promise<MigrationAnswer> {
  const { from, to } = namesOf(migration);
  if (migration.encryption !== undefined) return migration.ask({ kind: "overOther", from, to });
  const directory = await mkdtemp(path.join(tmpdir(), migration.dialect.name));
  try {
    const fromFile = path.join(directory, `1-${encodeURIComponent(from)}.tfstate`);
    const toFile = path.join(directory, `2-${encodeURIComponent(to)}.tfstate`);
    await writeInPlace(fromFile, formatStateFile(source.file(), "indented", migration.dialect));
    await writeInPlace(toFile, formatStateFile(target.file(), "indented", migration.dialect));
    return await migration.ask({ kind: "overOther", from, to, files: { from: fromFile, to: toFile } });
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

export function namesOf({ from, to }: Migration): { readonly from: string; readonly to: string } {
  return { from: from.type, to: to.type };
}

export function failure(summary: string): Diagnostic {
  return { severity: "error", summary, detail: "" };
}

function notLoaded(problem: Diagnostic, type: string): Diagnostic {
  if (problem.severity !== "error") return problem;
  return failure(
    `Error loading state:\n    ${reasonOf(problem)}\n\nThe "${type}" backend could not be read, so this state was not migrated. Fix the problem and run "init" again.`,
  );
}

function notCopied(problem: Diagnostic, { from, to }: Migration): Diagnostic {
  if (problem.severity !== "error") return problem;
  return failure(
    `Error copying state from "${from.type}" to "${to.type}":\n    ${reasonOf(problem)}\n\nThe previous backend still has the state. Fix the problem and run "init" again.`,
  );
}
