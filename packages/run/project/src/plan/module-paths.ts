// In an environment, `path.module` of a downloaded module is the path that the state was applied with: the usual one,
// `.terraform/modules/KEY`, or the environment's own, `.terraform/instances/NAME/modules/KEY`.
import path from "node:path";
import type { ModuleInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { hasErrors } from "@landform/diagnostics";
import type { OperationContext } from "@landform/engine";
import { mayWriteFiles, type SharedPackages, usualModulesFolder } from "@landform/installer";
import { type Action, isReplace, type Plan, textsIn } from "@landform/plan";
import type { State } from "@landform/state";
import { decodeText, isWithin, withSlashes } from "@landform/system";
import { landformSwitch } from "../landform-switch.js";
import type { Project } from "../project.js";
import { isInPackages, keyOf } from "./built-file.js";
import { callsOf, isCallWithin, writersIn } from "./file-writers.js";
import { planInOwnFolder } from "./longer-path-warning.js";
import type { PlanMetadata, ProjectPlan } from "./plan-metadata.js";
import type { SharedFolder } from "./shared-builds.js";
import { createPathFinder, textsOfState } from "./stored-paths.js";
import {
  applyInUsualFolder,
  claimLost,
  type Operation,
  planInUsualFolder,
  type Result,
  readInUsualFolder,
} from "./usual-folder.js";

interface PlacedPlan extends Result<Plan> {
  readonly paths?: Pick<PlanMetadata, "hasUsualPaths" | "builtFiles">;
}

interface Planning {
  readonly state: State;
  /** Whether a second plan may be made. */
  readonly mayRepeat: boolean;
}

/**
 * Plan with the paths that the state was applied with. The other paths are tried too if a plan with changes has hashed
 * or encoded a path, or stores one that the state has not decided on. The plan that changes less is returned.
 */
export async function planWithAppliedPaths(
  project: Project,
  context: OperationContext,
  { state, mayRepeat }: Planning,
  plan: Operation<Plan>,
): Promise<PlacedPlan> {
  const packages = packagesUsingTheirPath(project);
  if (packages === undefined) return plan(context);
  const planWith = async (hasUsualPaths: boolean, own: OperationContext): Promise<PlacedPlan> => {
    if (!hasUsualPaths) return planInOwnFolder(packages, own, state, plan);
    const { builtFiles, ...result } = await planInUsualFolder({ project, folder: packages, context: own }, plan);
    return { ...result, paths: { hasUsualPaths, builtFiles } };
  };
  if (await landformSwitch(project, "separateModuleFolders")) return planWith(false, context);
  const hasUsualPaths = startsWithUsualPaths(packages, state);
  if (!mayRepeat || isEmpty(state)) return planWith(hasUsualPaths, context);

  const hasPath = createPathFinder(packages, hasUsualPaths ? packages.usual : packages.own);
  let isEncoded = false;
  const first = await planWith(hasUsualPaths, {
    ...context,
    onFunctionCall(name, args, result) {
      const takesPath = args.some((each) => each.type.kind === "string" && hasPath(textsIn(each)));
      isEncoded ||= takesPath && !ignoresFolder.test(name) && !hasPath(textsIn(result));
    },
  });
  const shown = pathsShown(packages, state);
  const changes = changesOf(first.value);
  const mayMatter = isEncoded || (shown.usual === shown.own && hasPath(changes.flatMap(({ after }) => textsIn(after))));
  // The wrong paths can fail a plan. So can a network, so a failure alone loses only to a plan without such changes.
  const hasFailed = hasErrors(first.diagnostics);
  const weight = Math.max(weightOfChanges(changes), hasFailed ? 1 : 0);
  const prefersUsual = !shown.usual && !shown.own && !packages.mayWrite && !hasFailed && changes.length > 0;
  const weightToBeat = prefersUsual ? weight + 1 : weight;
  const wasStopped = ({ diagnostics }: PlacedPlan) => context.signal?.aborted || diagnostics.includes(claimLost);
  if (!mayMatter || weightToBeat === 0 || wasStopped(first)) return first;

  const { onEvent: _, ...quiet } = context;
  const second = await planWith(!hasUsualPaths, quiet);
  const isBetter = !hasErrors(second.diagnostics) && weightOfChanges(changesOf(second.value)) < weightToBeat;
  return isBetter || wasStopped(second) ? second : first;
}

/** The functions that may take a path, and give the same result for either folder. */
const ignoresFolder = /file|basename|coalesce|lookup/;

/** Run an operation that changes nothing, with the choice of paths as far as it can be made without a plan. */
export async function withLikelyPaths<T>(
  project: Project,
  context: OperationContext,
  state: State,
  read: Operation<T>,
): Promise<Result<T>> {
  const folder = packagesUsingTheirPath(project);
  if (folder === undefined || (await landformSwitch(project, "separateModuleFolders"))) return read(context);
  return startsWithUsualPaths(folder, state) ? readInUsualFolder({ project, folder, context }, read) : read(context);
}

/** Run the apply of `plan` with the paths that it was made with. The value is undefined if it could not start. */
export function applyWithPlannedPaths<T>(
  project: Project,
  context: OperationContext,
  plan: ProjectPlan,
  apply: Operation<T>,
): Promise<Result<T>> {
  const folder = plan.metadata.hasUsualPaths ? packagesUsingTheirPath(project) : undefined;
  return folder === undefined ? apply(context) : applyInUsualFolder({ project, folder, context }, plan, apply);
}

/** Tests whether a file that a block of `module` writes is put back for the environment before `plan` is applied. */
export function createOwnBuildTest(
  project: Project,
  plan: ProjectPlan,
): (module: ModuleInstance, absolutePath: string) => boolean {
  const folder = plan.metadata.hasUsualPaths ? packagesUsingTheirPath(project) : undefined;
  return (module, absolutePath) => {
    if (!folder?.mayWrite) return false;
    const file = withSlashes(path.relative(folder.usual, absolutePath));
    return isInPackages(folder, file) && isCallWithin(callsOf(module).join("."), keyOf(file));
  };
}

/** Matches `path.module`, unless it starts the name of a file that a function reads. */
const pathAsValue = /path\.module\b(?<!\b(?:file\w*|templatefile)\(\s*(?:"\$\{\s*)?path\.module)/;

/** Undefined outside an environment, and if no value can depend on where a downloaded module is. */
function packagesUsingTheirPath({ dataDirectory, directory, sources, root }: Project): SharedFolder | undefined {
  const usual = usualModulesFolder(dataDirectory);
  const own = path.dirname(dataDirectory.modulesManifest);
  if (usual === own) return undefined;
  const files = [...sources]
    .filter(([name]) => isWithin(path.resolve(name), own))
    .map(([name, bytes]) => ({ key: path.relative(own, name).split(path.sep)[0] ?? "", text: decodeText(bytes) }));
  const using = files.filter(({ text }) => pathAsValue.test(text));
  const keys = [...new Set(using.map(({ key }) => key))];
  if (keys.length === 0) return undefined;
  const isCalledInPackages = (call: string): boolean => keys.some((key) => isCallWithin(call, key));
  return {
    rootDirectory: path.resolve(directory),
    own,
    usual,
    keys,
    mayWrite: files.some(({ key, text }) => isCalledInPackages(key) && mayWriteFiles(text)),
    environment: path.basename(dataDirectory.path),
    writers: writersIn(root).filter(({ call }) => isCalledInPackages(call)),
  };
}

/** In doubt the environment's own paths come first, so a state that was applied with them never plans a change. */
function startsWithUsualPaths(packages: SharedPackages, state: State): boolean {
  // Environments whose modules write files cannot run together in a shared directory.
  if (isEmpty(state)) return !packages.mayWrite;
  const { usual, own } = pathsShown(packages, state);
  return usual && !own;
}

function isEmpty({ resources, outputs }: State): boolean {
  return resources.size + outputs.size === 0;
}

function pathsShown(packages: SharedPackages, state: State): Record<"usual" | "own", boolean> {
  const texts = textsOfState(state);
  const shows = (folder: string): boolean => createPathFinder(packages, folder)(texts);
  return { usual: shows(packages.usual), own: shows(packages.own) };
}

interface Change {
  readonly action: Action;
  readonly after: Value;
}

function changesOf(plan: Plan | undefined): readonly Change[] {
  const all = plan ? [...plan.changes.map(({ change }) => change), ...plan.outputChanges] : [];
  return all.filter(({ action }) => action !== "no-op");
}

/** How much is changed of existing objects and outputs. */
function weightOfChanges(changes: readonly Change[]): number {
  return changes.reduce((sum, { action }) => sum + weightOf(action), 0);
}

function weightOf(action: Action): number {
  if (action === "delete" || isReplace(action)) return 2;
  return action === "update" ? 1 : 0;
}
