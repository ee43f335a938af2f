import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { Encryption } from "@landform/encryption";
import { withoutCreatingWorkspace } from "../backend/missing-workspace.js";
import type { Project } from "../project.js";
import { withoutImpliedBackup } from "./copies/session-copies.js";
import { type Notify, type RecoverySettings, recoverySettings } from "./journal/recovery-settings.js";
import { type OpenedStore, openStore, usableEncryption } from "./open-store.js";
import type { StateOptions } from "./state-options.js";
import { findWriter, type Writer } from "./writer.js";

/** What a `StateSession` is built from. None of it changes during the session. */
export interface SessionParts extends OpenedStore {
  readonly project: Project;
  readonly options: StateOptions;
  readonly settings: RecoverySettings;
  readonly encryption: Encryption;
  readonly writer: Writer | undefined;
}

interface OpenedParts {
  readonly parts: SessionParts;
  /** Apart from the store's diagnostics, because they are reported only if the whole session opens. */
  readonly encryptionWarnings: readonly Diagnostic[];
}

/** Load the settings and the encryption of a session, and open its store. The state is neither locked nor read yet. */
export async function openSessionParts(
  project: Project,
  options: StateOptions,
  onNotice: Notify,
): Promise<WithDiagnostics<OpenedParts | undefined>> {
  const { value: settings, diagnostics: invalid } = await recoverySettings(project);
  if (invalid.length > 0) return { value: undefined, diagnostics: invalid };
  const encryption = await usableEncryption(project, options.lock !== undefined);
  if (encryption.value === undefined) return { value: undefined, diagnostics: encryption.diagnostics };
  const storeOptions = settings.stateCopies === "off" ? withoutImpliedBackup(options) : options;
  // An empty state that creates the workspace would hide that its state is missing.
  const owner = options.acceptsDamage === true ? withoutCreatingWorkspace(project) : project;
  const opened = await openStore({ ...owner, onNotice }, storeOptions);
  if (opened.value === undefined) return { value: undefined, diagnostics: opened.diagnostics };
  const writer = await findWriter(project, opened.value.store, options.intent);
  const parts = { project, options, settings, encryption: encryption.value, writer, ...opened.value };
  return { value: { parts, encryptionWarnings: encryption.diagnostics }, diagnostics: opened.diagnostics };
}
