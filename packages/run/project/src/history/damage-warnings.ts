import { type Diagnostic, escapeLine } from "@landform/diagnostics";
import type { Damage } from "@landform/state";
import type { Project } from "../project.js";
import { restoreAdvice } from "../state/last-readable.js";
import type { StateSession } from "../state/state-session.js";

/** For commands that go on without the current state: what is wrong with it, and the way back. */
export function damageWarnings({ dialect }: Project, { manager, lastReadable }: StateSession): readonly Diagnostic[] {
  const { damage } = manager;
  if (damage === undefined && lastReadable === undefined) return [];
  const standIn =
    lastReadable &&
    `The newest readable version is serial ${lastReadable.file.serial} (${escapeLine(lastReadable.version.id)}).`;
  const facts = [damage && describeDamage(damage), standIn].filter(Boolean).join(" ");
  const summary = damage === undefined ? "The state is missing" : "The state is damaged";
  return [{ severity: "warning", summary, detail: `${facts}\n\n${restoreAdvice(dialect)}` }];
}

/** It quotes nothing, because the bytes may hold secrets. */
export function describeDamage({ bytes, file }: Damage): string {
  if (bytes.length === 0) return "The state is missing or empty, but its checksum is still recorded.";
  if (file !== undefined) return "The stored state does not match its recorded checksum.";
  return `The ${bytes.length} stored bytes are not a valid state.`;
}
