import type { Backend } from "@landform/backends";
import { Limiter } from "@landform/dag";
import type { Diagnostic } from "@landform/diagnostics";
import {
  actOnLock,
  type LockAction,
  type LockChange,
  type OpenedLock,
  openLock,
  type Project,
} from "@landform/project";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/select-roots.js";
import { undeclaredError, unlistedError } from "../stages/left-out-workspaces.js";
import { type FoundWorkspace, WorkspaceFinder } from "../stages/other-workspaces.js";
import { type RootResult, withUnitHooks } from "../units/unit-runs.js";
import { runInSelectedRoots } from "./each-root.js";
import { missingStateErrors, openForReading } from "./open-for-reading.js";

/** The lock of one workspace of a root. */
export interface WorkspaceLock {
  readonly root: string;
  /** Undefined in the entry for workspaces that could not be listed. */
  readonly workspace: string | undefined;
  /** `root` for the workspace that a root or stage uses, and `ROOT (WORKSPACE)` for any other. */
  readonly name: string;
  /** Undefined if the action has failed there. */
  readonly change: LockChange | undefined;
}

type Attempt =
  { readonly kind: "done"; readonly change: LockChange } | { readonly kind: "busy"; readonly opened: OpenedLock };

/** What a workspace was listed through. Its lock is opened with the same connection. */
interface Listed {
  readonly project: Project;
  readonly backend: Backend;
}

type Attempted = Omit<WorkspaceLock, "change"> & { readonly attempt?: Attempt | undefined };

/**
 * Read, freeze or thaw the lock of each selected root, and those of its other workspaces. A freeze takes all free locks
 * before it waits for any. Only reading works without `init`. Undefined if the selection has failed.
 */
export async function actOnLocksOfRoots(
  set: RootSet,
  selection: RootSelection,
  action: LockAction,
  run: RootsRun,
): Promise<readonly WorkspaceLock[] | undefined> {
  const finder = new WorkspaceFinder(set, selection, (project, backend): Listed => ({ project, backend }));
  const workspaces = new Map<string, string>();
  const attemptRoot = async (root: Root): Promise<RootResult<Attempt>> => {
    const { value: opened, diagnostics, sources } = await openForReading(root, { needsInit: action.kind !== "read" });
    if (opened === undefined) return { value: undefined, diagnostics, sources };
    const { project } = opened;
    workspaces.set(root.name, project.workspace);
    const [attempt, missing] = await Promise.all([
      firstAttempt(project, action),
      missingStateErrors(opened),
      finder.add(root, project),
    ]);
    // A lock proves that the backend is the right one, as during the first apply.
    const isLocked = attempt.value?.kind === "done" && "id" in attempt.value.change.lock;
    return { ...attempt, diagnostics: [...attempt.diagnostics, ...(isLocked ? [] : missing)], sources };
  };
  const attempts = await runInSelectedRoots(set, selection, run, withUnitHooks(attemptRoot));
  if (attempts === undefined) return undefined;
  const own = [...attempts].map(([name, attempt]): Attempted => {
    const workspace = workspaces.get(name) ?? set.roots.get(name)?.options.workspace;
    return { root: name, workspace, name, attempt };
  });
  const hasStopped = run.signal.aborted || (run.failsFast === true && own.some(({ attempt }) => !attempt));
  const others = hasStopped ? [] : await attemptOthers(await finder.finish(run), action, run);
  return Promise.all([...own, ...others].map((each) => finish(each, action, run)));
}

async function firstAttempt(project: Project, action: LockAction, backend?: Backend): Promise<RootResult<Attempt>> {
  const { value: opened, diagnostics } = await openLock(project, backend);
  if (opened === undefined) return { value: undefined, diagnostics };
  const { value: change, diagnostics: problems } = await actOnLock(opened, action);
  if (problems.some(({ extra }) => extra?.kind === "lockHeld")) return { value: { kind: "busy", opened }, diagnostics };
  return { value: change && { kind: "done", change }, diagnostics: [...diagnostics, ...problems] };
}

/** What is left out fails a freeze and a thaw. A reader gets a warning, unless the backend has failed. */
async function attemptOthers(
  others: readonly FoundWorkspace<Listed>[],
  action: LockAction,
  run: RootsRun,
): Promise<readonly Attempted[]> {
  const limiter = new Limiter(run.rootParallelism);
  const onlyReads = action.kind === "read";
  const report = (root: string, problems: readonly Diagnostic[], isWarning: boolean): void =>
    run.report(root, isWarning ? problems.map((each) => ({ ...each, severity: "warning" })) : problems);
  const uncertain = others.flatMap((each) => (each.kind === "uncertain" ? [each] : []));
  for (const [root, workspaces] of Map.groupBy(uncertain, (each) => each.root))
    report(root, [undeclaredError(workspaces, participles[action.kind])], onlyReads);

  const attempt = async (other: FoundWorkspace<Listed>): Promise<readonly Attempted[]> => {
    const { root } = other;
    if (other.kind === "unlisted") {
      const isWarning = onlyReads && other.isLasting;
      report(root, [...other.diagnostics, unlistedError(root, participles[action.kind])], isWarning);
      return isWarning ? [] : [{ root, workspace: undefined, name: `${root} (unlisted workspaces)` }];
    }
    const { workspace, dialect } = other.source.options;
    const entry = { root, workspace, name: other.kind === "stage" ? root : `${root} (${workspace})` };
    if (other.kind === "uncertain") return onlyReads ? [] : [entry];
    if (run.signal.aborted) return [entry];
    const { project, backend } = other.kept;
    const { value, diagnostics } = await firstAttempt({ ...project, workspace, dialect }, action, backend);
    run.report(entry.name, diagnostics);
    return [{ ...entry, attempt: value }];
  };
  return (await Promise.all(others.map((other) => limiter.run(() => attempt(other))))).flat();
}

/** Wait for the lock if a run had it at the first attempt. */
async function finish({ attempt, ...entry }: Attempted, action: LockAction, run: RootsRun): Promise<WorkspaceLock> {
  if (attempt?.kind !== "busy") return { ...entry, change: attempt?.change };
  const { value: change, diagnostics } = await actOnLock(attempt.opened, action, {
    timeoutMs: run.lockTimeoutMs,
    signal: run.signal,
    onWait: (holder) => run.onWaitForLock?.(entry.name, holder),
  });
  run.report(entry.name, diagnostics);
  return { ...entry, change };
}

const participles = { read: "shown", freeze: "frozen", thaw: "thawed" } as const;
