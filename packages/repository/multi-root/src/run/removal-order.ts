import { topologicalOrder } from "@landform/dag";
import { graphOf } from "../link/link-roots.js";
import type { Root } from "../root.js";
import type { RootPlan } from "../roots-plan.js";
import { isEndingPlan } from "./ending-deployments.js";

/**
 * Reorder the plans so that a removed root is destroyed after its former dependents, and before its former dependencies
 * unless that would make a cycle. An ending deployment is destroyed before its dependencies too.
 */
export function withRemovalOrder(plans: readonly RootPlan[], roots: ReadonlyMap<string, Root>): readonly RootPlan[] {
  const removed = plans.flatMap((plan) => {
    const { name, dependsOn } = plan;
    const root = roots.get(name);
    if (root?.former) return { name, ...root.former, isReversed: false };
    return isEndingPlan(plan, root) ? { name, users: [], uses: dependsOn, isReversed: true } : [];
  });
  if (removed.length === 0) return plans;
  const edges = new Map(plans.map(({ name, dependsOn }) => [name, new Set(dependsOn)]));
  for (const { name, isReversed } of removed) if (isReversed) edges.get(name)?.clear();
  const connect = (later: string, earlier: string): void => {
    const above = new Set([earlier]);
    for (const each of above) for (const next of edges.get(each) ?? []) above.add(next);
    if (edges.has(earlier) && !above.has(later)) edges.get(later)?.add(earlier);
  };
  for (const { name, users } of removed) for (const user of users) connect(name, user);
  for (const { name, uses } of removed) for (const used of uses) connect(used, name);
  const dependenciesOf = (name: string): readonly string[] => [...(edges.get(name) ?? [])];
  return topologicalOrder(graphOf([...edges.keys()], dependenciesOf)).flatMap((index) => {
    const plan = plans[index];
    return plan ? { ...plan, dependsOn: dependenciesOf(plan.name) } : [];
  });
}
