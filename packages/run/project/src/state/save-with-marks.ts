import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { State, StateManager } from "@landform/state";
import type { MarkedFile, SessionMarks } from "./session-marks.js";

interface MarkedSession {
  readonly manager: StateManager;
  readonly marks: SessionMarks;
  saveRepeatable(state: State): Promise<readonly Diagnostic[]>;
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
): Promise<readonly Diagnostic[]> {
  const base = session.manager.stored;
  const saved = await session.saveRepeatable(state);
  const { stored } = session.manager;
  if (stored === undefined || hasErrors(saved)) return saved;
  const warnings = await session.marks.afterEdit(base, { ...stored, state }, sources);
  return [...saved, ...warnings];
}
