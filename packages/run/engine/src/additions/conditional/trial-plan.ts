import { asMap, getAttribute, rawEquals, transformValue, unknownValue, type Value } from "@landform/cty";
import { type Graph, walkGraph } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, ResourceVertex, Vertex } from "../../graph/vertex.js";
import { applyData } from "../../resource/apply-data.js";
import { evaluateConfig } from "../../resource/evaluate-config.js";
import { referencedValue } from "../../resource/marks.js";
import { readStored } from "../../resource/read-stored.js";
import type { ConfiguredInstance } from "../../resource/resource-block.js";
import { declaredInstance } from "../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { applyVertex } from "../../walk/apply/apply-vertex.js";
import { recordValue } from "../../walk/walk.js";
import { unmarked } from "../common/object-names.js";
import { planToStay } from "./decide.js";
import type { Decisions } from "./decisions.js";

const evaluatingKinds: readonly Vertex["kind"][] = ["variable", "local", "output", "moduleCall", "expansion"];

/**
 * Plan the upcoming `steps` during an apply, assuming that each object is kept wherever possible. Returns the changes
 * that cannot be made in place even so.
 *
 * This changes no object and reports no error. The real walk evaluates every step again, and reports its errors then.
 */
export async function runTrialPlan(
  graph: Graph<Vertex>,
  steps: ReadonlySet<Vertex>,
  decisions: Decisions,
  run: ApplyRun,
): Promise<readonly ResourceInstanceChange[]> {
  const trial: TrialPlan = { decisions, run, needed: [], changing: new Map() };
  const visit = async (vertex: Vertex): Promise<"done"> => {
    if (vertex.kind === "apply") await planTrialChange(vertex, trial);
    else if (evaluatingKinds.includes(vertex.kind)) {
      const { effects } = await run.providerFunctions.settle(() => applyVertex(vertex, run));
      for (const effect of effects) recordValue(effect, run);
    }
    return "done";
  };
  await walkGraph(graph, { visit: (vertex) => (steps.has(vertex) ? visit(vertex) : "done") });
  for (const vertex of steps) if (vertex.kind === "moduleCall") run.modules.forgetCall(vertex.module, vertex.call.name);
  return run.isStopping() ? [] : trial.needed;
}

interface TrialPlan {
  readonly decisions: Decisions;
  readonly run: ApplyRun;
  readonly needed: ResourceInstanceChange[];
  /** For each block, the attributes that its updates may change. `"all"` if the block gets a new object. */
  readonly changing: Map<ResourceVertex, ReadonlySet<string> | "all">;
}

async function planTrialChange(vertex: ApplyVertex, trial: TrialPlan): Promise<void> {
  const { run, decisions, needed, changing } = trial;
  const { change, resource } = vertex;
  const instance = declaredInstance(vertex, run, new DiagnosticList())?.instance;
  const predicted = await instance?.block.limiter.run(() => predict(vertex, instance, trial));
  if (predicted === undefined && decisions.isOpen(change) && !mayStillExist(change, run)) needed.push(change);
  const others = changing.get(resource) ?? [];
  changing.set(
    resource,
    predicted === undefined || others === "all" ? "all" : new Set([...others, ...predicted.changed]),
  );
  const value = predicted?.value ?? change.change.after;
  const live = run.modules.at(change.address.module)?.resource(resource.localName);
  live?.setInstance(change.address.key, instance === undefined ? value : referencedValue(value, instance.block));
}

/**
 * Whether this is a creation whose object may still exist, because the plan looked for it with unknown provider
 * settings. Only a read can decide that, so the trial plan leaves it open.
 */
function mayStillExist({ condition, address }: ResourceInstanceChange, { working }: ApplyRun): boolean {
  return condition === "objectIsGone" && working.getObject(address) !== undefined;
}

interface Prediction {
  readonly value: Value;
  readonly changed: readonly string[];
}

/**
 * Predict the value of an instance if its object is kept or updated in place. Returns undefined if the change has to be
 * made as planned, or if that cannot be determined yet.
 */
async function predict(
  vertex: ApplyVertex,
  instance: ConfiguredInstance,
  trial: TrialPlan,
): Promise<Prediction | undefined> {
  const { run, decisions } = trial;
  const { change } = vertex;
  const { action, after } = change.change;
  if (action === "no-op") return { value: after, changed: [] };
  if (run.isStopping()) return undefined;
  if (action === "read") return predictRead(change, instance, trial);
  const ignored = new DiagnosticList();
  const stored = decisions.isOpen(change) ? run.working.getObject(change.address) : undefined;
  const object = stored && (await readStored(instance, stored, ignored));
  const config = object && (await evaluateConfig(instance, ignored));
  if (object === undefined || config === undefined) return undefined;
  const value = (await planToStay(vertex, instance, { object, config }, decisions, ignored))?.plan.change.after;
  if (value === undefined || (action === "update" && decisions.blockingObjects.mayHideShift(change, value)))
    return undefined;
  const present = unmarked(object.value);
  const changed = [...asMap(unmarked(value))].filter(([name, each]) => !rawEquals(each, getAttribute(present, name)));
  return { value, changed: changed.map(([name]) => name) };
}

/**
 * Predict the result of a data source by reading it now. The read sees objects before their pending updates, so the
 * attributes that those updates may change are set to unknown.
 */
async function predictRead(
  change: ResourceInstanceChange,
  instance: ConfiguredInstance,
  { decisions, changing }: TrialPlan,
): Promise<Prediction | undefined> {
  const outdated = decisions.blocksReadBy(change).flatMap((block) => changing.get(block) ?? []);
  if (!outdated.every((names) => names !== "all")) return undefined;
  const silent = { ...instance, block: { ...instance.block, emit: () => {} } };
  const { value: read } = await applyData(silent, change, new DiagnosticList());
  if (read === undefined) return undefined;
  const changed = outdated.flatMap((names) => [...names]);
  const value = transformValue(read, ([step, ...rest], part) =>
    step?.kind === "attribute" && rest.length === 0 && changed.includes(step.name) ? unknownValue(part.type) : part,
  );
  return { value, changed };
}
