import { formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { dynamicNull } from "@landform/cty";
import { noBytes } from "@landform/diagnostics";
import type { Plan, ResourceInstanceChange } from "@landform/plan";

/**
 * The changes of `plan`, plus a `delete` for each data source instance that is in the state but no longer declared.
 *
 * A plan drops such results without listing a change. But a cluster member that is being removed must keep them until
 * its own wave. If the rollout stopped earlier and was reverted, the missing results would make the member look partly
 * changed.
 */
export function withDroppedReads({ changes, previousRunState, priorState }: Plan): readonly ResourceInstanceChange[] {
  const reads = changes.filter(({ change }) => change.action === "read");
  const pending = new Set(reads.map(({ address }) => formatAbsResourceInstance(address)));
  const stored = [...previousRunState.resources.values()].filter(({ resource }) => resource.mode === "data");
  const dropped = stored.flatMap(({ module, resource, instances, provider }) => {
    const kept = priorState.resources.get(formatAbsResource({ module, resource }))?.instances;
    return Array.from(instances.keys(), (key) => ({ module, resource, key }))
      .filter((address) => kept?.has(address.key) !== true && !pending.has(formatAbsResourceInstance(address)))
      .map((address) => ({ address, previousAddress: address, provider, ...deletion }));
  });
  return [...changes, ...dropped];
}

const deletion = {
  change: { action: "delete", before: dynamicNull, after: dynamicNull },
  requiredReplace: [],
  private: noBytes,
} as const;
