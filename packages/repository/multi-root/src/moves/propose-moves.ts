import {
  type AbsResourceInstance,
  type ModuleInstance,
  type MoveEndpoint,
  moduleInstancesEqual,
  moveScope,
  resourcesEqual,
} from "@landform/addrs";
import { commandFor } from "@landform/dialect";
import type { Action } from "@landform/plan";
import { hideKeys } from "@landform/project";
import type { MoveEnd, RootMove, RootNaming } from "@landform/repository/roots";
import type { ObjectMove } from "../root-move.js";
import type { MovedBlock, RootPlan } from "../roots-plan.js";
import { abandonedStateNote } from "./abandoned-state.js";
import { addressesIn, formatMoveEnd, formatRootAddress, movedAddress } from "./follow-moves.js";
import { managedChanges } from "./guard-moves.js";
import { guessMovedObjects, type PlannedObject } from "./likely-pairs.js";

type Block = Omit<RootMove, "range">;

/** The objects that blocks inside a root keep. */
interface KeptInside {
  readonly name: string;
  readonly found: { readonly pairs: readonly Readonly<Record<"from" | "to", AbsResourceInstance>>[] };
}

export interface ProposedMoves {
  readonly blocks: readonly MovedBlock[];
  /** The number of objects that the blocks keep. */
  readonly kept: number;
  /** The objects that the plans destroy even with the blocks, as `ROOT:ADDRESS`. */
  readonly destroyed: readonly string[];
  /** Those of `destroyed` that fit a new object of another root, but not clearly enough for a block. */
  readonly undecided: readonly string[];
}

/** The `moved` blocks for the objects that these plans destroy in one root and create in another, and for renamed roots. */
export function proposeMoves(
  roots: readonly RootPlan[],
  naming?: RootNaming,
  inside: readonly KeptInside[] = [],
): ProposedMoves {
  const inFile = (end: MoveEnd): string => formatMoveEnd({ ...end, root: naming?.inFile(end.root) ?? end.root });
  const pairedInside = inside.flatMap(({ name: root, found }) =>
    found.pairs.flatMap(({ from, to }) => [from, to]).map((address) => formatRootAddress({ root, address })),
  );
  const { blocks, deleted, lost, undecided } = findBlocks(roots, new Set(pairedInside));
  const projects = new Map(roots.map(({ name, shown }) => [name, shown?.project]));
  const shown = (object: PlannedObject): string => {
    const project = projects.get(object.root);
    return project ? hideKeys(formatRootAddress(object), project) : formatRootAddress(object);
  };
  const renames = roots.flatMap(({ likelyRename }) => (likelyRename?.block ? likelyRename : []));
  const ofRoots = new Map(renames.flatMap(({ block }) => (block ? [[block.from, block]] : [])));
  return {
    blocks: [...ofRoots.values(), ...blocks.map(({ from, to }) => ({ from: inFile(from), to: inFile(to) }))],
    kept: renames.reduce((sum, { count }) => sum + count, deleted.length - lost.length),
    destroyed: lost.map(shown),
    undecided: undecided.map(shown),
  };
}

/**
 * For each likely pair of objects, find the broadest `moved` block that fits. `lost` are the objects still destroyed.
 */
