import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResourceInstance,
  formatResource,
  type InstanceKey,
} from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type ActionReason, ruleMatches } from "@landform/plan";
import type { ResourceState, StoredObject } from "@landform/state";
import type { LiveModule } from "../../evaluate/live-module.js";
import { hasInstance } from "../../evaluate/repetition.js";
import { noFacts } from "../../graph/resource-facts.js";
import type { OrphanVertex, ResourceVertex } from "../../graph/vertex.js";
import { removalOf } from "../../refactoring/removed-blocks.js";
import { deferIfAsked } from "../../resource/deferral/defer-effects.js";
import { mayBeCalled } from "../../resource/deferral/unexpanded.js";
import type { Effect, Findings } from "../../resource/findings.js";
import { type OrphanObject, planOrphan } from "../../resource/plan-orphan.js";
import { preventsDestroy } from "../../resource/prevent-destroy.js";
import type { ResourceBlock } from "../../resource/resource-block.js";
import { instanceBlock } from "../instance-block.js";
import { resourceBlockFor } from "../resource-block-for.js";
import { runTasks } from "../run-tasks.js";
import { storedValue } from "../stored-values.js";
import type { PlanRun } from "./plan-run.js";
import { objectsOf, type StateObject } from "./state-objects.js";

/** Plan what happens to a resource whose block is gone. */
export async function planOrphans(vertex: OrphanVertex, run: PlanRun): Promise<Findings> {
  if (vertex.address.resource.mode !== "managed") {
    const selected = vertex.states.flatMap(objectsOf).filter((each) => run.isSelected(vertex.address, addressOf(each)));
    return { diagnostics: [], effects: selected.map(dropData) };
  }
  const diags = new DiagnosticList();
  const block = resourceBlockFor(vertex.address.resource, vertex.provider, run, noFacts, diags);
  if (block === undefined) return { diagnostics: diags.items, effects: [] };
  const tasks = vertex.states.flatMap((state) =>
    objectsOf(state).map((object) => orphanTask(object, block, undefined, "delete_because_no_resource_config", run)),
  );
  return runTasks(tasks, block);
}

/** What was read from a data source that is no longer there is not kept. */
function dropData(data: StateObject): Effect {
  return {
    kind: "object",
    in: "refreshed",
    address: addressOf(data),
    provider: data.state.provider,
    object: undefined,
  };
}

function addressOf({ state, key }: StateObject): AbsResourceInstance {
  return { module: state.module, resource: state.resource, key };
}

/** For a block that is there: the objects that it does not declare any more, and all deposed ones. */
export function orphanTasks(
  vertex: ResourceVertex,
  block: ResourceBlock,
  states: readonly ResourceState[],
  run: PlanRun,
): (() => Promise<Findings>)[] {
  return states.flatMap((state) => {
    const module = run.modules.at(state.module);
    const repetition = module?.resource(vertex.localName)?.repetition;
    // After an error in `count` nobody knows what is to be kept.
    if (module !== undefined && repetition === undefined) return [];
    // Nor while it is not known yet.
    if (repetition?.kind === "unknown" || (module === undefined && mayBeCalled(state.module, run.modules))) return [];
    return objectsOf(state).flatMap((object) => {
      const isDeclared = repetition !== undefined && hasInstance(repetition, object.key);
      if (isDeclared && object.deposedKey === undefined) return [];
      const reason = repetition === undefined ? "delete_because_no_module" : deleteReason(vertex.config, object.key);
      return [orphanTask(object, block, { config: vertex.config, ...(module && { module }) }, reason, run)];
    });
  });
}

/** The block that an object is of, if it is still there, and its module. */
interface DeclaredBlock {
  readonly module?: LiveModule;
  readonly config: ResourceConfig;
}

