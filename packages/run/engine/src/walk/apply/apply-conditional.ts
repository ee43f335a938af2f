import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { DecodedObject } from "@landform/state";
import type { ApplyVertex } from "../../graph/vertex.js";
import { conditionsHold } from "../../resource/checks/instance-conditions.js";
import type { Effect, Findings } from "../../resource/findings.js";
import { managerOf } from "../../resource/manager-of.js";
import { type InPlacePlan, planInPlace } from "../../resource/plan-in-place.js";
import { mergeAddresses } from "../../resource/present-object.js";
import { readAgain } from "../../resource/read-again.js";
import { readStored } from "../../resource/read-stored.js";
import type { ConfiguredInstance } from "../../resource/resource-block.js";
import { storedForm } from "../../resource/stored-form.js";
import { applyInstance, declaredInstance } from "./apply-instance.js";
import type { ApplyRun } from "./apply-run.js";
import { destroyInstance } from "./destroy-instance.js";
import { stillExists } from "./doubted-objects.js";

/** Decide whether the object of a conditional change can stay. Keep or update it if so, and otherwise do as planned. */
export async function applyConditional(vertex: ApplyVertex, run: ApplyRun): Promise<Findings> {
  const diags = new DiagnosticList();
  const effects: Effect[] = [];
  const verdict = await decide(vertex, run, effects, diags);
  if (verdict === undefined) return { diagnostics: diags.items, effects };
  if (verdict !== "cannot stay") return withDiagnostics(diags.items, await keep(vertex, verdict, run));
  const cleared = await makeWay(vertex, run);
  if (hasErrors(cleared.diagnostics)) return cleared;
  return withDiagnostics(cleared.diagnostics, await applyInstance(vertex, run));
}

/** `undefined` after an error or an interrupt. */
type Verdict = InPlacePlan | "cannot stay" | undefined;

async function decide(vertex: ApplyVertex, run: ApplyRun, effects: Effect[], diags: DiagnosticList): Promise<Verdict> {
  const isCreation = vertex.change.change.action === "create";
  if (!isCreation && !run.decisions.haveParentsStayed(vertex)) return "cannot stay";
  const instance = declaredInstance(vertex, run, diags)?.instance;
  return instance?.block.limiter.run(async () => {
    if (run.isStopping()) return undefined;
    // A precondition explains bad values better than the provider does. If all hold, the change checks and records them.
    const checked = new DiagnosticList();
    if (await conditionsHold(instance, "precondition", undefined, "error", effects, checked))
      return (isCreation ? decideCreation : decideReplacement)(vertex, instance, run, diags);
    checked.addTo(diags);
    return undefined;
  });
}

/** The changes before this one may have changed or removed the object, so it is read first. */
async function decideReplacement(
  vertex: ApplyVertex,
  instance: ConfiguredInstance,
  run: ApplyRun,
  diags: DiagnosticList,
): Promise<Verdict> {
  const stored = run.working.getObject(instance.address);
  if (stored === undefined) return "cannot stay";
  // A read that fails is no reason to destroy an object, or to fail an apply that did not plan to read.
  const refreshed = await readAgain(instance, stored, new DiagnosticList());
  const object = refreshed === undefined ? await readStored(instance, stored, diags) : refreshed.object;
  if (diags.hasErrors) return undefined;
  if (object === undefined) return "cannot stay";
  const verdict = await planInPlace(
    instance,
    vertex.change,
    object,
    (name) => run.decisions.isUsed(vertex, name),
    diags,
  );
  if (typeof verdict === "object") store(instance, verdict.prior, run, diags);
  return diags.hasErrors ? undefined : verdict;
}

/** Nobody has approved a change to an object that the plan showed as new, so it can only stay as it is. */
async function decideCreation(
  vertex: ApplyVertex,
  instance: ConfiguredInstance,
  run: ApplyRun,
  diags: DiagnosticList,
): Promise<Verdict> {
  const stored = run.working.getObject(instance.address);
  if (stored === undefined) return "cannot stay";
  const refreshed = await readAgain(instance, stored, diags);
  if (refreshed === undefined) return undefined;
  const { object } = refreshed;
  store(instance, object, run, diags);
  if (diags.hasErrors) return undefined;
  if (object === undefined) return "cannot stay";
  const verdict = await planInPlace(
    instance,
    vertex.change,
    object,
    (name) => run.decisions.isUsed(vertex, name),
    diags,
  );
  if (verdict === undefined) return undefined;
  const triggersActions =
    run.plan.invocations.length > 0 && (instance.config.lifecycle.actionTriggers?.length ?? 0) > 0;
  if (verdict !== "cannot stay" && verdict.plan.change.action === "no-op" && !triggersActions) return verdict;
  diags.add(stillExists(instance.name, "needs a change that the plan did not show", instance.config.range));
  return undefined;
}

/** Record what a read has found. */
function store(
  instance: ConfiguredInstance,
  read: DecodedObject | undefined,
  run: ApplyRun,
  diags: DiagnosticList,
): void {
  const { address, block } = instance;
  const { dependencies, createBeforeDestroy } = block;
  const merged = read && {
    ...read,
    dependencies: mergeAddresses(read.dependencies, dependencies),
    createBeforeDestroy,
  };
  const object = merged && storedForm(instance, merged, diags);
  if (!diags.hasErrors) run.record({ kind: "object", in: "working", address, object, ...managerOf(block) });
}

function keep(vertex: ApplyVertex, decided: InPlacePlan, run: ApplyRun): Promise<Findings> {
  const { resource, change } = vertex;
  run.decisions.stays(vertex);
  run.context.onEvent?.({
    kind: "decided",
    address: change.address,
    planned: change.change.action === "create" ? "create" : "replace",
    outcome: decided.plan.change.action === "no-op" ? "keep" : "update",
  });
  const update = { ...change, change: { ...change.change, action: "update" } } as const;
  return applyInstance({ kind: "apply", resource, change: update }, run, decided);
}

/** Take the postponed steps that precede the new object: destroy the old dependents, and then the old object. */
function makeWay(vertex: ApplyVertex, run: ApplyRun): Promise<Findings> {
  const { decisions, context } = run;
  const { address, change } = vertex.change;
  return decisions.destroyOnce(vertex, async () => {
    if (change.action !== "create")
      context.onEvent?.({ kind: "decided", address, planned: "replace", outcome: "replace" });
    const dependents = decisions.dependentsOf(vertex).filter((each) => decisions.postponedFor(each) !== undefined);
    const before = await Promise.all(dependents.map((each) => makeWay(each, run)));
    const diagnostics = [...new Set(before.flatMap((each) => each.diagnostics))];
    const destruction = decisions.postponedFor(vertex);
    if (destruction === undefined || hasErrors(diagnostics)) return { diagnostics, effects: [] };
    const destroyed = await destroyInstance(destruction, run);
    run.tally.endPostponed(destruction, destroyed);
    for (const effect of destroyed.effects) run.record(effect);
    return { diagnostics: [...diagnostics, ...destroyed.diagnostics], effects: [] };
  });
}

function withDiagnostics(earlier: readonly Diagnostic[], { diagnostics, effects }: Findings): Findings {
  return { diagnostics: [...earlier, ...diagnostics], effects };
}
