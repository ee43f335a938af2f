import { isWhollyKnown } from "@landform/cty";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import {
  noPolicies,
  type PlanningOptions,
  type Policies,
  type Project,
  type ProjectPlan,
  type RunResult,
  runPlan,
} from "@landform/project";
import type { State } from "@landform/state";
import { withPolicyResult } from "./check-roots.js";
import { withDeferringProviders } from "./deferring-providers.js";
import { withForeignReads } from "./foreign-reads.js";
import { type Foresight, foreseeReads } from "./foresee-reads.js";
import { FormerSecretsWatch } from "./former-secrets-watch.js";
import { withKeptObjectsChecked } from "./kept-objects.js";
import { withKnownInputs } from "./known-inputs.js";
import { staleNotes, survivorNotes } from "./left-out-roots.js";
import type { LinkedRoot } from "./link-roots.js";
import { changesObjects, replacesObjects } from "./lookups.js";
import { MarksKeeper } from "./marks-keeper.js";
import { withOtherStates } from "./other-states.js";
import { linkToUnrecorded, unrecordedRoots } from "./received-secrets.js";
import type { RootsRun } from "./root.js";
import { ownAddresses } from "./root-addresses.js";
import { isUnplanned, type RootLink, type RootPlan, type RootsPlan } from "./roots-plan.js";
import { rootHooks, rootSettings } from "./run-root.js";
import { keyBlocksOf } from "./secret-keys.js";
import { redactDiagnostics, redactingRun, secretsOf, withKeys } from "./secrets.js";
import type { SelectedRoots } from "./select-roots.js";
import { withoutSharedFiles } from "./shared-files.js";
import { deferAll, hideReceived } from "./shown-plan.js";
import { planWithUnits, waitingPlan } from "./units/unit-runs.js";
import { linksBeforePlan, plannedUpstream, secretsFrom, variableLinks, wiredInputs } from "./upstream.js";
import { UpstreamRoots } from "./upstream-roots.js";
import { walkRoots } from "./walk-roots.js";

export interface PlanRootsOptions extends PlanningOptions {
  readonly policies?: Policies;
  /** The plans that earlier rounds have applied. */
  readonly applied?: readonly RootPlan[];
}

interface Planning {
  readonly mode: RootsPlan["mode"];
  readonly policies: Policies;
  readonly set: SelectedRoots;
  readonly selected: ReadonlySet<string>;
  readonly run: RootsRun;
  readonly upstreams: UpstreamRoots;
  /** For each planned root, the roots at or above it that change objects. */
  readonly changing: Map<string, readonly string[]>;
  /** Receives the state of the root that is about to be planned. */
  readonly onState?: (state: State, marks: MarksKeeper) => void;
}

/**
 * Plan the selected roots, each with the planned outputs of its dependencies. Roots that are not selected supply their
 * stored outputs. In a destroy plan all roots do so, and dependents are planned first.
 */
export async function planRoots(set: SelectedRoots, options: PlanRootsOptions, run: RootsRun): Promise<RootsPlan> {
  const { policies = noPolicies, applied = [], ...own } = options;
  const merged = { ...run.options, ...own };
  const { mode = "normal" } = merged;
  // Deferral lets a root be planned with outputs that are still unknown. A destroy reads only stored ones.
  const allowDeferral = mode !== "destroy" || merged.allowDeferral;
  const planning: Planning = {
    mode,
    policies,
    set,
    selected: new Set(set.selected),
    run,
    upstreams: new UpstreamRoots(set, run),
    changing: new Map(),
  };
  const roots = set.selected
    .flatMap((name) => set.roots.get(name) ?? [])
    .map((root) => ({ name: root.name, root, dependsOn: nearestSelected(root, planning) }));
  const plans = await walkRoots<(typeof roots)[number], RootPlan>(
    roots,
    ({ dependsOn }) => (mode === "destroy" ? [] : dependsOn),
    run.rootParallelism,
    async ({ name, root, dependsOn }, before) => {
      const failed = before.find(isUnplanned);
      const plan = (ready: LinkedRoot, own: RootsRun) => planRoot(ready, before, { ...planning, run: own });
      const addressed = { ...run, options: ownAddresses(root, { ...merged, allowDeferral }, applied) };
      if (failed === undefined && !run.signal.aborted)
        return { ...(await planWithUnits(root, before, { mode, run: addressed }, plan)), dependsOn };
      const reason = failed === undefined ? "the run was interrupted" : `${failed.name} has no plan`;
      return {
        name,
        dependsOn,
        status: "skipped",
        links: [],
        findings: [],
        notes: [`Not planned, because ${reason}.`],
      };
    },
  );
  const removed = applied.length === 0 ? (set.removed ?? []) : [];
  const checked =
    mode === "destroy" ? withKeptObjectsChecked(plans, { ...run, options: merged }) : withoutSharedFiles(plans, run);
  return { mode, roots: checked, ...(removed.length > 0 && { removed }) };
}

