import {
  attributeStep,
  containsMark,
  deepMarksOf,
  hasMark,
  indexStep,
  isWhollyKnown,
  type Path,
  secretLabelsOf,
  type Value,
} from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { type AttributeCause, type Cause, type Change, givenSecret, isRefiled, isReplace } from "@landform/plan";
import { attributeAtPath, markSensitive } from "@landform/schema";
import { valueAt } from "../resource/value-at.js";
import { changedLeavesAt, isBlank, stepsOf } from "./changed-leaves.js";
import { differingPaths, indexOverlaps, outsideChangesAt } from "./differing-paths.js";
import type { Explaining } from "./explaining.js";
import { rivalsAt } from "./rival-blocks.js";
import { traceArgument, traceProviderSetting } from "./trace-argument.js";

/**
 * Why an object gets other values: the attributes that the resource or provider block sets, that somebody else changed, or
 * that the provider can't change, and arguments that get a default. What only follows from that is told as a whole, and
 * not at all when all of it is new.
 */
export function attributeCauses(explaining: Explaining): readonly Cause[] {
  const { change, requiredReplace } = explaining.change;
  const { schema } = explaining;
  // The keys of a sensitive map are secret too, and a saved plan need not have the marks of the schema.
  const paths = differingPaths(change.before, schema ? markSensitive(change.after, schema) : change.after);
  const differingAt = indexOverlaps(requiredReplace.length > 0 ? paths : [], (path) => path);
  const forcingAt = indexOverlaps(requiredReplace, (path) => path);
  const forcing = requiredReplace.filter((path) => differingAt(path).length === 0);
  const all = [...paths, ...forcing].map((path) => differenceAt(path, forcingAt(path).length > 0, explaining));
  const isNew = isReplace(change.action);
  const isReplacedAnyway =
    isNew &&
    (explaining.change.reason !== "replace_because_cannot_update" ||
      all.some((difference) => difference.cause.forcesReplacement && !onlyFollowsReplacement(difference)));
  const own = new Set(
    all.filter((each) => isOwnCause(each, explaining) && !(isReplacedAnyway && onlyFollowsReplacement(each))),
  );
  const found = all.flatMap((difference) => {
    const inherited = fromProvider(difference, own, explaining);
    return inherited ?? (own.has(difference) ? difference.cause : []);
  });
  // Something has to change in an update, even if it is only from an empty value to null.
  const direct = found.length > 0 || isNew ? found : all.flatMap(({ cause }) => (cause.isUnknown ? [] : cause));
  const urgency = (cause: AttributeCause): number => 2 * Number(cause.forcesReplacement) + Number(cause.changedOutside);
  const causes: Cause[] = direct.toSorted((a, b) => urgency(b) - urgency(a));
  const told = new Set(direct.map(({ path }) => path));
  const computed = all.filter(({ cause, isBlank }) => !told.has(cause.path) && !isBlank).map(({ cause }) => cause.path);
  if (computed.length > 0 && !isNew) causes.push({ kind: "computed", paths: computed });
  return causes.length === 0 && !isNew ? [{ kind: "sensitivity" }] : causes;
}

interface Difference {
  readonly cause: AttributeCause;
  /** The resource block gives it a value other than null. */
  readonly isSet: boolean;
  /** Null on one side, and an empty value on the other. */
  readonly isBlank: boolean;
  /** It only undoes how the read has filed the provider's default tags. */
  readonly isRefiled: boolean;
}

function differenceAt(path: Path, forcesReplacement: boolean, explaining: Explaining): Difference {
  const { change, schema, changes } = explaining;
  const attribute = schema && attributeAtPath(schema, path);
  const isReadOnly = attribute?.computed === true && attribute.optional !== true;
  const drifted = changes.outsideOf(change);
  const outside = drifted ? outsideChangesAt(drifted)(path).filter(({ fate }) => fate !== "kept") : [];
  const undoesOutside = outside.some(({ fate }) => fate === "undone");
  const argument = isReadOnly ? undefined : traceArgument(path, comparing(path, explaining, undoesOutside));
  const rivals = isReadOnly ? [] : rivalsAt(path, explaining);
  const cause: AttributeCause = {
    kind: "attribute",
    path,
    isSensitive:
      isSecretInSchema(path, explaining) ||
      isSecretAt(change.change.before, path) ||
      isSecretAt(change.change.after, path),
    forcesReplacement,
    isUnknown: isUnknownAt(change.change.after, path),
    changedOutside: outside.length > 0,
    undoesOutside,
    ...(rivals.length > 0 && { rivals }),
    ...(argument && { written: argument.written }),
  };
  const isSet = argument?.isNull === false;
  return {
    cause,
    isSet,
    isBlank: !isSet && !cause.isUnknown && changedLeavesAt(change.change, path).every(isBlank),
    isRefiled: isRefiledByRead(path, explaining),
  };
}

