// If many alike components are renamed and none has an evident member, each could have had any of the old keys. Scoring
// all those pairs would take quadratic time, so they are left to the user.
import type { Orphan, Vacancy } from "./candidates.js";
import type { PossibleKeys } from "./former-keys.js";

/** A component that the state does not know under its key. */
export interface NewComponent extends PossibleKeys {
  readonly key: string;
  readonly members: readonly string[];
  readonly vacancies: readonly Vacancy[];
}

/** The old and new keys of components that are too many to compare. */
export interface Crowd {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

/** Up to this many pairs of an old and a new key in one module, all are scored. */
const mostPairs = 10_000;
/** Beyond that, a component is still scored if no member has more old keys than this. */
const mostKeys = 16;

/** The components that have too many old keys to score. */
export function crowdedComponents(components: readonly NewComponent[]): ReadonlySet<NewComponent> {
  const keyCount = ({ others }: NewComponent): number => others.reduce((most, { length }) => Math.max(most, length), 0);
  const pairs = components.reduce((sum, each) => sum + keyCount(each), 0);
  return new Set(pairs <= mostPairs ? [] : components.filter((each) => keyCount(each) > mostKeys));
}

/** What remains of the `crowded` components and their old keys once other renames have `taken` their objects. */
export function crowdOf(
  crowded: readonly NewComponent[],
  orphansByKey: ReadonlyMap<string, readonly Orphan[]>,
  taken: ReadonlySet<Vacancy | Orphan>,
): Crowd & { readonly ends: readonly (Vacancy | Orphan)[] } {
  const isFree = (end: Vacancy | Orphan): boolean => !taken.has(end);
  const orphansOf = (key: string): readonly Orphan[] => orphansByKey.get(key) ?? [];
  const open = crowded.filter(({ vacancies }) => vacancies.some(isFree));
  const lists = new Set(open.flatMap(({ others }) => others));
  const from = [...new Set([...lists].flat())].filter((key) => orphansOf(key).some(isFree));
  if (from.length === 0) return { from, to: [], ends: [] };
  const ends = [...open.flatMap(({ vacancies }) => vacancies), ...from.flatMap(orphansOf)];
  return { from, to: open.map(({ key }) => key), ends };
}
