// What the views say about an update, and about any change that undoes an outside change.
import { formatCount, indexByPath, memoize } from "@landform/diagnostics";
import { allSteps, type CauseStep } from "../review/cause-step.js";
import { type ReviewItem, withoutKeys } from "../review/review-items.js";
import { partsOf } from "../smallest/sides.js";
import { type ChangedLeaf, leavesOfItem, phraseOf } from "./changed-leaves.js";
import { dataSources, firstSettings, isSettledByData, statesDoubt, withDoubt } from "./first-causes.js";
import { attributeOf, importance, mostImportantFirst } from "./importance.js";

/** What a change does to values that were changed outside, or what else it changes. */
export interface OutsideCause {
  /** "undoes an outside change" */
  readonly text: string;
  /** As of `leafPhrases`. Empty for an object that was deleted. */
  readonly leaves: readonly string[];
  /** Where the planned values are set. */
  readonly sources: readonly CauseStep[];
}

const outsideWords = { undone: "undoes an outside change", overwritten: "overwrites an outside change" } as const;

/** Empty unless the items undo or overwrite an outside change. */
export function outsideCauses(items: readonly ReviewItem[]): readonly OutsideCause[] {
  return (["undone", "overwritten"] as const).flatMap((fate) => {
    const isWanted = ({ outside }: CauseStep): boolean => outside === fate;
    if (!items.some((item) => item.causes().some(isWanted))) return [];
    if (items[0]?.kind === "create")
      return { text: `${outsideWords[fate]}: the object was deleted or replaced`, leaves: [], sources: [] };
    const causes = items.flatMap((item) => item.causes().filter(isWanted));
    const hasRivals = causes.every(({ steps }) => steps?.some(({ isAdvice }) => isAdvice));
    const text = hasRivals ? "undoes what another resource sets" : outsideWords[fate];
    return { text, leaves: leafPhrases(items, isWanted), sources: sourcesOf(items, isWanted) };
  });
}

/**
 * The values that change in `items` for the wanted causes, such as `replicas 5 → 2`, the most important first. Where the
 * items differ in a value, only its name is given. A change that only some items have says how many.
 */
export function leafPhrases(items: readonly ReviewItem[], isWanted: (cause: CauseStep) => boolean): readonly string[] {
  const perItem = items.flatMap((item) => {
    const causes = item.causes();
    const leaves = causes.every(isWanted) ? writtenLeaves(item) : leavesOf(causes.filter(isWanted), item);
    return [...Map.groupBy(leaves, ({ name }) => name).values()];
  });
  const merged = [...Map.groupBy(perItem, ([leaf]) => leaf?.name).values()].flatMap((owners) => {
    const [first = []] = owners;
    const isUniform = new Set(owners.map((leaves) => leaves.map(phraseOf).join())).size === 1;
    const share =
      owners.length < items.length ? ` (in ${formatCount(owners.length)} of ${formatCount(items.length)})` : "";
    const leaves = isUniform ? first.map(withUnknownValue) : first.slice(0, 1).map((leaf) => ({ ...leaf, change: "" }));
    return leaves.map((leaf) => ({ ...leaf, phrase: phraseOf(leaf) + share }));
  });
  return mostImportantFirst(merged).map(({ phrase }) => phrase);
}

/** A name alone would not say why its values are missing. */
function withUnknownValue(leaf: ChangedLeaf): ChangedLeaf {
  return leaf.change === "" ? { ...leaf, change: "(known after apply)" } : leaf;
}

/** The leaves that have a cause other than the provider's own computing. */
export const writtenLeaves = memoize((item: ReviewItem): readonly ChangedLeaf[] => leavesOf(item.causes(), item));

