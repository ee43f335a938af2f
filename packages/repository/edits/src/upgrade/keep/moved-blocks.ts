import { formatAbsResourceInstance, formatMoveEndpoint, type ModuleInstance, type MoveEndpoint } from "@landform/addrs";
import type { FoundMoves } from "@landform/engine";
import { leavesOf, type ResourceInstanceChange } from "@landform/plan";
import type { PlannedEnvironment } from "../planned-environment.js";
import type { AddedMoves } from "./keeping-edit.js";
import { possibleRenameTargets, upgradedModuleOf } from "./losses.js";

type MovedBlocks = FoundMoves["blocks"];

/** The `moved` blocks for one upgraded module, and the objects that they would save. */
export interface ModuleMoves {
  readonly edit: AddedMoves;
  readonly losses: readonly ResourceInstanceChange[];
}

/**
 * A key that changes whenever the destroyed objects, or the new ones that they could move to, change. "" if there are
 * none.
 */
export function movableObjectsKey({ current: { plan, losses }, modules }: PlannedEnvironment): string {
  const describe = ({ address, change }: ResourceInstanceChange): string =>
    [formatAbsResourceInstance(address), ...leavesOf(change.after).known.keys()].join();
  const pairs = losses.flatMap((loss) =>
    possibleRenameTargets(loss, plan, modules).map((each) => describe(loss) + describe(each)),
  );
  return pairs.sort().join("\n");
}

/** The `moved` blocks that concern an upgraded module. The user's own renames are left to the `moves` command. */
export function movedBlocksForUpgradedModules(blocks: MovedBlocks, environment: PlannedEnvironment): MovedBlocks {
  return blocks.filter((block) => objectsSavedByMove(block, environment).length > 0);
}

/** Place each `moved` block in the module that calls the upgraded one, so that it serves every root with that call. */
export function placeMovesInCallingModules(
  blocks: MovedBlocks,
  environment: PlannedEnvironment,
): readonly ModuleMoves[] {
  const { snapshot, modules } = environment;
  const placed = blocks.flatMap((block) => {
    const losses = objectsSavedByMove(block, environment);
    const module = losses[0] && upgradedModuleOf(losses[0], modules);
    if (module === undefined) return [];
    const { call } = module.node;
    const depth = Math.max(module.path.length - 1, 0);
    const file = call ? snapshot.fileForMovedBlocks(call.range) : snapshot.root.movedFile;
    const isInside =
      modulePrefixOf(block.from, depth) === modulePrefixOf(block.to, depth) &&
      modulePathOf(block.from).length >= module.path.length;
    if (file === undefined || !isInside) return [];
    return {
      module,
      file,
      losses,
      block: { from: relativeToDepth(block.from, depth), to: relativeToDepth(block.to, depth) },
    };
  });
  return [...Map.groupBy(placed, ({ module }) => module).values()].map((own) => ({
    edit: { kind: "moves", file: own[0]?.file ?? "", blocks: own.map(({ block }) => block) },
    losses: own.flatMap(({ losses }) => losses),
  }));
}

function objectsSavedByMove({ from }: MovedBlocks[number], { current, modules }: PlannedEnvironment) {
  const outer = formatMoveEndpoint(from);
  const isUnder = (address: string): boolean =>
    address.startsWith(outer) && /^(?:[.[]|$)/.test(address.slice(outer.length));
  return current.losses.filter(
    (loss) =>
      upgradedModuleOf(loss, modules) &&
      [loss.address, loss.previousAddress].map(formatAbsResourceInstance).some(isUnder),
  );
}

function modulePathOf(endpoint: MoveEndpoint): ModuleInstance {
  return endpoint.kind === "module" ? endpoint.module : endpoint.address.module;
}

function modulePrefixOf(endpoint: MoveEndpoint, depth: number): string {
  return formatMoveEndpoint({ kind: "module", module: modulePathOf(endpoint).slice(0, depth) });
}

/** Make an address relative to the module `depth` levels below the root. */
function relativeToDepth(endpoint: MoveEndpoint, depth: number): MoveEndpoint {
  const module = modulePathOf(endpoint).slice(depth);
  return endpoint.kind === "module"
    ? { kind: "module", module }
    : { kind: "resource", address: { ...endpoint.address, module } };
}