function isRefiledByRead(path: Path, { change, changes }: Explaining): boolean {
  const drift = changes.driftOf(change)?.change;
  if (drift === undefined) return false;
  const values = { stored: drift.before, found: drift.after, planned: change.change.after };
  const paths = changedLeavesAt(change.change, path).map((leaf) =>
    stepsOf(leaf).map((step, index) => (index === 0 ? attributeStep(step) : indexStep(step))),
  );
  return paths.length > 0 && paths.every((each) => isRefiled(each, values));
}

function comparing(path: Path, explaining: Explaining, isRestored = false): Explaining {
  const { before, after } = explaining.change.change;
  return { ...explaining, compared: { before: valueAt(before, path), after: valueAt(after, path), isRestored } };
}

/** A provider can report an argument as forcing a replacement although it is not set, and is only computed anew by one. */
function onlyFollowsReplacement({ cause, isSet, isBlank }: Difference): boolean {
  return !isSet && (cause.isUnknown || isBlank);
}

function isOwnCause({ cause, isSet, isBlank, isRefiled }: Difference, explaining: Explaining): boolean {
  const { action, after } = explaining.change.change;
  if (cause.forcesReplacement) return true;
  if (isRefiled || isBlank) return false;
  if (isSet) return true;
  if (cause.isUnknown) return false;
  if (isReplace(action)) return cause.written !== undefined || cause.undoesOutside === true;
  return cause.changedOutside || valueAt(after, cause.path)?.kind === "null" || isDefault(cause, explaining);
}

/**
 * Does an argument that is not set get a default? A plan does not have the previous configuration, so a deleted argument
 * looks like one that the provider derives from others.
 */
function isDefault({ path }: AttributeCause, { schema }: Explaining): boolean {
  const enclosing = path.map((_, index) => schema && attributeAtPath(schema, path.slice(0, index + 1)));
  return enclosing.findLast((attribute) => attribute !== undefined)?.optional === true;
}

/**
 * The cause of an attribute that the provider block fills in. An empty list means that it follows one of the resource's `own`
 * changes instead, as `tags_all` follows `tags`.
 */
function fromProvider(
  difference: Difference,
  own: ReadonlySet<Difference>,
  explaining: Explaining,
): AttributeCause | readonly [] | undefined {
  const { cause, isSet, isBlank } = difference;
  const { schema, change } = explaining;
  const attribute = schema && attributeAtPath(schema, cause.path.slice(0, 1));
  if (isSet || isBlank || attribute?.computed !== true) return undefined;
  const hasOthers = own.size > Number(own.has(difference));
  const isRecomputed = cause.isUnknown && hasOthers && !cause.forcesReplacement;
  if (isRecomputed) return [];
  const sources = [...changedKeys(own)(change.change)];
  const follows = changedLeavesAt(change.change, cause.path)
    .map(stepsOf)
    .every(([name = "", key]) =>
      sources.some(
        ([source, keys]) => name !== source && name.includes(source) && (key === undefined || keys.has(key)),
      ),
    );
  if (follows && !cause.forcesReplacement) return [];
  const written = traceProviderSetting(cause.path, comparing(cause.path, explaining));
  return written && { ...cause, written, isFromProvider: true };
}

/** By attribute, the keys under which `differences` change it. */
const changedKeys = memoize((differences: ReadonlySet<Difference>) =>
  memoize((change: Change): ReadonlyMap<string, ReadonlySet<string | undefined>> => {
    const steps = [...differences].flatMap(({ cause }) => changedLeavesAt(change, cause.path).map(stepsOf));
    const byName = Map.groupBy(steps, ([name = ""]) => name);
    return new Map(Array.from(byName, ([name, alike]) => [name, new Set(alike.map(([, key]) => key))]));
  }),
);

/** A write-only argument has no value in a plan that could be marked. */
function isSecretInSchema(path: Path, { schema }: Explaining): boolean {
  return path.some((_, index) => {
    const attribute = schema && attributeAtPath(schema, path.slice(0, index + 1));
    return attribute?.sensitive === true || attribute?.writeOnly === true;
  });
}

/** Is any of it marked, or what it is a part of? */
function isSecretAt(value: Value, path: Path): boolean {
  if (!hasMarks(value)) return false;
  const isMarked = path.some((_, length) => {
    const outer = valueAt(value, path.slice(0, length));
    return outer !== undefined && hasMark(outer, "sensitive");
  });
  const found = valueAt(value, path);
  if (isMarked || found === undefined) return isMarked;
  // A secret of the run has no mark in the configuration, so it may be written there, as in a generated file.
  return containsMark(found, "sensitive") || secretLabelsOf(deepMarksOf(found)).includes(givenSecret);
}

const hasMarks = memoize((value: Value): boolean => deepMarksOf(value).size > 0);

function isUnknownAt(value: Value, path: Path): boolean {
  const found = valueAt(value, path);
  return found !== undefined && !isWhollyKnown(found);
}
