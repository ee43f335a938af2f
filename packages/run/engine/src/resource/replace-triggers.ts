import {
  type AbsResource,
  formatModuleInstance,
  formatReferenceable,
  type InstanceKey,
  parseReference,
  type Reference,
} from "@landform/addrs";
import { attributeStep, type Path, type PathStep, rawEquals, type Value, withoutMarksDeep } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { didYouMean, type Expression, evaluate, type Scope, type Traversal, traversalOf } from "@landform/hcl";
import { type Action, isReplace, type ResourceInstanceChange } from "@landform/plan";
import { errorAt } from "../diagnostics.js";
import { reportDeprecated } from "../evaluate/deprecation.js";
import type { LiveModule } from "../evaluate/live-module.js";
import { moduleWords } from "../evaluate/undeclared.js";

/** The changes that the walk has planned so far. */
interface PlannedChanges {
  changesOf(resource: AbsResource): ReadonlyMap<InstanceKey, ResourceInstanceChange>;
}

import { sameSensitivity } from "./marks.js";
import { valueAt } from "./value-at.js";

/** Does a planned change of something in `replace_triggered_by` ask for a replacement? */
export function isTriggered(
  triggers: readonly Expression[],
  module: LiveModule,
  scope: Scope,
  { results, dialect }: { readonly results: PlannedChanges; readonly dialect: Dialect },
  diags: DiagnosticSink,
): boolean {
  return triggers.some((expression) => {
    const traversal = staticTraversal(expression, scope, diags);
    const reference = traversal && parseReference(traversal, diags);
    if (reference === undefined) return false;
    const changes = referredChanges(reference, module, results);
    if (changes.length === 0) diags.add(noChange(reference, module));
    if (hasFeature(dialect, "triggerAttributesChecked")) checkAttribute(reference, changes, dialect, diags);
    return changes.some((change) => fires(change, reference, dialect));
  });
}

/** Whether a change with this action can fire `replace_triggered_by`. */
export function canTrigger(action: Action, dialect: Dialect): boolean {
  return (
    action === "update" || isReplace(action) || (action === "create" && hasFeature(dialect, "createFiresTriggers"))
  );
}

function noChange({ subject }: Reference, { node, address }: LiveModule) {
  const place = address.length === 0 ? moduleWords(node.path) : formatModuleInstance(address);
  const summary = `no change found for ${formatReferenceable(subject)} in ${place}`;
  return errorAt(undefined, summary, "");
}

/** The expression as a traversal, with `count.index` and `each.key` in it replaced by what they stand for. */
function staticTraversal(expression: Expression, scope: Scope, diags: DiagnosticSink): Traversal | undefined {
  const literal = traversalOf(expression);
  if (literal !== undefined) return literal;
  if (expression.kind === "relativeTraversal") {
    const source = staticTraversal(expression.source, scope, diags);
    return source && { ...source, steps: [...source.steps, ...expression.steps], range: expression.range };
  }
  if (expression.kind === "index") {
    const source = staticTraversal(expression.collection, scope, diags);
    const key = reportDeprecated(evaluate(expression.key, scope, diags), expression.key, diags);
    if (source === undefined || key.kind !== "known") return undefined;
    const step = { kind: "index", key, range: expression.key.range } as const;
    return { ...source, steps: [...source.steps, step], range: expression.range };
  }
  const detail = "Unexpected expression found in replace_triggered_by.";
  diags.add(errorAt(expression.range, "Invalid replace_triggered_by expression", detail));
  return undefined;
}

function referredChanges(
  { subject }: Reference,
  { address: module }: LiveModule,
  results: PlannedChanges,
): readonly ResourceInstanceChange[] {
  if (subject.kind === "resource") return [...results.changesOf({ module, resource: subject.resource }).values()];
  if (subject.kind !== "resourceInstance") return [];
  const changes = results.changesOf({ module, resource: subject.resource });
  const change = changes.get(subject.key);
  return change === undefined ? [] : [change];
}

/**
 * A whole object fires when it is changed or replaced, since OpenTofu 1.12 also when it is made again; an attribute of it when its
 * value differs then, too.
 */
function fires({ change }: ResourceInstanceChange, reference: Reference, dialect: Dialect): boolean {
  if (!canTrigger(change.action, dialect)) return false;
  const path = pathOf(reference);
  if (path.length === 0) return true;
  const bySensitivity = hasFeature(dialect, "sensitivityFiresTriggers");
  return !same(valueAt(change.before, path), valueAt(change.after, path), bySensitivity);
}

/** A misspelled attribute would otherwise never fire. */
function checkAttribute(
  { remaining: [step] }: Reference,
  changes: readonly ResourceInstanceChange[],
  dialect: Dialect,
  diags: DiagnosticSink,
): void {
  const type = changes.find(({ change }) => canTrigger(change.action, dialect))?.change.after.type;
  if (step?.kind !== "attribute" || type?.kind !== "object" || type.attributes.has(step.name)) return;
  const detail = `The resource has no attribute named "${step.name}", so this trigger can never fire. Name one of its attributes, or the whole resource.${didYouMean(step.name, type.attributes)}`;
  diags.add(errorAt(step.range, "Unsupported attribute", detail));
}

function pathOf({ remaining }: Reference): Path {
  return remaining.flatMap((step): PathStep[] => {
    if (step.kind === "attribute") return [attributeStep(step.name)];
    return step.kind === "index" ? [{ kind: "index", key: step.key }] : [];
  });
}

/** An unknown value counts as different. So does another sensitivity in Terraform, but not in OpenTofu. */
function same(before: Value | undefined, after: Value | undefined, bySensitivity: boolean): boolean {
  if (before === undefined || after === undefined) return before === after;
  if (bySensitivity && !sameSensitivity(before, after)) return false;
  return after.kind !== "unknown" && rawEquals(withoutMarksDeep(before).value, withoutMarksDeep(after).value);
}
