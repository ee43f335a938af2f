import { isRecord } from "@landform/diagnostics";
import type { Declaration } from "./run-program.js";

const version = 1;

/** The declarations with their lines, as a saved plan stores them among the files of their module. */
export function formatRecord(declarations: readonly Declaration[]): string {
  return JSON.stringify({ version, declarations });
}

/** `undefined` if the record is damaged or of another version. */
export function parseRecord(text: string): readonly Declaration[] | undefined {
  let record: unknown;
  try {
    record = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isRecord(record) || record.version !== version || !Array.isArray(record.declarations)) return undefined;
  return record.declarations.every(isDeclaration) ? record.declarations : undefined;
}

function isDeclaration(value: unknown): value is Declaration {
  if (!isRecord(value) || !Array.isArray(value.path)) return false;
  const hasPlace = typeof value.file === "string" && typeof value.line === "number";
  return hasPlace && "body" in value && value.path.every((label) => typeof label === "string");
}
