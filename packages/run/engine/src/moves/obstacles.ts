import { formatResource } from "@landform/addrs";
import { differingLeaves, isReplace, leavesOf, type ResourceInstanceChange } from "@landform/plan";
import type { Obstacle, Orphan, Vacancy } from "./candidates.js";

/** Why a change that moves an object does not keep it. Undefined if it is no replacement. */
export function obstacleIn(planned: ResourceInstanceChange): Obstacle | undefined {
  const { previousAddress: from, address: to, change, reason, requiredReplace } = planned;
  if (!isReplace(change.action)) return undefined;
  if (reason === "replace_because_tainted") return { from, to, causes: ["it is tainted"], isUnknown: false };
  if (reason === "replace_by_triggers") return { from, to, causes: ["replace_triggered_by"], isUnknown: false };
  // Later steps of a path can be keys of a sensitive map.
  const forcing = [
    ...new Set(requiredReplace.flatMap(([step]) => (step?.kind === "attribute" ? step.name : []))),
  ].sort();
  const differing = differingLeaves(leavesOf(change.after), leavesOf(change.before));
  const known = forcing.filter((name) => differing.some(({ path }) => path.startsWith(`${name}\0`)));
  return { from, to, causes: known.length > 0 ? known : forcing, isUnknown: known.length === 0 };
}

/** For each vacancy, why the likeliest of the orphans cannot move there. No orphan is named twice. */
export function obstaclesBetween(vacancies: readonly Vacancy[], orphans: readonly Orphan[]): readonly Obstacle[] {
  const open = new Set<Vacancy | Orphan>([...vacancies, ...orphans]);
  const found: Obstacle[] = [];
  for (const needsSameName of [true, false]) {
    for (const vacancy of vacancies) {
      for (const [orphan, obstacle] of vacancy.obstacles) {
        const hasSameName = formatResource(orphan.address.resource) === formatResource(vacancy.address.resource);
        if (!open.has(vacancy) || !open.has(orphan) || (needsSameName && !hasSameName)) continue;
        found.push(obstacle);
        open.delete(vacancy);
        open.delete(orphan);
      }
    }
  }
  return found;
}
