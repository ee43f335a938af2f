import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResource,
  formatConfigResource,
  formatModuleInstance,
  formatResource,
} from "@landform/addrs";
import { fitsInTie, type Orphan, type Tie, type Vacancy } from "./candidates.js";

export type Pair = readonly [Vacancy, Orphan];

/** A reason to prefer a pair: both sides get the same label, and no other member of their tie does. */
interface TieBreaker {
  readonly ofOrphan: (orphan: Orphan) => string | undefined;
  readonly ofVacancy: (vacancy: Vacancy) => string | undefined;
  readonly appliesTo?: (tie: Tie) => boolean;
}

type Label = (address: AbsResourceInstance) => string;

/** `[0]` and `["0"]` count as one key. */
const keysOf: Label = ({ module, key }) =>
  JSON.stringify([...module.map((step) => step.key), key].flatMap((each) => (each === undefined ? [] : String(each))));
const nameAndKeysOf: Label = (address) => formatResource(address.resource) + keysOf(address);
const ownKeyOf: Label = (address) => keysOf({ ...address, module: [] });
const localNameOf: Label = (address) => nameAndKeysOf({ ...address, module: [] });
const moduleOf: Label = ({ module }) => formatModuleInstance(module);
export const blockOf: Label = (address) => formatConfigResource(configResourceOf(address));

/** The parts of an address that a move tends to keep, for a first guess. */
export const keptParts: readonly Label[] = [nameAndKeysOf, keysOf];

/**
 * The pairs that the strongest reason settles. `settled` are the pairs found so far, and `proven` has, by the name of a
 * vacancy, the orphan that its dependents refer to.
 */
export function breakTies(
  ties: readonly Tie[],
  settled: readonly Pair[],
  proven: ReadonlyMap<string, Orphan>,
): readonly Pair[] {
  const breakers: readonly TieBreaker[] = [
    { ofOrphan: ({ name }) => name, ofVacancy: ({ name }) => proven.get(name)?.name },
    following(settled, formatAbsResource, ownKeyOf),
    following(settled, moduleOf, localNameOf),
    keeping(nameAndKeysOf),
    keeping(localNameOf),
    { ...keeping(keysOf), appliesTo: ({ orphans, vacancies }) => isOneBlock(orphans) && isOneBlock(vacancies) },
  ];
  for (const breaker of breakers) {
    const pairs = ties.flatMap((tie) => (breaker.appliesTo?.(tie) === false ? [] : pairsBy(breaker, tie)));
    if (pairs.length > 0) return pairs;
  }
  return [];
}

function keeping(label: Label): TieBreaker {
  return { ofOrphan: ({ address }) => label(address), ofVacancy: ({ address }) => label(address) };
}

/** An object goes where all the others of its block or module have gone, and keeps its place there. */
function following(settled: readonly Pair[], containerOf: Label, placeOf: Label): TieBreaker {
  const destinations = new Map<string, string | undefined>();
  for (const [vacancy, orphan] of settled) {
    const [from, to] = [containerOf(orphan.address), containerOf(vacancy.address)];
    destinations.set(from, !destinations.has(from) || destinations.get(from) === to ? to : undefined);
  }
  return {
    ofOrphan({ address }) {
      const container = destinations.get(containerOf(address));
      return container === undefined ? undefined : `${container} ${placeOf(address)}`;
    },
    ofVacancy: ({ address }) => `${containerOf(address)} ${placeOf(address)}`,
  };
}

function isOneBlock(members: readonly (Orphan | Vacancy)[]): boolean {
  return new Set(members.map(({ address }) => blockOf(address))).size === 1;
}

function pairsBy({ ofOrphan, ofVacancy }: TieBreaker, tie: Tie): readonly Pair[] {
  const orphans = Map.groupBy(tie.orphans, ofOrphan);
  return [...Map.groupBy(tie.vacancies, ofVacancy)].flatMap(([label, vacancies]): readonly Pair[] => {
    const [vacancy, orphan] = [theOnly(vacancies), theOnly(orphans.get(label) ?? [])];
    return label !== undefined && vacancy && orphan && fitsInTie(tie, vacancy, orphan) ? [[vacancy, orphan]] : [];
  });
}

export function theOnly<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined;
}
