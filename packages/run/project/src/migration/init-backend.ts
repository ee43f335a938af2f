import { existsSync } from "node:fs";
import { LocalBackend } from "@landform/backends";
import type { BackendConfig } from "@landform/config";
import type { Value } from "@landform/cty";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { StateStore } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { backendBlock } from "../backend/backend-block.js";
import { backendDigest } from "../backend/backend-digest.js";
import { type BackendRecord, writeBackendRecord } from "../backend/backend-record.js";
import { checkBackendType } from "../backend/check-backend-type.js";
import { invalidCloudOption } from "../backend/cloud-messages.js";
import { findBackendType } from "../backend/find-backend-type.js";
import { choiceNeeded } from "../backend/init-needed.js";
import {
  type BackendSettings,
  type BackendSetup,
  backendSetup,
  createBackend,
  defaultSettings,
} from "../backend/open-backend.js";
import { isWorthKeeping, recordOf, settingsOfAnyRelease } from "../backend/record-of-release.js";
import { selectWorkspace } from "../backend/select-workspace.js";
import type { Project } from "../project.js";
import { machineCopies } from "../state/copies/machine-copies.js";
import { journalTarget } from "../state/journal/find-journal.js";
import { recoverySettings } from "../state/journal/recovery-settings.js";
import { findWriter } from "../state/writer.js";
import { emptyLocalStates, interruptedWorkspaces } from "./empty-local-states.js";
import { reportCopiesWithOldKeys, reportLeftCopies } from "./left-copies.js";
import { failure, type Migration, type MigrationResult, migrateStates, type NamedBackend } from "./migrate-states.js";
import { migrateToNamed } from "./migrate-to-named.js";
import { moveJournals, reportLeftJournals } from "./move-journals.js";
import { readOverrides } from "./read-overrides.js";
import { recoverSource } from "./recover-source.js";

export interface InitBackendOptions extends Pick<Migration, "ask" | "askName" | "lock" | "ignoreRemoteVersion"> {
  /** As given with `-backend-config`. */
  readonly configOptions: readonly string[];
  /** Ignore the previous backend. */
  readonly reconfigure: boolean;
  /** Copy the states to the newly configured backend. */
  readonly migrate: boolean;
  /** The command-line option behind `reconfigure` or `migrate`, which a `cloud` block rejects. */
  readonly changeOption?: string;
  readonly onChange: (change: BackendChange) => void;
}

/** A step of a backend change, for display. */
export type BackendChange =
  | { readonly kind: "changed"; readonly from: string; readonly to: string }
  | { readonly kind: "leaving" | "left" | "configured"; readonly type: string };

