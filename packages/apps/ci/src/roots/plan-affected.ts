import { addToGroup, type Diagnostic, hasErrors, invariant, isLossReport } from "@landform/diagnostics";
import {
  initNeededRoots,
  isUnfinished,
  planRoots,
  type Root,
  type RootPlan,
  type RootSet,
  type RootsPlan,
  type RootsRun,
  reviewedRoots,
  rootNamesInWorkingDirectory,
  type SelectedRoots,
  selectRoots,
} from "@landform/multi-root";
import type { Policies } from "@landform/project";
import type { PlannedRoot } from "../compare/compare-changes.js";
import { type PlannedChanges, plannedChanges } from "../compare/planned-changes.js";
import type { CiJob } from "../job/ci-job.js";
import { createDigest } from "../job/review-key.js";
import { checkStatesOutliveJob } from "../record/root-state.js";
import type { Report, ReportEntry, ReportOutcome } from "../report/report.js";
import { withoutInstanceKeys } from "../report/without-keys.js";
import { isForReviewers, isReviewWarning, withoutDetails } from "../stored/stored-plan.js";
import { checkPolicyLocations } from "./committed-policies.js";
import { type Affected, directoryOf, findAffectedRoots } from "./find-affected.js";
import { checkMissingFiles, findMissingFiles } from "./missing-files.js";
import { maskSecretsInDrift } from "./outside-secrets.js";
import { withRemovedRoots } from "./removed-roots.js";

/** A run that also keeps the errors and losses that it reports, by root, for the comment. */
export interface RecordingRun extends RootsRun {
  readonly errors: Map<string | undefined, Diagnostic[]>;
  readonly losses: Map<string | undefined, Diagnostic[]>;
}

export function runRecordingDiagnostics(run: RootsRun): RecordingRun {
  const errors: RecordingRun["errors"] = new Map();
  const losses: RecordingRun["losses"] = new Map();
  const report: RootsRun["report"] = (root, diagnostics, sources) => {
    for (const each of diagnostics) if (each.severity === "error") addToGroup(errors, root, each);
    for (const each of diagnostics.filter(isLossReport)) addToGroup(losses, root, each);
    run.report(root, diagnostics, sources);
  };
  return { ...run, report, errors, losses };
}

/** The command that a plan is made for. Only "plan" stops if some roots cannot be initialized or loaded. */
export type Purpose = "plan" | "apply" | "drift";

export interface AffectedPlan extends Pick<Affected, "dependsOnJob"> {
  readonly set: RootSet;
  readonly linked: SelectedRoots;
  readonly first: RootsPlan;
  /** The changed configuration files that no root reads. */
  readonly unread: readonly string[];
  /** The Terragrunt units that an `exclude` block leaves out of every plan. */
  readonly excluded: readonly string[];
  readonly rootNamed: (name: string) => Root;
  /** The roots that a root depends on, directly or not. */
  readonly dependenciesOf: (name: string) => readonly string[];
  readonly replan: (names: readonly string[], applied: readonly RootPlan[]) => Promise<RootsPlan>;
}

/** Open the repository's roots and report their diagnostics. Returns undefined after errors. */
export async function openRootSet(job: CiJob, run: RootsRun): Promise<RootSet | undefined> {
  const { value: set, diagnostics } = await job.openRoots(job.env);
  run.report(undefined, diagnostics, set.sources);
  return hasErrors(diagnostics) ? undefined : set;
}

/**
 * Plan the roots changed since commit `since` and their dependents, or all roots without `since`. Undefined after
 * errors.
 */
export async function planAffectedRoots(
  job: CiJob,
  since: string | undefined,
  purpose: Purpose,
  policies: Policies,
  run: RecordingRun,
) {
  const opened = await openRootSet(job, run);
  const set = opened && purpose !== "drift" ? await withRemovedRoots(job, opened, since, run) : opened;
  const affected = set && (await findAffectedRoots(job, set, since, [], run));
  return affected && initAndPlanRoots(job, set, affected, purpose, policies, run);
}

/** Initialize and plan the `affected` roots. Undefined after errors. */
export async function initAndPlanRoots(
  job: CiJob,
  set: RootSet,
  affected: Affected,
  purpose: Purpose,
  policies: Policies,
  run: RecordingRun,
): Promise<AffectedPlan | undefined> {
  const isDriftCheck = purpose === "drift";
  const { names, unread = [], unlinked = [] } = affected;
  job.say(
    `Planning ${names.length} of ${rootNamesInWorkingDirectory(set).length} roots${names.length === 0 ? "" : `: ${names.join(", ")}`}`,
  );
  const excluded = rootNamesInWorkingDirectory(set).filter((name) => set.roots.get(name)?.unit?.isExcluded);
  if (excluded.length > 0) job.say(`An exclude block leaves out: ${excluded.join(", ")}`);
  const roots = names.flatMap((name) => set.roots.get(name) ?? []);
  const missing = await findMissingFiles(job.checkout);
  await checkMissingFiles(missing, roots);
  if (!isDriftCheck) checkPolicyLocations(job, roots.filter(({ former }) => former === undefined).map(directoryOf));
  const ready = await initNeededRoots(set, { names }, run);
  const linked = await (purpose !== "plan"
    ? selectRootsWithoutErrors(ready, names, run)
    : run.errors.size === 0 && selectRoots(ready, { names }, run));
  if (!linked) return undefined;
  // Only the first plan reports the removed roots. A later one would say that those of other rounds are left as they are.
  const replan = async (selected: readonly string[], earlier: readonly RootPlan[], removed: readonly string[] = []) => {
    // Leave out the roots that have only waited, so that their next plans keep the notes about abandoned states.
    const applied = earlier.filter(({ content }) => content !== undefined);
    const plan = await planRoots({ ...linked, selected, removed, unlinked }, { policies, applied }, run);
    await checkMissingFiles(missing, roots, plan.roots);
    if (!isDriftCheck) await checkStatesOutliveJob(job, plan);
    return plan;
  };
  const first = await replan(linked.selected, [], affected.removed);
  const rootNamed = (name: string): Root => {
    const root = set.roots.get(name);
    invariant(root !== undefined, "a planned root is in the set");
    return root;
  };
  const dependenciesOf = (name: string): readonly string[] => {
    const reached = new Set([name]);
    // A root's direct dependencies. For a removed root these are its former dependents, which must be applied before it
    // is destroyed.
    const nearest = (each: string): readonly string[] => {
      const { former, dependsOn = [] } = linked.roots.get(each) ?? {};
      const own = former ? former.users.filter((user) => set.roots.has(user)) : dependsOn;
      return [...own, ...(first.roots.find((root) => root.name === each)?.dependsOn ?? [])];
    };
    for (const each of reached) for (const other of nearest(each)) reached.add(other);
    return [...reached].slice(1);
  };
  return {
    set,
    linked,
    first,
    unread,
    excluded,
    rootNamed,
    dependenciesOf,
    replan,
    dependsOnJob: affected.dependsOnJob,
  };
}

