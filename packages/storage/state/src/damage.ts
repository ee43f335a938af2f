import { type Diagnostic, isRecord, limits } from "@landform/diagnostics";
import { plainUtf8 } from "@landform/system";
import type { StateFile } from "./state.js";

/** A store holds bytes that are no state, or that contradict the checksum beside them. */
export interface Damage {
  /** Empty if only a checksum is left. */
  readonly bytes: Uint8Array;
  /** The errors of an ordinary read. */
  readonly problems: readonly Diagnostic[];
  /** Set if the bytes are a state, and only their checksum differs. */
  readonly file: StateFile | undefined;
}

export function isDamage({ extra }: Diagnostic): boolean {
  return extra?.kind === "damagedState";
}

export function asDamage(problem: Diagnostic): Diagnostic {
  return problem.severity === "error" ? { ...problem, extra: { kind: "damagedState" } } : problem;
}

/** Whether bytes that this run cannot read may be a whole state for another: with a key, or in another format. */
export function mayBeForeignState(bytes: Uint8Array): boolean {
  if (bytes.length > limits.stateBytes) return true;
  const text = new TextDecoder().decode(plainUtf8(bytes));
  if (text.startsWith("tfstate")) return true;
  try {
    const document: unknown = JSON.parse(text);
    if (!isRecord(document)) return false;
    return "encryption_version" in document || (typeof document.version === "number" && document.version > 4);
  } catch {
    return false;
  }
}