export interface InitializedBackend {
  readonly diagnostics: readonly Diagnostic[];
  /** The contents of additional files, for snippets. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

/** Set up the backend that the configuration names, and record it for other commands. */
export async function initBackend(project: Project, options: InitBackendOptions): Promise<InitializedBackend> {
  const block = backendBlock(project);
  const unsupported = checkBackendType(project);
  if (unsupported.length > 0) return { diagnostics: unsupported, sources: new Map() };
  if (block?.type === "cloud" && options.configOptions.length > 0)
    return { diagnostics: [invalidCloudOption("-backend-config=...", project.dialect)], sources: new Map() };
  const type = block && (await findBackendType(block.type, project)).value;
  const overrides = type && (await readOverrides(options.configOptions, type, project));
  const sources = overrides?.sources ?? new Map<string, Uint8Array>();
  if (overrides !== undefined && hasErrors(overrides.diagnostics))
    return { diagnostics: overrides.diagnostics, sources };
  const missing = block === undefined && options.configOptions.length > 0 ? [missingBlock] : [];
  const given = options.reconfigure || options.configOptions.length > 0 ? overrides?.value : undefined;
  const { value: setup, diagnostics } = await backendSetup(project, given);
  if (setup === undefined) return { diagnostics: [...missing, ...diagnostics], sources };
  const problems = await bringAbout(setup, project, options);
  if (hasErrors(problems)) return { diagnostics: [...missing, ...problems], sources };
  const journals = await journalsLeftBy(setup, project);
  const copies = setup.kind === "changed" ? await reportCopiesWithOldKeys(setup.record, setup.given, project) : [];
  return { diagnostics: [...missing, ...problems, ...journals, ...copies], sources };
}

async function journalsLeftBy(setup: BackendSetup, project: Project): Promise<readonly Diagnostic[]> {
  if (setup.kind === "none" || setup.kind === "unchanged") return [];
  const local = defaultSettings();
  const wasLocal = setup.kind !== "initial" && setup.record.type === local.type.name;
  const previous = wasLocal ? settingsOfAnyRelease(setup.record, local.type) : undefined;
  return reportLeftJournals(previous, setup.kind === "unset" ? local : setup.given, project);
}

async function bringAbout(
  setup: BackendSetup,
  project: Project,
  options: InitBackendOptions,
): Promise<readonly Diagnostic[]> {
  const { reconfigure, migrate, changeOption } = options;
  const isCloud = project.root.module.cloud !== undefined;
  if (isCloud && changeOption !== undefined && (reconfigure || setup.kind !== "unchanged"))
    return [invalidCloudOption(changeOption, project.dialect)];
  switch (setup.kind) {
    case "none":
      return [];
    case "unchanged":
      if (!reconfigure && setup.record && isWorthKeeping(setup.record, project.dialect)) return [];
      return record(project, setup.recorded, setup.written);
    case "initial":
      return configure(setup, project, options);
    case "unset":
      if (reconfigure) return forget(project);
      return migrate ? leave(setup.record, project, options) : [choiceNeeded(project.dialect)];
    case "changed":
      if (reconfigure) return configure(setup, project, options);
      if (isCloud && setup.record.type === "cloud") return changeCloud(setup, project, options);
      return migrate || isCloud ? change(setup, project, options) : [choiceNeeded(project.dialect)];
  }
}

interface Configured {
  readonly given: BackendSettings;
  readonly written: Value;
}

/** Migrate from local files, which are emptied after their states have been copied. */
async function configure({ given, written }: Configured, project: Project, options: InitBackendOptions) {
  const from = await named(defaultSettings(), project);
  const to = await named(given, project, backendBlock(project));
  if (isProblem(from)) return from;
  if (isProblem(to)) return to;
  // Recording a misspelled bucket would make its correction a change of backend.
  const listed = to.backend.hasWorkspaces ? (await to.backend.workspaces()).diagnostics : [];
  if (hasErrors(listed)) return listed;
  if (isAmongEnvironments(from, to, project)) return finish({ given, written }, project, options, to.warnings);
  const interrupted = await interruptedWorkspaces(from, project);
  const migrated = await migrate(from, to, project, options);
  if (hasErrors(migrated.diagnostics)) return migrated.diagnostics;
  if (!migrated.isDeclined) {
    const problems = await emptyLocalStates(from, to, interrupted, project);
    if (hasErrors(problems)) return problems;
  }
  return finish({ given, written }, project, options, [...to.warnings, ...migrated.diagnostics]);
}

/** The local states of a directory belong to its other environments, unless this one has a state there that has to move. */
function isAmongEnvironments(
  { backend: from }: NamedBackend,
  { backend: to }: NamedBackend,
  { instance, workspace }: Project,
): boolean {
  if (instance === undefined || !(from instanceof LocalBackend && to instanceof LocalBackend)) return false;
  const usual = from.statePaths(workspace).writePath;
  return usual === to.statePaths(workspace).writePath || !existsSync(usual);
}

async function change(
  { given, written, record: before }: Extract<BackendSetup, { readonly kind: "changed" }>,
  project: Project,
  options: InitBackendOptions,
): Promise<readonly Diagnostic[]> {
  options.onChange({ kind: "changed", from: before.type, to: given.type.name });
  const from = await namedInRecord(before, project);
  const to = await named(given, project, backendBlock(project));
  if (isProblem(from)) return from;
  if (isProblem(to)) return to;
  const migrated = await migrate(from, to, project, options);
  if (hasErrors(migrated.diagnostics)) return migrated.diagnostics;
  return finish({ given, written }, project, options, [...to.warnings, ...migrated.diagnostics]);
}

/** A changed `cloud` block selects other workspaces. No state moves. */
async function changeCloud(setup: Configured, project: Project, options: InitBackendOptions) {
  options.onChange({ kind: "changed", from: "cloud", to: "cloud" });
  const to = await named(setup.given, project, backendBlock(project));
  return isProblem(to) ? to : finish(setup, project, options, to.warnings);
}

async function leave(
  before: BackendRecord,
  project: Project,
  options: InitBackendOptions,
): Promise<readonly Diagnostic[]> {
  options.onChange({ kind: "leaving", type: before.type });
  const from = await namedInRecord(before, project);
  const to = await named(defaultSettings(), project);
  if (isProblem(from)) return from;
  if (isProblem(to)) return to;
  const migrated = await migrate(from, to, project, options);
  if (hasErrors(migrated.diagnostics)) return migrated.diagnostics;
  const problems = await forget(project);
  if (!hasErrors(problems)) options.onChange({ kind: "left", type: before.type });
  return [...migrated.diagnostics, ...problems];
}

async function finish(
  { given, written }: Configured,
  project: Project,
  options: InitBackendOptions,
  warnings: readonly Diagnostic[],
): Promise<readonly Diagnostic[]> {
  const problems = await record(project, given, written);
  if (!hasErrors(problems) && given.type.name !== "cloud")
    options.onChange({ kind: "configured", type: given.type.name });
  return [...warnings, ...problems];
}

async function migrate(
  from: NamedBackend,
  to: NamedBackend,
  project: Project,
  options: InitBackendOptions,
): Promise<MigrationResult> {
  const { dialect, log, workspace, dataDirectory, encryption } = project;
  const { value, diagnostics } = await encryption();
  if (value === undefined) return { diagnostics, isDeclined: false };
  const settings = await recoverySettings(project);
  if (hasErrors(settings.diagnostics)) return { diagnostics: settings.diagnostics, isDeclined: false };
  const { leaseMs, isDeclined: declinesRecovery } = settings.value;
  const isReadOnly = isReadOnlyMode(project.env);
  const access = { encryption: value.state, journalEncryption: value.journal, leaseMs, declinesRecovery, isReadOnly };
  const moved = new Map<string, string>();
  const migration = {
    ...options,
    ...access,
    from,
    to,
    workspace,
    dialect,
    log,
    onMoved: moved.set.bind(moved),
    targetOf: ({ backend, digest }: NamedBackend, name: string) =>
      journalTarget({ ...project, workspace: name }, backend, digest),
    env: project.env,
    findWriter: (store: StateStore) => findWriter(project, store, { command: "init" }),
  };
  const recovered = await recoverSource(migration, project);
  if (hasErrors(recovered)) return { diagnostics: recovered, isDeclined: false };
  const hasDefault = (to.backend.mapping?.kind ?? "default") === "default";
  const result = await (hasDefault ? migrateStates(migration) : migrateToNamed(migration));
  const selected = hasErrors(result.diagnostics) ? undefined : result.selected;
  const problems = selected === undefined ? [] : await selectWorkspace(dataDirectory, selected);
  const unmoved = hasErrors(result.diagnostics) ? [] : await moveJournals(migration, moved, project);
  const left = hasErrors(result.diagnostics) ? [] : await reportLeftCopies(from.backend, to.backend, project);
  return { ...result, diagnostics: [...recovered, ...result.diagnostics, ...unmoved, ...left, ...problems] };
}

async function named(
  settings: BackendSettings,
  project: Project,
  block?: BackendConfig,
): Promise<NamedBackend | readonly Diagnostic[]> {
  const { value: backend, diagnostics } = await createBackend(settings, project, block && { block });
  if (backend === undefined) return diagnostics;
  return {
    type: settings.type.name,
    backend,
    digest: await backendDigest(settings, project.dialect),
    warnings: diagnostics,
    machineCopies: (workspace, lineage) => machineCopies(project, settings, workspace)(lineage),
  };
}

async function namedInRecord(before: BackendRecord, project: Project): Promise<NamedBackend | readonly Diagnostic[]> {
  const { value: type, diagnostics } = await findBackendType(before.type, project);
  if (type === undefined) return diagnostics;
  const settings = settingsOfAnyRelease(before, type);
  if (settings !== undefined) return named(settings, project);
  return [failure(`The saved arguments of the backend "${before.type}" do not fit its schema. Use -reconfigure.`)];
}

function isProblem(value: NamedBackend | readonly Diagnostic[]): value is readonly Diagnostic[] {
  return Array.isArray(value);
}

async function record({ dataDirectory, dialect }: Project, settings: BackendSettings, written: Value) {
  const made = recordOf(settings, written, dialect);
  if (typeof made === "string") return [failure(`Can't serialize backend configuration as JSON: ${made}`)];
  return writeBackendRecord(dataDirectory.backendState, made, dialect);
}

function forget({ dataDirectory, dialect }: Project): Promise<readonly Diagnostic[]> {
  return writeBackendRecord(dataDirectory.backendState, undefined, dialect);
}

const missingBlock: Diagnostic = {
  severity: "warning",
  summary: "Missing backend configuration",
  detail:
    'There is no backend block, so -backend-config applies to the local backend and the state stays on this machine. Add the block that you meant, or backend "local" {} to silence this warning.',
};
