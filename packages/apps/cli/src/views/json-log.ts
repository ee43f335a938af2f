import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { forJsonOf, versionLine, withoutSecretDifference } from "@landform/json-output";
import { createJsonLog, type JsonLog } from "@landform/project";
import { isReadOnlyMode, type ProcessEnvironment } from "@landform/system";

/** Starts with the line that names the versions. */
export function openJsonLog(out: (text: string) => void, dialect: Dialect, env: ProcessEnvironment): JsonLog {
  const log = createJsonLog(out, dialect);
  log.line(versionLine(dialect));
  return { ...log, diagnostic: (diagnostic, sources) => log.diagnostic(loggable(diagnostic, dialect, env), sources) };
}

/** What a JSON log may have of a diagnostic. */
export function loggable(diagnostic: Diagnostic, dialect: Dialect, env: ProcessEnvironment): Diagnostic {
  return forJsonOf(dialect, isReadOnlyMode(env) ? withoutSecretDifference(diagnostic) : diagnostic);
}
