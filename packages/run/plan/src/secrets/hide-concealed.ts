import {
  concealedPaths,
  containsMark,
  containsMarked,
  isSecret,
  markAtPaths,
  type PathMarks,
  rawEquals,
  secretLabelsOf,
  type Value,
  walkValue,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import type { Change, Plan, ResourceInstanceChange } from "../plan.js";
import { hasEffect } from "../plan-status.js";

const sensitive: ReadonlySet<string> = new Set(["sensitive"]);

/** `plan` as the views render it: sensitive wherever it is concealed. The result must never be saved or applied. */
export function hideConcealed(plan: Plan): Plan {
  // A copy would compute `relevantAttributes`, which most plans are never asked for.
  if (!hasConcealed(plan)) return plan;
  return {
    ...withChanges(plan, hideInChange),
    invocations: plan.invocations.map((each) => ({
      ...each,
      config: markAtPaths(each.config, asSensitive(each.config, "concealed")),
    })),
    outputChanges: plan.outputChanges.map((each) =>
      each.concealed || each.secretLabels ? { ...each, sensitive: true } : each,
    ),
  };
}

function hasConcealed({ changes, drift, deferred, invocations, outputChanges }: Plan): boolean {
  const inResource = ({ change: { before, after, importing } }: ResourceInstanceChange): boolean =>
    containsMark(before, "concealed") || containsMark(after, "concealed") || importing?.concealed === true;
  return (
    changes.some(inResource) ||
    drift.some(inResource) ||
    deferred.some(({ change }) => inResource(change)) ||
    invocations.some(({ config }) => containsMark(config, "concealed")) ||
    outputChanges.some(({ concealed, secretLabels }) => concealed === true || secretLabels !== undefined)
  );
}

/** `plan` with `edit` applied to its changes, its drift and its deferred changes. */
export function withChanges<P extends Plan>(
  plan: P,
  edit: (change: Change, resource: ResourceInstanceChange) => Change,
): P {
  const editResource = (resource: ResourceInstanceChange): ResourceInstanceChange => {
    const change = edit(resource.change, resource);
    return change === resource.change ? resource : { ...resource, change };
  };
  return {
    ...plan,
    drift: plan.drift.map(editResource),
    changes: plan.changes.map(editResource),
    deferred: plan.deferred.map((each) => ({ ...each, change: editResource(each.change) })),
  };
}

/** Both sides get the same marks, or the view would announce a change of sensitivity. */
function hideInChange(change: Change): Change {
  const paths = [change.before, change.after].flatMap((value) => asSensitive(value, "concealed"));
  if (paths.length === 0 && change.importing?.concealed !== true) return change;
  return {
    ...change,
    before: markAtPaths(change.before, paths),
    after: markAtPaths(change.after, paths),
    ...(change.importing?.concealed && { importing: { id: "(sensitive value)" } }),
  };
}

function asSensitive(value: Value, mark: string): readonly PathMarks[] {
  if (!containsMark(value, mark)) return [];
  const { paths } = withoutMarksDeepWithPaths(value);
  return paths.filter(({ marks }) => marks.has(mark)).map(({ path }) => ({ path, marks: sensitive }));
}

/** The labels of the values that the text of `plan` hides, although Terraform and OpenTofu would show them. */
export function secretLabelsInPlan({ mode, changes, drift, invocations, outputChanges }: Plan): readonly string[] {
  const shown = mode === "refresh-only" ? drift : changes.filter(hasEffect);
  return [
    ...shown.flatMap(({ change }) => labelsInChange(change)),
    ...invocations.flatMap(({ config }) => labelsInValue(config)),
    ...outputChanges.flatMap(({ action, sensitive, secretLabels = [] }) =>
      action === "no-op" || sensitive ? [] : secretLabels,
    ),
  ];
}

/** The text of an existing object leaves out the attributes that do not change, except for those that identify it. */
function labelsInChange({ before, after, importing }: Change): readonly string[] {
  if (concealedPaths(before).length + concealedPaths(after).length === 0) return [];
  const marked = [before, after].flatMap((value) => asSensitive(value, "sensitive"));
  const [old, planned] = [before, after].map((value) => attributesOf(markAtPaths(value, marked)));
  return [...new Set([...(old?.keys() ?? []), ...(planned?.keys() ?? [])])].flatMap((name) => {
    const sides = [old?.get(name), planned?.get(name)].filter((side) => side !== undefined);
    const [first, second] = sides.map((side) => withoutMarksDeep(side).value);
    const isUnchanged = first !== undefined && second !== undefined && rawEquals(first, second);
    return isUnchanged && !importing && !["id", "name", "tags"].includes(name) ? [] : sides.flatMap(labelsInValue);
  });
}

function attributesOf(value: Value): ReadonlyMap<string, Value> {
  return value.kind === "known" && value.raw instanceof Map ? value.raw : new Map();
}

/** The outermost places where `value` is concealed, and would be visible otherwise. */
export function hiddenPaths(value: Value): readonly PathMarks[] {
  const paths: PathMarks[] = [];
  walkValue(value, (path, part) => {
    const { kind, marks } = part;
    if (kind !== "null" && !marks.has("sensitive") && secretLabelsOf(marks).length > 0) paths.push({ path, marks });
    return !isSecret(marks) && containsMarked(part);
  });
  return paths;
}

function labelsInValue(value: Value): readonly string[] {
  return hiddenPaths(value).flatMap(({ marks }) => secretLabelsOf(marks));
}

/** The line that explains why a view hides more than Terraform and OpenTofu do. Undefined if it does not. */
export function hidingNote(secretLabels: readonly string[]): string | undefined {
  const distinct = [...new Set(secretLabels)];
  if (distinct.length === 0) return undefined;
  const named = distinct.length > 3 ? [...distinct.slice(0, 2), `${distinct.length - 2} other secrets`] : distinct;
  const list = [named.slice(0, -1).join(", "), named.at(-1)].filter(Boolean).join(" and ");
  return `Some values are hidden because they come from ${list}.`;
}
