import {
  editProblems,
  findReceivedSecrets,
  hideKeysIn,
  openProject,
  type Project,
  type StateEdit,
  type StateOperation,
  type StateSession,
} from "@landform/project";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "../command.js";
import { followingSecrets } from "../follow-secrets.js";
import { projectOptions } from "../project-options.js";
import { reportNoState } from "../read-state.js";
import { closingSession, openState, type StateFlagValues } from "../session.js";
import { type Message, showMessage } from "../views/message.js";
import { report } from "../views/report.js";

/** An edit with the messages to print once it is saved. */
export interface StateChange extends StateEdit {
  readonly messages?: readonly Message[];
}

export interface ChangeOptions {
  /** Whether the command also works if there is no state yet. */
  readonly mayBeAbsent?: boolean;
}

export type StateToChange = Omit<StateFlagValues, "state-out"> & Partial<StateFlagValues>;

/**
 * Edit the stored state under its lock. Returns the exit code.
 */
export function editState(
  context: CommandContext,
  flags: StateToChange,
  operation: StateOperation,
  change: (state: State) => StateChange | Promise<StateChange>,
  options: ChangeOptions = {},
): Promise<number> {
  const run = async (session: StateSession, project: Project): Promise<number> => {
    const { state, messages = [], diagnostics } = await change(session.manager.state);
    const failed = report(context, diagnostics);
    if (failed || (state !== undefined && report(context, await session.saveEdit(state)))) return 1;
    const shown = isReadOnlyMode(context.env) ? hideKeysIn(messages, project) : messages;
    for (const message of shown) showMessage(context, message);
    return 0;
  };
  return withStateToChange(context, flags, operation, run, options);
}

/** Open the state for an edit. Returns the exit code of `use`. */
export async function withStateToChange(
  context: CommandContext,
  flags: StateToChange,
  operation: StateOperation,
  use: (session: StateSession, project: Project) => Promise<number>,
  { mayBeAbsent = false }: ChangeOptions = {},
): Promise<number> {
  const project = await openProjectForStateEdit(context);
  if (project === undefined) return 1;
  const stateFlags = { "state-out": undefined, ...flags };
  const session = await openState(context, project, stateFlags, operation);
  if (session === undefined) return 1;
  return closingSession(context, session, async () => {
    if (!mayBeAbsent && !session.manager.exists) return reportNoState(context);
    if (isReadOnlyMode(context.env)) await findReceivedSecrets(project, session.latestState);
    return use(session, project);
  });
}

/** Open the project for editing its state. Shows the errors and returns undefined if that is not allowed. */
export async function openProjectForStateEdit(context: CommandContext): Promise<Project | undefined> {
  const opened = await openProject(await projectOptions(context));
  if (report(context, editProblems(opened), { sources: opened.value.lookup })) return undefined;
  return isReadOnlyMode(context.env) ? followingSecrets(opened.value) : opened.value;
}
