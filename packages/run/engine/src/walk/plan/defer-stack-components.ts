import type { ResourceInstanceChange } from "@landform/plan";
import { configuredOrder, isStack, stackComponentOf, stackInstanceOf, storedOrder } from "../../stack-components.js";
import type { PlanRun } from "./plan-run.js";

interface DeferralOptions {
  /** All instances leave. */
  readonly isDestroy?: boolean;
  /** The next round needs such a change of an instance that stays. */
  readonly isNeeded?: (change: ResourceInstanceChange) => boolean;
}

/**
 * Keep the order of a Stack's components across rounds. An instance that stays waits for the deferred changes of its
 * upstream components, and one that leaves for those of its dependents. Both wait while the component's keys are unknown.
 */
export function deferStackComponents(run: PlanRun, { isDestroy = false, isNeeded }: DeferralOptions = {}): void {
  const { results, modules, context } = run;
  if (!isStack(context.config)) return;
  const configured = configuredOrder(context.config);
  let seen: number;
  do {
    seen = results.deferred.length;
    const deferred = results.deferred.map(({ change }) => change);
    const unfinished = componentsOf(deferred.filter((change) => !isRemoved(change, run)));
    const orders = seen === 0 ? [] : [storedOrder(results.previousRun.snapshot()), configured];
    const inUse = new Set(
      [...componentsOf(deferred)].flatMap((name) => orders.flatMap((order) => [...(order.get(name) ?? [])])),
    );
    results.deferChanges((change) => {
      const name = stackComponentOf(change.address);
      if (change.change.action === "no-op") return false;
      if (isDestroy) return inUse.has(name);
      if (modules.root.call(name)?.repetition.kind === "unknown") return true;
      if (isRemoved(change, run)) return inUse.has(name);
      return configured.get(name)?.isDisjointFrom(unfinished) === false && isNeeded?.(change) !== true;
    });
  } while (results.deferred.length > seen);
}

/** In a Stack, only the components that have a deferred change already can get more by the dependencies of single objects. */
export function mayJoinDeferred(run: PlanRun): (change: ResourceInstanceChange) => boolean {
  if (!isStack(run.context.config)) return () => true;
  const partOf = (change: ResourceInstanceChange) => `${stackComponentOf(change.address)} ${isRemoved(change, run)}`;
  const unfinished = new Set(run.results.deferred.map(({ change }) => partOf(change)));
  return (change) => unfinished.has(partOf(change));
}

function isRemoved({ address }: ResourceInstanceChange, { results }: PlanRun): boolean {
  return results.removedInstances.has(stackInstanceOf(address));
}

function componentsOf(changes: readonly ResourceInstanceChange[]): ReadonlySet<string> {
  return new Set(changes.map(({ address }) => stackComponentOf(address)));
}
