import { type Diagnostic, renderDiagnostic, type SourceLookup, SourceText } from "@landform/diagnostics";
import type { JsonObject, LogLine } from "@landform/json-output";
import { outputLines, type RemoteRuns } from "@landform/project";
import type { CommandContext } from "../command.js";
import { watchedScreen } from "../views/output-mode.js";
import { terminalText } from "./terminal-text.js";

/** Undefined unless `text` is a line of a `-json` log. */
export function parseLogLine(
  text: string,
  { parseExactJson }: RemoteRuns,
): (LogLine & { fields: JsonObject }) | undefined {
  const {
    "@level": level,
    "@message": message,
    "@module": _,
    ...fields
  } = (text.startsWith("{") && parseExactJson(text)) || {};
  if (typeof message !== "string") return undefined;
  return { level: level === "error" || level === "warn" ? level : "info", message, fields };
}

/** A line for our own log. Under the names `terraform` and `tofu`, it has only the members that those tools print. */
export function loggedLine(line: LogLine & { fields: JsonObject }, context: CommandContext, runs: RemoteRuns): LogLine {
  const { landform_inputs: inputs, ...diagnostic } = runs.objectIn(line.fields.diagnostic);
  if (inputs === undefined || context.dialect.command !== undefined) return line;
  return { ...line, fields: { ...line.fields, diagnostic } };
}

/** These repeat other lines, or the plan that is shown after the log. */
const hiddenTypes = [
  "version",
  "planned_change",
  "resource_drift",
  "refresh_complete",
  "provision_complete",
  "provision_errored",
];

/** A line of a remote run's JSON log as people see it. Empty if it is not shown. */
export function logLineText(
  { message, fields }: LogLine & { fields: JsonObject },
  phase: "plan" | "apply",
  context: CommandContext,
  runs: RemoteRuns,
): string {
  const { style, width } = context.terminal;
  const { objectIn, textIn } = runs;
  const type = textIn(fields.type);
  const text = terminalText(message, false);
  switch (type) {
    case "diagnostic": {
      const { diagnostic, sources } = decodeDiagnostic(objectIn(fields.diagnostic), runs);
      return renderDiagnostic(diagnostic, { sources, style, width });
    }
    case "apply_errored":
      return watchedScreen(context) === undefined || context.concise ? "" : `${style.bold(style.red(text))}\n`;
    case "change_summary":
      return phase === "apply" && objectIn(fields.changes).operation !== "plan"
        ? `\n${style.bold(style.green(text))}\n`
        : "";
    case "outputs": {
      const outputs = Object.entries(objectIn(fields.outputs)).map(
        ([name, output]) => [name, objectIn(output)] as const,
      );
      // Those of a plan have an action.
      if (phase === "plan" || outputs.every(([, { action }]) => action !== undefined)) return "";
      const values = new Map(outputs.map(([name, output]) => [name, runs.decodeOutput(output)]));
      return `\n${style.bold(style.green("Outputs:"))}\n\n${terminalText(outputLines(values, context), false)}`;
    }
    default:
      if (hiddenTypes.includes(type) || (context.concise && fields.hook !== undefined)) return "";
      return `${fields.hook === undefined ? text : style.bold(text)}\n`;
  }
}

/** The snippet stands in for the file, which may differ from the one on this machine. */
function decodeDiagnostic(
  json: JsonObject,
  { decodeInputs, itemsIn, objectIn, textIn }: RemoteRuns,
): { diagnostic: Diagnostic; sources: SourceLookup } {
  const [range, snippet] = [objectIn(json.range), objectIn(json.snippet)];
  const code = textIn(snippet.code);
  const rangeOf = (line: unknown, start: unknown, end: unknown) => {
    const position = (byte: unknown) => ({ line: Number(line) || 1, column: 1, byte: Number(byte) || 0 });
    return { filename: textIn(range.filename), start: position(start), end: position(end) };
  };
  const inputs = decodeInputs(json.landform_inputs);
  const diagnostic: Diagnostic = {
    severity: json.severity === "warning" ? "warning" : "error",
    summary: textIn(json.summary),
    detail: textIn(json.detail),
    ...(inputs && { inputs }),
    ...(textIn(json.address) !== "" && { address: textIn(json.address) }),
    ...(range.filename !== undefined && {
      subject: rangeOf(objectIn(range.start).line, snippet.highlight_start_offset, snippet.highlight_end_offset),
      context: rangeOf(snippet.start_line, 0, Buffer.byteLength(code)),
    }),
    values: itemsIn(snippet.values)
      .map(objectIn)
      .map(({ traversal, statement }) => ({ traversal: textIn(traversal), statement: textIn(statement) })),
  };
  const source = code === "" ? undefined : new SourceText(code);
  return { diagnostic, sources: { source: () => source, blockContext: () => textIn(snippet.context) || undefined } };
}
