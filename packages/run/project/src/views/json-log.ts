import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { EngineEvent } from "@landform/engine";
import {
  diagnosticLine,
  formatLogLine,
  hookLine,
  invocationLine,
  type LogLine,
  messageLine,
  waveLine,
} from "@landform/json-output";

/** The log that `-json` prints instead of text, with one JSON object on each line. */
export interface JsonLog {
  line(line: LogLine): void;
  message(text: string): void;
  diagnostic(diagnostic: Diagnostic, sources: SourceLookup): void;
  event(event: EngineEvent): void;
}

export function createJsonLog(out: (text: string) => void, dialect: Dialect): JsonLog {
  const line = (one: LogLine): void => out(formatLogLine(one, new Date(), dialect));
  return {
    line,
    message: (text) => line(messageLine(text)),
    diagnostic: (diagnostic, sources) => line(diagnosticLine(diagnostic, sources)),
    event: (event) => {
      if (event.kind === "waveStart") return line(waveLine(event));
      if (hasNoLine(event) || isBlankOutput(event)) return;
      const entry = "invocation" in event ? invocationLine(event) : hookLine(event, dialect);
      if (entry !== undefined) line(entry);
    },
  };
}

type Silent = Extract<EngineEvent, { readonly id: string } | { readonly kind: "forgotten" | "ephemeralDeferred" }>;

/** Imports and forgotten objects get no progress lines, because the planned change reports them. */
function hasNoLine(event: EngineEvent): event is Silent {
  return event.kind.startsWith("import") || event.kind === "forgotten" || event.kind === "ephemeralDeferred";
}

function isBlankOutput(event: EngineEvent): boolean {
  return event.kind === "provisionOutput" && event.output === "";
}
