import { type Diagnostic, quoted } from "@landform/diagnostics";
import { lifetimeDays } from "./copy-retention.js";

export function noSuchCopy(id: string): string {
  return `This workspace has no copy ${quoted(id)}. The copy of a remote state is only on the machine that made the edit. Copies expire, and do not outlast a migration or a change of encryption. Run "state recover" without options to list them.`;
}

export function notKept(reason: string): Diagnostic {
  const detail = `The previous state cannot be kept (${reason}), so landform cannot undo this change. Use -backup=FILE to keep the state from before an edit in a file.`;
  return { severity: "warning", summary: "No copy of the state is kept", detail };
}

export const versionsRemain: Diagnostic = {
  severity: "warning",
  summary: "The backend keeps earlier states",
  detail: "LANDFORM_STATE_COPIES=off has no effect on the server's state versions. Delete those on the server.",
};

export function damageNotKept(reason: string): Diagnostic {
  const detail = `The damaged bytes may be the only record of some objects, and no version or copy can keep them (${reason}). Add -backup=FILE to save them in a file. It may hold secrets.`;
  return { severity: "error", summary: "Failed to keep the damaged state", detail };
}

export function damageKept(place: string, expires = false): Diagnostic {
  const lifetime = expires ? ` It may hold secrets, and is deleted after ${lifetimeDays} days at the latest.` : "";
  const summary = `The damaged state is kept ${place}.${lifetime}`;
  return { severity: "warning", summary, detail: "", extra: { kind: "information" } };
}
