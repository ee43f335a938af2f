import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { asDamage, type ReadOptions, type StoreResult } from "@landform/state";

/** Why a state can't be read from where it is kept, in the words of the reference tools. */
export function loadingProblem(message: string): Diagnostic {
  return { severity: "error", summary: `error loading state: ${message}`, detail: "" };
}

/** The result of a read for which the store itself has found that `bytes` are damaged. */
export function damagedRead(
  bytes: Uint8Array | undefined,
  message: string,
  options: ReadOptions | undefined,
): WithDiagnostics<Uint8Array | undefined> {
  return {
    value: options?.acceptsDamage === true ? bytes : undefined,
    diagnostics: [asDamage(loadingProblem(message))],
  };
}

/** Why a state can't be written. */
export function savingProblem(message: string): Diagnostic {
  return { severity: "error", summary: "Failed to save state", detail: `Error saving state: ${message}` };
}

/** What went wrong, of a problem that a store reports with loading or saving: without what was to be done. */
export function reasonOf({ summary, detail }: Diagnostic): string {
  return detail === "" ? summary.replace(/^error loading state: /, "") : detail.replace(/^Error saving state: /, "");
}

/** After deleting a workspace: a warning, unless its side objects were `cleared` too. */
export function sideObjectsRemain(cleared: StoreResult<unknown>): readonly Diagnostic[] {
  if (cleared.kind === "done") return [];
  const detail = `The workspace is deleted, but the files that landform stored next to its state in the backend could not be listed or deleted: ${cleared.message}\n\nThey can include copies of the state and logs of applies, which hold the state's secrets. To remove them, create and delete the workspace again with credentials that may do so.`;
  return [
    { severity: "warning", summary: "Copies of the state may remain", detail, extra: { kind: "sideObjectsRemain" } },
  ];
}

/** A problem that is said in one line. */
export function problem(summary: string): Diagnostic {
  return { severity: "error", summary, detail: "" };
}
