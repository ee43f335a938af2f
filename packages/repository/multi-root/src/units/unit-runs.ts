// Adapters through which the commands of `-all` treat units and plain roots alike.
import { Limiter } from "@landform/dag";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceLookup } from "@landform/diagnostics";
import type { InitOptions } from "@landform/project";
import type { LinkedRoot } from "../link/link-roots.js";
import { plannedOutputs } from "../link/upstream.js";
import type { Outputs } from "../loaded-root.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootUnit } from "../root-unit.js";
import { hasChanges, type RootPlan } from "../roots-plan.js";
import { asWarnings } from "./error-rules.js";

type Planned = Omit<RootPlan, "dependsOn">;

/**
 * Prepare the working copies of the units among `names`, so that their states and data sources can be linked. Returns
 * the updated set.
 */
export async function withPreparedUnits(set: RootSet, names: Iterable<string>, run: RootsRun): Promise<RootSet> {
  const limiter = new Limiter(run.rootParallelism);
  const roots = new Map(set.roots);
  const prepare = async (root: Root | undefined): Promise<void> => {
    if (root?.unit && !root.unit.isExcluded && !run.signal.aborted) roots.set(root.name, await root.unit.prepare(root));
  };
  await Promise.all([...names].map((name) => limiter.run(() => prepare(set.roots.get(name)))));
  return { ...set, roots };
}

/**
 * Call `plan` for a root. `before` has the plans of its dependencies. A unit is first evaluated with their planned
 * outputs, and is planned between its hooks and under its error rules.
 */
export async function planWithUnits(
  root: LinkedRoot,
  before: readonly RootPlan[],
  { run, mode, mayIgnore }: { readonly run: RootsRun; readonly mode: string; readonly mayIgnore: boolean },
  plan: (root: LinkedRoot, run: RootsRun) => Promise<Planned>,
): Promise<Planned> {
  const { name, unit } = root;
  const waiting = (): Planned => ({ ...waitingPlan(name, before), ...(unit && { unit }) });
  if (before.some(({ shown }) => shown === undefined)) return waiting();
  if (unit === undefined) return plan(root, run);
  const diags = new DiagnosticList();
  const step = {
    run,
    isDestroy: mode === "destroy",
    planned: (other: string) => outputsOfPlan(before.find((each) => each.name === other)),
    followsChanges: before.some(hasChanges),
    followsPlanHooks: before.some(hasPlanHooks),
  };
  const started = before.some(({ status }) => status === "waiting")
    ? "waiting"
    : await unit.startPlan(root, step, diags);
  run.report(name, diags.items, unit.sources());
  if (started === "waiting") return waiting();
  const failed = (findings: readonly Diagnostic[]): Planned => ({
    name,
    status: "failed",
    links: [],
    findings,
    notes: ["Planning failed."],
  });
  if (started === undefined || diags.hasErrors) return failed(diags.items);
  // The errors of an attempt are held back until it is known whether a rule ignores them.
  const held: Parameters<RootsRun["report"]>[] = [];
  const report: RootsRun["report"] = (...call) => (hasErrors(call[1]) ? void held.push(call) : run.report(...call));
  const reportHeld = (isIgnored: boolean): void => {
    for (const [about, found, sources] of held.splice(0))
      run.report(about, isIgnored ? asWarnings(found) : found, sources);
  };
  const planned = await started.retrying(() => {
    reportHeld(true);
    return plan({ ...root, ...started.root }, { ...started.run, report });
  });
  // Only a plan that failed has no `content`. A denial by a policy leaves the content, and is never ignored.
  const notice = planned.content === undefined && mayIgnore ? await started.ignore(planned.findings) : undefined;
  const isIgnored = notice?.severity === "warning";
  reportHeld(isIgnored);
  const after = [...(notice ? [notice] : []), ...(await started.finish(planned.findings, isIgnored))];
  run.report(name, after, unit.sources());
  if (hasErrors(after)) return failed([...planned.findings, ...after]);
  return { ...planned, unit, ...(isIgnored && { isIgnored }) };
}

function hasPlanHooks({ unit }: RootPlan): boolean {
  return unit?.described?.settings?.hooks.some(({ commands }) => commands.includes("plan")) === true;
}

/** The placeholder for a root that cannot be planned until its dependencies, `before`, have been applied. */
export function waitingPlan(name: string, before: readonly RootPlan[]): Planned {
  const awaited = before.filter(hasChanges).map((each) => each.name);
  const note = `This root is planned in the next round, when ${awaited.join(" and ")} will have been applied.`;
  return { name, status: "waiting", links: [], findings: [], notes: [note] };
}

export function outputsOfPlan(root: RootPlan | undefined): Outputs | undefined {
  return root?.content && plannedOutputs(root.content.plan);
}

/** Wrap `work`, so that a unit is prepared first and its hooks run around it. Other roots are passed through. */
export function withUnitHooks<T>(work: (root: Root) => Promise<RootResult<T>>): typeof work {
  return async (root) => {
    if (root.unit === undefined) return work(root);
    const diags = new DiagnosticList();
    const result = await root.unit.around(root, work, diags);
    const diagnostics = [...(result?.diagnostics ?? []), ...diags.items];
    return { value: result?.value, diagnostics, sources: root.unit.sources(result?.sources) };
  };
}

export async function initUnit(unit: RootUnit, options: Partial<InitOptions>): Promise<RootResult<boolean>> {
  const diags = new DiagnosticList();
  const sources = await unit.initialize(options, diags);
  return { value: true, diagnostics: diags.items, sources };
}

export interface RootResult<T> {
  readonly value: T | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources?: SourceLookup;
}
