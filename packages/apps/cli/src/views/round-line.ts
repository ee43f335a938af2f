import { escapeLine } from "@landform/diagnostics";
import type { LogLine } from "@landform/json-output";
import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** Show a line about rounds or a stopped apply, if there is one, in the text and in the JSON log. */
export function showRoundLine(context: ViewContext, line: LogLine | undefined): void {
  if (line === undefined) return;
  const { terminal, jsonLog } = context;
  jsonLog?.line(line);
  if (showsText(context)) terminal.out(`\n${terminal.style.bold(escapeLine(line.message))}\n`);
}