async function selectRootsWithoutErrors(set: RootSet, names: readonly string[], run: RecordingRun) {
  const select = () => selectRoots(set, { names: names.filter((name) => !run.errors.has(name)) }, run);
  return (await select()) ?? (run.errors.has(undefined) ? undefined : select());
}

export type RootChanges = PlannedRoot & PlannedChanges;

export async function changesOfRoot(job: CiJob, root: RootPlan): Promise<RootChanges> {
  const { name, content, shown = content } = root;
  const digest = (parts: readonly string[]): string => createDigest(job.key, true)(["value", name, ...parts], 12);
  const planned = shown && (await plannedChanges(shown, { texts: credentialsOf(job), digest }));
  return { name, isUnfinished: isUnfinished(root), changes: [], unchanged: () => undefined, ...planned };
}

/** The forge token and review key, to be masked in plans. A file or a -var option could bring them into a value. */
export function credentialsOf({ key, settings }: CiJob): readonly string[] {
  return [settings.token, key.secret ?? settings.token];
}

/** Like the error that first named them, the list of unconfirmed objects has no instance keys. */
function reviewWarningsOf({ warnings = [] }: RootPlan): readonly Diagnostic[] {
  return warnings
    .filter(isReviewWarning)
    .flatMap((each) => (each.extra?.kind === "unconfirmedObjects" ? withoutInstanceKeys([each]) : each));
}

/** Build a report entry for each planned or removed root. Only the HTML page needs `withGraph`. */
export async function reportEntriesOf(job: CiJob, plan: RootsPlan, withGraph = false): Promise<readonly ReportEntry[]> {
  const roots = new Map(plan.roots.map((root) => [root.name, root]));
  const withChecks = (await maskSecretsInDrift(plan)).roots.map((root) => ({
    ...root,
    findings: [...new Set([...root.findings, ...reviewWarningsOf(root)])],
  }));
  const reviewed = await reviewedRoots(
    { ...plan, roots: withChecks },
    { view: withGraph ? "html" : "markdown", secrets: credentialsOf(job) },
  );
  return reviewed.map(({ name, notes, findings, details }) => ({
    name,
    outcome: outcomeOf(roots.get(name)),
    plan: details,
    notes,
    diagnostics: findings,
  }));
}

function outcomeOf(root: RootPlan | undefined): ReportOutcome {
  if (root === undefined) return "planned";
  if (root.status === "partial") return "waiting";
  const isDenied = root.findings.some(({ severity, extra }) => severity === "error" && extra?.kind === "policy");
  return root.status === "failed" && isDenied ? "denied" : root.status;
}

/**
 * Add the errors recorded by `run`, such as those of init and apply, to `entries`, and strip details that may hold
 * secrets.
 */
export function withRunErrors(
  entries: readonly ReportEntry[],
  { errors }: RecordingRun,
): Required<Pick<Report, "entries" | "diagnostics">> {
  const named = new Set(entries.map(({ name }) => name));
  const known = entries.map((entry): ReportEntry => {
    const found = hasErrors(entry.diagnostics) ? [] : (errors.get(entry.name) ?? []);
    return found.length === 0 ? entry : { ...entry, outcome: "failed", diagnostics: [...entry.diagnostics, ...found] };
  });
  const others = [...errors].flatMap(([name, diagnostics]): readonly ReportEntry[] =>
    name === undefined || named.has(name) ? [] : [{ name, outcome: "failed", diagnostics }],
  );
  const published = [...known, ...others].map((each) => ({
    ...each,
    diagnostics: each.diagnostics.flatMap(withoutSecretDetails),
  }));
  return { entries: published, diagnostics: errors.get(undefined) ?? [] };
}

/**
 * Strip the details of an error, which may quote the job's secrets. CI systems mask secrets in logs, but not in
 * comments.
 */
function withoutSecretDetails(diagnostic: Diagnostic): readonly Diagnostic[] {
  // A loss quotes no value. The apply's report adds it in full, from `RecordingRun.losses`.
  if (isLossReport(diagnostic)) return [];
  return isForReviewers(diagnostic)
    ? [diagnostic]
    : withoutInstanceKeys([withoutDetails(diagnostic, "The job's log has the details.")]);
}
