import type { Graph } from "@landform/dag";
import type { ApplyGraphInput } from "./apply-graph-input.js";
import type { GraphRecipe } from "./build-graph.js";
import { connectChecks } from "./ordering/connect-checks.js";
import { connectDestroys } from "./ordering/connect-destroys.js";
import { connectInstanceActions } from "./ordering/connect-instance-actions.js";
import { connectOwnInstances } from "./ordering/connect-own-instances.js";
import { connectProgramChecks } from "./ordering/connect-program-checks.js";
import { connectReads } from "./ordering/connect-reads.js";
import { connectRemovedInstances, connectStackComponents } from "./ordering/connect-stack-components.js";
import { connectTriggers } from "./ordering/connect-triggers.js";
import { dropEdgesBetweenProviders } from "./ordering/drop-edges-between-providers.js";
import { hastenDeletions } from "./ordering/hasten-deletions.js";
import { narrowInstanceReferences } from "./ordering/narrow-instance-references.js";
import { addChanges } from "./transforms/add-changes.js";
import { dropIdleProviders } from "./transforms/drop-idle-providers.js";
import { keepForDestroyChanges } from "./transforms/keep-for-destroy-changes.js";
import { type ConfigVertex, formatVertex, type Vertex } from "./vertex.js";

/** Further steps, which run when all other edges between changes are there. */
export type OrderingSteps = GraphRecipe<Vertex, ApplyGraphInput>["steps"];

/** The graph for carrying out a plan: that of the configuration, with a vertex for each thing to do. */
export function applyGraph(
  config: Graph<ConfigVertex>,
  further: OrderingSteps = {},
): GraphRecipe<Vertex, ApplyGraphInput> {
  return {
    start: config,
    steps: {
      addChanges,
      narrowInstanceReferences,
      connectOwnInstances,
      connectDestroys,
      connectStackComponents,
      connectChecks,
      dropEdgesBetweenProviders,
      hastenDeletions,
      connectReads,
      connectTriggers,
      connectInstanceActions,
      connectProgramChecks,
      ...further,
      connectRemovedInstances,
      dropIdleProviders,
      keepForDestroyChanges,
    },
    describe: formatVertex,
    isInternal: ({ kind }) => kind === "barrier",
  };
}
