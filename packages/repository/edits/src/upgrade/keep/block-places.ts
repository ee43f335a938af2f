// Maps a block in a file to its addresses. A block in a shared module has one address for each call of that module.

import path from "node:path";
import { type AbsResourceInstance, formatAbsResource, formatModule } from "@landform/addrs";
import type { ModuleCall, ModuleNode, ResourceConfig } from "@landform/config";
import { memoize, type SourceRange } from "@landform/diagnostics";
import { nodesOf } from "../../module-tree.js";
import type { PlannedEnvironment } from "../planned-environment.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import { type BlockLocation, blockLocationKey } from "./keeping-edit.js";

/** One use of a block in an environment. */
export interface BlockUse {
  /** The block's address, without instance keys. Empty for a unit's inputs. */
  readonly address: string;
  /** The module that has the block. */
  readonly node: ModuleNode;
  /** The module call or resource block. Undefined for a unit's inputs. */
  readonly block: ModuleCall | ResourceConfig | undefined;
}

/** Where the user can edit the block at `range`. Undefined in downloaded, generated, JSON and TypeScript files. */
export function editableBlockAt(range: SourceRange, { root }: UpgradeSnapshot): BlockLocation | undefined {
  const original = root.originalOf(range);
  if (original === undefined || original.isGenerated) return undefined;
  const file = original.range.filename;
  return [".tf", ".tofu"].includes(path.extname(file)) ? { file, header: original.range } : undefined;
}

export function blockUsesOf(place: BlockLocation, environment: PlannedEnvironment): readonly BlockUse[] {
  if (place.header !== undefined) return usesByLocation(environment).get(blockLocationKey(place)) ?? [];
  const isOwn = environment.snapshot.root.unit?.file === place.file;
  return isOwn ? [{ address: "", node: environment.initial.project.root, block: undefined }] : [];
}

/** The address of an object's block, without instance keys. */
export function blockAddress({ module, resource }: AbsResourceInstance): string {
  return formatAbsResource({ module: module.map((step) => ({ ...step, key: undefined })), resource });
}

/** Whether an object is declared by this block, or inside the module that the block calls. */
export function isDeclaredBy({ address }: BlockUse, object: AbsResourceInstance): boolean {
  return address === "" || `${blockAddress(object)}.`.startsWith(`${address}.`);
}

const usesByLocation = memoize(({ initial, snapshot }: PlannedEnvironment) => {
  const uses = nodesOf(initial.project.root).flatMap((node) => {
    const prefix = node.path.length === 0 ? "" : `${formatModule(node.path)}.`;
    const calls = Array.from(node.module.moduleCalls, ([name, block]) => ({
      address: `${prefix}module.${name}`,
      block,
    }));
    const resources = Array.from(node.module.managedResources, ([name, block]) => ({ address: prefix + name, block }));
    return [...calls, ...resources].flatMap((use) => {
      const place = editableBlockAt(use.block.range, snapshot);
      return place ? { ...use, node, key: blockLocationKey(place) } : [];
    });
  });
  return Map.groupBy(uses, ({ key }) => key);
});
