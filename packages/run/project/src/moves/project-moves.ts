import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { type FoundMoves, findMoves, foldObjectErrors, type InputValues } from "@landform/engine";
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
export async function findProjectMoves(
  project: Project,
  state: State,
  options: MovesOptions,
): Promise<WithDiagnostics<FoundMoves | undefined>> {
  const problems = [...(await selectionProblems(project)), ...registryMoves(project, state)];
  if (hasErrors(problems)) return { value: undefined, diagnostics: problems };
  const request = { ...options, priorState: translateProviders(project, state), backend: await backendInPlan(project) };
  const { foreseeRead } = options;
  const limits = await readLimitsOf(project, options);
  const context = { ...operationContext(project, options), ...limits, ...(foreseeRead && { foreseeRead }) };
  const { value, diagnostics } = await withStrayErrors(project, () =>
    withLikelyPaths(project, context, state, (placed) => findMoves(placed, request)),
  );
  const planned = { config: project.root, state: request.priorState, dialect: project.dialect };
  return { value, diagnostics: foldObjectErrors(diagnostics, planned) };
}
