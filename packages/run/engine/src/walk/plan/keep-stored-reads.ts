import type { PlanResults } from "./plan-results.js";
import { objectsOf } from "./state-objects.js";

/**
 * Put back the stored results of the data sources that the refresh before a destroy has left unread. A destroy makes
 * none of the changes that they wait for, so a provider that is configured from them would be deferred in every round.
 */
export function keepStoredReads({ previousRun, refreshed }: PlanResults): void {
  const stored = [...previousRun.resources()].filter(({ resource }) => resource.mode === "data");
  for (const { state, key, stored: object } of stored.flatMap(objectsOf)) {
    const address = { module: state.module, resource: state.resource, key };
    if (refreshed.getObject(address) === undefined)
      refreshed.setObject(address, object, { config: state.provider, key: state.instances.get(key)?.providerKey });
  }
}
