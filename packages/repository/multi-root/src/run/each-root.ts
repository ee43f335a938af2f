import { Limiter } from "@landform/dag";
import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { ModuleLocks } from "@landform/installer";
import {
  type InitOptions,
  initProject,
  installModules,
  lacksEmbeddedLocks,
  needsInit,
  openProject,
  operationCanceled,
  validateProject,
} from "@landform/project";
import { recordBackendArguments } from "@landform/repository/states";
import { recordWorkspace } from "../link/record-workspace.js";
import { hasNewBackendAfterMove, willPlanMoveOldState, withAllRootsBackendAdvice } from "../moves/changed-backend.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { createSharedDownloads } from "../root-downloads.js";
import type { UnitCommands } from "../root-unit.js";
import { type RootSelection, selectNames } from "../select/select-roots.js";
import { initUnit, type RootResult, withUnitHooks } from "../units/unit-runs.js";
import { lockingInTurn } from "./lock-modules.js";

export type InitRootsOptions = Pick<
  InitOptions,
  "upgrade" | "backendConfig" | "changedBackend" | "readOnlyLockFile" | "pluginDirectories" | "onProvider"
> & { readonly onlyIfNeeded?: boolean };

/**
 * The result for each selected root, or undefined for a root that has failed. The map itself is undefined if the
 * selection has failed.
 */
export type ByRoot<T> = ReadonlyMap<string, T | undefined> | undefined;

/** Initialize the selected roots, several at once. They install their providers in turn. */
export function initRoots(set: RootSet, selection: RootSelection, options: InitRootsOptions, run: RootsRun) {
  return initSelectedRoots(set, selection, options, run, new Map());
}

/** Initialize the selected roots that need it. The returned set has the workspaces that `init` has selected. */
export async function initNeededRoots(set: RootSet, selection: RootSelection, run: RootsRun): Promise<RootSet> {
  const reselected = new Map<string, Root>();
  await initSelectedRoots(set, selection, { onlyIfNeeded: true }, run, reselected);
  return reselected.size === 0 ? set : { ...set, roots: new Map([...set.roots, ...reselected]) };
}

/** Initialize each selected root, and add those whose workspace changes to `reselected`. */
function initSelectedRoots(
  set: RootSet,
  selection: RootSelection,
  options: InitRootsOptions,
  run: RootsRun,
  reselected: Map<string, Root>,
): Promise<ByRoot<boolean>> {
  const { onlyIfNeeded = false, ...given } = options;
  const settings = { ...given, downloads: set.downloads ?? createSharedDownloads(set.directory) };
  const init = async (root: Root, changedBackend = settings.changedBackend): Promise<RootResult<boolean>> => {
    // Units are initialized on demand by each command, so only an explicit `init` does it here.
    if (root.unit) return onlyIfNeeded ? { value: true, diagnostics: [] } : initUnit(root.unit, settings);
    const project = onlyIfNeeded ? (await openProject(root.options)).value : undefined;
    const isReady = project !== undefined && !lacksEmbeddedLocks(project) && !(await needsInit(project));
    if (isReady && !(await hasNewBackendAfterMove(root, project, set))) return { value: true, diagnostics: [] };
    const backendConfig = [...(settings.backendConfig ?? []), ...(root.backendConfig ?? [])];
    const { value, diagnostics } = await initProject({
      ...root.options,
      ...settings,
      ...(!onlyIfNeeded && { partialProgramsFor: "init" }),
      ...(changedBackend && { changedBackend }),
      backendConfig,
      allowsNewWorkspace: root.settings.workspace !== undefined || root.former !== undefined,
      // An automatic `init` also reaches roots that are only read. The plan of any other creates its workspace.
      isForReader: onlyIfNeeded && root.settings.workspace !== undefined,
      lockTimeoutMs: run.lockTimeoutMs,
      onLockWait: (holder) => run.onWaitForLock?.(root.name, holder),
      signal: run.signal,
    });
    // Choose the dialect again if a newly downloaded module requires another version.
    const changed =
      diagnostics.some(({ extra }) => extra?.kind === "requiredVersion") && (await set.chooseAgain?.(root));
    if (changed) return init(changed, changedBackend);
    const hasOtherBackend =
      changedBackend === undefined && diagnostics.some(({ extra }) => extra?.kind === "backendChanged");
    if (hasOtherBackend && (await willPlanMoveOldState(root, set))) return init(root, "forget");
    const { workspace } = value;
    if (workspace !== root.options.workspace)
      reselected.set(root.name, { ...root, options: { ...root.options, workspace } });
    // Record the backend arguments only if this `init` set them. Without `-backend-config` it reuses the previous ones.
    const isSetUp = !hasErrors(diagnostics) && (backendConfig.length > 0 || changedBackend !== undefined);
    const unrecorded = isSetUp ? await recordBackendArguments(value, root.backendConfig ?? []) : [];
    const unselected = hasErrors(diagnostics) ? [] : await recordWorkspace(value, root.settings);
    const shown = hasOtherBackend ? diagnostics.map((each) => withAllRootsBackendAdvice(each, root)) : diagnostics;
    return { value: true, diagnostics: [...shown, ...unrecorded, ...unselected], sources: value.lookup };
  };
  // The environments of a directory share its lock files.
  return runInSelectedRoots(set, selection, run, (root) => init(root), { turnOf: ({ options }) => options.directory });
}

