import type { Target } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import { isMoveRefusal, type MovedInState, moveInState } from "@landform/state";
import type { SavedState } from "../state/errored-state.js";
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
): Promise<SavedState & Pick<MovedInState, "moves">> {
  const result = moveInState({ from: from.manager.state, to: to.manager.state }, source, destination);
  if (isMoveRefusal(result)) return { moves: [], diagnostics: result.diagnostics };
  const unprotected = owners === undefined ? [] : unprotectedByMove(from.manager.state, source, destination, owners);
  if (unprotected.length > 0) return { moves: [], diagnostics: unprotected };
  const { moves } = result;
  if (dryRun) return { moves, diagnostics: [] };
  // The destination is saved first, so that a failure leaves the objects in both states rather than in neither.
  const added = await to.saveEdit(result.to, from === to ? [] : [markedFileOf(from)]);
  if (from === to || hasErrors(added.diagnostics)) return { ...added, moves };
  const removed = await from.saveEdit(result.from);
  return { ...removed, moves, diagnostics: [...added.diagnostics, ...removed.diagnostics] };
}
