import { Limiter } from "@landform/dag";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import {
  actOnLock,
  type LockAction,
  type LockChange,
  type OpenedLock,
  openLock,
  openProject,
  type Project,
  withBackend,
} from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { rootError } from "@landform/repository/roots";
import { backendOfRoot } from "@landform/repository/states";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/select-roots.js";
import { type OtherWorkspace, otherWorkspaces, type UnlistedWorkspaces } from "../stages/other-workspaces.js";
import { type RootResult, withUnitHooks } from "../units/unit-runs.js";
import { runInSelectedRoots } from "./each-root.js";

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

type Attempted = Omit<WorkspaceLock, "change"> & { readonly attempt?: Attempt | undefined };

/**
 * Read, freeze or thaw the lock of each selected root, and those of its `otherWorkspaces`. A freeze takes all free locks
 * before it waits for any. Undefined if the selection has failed.
 */
export async function actOnLocksOfRoots(
  set: RootSet,
  selection: RootSelection,
  action: LockAction,
  run: RootsRun,
): Promise<readonly WorkspaceLock[] | undefined> {
  const projects = new Map<string, Project>();
  const attemptRoot = async (root: Root): Promise<RootResult<Attempt>> => {
    const { value: project, diagnostics, sources } = await openWithBackend(root);
    if (project !== undefined) projects.set(root.name, project);
    return {
      ...(project ? await firstAttempt(project, action) : { value: undefined, diagnostics }),
      ...(sources && { sources }),
    };
  };
  const attempts = await runInSelectedRoots(set, selection, run, withUnitHooks(attemptRoot));
  if (attempts === undefined) return undefined;
  const own = [...attempts].map(([name, attempt]): Attempted => {
    const workspace = (projects.get(name) ?? set.roots.get(name)?.options)?.workspace;
    return { root: name, workspace, name, attempt };
  });
  const selected = own.flatMap(({ name }) => {
    const [root, project] = [set.roots.get(name), projects.get(name)];
    return root && project ? [{ root, project }] : [];
  });
  const hasStopped = run.signal.aborted || (run.failsFast === true && own.some(({ attempt }) => !attempt));
  const others = hasStopped
    ? []
    : await attemptOthers(await otherWorkspaces(set, selection, selected, run), action, run);
  return Promise.all([...own, ...others].map((each) => finish(each, action, run)));
}

async function openWithBackend(root: Root): Promise<RootResult<Project>> {
  const { value: project } = await openProject(root.options);
  const { rootErrors, lookup: sources } = project;
  if (hasErrors(rootErrors)) return { value: undefined, diagnostics: rootErrors, sources };
  const { value: backend, diagnostics } = await backendOfRoot(project, root.backendConfig ?? []);
  return { value: backend && withBackend(project, { ...backend, kind: "resolved" }), diagnostics, sources };
}

async function firstAttempt(
  project: Project,
  action: LockAction,
  backend?: OtherWorkspace["backend"],
): Promise<RootResult<Attempt>> {
  const { value: opened, diagnostics } = await openLock(project, backend);
  if (opened === undefined) return { value: undefined, diagnostics };
  const { value: change, diagnostics: problems } = await actOnLock(opened, action);
  if (problems.some(({ extra }) => extra?.kind === "lockHeld")) return { value: { kind: "busy", opened }, diagnostics };
  return { value: change && { kind: "done", change }, diagnostics: [...diagnostics, ...problems] };
}

/** What is left out fails a freeze and a thaw. A reader gets a warning, unless the backend has failed. */
async function attemptOthers(
  others: readonly (OtherWorkspace | UnlistedWorkspaces)[],
  action: LockAction,
  run: RootsRun,
): Promise<readonly Attempted[]> {
  const limiter = new Limiter(run.rootParallelism);
  const onlyReads = action.kind === "read";
  const report = (root: string, problems: readonly Diagnostic[], isWarning: boolean): void =>
    run.report(root, isWarning ? problems.map((each) => ({ ...each, severity: "warning" })) : problems);
  const uncertain = others.flatMap((each) => (each.kind === "uncertain" ? [each] : []));
  for (const [root, workspaces] of Map.groupBy(uncertain, (each) => each.root))
    report(root, [undeclaredError(workspaces, action)], onlyReads);

  const attempt = async (other: OtherWorkspace | UnlistedWorkspaces): Promise<readonly Attempted[]> => {
    const { root } = other;
    if (other.kind === "unlisted") {
      const isWarning = onlyReads && other.isLasting;
      report(root, [...other.diagnostics, unlistedError(root, action)], isWarning);
      return isWarning ? [] : [{ root, workspace: undefined, name: `${root} (unlisted workspaces)` }];
    }
    const { workspace } = other.project;
    const entry = { root, workspace, name: other.kind === "stage" ? root : `${root} (${workspace})` };
    if (other.kind === "uncertain") return onlyReads ? [] : [entry];
    if (run.signal.aborted) return [entry];
    const { value, diagnostics } = await firstAttempt(other.project, action, other.backend);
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

function undeclaredError(workspaces: readonly OtherWorkspace[], { kind }: LockAction): Diagnostic {
  const names = workspaces.map(({ project }) => project.workspace).join(", ");
  return rootError(
    "Workspaces are not declared",
    `These workspaces match the backend's tags or prefix, but may belong to another configuration, so they were not ${participles[kind]}: ${names}. Declare yours in ${rootsFileName}, or name one with TF_WORKSPACE. To cover only declared environments, name them with -root=@NAME.`,
  );
}

function unlistedError(root: string, { kind }: LockAction): Diagnostic {
  const advice = root.endsWith("*")
    ? `Name each stage with -root, or leave them out with -root='!${root}'.`
    : "Let these credentials list them, or name each one with -root=@NAME or TF_WORKSPACE.";
  return rootError(
    "Workspaces may be left out",
    `The workspaces that could not be listed were not ${participles[kind]}. ${advice}`,
  );
}
