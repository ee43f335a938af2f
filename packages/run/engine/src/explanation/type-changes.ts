import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { leavesOf, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { typePairs } from "../providers/type-pairs.js";

/** An object that a plan destroys, and the creation under its type's successor that seems to stand for it. */
export interface TypeChange {
  readonly from: ResourceInstanceChange;
  readonly to: ResourceInstanceChange;
  /** What imports it as the new type. It is empty if the object has none, and may be secret. */
  readonly id: string;
}

/** Objects that have changed their names too are compared each with each, up to this many pairs of one type. */
const mostComparisons = 10_000;

/** Pair by address, or else by arguments. No provider is asked, so only a plan with the imports is a proof. */
export function typeChangesIn({ changes }: Plan): readonly TypeChange[] {
  const current = changes.filter(({ address, deposedKey }) => address.resource.mode === "managed" && !deposedKey);
  const groups = Map.groupBy(current, ({ address, change }) => `${change.action} ${address.resource.type}`);
  return typePairs.flatMap(({ oldType, newType, idAttribute, when = {} }) => {
    const created = groups.get(`create ${newType}`);
    if (created === undefined) return [];
    const deleted = (groups.get(`delete ${oldType}`) ?? []).filter((each) =>
      Object.entries(when).every(([name, text]) => storedText(each, name) === text),
    );
    return pairUp(deleted, created).map(([from, to]) => ({ from, to, id: storedText(from, idAttribute) }));
  });
}

type Changes = readonly ResourceInstanceChange[];
type Pair = readonly [from: ResourceInstanceChange, to: ResourceInstanceChange];

function pairUp(deleted: Changes, created: Changes): readonly Pair[] {
  const byPlace = new Map(created.map((each) => [placeOf(each), each]));
  const inPlace = deleted.flatMap((from): Pair[] => {
    const to = byPlace.get(placeOf(from));
    return to ? [[from, to]] : [];
  });
  const taken = new Set(inPlace.flat());
  const isFree = (each: ResourceInstanceChange): boolean => !taken.has(each);
  return [...inPlace, ...pairByArguments(deleted.filter(isFree), created.filter(isFree))];
}

function pairByArguments(deleted: Changes, created: Changes): readonly Pair[] {
  if (deleted.length * created.length > mostComparisons) return [];
  const wanted = created.map((to) => ({ to, ids: [...leavesOf(to.change.after).known.keys()] }));
  const fitting = deleted.flatMap((from) => {
    const { known } = leavesOf(from.change.before);
    const fits = wanted.filter(
      ({ to, ids }) => providerOf(to) === providerOf(from) && ids.every((id) => known.has(id)),
    );
    return fits.map(({ to }): Pair => [from, to]);
  });
  const uses = Map.groupBy(fitting.flat(), (end) => end);
  return fitting.filter((pair) => pair.every((end) => uses.get(end)?.length === 1));
}

/** The address without its type. Another provider configuration may mean another cluster or account. */
function placeOf(planned: ResourceInstanceChange): string {
  const { address } = planned;
  return providerOf(planned) + formatAbsResourceInstance({ ...address, resource: { ...address.resource, type: "" } });
}

function providerOf({ provider }: ResourceInstanceChange): string {
  return formatAbsProviderConfig(provider);
}

function storedText({ change }: ResourceInstanceChange, attribute: string): string {
  const leaves = leavesOf(change.before).known.values();
  return leaves.find(({ path }) => path === `${attribute}\0`)?.text ?? "";
}
