import type { Origin } from "@landform/plan";

const weights = { none: 0, moduleDefault: 1, default: 2, other: 3, input: 4 };

/**
 * `origins` without those that are unlikely to have changed. A null or an absent key is kept only if there is nothing
 * else. A default is left out if the value also comes from an input or another change, and the default of a called
 * module also if it comes from any other source.
 */
export function likelyOrigins(origins: readonly Origin[]): readonly Origin[] {
  const most = heaviest(origins);
  return pruned(origins, most > weights.default ? most - 1 : most);
}

function weightOf({ role, changes, changedOutside, isRival }: Origin): number {
  return changes.length > 0 || changedOutside || isRival ? weights.input : weights[role ?? "other"];
}

function heaviest(origins: readonly Origin[]): number {
  return origins.reduce((most, origin) => Math.max(most, weightOf(origin), heaviest(origin.from)), 0);
}

function pruned(origins: readonly Origin[], least: number): readonly Origin[] {
  return origins.flatMap((origin) => {
    const from = pruned(origin.from, least);
    return from.length > 0 || weightOf(origin) >= least ? { ...origin, from } : [];
  });
}
