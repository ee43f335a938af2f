import type { ResourceInstanceChange } from "@landform/plan";
import type { OutputState } from "@landform/state";
import type { LiveModule } from "../../evaluate/live-module.js";
import { isProgramCheck } from "../../graph/program-checks.js";
import type { ConfigVertex } from "../../graph/vertex.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { configureProvider } from "../configure-provider.js";
import { evaluateCheck } from "../evaluate-check.js";
import { evaluateLocal } from "../evaluate-local.js";
import { evaluateOutput } from "../evaluate-output.js";
import { evaluateProgramCheck } from "../evaluate-program-check.js";
import { evaluateVariable } from "../evaluate-variable.js";
import { expandResource } from "../expand-resource.js";
import { expandAction } from "../invocations/action-config.js";
import { planDirectInvocation } from "../invocations/plan-direct-invocation.js";
import { planTrigger } from "../invocations/plan-trigger.js";
import { recordValue } from "../walk.js";
import { checkSelfReferences } from "./check-self-references.js";
import { expandAndClaim } from "./claim-stack-instances.js";
import { planOrphans } from "./plan-orphans.js";
import { planResource } from "./plan-resource.js";
import type { PlanRun } from "./plan-run.js";

/** What planning does at each kind of vertex. The configuration was validated before. */
export function planVertex(
  vertex: ConfigVertex,
  run: PlanRun,
  outputsBefore: ReadonlyMap<string, OutputState>,
): Findings | Promise<Findings> {
  switch (vertex.kind) {
    case "variable":
      return evaluateVariable(vertex, run);
    case "local":
      return isProgramCheck(vertex) ? evaluateProgramCheck(vertex, run) : evaluateLocal(vertex, run);
    case "output":
      return evaluateOutput(vertex, run, { severity: run.options.conditionSeverity, before: outputsBefore });
    case "moduleCall":
      return expandAndClaim(vertex, run);
    case "moduleEnd":
      return nothingFound;
    case "provider":
      return configureProvider(vertex, run);
    case "expansion":
      return checkSelfReferences(vertex, run) ?? expandResource(vertex, run);
    case "resource":
      return planResource(vertex, run);
    case "orphan":
      return planOrphans(vertex, run);
    case "actionBlock":
      return expandAction(vertex, run);
    case "trigger":
      return planTrigger(vertex, run);
    case "directInvocation":
      return planDirectInvocation(vertex, run);
    case "check":
      return evaluateCheck(vertex, run, {
        hasFailed: (config, address) => run.results.checks.hasFailed(config, address),
      });
  }
}

export function recordPlanEffect(effect: Effect, run: PlanRun): void {
  if (
    effect.kind === "namedValue" &&
    effect.of === "output" &&
    isOfCall(effect.module) &&
    effect.value.kind !== "null"
  ) {
    run.results.moduleOutputs.push(effect);
  }
  if (recordValue(effect, run)) {
    if (effect.kind === "providerConfigured") run.earlyReads?.start(effect.provider);
    return;
  }
  switch (effect.kind) {
    case "change":
      run.results.addChange(effect.change, !mayBeLeftOfRound(effect.change, run));
      break;
    case "deferred":
      run.results.addDeferred(effect.deferred);
      break;
    case "invocation":
      run.results.invocations.push(effect.invocation);
      break;
    case "instanceRemoved":
      run.results.removedInstances.set(effect.instance, effect);
      break;
    case "drift":
      run.results.drift.push(effect.change);
      break;
    case "unread":
      run.results.unreadObjects++;
      break;
    case "outputChange":
      run.results.addOutputChange(effect.change);
      break;
    case "object":
      run.results.setObject(effect);
      break;
    case "undestroyable":
      run.results.undestroyable.push(effect);
      break;
    case "programCheck":
      run.results.programChecks.set(effect.address, effect.status);
      break;
    case "checkable":
      run.results.checks.expect(effect.objects);
      break;
    case "check":
      run.results.checks.add(effect.check);
      break;
  }
}

const isOfCall = ({ parent }: LiveModule): boolean => parent !== undefined;

/**
 * A round may leave a deletion with `create_before_destroy` to the next. That deletion comes after all reads anyway,
 * so it must not make their values unknown again.
 */
function mayBeLeftOfRound({ address, change }: ResourceInstanceChange, { deferralAllowed, results }: PlanRun): boolean {
  const isDeletion = deferralAllowed && change.action === "delete";
  return isDeletion && results.previousRun.getObject(address)?.createBeforeDestroy === true;
}
