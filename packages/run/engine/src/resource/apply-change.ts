import {
  conforms,
  formatPath,
  isWhollyKnown,
  type Value,
  walkValue,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, withLostObject } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { Action } from "@landform/plan";
import type { ApplyResourceResponse } from "@landform/provider-protocol";
import { assertObjectCompatible, formatProblem, withoutWriteOnly } from "@landform/schema";
import { unknownAsNull } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import { writeOnlyIsNull } from "./check-write-only.js";
import { withAdoptAdvice } from "./failed-create.js";
import { knownIdentity } from "./identity.js";
import { withConfigMarks, withCopiesConcealed } from "./marks.js";
import type { PlannedChange } from "./plan-change.js";
import { type ProviderDiagnosticContext, reportFromProvider, withSent } from "./provider-diagnostics.js";
import { providerMetaOf } from "./provider-meta.js";
import { canExistTwice } from "./repeat-risk.js";
import { providerBug, providerName, type ResourceInstance } from "./resource-block.js";
import { withBytesOfRelease } from "./stray-bytes.js";
import { withRetries } from "./with-retries.js";

/** The result of a provider's apply call. */
export interface Outcome {
  /** Null if the provider returned no object; undefined if its object cannot be stored. */
  readonly value: Value | undefined;
  readonly private: Uint8Array;
  readonly identity?: Value;
  readonly failed: boolean;
}

interface ChangeToApply extends Pick<PlannedChange, "change" | "private"> {
  /** This creates an object while the one that it replaces still exists. */
  readonly hasPredecessor?: boolean;
}

/** Have the provider carry out a planned change. `config` is wholly known; null to destroy. */
export async function applyResourceChange(
  instance: ResourceInstance,
  { change, private: plannedPrivate, hasPredecessor = false }: ChangeToApply,
  config: Value,
  context: ProviderDiagnosticContext,
  diags: DiagnosticSink,
): Promise<Outcome> {
  const { block } = instance;
  const { value: plannedState, paths } = withoutMarksDeepWithPaths(change.after);
  const request = {
    typeName: block.typeName,
    priorState: withoutMarksDeep(change.before).value,
    plannedState,
    config: withoutMarksDeep(config).value,
    plannedPrivate,
    ...(change.afterIdentity === undefined ? {} : { plannedIdentity: change.afterIdentity }),
    ...providerMetaOf(instance, diags),
  };
  const about = withSent(context, instance, config, change.before, change.after);
  const call = () => block.provider.provider.applyResourceChange(request);
  const warn = (warning: Diagnostic) => reportFromProvider([warning], about, diags);
  const response = await (block.retry === undefined ? call() : withRetries(instance, request.priorState, call, warn));
  const found = new DiagnosticList();
  reportFromProvider(response.diagnostics, about, found);
  const identity = knownIdentity(instance, response.newIdentity, found);
  const value = acceptedValue(instance, change.action, change.after, response, found);
  const mayExist = change.action === "create" && isResultLost(response, value, block.signal?.aborted === true);
  const wasRefused = change.action === "create" && !mayExist && value?.kind === "null";
  const advised = wasRefused ? await withAdoptAdvice(found.items, instance, change.after, hasPredecessor) : found.items;
  for (const diagnostic of mayExist ? withAdvice(advised, instance) : advised) diags.add(diagnostic);
  return {
    value: value && withCopiesConcealed(withConfigMarks(value, paths, block), instance, config),
    private: response.private,
    failed: found.hasErrors,
    ...(identity && { identity }),
  };
}

/**
 * The provider may have done its work, but there is no object to store. Null with the provider's own error means that
 * there is none, unless an interrupt made it abandon a request that the service may have received.
 */
function isResultLost(
  { diagnostics, isOutcomeUnknown }: ApplyResourceResponse,
  accepted: Value | undefined,
  wasInterrupted: boolean,
): boolean {
  if (isOutcomeUnknown === true || accepted === undefined) return true;
  return accepted.kind === "null" && (wasInterrupted || !diagnostics.some(({ severity }) => severity === "error"));
}

/**
 * A refresh settles an update or delete whose result is lost, but cannot find an object that never reached the state.
 * Nobody needs to look for an object that cannot exist twice.
 */
