import type { Diagnostic } from "@landform/diagnostics";
import type { MarksRecorder, State, StateManager } from "@landform/state";
import type { MarkedFile, SessionMarks } from "./session-marks.js";

interface MarkedSession {
  readonly manager: StateManager;
  readonly marks: SessionMarks;
  saveRepeatable(state: State, recordMarks: MarksRecorder): Promise<readonly Diagnostic[]>;
}

/** The stored version of a session, from which an edit of another state can take objects. */
export function markedFileOf({ manager, marks }: MarkedSession): MarkedFile {
  return { file: manager.stored, marks: marks.text };
}

/** Save an edited state, and carry the record of marks forward. `sources` are the other states that it takes objects from. */
export function saveWithMarks(
  session: MarkedSession,
  state: State,
  sources: readonly MarkedFile[],
): Promise<readonly Diagnostic[]> {
  return session.saveRepeatable(state, session.marks.afterEdit(sources));
}
