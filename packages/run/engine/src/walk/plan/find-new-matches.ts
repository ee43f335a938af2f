import { formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import { type GraphDraft, reachable } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import type { DeclaredBlock } from "../../declared-blocks.js";
import { errorAt } from "../../diagnostics.js";
import { buildGraph } from "../../graph/build-graph.js";
import { configGraph, graphWithoutImports } from "../../graph/config-graph.js";
import { resourceFacts } from "../../graph/resource-facts.js";
import { parseSelection, type Selection } from "../../graph/selection.js";
import { TargetSet } from "../../graph/target-set.js";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { PlanRequest } from "../../operation.js";
import type { Moves } from "../../refactoring/move-objects.js";
import { declareChecks } from "../../resource/checks/declare-checks.js";
import { indexState } from "../../state-index.js";
import { walk } from "../walk.js";
import { createPlanRun, type PlanRunInput } from "./create-plan-run.js";
import type { PlanRun } from "./plan-run.js";
import { planVertex, recordPlanEffect } from "./plan-vertex.js";
import { expandedInstances } from "./unmatched-patterns.js";

interface Search extends PlanRunInput {
  readonly request: PlanRequest;
  readonly moves: Moves;
}

/**
 * Whether a pattern such as `*["prod"]` concerns a block depends on the block's keys, but the graph is cut before they are
 * known. So the blocks in which the state has no match are expanded first, in a walk of their own. The address of one match
 * in each joins the request, which makes the apply select the same blocks.
 */
export async function withNewMatches<T extends Search>(search: T, diags: DiagnosticList): Promise<T> {
  const { context, request, moves, selection } = search;
  // A destroy plan selects from the state alone.
  if (selection === undefined || request.mode === "destroy") return search;
  const blocks = [...selection.targets.undecided, ...selection.excludes.undecided];
  if (blocks.length === 0) return search;
  const problems = new DiagnosticList();
  const run = await expand(blocks, search, selection, problems);
  const matchesOf = (set: TargetSet): readonly string[] =>
    set.undecided.flatMap((block) => {
      const match = expandedInstances(block, run?.modules).find((address) => set.contains(address));
      return match === undefined ? [] : formatAbsResourceInstance(match);
    });
  const [targets, excludes] = [matchesOf(selection.targets), matchesOf(selection.excludes)];
  if (problems.hasErrors && excludes.length === 0) diags.addAll([...problems.items, unknownKeys]);
  const extended = {
    ...request,
    targets: [...request.targets, ...targets],
    excludes: [...request.excludes, ...excludes],
  };
  const within = { config: context.config, states: [moves.state] };
  const next = { ...search, request: extended, selection: parseSelection(extended, within, diags) };
  // The errors may come from blocks that are now left out with what they depend on.
  return problems.hasErrors && excludes.length > 0 ? withNewMatches(next, diags) : next;
}

const unknownKeys = errorAt(
  undefined,
  "Cannot tell what a pattern matches",
  "A pattern selects by key, but the other errors hide the keys of a block that it could match. Fix them, or write more of the address so that the pattern cannot match that block.",
);

/** Plan what `blocks` depend on, without progress events, and evaluate their keys. */
async function expand(
  blocks: readonly DeclaredBlock[],
  search: Search,
  { excludes }: Selection,
  diags: DiagnosticList,
): Promise<PlanRun | undefined> {
  const { request, moves, schemas, providers } = search;
  const context = { ...search.context, onEvent: () => {} };
  const { config, dialect } = context;
  const selection = { targets: new TargetSet([]), excludes };
  const input = { config, state: indexState(moves.state), schemas, dialect, selection };
  const recipe = request.mode === "refresh-only" ? graphWithoutImports : configGraph;
  const steps = { ...recipe.steps, keepExpansions: keepExpansionsOf(blocks) };
  const graph = buildGraph({ ...recipe, steps }, input, diags, context.log);
  if (graph === undefined || diags.hasErrors) return undefined;
  const run = createPlanRun(
    { ...search, context, selection, request: { ...request, allowDeferral: false } },
    moves.state,
    resourceFacts(graph, input, { countsOrphans: true, rules: search.rules }),
  );
  declareChecks(config, run.results.checks);
  await walk(
    graph,
    {
      name: "walkPlan",
      releasesProviders: false,
      run,
      execute: (vertex) => planVertex(vertex, run, request.priorState.outputs),
      record: (effect) => recordPlanEffect(effect, run),
    },
    diags,
  );
  diags.addAll(await run.openObjects.close());
  providers.forgetConfigured();
  return run;
}

function keepExpansionsOf(blocks: readonly DeclaredBlock[]): (draft: GraphDraft<ConfigVertex>) => void {
  const names = new Set(blocks.map(({ address }) => formatConfigResource(address)));
  return (draft) => {
    const graph = draft.finish();
    const expansions = graph.vertices.filter(
      (vertex) => vertex.kind === "expansion" && names.has(formatConfigResource(vertex.resource.address)),
    );
    draft.retain(new Set(reachable(graph, expansions, "dependencies")));
  };
}