/** As `leafPhrases`, for the known values that force the replacement of `items`. */
export function replacingLeaves(items: readonly ReviewItem[]): readonly string[] {
  const [first = [], ...others] = items.map(forcingLeaves);
  const namesInOthers = others.map((leaves) => new Set(leaves.map(({ name }) => name)));
  const phrasesInOthers = others.map((leaves) => new Set(leaves.map(phraseOf)));
  const phrases = mostImportantFirst(first).flatMap((leaf) => {
    if (phrasesInOthers.every((each) => each.has(phraseOf(leaf)))) return phraseOf(leaf);
    return namesInOthers.every((each) => each.has(leaf.name)) ? leaf.name : [];
  });
  return [...new Set(phrases)];
}

function forcingLeaves(item: ReviewItem): readonly ChangedLeaf[] {
  const forcing = item.causes().filter(({ isDecisive, outside }) => isDecisive && outside === undefined);
  return leavesOf(forcing, item).filter(({ change }) => change !== "");
}

/** The leaves of an item with their positions, in one group for each path. */
const leafGroupsAt = memoize((item: ReviewItem) => {
  const groups = Map.groupBy(leavesOfItem(item).entries(), ([, { path }]) => pathKey(path));
  return indexByPath([...groups], ([key]) => key);
});

/** Each leaf once. All leaves of a shifted list have one path, which the cause of every element leads to. */
function leavesOf(causes: readonly CauseStep[], item: ReviewItem): readonly ChangedLeaf[] {
  const seen = new Set<string>();
  return causes.flatMap(({ attribute }) => {
    if (attribute === undefined) return [];
    const groups = leafGroupsAt(item)(pathKey(attribute));
    if (groups.length === 0) return unknownLeaf(attribute, item);
    const fresh = groups.filter(([key]) => !seen.has(key));
    for (const [key] of fresh) seen.add(key);
    const inOrder = fresh.flatMap(([, entries]) => entries).sort(([a], [b]) => a - b);
    return inOrder.map(([, leaf]) => leaf);
  });
}

/** For a cause that the diff has no leaf for. */
function unknownLeaf(attribute: string, item: ReviewItem): readonly ChangedLeaf[] {
  const isCopy = partsOf(item.shortDiff()).get(attributeOf(attribute))?.copyOf !== undefined;
  return isCopy ? [] : [{ path: attribute, name: attribute, change: "", rank: importance.unknown }];
}

