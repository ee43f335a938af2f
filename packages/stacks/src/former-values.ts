import {
  asList,
  asMap,
  isSecret,
  markAtPaths,
  type Path,
  plainKey,
  rawEquals,
  transformValue,
  type Value,
  walkValue,
  withMark,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { isRecord } from "@landform/diagnostics";
import {
  type Change,
  hasEffect,
  isPlainWord,
  keysOf,
  type ResourceInstanceChange,
  somePart,
  textOf,
  textsIn,
} from "@landform/plan";
import type { ProjectPlan } from "@landform/project";
import { type FormerSecrets, storedObject } from "./former-secrets.js";
import { scalarText } from "./ordinary-texts.js";
import { markedPaths, type StoredMarks } from "./stored-marks.js";

const sensitive: ReadonlySet<string> = new Set(["sensitive"]);

/** Hide the old values that the stored marks name, as a state's own marks would. */
export function hideMarked(plan: ProjectPlan, marks: StoredMarks): ProjectPlan {
  const hide = (value: Value, paths: readonly Path[]): Value =>
    markAtPaths(
      value,
      paths.map((path) => ({ path, marks: sensitive })),
    );
  const hidden = mapChanges(plan, ({ previousAddress, change }, isDrift) => {
    const paths = markedPaths(marks, previousAddress);
    const kept = isDrift ? paths : paths.filter((path) => isUnchangedAt(change, path));
    return { ...change, before: hide(change.before, paths), after: hide(change.after, kept) };
  });
  const outputChanges = plan.outputChanges.map((each) =>
    marks.outputs.has(each.name) ? { ...each, sensitive: true } : each,
  );
  return { ...hidden, outputChanges };
}

export function isUnchangedAt({ before, after }: Change, path: Path): boolean {
  const [old, planned] = [before, after].map((value) => partAt(value, path));
  return old?.kind === "known" && planned !== undefined && rawEquals(old, planned);
}

/** The part without its marks. Stored paths do not tell attributes from keys, and a set is marked as a whole. */
function partAt(marked: Value, [step, ...rest]: Path): Value | undefined {
  if (step === undefined || marked.type.kind === "set") return withoutMarksDeep(marked).value;
  const { value } = withoutMarks(marked);
  const key = plainKey(step);
  if (value.kind !== "known" || key === undefined) return undefined;
  const isList = value.type.kind === "list" || value.type.kind === "tuple";
  const part = isList
    ? asList(value)[Number(key)]
    : keysOf(value).length > 0
      ? asMap(value).get(String(key))
      : undefined;
  return part && partAt(part, rest);
}

/** Hide what is only in doubt. An `id` stays, so that reviewers can tell which object goes, unless it repeats a hidden text. */
export function hideDoubtful(plan: ProjectPlan, former: FormerSecrets): ProjectPlan {
  const { isDoubtful, isDoubtfulOutput, isUnrecorded, hasUnrecordedOutputs, isOrdinary } = former;
  const hasOddKey = (value: Value, isName: (key: string) => boolean): boolean =>
    keysOf(value).some((key) => !isOrdinary(key) && !isName(key));
  const isUnexplained = (value: Value): boolean =>
    !isOrdinary(textOf(value)) || hasOddKey(value, (key) => isPlainWord(key) || isAttributeName(key, value));
  // No search finds these, so they are marked, which hides the new value too.
  const isUnsearchable = (value: Value): boolean => {
    const text = scalarText(value);
    return !isOrdinary(text) && (textOf(value) === "" || /^(?:true|false|null)$/.test(text));
  };
  const hidden = mapChanges(plan, (planned, isDrift) => {
    const { change } = planned;
    const hide = (value: Value): Value => (isDoubtful(planned) ? hideParts(value, isUnexplained) : value);
    const [before, after] = [hide(change.before), hide(change.after)];
    if (!isUnrecorded(planned) || !(isDrift || hasEffect(planned))) return { ...change, before, after };
    // No search finds a key that is a plain word, so its map is hidden.
    const anyType = attributesOfAnyType(storedObject(plan, planned)?.attributesJson);
    const isLost = (part: Value, attribute: string): boolean =>
      isUnsearchable(part) || hasOddKey(part, (key) => !anyType.has(attribute) && isAttributeName(key, part));
    return { ...change, before: hideParts(before, isLost), after };
  });
  const outputChanges = plan.outputChanges.map((each) => {
    const isLost =
      hasUnrecordedOutputs && somePart(each.before, (part) => isUnsearchable(part) || hasOddKey(part, () => false));
    const isHidden = isLost || (isDoubtfulOutput(each) && somePart(each.before, isUnexplained));
    return isHidden ? { ...each, sensitive: true } : each;
  });
  return withMaskedTexts({ ...hidden, outputChanges }, former);
}

/** Mask the texts that go from where a secret may be without a mark. Marking them would hide the new values too. */
export function withMaskedTexts(plan: ProjectPlan, former: FormerSecrets): ProjectPlan {
  const { isUnrecorded, hasUnrecordedOutputs, isOrdinary } = former;
  const dropped = (texts: readonly string[], after: Value): readonly string[] => {
    const kept = textsIn(after).join("\0");
    return texts.filter((text) => !isOrdinary(text) && !kept.includes(text));
  };
  const planned = [...plan.changes, ...plan.deferred.map(({ change }) => change)].filter(hasEffect);
  const inObjects = [...planned, ...plan.drift]
    .filter(isUnrecorded)
    .flatMap(({ change }) => dropped(textsBesideId(change.before), change.after));
  const outputs = hasUnrecordedOutputs ? plan.outputChanges.filter((each) => !each.sensitive) : [];
  const texts = [...inObjects, ...outputs.flatMap(({ before, after }) => dropped(textsIn(before), after))];
  return texts.length === 0 ? plan : { ...plan, maskedTexts: [...new Set(texts)] };
}

/** Whether a plan has old values that no current marks vouch for. */
export function hasUnrecordedValues(plan: ProjectPlan, former: FormerSecrets): boolean {
  const planned = [...plan.changes, ...plan.deferred.map(({ change }) => change)].filter(hasEffect);
  const drift = plan.mode === "refresh-only" || planned.length > 0 ? plan.drift : [];
  return (
    [...planned, ...drift].some((each) => each.change.before.kind !== "null" && former.isUnrecorded(each)) ||
    (former.hasUnrecordedOutputs &&
      plan.outputChanges.some(({ action, before }) => action !== "no-op" && before.kind !== "null"))
  );
}

function mapChanges(
  plan: ProjectPlan,
  edit: (planned: ResourceInstanceChange, isDrift: boolean) => Change,
): ProjectPlan {
  const edited = (planned: ResourceInstanceChange, isDrift = false) => ({ ...planned, change: edit(planned, isDrift) });
  return {
    ...plan,
    changes: plan.changes.map((each) => edited(each)),
    drift: plan.drift.map((each) => edited(each, true)),
    deferred: plan.deferred.map((each) => ({ ...each, change: edited(each.change) })),
  };
}

/** `isHidden` gets each part of an object except its `id`, with the name of the attribute that holds it. */
function hideParts(object: Value, isHidden: (part: Value, attribute: string) => boolean): Value {
  return transformValue(object, ([first], part) =>
    first?.kind === "attribute" && first.name !== "id" && isHidden(part, first.name)
      ? withMark(part, "sensitive")
      : part,
  );
}

/** The texts of an object that nothing hides yet, except its `id`. */
function textsBesideId(object: Value): readonly string[] {
  const texts: string[] = [];
  walkValue(object, ([first], part) => {
    const isSkipped = isSecret(part.marks) || (first?.kind === "attribute" && first.name === "id");
    if (!isSkipped) texts.push(textOf(part));
    return !isSkipped;
  });
  return texts;
}

function isAttributeName(key: string, { type }: Value): boolean {
  return type.kind === "object" && /^[a-z][a-z\d]*(?:_[a-z\d]+)*$/.test(key);
}

/** The schema does not choose the names in these attributes. A state has them together with their types. */
function attributesOfAnyType(attributesJson = "{}"): ReadonlySet<string> {
  const attributes: unknown = JSON.parse(attributesJson);
  const entries = isRecord(attributes) ? Object.entries(attributes) : [];
  return new Set(entries.flatMap(([name, each]) => (isRecord(each) && "value" in each && "type" in each ? name : [])));
}