function findBlocks(roots: readonly RootPlan[], paired: ReadonlySet<string> = new Set()) {
  const isUnpaired = (object: PlannedObject): boolean => !paired.has(formatRootAddress(object));
  const deleted = objectsIn(roots, "delete").filter(isUnpaired);
  const created = objectsIn(roots, "create").filter(isUnpaired);
  const { likely: pairs, possible } = guessMovedObjects(deleted, created);
  if (possible.length === 0) return { blocks: [], deleted, lost: deleted, undecided: [] };
  const partners = new Map(pairs.map(({ from, to }) => [formatRootAddress(from), formatRootAddress(to)]));
  const lost = new Set(deleted.map(formatRootAddress));
  const free = new Set(created.map(formatRootAddress));
  const shownOf = (name: string) => roots.find((root) => root.name === name)?.shown;
  /**
   * The moves that a block would make. Undefined unless each replaces a destroy and a create, and agrees with the
   * pairs.
   */
  const movesOf = (block: Block): readonly (readonly [string, string])[] | undefined => {
    const { root } = block.from;
    const state = shownOf(root)?.plan.priorState;
    const addresses = [
      ...(state ? addressesIn(state) : []),
      ...created.flatMap((each) => (each.root === root ? each.address : [])),
    ];
    const moves = addresses.flatMap((address) => {
      const moved = address.resource.mode === "managed" ? movedAddress(block, address) : undefined;
      return moved
        ? [[formatRootAddress({ root, address }), formatRootAddress({ root: block.to.root, address: moved })] as const]
        : [];
    });
    return moves.every(([from, to]) => lost.has(from) && free.has(to) && (partners.get(from) ?? to) === to)
      ? moves
      : undefined;
  };
  const blocks: Block[] = [];
  for (const pair of pairs) {
    for (const block of lost.has(formatRootAddress(pair.from)) ? candidateBlocksFor(pair) : []) {
      const moves = movesOf(block);
      if (moves === undefined) continue;
      blocks.push(block);
      for (const [from, to] of moves) {
        lost.delete(from);
        free.delete(to);
      }
      break;
    }
  }
  const stillLost = deleted.filter((each) => lost.has(formatRootAddress(each)));
  const mayMove = new Set(
    possible.filter(({ to }) => free.has(formatRootAddress(to))).map(({ from }) => formatRootAddress(from)),
  );
  return {
    blocks,
    deleted,
    lost: stillLost,
    undecided: stillLost.filter((each) => mayMove.has(formatRootAddress(each))),
  };
}

/** Add a note to each plan that seems to recreate objects of another root. `chdir` is the path to the roots file. */
export function withMovesHints(roots: readonly RootPlan[], chdir = "."): readonly RootPlan[] {
  const { blocks } = findBlocks(roots);
  const command = `${commandFor({ chdir })} moves -all`;
  return roots.map((root) => {
    if (root.likelyRename !== undefined) {
      // A failed root has the same advice in its error.
      const note = root.status === "failed" ? [] : [abandonedStateNote(root.likelyRename, `${command} -write`)];
      return { ...root, notes: [...root.notes, ...note] };
    }
    const sources = [...new Set(blocks.flatMap(({ from, to }) => (to.root === root.name ? from.root : [])))];
    const hint = `Some objects to create look like objects to destroy in ${sources.join(" and ")}. If they have moved here, run "${command}".`;
    return sources.length === 0 ? root : { ...root, notes: [...root.notes, hint] };
  });
}

function objectsIn(roots: readonly RootPlan[], action: Action): readonly PlannedObject[] {
  return roots.flatMap(({ name: root, shown }) =>
    (shown ? managedChanges(shown.plan) : [])
      .filter(({ change, deposedKey }) => change.action === action && deposedKey === undefined)
      .map((planned) => ({ root, address: planned.address, planned })),
  );
}

/** The possible `moved` blocks for one object, from the outermost module down to the instance itself. */
function candidateBlocksFor({ from, to }: ObjectMove): readonly Block[] {
  const a = from.address;
  const b = to.address;
  const resource = (address: AbsResourceInstance): MoveEndpoint => ({ kind: "resource", address });
  const ends: (readonly [MoveEndpoint, MoveEndpoint])[] = [[resource(a), resource(b)]];
  if (a.key === b.key) ends.unshift([resource({ ...a, key: undefined }), resource({ ...b, key: undefined })]);
  const module = (instance: ModuleInstance): MoveEndpoint => ({ kind: "module", module: instance });
  const call = (instance: ModuleInstance) =>
    module(instance.map((step) => (step === instance.at(-1) ? { ...step, key: undefined } : step)));
  let old = a.module;
  let fresh = b.module;
  let isSameInside = a.key === b.key && resourcesEqual(a.resource, b.resource);
  while (isSameInside && old.length > 0 && fresh.length > 0) {
    ends.unshift([module(old), module(fresh)]);
    if (old.at(-1)?.key === fresh.at(-1)?.key) ends.unshift([call(old), call(fresh)]);
    isSameInside = moduleInstancesEqual(old.slice(-1), fresh.slice(-1));
    [old, fresh] = [old.slice(0, -1), fresh.slice(0, -1)];
  }
  return ends.flatMap(([source, destination]) => {
    const scope = moveScope(source, destination);
    return scope
      ? { from: { root: from.root, endpoint: source }, to: { root: to.root, endpoint: destination }, scope }
      : [];
  });
}