/** Dependencies through roots that are not selected still determine the order. */
function nearestSelected(root: LinkedRoot, { set, selected }: Planning): readonly string[] {
  const reached = new Set(root.dependsOn);
  for (const name of reached) {
    if (!selected.has(name)) for (const other of set.roots.get(name)?.dependsOn ?? []) reached.add(other);
  }
  return [...reached].filter((name) => selected.has(name) && name !== root.name);
}

async function planRoot(
  loaded: LinkedRoot,
  before: readonly RootPlan[],
  planning: Planning,
): Promise<Omit<RootPlan, "dependsOn">> {
  const { name } = loaded;
  const unread = new DiagnosticList();
  const upstreams = await planning.upstreams.of(loaded, unread);
  const inputs = { upstreams, isPlanned: isPlannedIn(planning), isDestroy: planning.mode === "destroy" };
  const ready = unread.hasErrors
    ? { value: loaded, diagnostics: [] }
    : await withKnownInputs(loaded, inputs, planning.run);
  const { value: root } = ready;
  if (root === undefined) return waitingPlan(name, before);
  unread.addAll(ready.diagnostics);
  const received = new Set([...secretsFrom(upstreams.values()), ...(root.unit?.secrets ?? [])]);
  const config = root.project.root;
  const keyBlocks = keyBlocksOf(config, linksBeforePlan(root, upstreams));
  const run = redactingRun(planning.run, received, config, keyBlocks);
  const failure = (found: readonly Diagnostic[], links: readonly RootLink[]) => {
    const errors = found.filter(({ severity }) => severity === "error");
    return { name, status: "failed", links, findings: errors, notes: ["Planning failed."] } as const;
  };
  run.report(name, unread.items, root.project.lookup);
  if (unread.hasErrors) return failure(redactDiagnostics(unread.items, received, config, keyBlocks), []);
  const changing = [...new Set(before.flatMap((each) => planning.changing.get(each.name) ?? []))];
  const watch = new FormerSecretsWatch(root, planning.set, upstreams, keyBlocks !== undefined);
  const watched = { ...planning, run: watch.holding(run), onState: watch.noteState.bind(watch) };
  const { attempt, awaited, policies } = await attemptPlan(root, before, { upstreams, changing }, watched);
  const { project, diags, result, postponed } = attempt;
  const { plan } = result;
  const links = await watch.withFormerLinks(attempt.links, plan, planning.upstreams);
  const hidden = plan && hideReceived({ project, plan }, links, received);
  watch.release(planning.run, links, received, hidden);
  // The plan may have found the secrets of foreign states.
  const blocks = keyBlocksOf(config, [...linksBeforePlan(root, upstreams), ...attempt.links]);
  const isHiddenKey = hidden?.keys.length ? withKeys(blocks, hidden.keys) : blocks;
  const known = new Set([...received, ...[...project.stateReads.values()].flatMap(secretsOf)]);
  const warnings = redactDiagnostics(diags.items, known, config, isHiddenKey);
  planning.run.report(name, warnings, project.lookup);
  if (plan === undefined || hidden === undefined || diags.hasErrors) return failure(warnings, links);
  const { shown, secrets } = hidden;
  if (planning.mode !== "destroy")
    planning.upstreams.setPlanned(name, plannedUpstream({ project, plan }, shown, secrets));
  if (planning.mode === "normal")
    planning.changing.set(name, changesObjects(plan, project.root) ? [...changing, name] : changing);
  const notes = [...leftOutNotes(root, plan, planning), ...hidden.notes];
  if (awaited.length > 0) {
    const note = `This root waits for the next round, in which ${awaited.join(" and ")} will be completed.`;
    const preview = { project, plan: deferAll(shown) };
    return { name, status: "waiting", links, findings: [], warnings, shown: preview, notes: [note, ...notes] };
  }
  const lookups = `These could see changes in the roots above, so they are read during the apply: ${listed(postponed.toSorted())}.`;
  const planned = {
    name,
    status: plan.deferred.length === 0 ? "planned" : "partial",
    links,
    findings: [],
    warnings,
    content: { project, plan },
    shown: { project, plan: shown },
    notes: [...(postponed.length > 0 ? [lookups] : []), ...deferralNotes(plan), ...notes],
  } as const;
  return withPolicyResult(planned, attempt, policies, planning.run);
}

