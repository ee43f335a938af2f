import type { Dialect } from "@landform/dialect";
import { versionLine, withoutSecretDifference } from "@landform/json-output";
import { createJsonLog, type JsonLog } from "@landform/project";
import { isReadOnlyMode, type ProcessEnvironment } from "@landform/system";

/** Starts with the line that names the versions. */
export function openJsonLog(out: (text: string) => void, dialect: Dialect, env: ProcessEnvironment): JsonLog {
  const log = createJsonLog(out, dialect);
  log.line(versionLine(dialect));
  if (!isReadOnlyMode(env)) return log;
  return { ...log, diagnostic: (diagnostic, sources) => log.diagnostic(withoutSecretDifference(diagnostic), sources) };
}
