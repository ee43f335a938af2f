import { type Diagnostic, escapeLine, hasErrors, quoted, type WithDiagnostics } from "@landform/diagnostics";
import { instancesOf, isMarkedKey, keysIn } from "@landform/plan/marks";
import {
  contentDigest,
  differencesBetween,
  fingerprintsOf,
  isEmptyState,
  type State,
  type StateDifference,
  type StateFile,
  unknownCreatesIn,
  withUnknownCreates,
} from "@landform/state";
import { lackedObjects } from "../operations/lacked-objects.js";
import { pushState } from "../operations/push-state.js";
import { marksOf } from "../other-states.js";
import { hideKeys } from "../plan/hidden-keys.js";
import type { Project } from "../project.js";
import { noSuchCopy } from "../state/copies/copy-messages.js";
import { isCopyId } from "../state/copies/copy-names.js";
import { distinct } from "../state/journal/assess-journals.js";
import { findLastReadable } from "../state/last-readable.js";
import type { StateSession } from "../state/state-session.js";
import { describeDamage } from "./damage-warnings.js";
import { findVersion } from "./find-version.js";
import { restoredSerial } from "./restored-serial.js";
import { type ReadVersion, VersionReader } from "./version-reader.js";

export interface RestoreOptions {
  readonly dryRun?: boolean | undefined;
  /**
   * Asked before objects are forgotten or a damaged state is replaced, with a description of that. A text in its place
   * refuses such a restore, and says how to approve it.
   */
  readonly approve: ((description: string) => Promise<boolean>) | string;
}

export interface Restored {
  readonly version: ReadVersion;
  readonly isCopy: boolean;
  readonly differences: readonly StateDifference[];
}

/**
 * Replace the state with what `findVersion` finds by `name`, under a serial that it has not had. The value is undefined
 * after an error.
 */
export async function restoreVersion(
  project: Project,
  session: StateSession,
  name: string,
  { dryRun = false, approve }: RestoreOptions,
): Promise<WithDiagnostics<Restored | undefined>> {
  const { manager, copies } = session;
  const reader = new VersionReader(project, session);
  const version = await findToRestore(reader, name);
  if ("severity" in version) return { value: undefined, diagnostics: [version] };
  const { file } = version;
  if (file === undefined) return failed(`${quoted(name)} cannot be read: ${version.unreadable ?? "it is empty."}`);
  marksOf(project)?.concealKeys(secretKeysOf(version));

  const known = await lastKnownState(session, file);
  const lacked = lackedObjects(known, file.state);
  const differences = restoredDifferences(manager.state, file.state, lacked);
  const versionKind = await versionKindOf(session, version.id, file, lacked.length > 0);
  const warnings = versionKind === "overtakenCopy" && differences.length > 0 ? [overtaken] : [];
  const value = { version, isCopy: isCopyId(version.id), differences };
  if (dryRun) return { value, diagnostics: warnings };

  const risks = [
    ...(manager.damage ? [`${describeDamage(manager.damage)} It may have had objects that this version lacks.`] : []),
    ...(lacked.length > 0 && versionKind !== "undo" ? [hideKeys(describeLacked(lacked), project)] : []),
  ].join("\n\n");
  if (risks !== "" && typeof approve === "string") return failed(`${risks}\n\n${approve}`);
  if (risks !== "" && typeof approve !== "string" && !(await approve(risks)))
    return failed("The restore was cancelled, and the state is unchanged.");

  const serial = await restoredSerial(reader, file, versionKind === "undo");
  if (serial.kind !== "done") return { value: undefined, diagnostics: [serial.problem] };
  // Objects that an interrupted run may have created stay listed.
  const state = withUnknownCreates(file.state, distinct([...unknownCreatesIn(file.state), ...unknownCreatesIn(known)]));
  const saved = await pushState(session, { ...file, state, journal: undefined }, true, {
    restoredSerial: serial.value,
  });
  const diagnostics = [...warnings, ...saved, ...(await copies.confirm())];
  return { value: hasErrors(saved) ? undefined : value, diagnostics };
}

