import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import {
  type HeadStart,
  landformSwitch,
  noPolicies,
  type Policies,
  type Project,
  type ProjectPlan,
  type RunResult,
  runPlan,
  withDeferringProviders,
  withoutCreatingWorkspace,
  workspacesIfMissing,
} from "@landform/project";
import type { LinkedRoot } from "../link/link-roots.js";
import { changesObjects } from "../link/lookups.js";
import { crossRootVariableLinks, dependencyOutputsFromPlan, inputsWithDependencyOutputs } from "../link/upstream.js";
import type { PlannedMoves } from "../moves/plan-moves.js";
import type { RootsRun } from "../root.js";
import type { RootLink, RootPlan, RootsPlan } from "../roots-plan.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";
import { staleDependentNotes, survivingDependentNotes } from "../select/left-out-roots.js";
import { type SelectedRoots, withFallbackSources } from "../select/select-roots.js";
import { waitingPlan } from "../units/unit-runs.js";
import { withPolicyResult } from "./check-roots.js";
import { createRemoteStateHook, type DependencyReads } from "./foresee-reads.js";
import { withKnownInputs } from "./known-inputs.js";
import { attemptPlan, deferAllChanges, deferredChangeNotes, mayReceiveUnknowns } from "./plan-dependent.js";
import { rootHooks, rootSettings } from "./run-root.js";
import type { UpstreamRoots } from "./upstream-roots.js";

export type Planned = Omit<RootPlan, "dependsOn">;

/** What the plans of one round share. `run` and `headStart` are those of one root. */
export interface Planning {
  readonly mode: RootsPlan["mode"];
  readonly policies: Policies;
  readonly onlyExplains: boolean;
  readonly set: SelectedRoots;
  readonly selected: ReadonlySet<string>;
  readonly run: RootsRun;
  readonly headStart?: HeadStart | undefined;
  readonly upstreams: UpstreamRoots;
  readonly moves: PlannedMoves;
  /** For each planned root, the names of those that change objects among itself and all its dependencies. */
  readonly changing: Map<string, readonly string[]>;
}

/** Plan one root with the planned outputs of the roots `before` it. */
export async function planRoot(loaded: LinkedRoot, before: readonly RootPlan[], planning: Planning): Promise<Planned> {
  const { name } = loaded;
  const unread = new DiagnosticList();
  const upstreams = await planning.upstreams.of(loaded, unread);
  const inputs = { upstreams, isPlanned: suppliesPlannedOutputs(planning), isDestroy: planning.mode === "destroy" };
  const ready = unread.hasErrors
    ? { value: loaded, diagnostics: [] }
    : await withKnownInputs(loaded, inputs, planning.run);
  const { value: root } = ready;
  if (root === undefined) return waitingPlan(name, before);
  unread.addAll(ready.diagnostics);
  const { run } = planning;
  run.report(name, unread.items, root.project.lookup);
  if (unread.hasErrors) return failedPlan(name, unread.items, []);
  const changing = [...new Set(before.flatMap((each) => planning.changing.get(each.name) ?? []))];
  const above = {
    all: before.map((each) => each.name),
    blocking: before.filter((each) => blocksDependents(each, planning)).map((each) => each.name),
    changing,
  };
  const { attempt, awaited } = await attemptPlan(above, ({ postponesLookups, isPreview }) =>
    startRun(root, { upstreams, postponesLookups }, isPreview ? { ...planning, policies: noPolicies } : planning),
  );
  const { project, diags, result, postponed, links, foreseeRead } = attempt;
  const { plan } = result;
  const warnings = diags.items;
  run.report(name, warnings, withFallbackSources(project.lookup, planning.set.sources));
  if (plan === undefined || diags.hasErrors) return failedPlan(name, warnings, links);
  // Treat a renamed root as changing, because its state reaches the new location only during the apply.
  const isRenamed = planning.moves.transferOf(name)?.renamedFrom !== undefined;
  if (planning.mode !== "destroy")
    planning.upstreams.setPlanned(name, {
      ...dependencyOutputsFromPlan(plan),
      ...(isRenamed && { isChanging: true }),
      isOnlyPlanned: await lacksWorkspace(project, plan),
    });
  if (planning.mode === "normal")
    planning.changing.set(name, changesObjects(plan, project.root) ? [...changing, name] : changing);
  const notes = [
    ...deferredChangeNotes(plan, awaited, postponed),
    ...(await unselectedDependentNotes(root, plan, planning)),
  ];
  if (awaited.length > 0) {
    const preview = { project, plan: deferAllChanges(plan) };
    return { name, status: "waiting", links, findings: [], warnings, shown: preview, foreseeRead, notes };
  }
  const planned = {
    name,
    status: plan.deferred.length === 0 ? "planned" : "partial",
    links,
    findings: [],
    warnings,
    content: { project, plan },
    shown: { project, plan },
    foreseeRead,
    notes,
  } as const;
  return withPolicyResult(planned, attempt, planning.policies, run);
}

