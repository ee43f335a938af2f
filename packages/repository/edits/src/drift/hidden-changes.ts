// If an argument is "known after apply" with and without an edit, the plans do not show whether the edit changes it.
// This file compares the known values from which such arguments are computed.

import { childModuleInstance, formatAbsResourceInstance, type ModuleInstance } from "@landform/addrs";
import { instanceKeyFor } from "@landform/analysis";
import { isWhollyKnown, type Value, withoutMarksDeep } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";
import type { SchemaCatalog } from "@landform/project";
import { digest } from "../proof/fingerprint.js";
import type { Planned } from "../proof/planned.js";
import { HiddenInputs } from "./trace/hidden-inputs.js";
import { ModuleFrame } from "./trace/module-frame.js";

export interface HiddenChanges {
  readonly objects: readonly string[];
  readonly outputs: readonly string[];
}

/** The objects and outputs that are unknown in `after`, and are computed from other values there than in `before`. */
export function changesHiddenByUnknowns(before: Planned, after: Planned, schemas: SchemaCatalog): HiddenChanges {
  const blocks = partlyUnknownObjects(after);
  const outputs = after.plan.outputChanges.flatMap(({ name, after: value }) => (isWhollyKnown(value) ? [] : name));
  if (blocks.size + outputs.length === 0) return { objects: [], outputs: [] };
  const old = inputsOfUnknownValues(before, schemas);
  const now = inputsOfUnknownValues(after, schemas);
  const oldDigests = new Map(objectDigests(old, [], blocks));
  const changed = objectDigests(now, [], blocks).filter(([address, own]) => (oldDigests.get(address) ?? own) !== own);
  return {
    objects: changed.map(([address]) => address),
    outputs: outputs.filter((name) => outputDigest(old, name) !== outputDigest(now, name)),
  };
}

/** The planned objects that have unknown parts, by the names of their module calls and their block. */
function partlyUnknownObjects({ plan }: Planned): ReadonlyMap<string, readonly Value[]> {
  const blocks = new Map<string, Value[]>();
  for (const { address, change } of [...plan.changes, ...plan.deferred.map((each) => each.change)]) {
    if (address.resource.mode !== "managed" || change.action === "no-op" || isWhollyKnown(change.after)) continue;
    addToGroup(blocks, blockId(address.module, address.resource), withoutMarksDeep(change.after).value);
  }
  return blocks;
}

function blockId(module: ModuleInstance, { type, name }: { readonly type: string; readonly name: string }): string {
  return [...module.map((step) => step.name), type, name].join(".");
}

function inputsOfUnknownValues({ project, plan }: Planned, schemas: SchemaCatalog): HiddenInputs {
  const { values } = ModuleFrame.root({ project, plan, schemas, rootVariable: () => [], newRootVariable: () => [] });
  return new HiddenInputs(values);
}

function objectDigests(
  inputs: HiddenInputs,
  module: ModuleInstance,
  blocks: ReadonlyMap<string, readonly Value[]>,
): readonly (readonly [address: string, digest: string])[] {
  const { managedResources, moduleCalls } = inputs.values.node.module;
  const own = [...managedResources.values()].flatMap((resource) => {
    const planned = blocks.get(blockId(module, resource));
    if (planned === undefined) return [];
    return inputs.values.instancesOf(resource).map(({ key, names }) => {
      const address = formatAbsResourceInstance({ module, resource, key: instanceKeyFor(resource, key) });
      return [address, digest(inputs.inputsOfInstance(resource, names, planned))] as const;
    });
  });
  const below = [...moduleCalls.values()].flatMap((call) =>
    inputs
      .childrenAt(call)
      .flatMap((child) =>
        objectDigests(child.inputs, childModuleInstance(module, call.name, instanceKeyFor(call, child.key)), blocks),
      ),
  );
  return [...own, ...below];
}

function outputDigest(inputs: HiddenInputs, name: string): string {
  return digest(inputs.of(inputs.values.node.module.outputs.get(name)?.expression));
}
