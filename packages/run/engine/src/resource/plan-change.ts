import {
  conforms,
  containsMarked,
  nullValue,
  type Path,
  type PathMarks,
  rawEquals,
  type Value,
  withoutMarksDeep,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { type DiagnosticSink, hasErrors, noBytes } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type Action, type ActionReason, concealEarlierCopies, type ResourceInstanceChange } from "@landform/plan";
import type { PlanResourceResponse } from "@landform/provider-protocol";
import { assertPlanValid, formatProblem, plannedUnknownObject, proposedNew, withoutWriteOnly } from "@landform/schema";
import type { DecodedObject } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import { gatedCall } from "./call-gate.js";
import { isShallowEnough } from "./check-depth.js";
import { writeOnlyIsNull } from "./check-write-only.js";
import { offerDeferral } from "./deferral/deferral-sink.js";
import { answeredIdentity } from "./identity.js";
import { withoutIgnoredChanges } from "./ignore-by-rules.js";
import { sameSensitivity, withConfigMarks, withCopiesConcealed } from "./marks.js";
import { proposalRules } from "./proposal-rules.js";
import { reportFromProvider, withSent } from "./provider-diagnostics.js";
import { providerMetaOf } from "./provider-meta.js";
import { requiredReplacePaths } from "./required-replace.js";
import {
  type ConfiguredInstance,
  providerAddress,
  providerBug,
  providerName,
  type ResourceBlock,
} from "./resource-block.js";

/** A reason to replace an object that may match its configuration. */
export type ForcedReplacement = "replace_by_request" | "replace_by_triggers";

/** A change without its address. */
export type PlannedChange = Pick<ResourceInstanceChange, "change" | "reason" | "requiredReplace" | "private">;

/**
 * Work out with the provider what has to happen so that the object becomes what `config` says. `stored` undefined:
 * there is no object yet. `undefined` after an error.
 */
export async function planChange(
  instance: ConfiguredInstance,
  stored: DecodedObject | undefined,
  config: Value,
  options: { readonly forced?: ForcedReplacement | undefined; readonly plannedPrivate?: Uint8Array },
  diags: DiagnosticSink,
): Promise<PlannedChange | undefined> {
  const { block } = instance;
  const prior = stored && concealedAsConfigured(instance, stored, config);
  const isTainted = prior?.status === "tainted";
  const start = isTainted ? undefined : prior;
  const first = await askForPlan(instance, start, config, options.plannedPrivate, diags);
  if (first === undefined) return undefined;
  const paths = requiredReplacePaths(
    instance,
    first.response.requiresReplace,
    first.prior,
    withoutMarksDeep(first.planned).value,
    diags,
  );
  if (paths === undefined) return undefined;
  const reason = replacementReason(prior, paths, options.forced);
  const isReplaced = reason !== undefined && (isTainted || first.prior.kind !== "null");
  // A tainted object was planned from nothing already.
  const last = isReplaced && !isTainted ? await planReplacement(instance, first, config, diags) : first;
  if (last === undefined || !isShallowEnough(instance, last.planned, diags)) return undefined;
  const before = prior?.value ?? nullValue(block.type);
  const planned = withCopiesConcealed(last.planned, instance, config);
  const action = isReplaced ? replaceAction(instance) : inPlaceAction(before, first);
  const beforeIdentity = (!hasFeature(block.dialect, "priorIdentityInRemovals") ? start : prior)?.identity;
  const afterIdentity = answeredIdentity(instance, last.response.plannedIdentity);
  // Most objects of a large plan stay as they are, and need not be held twice.
  const isSame = action === "no-op" && !containsMarked(before) && !containsMarked(planned);
  return {
    change: {
      action,
      before,
      after: isSame ? before : planned,
      ...(beforeIdentity && { beforeIdentity }),
      ...(afterIdentity && { afterIdentity }),
    },
    ...(reason === undefined ? {} : { reason }),
    requiredReplace: paths,
    private: last.response.plannedPrivate,
  };
}

