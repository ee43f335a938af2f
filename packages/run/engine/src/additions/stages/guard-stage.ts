// A stage, such as `pr-12`, is an on-demand copy of a base environment, such as `dev`. It must not create an object
// with the ID of one in its base, or change or destroy an object that both states have.
import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { providerBlock } from "@landform/config";
import type { Value } from "@landform/cty";
import { type Diagnostic, invariant } from "@landform/diagnostics";
import { isForgettingReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { ApplyGuard, GuardedStep } from "../../apply-guard.js";
import type { OperationContext, StageBase } from "../../operation.js";
import type { SchemaSource } from "../../providers/schemas.js";
import type { RunInput } from "../../walk/create-run.js";
import { dataOfValue, fieldsOfValue } from "../common/fields.js";
import { agreeOn } from "../shared-objects/agreement.js";
import { proofOfData } from "../shared-objects/proof.js";
import { isMeantToBeShared, survivesDestruction } from "../shared-objects/type-facts.js";
import { type BaseObject, BaseObjects } from "./base-objects.js";
import { isAllowedByRule, isLocal } from "./exceptions.js";
import { importErrors } from "./guard-imports.js";
import { emptyRemoteStateWarnings } from "./remote-state-advice.js";
import { type Overlap, overlapErrors } from "./report-overlaps.js";

/**
 * The errors and warnings about the plan of a stage (an on-demand copy of an environment), such as a change that would
 * affect an object of the copied environment. Empty outside stages.
 */
export function stageProblems(
  plan: Plan,
  { context, schemas, providers }: Pick<RunInput, "context" | "schemas" | "providers">,
): readonly Diagnostic[] {
  const { stage } = context;
  if (stage === undefined) return [];
  const overlaps = stage.bases.flatMap((base) => {
    const objects = new BaseObjects(base, schemas, providers.settings);
    return overlapErrors(findOverlaps(guardedChanges(plan), objects), { stage, baseName: base.name }, context);
  });
  return [...importErrors(plan, context), ...overlaps, ...emptyRemoteStateWarnings(plan, context)];
}

/**
 * Add checks to a stage's apply that keep it from touching the objects of the environments that it copies. Each
 * provider's changes are checked again before the provider is configured, because those environments may have changed
 * since the plan. Each change is then checked once more with its final values.
 */
export function withStageGuard(context: OperationContext, plan: Plan, schemas: SchemaSource): OperationContext {
  return (context.stage?.bases ?? []).reduceRight((inner, base) => withGuardOf(base, inner, plan, schemas), context);
}

function withGuardOf(given: StageBase, context: OperationContext, plan: Plan, schemas: SchemaSource): OperationContext {
  const { guard: next, stage } = context;
  invariant(stage !== undefined, "only a stage has a base");
  const settings = new Map<string, Value>();
  const base = new BaseObjects(given, schemas, settings);
  const changes = guardedChanges(plan);
  const current = changes.filter(({ deposedKey }) => deposedKey === undefined);
  const byAddress = new Map(current.map((planned) => [formatAbsResourceInstance(planned.address), planned]));
  const overlapsAt = (step: GuardedStep, value: Value): readonly Overlap[] => {
    if (step.kind === "provider") {
      const name = formatAbsProviderConfig(step.address);
      // Do not record the settings of a provider with `for_each`, because a planned change does not say which of its
      // instances applies it.
      if (providerBlock(context.config, step.address)?.forEach === undefined) settings.set(name, value);
      const own = changes.filter(({ provider }) => formatAbsProviderConfig(provider) === name);
      return findOverlaps(own, base);
    }
    const planned = step.kind === "change" && byAddress.get(formatAbsResourceInstance(step.address));
    return planned ? takenName({ ...planned, change: { ...planned.change, after: value } }, base, true) : [];
  };
  const guard: ApplyGuard = {
    async before(step, value) {
      const errors = overlapErrors(overlapsAt(step, value), { stage, baseName: given.name }, context);
      return errors.length > 0 || next === undefined ? errors : next.before(step, value);
    },
    applied: (address, value) => next?.applied(address, value),
  };
  return { ...context, guard };
}

/**
 * The changes that could harm an object of the base environment. Imports are left out, because `importErrors` reports
 * them.
 */
function guardedChanges({ changes, lifecycleRules }: Plan): readonly ResourceInstanceChange[] {
  return changes.filter((planned) => {
    const { address, change } = planned;
    if (address.resource.mode !== "managed" || change.importing !== undefined) return false;
    if (change.action === "no-op" || change.action === "forget") return false;
    return !isLocal(planned) && !isMeantToBeShared(address.resource.type) && !isAllowedByRule(lifecycleRules, address);
  });
}

function findOverlaps(changes: readonly ResourceInstanceChange[], base: BaseObjects): readonly Overlap[] {
  return changes.flatMap((planned): readonly Overlap[] => {
    const other = touchesOldObject(planned) ? base.heldBy(planned) : undefined;
    if (other !== undefined) return [{ kind: "held", planned, other }];
    return takenName(planned, base, false);
  });
}

function touchesOldObject({ address, change: { action, before } }: ResourceInstanceChange): boolean {
  if (action === "create" || isForgettingReplace(action)) return false;
  return action === "update" || !survivesDestruction(address.resource.type, fieldsOfValue(before));
}

function takenName(planned: ResourceInstanceChange, base: BaseObjects, isFinal: boolean): readonly Overlap[] {
  const other = base.namedBy(planned, planned.change.after, isFinal);
  if (other === undefined || isHarmlessCopy(planned, other)) return [];
  // If the stage's object already has this name and yet is not the base's object, it must be in another account, so
  // there is no conflict.
  const isElsewhere = base.namedBy(planned, planned.change.before, true) === other && !base.heldBy(planned);
  return isElsewhere ? [] : [{ kind: "named", planned, other }];
}

/**
 * Whether the stage only applies the same setting as its base environment, and would leave it in place when destroyed.
 * Enabling a cloud API is an example.
 */
function isHarmlessCopy({ address: { resource }, change }: ResourceInstanceChange, other: BaseObject): boolean {
  const { evidence } = proofOfData(resource.type, dataOfValue(change.after), undefined);
  const { attributes } = evidence;
  return (
    survivesDestruction(resource.type, attributes) && agreeOn(attributes.keys(), evidence, other.evidence, "differ")
  );
}
