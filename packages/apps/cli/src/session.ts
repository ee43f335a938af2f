import type { RemoteWorkspace } from "@landform/backends";
import { type InputValue, parseInputs, type RawInput, type VariableConfig, withoutRequired } from "@landform/config";
import { unknownValue } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import {
  checkLocalRun,
  collectInputs,
  findRemoteWorkspace,
  loadRemoteRuns,
  openProject,
  type Project,
  type ProjectOptions,
  type StateAccess,
  type StateOperation,
  StateSession,
  stateOptionsFor,
  type VariableOption,
  workspacesIfMissing,
} from "@landform/project";
import type { CommandContext } from "./command.js";
import { followingSecrets } from "./follow-secrets.js";
import { projectOptions } from "./project-options.js";
import { showStateOwner } from "./state-owner.js";
import { showLockHolder, showSlowLock } from "./views/lock-wait.js";
import { report, showNotice } from "./views/report.js";
import { showUndo } from "./views/show-undo.js";
import { withKnownFromWorkspace } from "./workspace-known.js";

/** Load the configuration and report its diagnostics. Undefined after errors. */
export async function loadProject(
  context: CommandContext,
  options: Pick<ProjectOptions, "queryFiles" | "configDirectory" | "partialProgramsFor"> = {},
): Promise<Project | undefined> {
  const { value, diagnostics } = await openForOperation(context, options);
  return report(context, diagnostics, { sources: value.lookup }) ? undefined : value;
}

/** Like `loadProject`, but leaves the diagnostics to the caller. */
export async function openForOperation(
  context: CommandContext,
  options: Pick<ProjectOptions, "queryFiles" | "configDirectory" | "partialProgramsFor"> = {},
): Promise<WithDiagnostics<Project>> {
  const opened = await openProject({ ...(await projectOptions(context)), forOperation: true, ...options });
  return { ...opened, value: await followingSecrets(opened.value) };
}

export function isEmptyConfiguration({ sources }: Pick<Project, "sources">): boolean {
  return sources.size === 0;
}

export interface InputOptions {
  readonly options: readonly VariableOption[];
  /** Required variables without a value: `require` asks if the context allows it, else fails; `leave` makes them unknown. */
  readonly missing: "require" | "leave";
  /** Supplies the values that are not given here. */
  readonly workspace?: RemoteWorkspace | undefined;
}

export interface ReadInputs {
  readonly values: ReadonlyMap<string, InputValue>;
  /** Not shown yet. */
  readonly warnings: readonly Diagnostic[];
}

/** Read the root module's variables. Undefined after errors, which have been shown. An interrupted prompt omits values. */
export async function readInputs(
  context: CommandContext,
  project: Project,
  { options, missing, workspace }: InputOptions,
): Promise<ReadInputs | undefined> {
  const sources = new Map([...project.sources, ...(project.deployment?.sources ?? [])]);
  const collected = await collectInputs({ directory: project.directory, env: context.env, options, sources });
  const diags = new DiagnosticList();
  const fail = () => void report(context, diags.items, { sources: sourceLookup(sources) });
  diags.addAll(collected.diagnostics);
  const given = new Map(collected.value);
  const stored = workspace && (await (await loadRemoteRuns()).workspaceInputs(project, workspace, given));
  diags.addAll(stored?.diagnostics ?? []);
  const variables = new Map([...project.root.module.variables].filter(([name]) => !stored?.value.has(name)));
  if (missing === "require" && !diags.hasErrors && missingVariables(variables, given).length > 0) {
    // The missing values may be on a server. Say so instead of asking for them.
    diags.addAll(await checkLocalRun(project));
    if (diags.hasErrors) return fail();
    await askForMissing(context, variables, given);
  }
  const values = missing === "leave" ? withUnknown(given, variables, diags) : parseInputs(given, variables, diags);
  return diags.hasErrors ? fail() : { values: new Map([...values, ...(stored?.value ?? [])]), warnings: diags.items };
}

export interface LocalProject {
  readonly project: Project;
  /** To pass to `readInputs`. */
  readonly workspace: RemoteWorkspace | undefined;
}

/**
 * Like `loadProject`, for `import`, `console` and `moves`, which run here even if the workspace has remote execution. They then
 * use its variables.
 */