/** Plan a root, and find the roots for which it has to wait. `changing` are those above it that change objects. */
async function attemptPlan(
  root: LinkedRoot,
  before: readonly RootPlan[],
  { upstreams, changing }: Pick<Foresight, "upstreams"> & { readonly changing: readonly string[] },
  planning: Planning,
) {
  const awaited = before.filter((each) => blocksDependents(each, planning)).map((each) => each.name);
  // The plan of a root that waits is only a preview, so policies check it in the round that applies it.
  const preview = { ...planning, policies: noPolicies };
  const first = awaited.length > 0 ? preview : planning;
  const known = { upstreams, unrecorded: unrecordedAbove(root, before, upstreams) };
  const attempt = await startRun(root, { ...known, postponesLookups: changing.length > 0 }, first);
  const { plan } = attempt.result;
  if (attempt.postponed.length === 0 || plan === undefined || plan.errored || !replacesObjects(plan))
    return { attempt, awaited, policies: first.policies };
  // Nothing is replaced only because a lookup is unknown. Today's answers give the better preview, if there are any.
  const current = await startRun(root, { ...known, postponesLookups: false }, preview);
  const causes = changing.length > 0 ? changing : before.map(({ name }) => name);
  return {
    attempt: current.diags.hasErrors ? attempt : current,
    awaited: [...new Set([...awaited, ...causes])],
    policies: noPolicies,
  };
}

/** The roots whose stored outputs are in doubt, and reach this one. A unit's own links name those of its dependencies. */
function unrecordedAbove(root: LinkedRoot, before: readonly RootPlan[], upstreams: Foresight["upstreams"]) {
  const read = [...root.reads, ...root.settings.inputs].map((link) => link.root);
  return [
    ...read.filter((name) => upstreams.get(name)?.isInDoubt?.()),
    ...before.flatMap(({ links }) => unrecordedRoots(links)),
  ];
}

/** A refresh-only plan cannot postpone a read until its apply, so dependents wait until changed outputs are stored. */
function blocksDependents(root: RootPlan, { mode }: Planning): boolean {
  const { content } = root;
  if (content === undefined || content.plan.deferred.length > 0) return true;
  return mode === "refresh-only" && changesOutputs(content.plan);
}

function changesOutputs({ outputChanges }: ProjectPlan): boolean {
  return outputChanges.some(({ action }) => action !== "no-op");
}

function deferralNotes({ deferred }: ProjectPlan): readonly string[] {
  if (deferred.length === 0) return [];
  const addresses = listed(deferred.map(({ address }) => address));
  return [`These need values that are known only after apply, and wait for the next round: ${addresses}.`];
}

function listed(names: readonly string[]): string {
  return (names.length > 5 ? [...names.slice(0, 5), `and ${names.length - 5} more`] : names).join(", ");
}

interface Attempt extends Foresight {
  readonly project: Project;
  readonly result: RunResult;
  /** The policies' findings. */
  readonly findings: readonly Diagnostic[];
  readonly diags: DiagnosticList;
}

/** Whether a root supplies its planned outputs. */
function isPlannedIn({ mode, selected }: Pick<Planning, "mode" | "selected">): (root: string) => boolean {
  return (root) => mode !== "destroy" && selected.has(root);
}

/** Run a root up to the pause before its apply. */
async function startRun(
  root: LinkedRoot,
  known: Pick<Foresight, "upstreams" | "postponesLookups"> & { readonly unrecorded: readonly string[] },
  { set, selected, run, mode, policies, onState, upstreams: { tree } }: Planning,
): Promise<Attempt> {
  const { upstreams, postponesLookups, unrecorded } = known;
  const links = [...variableLinks(root, upstreams), ...linkToUnrecorded(unrecorded)];
  const foresight: Foresight = { upstreams, postponesLookups, links, postponed: [] };
  const hasUnknowns = [...upstreams.values()].some(
    ({ outputs, isChanging }) =>
      isChanging &&
      (root.settings.dependsOn.length > 0 || [...outputs.values()].some(({ value }) => !isWhollyKnown(value))),
  );
  const marks = new MarksKeeper(links, { exposure: tree.ofRoot(root) });
  const linked = withForeignReads(withOtherStates(root.project, links, marks), links);
  const project = hasUnknowns || postponesLookups ? withDeferringProviders(linked) : linked;
  const [diags, findings] = [new DiagnosticList(), new DiagnosticList()];
  const isDestroy = mode === "destroy";
  diags.addAll(root.inputs.diagnostics);
  const isPlanned = isPlannedIn({ mode, selected });
  const variables = wiredInputs(root, upstreams, { isPlanned, mayBeMissing: isDestroy }, diags);
  const foreseeRead = foreseeReads(root, set, foresight, diags);
  const acceptsState = (state: State): boolean => {
    onState?.(state, marks);
    return true;
  };
  const result: RunResult = diags.hasErrors
    ? { kind: "failed" }
    : await runPlan(
        { ...rootSettings(root.name, run), goal: "plan", project, variables, policies, foreseeRead },
        {
          ...rootHooks(root.name, run, (found, step) => (step === "policies" ? findings : diags).addAll(found)),
          acceptsState,
        },
      );
  return { ...foresight, project, result, findings: findings.items, diags };
}

/** Name the roots that this run leaves out, although this plan takes away or changes what they read. */
function leftOutNotes({ name }: LinkedRoot, plan: ProjectPlan, { set, selected, mode }: Planning): readonly string[] {
  if (mode === "destroy") return survivorNotes(name, set, selected);
  return changesOutputs(plan) ? staleNotes(name, set, selected) : [];
}
