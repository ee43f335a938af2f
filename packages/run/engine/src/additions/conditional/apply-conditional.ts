import { formatAbsResourceInstance } from "@landform/addrs";
import { asMap, isWhollyKnown, objectValue, type Value } from "@landform/cty";
import { DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";
import { evaluateConfig } from "../../resource/evaluate-config.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { applyInstance, declaredInstance } from "../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { isChange } from "../../walk/apply/change-tally.js";
import { unmarked } from "../common/object-names.js";
import { stillExists } from "../doubted-objects/doubted-objects.js";
import { decide } from "./decide.js";
import type { InPlacePlan } from "./plan-in-place.js";
import { isPostponed } from "./postponed-destructions.js";
import { withSecondAttempt } from "./retry-successor.js";
import type { Schedule } from "./schedule.js";
import { withReplaceAdvice } from "./substitute-updates.js";

const skipped: Findings = { ...nothingFound, isSkipped: true };

/**
 * Run one vertex of the apply graph. This replaces `applyVertex` if the plan has conditional changes, which are
 * replacements or creations that the apply skips if they turn out to be unnecessary.
 */
export async function applyScheduled(vertex: Vertex, schedule: Schedule, run: ApplyRun): Promise<Findings> {
  const findings = await schedule.track(vertex, () => takeStep(vertex, schedule, run));
  if (vertex.kind !== "apply" || !hasErrors(findings.diagnostics)) return findings;
  const { change } = vertex;
  const { decisions } = schedule;
  const isBesideOld = change.change.action === "create-then-delete" && decisions.planToKeep(change) === undefined;
  const suffixes = isBesideOld ? decisions.keptSuffixesOf(change) : [];
  return suffixes.length > 0 ? withReplaceAdvice(findings, suffixes, "suffix", run) : findings;
}

async function takeStep(vertex: Vertex, schedule: Schedule, run: ApplyRun): Promise<Findings> {
  if (vertex.kind === "destroy" && isPostponed(vertex)) {
    schedule.postponed.pass(vertex.change);
    return nothingFound;
  }
  if (vertex.kind === "apply" && vertex.change.condition !== undefined) return applyConditional(vertex, schedule, run);
  if (isChange(vertex) && !(await mayStart(vertex, schedule, run))) return skipped;
  const attempt = async () => run.providerFunctions.settle(() => schedule.execute(vertex));
  const findings = await withSecondAttempt(vertex, attempt, schedule, run);
  const possibleBlockers = schedule.overtaken.get(vertex) ?? [];
  // Suggest a collision only for a failed update, which took a new value from one of these objects. A new object shares
  // many values with others of its type anyway, so a failed creation is no evidence.
  const mayHaveCollided =
    vertex.kind === "apply" && vertex.change.change.action === "update" && possibleBlockers.length > 0;
  return mayHaveCollided ? withReplaceAdvice(findings, possibleBlockers, "overtaken", run) : findings;
}

/**
 * Apply a conditional change: keep or update the existing object if the final values allow that, and otherwise replace
 * or create it as planned.
 */
async function applyConditional(vertex: ApplyVertex, schedule: Schedule, run: ApplyRun): Promise<Findings> {
  if (!(await schedule.waitForJointDecision(vertex))) return skipped;
  const diags = new DiagnosticList();
  const effects: Effect[] = [];
  const verdict = await decide(vertex, schedule.decisions, run, effects, diags);
  if (verdict === undefined) return { diagnostics: diags.items, effects };
  if (verdict === "as planned") return makeAsPlanned(vertex, schedule, run);
  const kept = await keep(vertex, verdict, schedule, run);
  return { ...kept, diagnostics: [...diags.items, ...kept.diagnostics] };
}

async function keep(vertex: ApplyVertex, decided: InPlacePlan, schedule: Schedule, run: ApplyRun): Promise<Findings> {
  const { resource, change } = vertex;
  const { action, after } = decided.plan.change;
  run.context.onEvent?.({
    kind: "decided",
    address: change.address,
    planned: change.condition === "objectIsGone" ? "create" : "replace",
    outcome: action === "no-op" ? "keep" : "update",
  });
  if (action !== "no-op" && !(await mayUpdate(vertex, after, schedule))) return skipped;
  const update: ApplyVertex = {
    kind: "apply",
    resource,
    change: { ...change, change: { ...change.change, action: "update" } },
  };
  const findings = await applyInstance(update, run, decided);
  const isSubstituteUpdate = action !== "no-op";
  if (hasErrors(findings.diagnostics))
    return isSubstituteUpdate ? withReplaceAdvice(findings, [change], "substituteUpdate", run) : findings;
  if (isSubstituteUpdate)
    schedule.substituteUpdates.push({ ...update, change: { ...change, change: decided.plan.change } });
  // Only now release the steps that wait for the old object's destruction. The update takes the place of that
  // destruction, and may have freed a value, such as a name, that one of those steps needs.
  schedule.postponed.decide(change, "keep");
  return findings;
}

async function makeAsPlanned(vertex: ApplyVertex, schedule: Schedule, run: ApplyRun): Promise<Findings> {
  const { change, resource } = vertex;
  schedule.decisions.confirm([change]);
  if (!(await mayCreate(vertex, schedule, run))) return skipped;
  const overwrites = change.condition === "objectIsGone" && run.working.getObject(change.address) !== undefined;
  if (!overwrites) return withSecondAttempt(vertex, () => applyInstance(vertex, run), schedule, run);
  const findings = await applyInstance(vertex, run);
  if (!hasErrors(findings.diagnostics)) return findings;
  // If the service rejects the creation, the provider may return the existing object as tainted. Keep that out of the
  // state, or the next apply would destroy the object.
  const refusal = stillExists(
    formatAbsResourceInstance(change.address),
    "needs a change that the plan did not show",
    resource.config.range,
  );
  return {
    diagnostics: [refusal, ...findings.diagnostics],
    effects: findings.effects.filter(({ kind }) => kind !== "object"),
  };
}

/**
 * Wait until no postponed destruction holds up `vertex`. Resolves to false if the step must be skipped, as after a
 * failure. `mayUpdate` and `mayCreate` do the same for an update and a creation.
 */
async function mayStart(vertex: Vertex, schedule: Schedule, run: ApplyRun): Promise<boolean> {
  if (schedule.postponed.isClear(vertex)) return true;
  if (!schedule.mayOvertake(vertex)) return schedule.waitForTurn(vertex);
  if (vertex.kind !== "apply") return true;
  const { action } = vertex.change.change;
  if (action !== "read" && action !== "update") return mayCreate(vertex, schedule, run);
  return action === "read" || mayUpdate(vertex, await finalValues(vertex, run), schedule);
}

function mayUpdate(vertex: ApplyVertex, values: Value, schedule: Schedule): Promise<boolean> {
  const { change } = vertex;
  const { blockingObjects } = schedule.decisions;
  const inTheWay = blockingObjects.ofUpdate(change, values);
  const isNeeded = schedule.isAwaited(vertex) || change.condition !== undefined;
  const possibleBlockers = [...inTheWay, ...blockingObjects.possibleBlockersOf(change, values)];
  return schedule.waitForPossibleBlockers(vertex, possibleBlockers, isNeeded ? () => inTheWay : undefined);
}

async function mayCreate(vertex: ApplyVertex, schedule: Schedule, run: ApplyRun): Promise<boolean> {
  if (schedule.postponed.isClear(vertex) || !schedule.mayOvertake(vertex)) return schedule.waitForTurn(vertex);
  const { change } = vertex;
  const { blockingObjects } = schedule.decisions;
  const values = await finalValues(vertex, run);
  const inTheWay = () => [change, ...blockingObjects.ofCreation(change, values)];
  const possibleBlockers = [
    change,
    ...blockingObjects.possibleBlockersOf(change, values),
    ...blockingObjects.possibleBlockersOfOtherTypes(change, values),
  ];
  return schedule.waitForPossibleBlockers(vertex, possibleBlockers, schedule.isAwaited(vertex) ? inTheWay : undefined);
}

/** The planned object, with its unknown attributes replaced by what the configuration evaluates to now. */
async function finalValues(vertex: ApplyVertex, run: ApplyRun): Promise<Value> {
  const planned = unmarked(vertex.change.change.after);
  // Ignore errors here, because applying the change evaluates the same expressions and reports them.
  const ignored = new DiagnosticList();
  const instance = declaredInstance(vertex, run, ignored)?.instance;
  const config = instance && (await evaluateConfig(instance, ignored));
  if (config === undefined) return planned;
  const known = [...asMap(planned)].filter(([, value]) => isWhollyKnown(value));
  return objectValue(new Map([...asMap(unmarked(config)), ...known]));
}