/** A copy that is gone or damaged has an explanation of its own. */
async function findToRestore(reader: VersionReader, name: string): Promise<ReadVersion | Diagnostic> {
  const found = await findVersion(reader, name);
  if (found.kind === "done") return found.value;
  if (!isCopyId(name)) return found.problem;
  const { copies } = reader.session;
  const copy = await copies.history.read(name, "");
  if (copy.kind !== "done") return restoreError(`Copy ${quoted(name)} cannot be read: ${copy.message}.`);
  const unlisted = copies.unlisted === undefined ? "" : `\n\nSome copies cannot be listed: ${copies.unlisted}.`;
  return restoreError(noSuchCopy(name) + unlisted);
}

/** Views know only the secret keys of the current version. */
function secretKeysOf({ file, contents }: ReadVersion): readonly string[] {
  if (file === undefined || contents === undefined) return [];
  const keys = instancesOf(file.state).flatMap(({ address }) => keysIn(address).map(({ key }) => key));
  return keys.filter((key) => isMarkedKey(contents.marks, key));
}

/** The state, or its newest readable version. The empty state that a command stores after a deletion does not count. */
async function lastKnownState(session: StateSession, restored: StateFile): Promise<State> {
  const counts = ({ state, lineage }: StateFile): boolean => lineage === restored.lineage || !isEmptyState(state);
  const { latest, history, manager } = session;
  if (latest === undefined || (manager.exists && counts(latest))) return session.latestState;
  const last = counts(latest) ? latest : ((await findLastReadable(history, manager, counts))?.file ?? latest);
  // A backup may be newer than all that is kept, and then knows better which objects are gone.
  return (last.lineage === restored.lineage && last.serial < restored.serial ? restored : last).state;
}

/** If the state is missing or damaged, all is added, and what only its last readable version has is removed. */
function restoredDifferences(state: State, restored: State, lacked: readonly string[]): readonly StateDifference[] {
  const [before, after] = [fingerprintsOf(state), fingerprintsOf(restored)];
  const onlyLacked = lacked.filter((address) => after[address] === undefined).map((address) => [address, "lacked"]);
  return differencesBetween({ ...Object.fromEntries(onlyLacked), ...before }, after);
}

/** `undo`: the state is still what the edit left that replaced this version. */
async function versionKindOf(
  { manager, copies }: StateSession,
  id: string,
  file: StateFile,
  lacksObjects: boolean,
): Promise<"undo" | "overtakenCopy" | "other"> {
  if (!manager.exists) return "other";
  const digest = contentDigest(manager.state);
  const read = await copies.history.read(id, digest);
  const copy = read.kind === "done" ? read.value : undefined;
  if (copy === undefined) return lacksObjects && (await copies.isBeforeLastEdit(file.state)) ? "undo" : "other";
  if (copy.after === digest) return "undo";
  if (copy.isOvertaken) return "overtakenCopy";
  // A server does not record commands, but only a forced push changes the lineage.
  return copy.after === undefined && file.lineage !== manager.lineage ? "undo" : "other";
}

function describeLacked(addresses: readonly string[]): string {
  const intro = "That version lacks these objects. They would go on existing, and the state would forget them:";
  return [intro, ...addresses.map((address) => `  - ${escapeLine(address)}`)].join("\n");
}

function failed(detail: string): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [restoreError(detail)] };
}

function restoreError(detail: string): Diagnostic {
  return { severity: "error", summary: "Failed to restore the state", detail };
}

const overtaken: Diagnostic = {
  severity: "warning",
  summary: "The state has changed again since this copy",
  detail:
    "An apply or another command came in between, and the copy lacks its changes. Check the list of addresses and the next plan before you apply.",
};
