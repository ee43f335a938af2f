import { loadConfig } from "@landform/config";
import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { type FoundMoves, findMoves, foldObjectErrors, type InputValues, plan } from "@landform/engine";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { backendInPlan } from "../backend/open-backend.js";
import { withLikelyPaths } from "../plan/module-paths.js";
import type { Project } from "../project.js";
import { selectionProblems } from "../providers/check-providers.js";
import { registryMoves, translateProviders } from "../providers/translate-providers.js";
import { readLimitsOf } from "../read-parallelism.js";
import { operationContext, type PlanOptions, type RunOptions } from "../run-operation.js";
import { withStrayErrors } from "../stray-errors.js";

export interface MovesOptions extends RunOptions, Pick<PlanOptions, "foreseeRead"> {
  readonly variables: InputValues;
  readonly refresh: boolean;
  readonly allowDeferral?: boolean;
}

/** Find the `moved` blocks that would keep the objects that a plan would destroy. Nothing is changed. */
export function findProjectMoves(
  project: Project,
  state: State,
  options: MovesOptions,
): Promise<WithDiagnostics<FoundMoves | undefined>> {
  return search(project, state, options, findMoves);
}

/** Plan as if the root module also had the `moved`, `removed` and `import` blocks in `text`. Nothing is changed. */
export async function planWithBlocks(
  project: Project,
  state: State,
  options: MovesOptions,
  text: string,
): Promise<WithDiagnostics<Plan | undefined>> {
  const files = { list: () => Promise.resolve(["proposed.tf"]), read: () => Promise.resolve(Buffer.from(text)) };
  // Alone, the blocks lack their resources. The plan checks them in their place.
  const loaded = await loadConfig(".", { dialect: project.dialect, files, resolveModule: () => undefined });
  const [own, added] = [project.root.module, loaded.value.root.module];
  const module = {
    ...own,
    moved: [...own.moved, ...added.moved],
    removed: [...own.removed, ...added.removed],
    imports: [...own.imports, ...added.imports],
  };
  return search({ ...project, root: { ...project.root, module } }, state, options, (context, request) =>
    plan(context, { ...request, mode: "normal", targets: [], excludes: [], forceReplace: [] }),
  );
}

async function search<Found>(
  project: Project,
  state: State,
  options: MovesOptions,
  find: (...given: Parameters<typeof findMoves>) => Promise<WithDiagnostics<Found | undefined>>,
): Promise<WithDiagnostics<Found | undefined>> {
  const problems = [...(await selectionProblems(project)), ...registryMoves(project, state)];
  if (hasErrors(problems)) return { value: undefined, diagnostics: problems };
  const request = { ...options, priorState: translateProviders(project, state), backend: await backendInPlan(project) };
  const { foreseeRead } = options;
  const limits = await readLimitsOf(project, options);
  const context = { ...operationContext(project, options), ...limits, ...(foreseeRead && { foreseeRead }) };
  const { value, diagnostics } = await withStrayErrors(project, () =>
    withLikelyPaths(project, context, state, (placed) => find(placed, request)),
  );
  const planned = { config: project.root, state: request.priorState, dialect: project.dialect };
  return { value, diagnostics: foldObjectErrors(diagnostics, planned) };
}
