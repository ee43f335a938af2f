import type { WithDiagnostics } from "@landform/diagnostics";
import {
  concealedOutputs,
  concealIfRecordIsLost,
  currentWorkspace,
  findReceivedSecrets,
  findRemoteWorkspace,
  loadRemoteRuns,
  openProject,
  type Project,
  StateSession,
  schemasForCopies,
} from "@landform/project";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "./command.js";
import { followingSecrets } from "./follow-secrets.js";
import { projectOptions } from "./project-options.js";
import { report, showNotice } from "./views/report.js";

/** A state as it was found. */
export interface FoundState {
  readonly project: Project;
  readonly state: State;
  /** False where nothing was ever stored. */
  readonly exists: boolean;
}

/**
 * The state as stored, for commands that only read it: not locked, and whatever is wrong with called modules and providers.
 * `undefined` after errors, which were shown.
 */
export async function readStateOnly(context: CommandContext, statePath?: string): Promise<FoundState | undefined> {
  const project = await openForState(context);
  return project && foundState(context, project, await openToRead(context, project, statePath));
}

/** Like `readStateOnly`, for a project that has loaded without errors. It is loaded again only for another workspace. */
export async function readStateOf(context: CommandContext, loaded: Project): Promise<FoundState | undefined> {
  if (loaded.workspace !== (await currentWorkspace(context.env))) return readStateOnly(context);
  const project = await followingSecrets(loaded);
  return foundState(context, project, await openToRead(context, project));
}

/**
 * Like `readStateOnly`, for the outputs. A server may give them to a token that cannot read the state.
 * With `conceals`, and always in read-only mode, those that copy a secret are concealed.
 */
export async function readOutputs(
  context: CommandContext,
  statePath: string | undefined,
  options: { readonly conceals: boolean },
): Promise<State["outputs"] | undefined> {
  const conceals = options.conceals || isReadOnlyMode(context.env);
  const project = await (conceals ? openForState(context) : openForBackend(context));
  if (project === undefined) return undefined;
  const opened = await openToRead(context, project, statePath);
  const isForbidden = opened.diagnostics.some(({ extra }) => extra?.kind === "stateForbidden");
  const workspace = isForbidden ? (await findRemoteWorkspace(project)).value : undefined;
  if (workspace === undefined) {
    const state = foundState(context, project, opened)?.state;
    if (state === undefined || !conceals) return state?.outputs;
    return concealIfRecordIsLost(concealedOutputs(state, project, await schemasForCopies(project, state)), project);
  }
  const { value, diagnostics } = await (await loadRemoteRuns()).readRemoteOutputs(workspace);
  if (value === undefined) report(context, [...opened.diagnostics, ...diagnostics]);
  return value;
}

function foundState(
  context: CommandContext,
  project: Project,
  { value, diagnostics }: WithDiagnostics<StateSession | undefined>,
): FoundState | undefined {
  const failed = report({ ...context, printsDocument: true }, [...diagnostics, ...(value?.journalWarnings ?? [])], {
    sources: project.lookup,
  });
  if (failed || value === undefined) return undefined;
  return { project, state: value.manager.state, exists: value.manager.exists };
}

/** Open the state without a lock. Notices go to standard error, because programs read the output of such commands. */
export async function openToRead(
  context: CommandContext,
  project: Project,
  statePath?: string,
  { acceptsDamage = false } = {},
) {
  const onNotice = showNotice({ ...context, printsDocument: true });
  const opened = await StateSession.open(project, {
    onNotice,
    acceptsDamage,
    ...(statePath !== undefined && { local: { statePath } }),
  });
  if (opened.value && isReadOnlyMode(context.env)) await findReceivedSecrets(project, opened.value.latestState);
  return opened;
}

/** Like `openForBackend`, for a command that shows or changes objects, which may hold the secrets of other states. */
export async function openForState(context: CommandContext): Promise<Project | undefined> {
  const project = await openForBackend(context);
  return project && followingSecrets(project);
}

/**
 * The project, for its backend. Errors of the root module are shown, and end it: with a part of the files unread, another
 * state than the right one might be found.
 */
async function openForBackend(context: CommandContext): Promise<Project | undefined> {
  const { value: project } = await openProject(await projectOptions(context));
  return report(context, project.rootErrors, { sources: project.lookup }) ? undefined : project;
}

/** Says that there is no state to look at; the exit code. */
export function reportNoState(context: CommandContext): number {
  const { terminal, jsonLog } = context;
  const detail =
    "This workspace has no state yet. Check the directory and the workspace, or name a state file with -state.";
  if (jsonLog !== undefined) {
    report(context, [{ severity: "error", summary: "No state file was found", detail }]);
    return 1;
  }
  terminal.err(`No state file was found!\n\n${detail}\n`);
  return 1;
}
