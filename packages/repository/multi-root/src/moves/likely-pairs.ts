import { formatAbsResourceInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";
import { leavesOf, type ResourceInstanceChange } from "@landform/plan";
import type { ObjectMove, RootAddress } from "../root-move.js";

/** An object that a root's plan destroys or creates. */
export interface PlannedObject extends RootAddress {
  readonly planned: ResourceInstanceChange;
}

interface Candidate extends PlannedObject {
  readonly type: string;
  /** The object's known values, each as a key that combines its path and its value. */
  readonly values: ReadonlySet<string>;
}

interface Pair {
  readonly from: Candidate;
  readonly to: Candidate;
  readonly score: number;
}

interface GuessedMoves {
  readonly likely: readonly ObjectMove[];
  /** Each of these fits, but an object may be in several. */
  readonly possible: readonly ObjectMove[];
}

/** Whether a value is a tag or label. These may differ between roots, because providers add default tags. */
const isTag = (value: string): boolean => /^(?:tags|tags_all|(?:\w+_)?labels)\0/.test(value);
const isText = (value: string): boolean => /\0string ./s.test(value);

/** Matches the paths of attributes that identify an object, such as `name`, `bucket` or `db_identifier`. */
const identifying = /(?:^|[\0_])(?:name|id|identifier|bucket|name_prefix)\0$/;
const naming = /(?:^|[\0_])(?:name|identifier|bucket)\0$/;

/**
 * Whether a stored and a planned object at the same address are probably the same. No name or ID may differ. Beyond
 * that they must share a name, or be equal, or differ in just one value while sharing a string.
 */
export function isSameObject(stored: Value, planned: Value): boolean {
  const old = leavesOf(stored).known;
  const leaves = [...leavesOf(planned).known].filter(([value]) => !isTag(value));
  const differing = leaves.flatMap(([value, leaf]) => (old.has(value) ? [] : leaf));
  const sharedTexts = leaves.flatMap(([value, leaf]) => (old.has(value) && isText(value) ? leaf : []));
  const storedPaths = new Set([...old.values()].flatMap(({ path, text }) => (text === "" ? [] : path)));
  if (differing.some(({ path }) => identifying.test(path) && storedPaths.has(path))) return false;
  const mostDiffering = sharedTexts.length > 0 ? 1 : 0;
  return differing.length <= mostDiffering || sharedTexts.some(({ path }) => naming.test(path));
}

/**
 * Pair the objects destroyed in one root with similar objects created in another. A pair matches in all known values
 * and shares a name or string, or has the same address and passes `isSameObject`. An ambiguous pair is only possible.
 */
export function guessMovedObjects(deleted: readonly PlannedObject[], created: readonly PlannedObject[]): GuessedMoves {
  const types = new Set(created.map(({ address }) => address.resource.type));
  const olds = deleted
    .filter(({ address }) => types.has(address.resource.type))
    .map((each) => toCandidate(each, "before"));
  const byType = Map.groupBy(olds, ({ type }) => type);
  const byAddress = Map.groupBy(olds, ({ address }) => formatAbsResourceInstance(address));
  const byValue = new Map<string, Candidate[]>();
  for (const old of olds) for (const value of old.values) addToGroup(byValue, `${old.type} ${value}`, old);
  const pairs = created
    .filter(({ address }) => byType.has(address.resource.type))
    .flatMap((each) => {
      const to = toCandidate(each, "after");
      const required = [...to.values].filter((value) => !isTag(value));
      const [fewest = byType.get(to.type) ?? []] = required
        .map((value) => byValue.get(`${to.type} ${value}`) ?? [])
        .sort((a, b) => a.length - b.length);
      const hasText = required.some(isText);
      const alike = fewest.filter(
        (from) => (hasText || hasSameName(from, to)) && required.every((value) => from.values.has(value)),
      );
      const atSameAddress = (byAddress.get(formatAbsResourceInstance(to.address)) ?? []).filter((from) =>
        isSameObject(from.planned.change.before, to.planned.change.after),
      );
      return [...new Set([...alike, ...atSameAddress])]
        .filter(
          (from) =>
            environmentNameOf(from) === environmentNameOf(to) || !environmentNameOf(from) || !environmentNameOf(to),
        )
        .map((from): Pair => ({ from, to, score: pairScore(from, to) }));
    });
  const forOld = bestPairs(pairs, "from");
  const forNew = bestPairs(pairs, "to");
  const possible = pairs.filter(({ from, to }) => from.root !== to.root);
  return { likely: possible.filter((pair) => forOld.has(pair) && forNew.has(pair)), possible };
}

function toCandidate(object: PlannedObject, side: "before" | "after"): Candidate {
  const values = new Set(leavesOf(object.planned.change[side]).known.keys());
  return { ...object, type: object.address.resource.type, values };
}

function hasSameName({ address: a }: RootAddress, { address: b }: RootAddress): boolean {
  return a.resource.name === b.resource.name && a.key === b.key;
}

function environmentNameOf({ root }: RootAddress): string | undefined {
  return /@([^/]+)$/.exec(root)?.[1];
}

/** Score a pair by these signs, strongest first: same address, same name, same arguments, same tags, nearby roots. */
function pairScore(from: Candidate, to: Candidate): number {
  const a = from.root.split("/");
  const b = to.root.split("/");
  const differing = a.findIndex((step, index) => step !== b[index]);
  const signs = [
    formatAbsResourceInstance(from.address) === formatAbsResourceInstance(to.address),
    hasSameName(from, to),
    [...to.values].every((value) => isTag(value) || from.values.has(value)),
    to.values.isSubsetOf(from.values),
  ];
  return signs.reduce((sum, sign) => sum * 2 + Number(sign), 0) * 1000 + (differing < 0 ? a.length : differing);
}

/** The best-scoring pair for each object on one side. An object whose best pairs tie gets none. */
function bestPairs(pairs: readonly Pair[], side: "from" | "to"): ReadonlySet<Pair> {
  return new Set(
    [...Map.groupBy(pairs, (pair) => pair[side]).values()].flatMap((group) => {
      const [first, second] = group.toSorted((a, b) => b.score - a.score);
      return first === undefined || first.score === second?.score ? [] : first;
    }),
  );
}
