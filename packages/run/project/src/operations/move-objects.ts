import type { Target } from "@landform/addrs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { isMoveRefusal, type MovedInState, moveInState } from "@landform/state";
import { markedFileOf } from "../state/save-with-marks.js";
import type { StateSession } from "../state/state-session.js";
import { type MoveOwners, unprotectedByMove } from "./rules-of-states.js";

export interface Move {
  readonly source: Target;
  readonly destination: Target;
  /** Only report what would move. */
  readonly dryRun: boolean;
  /** With them, a move that takes an object out of its `prevent_destroy` rule is refused. */
  readonly owners?: MoveOwners;
}

/** Move objects within a state, or to another if `to` is a second session, and save the result. */
export async function moveObjects(
  from: StateSession,
  to: StateSession,
  { source, destination, dryRun, owners }: Move,
): Promise<Pick<MovedInState, "moves"> & { readonly diagnostics: readonly Diagnostic[] }> {
  const result = moveInState({ from: from.manager.state, to: to.manager.state }, source, destination);
  if (isMoveRefusal(result)) return { moves: [], diagnostics: result.diagnostics };
  const unprotected = owners === undefined ? [] : unprotectedByMove(from.manager.state, source, destination, owners);
  if (unprotected.length > 0) return { moves: [], diagnostics: unprotected };
  const { moves } = result;
  if (dryRun) return { moves, diagnostics: [] };
  // The destination is saved first, so that a failure leaves the objects in both states rather than in neither.
  const added = await to.saveEdit(result.to, from === to ? [] : [markedFileOf(from)]);
  if (from === to || hasErrors(added)) return { moves, diagnostics: added };
  const removed = await from.saveEdit(result.from);
  return { moves, diagnostics: [...added, ...removed, ...(hasErrors(removed) ? [inBothStates] : [])] };
}

const inBothStates: Diagnostic = {
  severity: "error",
  summary: "Objects are in both states",
  detail:
    'The destination state has the objects now, but the source state could not be saved. Once it can be written, finish the move with "state rm" of the source address in the source state. Apply neither state until then.',
};
