import { childModuleInstance } from "@landform/addrs";
import type { Origin } from "@landform/plan";
import type { PlacedReference } from "../relevance/reference-sources.js";
import type { Explaining } from "./explaining.js";
import { findOrigins, originName } from "./find-origins.js";

/** The changes that a data source waits for: through its arguments, its `depends_on` and that of the enclosing modules. */
export function pendingDependencies(explaining: Explaining): readonly Origin[] {
  const { change, place, sources } = explaining;
  if (place === undefined) return [];
  const explicit = [place, ...sources.callsAround(place)].flatMap(dependsOn);
  const seen = new Set<string>();
  const trace = (placed: PlacedReference) =>
    findOrigins([placed], explaining, seen).map((origin) => ({ range: placed.reference.range, ...origin }));
  const pending = [
    ...explicit.flatMap((placed) => wholeModule(placed, explaining) ?? trace(placed)),
    ...sources.ofResource(place, change.address.resource).flatMap(trace),
  ].filter(leadsToChange);
  // Otherwise the change is further upstream of one of these.
  return pending.length > 0 ? pending : explicit.map(mention);
}

export function leadsToChange({ changes, from }: Origin): boolean {
  return changes.length > 0 || from.some(leadsToChange);
}

function dependsOn(place: PlacedReference["place"]): readonly PlacedReference[] {
  return (place.call ?? place.block)?.dependsOn.map((reference) => ({ place, reference })) ?? [];
}

/** To depend on a module is to depend on all its resources, not just its outputs. */
function wholeModule(placed: PlacedReference, { changes }: Explaining): readonly Origin[] | undefined {
  const { subject } = placed.reference;
  if (subject.kind !== "moduleCall" && subject.kind !== "moduleCallInstance") return undefined;
  const inside = changes.inModule(childModuleInstance(placed.place.module, subject.name, undefined));
  return [{ ...mention(placed), changes: inside.filter(({ change }) => change.action !== "no-op") }];
}

function mention({ place, reference }: PlacedReference): Origin {
  return { name: originName(place, reference.subject), range: reference.range, changes: [], from: [] };
}
