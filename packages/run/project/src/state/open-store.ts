import { type Backend, defaultWorkspace, LocalBackend, type LocalBackendOptions } from "@landform/backends";
import { asMap, withoutMarksDeep } from "@landform/cty";
import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Encryption } from "@landform/encryption";
import type { StateStore } from "@landform/state";
import { isStream } from "@landform/system";
import { backendBlock } from "../backend/backend-block.js";
import { backendDigest } from "../backend/backend-digest.js";
import { refusedWorkspaceErrors } from "../backend/missing-workspace.js";
import { createBackend, defaultSettings, settingsInUse } from "../backend/open-backend.js";
import type { BackendSettings } from "../backend/record-of-release.js";
import type { Project } from "../project.js";
import { type MachineCopies, machineCopies } from "./copies/machine-copies.js";
import { type JournalTarget, journalTarget } from "./journal/find-journal.js";

/** Which state to open. */
export interface StoreOptions {
  /** `-state`, `-state-out`, `-backup`. */
  readonly local?: Pick<LocalBackendOptions, "statePath" | "stateOutPath" | "backupPath" | "backupSuffix">;
  /** `local.statePath` names a file to edit even if the configuration has a remote backend. */
  readonly bypassesBackend?: boolean;
  /** `false`: no journal file is read or written. */
  readonly journal?: false;
}

export interface OpenedStore {
  readonly store: StateStore;
  readonly target: JournalTarget | undefined;
  /** The file of a local state, if it is replaced in place. */
  readonly stateFile?: string | undefined;
  /** Set for a remote state, unless its server keeps versions or runs this job. */
  readonly machineCopies?: MachineCopies | undefined;
  /** An argument such as `kms_key_id`, or its environment variable, has the backend encrypt the state. */
  readonly isEncryptedByBackend?: boolean;
}

export async function openStore(
  project: Project,
  options: StoreOptions,
): Promise<WithDiagnostics<OpenedStore | undefined>> {
  const isDetached = options.bypassesBackend === true && (backendBlock(project)?.type ?? "local") !== "local";
  const settings = isDetached ? { value: defaultSettings(), diagnostics: [] } : await settingsInUse(project);
  if (settings.value === undefined) return { value: undefined, diagnostics: settings.diagnostics };
  const { value: backend, diagnostics } = await createBackend(settings.value, project, options.local);
  if (backend === undefined) return { value: undefined, diagnostics };
  const refusal = isDetached || project.backendAccess.readOnly ? [] : await refusedWorkspaceErrors(project);
  if (refusal.length > 0) return { value: undefined, diagnostics: refusal };
  const workspace = isDetached ? defaultWorkspace : project.workspace;
  const store = await backend.open(workspace);
  if (store.value === undefined) return { value: undefined, diagnostics: [...diagnostics, ...store.diagnostics] };
  // The backend's journal must not be replayed into another file.
  const hasFile = options.journal !== false && !isDetached;
  const target = hasFile
    ? await journalTarget(project, backend, await backendDigest(settings.value, project.dialect))
    : undefined;
  const stateFile = await fileReplacedInPlace(backend, workspace);
  const value = {
    store: store.value,
    target,
    stateFile,
    machineCopies: needsMachineCopies(store.value) ? machineCopies(project, settings.value, workspace) : undefined,
    isEncryptedByBackend: asksForEncryption(settings.value, store.value),
  };
  return { value, diagnostics: store.diagnostics };
}

function needsMachineCopies({ writesUnchanged, isInMemory, versions, sideObjects }: StateStore): boolean {
  return !writesUnchanged && !isInMemory && versions === undefined && sideObjects?.endWithState !== true;
}

function asksForEncryption({ type, config }: BackendSettings, { sideObjects }: StateStore): boolean {
  const encrypt = config.kind === "known" ? asMap(withoutMarksDeep(config).value).get("encrypt") : undefined;
  if (encrypt?.kind === "known" && encrypt.raw === true) return true;
  // `cos` encrypts unasked, like a bucket with a default encryption.
  return type.name !== "cos" && Boolean(sideObjects?.encryption);
}

async function fileReplacedInPlace(backend: Backend, workspace: string): Promise<string | undefined> {
  if (!(backend instanceof LocalBackend)) return undefined;
  const { readPath, writePath } = backend.statePaths(workspace);
  return readPath === writePath && !(await isStream(writePath)) ? writePath : undefined;
}

/** Where the state is locked it may be written, so the keys are made while that is all that can go wrong. */
export async function usableEncryption(
  { encryption }: Project,
  isLocked: boolean,
): Promise<WithDiagnostics<Encryption | undefined>> {
  const found = await encryption();
  const problems = isLocked ? ((await found.value?.prepare()) ?? []) : [];
  return hasErrors(problems) ? { value: undefined, diagnostics: problems } : found;
}
