// An ordinary apply starts by dropping the stored results of the data sources that it will read again. A rollout keeps
// the results of its members' data sources, for two reasons: a health check's arguments are compared with its last
// result, and a member without a result would look partly changed to the next plan.

import { formatAbsResource } from "@landform/addrs";
import type { Plan } from "@landform/plan";
import type { WorkingState } from "@landform/state";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import type { AssessedFleet } from "../members/assess-fleets.js";
import { pendingReads } from "../members/fleets.js";
import type { RollingFleet, Wave } from "../members/waves.js";

export function restoreReads(
  state: WorkingState,
  fleets: readonly AssessedFleet[],
  rolling: readonly RollingFleet[],
  { previousRunState }: Plan,
): void {
  const pending = fleets.flatMap(({ members }) => members).flatMap(pendingReads);
  for (const { address, provider } of [...pending, ...rolling.flatMap(({ waves }) => waves.flatMap(undeclaredReads))]) {
    const instance = previousRunState.resources.get(formatAbsResource(address))?.instances.get(address.key);
    const { current, providerKey: key } = instance ?? {};
    if (current !== undefined)
      state.setObject(address, current, { config: provider, ...(key !== undefined && { key }) });
  }
}

/**
 * Remove from the state the data sources of this wave's members that are no longer declared. Call this when the wave
 * starts.
 */
export function dropUndeclaredReads(wave: Wave, run: ApplyRun): void {
  for (const { address, provider } of undeclaredReads(wave))
    run.record({ kind: "object", in: "working", address, provider, object: undefined });
}

function undeclaredReads(wave: Wave) {
  return wave
    .flatMap(({ parts }) => parts.map(({ change }) => change))
    .filter(({ address, change }) => address.resource.mode === "data" && change.action === "delete");
}
