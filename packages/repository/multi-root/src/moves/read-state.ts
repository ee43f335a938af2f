import type { StateLocation } from "@landform/backends";
import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  type Project,
  type StateOptions,
  StateSession,
  type StateVersion,
  stateOptionsFor,
  storedVersion,
  withRecordedMarks,
} from "@landform/project";
import type { State } from "@landform/state";
import { loadRoot } from "../link/load-root.js";
import type { LoadedRoot } from "../loaded-root.js";
import type { Root, RootsRun } from "../root.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";

export type StateAccess = Pick<RootsRun, "lock" | "lockTimeoutMs" | "signal"> & Pick<StateOptions, "onLockWait">;

export interface ReadState {
  readonly project: Project;
  readonly state: State;
  readonly version: StateVersion;
  readonly location: StateLocation | undefined;
}

/** Open the project that gives access to a root's state. A unit is prepared with its dependencies' stored outputs. */
export async function openProjectForState(root: Root | LoadedRoot): Promise<WithDiagnostics<Project | undefined>> {
  const loaded = await loadForState(root);
  return loaded.isLoaded
    ? { value: loaded.project, diagnostics: [] }
    : { value: undefined, diagnostics: loaded.diagnostics };
}

async function loadForState(root: Root | LoadedRoot): Promise<LoadedRoot> {
  const prepared = root.unit?.unprepared ? await root.unit.prepare(root, true) : undefined;
  return !prepared && "project" in root ? root : loadRoot(prepared ?? root, new Set());
}

/** Read a root's state as its plan would. Undefined after errors. */
export async function readState(
  root: Root | LoadedRoot,
  access: StateAccess,
): Promise<WithDiagnostics<ReadState | undefined>> {
  const loaded = await loadForState(root);
  if (!loaded.isLoaded) return { value: undefined, diagnostics: loaded.diagnostics };
  const project = withCrossRootSecretsMasked(loaded.project, []);
  const { value: session, diagnostics } = await StateSession.open(
    project,
    stateOptionsFor("OperationTypePlan", access),
  );
  if (session === undefined) return { value: undefined, diagnostics };
  const state = withRecordedMarks(session.manager.state, project);
  const value = { project, state, version: storedVersion(session), location: loaded.location };
  const found = [...diagnostics, ...(await session.close())];
  if (hasErrors(found)) return { value: undefined, diagnostics: found };
  // Drop the warnings, which the root's plan will repeat, unless they are about a recovery, which happens only once.
  return { value, diagnostics: session.recovery === undefined ? [] : found };
}
