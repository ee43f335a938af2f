import { hasErrors } from "@landform/diagnostics";
import {
  actOnLock,
  type LockAction,
  type LockChange,
  type OpenedLock,
  openLock,
  openProject,
  withBackend,
} from "@landform/project";
import { backendOfRoot } from "@landform/repository/states";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/select-roots.js";
import { type RootResult, withUnitHooks } from "../units/unit-runs.js";
import { type ByRoot, runInSelectedRoots } from "./each-root.js";

/** Read, freeze or thaw the lock of each selected root. A freeze takes all free locks before it waits for any. */
export async function actOnLocksOfRoots(
  set: RootSet,
  selection: RootSelection,
  action: LockAction,
  run: RootsRun,
): Promise<ByRoot<LockChange>> {
  const attempt = withUnitHooks((root) => firstAttempt(root, action));
  const attempts = await runInSelectedRoots(set, selection, run, attempt);
  const finish = async (name: string, first: Attempt | undefined): Promise<LockChange | undefined> => {
    if (first?.kind !== "busy") return first?.change;
    const { value, diagnostics } = await actOnLock(first.opened, action, {
      timeoutMs: run.lockTimeoutMs,
      signal: run.signal,
      onWait: (holder) => run.onWaitForLock?.(name, holder),
    });
    run.report(name, diagnostics);
    return value;
  };
  const results = [...(attempts ?? [])].map(async ([name, first]) => [name, await finish(name, first)] as const);
  return attempts && new Map(await Promise.all(results));
}

type Attempt =
  { readonly kind: "done"; readonly change: LockChange } | { readonly kind: "busy"; readonly opened: OpenedLock };

async function firstAttempt(root: Root, action: LockAction): Promise<RootResult<Attempt>> {
  const { value: project } = await openProject(root.options);
  const { rootErrors, lookup: sources } = project;
  if (hasErrors(rootErrors)) return { value: undefined, diagnostics: rootErrors, sources };
  const { value: backend, diagnostics: outdated } = await backendOfRoot(project, root.backendConfig ?? []);
  if (backend === undefined) return { value: undefined, diagnostics: outdated, sources };
  const { value: opened, diagnostics } = await openLock(withBackend(project, { ...backend, kind: "resolved" }));
  if (opened === undefined) return { value: undefined, diagnostics, sources };
  const { value: change, diagnostics: problems } = await actOnLock(opened, action);
  if (problems.some(({ extra }) => extra?.kind === "lockHeld")) return { value: { kind: "busy", opened }, diagnostics };
  return { value: change && { kind: "done", change }, diagnostics: [...diagnostics, ...problems], sources };
}
