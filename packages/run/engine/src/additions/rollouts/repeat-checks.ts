import { compareAbsResourceInstances, formatConfigResource } from "@landform/addrs";
import { nullValue } from "@landform/cty";
import { DiagnosticList, noBytes } from "@landform/diagnostics";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { impliedType } from "@landform/schema";
import { WorkingState } from "@landform/state";
import { type BuiltApplyGraph, buildApplyGraph } from "../../graph/build-apply-graph.js";
import type { ResourceVertex } from "../../graph/vertex.js";
import type { OperationContext } from "../../operation.js";
import { resourceSchema, type Schemas } from "../../providers/schemas.js";
import { storedValue } from "../../walk/stored-values.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { assessFleets } from "./members/assess-fleets.js";
import { changesObject } from "./members/fleets.js";
import { rollingFleets } from "./members/waves.js";
import { unreadBlocks } from "./refusals/unread-checks.js";

/**
 * Make the apply read a health check (a data source in `rollout_with`) again, although the plan has already read it.
 * That happens if the check depends on nodes that do not change, while their attachments change or other nodes are
 * removed. The waves still need the check.
 *
 * Returns the fields of `plan` to overwrite, or undefined if no check needs a second read.
 */
export function repeatChecks(
  plan: Plan,
  context: OperationContext,
  schemas: Schemas,
): Pick<Plan, "changes" | "priorState"> | undefined {
  if (plan.targets.length + plan.excludes.length + plan.deferred.length > 0) return undefined;
  const fleets = rollingFleets(assessFleets(plan));
  const unread = fleets.flatMap((fleet) =>
    unreadBlocks(fleet, plan, context.config).map((block) => ({ fleet, block })),
  );
  const built = unread.length === 0 ? undefined : buildApplyGraph(context, plan, schemas, new DiagnosticList());
  if (built === undefined) return undefined;

  const blocks = [...built.facts].filter(([vertex, { dependencies }]) =>
    unread.some(({ fleet, block }) => {
      if (block.config !== vertex.config || block.node !== vertex.module || block.config.checkName !== undefined)
        return false;
      const parts = fleet.members.flatMap((member) => member.parts.map(({ change }) => change));
      const observed = parts.filter((change) => dependencies.includes(blockNameOf(change)));
      // Repeat the read only if the check depends on a block that has no changes, which explains why the plan could
      // read it. Otherwise the check lacks a `depends_on`, and `unreadCheck` reports that.
      return [...Map.groupBy(observed, blockNameOf).values()].some((changes) => !changes.some(changesObject));
    }),
  );
  const reads = blocks.flatMap(([vertex]) => plannedReads(vertex, built, schemas));
  if (reads.length === 0) return undefined;
  const prior = new WorkingState(plan.priorState);
  for (const { address } of reads) prior.removeObject(address);
  const changes = [...plan.changes, ...reads].sort((a, b) => compareAbsResourceInstances(a.address, b.address));
  return { changes, priorState: prior.snapshot() };
}

/** Plan a read for each instance of a data source. The expected result is the one that was read during planning. */
function plannedReads(
  vertex: ResourceVertex,
  { input }: BuiltApplyGraph,
  schemas: Schemas,
): readonly ResourceInstanceChange[] {
  const schema = resourceSchema(schemas, vertex.provider.provider, vertex.config);
  if (schema === undefined) return [];
  const type = impliedType(schema.block);
  return (input.state.byConfigResource.get(formatConfigResource(vertex.address)) ?? []).flatMap((state) =>
    Array.from(state.instances, ([key, instance]): ResourceInstanceChange => {
      const address = { module: state.module, resource: state.resource, key };
      const seen = storedValue(state, instance, { schema, type });
      return {
        address,
        previousAddress: address,
        provider: vertex.provider,
        change: { action: "read", before: nullValue(type), after: typeof seen === "function" ? seen() : seen },
        reason: "read_because_dependency_pending",
        requiredReplace: [],
        private: noBytes,
      };
    }),
  );
}
