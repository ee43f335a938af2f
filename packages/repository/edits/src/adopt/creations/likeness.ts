import type { Leaves } from "@landform/plan";

/** The values of an object, for comparing it with many others. */
export interface ValueProfile {
  /** Each leaf's path and value. */
  readonly leaves: ReadonlySet<string>;
  /**
   * The strings to compare, in lower case, by path. It omits paths with several values, and JSON documents, which
   * providers rewrite.
   */
  readonly texts: ReadonlyMap<string, string>;
}

export function valueProfileOf({ known }: Leaves): ValueProfile {
  const texts = new Map<string, string>();
  for (const [path, [only, ...others]] of Map.groupBy([...known], ([, leaf]) => leaf.path)) {
    if (only === undefined || others.length > 0) continue;
    const [id, { text }] = only;
    if (id.startsWith(`${path}string `) && !/^\s*[[{]/.test(text)) texts.set(path, text.toLowerCase());
  }
  return { leaves: new Set(known.keys()), texts };
}

export interface Likeness {
  /**
   * "match": some planned string agrees and none differs. "other": at least as many differ as agree. "possible" is in
   * between.
   */
  readonly kind: "match" | "possible" | "other";
  /** How many planned values the object has. */
  readonly score: number;
  readonly isContradicted: boolean;
}

/**
 * Compare a planned object with an existing one. The attributes in `scope`, such as a region, are the same for many
 * objects, so they can rule one out but never make it a match.
 */
export function compareProfiles(planned: ValueProfile, object: ValueProfile, scope: ReadonlySet<string>): Likeness {
  // Providers repeat values, as in `tags` and `tags_all`, so each text counts once.
  const agreeing = new Set<string>();
  const contradicting = new Set<string>();
  for (const [path, text] of planned.texts) {
    const own = object.texts.get(path);
    if (own === undefined || text === "") continue;
    if (!scope.has(path.slice(0, path.indexOf("\0")))) (own === text ? agreeing : contradicting).add(text);
    else if (own !== text) return other;
  }
  const isContradicted = contradicting.size > 0;
  if (isContradicted && contradicting.size >= agreeing.size) return other;
  const score = planned.leaves.intersection(object.leaves).size;
  return { kind: isContradicted || agreeing.size === 0 ? "possible" : "match", score, isContradicted };
}

const other: Likeness = { kind: "other", score: 0, isContradicted: true };
