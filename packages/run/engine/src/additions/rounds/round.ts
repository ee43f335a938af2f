import { type AbsResourceInstance, configResourceOf, formatConfigResource } from "@landform/addrs";
import { dynamicNull, isWhollyKnown, type Path } from "@landform/cty";
import type { Graph } from "@landform/dag";
import { memoize } from "@landform/diagnostics";
import type { DeferredChange, ResourceInstanceChange } from "@landform/plan";
import type { StoredObject } from "@landform/state";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import { resourceSchema } from "../../providers/schemas.js";
import { mayBeCalled } from "../../resource/deferral/unexpanded.js";
import { valueAt } from "../../resource/value-at.js";
import type { PlanRun } from "../../walk/plan/plan-run.js";
import { objectsOf } from "../../walk/plan/state-objects.js";
import type { AddedNotes } from "../common/added-notes.js";
import { type BlockInputs, blockInputs } from "../common/block-inputs.js";
import { ValueSources } from "../common/value-sources.js";

/**
 * A finished plan walk in which some changes were deferred to a later round of planning and applying. `blocks` is keyed
 * by addresses without instance keys, as `formatConfigResource` gives them.
 */
export interface Round {
  readonly graph: Graph<ConfigVertex>;
  readonly run: PlanRun;
  readonly notes: AddedNotes;
  readonly blocks: ReadonlyMap<string, ResourceVertex>;
  readonly sources: ValueSources;
  readonly inputsOf: (block: ResourceVertex) => BlockInputs;
}

export function roundOf(graph: Graph<ConfigVertex>, run: PlanRun, notes: AddedNotes): Round {
  const { config, dialect } = run.context;
  const sources = new ValueSources(graph.vertices, { config, dialect, schemas: run.schemas });
  return {
    graph,
    run,
    notes,
    sources,
    blocks: new Map([...run.facts.keys()].map((block) => [formatConfigResource(block.address), block])),
    inputsOf: memoize((block: ResourceVertex) =>
      blockInputs(block, resourceSchema(run.schemas, block.provider.provider, block.config)?.block, sources),
    ),
  };
}

export function blockOf({ address }: { readonly address: AbsResourceInstance }): string {
  return formatConfigResource(configResourceOf(address));
}

export const hasAction = ({ change }: ResourceInstanceChange): boolean => change.action !== "no-op";

/** All blocks that the block `name` depends on in the configuration. */
export function dependenciesOf(name: string, { blocks, run }: Round): readonly string[] {
  const block = blocks.get(name);
  return (block && run.facts.get(block)?.dependencies) ?? [];
}

export function storedObject(
  { address, deposedKey }: ResourceInstanceChange,
  { run }: Round,
): StoredObject | undefined {
  return address.resource.mode === "managed" ? run.results.refreshed.getObject(address, deposedKey) : undefined;
}

/**
 * When `change` destroys its object: `early` is before the object's dependents are updated, and `late` is afterwards,
 * as with `create_before_destroy`. Undefined if the change destroys nothing.
 */
export function destructionOf(change: ResourceInstanceChange, round: Round): "early" | "late" | undefined {
  const { action } = change.change;
  if (action === "create-then-delete") return "late";
  if (action === "delete-then-create") return "early";
  if (action !== "delete") return undefined;
  return change.deposedKey !== undefined || storedObject(change, round)?.createBeforeDestroy ? "late" : "early";
}

/**
 * Whether only unknown values force this replacement, so that a later plan, which knows those values, may not need it.
 */
export function mayProveNeedless({ reason, requiredReplace, change }: ResourceInstanceChange): boolean {
  const isUnknown = (path: Path): boolean => !isWhollyKnown(valueAt(change.after, path) ?? dynamicNull);
  return reason === "replace_because_cannot_update" && requiredReplace.every(isUnknown);
}

export interface WaitingObject {
  readonly address: AbsResourceInstance;
  readonly deposedKey: string | undefined;
  readonly stored: StoredObject;
}

/**
 * The existing objects whose changes are `deferred`. If a block's `count` or `for_each` is unknown, all of its objects
 * in the state count.
 */
export function waitingObjects(deferred: readonly DeferredChange[], round: Round): readonly WaitingObject[] {
  const objects: WaitingObject[] = [];
  const unexpanded = new Set<string>();
  for (const { reason, change } of deferred) {
    const stored = storedObject(change, round);
    if (reason === "instance_count_unknown") unexpanded.add(blockOf(change));
    else if (stored !== undefined) objects.push({ address: change.address, deposedKey: change.deposedKey, stored });
  }
  return [...objects, ...[...unexpanded].flatMap((name) => unexpandedObjects(name, round))];
}

function unexpandedObjects(name: string, { blocks, run }: Round): readonly WaitingObject[] {
  const block = blocks.get(name);
  if (block?.config.mode !== "managed") return [];
  return (run.state.byConfigResource.get(name) ?? []).flatMap((state) => {
    const { module, resource } = state;
    const repetition = run.modules.at(module)?.resource(block.localName)?.repetition;
    if (repetition?.kind !== "unknown" && !mayBeCalled(module, run.modules)) return [];
    return objectsOf(state)
      .map(({ key, deposedKey, stored }) => ({ address: { module, resource, key }, deposedKey, stored }))
      .filter(({ address }) => run.isSelected(block.address, address));
  });
}
