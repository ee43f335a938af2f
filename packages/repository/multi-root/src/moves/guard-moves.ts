import type { AbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { isMove, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { RootMove } from "@landform/repository/roots";
import { rootError } from "@landform/repository/roots";
import type { State } from "@landform/state";
import {
  formatMoveEnd,
  isAddressInMovedBlock,
  movedAddress,
  movesManagedObject,
  pendingObjects,
} from "./follow-moves.js";

// Checks that stop a plan from creating or destroying an object whose move to another state is still pending.

/** The changes of managed objects, including the deferred ones. */
export function managedChanges({ changes, deferred }: Plan): readonly ResourceInstanceChange[] {
  return [...changes, ...deferred.map(({ change }) => change)].filter(
    ({ address }) => address.resource.mode === "managed",
  );
}

/** The changes that create, destroy, replace or move a managed object. */
function structuralChanges(plan: Plan): readonly ResourceInstanceChange[] {
  return managedChanges(plan).filter(
    (each) => !["no-op", "update"].includes(each.change.action) || isMove({ ...each, movedFrom: undefined }),
  );
}

/** Errors if a plan creates or destroys an object at the `from` address of one of its root's `moved` blocks. */
export function moveSourceErrors(plan: Plan, blocks: readonly RootMove[]): readonly Diagnostic[] {
  const changes = blocks.length === 0 ? [] : structuralChanges(plan);
  return blocks.flatMap((block) => {
    const isAtSource = (address: AbsResourceInstance): boolean => movedAddress(block, address) !== undefined;
    const found = changes.filter(({ address, previousAddress }) => isAtSource(address) || isAtSource(previousAddress));
    const from = formatMoveEnd(block.from);
    const to = formatMoveEnd(block.to);
    if (found.some(({ change }) => change.action === "create")) {
      const detail = `${from} moves to ${to}, but ${block.from.root} still declares it and would create it. Remove it from that configuration. To use the address for a new object after the move, delete this block.`;
      return rootError("Moved object still exists", detail, block.range);
    }
    if (found.some(({ address, previousAddress }) => isAtSource(address) && !isAtSource(previousAddress))) {
      const detail = `${block.from.root} has an unapplied moved block whose target is ${from}. Set "from" in the block shown here to the address that is in the state now.`;
      return rootError("Move starts at a new address", detail, block.range);
    }
    return found.length > 0 ? pendingMoveError(block, block.from.root) : [];
  });
}

/** The `moved` blocks at whose `to` address the plan creates or destroys an object. */
export function movesWithChangedDestination(plan: Plan, blocks: readonly RootMove[]): readonly RootMove[] {
  const changes = blocks.length === 0 ? [] : structuralChanges(plan);
  return blocks.filter(({ to }) =>
    changes.some(
      ({ address, previousAddress }) =>
        isAddressInMovedBlock(to, address) || isAddressInMovedBlock(to, previousAddress),
    ),
  );
}

/** Access to the states from which `moved` blocks take objects. */
export interface Sources {
  readonly moves: readonly RootMove[];
  /** Reads a root's state. Returns undefined if it cannot be read. */
  readonly stateOf: (root: string) => Promise<State | undefined>;
  /** Whether the plan already includes the objects that come from this root. */
  readonly isIncluded: (root: string) => boolean;
}

/** An error if one of the `touched` blocks still has objects to move, or if its source state cannot be read. */
export async function moveDestinationErrors(
  touched: readonly RootMove[],
  { moves, stateOf, isIncluded }: Sources,
): Promise<readonly Diagnostic[]> {
  for (const block of touched) {
    const sources = new Set([block.from.root]);
    for (const name of sources) for (const { from, to } of moves) if (to.root === name) sources.add(from.root);
    for (const name of sources) {
      if (isIncluded(name) || name === block.to.root) continue;
      const state = await stateOf(name);
      if (state === undefined) return [uncheckedMoveError(block, name)];
      const diags = new DiagnosticList();
      const pending = pendingObjects(name, state, moves, diags);
      if (diags.hasErrors) return diags.items;
      if (pending.some((each) => each.block === block && movesManagedObject(each)))
        return [pendingMoveError(block, name)];
    }
  }
  return [];
}

/** The command that makes a pending move. For a stage, it must not apply a branch's code to the declared environments. */
export function movingCommand(stage: string | undefined): string {
  return stage === undefined ? "landform apply -all" : `landform apply -all -root=@${stage}`;
}

function pendingMoveError({ from, to, range, stage }: RootMove, holder: string): Diagnostic {
  const detail = `${formatMoveEnd(from)} has not been moved to ${formatMoveEnd(to)} yet, so this plan would create or destroy its objects. First run "${movingCommand(stage)}" in the directory of this file, with both ${holder} and ${to.root} selected.`;
  return rootError("Move between roots is pending", detail, range);
}

export function uncheckedMoveError({ to, range }: RootMove, source: string): Diagnostic {
  const detail = `This plan creates or destroys objects in ${formatMoveEnd(to)}, which may still be in the state of ${source}. That state cannot be read: run "landform plan -all" in the directory of this file to see why. If the move has been applied, delete this block.`;
  return rootError("Move between roots may be pending", detail, range);
}