function withAdvice(diagnostics: readonly Diagnostic[], { name, block }: ResourceInstance): readonly Diagnostic[] {
  const last = diagnostics.findLast(({ severity }) => severity === "error");
  const asLost = (error: Diagnostic): Diagnostic =>
    canExistTwice(block.provider.address.provider)
      ? withLostObject(error, name)
      : { ...error, extra: { kind: "lostObject" } };
  return diagnostics.map((diagnostic) => (diagnostic === last ? asLost(diagnostic) : diagnostic));
}

/** Validate the provider's new object, and return the part of it that can be stored. */
function acceptedValue(
  instance: ResourceInstance,
  action: Action,
  planned: Value,
  response: ApplyResourceResponse,
  diags: DiagnosticList,
): Value | undefined {
  const { block, name } = instance;
  const newState = withBytesOfRelease(response.newState, block.dialect);
  if (!conforms(newState.type, block.type)) {
    const detail = `The object that provider ${providerName(block)} returned for ${name} does not match its schema, so it cannot be stored in the state.\n\n${providerBug}`;
    diags.add(errorAt(undefined, invalidObject, detail));
    return undefined;
  }
  const hasWriteOnly = !writeOnlyIsNull(instance, newState, invalidObject, { when: "after apply" }, diags);
  if (hasWriteOnly && hasFeature(block.dialect, "leakedWriteOnlyDropsObject")) return undefined;
  const value = unknownAsNull(hasWriteOnly ? withoutWriteOnly(newState, block.schema.block) : newState);
  // A failed call owes no particular result, but must not leave unknowns either.
  const rules = diags.hasErrors ? [unknownParts] : resultRules;
  const result = { instance, action, planned, response, value };
  for (const rule of rules) {
    const problems = rule(result);
    for (const [summary, detail] of problems) diags.add(errorAt(undefined, summary, `${detail}\n\n${providerBug}`));
    if (problems.length > 0) break;
  }
  return value;
}

const invalidObject = "Provider produced invalid object";
const invalidResult = "Provider returned invalid result object after apply";

interface AppliedResult {
  readonly instance: ResourceInstance;
  readonly action: Action;
  readonly planned: Value;
  readonly response: ApplyResourceResponse;
  /** The new object as it would be stored. */
  readonly value: Value;
}

type Violations = readonly (readonly [summary: string, detail: string])[];

/** What a storable result must satisfy. Only the first rule that it breaks is reported. */
const resultRules: readonly ((result: AppliedResult) => Violations)[] = [unknownParts, departures, wrongExistence];

function unknownParts({ instance, response: { newState } }: AppliedResult): Violations {
  if (isWhollyKnown(newState)) return [];
  const places: string[] = [];
  walkValue(newState, (path, part) => {
    if (part.kind === "unknown") places.push(instance.name + formatPath(path));
    return part.kind !== "unknown";
  });
  return places.map((place) => [
    invalidResult,
    `The provider left ${place} unknown after apply. The object's other values are stored in the state.`,
  ]);
}

/** Providers built on the legacy SDK cannot keep to their plans. */
function departures({ instance: { block, name }, action, planned, response, value }: AppliedResult): Violations {
  if (action === "delete" || response.legacyTypeSystem === true) return [];
  return assertObjectCompatible(block.schema.block, planned, value).map((problem) => [
    "Provider produced inconsistent result after apply",
    `Provider ${providerName(block)} applied ${name}, but the result differs from its plan: ${formatProblem(problem)}.`,
  ]);
}

/** The result must be null after a delete, and only then. */
function wrongExistence({ instance, action, value }: AppliedResult): Violations {
  const isGone = value.kind === "null";
  if (isGone === (action === "delete")) return [];
  const verb = (actionWords[action] ?? "Update").toLowerCase();
  const returned = isGone
    ? "no object, as if it had been destroyed"
    : "an object as if it still existed. That object stays in the state";
  return [[invalidResult, `The provider was asked to ${verb} ${instance.name}, but returned ${returned}.`]];
}

/** Actions as messages name them. */
export const actionWords: Readonly<Partial<Record<Action, string>>> = {
  "no-op": "NoOp",
  create: "Create",
  read: "Read",
  update: "Update",
  delete: "Delete",
  "delete-then-create": "DeleteThenCreate",
  "create-then-delete": "CreateThenDelete",
  forget: "Forget",
  "create-then-forget": "CreateThenForget",
  "forget-then-create": "ForgetThenCreate",
};
