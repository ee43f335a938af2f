import { dynamicNull, isWhollyKnown, nullValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { ApplyStanding } from "@landform/engine";
import type { AppliedCounts, PausedRun, ProjectPlan, StateVersion } from "@landform/project";
import type { State } from "@landform/state";
import { secretNames } from "../link/upstream.js";
import type { RootsRun } from "../root.js";
import { isUnfinished, type RootLink, type RootPlan } from "../roots-plan.js";
import { rootHooks, rootSettings } from "./run-root.js";

export interface RootOutcome {
  readonly name: string;
  /** "waiting": the root needs another round. "skipped": it was not applied, for the given `reason`. */
  readonly status: "applied" | "waiting" | "failed" | "skipped";
  readonly reason?: string;
  /** Whether the apply failed with an error that a Terragrunt `ignore` rule matches, so that other roots continue. */
  readonly isIgnored?: boolean;
  /** Whether the apply failed with an error that a Terragrunt `retry` rule matches, so that the root is planned again. */
  readonly isRetried?: boolean;
  /** The counts of changed objects, one entry for each round in which the root was applied. */
  readonly counts: readonly AppliedCounts[];
  /** What has become of the changes of an apply that has failed or was interrupted. */
  readonly standing?: ApplyStanding;
  readonly state?: State;
}

/** Apply one root, with the outputs of the roots `before` it. A Terragrunt unit adds its hooks and its error rules. */
export async function applyRoot(
  root: RootPlan,
  paused: PausedRun,
  { version, canPlanAgain }: { readonly version: StateVersion | undefined; readonly canPlanAgain: boolean },
  before: readonly RootOutcome[],
  run: RootsRun,
): Promise<RootOutcome> {
  const { name } = root;
  const diags = new DiagnosticList();
  const resume = async (resolved: ReadonlyMap<string, Value>, own: RootsRun, links: readonly RootLink[] = []) => {
    root.links.push(...links, ...linksToNewSecrets(root, before));
    const found = new DiagnosticList();
    const hooks = rootHooks(name, run, (each) => found.addAll(each));
    return { value: await paused.resume(rootSettings(name, own), hooks, resolved, version), diagnostics: found.items };
  };
  const applyPlainRoot = async () => {
    const { value, diagnostics } = await resume(resolvedInputs(paused.plan, root, before), run);
    diags.addAll(diagnostics);
    return { value, rule: undefined };
  };
  const applied =
    root.unit && root.content
      ? await root.unit.apply({ ...root.content, canPlanAgain }, appliedOutputs(before), run, resume, diags)
      : await applyPlainRoot();
  run.report(name, diags.items, root.content?.project.lookup);
  const result = applied?.value;
  const stopped = result?.kind === "failed" && result.standing ? { standing: result.standing } : {};
  if (applied?.rule === "ignore")
    return { name, status: "failed", counts: [], ...stopped, isIgnored: !diags.hasErrors };
  const counts = result && result.kind !== "paused" && result.counts ? [result.counts] : [];
  if (applied?.rule === "retry") return { name, status: "waiting", counts, ...stopped, isRetried: true };
  if (result?.kind !== "applied" || diags.hasErrors) return { name, status: "failed", counts, ...stopped };
  return { name, status: isUnfinished(root) ? "waiting" : "applied", counts, state: result.state };
}

/**
 * Find the dependencies' outputs that turned out to be secret only during the apply, because they were unknown in the
 * plan.
 */
function linksToNewSecrets({ links }: RootPlan, before: readonly RootOutcome[]): readonly RootLink[] {
  return links.flatMap((link) => {
    const known = link.secretOutputs ?? [];
    const added = secretNames(appliedOutputs(before)(link.root) ?? new Map()).filter((name) => !known.includes(name));
    return added.length === 0 ? [] : { ...link, secretOutputs: [...known, ...added] };
  });
}

/** The final values of variables that come from other roots' outputs, and were unknown in the plan. */
function resolvedInputs(
  plan: ProjectPlan,
  { links }: RootPlan,
  before: readonly RootOutcome[],
): ReadonlyMap<string, Value> {
  const resolved = new Map<string, Value>();
  for (const link of links) {
    const state = before.find(({ name }) => name === link.root)?.state;
    if (link.kind !== "variable" || state === undefined || plan.mode === "destroy") continue;
    const planned = plan.variables.get(link.variable);
    if (planned === undefined || !isWhollyKnown(planned))
      resolved.set(
        link.variable,
        state.outputs.get(link.output)?.value ?? nullValue(planned?.type ?? dynamicNull.type),
      );
  }
  return resolved;
}

export function hasStopped({ status, isIgnored }: RootOutcome): boolean {
  return (status === "failed" && !isIgnored) || status === "skipped";
}

export function appliedOutputs(outcomes: readonly RootOutcome[]) {
  return (root: string) => outcomes.find(({ name }) => name === root)?.state?.outputs;
}
