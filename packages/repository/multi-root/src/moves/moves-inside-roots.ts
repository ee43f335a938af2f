// The part of `moves -all` that `moves` does for one environment.
import path from "node:path";
import { formatMoveEndpoint } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { isReplace } from "@landform/plan";
import { findProjectMoves, type PlanToReview } from "@landform/project";
import type { RootsRun } from "../root.js";
import type { RootPlan } from "../roots-plan.js";
import { managedChanges } from "./guard-moves.js";

export interface MovesInsideRoot extends PlanToReview {
  readonly name: string;
  readonly found: FoundMoves;
}

/** The moves of the environments that share a root module, and so share its `moved` blocks. */
export interface MovesInModule {
  readonly first: MovesInsideRoot;
  readonly names: readonly string[];
  readonly blocks: FoundMoves["blocks"];
  /** Whether two environments need different partners for one address. */
  readonly hasConflict: boolean;
}

/** Search each root whose plan both loses and creates objects. Undefined after errors, which have been reported. */
export async function findMovesInsideRoots(
  roots: readonly RootPlan[],
  run: RootsRun,
): Promise<readonly MovesInsideRoot[] | undefined> {
  const results: MovesInsideRoot[] = [];
  for (const { name, shown, foreseeRead } of roots) {
    if (shown === undefined || !losesAndCreates(shown)) continue;
    const { project, plan } = shown;
    const { value: found, diagnostics } = await findProjectMoves(project, plan.previousRunState, {
      variables: plan.metadata.inputs ?? new Map(),
      refresh: run.options?.refresh ?? true,
      signal: run.signal,
      foreseeRead,
      allowDeferral: true,
    });
    // The plan has reported the warnings already.
    if (found === undefined || hasErrors(diagnostics)) {
      run.report(name, diagnostics, project.lookup);
      return undefined;
    }
    const { blocks, ambiguous, components, crowd, obstacles } = found;
    if ([blocks, ambiguous, components, crowd.to, obstacles].some(({ length }) => length > 0))
      results.push({ name, project, plan, found });
  }
  return results;
}

/** Merge the blocks of each root module's environments, without repeats. */
export function movesByModule(roots: readonly MovesInsideRoot[]): readonly MovesInModule[] {
  const proposing = roots.filter(({ found }) => found.blocks.length > 0);
  return [...Map.groupBy(proposing, ({ project }) => path.resolve(project.directory)).values()].flatMap((group) => {
    const all = group.flatMap(({ found }) => found.blocks);
    const byEnds = new Map(all.map((block) => [[block.from, block.to].map(formatMoveEndpoint).join("\n"), block]));
    const blocks = [...byEnds.values()];
    const repeats = (end: "from" | "to"): boolean =>
      new Set(blocks.map((block) => formatMoveEndpoint(block[end]))).size < blocks.length;
    const [first] = group;
    const names = group.map(({ name }) => name);
    return first ? { first, names, blocks, hasConflict: repeats("from") || repeats("to") } : [];
  });
}

function losesAndCreates({ plan }: PlanToReview): boolean {
  const actions = managedChanges(plan).map(({ change }) => change.action);
  return actions.includes("create") && actions.some((action) => action === "delete" || isReplace(action));
}