/** Equal for `a.b` and `a["b"]`, because the diff of an attribute of any type cannot tell a map from an object. */
function pathKey(path: string): string {
  return `${path}.`.replace(/[.[\]"]+/g, "\0");
}

const mostSources = 3;

/** The places that set the new values of the wanted causes, each once. */
export function sourcesOf(items: readonly ReviewItem[], isWanted: (cause: CauseStep) => boolean): readonly CauseStep[] {
  const causes = items.flatMap((item) => item.causes());
  return firstPlaces(causes.filter((cause) => cause.attribute !== undefined && isWanted(cause)).flatMap(startOf));
}

/** The first few distinct `places`, and the number of the others. */
export function firstPlaces(places: readonly CauseStep[]): readonly CauseStep[] {
  const distinct = [...new Map(places.map((place) => [`${place.location} ${place.text}`, place])).values()];
  const all = distinct.length <= mostSources + 1 ? distinct : foldedByFile(distinct);
  if (all.length <= mostSources + 2) return all;
  return [...all.slice(0, mostSources), { text: `and ${formatCount(all.length - mostSources)} more places` }];
}

/** The variables of one file that may each be the cause share a line. */
function foldedByFile(places: readonly CauseStep[]): readonly CauseStep[] {
  const variableOf = (place: CauseStep): string | undefined =>
    place.isSetting && statesDoubt(place) ? /^sets (\S+)/.exec(place.text)?.[1] : undefined;
  const byFile = Map.groupBy(places, (place) => (variableOf(place) && place.location?.replace(/:\d+$/, "")) ?? place);
  return [...byFile].flatMap(([location, alike]) => {
    const names = [...new Set(alike.map(variableOf))];
    if (typeof location !== "string" || names.length === 1) return alike;
    return withDoubt({ location, text: `sets ${names.join(", ")}`, isSetting: true });
  });
}

/**
 * Follow the new value back for as long as exactly one origin accounts for it. If that does not end at the setting of a
 * variable, the last line is named with the settings and constants that it depends on, since any can have changed.
 */
function startOf(cause: CauseStep): readonly CauseStep[] {
  const inData = dataSources(cause);
  if (isSettledByData(cause)) return inData;
  let [step, start] = [cause, lineOf(cause)];
  for (let next = onlyOrigin(step); next !== undefined; next = onlyOrigin(step)) {
    step = next;
    start = lineOf(step) ?? start;
  }
  const settings = firstSettings(inData.length > 0 ? cause : step).filter((setting) => setting !== start);
  const places = start === undefined ? settings : [start, ...settings];
  const constants = inData.length === 0 ? constantsBehind(step) : [];
  if (constants.length > 0) return [...places, ...likeliestLines(constants)].map(withDoubt);
  if (inData.length === 0) return withDerivedValues(places, [cause]);
  return [...inData, ...places.filter(({ isData }) => !isData).map(withDoubt)];
}

const localName = /(?:^|\.)local\./;

/**
 * `places` with their doubts, and the local values that build on the settings among them, since those may have been edited
 * instead. If no such setting has the new value, it is in doubt, and modules' arguments and outputs count too.
 */
export function withDerivedValues(places: readonly CauseStep[], causes: readonly CauseStep[]): readonly CauseStep[] {
  const settings = new Set(places.filter(({ isSetting }) => isSetting));
  const locations = new Set(places.map(({ location }) => location));
  const doubted = new Set(places.filter(({ isUncertain }) => isUncertain));
  const lines: CauseStep[] = [];
  for (const origin of allSteps(causes).filter(({ isDerived }) => isDerived)) {
    const variables = allSteps(origin.steps).filter(({ steps }) => steps?.some((step) => settings.has(step)));
    const line = lineOf(origin);
    if (line === undefined || variables.length === 0 || locations.has(line.location)) continue;
    const isExplained = variables.some(({ hasNewValue }) => hasNewValue);
    if (!isExplained) for (const step of allSteps(variables)) doubted.add(step);
    if (!isExplained || localName.test(origin.text)) lines.push(withDoubt(line));
  }
  return [...places.map((place) => (doubted.has(place) ? withDoubt(place) : place)), ...lines];
}

/** The origins that end in the code: local values, arguments of modules, and data sources. None if a change explains `step`. */
export function constantsBehind({ steps }: CauseStep): readonly CauseStep[] {
  const all = allSteps(steps);
  if (all.some(({ address, root }) => address !== undefined || root !== undefined)) return [];
  return all.filter(({ text, steps: [line, other] = [] }) => {
    const endsAtLine = line?.location !== undefined && other === undefined;
    return endsAtLine && !line.isSetting && !text.startsWith("var.");
  });
}

/** The lines of those `origins` that have the new value. Failing that, all lines, unless they are too many to help. */
export function likeliestLines(origins: readonly CauseStep[]): readonly CauseStep[] {
  const withNewValue = origins.filter(({ hasNewValue }) => hasNewValue);
  const likeliest = withNewValue.length > 0 ? withNewValue : origins;
  const lines = likeliest.flatMap((origin) => lineOf(origin) ?? []);
  const distinct = [...new Map(lines.map((line) => [line.location, line])).values()];
  return withNewValue.length > 0 || distinct.length < mostSources ? distinct : [];
}

function onlyOrigin({ steps = [] }: CauseStep): CauseStep | undefined {
  const origins = steps.filter((step) => step.steps && allSteps([step]).some(({ hasNewValue }) => hasNewValue));
  return origins.length === 1 ? origins[0] : undefined;
}

/** The source line or setting of a cause or an origin. A line that cannot be quoted gets the name of what it sets. */
function lineOf({ text, attribute, steps: [first] = [] }: CauseStep): CauseStep | undefined {
  if (first?.isSetting) return first;
  if (first?.location === undefined) return undefined;
  return first.text === "" ? { ...first, text: withoutKeys(attribute ?? text) } : first;
}
