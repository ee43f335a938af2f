import {
  asList,
  asMap,
  attributeStep,
  indexStep,
  isWhollyKnown,
  type Path,
  type PathStep,
  rawEquals,
  setValue,
  unknownValue,
  type Value,
  withMarks,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { formatIgnoredPath, type IgnoredPath, ruleMatches } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { ignoreChanges, keepPrior, updateAt } from "./ignore-changes.js";
import type { ConfiguredInstance } from "./resource-block.js";
import { valueAt } from "./value-at.js";

/** `ignoreChanges` with the block's own setting and those of the lifecycle rules that match the instance. */
export function withoutIgnoredChanges(
  { block, address, config: { lifecycle } }: ConfiguredInstance,
  prior: Value,
  config: Value,
  schema: BlockSchema | undefined,
): Value {
  const added = block.rules.filter((rule) => ruleMatches(rule, address)).map((rule) => rule.ignoreChanges);
  if (lifecycle.ignoreChanges === "all" || added.includes("all")) return ignoreChanges("all", prior, config, schema);
  const own = ignoreChanges(lifecycle.ignoreChanges, prior, config, schema);
  if (added.length === 0 || prior.kind === "null" || config.kind === "null") return own;
  return keepPaths(
    added.filter((paths) => paths !== "all").flat(),
    prior,
    own,
    schema === undefined ? "planned" : "configured",
  );
}

/** Where an object is from. An unknown in a configured one is an argument; in a planned one, the provider may compute it. */
type ValueKind = "configured" | "planned";

/** `config` with the values of `prior` at `paths`. A path that either lacks is passed over. */
function keepPaths(paths: readonly IgnoredPath[], prior: Value, config: Value, valueKind: ValueKind): Value {
  const splatAt = (path: IgnoredPath) => path.findIndex(({ kind }) => kind === "splat");
  const trimmed = paths.map((path) => path.slice(0, path.findLastIndex(({ kind }) => kind !== "splat") + 1));
  let result = config;
  // The paths into one collection are taken together, because they decide which elements of a set belong together.
  const splats = trimmed.filter((path) => splatAt(path) >= 0);
  for (const group of Map.groupBy(splats, (path) => formatIgnoredPath(path.slice(0, splatAt(path)))).values()) {
    const [first = []] = group;
    const place = resolve(first.slice(0, splatAt(first)), result);
    const before = valueAt(prior, place);
    const rests = group.map((path) => path.slice(splatAt(path) + 1));
    if (before !== undefined) result = updateAt(result, place, (now) => keepInElements(rests, before, now, valueKind));
  }
  for (const path of trimmed) if (splatAt(path) < 0) result = keepPrior(resolve(path, result), prior, result, result);
  return result;
}

/** In a rule, as in an expression, `tags.Name` also names the element of a map. */
function resolve(steps: IgnoredPath, value: Value): Path {
  const path: PathStep[] = [];
  for (const step of steps) {
    if (step.kind === "index") path.push(indexStep(step.key));
    if (step.kind !== "attribute") continue;
    path.push(valueAt(value, path)?.type.kind === "map" ? indexStep(step.name) : attributeStep(step.name));
  }
  return path;
}

function keepInElements(paths: readonly IgnoredPath[], prior: Value, config: Value, valueKind: ValueKind): Value {
  if (prior.kind !== "known" || config.kind !== "known") return config;
  const { type } = config;
  const { value, marks } = withoutMarks(config);
  if (type.kind === "set") {
    if (prior.type.kind !== "set") return config;
    const elements = keepInSet(paths, asList(withoutMarks(prior).value), asList(value), valueKind);
    return withMarks(withMarks(setValue(type.element, elements), marks), prior.marks);
  }
  const isSequence = type.kind === "list" || type.kind === "tuple";
  const hasKeys = type.kind === "map" || type.kind === "object";
  const keys = isSequence ? asList(value).keys() : hasKeys ? asMap(value).keys() : [];
  const each = [...keys].flatMap((key) =>
    paths.map(
      (path): IgnoredPath => [
        typeof key === "string" ? { kind: "attribute", name: key } : { kind: "index", key },
        ...path,
      ],
    ),
  );
  return keepPaths(each, prior, config, valueKind);
}

/**
 * The elements of a set have no identity, so each configured one is paired with a prior one that has its other arguments.
 * One that finds none is new, and stays as configured, unless it is the only element before and after. One with an
 * unknown argument may find its partner during the apply, so its ignored values are unknown too.
 */
function keepInSet(
  paths: readonly IgnoredPath[],
  prior: readonly Value[],
  config: readonly Value[],
  valueKind: ValueKind,
): readonly Value[] {
  const [only] = prior;
  if (only !== undefined && prior.length === 1 && config.length === 1)
    return config.map((element) => keepPaths(paths, only, element, valueKind));
  const free = new Set(prior);
  const paired = new Map<Value, Value>();
  // An element that sets few arguments could take the only partner of one that sets many.
  const ordered = config.toSorted((a, b) => argumentCount(b) - argumentCount(a));
  const pair = (fits: (element: Value, before: Value) => boolean): void => {
    for (const element of ordered) {
      const partner = paired.has(element) ? undefined : [...free].find((before) => fits(element, before));
      if (partner === undefined) continue;
      free.delete(partner);
      paired.set(element, keepPaths(paths, partner, element, valueKind));
    }
  };
  pair((element, before) => isSatisfiedBy(element, before));
  pair((element, before) => isSatisfiedBy(keepPaths(paths, before, element, valueKind), before));
  const unpaired = (element: Value): Value => {
    if (valueKind === "planned" || isWhollyKnown(element)) return element;
    return [...free].reduce((result, before) => {
      const kept = keepPaths(paths, before, element, valueKind);
      return isSatisfiedBy(kept, before, true) ? eitherOf(result, kept) : result;
    }, element);
  };
  return config.map((element) => paired.get(element) ?? unpaired(element));
}

/** `a`, with unknown values where `b` differs. */
function eitherOf(a: Value, b: Value): Value {
  if (rawEquals(a, b)) return a;
  // What is known about `a`, such as its prefix, need not hold for `b`.
  if (a.kind === "unknown") return withMarks(unknownValue(a.type), a.marks);
  const steps = stepsInto(a);
  const others = stepsInto(b);
  if (steps.length === 0 || steps.length !== others.length || steps.some((step) => valueAt(b, [step]) === undefined))
    return unknownValue(a.type);
  return steps.reduce<Value>(
    (result, step) => updateAt(result, [step], (part) => eitherOf(part, valueAt(b, [step]) ?? part)),
    a,
  );
}

function stepsInto(value: Value): readonly PathStep[] {
  if (value.kind !== "known") return [];
  const { kind } = value.type;
  if (kind === "object") return Array.from(asMap(value).keys(), (name) => attributeStep(name));
  const keys = kind === "map" ? asMap(value).keys() : kind === "list" || kind === "tuple" ? asList(value).keys() : [];
  return [...keys].map((key) => indexStep(key));
}

/** A null argument fits any value, because the provider may have filled it in. */
function isSatisfiedBy(config: Value, prior: Value, unknownFits = false): boolean {
  const [wanted, found] = [withoutMarksDeep(config).value, withoutMarksDeep(prior).value];
  if (wanted.kind === "null" || rawEquals(wanted, found)) return true;
  if (wanted.kind === "unknown") return unknownFits;
  if (found.kind === "unknown") return false;
  const { kind } = wanted.type;
  // The elements of these may still turn out to be equal.
  if (unknownFits && kind !== "object" && !isWhollyKnown(wanted)) return true;
  if (kind === "object") {
    const others = found.kind === "known" && found.type.kind === "object" ? asMap(found) : undefined;
    return [...asMap(wanted)].every(([name, value]) => {
      const other = others?.get(name);
      return other !== undefined && isSatisfiedBy(value, other, unknownFits);
    });
  }
  if (kind !== "list" && kind !== "set") return false;
  const elements = asList(wanted);
  if (elements.length === 0) return true;
  const others = found.kind === "known" && found.type.kind === kind ? asList(found) : [];
  return (
    elements.length === others.length &&
    elements.every((element, index) =>
      (kind === "list" ? others.slice(index, index + 1) : others).some((other) => isSatisfiedBy(element, other)),
    )
  );
}

function argumentCount(element: Value): number {
  const isObject = element.kind === "known" && element.type.kind === "object";
  return isObject ? [...asMap(element).values()].filter(({ kind }) => kind !== "null").length : 0;
}