/** The state does not record what is concealed. An argument that is marked now held the previous secret. */
function concealedAsConfigured(
  { address, block }: ConfiguredInstance,
  prior: DecodedObject,
  config: Value,
): DecodedObject {
  if (!containsMarked(config)) return prior;
  return { ...prior, value: concealEarlierCopies(prior.value, config, { address, schema: block.schema.block }) };
}

/** A provider's validated response to a plan request. */
interface Answer {
  readonly response: PlanResourceResponse;
  /** The prior state, without marks. */
  readonly prior: Value;
  /** The planned state, with marks. */
  readonly planned: Value;
  readonly configMarks: readonly PathMarks[];
}

async function askForPlan(
  instance: ConfiguredInstance,
  prior: DecodedObject | undefined,
  markedConfig: Value,
  plannedPrivate: Uint8Array | undefined,
  diags: DiagnosticSink,
): Promise<Answer | undefined> {
  const { block, config: written, name } = instance;
  const schema = block.schema.block;
  const markedPrior = prior?.value ?? nullValue(block.type);
  const { value: config, paths: configMarks } = withoutMarksDeepWithPaths(
    withoutIgnoredChanges(instance, markedPrior, markedConfig, schema),
  );
  const priorValue = withoutMarksDeep(markedPrior).value;
  const request = {
    typeName: block.typeName,
    priorState: priorValue,
    proposedNewState: proposedNew(schema, priorValue, config, proposalRules(block.dialect)),
    config,
    priorPrivate: prior?.private ?? noBytes,
    plannedPrivate: block.capabilities.storePlannedPrivate ? plannedPrivate : undefined,
    capabilities: block.capabilities,
    ...(prior?.identity === undefined ? {} : { priorIdentity: prior.identity }),
    ...providerMetaOf(instance, diags),
    ...offerDeferral(block.deferrals),
  };
  const response = await gatedCall(block, {
    kind: "plan",
    send: () => block.provider.provider.planResourceChange(request),
  });
  if (response === undefined) return undefined;
  reportFromProvider(
    response.diagnostics,
    withSent({ body: written.body, address: name }, instance, markedConfig, markedPrior),
    diags,
  );
  if (hasErrors(response.diagnostics)) return undefined;
  if (block.deferrals?.record(response))
    return deferredAnswer(block, config, { response, prior: priorValue, configMarks });
  if (!answersValidly(instance, priorValue, config, response, diags)) return undefined;
  // The legacy SDK may change ignored attributes.
  const answered = response.legacyTypeSystem
    ? withoutIgnoredChanges(instance, priorValue, response.plannedState, undefined)
    : response.plannedState;
  return { response, prior: priorValue, planned: withConfigMarks(answered, configMarks, block), configMarks };
}

/**
 * A provider that defers need not plan validly; many return the proposal, with null or stale computed attributes and
 * write-only values. So its value is not used: if anything changes, all that it computes is unknown.
 */
function deferredAnswer(block: ResourceBlock, config: Value, answer: Omit<Answer, "planned">): Answer {
  const schema = block.schema.block;
  const { prior, configMarks } = answer;
  const storable = withoutWriteOnly(config, schema);
  const isSame = rawEquals(proposedNew(schema, prior, storable), prior);
  const planned = isSame ? prior : plannedUnknownObject(schema, storable);
  return { ...answer, planned: withConfigMarks(planned, configMarks, block) };
}

function answersValidly(
  instance: ConfiguredInstance,
  prior: Value,
  config: Value,
  response: PlanResourceResponse,
  diags: DiagnosticSink,
): boolean {
  const { block } = instance;
  const { plannedState } = response;
  if (!conforms(plannedState.type, block.type)) {
    diags.add(invalidPlan(instance, instance.name));
    return false;
  }
  if (!writeOnlyIsNull(instance, plannedState, invalidPlanSummary, { when: "during planning" }, diags)) return false;
  // Providers built on the legacy SDK cannot keep these rules.
  if (response.legacyTypeSystem) return true;
  const problems = assertPlanValid(block.schema.block, prior, config, plannedState);
  for (const problem of problems) {
    const detail = `Provider ${providerAddress(block)} planned an invalid value for ${formatProblem(problem, instance.name)}.\n\n${providerBug}`;
    diags.add(errorAt(undefined, invalidPlanSummary, detail));
  }
  return problems.length === 0;
}