/** Install only the modules, which needs neither a backend nor providers. */
export function fetchModules(set: RootSet, selection: RootSelection, run: RootsRun): Promise<ByRoot<boolean>> {
  const downloads = set.downloads ?? createSharedDownloads(set.directory);
  return runInSelectedRoots(set, selection, { ...run, rootParallelism: 1 }, async ({ options }) => {
    const { value: project, diagnostics } = await installModules(options, { downloads, signal: run.signal });
    return { value: true, diagnostics, sources: project.lookup };
  });
}

/** Record the remote modules of each root in its module lock file. The results are the entries of those files. */
export function lockModules(set: RootSet, selection: RootSelection, run: RootsRun): Promise<ByRoot<ModuleLocks>> {
  const install = { downloads: set.downloads ?? createSharedDownloads(set.directory), signal: run.signal };
  return runInSelectedRoots(set, selection, { ...run, rootParallelism: 1 }, lockingInTurn(install));
}

export function validateRoots(set: RootSet, selection: RootSelection, run: RootsRun): Promise<ByRoot<boolean>> {
  return runInSelectedRoots(
    set,
    selection,
    run,
    withUnitHooks(async ({ options }) => {
      const { value: project, diagnostics } = await openProject(options);
      const found = hasErrors(diagnostics) ? [] : (await validateProject(project, { signal: run.signal })).diagnostics;
      return { value: true, diagnostics: [...diagnostics, ...found], sources: project.lookup };
    }),
  );
}

/** Call `work` in each selected root. A unit is initialized first, and its hooks run around it. */
export function visitRoots<T>(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  work: (root: Root) => Promise<T>,
  order?: RootOrder<T>,
): Promise<ByRoot<T>> {
  return runInSelectedRoots(
    set,
    selection,
    run,
    withUnitHooks(async (root) => ({ value: await work(root), diagnostics: [] })),
    order,
  );
}

/** Run one of the commands that only Terragrunt units have. Other roots are left out. */
export async function runInUnits<T>(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  work: (unit: UnitCommands) => Promise<WithDiagnostics<T | undefined>>,
): Promise<ByRoot<T>> {
  const results = await runInSelectedRoots(set, selection, run, async ({ unit }) =>
    unit ? { ...(await work(unit)), sources: unit.sources() } : { value: undefined, diagnostics: [] },
  );
  return results && new Map([...results].filter(([name]) => set.roots.get(name)?.unit));
}

interface RootOrder<T> {
  /** Whether this result ends a run that fails fast, as an error does. */
  readonly hasFailed?: (value: T) => boolean;
  /** Roots with the same key run one after the other. */
  readonly turnOf?: (root: Root) => string;
  /** Called for each root that has started, in the order of the selection, before its diagnostics are reported. */
  readonly onEnd?: (name: string) => void;
}

/** Run several roots at once. Their diagnostics are reported in the order of the selection. */
export async function runInSelectedRoots<T>(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  work: (root: Root) => Promise<RootResult<T>>,
  { turnOf = ({ name }) => name, onEnd, hasFailed }: RootOrder<T> = {},
): Promise<ByRoot<T>> {
  const names = await selectNames(set, selection, run);
  const limiter = new Limiter(run.rootParallelism);
  let firstFailure: string | undefined;
  const visit = async (root: Root): Promise<RootResult<T> | undefined> => {
    const isSkipped = run.signal.aborted || (run.failsFast === true && firstFailure !== undefined);
    run.onStage?.(root.name, isSkipped ? "skipped" : "started", isSkipped ? firstFailure : undefined);
    if (isSkipped) return undefined;
    const { problems = [] } = root;
    const result: RootResult<T> = hasErrors(problems)
      ? { value: undefined, diagnostics: problems, sources: set.sources }
      : await work(root);
    if (hasErrors(result.diagnostics) || (result.value !== undefined && hasFailed?.(result.value)))
      firstFailure ??= root.name;
    else run.onStage?.(root.name, "done");
    // The sources are the text of the whole configuration.
    return result.diagnostics.length > 0 ? result : { value: result.value, diagnostics: [] };
  };
  const turns = new Map<string, Limiter>();
  let reported: Promise<unknown> = Promise.resolve();
  const start = (root: Root): Promise<[string, T | undefined]> => {
    const turn = turns.getOrInsertComputed(turnOf(root), () => new Limiter(1));
    const ended = Promise.all([turn.run(() => limiter.run(() => visit(root))), reported]);
    const entry = ended.then(([result]): [string, T | undefined] => {
      if (result === undefined) return [root.name, undefined];
      onEnd?.(root.name);
      run.report(root.name, result.diagnostics, result.sources);
      return [root.name, hasErrors(result.diagnostics) ? undefined : result.value];
    });
    reported = entry;
    return entry;
  };
  const results = names && new Map(await Promise.all(names.flatMap((name) => set.roots.get(name) ?? []).map(start)));
  if (run.signal.aborted) run.report(undefined, [operationCanceled]);
  return results;
}
