import { compareAbsResourceInstances, formatAbsResourceInstance } from "@landform/addrs";
import { compareStrings, dynamicNull, type Value } from "@landform/cty";
import {
  compareInvocations,
  type LifecycleRule,
  type OutputChange,
  type Plan,
  type ResourceInstanceChange,
} from "@landform/plan";
import { listRecords, replaceRecords } from "@landform/state";
import { declaredComponents } from "../../declared-components.js";
import { variableSources } from "../../evaluate/variable-sources.js";
import type { OperationContext, PlanRequest } from "../../operation.js";
import type { Schemas } from "../../providers/schemas.js";
import { recordedChecks } from "../../resource/checks/declare-checks.js";
import { relevantAttributes } from "../relevance/relevant-attributes.js";
import { concealUnevaluated } from "./conceal-unevaluated.js";
import type { PlanResults } from "./plan-results.js";

export interface PlanParts {
  readonly context: OperationContext;
  readonly request: PlanRequest;
  readonly results: PlanResults;
  readonly schemas: Schemas;
  readonly startedAt: Date;
  readonly functionResults: ReadonlyMap<string, string>;
  readonly rules: readonly LifecycleRule[];
  readonly errored: boolean;
  /** The members that the additions contribute. */
  readonly added: Partial<Plan>;
}

/** The plan as one thing, everything in the order of addresses. */
export function assemblePlan(parts: PlanParts): Plan {
  const { context, request, results, schemas, startedAt, functionResults, rules, errored } = parts;
  const { variables, ephemeralVariables } = givenVariables(context, request);
  const { config, dialect } = context;
  const sources = variableSources(request.variables, config.module.variables, request.environmentPlaces);
  const { moduleOutputs } = results;
  const planned = {
    changes: results.changes.toSorted(byAddress),
    drift: results.drift.toSorted(byAddress),
    outputChanges: changesOfOutputs(context, request, results),
  };
  const { changes, drift, outputChanges } = concealUnevaluated(planned, context, schemas, request.priorState);
  const confirmedChecks = results.programChecksThatAre("confirmed").toSorted();
  const components = declaredComponents(config);
  let relevant: Plan["relevantAttributes"] | undefined;
  results.refreshed.setCheckResults(undefined);
  return {
    mode: request.mode,
    errored,
    terraformVersion: context.dialect.version,
    timestamp: startedAt,
    ...(functionResults.size > 0 && { functionResults }),
    variables,
    ephemeralVariables,
    ...(sources.size > 0 && { variableSources: sources }),
    ...(components.size > 0 && { components }),
    ...(results.removedInstances.size > 0 && { removedInstances: [...results.removedInstances.keys()].sort() }),
    changes,
    deferred: [...results.deferred].sort((a, b) => compareStrings(a.address, b.address)),
    drift,
    outputChanges,
    invocations: [...liveInvocations(results)].sort(compareInvocations),
    checkResults: recordedChecks(results.checks, context.dialect),
    targets: request.targets,
    excludes: request.excludes,
    forceReplace: request.forceReplace,
    ...(rules.length > 0 && { lifecycleRules: rules }),
    ...(confirmedChecks.length > 0 && { confirmedChecks }),
    ...(request.invoke !== undefined && { invoke: request.invoke }),
    ...(context.exact === true && { exact: true }),
    ...(request.followsRound === true && request.mode === "normal" && { mayFollowRound: true }),
    ...(!request.refresh && { skippedRefresh: true }),
    // A destroy plan reads nothing.
    ...(request.minimalRefresh === true && {
      unreadObjects: request.mode === "destroy" ? changes.length : results.unreadObjects,
    }),
    // Following every reference is costly, and a plan without drift that is only shown as text never asks.
    get relevantAttributes() {
      relevant ??= relevantAttributes({ config, dialect }, schemas, { changes, outputChanges, moduleOutputs });
      return relevant;
    },
    // Its records keep their previous addresses, as its check results do. Those of the prior state have moved.
    previousRunState: replaceRecords(results.previousRun.snapshot(), () => true, listRecords(request.priorState)),
    priorState: results.refreshed.snapshot(),
    backend: request.backend,
    ...parts.added,
  };
}

/** A deletion can be deferred or withdrawn after its invocations were planned. */
function liveInvocations({ invocations, changes }: PlanResults): Plan["invocations"] {
  if (invocations.length === 0) return invocations;
  const changed = new Set(changes.map(({ address }) => formatAbsResourceInstance(address)));
  return invocations.filter(
    ({ trigger }) => trigger === undefined || changed.has(formatAbsResourceInstance(trigger.resource)),
  );
}

function byAddress(a: ResourceInstanceChange, b: ResourceInstanceChange): number {
  return compareAbsResourceInstances(a.address, b.address) || compareStrings(a.deposedKey ?? "", b.deposedKey ?? "");
}

/**
 * Outputs that are no longer declared are deleted, and all of them when everything goes away, with the values that they
 * have by then. No target names them, and what is left beside what is excluded are resources.
 */
function changesOfOutputs(
  { config }: OperationContext,
  { mode, priorState, targets, excludes, invoke }: PlanRequest,
  results: PlanResults,
): readonly OutputChange[] {
  const changes = [...results.outputChanges];
  const { outputs } = mode === "destroy" ? results.refreshed : priorState;
  for (const [name, { value, sensitive }] of targets.length + excludes.length > 0 || invoke !== undefined
    ? []
    : outputs) {
    if (mode !== "destroy" && config.module.outputs.has(name)) continue;
    changes.push({ name, action: "delete", before: value, after: dynamicNull, sensitive });
  }
  return changes.sort((a, b) => compareStrings(a.name, b.name));
}

function givenVariables({ config }: OperationContext, { variables }: PlanRequest) {
  const kept = new Map<string, Value>();
  const ephemeralVariables: string[] = [];
  for (const [name, { value }] of variables) {
    if (config.module.variables.get(name)?.ephemeral === true) ephemeralVariables.push(name);
    else kept.set(name, value);
  }
  return { variables: kept, ephemeralVariables };
}