function invalidPlan({ block }: ConfiguredInstance, what: string) {
  const detail = `Provider ${providerName(block)} planned an invalid value for ${what}.\n\n${providerBug}`;
  return errorAt(undefined, invalidPlanSummary, detail);
}

const invalidPlanSummary = "Provider produced invalid plan";

/** Why the object cannot stay, if so. Of several reasons, the first listed is reported; a trigger even for a new object. */
function replacementReason(
  prior: DecodedObject | undefined,
  replacePaths: readonly Path[],
  forced: ForcedReplacement | undefined,
): ActionReason | undefined {
  const exists = prior !== undefined && prior.value.kind !== "null";
  const reasons: readonly (readonly [ActionReason, boolean])[] = [
    ["replace_by_triggers", forced === "replace_by_triggers"],
    ["replace_because_tainted", prior?.status === "tainted"],
    ["replace_by_request", exists && forced === "replace_by_request"],
    ["replace_because_cannot_update", replacePaths.length > 0],
  ];
  return reasons.find(([, applies]) => applies)?.[0];
}

/** The action when nothing is replaced. A change of sensitivity alone is an update. */
function inPlaceAction(before: Value, { prior, planned }: Answer): Action {
  if (prior.kind === "null") return "create";
  return rawEquals(withoutMarksDeep(planned).value, prior) && sameSensitivity(before, planned) ? "no-op" : "update";
}

function replaceAction({ block, config }: ConfiguredInstance): Action {
  const { dialect, createBeforeDestroy } = block;
  if (config.lifecycle.destroy !== false) return createBeforeDestroy ? "create-then-delete" : "delete-then-create";
  const forgetsFirst = hasFeature(
    dialect,
    createBeforeDestroy ? "forgettingIgnoresCreateFirst" : "forgetsBeforeCreating",
  );
  return forgetsFirst ? "forget-then-create" : "create-then-forget";
}

/**
 * Plan the object that takes the place of another: from nothing, so that what the provider computed for the old one
 * becomes unknown. Warnings would repeat those of the first answer.
 */
async function planReplacement(
  instance: ConfiguredInstance,
  first: Answer,
  markedConfig: Value,
  diags: DiagnosticSink,
): Promise<Answer | undefined> {
  const { block, config: written, name } = instance;
  const schema = block.schema.block;
  const { value: config, paths: configMarks } = withoutMarksDeepWithPaths(markedConfig);
  const prior = nullValue(block.type);
  const priorIdentity = hasFeature(block.dialect, "replacementKeepsIdentity")
    ? answeredIdentity(instance, first.response.plannedIdentity)
    : undefined;
  const request = {
    typeName: block.typeName,
    priorState: prior,
    proposedNewState: proposedNew(schema, prior, config, proposalRules(block.dialect)),
    config,
    priorPrivate: first.response.plannedPrivate,
    capabilities: block.capabilities,
    ...(priorIdentity && { priorIdentity }),
    ...providerMetaOf(instance, diags),
    ...offerDeferral(block.deferrals),
  };
  const response = await gatedCall(block, {
    kind: "plan",
    send: () => block.provider.provider.planResourceChange(request),
  });
  if (response === undefined) return undefined;
  if (hasErrors(response.diagnostics)) {
    reportFromProvider(
      response.diagnostics,
      withSent({ body: written.body, address: name }, instance, markedConfig),
      diags,
    );
    return undefined;
  }
  if (block.deferrals?.record(response)) return deferredAnswer(block, config, { response, prior, configMarks });
  if (!conforms(response.plannedState.type, block.type)) {
    diags.add(invalidPlan(instance, name));
    return undefined;
  }
  const losesSchemaMarks = hasFeature(block.dialect, "replacementsLoseSensitivity");
  return {
    response,
    prior,
    planned: withConfigMarks(response.plannedState, configMarks, block, losesSchemaMarks),
    configMarks,
  };
}
