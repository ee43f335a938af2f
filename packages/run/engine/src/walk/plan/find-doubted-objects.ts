import { formatAbsProviderConfig } from "@landform/addrs";
import type { DoubtedObject } from "@landform/plan";
import type { PlanResults } from "./plan-results.js";
import { objectsOf } from "./state-objects.js";

/**
 * The objects that a provider with unknown settings has reported as gone. Most providers take such a setting as unset,
 * and so look in another region, account or cluster.
 */
export function findDoubtedObjects({ unsureProviders, previousRun, refreshed }: PlanResults): readonly DoubtedObject[] {
  if (unsureProviders.size === 0) return [];
  return [...previousRun.snapshot().resources.values()]
    .filter(
      ({ resource, provider }) => resource.mode === "managed" && unsureProviders.has(formatAbsProviderConfig(provider)),
    )
    .flatMap(objectsOf)
    .map(({ state: { module, resource }, key, deposedKey }) => ({
      address: { module, resource, key },
      ...(deposedKey !== undefined && { deposedKey }),
    }))
    .filter(({ address, deposedKey }) => refreshed.getObject(address, deposedKey) === undefined);
}