export async function loadForLocalRun(
  context: CommandContext,
  options: Pick<ProjectOptions, "configDirectory"> = {},
): Promise<LocalProject | undefined> {
  const loaded = await loadProject(context, options);
  if (loaded === undefined) return undefined;
  const { value: workspace, diagnostics } = await findRemoteWorkspace(loaded);
  if (report(context, diagnostics, { sources: loaded.lookup })) return undefined;
  if (!workspace?.runsRemotely) return { project: loaded, workspace: undefined };
  const again = { ...(await projectOptions(context)), forOperation: true, ...options };
  const { value: project, diagnostics: problems } = await withKnownFromWorkspace(loaded, workspace, again);
  if (report(context, problems, { sources: project.lookup })) return undefined;
  return { project: { ...project, backendAccess: { ...project.backendAccess, allowsLocalRun: true } }, workspace };
}

function withUnknown(
  given: ReadonlyMap<string, RawInput>,
  variables: ReadonlyMap<string, VariableConfig>,
  diags: DiagnosticSink,
): ReadonlyMap<string, InputValue> {
  const values = new Map(parseInputs(given, withoutRequired(variables), diags));
  for (const { name, type, default: value } of variables.values()) {
    if (value === undefined && !given.has(name)) values.set(name, { value: unknownValue(type), source: "prompt" });
  }
  return values;
}

/** In name order. */
function missingVariables(
  variables: ReadonlyMap<string, VariableConfig>,
  given: ReadonlyMap<string, RawInput>,
): readonly VariableConfig[] {
  return [...variables.values()]
    .filter((variable) => variable.default === undefined && !given.has(variable.name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

async function askForMissing(
  { forProjects: { askVariable } }: CommandContext,
  variables: ReadonlyMap<string, VariableConfig>,
  given: Map<string, RawInput>,
): Promise<void> {
  for (const variable of missingVariables(variables, given)) {
    const text = await askVariable?.(variable);
    if (text === undefined) return;
    given.set(variable.name, { kind: "text", text, source: "prompt" });
  }
}

export interface StateFlagValues {
  readonly lock: boolean;
  readonly "lock-timeout": number;
  readonly state: string | undefined;
  readonly "state-out": string | undefined;
  readonly backup: string | undefined;
  /** Only in commands that edit the state. */
  readonly "ignore-remote-version"?: boolean;
  /** The command only shows what it would change. */
  readonly "dry-run"?: boolean;
}

/** Open the state, with a lock unless `-lock=false`. Undefined after errors, which have been shown. */
export async function openState(
  context: CommandContext,
  project: Project,
  flags: StateFlagValues,
  operation: StateOperation,
  signal?: AbortSignal,
): Promise<StateSession | undefined> {
  const name = operation.replace("OperationType", "");
  if (name !== operation) context.log.info?.(`backend/local: starting ${name} operation`);
  const isEdit = name === operation;
  if (isEdit && !flags.state) await showStateOwner(context, project);
  const lock = flags.lock && !(await isWorkspaceLeftMissing(project));
  const access = stateAccess(context, { ...flags, lock }, operation === "OperationTypeInvalid");
  const options = stateOptionsFor(operation, { ...access, isDryRun: flags["dry-run"], signal });
  const { value, diagnostics } = await StateSession.open(project, options);
  return report(context, [...diagnostics, ...(value?.journalWarnings ?? [])], { sources: project.lookup })
    ? undefined
    : value;
}

/** Whether a read-only backend leaves the workspace missing. Its state must not be locked: a local lock would create it. */
export async function isWorkspaceLeftMissing(project: Project): Promise<boolean> {
  return project.backendAccess.readOnly === true && (await workspacesIfMissing(project)) !== undefined;
}

/** How the flags say to lock and store the state. With `isOutputParsed`, notices go to standard error. */
export function stateAccess(context: CommandContext, flags: StateFlagValues, isOutputParsed = false): StateAccess {
  const shown = isOutputParsed ? { ...context, printsDocument: true } : context;
  return {
    lock: flags.lock,
    lockTimeoutMs: flags["lock-timeout"],
    statePath: flags.state,
    stateOutPath: flags["state-out"],
    backupPath: flags.backup,
    ignoreRemoteVersion: flags["ignore-remote-version"],
    onSlowLock: (step) => showSlowLock(shown, step),
    onLockWait: (holder) => showLockHolder(shown, holder),
    onNotice: showNotice(shown),
  };
}

/** Call `use`, then always close the state. A failure to unlock is shown and makes the exit code 1. */
export async function closingSession(
  context: CommandContext,
  session: StateSession,
  use: () => Promise<number>,
): Promise<number> {
  let code = 1;
  try {
    code = await use();
    report(context, await session.copies.confirm());
    const { undoCommand, undoLifetime } = session.copies;
    if (undoCommand !== undefined) showUndo(context, undoCommand, undoLifetime);
  } finally {
    if (report(context, await session.close())) code = 1;
  }
  return code;
}
