import { isWhollyKnown, type Value } from "@landform/cty";
import { type Graph, walkGraph } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, ResourceVertex, Vertex } from "../../../graph/vertex.js";
import { applyData } from "../../../resource/apply-data.js";
import { evaluateConfig } from "../../../resource/evaluate-config.js";
import { referencedValue } from "../../../resource/marks.js";
import { readStored } from "../../../resource/read-stored.js";
import type { ConfiguredInstance } from "../../../resource/resource-block.js";
import { recordValue } from "../../walk.js";
import { declaredInstance } from "../apply-instance.js";
import type { ApplyRun } from "../apply-run.js";
import { applyVertex } from "../apply-vertex.js";
import { planToStay } from "./decide.js";
import type { Decisions } from "./decisions.js";

const evaluatingKinds: readonly Vertex["kind"][] = ["variable", "local", "output", "moduleCall", "expansion"];

/**
 * Plan the `steps` that lie ahead as if the objects before each had stayed, and return the conditional changes that are needed
 * even so. No object changes. The walk evaluates every step again, and reports its errors then.
 */
export async function rehearse(
  graph: Graph<Vertex>,
  steps: ReadonlySet<Vertex>,
  decisions: Decisions,
  run: ApplyRun,
): Promise<readonly ResourceInstanceChange[]> {
  const rehearsal: Rehearsal = { decisions, run, needed: [], changing: new Set() };
  const visit = async (vertex: Vertex): Promise<"done"> => {
    if (vertex.kind === "apply") await rehearseChange(vertex, rehearsal);
    else if (evaluatingKinds.includes(vertex.kind)) {
      const { effects } = await run.providerFunctions.settle(() => applyVertex(vertex, run));
      for (const effect of effects) recordValue(effect, run);
    }
    return "done";
  };
  await walkGraph(graph, { visit: (vertex) => (steps.has(vertex) ? visit(vertex) : "done") });
  for (const vertex of steps) if (vertex.kind === "moduleCall") run.modules.forgetCall(vertex.module, vertex.call.name);
  return run.isStopping() ? [] : rehearsal.needed;
}

interface Rehearsal {
  readonly decisions: Decisions;
  readonly run: ApplyRun;
  readonly needed: ResourceInstanceChange[];
  /** The blocks whose objects will change. A read of one would be outdated. */
  readonly changing: Set<ResourceVertex>;
}

async function rehearseChange(vertex: ApplyVertex, rehearsal: Rehearsal): Promise<void> {
  const { run, decisions, needed } = rehearsal;
  const { change, resource } = vertex;
  const instance = declaredInstance(vertex, run, new DiagnosticList())?.instance;
  const foreseen = await instance?.block.limiter.run(() => foresee(vertex, instance, rehearsal));
  if (foreseen === undefined && decisions.isOpen(change) && !mayStillExist(change, run)) needed.push(change);
  if (foreseen?.isUnchanged !== true) rehearsal.changing.add(resource);
  const value = foreseen?.value ?? change.change.after;
  const live = run.modules.at(change.address.module)?.resource(resource.localName);
  live?.setInstance(change.address.key, instance === undefined ? value : referencedValue(value, instance.block));
}

/** Only a read can confirm the creation of a doubted object. */
function mayStillExist({ condition, address }: ResourceInstanceChange, { working }: ApplyRun): boolean {
  return condition === "objectIsGone" && working.getObject(address) !== undefined;
}

/** Undefined if the change is made as planned, or if that cannot be told yet. */
async function foresee(
  vertex: ApplyVertex,
  instance: ConfiguredInstance,
  { run, decisions, changing }: Rehearsal,
): Promise<{ readonly value: Value; readonly isUnchanged: boolean } | undefined> {
  const { change } = vertex;
  const { action, after } = change.change;
  if (action === "no-op") return { value: after, isUnchanged: true };
  const ignored = new DiagnosticList();
  const config = run.isStopping() ? undefined : await evaluateConfig(instance, ignored);
  if (config === undefined) return undefined;
  if (action === "read") {
    if (!isWhollyKnown(config) || decisions.blocksReadBy(change).some((block) => changing.has(block))) return undefined;
    const { value } = await applyData({ ...instance, block: { ...instance.block, emit: () => {} } }, change, ignored);
    return value && { value, isUnchanged: true };
  }
  const stored = action === "update" || decisions.isOpen(change) ? run.working.getObject(change.address) : undefined;
  const object = stored && (await readStored(instance, stored, ignored));
  const planned = object && (await planToStay(vertex, instance, { object, config }, decisions, ignored))?.plan.change;
  return planned && { value: planned.after, isUnchanged: planned.action === "no-op" };
}
