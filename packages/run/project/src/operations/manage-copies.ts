import type { WithDiagnostics } from "@landform/diagnostics";
import type { StateCopy } from "../state/copies/copy-history.js";
import type { StateSession } from "../state/state-session.js";

/** The earlier states that can be restored, newest first. A failure or a refusal is a warning. */
export async function listCopies({ copies }: StateSession): Promise<WithDiagnostics<readonly StateCopy[]>> {
  const listed = await copies.history.list();
  const versions = await copies.inBucket();
  const all = [...(listed.kind === "done" ? listed.value : []), ...versions];
  const value =
    versions.length === 0 ? all : all.toSorted((a, b) => Date.parse(b.created) - Date.parse(a.created) || 0);
  const detail = listed.kind === "done" ? copies.unlisted : listed.message;
  const summary = "Failed to list the copies of the state";
  return { value, diagnostics: detail === undefined ? [] : [{ severity: "warning", summary, detail }] };
}

/** Delete the copies with these IDs, or all. Returns their IDs, or undefined after an error. */
export async function discardCopies(
  { copies }: StateSession,
  ids?: readonly string[],
): Promise<WithDiagnostics<readonly string[] | undefined>> {
  const discarded = await copies.discard(ids);
  if (discarded.kind === "done") return { value: discarded.value, diagnostics: [] };
  const advice = discarded.kind === "denied" ? "\n\nUse credentials that may list and delete the copies." : "";
  const summary = "Failed to discard copies of the state";
  return { value: undefined, diagnostics: [{ severity: "error", summary, detail: discarded.message + advice }] };
}
