import { configResourceOf, formatAbsResource, formatConfigResource } from "@landform/addrs";
import type { ResourceInstanceChange } from "@landform/plan";
import { neededBy } from "../../graph/select-to-destroy.js";
import { mayJoinDeferred } from "./defer-stack-components.js";
import type { PlanRun } from "./plan-run.js";

/**
 * Defer the deletions that have to wait for deferred changes. This follows the walk, because deletions are ordered by
 * the dependencies in the state, which the plan graph does not have.
 */
export function deferDeletions(run: PlanRun): void {
  const { results, state } = run;
  if (results.deferred.length === 0) return;
  const mayJoin = mayJoinDeferred(run);
  const mayWait = (change: ResourceInstanceChange): boolean => isDeletion(change) && mayJoin(change);
  const deferred = () => results.deferred.map(({ change }) => change);
  // The provider that would delete the object may be configured from one of these.
  const unfinished = new Set(
    deferred()
      .filter((change) => !isDeletion(change))
      .map(({ address }) => formatConfigResource(configResourceOf(address))),
  );
  const dependenciesOf = ({ address, deposedKey }: ResourceInstanceChange) =>
    results.refreshed.getObject(address, deposedKey)?.dependencies ?? [];
  results.deferChanges((change) => mayWait(change) && dependenciesOf(change).some((name) => unfinished.has(name)));
  // An object outlives everything that depends on it.
  const staying = deferred()
    .filter(isDeletion)
    .flatMap(({ address }) => results.refreshed.getResource(address) ?? []);
  const needed = neededBy([...new Set(staying)], state);
  results.deferChanges((change) => mayWait(change) && needed.has(formatAbsResource(change.address)));
}

const isDeletion = ({ change }: ResourceInstanceChange): boolean => change.action === "delete";
