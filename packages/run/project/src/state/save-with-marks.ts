import { hasErrors } from "@landform/diagnostics";
import type { State, StateManager } from "@landform/state";
import type { SavedState } from "./errored-state.js";
import type { MarkedFile, SessionMarks } from "./session-marks.js";

interface MarkedSession {
  readonly manager: StateManager;
  readonly marks: SessionMarks;
  save(state: State): Promise<SavedState>;
}

/** The stored version of a session, from which an edit of another state can take objects. */
export function markedFileOf({ manager, marks }: MarkedSession): MarkedFile {
  return { file: manager.stored, marks: marks.text };
}

/** Save an edited state, and carry the record of marks forward. `sources` are the other states that it takes objects from. */
export async function saveWithMarks(
  session: MarkedSession,
  state: State,
  sources: readonly MarkedFile[],
): Promise<SavedState> {
  const base = session.manager.stored;
  const saved = await session.save(state);
  const { stored } = session.manager;
  if (stored === undefined || hasErrors(saved.diagnostics)) return saved;
  const warnings = await session.marks.afterEdit(base, { ...stored, state }, sources);
  return { ...saved, diagnostics: [...saved.diagnostics, ...warnings] };
}