function orphanTask(
  object: StateObject,
  block: ResourceBlock,
  declared: DeclaredBlock | undefined,
  reason: ActionReason,
  run: PlanRun,
): () => Promise<Findings> {
  const { state, key, deposedKey, stored } = object;
  return async () => {
    const diags = new DiagnosticList();
    const address = addressOf(object);
    if (!run.isSelected(configResourceOf(address), address)) {
      return { diagnostics: [], effects: valueOfStaying(object, stored, block, declared) };
    }
    if (state.resource.mode !== "managed") return { diagnostics: [], effects: [dropData(object)] };
    const management = {
      kind: "recorded",
      key: state.instances.get(key)?.providerKey,
      deposedKey,
      hasBlock: declared !== undefined,
    } as const;
    const managed = instanceBlock(block, address, run, management, diags);
    if (managed === undefined) return { diagnostics: diags.items, effects: [] };
    const instance = {
      block: managed,
      address,
      name: formatAbsResourceInstance(address),
      ...(declared && { config: declared.config }),
    };
    const previousAddress = run.previousAddress(address);
    const removal =
      declared === undefined ? removalOf(run.removed, configResourceOf(address), block.dialect) : undefined;
    const destroy = run.results.isForgotten(address) ? false : removal?.destroy;
    const hasMoved = previousAddress !== address && reason === "delete_because_no_resource_config";
    const orphan: OrphanObject = {
      stored,
      readAhead: deposedKey === undefined ? run.earlyReads?.take(instance.name) : undefined,
      previousAddress,
      move: run.moveTo(address),
      reason: hasMoved ? "delete_because_no_move_target" : reason,
      ...(deposedKey === undefined ? {} : { deposedKey }),
      ...(destroy === undefined ? {} : { destroy }),
    };
    // A removed block says that the object has not moved. A search for moves only needs to know if it is destroyed.
    const mayHaveMoved = deposedKey === undefined && removal === undefined;
    if (run.moveTrial !== undefined && (mayHaveMoved || destroy === false)) {
      if (mayHaveMoved) await run.moveTrial.meetOrphan(instance, orphan, diags);
      return { diagnostics: diags.items, effects: [] };
    }
    const isLate = run.rules.some((rule) => rule.createBeforeDestroy && ruleMatches(rule, address));
    const found = await planOrphan(instance, orphan, run.options, diags);
    const planned = isLate ? found.map(deletedLate) : found;
    const effects: readonly Effect[] = run.options.minimalRefresh === true ? [...planned, { kind: "unread" }] : planned;
    const isPlanned = effects.some((effect) => effect.kind === "change" && effect.change.change.action === "delete");
    if (isPlanned && declared !== undefined && deposedKey === undefined) {
      const scope = run.scopes.in(declared.module ?? run.modules.root);
      const lacksModule = declared.module === undefined;
      const isPrevented = preventsDestroy(
        { ...instance, config: declared.config, scope, lacksModule },
        "delete",
        diags,
      );
      if (isPrevented && !hasFeature(run.context.dialect, "preventedChangesShown"))
        return { diagnostics: diags.items, effects: effects.filter(({ kind }) => kind !== "change") };
    }
    if (!run.options.refreshOnly) return { diagnostics: diags.items, effects: deferIfAsked(instance, effects) };
    const values = effects.flatMap((effect) =>
      effect.kind === "object" && effect.in === "refreshed"
        ? valueOfStaying(object, effect.object, block, declared)
        : [],
    );
    return { diagnostics: diags.items, effects: [...deferIfAsked(instance, effects), ...values] };
  };
}

/** The apply orders a deletion by the `create_before_destroy` of the stored object, which may be older than the rule. */
function deletedLate(effect: Effect): Effect {
  if (effect.kind !== "object" || effect.object === undefined) return effect;
  return { ...effect, object: { ...effect.object, createBeforeDestroy: true } };
}

/** An instance that is not declared any more counts among those of its block as long as it is there. */
function valueOfStaying(
  { state, key, deposedKey }: StateObject,
  stored: StoredObject | undefined,
  block: ResourceBlock,
  declared: DeclaredBlock | undefined,
): readonly Effect[] {
  const isSecondary = deposedKey !== undefined && state.instances.get(key)?.current !== undefined;
  if (declared?.module === undefined || stored === undefined || isSecondary) return [];
  const instance = { ...(deposedKey === undefined && { current: stored }), deposed: new Map() };
  const resource = formatResource(state.resource);
  return [
    { kind: "instanceValue", module: declared.module, resource, key, value: storedValue(state, instance, block) },
  ];
}

/** Why a block does not declare the instance with this key. */
function deleteReason({ count, forEach, lifecycle }: ResourceConfig, key: InstanceKey): ActionReason {
  if (key === undefined) {
    return lifecycle.enabled === undefined ? "delete_because_wrong_repetition" : "delete_because_enabled_false";
  }
  if (typeof key === "number")
    return count === undefined ? "delete_because_wrong_repetition" : "delete_because_count_index";
  return forEach === undefined ? "delete_because_wrong_repetition" : "delete_because_each_key";
}