/** A run that only reads plans a new workspace without creating it. */
async function lacksWorkspace(project: Project, { metadata }: ProjectPlan): Promise<boolean> {
  return metadata.lineage === "" && (await workspacesIfMissing(project)) !== undefined;
}

/**
 * Whether a root's dependents must wait for the next round: its plan is incomplete, or is refresh-only and changes
 * outputs.
 */
function blocksDependents(root: RootPlan, { mode }: Planning): boolean {
  const { content } = root;
  if (content === undefined || content.plan.deferred.length > 0) return true;
  return mode === "refresh-only" && changesOutputs(content.plan);
}

function changesOutputs({ outputChanges }: ProjectPlan): boolean {
  return outputChanges.some(({ action }) => action !== "no-op");
}

interface Attempt extends DependencyReads, Pick<RootPlan, "foreseeRead"> {
  readonly project: Project;
  readonly result: RunResult;
  /** The diagnostics from the policy checks of the plan. */
  readonly findings: readonly Diagnostic[];
  readonly diags: DiagnosticList;
}

/** Returns a test for whether a root supplies its planned outputs rather than its stored ones. */
function suppliesPlannedOutputs({ mode, selected }: Pick<Planning, "mode" | "selected">): (root: string) => boolean {
  return (root) => mode !== "destroy" && selected.has(root);
}

/** Plan a root and check its policies, leaving the run paused before its apply. */
async function startRun(
  root: LinkedRoot,
  { upstreams, postponesLookups }: Pick<DependencyReads, "upstreams" | "postponesLookups">,
  { set, selected, run, mode, policies, moves, onlyExplains, headStart }: Planning,
): Promise<Attempt> {
  const links = crossRootVariableLinks(root, upstreams);
  const foresight: DependencyReads = { upstreams, postponesLookups, links, postponed: [] };
  // Both opening and locking its state would create the workspace of a destroyed stage again.
  const staysGone = onlyExplains && root.settings.isStage && (await workspacesIfMissing(root.project)) !== undefined;
  const linked = withCrossRootSecretsMasked(staysGone ? withoutCreatingWorkspace(root.project) : root.project, links);
  const receivesUnknowns = mayReceiveUnknowns(foresight, root.settings.dependsOn.length > 0);
  const project = receivesUnknowns ? withDeferringProviders(linked) : linked;
  const diags = new DiagnosticList();
  const findings = new DiagnosticList();
  const isDestroy = mode === "destroy";
  diags.addAll(root.inputs.diagnostics);
  const isPlanned = suppliesPlannedOutputs({ mode, selected });
  const variables = inputsWithDependencyOutputs(root, upstreams, { isPlanned, mayBeMissing: isDestroy }, diags);
  const foreseeRead = createRemoteStateHook(root, set, foresight, diags);
  // A destroy reads only stored outputs. An exact root defers only because of other roots.
  const defers = !isDestroy && (receivesUnknowns || (await landformSwitch(project, "exact")) !== true);
  const options = { ...run.options, ...(defers && { allowDeferral: true }) };
  const result: RunResult = diags.hasErrors
    ? { kind: "failed" }
    : await runPlan(
        {
          ...rootSettings(root.name, { ...run, options, ...(staysGone && { lock: false }) }),
          ...moves.requestOf(root.name, project),
          goal: "plan",
          isOnlyShown: run.isOnlyShown,
          isStage: root.settings.isStage,
          project,
          variables,
          policies,
          foreseeRead,
          headStart,
        },
        rootHooks(root.name, run, (found, step) => (step === "policies" ? findings : diags).addAll(found)),
      );
  return { ...foresight, foreseeRead, project, result, findings: findings.items, diags };
}

/** Notes that name the unselected dependent roots whose inputs this plan changes or destroys. */
async function unselectedDependentNotes(
  { name }: LinkedRoot,
  plan: ProjectPlan,
  { set, selected, mode, run }: Planning,
): Promise<readonly string[]> {
  if (mode === "destroy") return survivingDependentNotes(name, set, selected, run);
  return changesOutputs(plan) ? staleDependentNotes(name, set, selected) : [];
}

export function failedPlan(name: string, found: readonly Diagnostic[], links: RootLink[]): Planned {
  const findings = found.filter(({ severity }) => severity === "error");
  return { name, status: "failed", links, findings, notes: ["Planning failed."] };
}
