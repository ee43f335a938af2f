import { groupBy } from "@landform/diagnostics";
import type { Leaves } from "@landform/plan";

/** The values of an object, for comparing it with many others. */
export interface Profile {
  /** Each leaf's path and value. */
  readonly leaves: ReadonlySet<string>;
  /** The strings that are alone at their path, in lower case. Providers rewrite JSON documents, so those are left out. */
  readonly texts: ReadonlyMap<string, string>;
}

export function profileOf({ known }: Leaves): Profile {
  const texts = new Map<string, string>();
  for (const [path, [only, ...others]] of groupBy([...known], ([, leaf]) => leaf.path)) {
    if (only === undefined || others.length > 0) continue;
    const [id, { text }] = only;
    if (id.startsWith(`${path}string `) && !/^\s*[[{]/.test(text)) texts.set(path, text.toLowerCase());
  }
  return { leaves: new Set(known.keys()), texts };
}

/**
 * How many planned values an object has, or 0 if it does not match. It matches if no string of the plan contradicts it and one
 * agrees. The attributes in `scope`, such as a region, are the same for all objects, and so are no evidence.
 */
export function likeness(planned: Profile, object: Profile, scope: ReadonlySet<string>): number {
  let hasEvidence = false;
  for (const [path, text] of planned.texts) {
    const own = object.texts.get(path);
    if (own === undefined || text === "") continue;
    if (own !== text) return 0;
    hasEvidence ||= !scope.has(path.slice(0, path.indexOf("\0")));
  }
  return hasEvidence ? [...planned.leaves].filter((leaf) => object.leaves.has(leaf)).length : 0;
}
