// Plans a root whose dependencies have not been applied yet. Both `-all` and the server's run groups use it.
import { formatAbsResourceInstance } from "@landform/addrs";
import { isWhollyKnown } from "@landform/cty";
import { abridge, type DiagnosticList } from "@landform/diagnostics";
import { type DeferredChange, hasEffect } from "@landform/plan";
import type { ProjectPlan, RunResult } from "@landform/project";
import { replacesObjects } from "../link/lookups.js";
import type { DependencyReads } from "./foresee-reads.js";

/** The names of the planned roots that a root depends on. */
export interface PlannedDependencies {
  readonly all: readonly string[];
  /** The dependencies whose plans are incomplete until a later round. */
  readonly blocking: readonly string[];
  /** The direct and indirect dependencies that change objects. */
  readonly changing: readonly string[];
}

export interface AttemptOptions extends Pick<DependencyReads, "postponesLookups"> {
  /** Whether the plan is only a preview, because the root waits for the next round. Policies do not check a preview. */
  readonly isPreview: boolean;
}

interface Attempt extends Pick<DependencyReads, "postponed" | "upstreams" | "postponesLookups"> {
  readonly result: RunResult;
  readonly diags: DiagnosticList;
}

/** Plan a root by calling `start`, and find the dependencies that must be applied before its plan can be. */
export async function attemptPlan<Own extends Attempt>(
  { all, blocking, changing }: PlannedDependencies,
  start: (manner: AttemptOptions) => Promise<Own>,
): Promise<{ readonly attempt: Own; readonly awaited: readonly string[] }> {
  const attempt = await start({ postponesLookups: changing.length > 0, isPreview: blocking.length > 0 });
  const { plan } = attempt.result;
  if (plan === undefined || plan.errored) return { attempt, awaited: blocking };
  const awaited = [...new Set([...blocking, ...(changing.length > 0 ? changing : all)])];
  if (attempt.postponed.length === 0 || !replacesObjects(plan))
    return { attempt, awaited: needsAppliedOutputs(plan, attempt) ? awaited : blocking };
  // The replacements may only be caused by the deferred data sources being unknown, so the root waits for the next
  // round. Plan again with those data sources read now, for a better preview.
  const current = await start({ postponesLookups: false, isPreview: true });
  return {
    attempt: current.diags.hasErrors ? attempt : current,
    awaited,
  };
}

/**
 * Terraform plans a root after its dependencies are applied, when their outputs are known. So a root waits as a whole,
 * rather than make an unconditional replacement because of an unknown output. An exact root also waits rather than make
 * any other replacement, or defer an object.
 */
function needsAppliedOutputs(plan: ProjectPlan, attempt: Attempt): boolean {
  if (plan.exact === true && plan.deferred.length > 0) return mayReceiveUnknowns(attempt, true);
  const mayBeNeedless = plan.exact === true ? replacesObjects(plan) : plan.forcedByOutputs !== undefined;
  return mayBeNeedless && mayReceiveUnknowns({ upstreams: attempt.upstreams, postponesLookups: false }, false);
}

/** Whether a root's dependencies may give it unknown values. With a declared dependency, any changed output may. */
export function mayReceiveUnknowns(
  { upstreams, postponesLookups }: Pick<DependencyReads, "upstreams" | "postponesLookups">,
  hasDeclaredDependencies: boolean,
): boolean {
  const changing = [...upstreams.values()].filter(({ isChanging }) => isChanging);
  const hasUnknownOutput = changing.some(({ outputs }) =>
    [...outputs.values()].some(({ value }) => !isWhollyKnown(value)),
  );
  return postponesLookups || hasUnknownOutput || (hasDeclaredDependencies && changing.length > 0);
}

/** Turn a plan into a preview by marking all of its changes as deferred to the next round. */
export function deferAllChanges(plan: ProjectPlan): ProjectPlan {
  const deferred = plan.changes.filter(hasEffect).map(
    (change): DeferredChange => ({
      reason: "deferred_prereq",
      address: formatAbsResourceInstance(change.address),
      change,
    }),
  );
  const changes = plan.changes.filter((change) => !hasEffect(change));
  return { ...plan, changes, deferred: [...plan.deferred, ...deferred], outputChanges: [], invocations: [] };
}

/** Notes that tell the user which parts of a plan are deferred to its apply, or to the next round. */
export function deferredChangeNotes(
  { deferred }: ProjectPlan,
  awaited: readonly string[],
  postponed: readonly string[],
): readonly string[] {
  if (awaited.length > 0)
    return [`This root waits for the next round, in which ${awaited.join(" and ")} will be completed.`];
  const lookups = `These data sources could be affected by changes in the roots that this one depends on, so they are read during the apply: ${formatShortList(postponed.toSorted())}.`;
  const deferrals = `These need values that are known only after apply, and wait for the next round, a further plan and apply after this one: ${formatShortList(deferred.map(({ address }) => address))}.`;
  return [...(postponed.length > 0 ? [lookups] : []), ...(deferred.length > 0 ? [deferrals] : [])];
}

function formatShortList(names: readonly string[]): string {
  return abridge(names, 5).join(", ");
}
