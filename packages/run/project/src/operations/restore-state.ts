import {
  type Diagnostic,
  escapeLine,
  hasErrors,
  joinDiagnostics,
  quoted,
  type WithDiagnostics,
} from "@landform/diagnostics";
import {
  contentDigest,
  differencesBetween,
  fingerprintsOf,
  type StateDifference,
  unknownCreatesIn,
  withUnknownCreates,
} from "@landform/state";
import { distinct } from "../state/assess-journals.js";
import type { StateCopy } from "../state/copy-history.js";
import { noSuchCopy } from "../state/session-copies.js";
import type { StateSession } from "../state/state-session.js";
import { lackedObjects } from "./lacked-objects.js";
import { pushState } from "./push-state.js";

/** The earlier states that can be restored, newest first. A failure or a refusal is a warning. */
export async function listCopies({ copies }: StateSession): Promise<WithDiagnostics<readonly StateCopy[]>> {
  const listed = await copies.history.list();
  const value = listed.kind === "done" ? listed.value : [];
  const detail = listed.kind === "done" ? copies.unlisted : listed.message;
  const summary = "Failed to list the copies of the state";
  return { value, diagnostics: detail === undefined ? [] : [{ severity: "warning", summary, detail }] };
}

interface RestoreOptions {
  readonly dryRun?: boolean;
  /** Asked if a version from the history lacks these objects of the state. Without it, such a restore is refused. */
  readonly mayForget?: ((addresses: readonly string[]) => Promise<boolean>) | undefined;
}

/**
 * Replace the state with a copy or a version from its history, under a new serial. Returns what that changes, or undefined
 * after an error.
 */
export async function restoreCopy(
  session: StateSession,
  id: string,
  { dryRun = false, mayForget }: RestoreOptions = {},
): Promise<WithDiagnostics<readonly StateDifference[] | undefined>> {
  const { manager } = session;
  const failed = (detail: string): WithDiagnostics<undefined> => ({
    value: undefined,
    diagnostics: [restoreError(detail)],
  });
  const earlier = await readEarlier(session, id);
  if ("severity" in earlier) return { value: undefined, diagnostics: [earlier] };
  const { value: file, diagnostics } = await manager.decode(earlier.snapshot);
  if (file === undefined)
    return failed(
      `${earlier.isCopy ? "Copy" : "Version"} ${quoted(id)} cannot be read: ${joinDiagnostics(diagnostics) || "it is empty."}`,
    );
  const differences = differencesBetween(fingerprintsOf(manager.state), fingerprintsOf(file.state));
  const lacked = earlier.isCopy || dryRun ? [] : lackedObjects(manager.state, file.state);
  if (lacked.length > 0 && mayForget === undefined)
    return failed(
      `${describeLacked(lacked)}\n\nTo restore it anyway, run "state recover -restore" in a terminal, or with -auto-approve.`,
    );
  if (lacked.length > 0 && (await mayForget?.(lacked)) !== true)
    return failed("The restore was cancelled, and the state is unchanged.");
  const warnings = earlier.isOvertaken && differences.length > 0 ? [overtaken] : [];
  // Objects that an interrupted run may have created stay listed.
  const unknown = distinct([...unknownCreatesIn(file.state), ...unknownCreatesIn(manager.state)]);
  const state = withUnknownCreates(file.state, unknown);
  const saved = dryRun
    ? []
    : await pushState(session, { ...file, state, journal: undefined }, true, { isRestore: true });
  return { value: hasErrors(saved) ? undefined : differences, diagnostics: [...warnings, ...saved] };
}

export function describeLacked(addresses: readonly string[]): string {
  const intro = "That version lacks these objects. They would go on existing, and the state would forget them:";
  return [intro, ...addresses.map((address) => `  - ${escapeLine(address)}`)].join("\n");
}

interface EarlierState {
  readonly snapshot: Uint8Array;
  /** `state recover` lists it. */
  readonly isCopy: boolean;
  readonly isOvertaken: boolean;
}

async function readEarlier({ manager, copies, history }: StateSession, id: string): Promise<EarlierState | Diagnostic> {
  const copy = await copies.history.read(id, contentDigest(manager.state));
  if (copy.kind !== "done") return restoreError(`Copy ${quoted(id)} cannot be read: ${copy.message}.`);
  if (copy.value !== undefined) return { ...copy.value, isCopy: true };
  const version = await history?.read(id);
  if (version?.kind === "done" && version.value) return { snapshot: version.value, isCopy: false, isOvertaken: false };
  const paragraphs = [
    noSuchCopy(id),
    copies.unlisted !== undefined && `Some copies cannot be listed: ${copies.unlisted}.`,
    version?.kind === "done" && 'No version has that ID either. "state history" shows each ID in parentheses.',
    version !== undefined && version.kind !== "done" && joinDiagnostics([version.problem]),
  ];
  return restoreError(paragraphs.filter(Boolean).join("\n\n"));
}

function restoreError(detail: string): Diagnostic {
  return { severity: "error", summary: "Failed to restore the state", detail };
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

const overtaken: Diagnostic = {
  severity: "warning",
  summary: "The state has changed again since this copy",
  detail:
    "An apply or another command came in between, and the copy lacks its changes. Objects that it created still exist, but are not in the restored state. Check the list of addresses and the next plan before you apply.",
};
