import { formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import { dynamicNull } from "@landform/cty";
import { DiagnosticList, noBytes } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { noFacts } from "../../graph/resource-facts.js";
import type { OrphanVertex, ResourceVertex } from "../../graph/vertex.js";
import { deferIfAsked } from "../../resource/deferral/defer-effects.js";
import { combineFindings, type Effect, type Findings } from "../../resource/findings.js";
import { managerOf } from "../../resource/manager-of.js";
import { planRemoval } from "../../resource/plan-destroy.js";
import { placed } from "../../resource/plan-managed.js";
import { recordedObject } from "../../resource/present-object.js";
import { preventsDestroy } from "../../resource/prevent-destroy.js";
import { refreshObject } from "../../resource/refresh.js";
import type { ResourceBlock, ResourceInstance } from "../../resource/resource-block.js";
import { storedForm } from "../../resource/stored-form.js";
import { instanceBlock } from "../instance-block.js";
import { resourceBlockFor } from "../resource-block-for.js";
import { runTasks } from "../run-tasks.js";
import { emptyValues, storedValues } from "../stored-values.js";
import type { PlanRun } from "./plan-run.js";
import { objectsOf, type StateObject } from "./state-objects.js";

/**
 * Plan that every object of a resource goes away. Until then it is what the state says. What keeps an object from going
 * is no error of the vertex: nothing waits for it, but others may have to stay too.
 */
export async function planToDestroy(vertex: ResourceVertex | OrphanVertex, run: PlanRun): Promise<Findings> {
  const diags = new DiagnosticList();
  const block = resourceBlockFor(vertex.address.resource, vertex.provider, run, noFacts, diags);
  if (block === undefined) return { diagnostics: diags.items, effects: [] };
  const states = run.state.byConfigResource.get(formatConfigResource(vertex.address)) ?? [];
  const objects = states
    .flatMap(objectsOf)
    .filter(({ state: { module, resource }, key }) => run.isSelected(vertex.address, { module, resource, key }));
  const planned = await runTasks(
    objects.map((object) => () => planObject(object, vertex, block, run)),
    block,
  );
  const values =
    vertex.kind === "resource"
      ? [...emptyForActions(vertex, block, run), ...storedValues(vertex, states, block, run.modules)]
      : [];
  return combineFindings([planned, { diagnostics: [], effects: values }]);
}

/** The state has nothing of a block with `count = 0`, but destroy actions need its value. Stored values replace these. */
function emptyForActions(vertex: ResourceVertex, { type, dialect }: ResourceBlock, run: PlanRun): readonly Effect[] {
  if (!hasFeature(dialect, "destroyTriggers")) return [];
  const modules = run.modules
    .instancesOf(vertex.module)
    .filter(
      ({ address }) => run.refreshResults?.changesOf({ module: address, resource: vertex.address.resource }).size === 0,
    );
  return emptyValues(vertex, type, modules);
}

async function planObject(
  object: StateObject,
  vertex: ResourceVertex | OrphanVertex,
  block: ResourceBlock,
  run: PlanRun,
): Promise<Findings> {
  const diags = new DiagnosticList();
  const { state, key, deposedKey, stored } = object;
  const address = { module: state.module, resource: state.resource, key };
  const name = formatAbsResourceInstance(address);
  const management = {
    kind: "recorded",
    key: state.instances.get(key)?.providerKey,
    deposedKey,
    hasBlock: vertex.kind === "resource",
  } as const;
  const managed = instanceBlock(block, address, run, management, diags);
  if (managed === undefined) return { diagnostics: diags.items, effects: [] };
  const instance: ResourceInstance = {
    block: managed,
    address,
    name,
    ...(vertex.kind === "resource" && { config: vertex.config }),
  };
  const previousAddress = run.previousAddress(address);
  if (state.resource.mode !== "managed") return { diagnostics: [], effects: [droppedData(instance)] };
  const undestroyable = (): readonly Effect[] => [{ kind: "undestroyable", resource: state, diagnostics: diags.items }];
  const recorded = await recordedObject(instance, { stored, previousAddress, move: run.moveTo(address) }, diags);
  if (recorded === undefined) return { diagnostics: [], effects: undestroyable() };
  // Not every provider is asked to plan deletions, so a read finds out whether it still defers.
  if (run.deferredEarlier?.has(name)) await refreshObject(instance, recorded, diags, deposedKey);
  const planned = await planRemoval(instance, recorded, run.results.isForgotten(address) ? false : undefined, diags);
  if (planned === undefined) return { diagnostics: [], effects: undestroyable() };
  const change = placed(instance, previousAddress, planned, deposedKey);
  const effects: Effect[] = [{ kind: "change", change }];
  const upgraded = storedForm(instance, recorded, diags);
  const place = { address, ...managerOf(instance.block), ...(deposedKey === undefined ? {} : { deposedKey }) };
  for (const where of ["previousRun", "refreshed"] as const) {
    effects.push({ kind: "object", in: where, object: upgraded, ...place });
  }
  if (vertex.kind === "resource" && deposedKey === undefined) {
    const module = run.modules.at(state.module);
    const scope = run.scopes.in(module ?? run.modules.root);
    const declared = { block: managed, address, name, config: vertex.config, scope, lacksModule: module === undefined };
    if (preventsDestroy(declared, planned.change.action, diags) && !hasFeature(block.dialect, "preventedChangesShown"))
      return { diagnostics: [], effects: undestroyable() };
  }
  if (diags.hasErrors) return { diagnostics: [], effects: [...effects, ...undestroyable()] };
  return { diagnostics: diags.items, effects: deferIfAsked(instance, effects) };
}

/** What was read from a data source is dropped from the state when the plan is carried out. */
function droppedData(instance: ResourceInstance): Effect {
  const change = { action: "delete", before: dynamicNull, after: dynamicNull } as const;
  const planned = { change, requiredReplace: [], private: noBytes };
  return { kind: "change", change: placed(instance, instance.address, planned) };
}
