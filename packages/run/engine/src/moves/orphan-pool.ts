import { addToGroup } from "@landform/diagnostics";
import { isUnknownAt, type Leaves } from "@landform/plan";
import type { Orphan } from "./candidates.js";

/** Orphans that differ from a planned object in the same number of leaves. */
export interface Tier {
  readonly orphans: ReadonlySet<Orphan>;
  readonly distance: number;
}

/** A leaf that more orphans share says little about which one is meant. */
const maxSharing = 32;

/** The orphans of one resource type and provider configuration, searchable by likeness without comparing every pair. */
export class OrphanPool {
  readonly #orphans: readonly Orphan[];
  readonly #byLeaf = new Map<string, Orphan[]>();
  readonly #rankings = new Map<string, readonly Tier[]>();

  constructor(orphans: readonly Orphan[]) {
    this.#orphans = orphans;
    for (const orphan of orphans) for (const id of orphan.leaves.known.keys()) addToGroup(this.#byLeaf, id, orphan);
  }

  /** The nearest first. In a large pool, only those that share a rare leaf with `planned`, if there are any. */
  tiers(planned: Leaves): readonly Tier[] {
    const found = [...planned.known.keys()].filter((id) => this.#byLeaf.has(id));
    const foreign = planned.known.size - found.length;
    const key = JSON.stringify([found, planned.unknown]);
    const ranking = this.#rankings.get(key) ?? this.#rank(found, planned);
    this.#rankings.set(key, ranking);
    return ranking.map(({ orphans, distance }) => ({ orphans, distance: distance + foreign }));
  }

  #rank(ids: readonly string[], planned: Leaves): readonly Tier[] {
    const rare = ids.map((id) => this.#byLeaf.get(id) ?? []).filter(({ length }) => length <= maxSharing);
    const candidates = this.#orphans.length > maxSharing && rare.length > 0 ? new Set(rare.flat()) : this.#orphans;
    const distanceOf = ({ leaves: { known } }: Orphan): number => {
      const compared = [...known.values()].filter(({ path }) => !isUnknownAt(planned, path)).length;
      return compared + ids.length - 2 * ids.filter((id) => known.has(id)).length;
    };
    return [...Map.groupBy(candidates, distanceOf)]
      .map(([distance, orphans]) => ({ distance, orphans: new Set(orphans) }))
      .sort((a, b) => a.distance - b.distance);
  }
}
