import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** Print the command that restores the previous state. It goes to standard error, which programs do not parse. */
export function showUndo(context: ViewContext, command: string, lifetime?: string): void {
  const note = lifetime === undefined ? "" : `\n${lifetime}`;
  if (showsText(context)) context.terminal.err(`\nTo undo this change of the state, run:\n  ${command}${note}\n`);
  const message = `To undo this change of the state, run: ${command}${note}`;
  context.jsonLog?.line({ level: "info", message, fields: { type: "state_copy", command } });
}
