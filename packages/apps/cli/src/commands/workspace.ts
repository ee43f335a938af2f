import type { Backend } from "@landform/backends";
import { fileProblem, hasErrors, limits } from "@landform/diagnostics";
import {
  currentWorkspace,
  deleteWorkspace,
  isWorkspaceName,
  openBackend,
  openProject,
  type Project,
  readWorkspace,
  StateSession,
  selectWorkspace,
  stateOptionsFor,
} from "@landform/project";
import { readStateFile } from "@landform/state";
import { flag, isBelowRootsFile, isReadOnlyMode, parseFlags, readOnlyRefusal, readWithin } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import { stateFlags, stateOptions } from "../arguments/operation-flags.js";
import type { Command, CommandContext } from "../command.js";
import { projectOptions } from "../project-options.js";
import { openForState } from "../read-state.js";
import { closingSession } from "../session.js";
import { showLockHolder } from "../views/lock-wait.js";
import { type Message, refuse, showMessage } from "../views/message.js";
import { report, showNotice } from "../views/report.js";
import { tooManyArguments, usageError, wrongArguments } from "../views/usage-error.js";
import {
  activeWorkspace,
  alreadyThere,
  badName,
  declared,
  forgotten,
  missing,
  newWorkspace,
  noDefault,
  overridden,
} from "../views/workspace-messages.js";
import { withJsonDocument } from "../with-json-document.js";
import { withJsonOption } from "../with-json-log.js";

const flags = { ...stateFlags, force: flag.bool(), "or-create": flag.bool() };
type Flags = ReturnType<typeof parseFlags<typeof flags>>["flags"];

interface WorkspaceJob {
  readonly context: CommandContext;
  readonly flags: Flags;
  readonly project: Project;
  readonly backend: Backend;
  /** All that there are. */
  readonly names: readonly string[];
  /** Those of other roots under the same prefix. */
  readonly selectable: readonly string[];
  readonly current: string;
}

const list = command(
  "list",
  "List workspaces",
  "Lists the workspaces, the selected one with a star.",
  [],
  false,
  async ({ context, names: own, selectable, current }) => {
    const names = selectable.includes(current) && !own.includes(current) ? [...own, current] : own;
    const text = `${names.map((name) => `${name === current ? "*" : " "} ${name}\n`).join("")}\n`;
    context.setJsonResult?.({
      workspaces: names.map((name) => ({ name, ...(name === current && { is_current: true }) })),
    });
    const fields = { type: "workspace_list", workspaces: names, current_workspace: current };
    showMessage(context, { text, line: { level: "info", message: "list of workspaces", fields } });
    if (isOverridden(context)) showMessage(context, overrideMessage(context, "active"));
    return 0;
  },
);

export const workspaceList = withJsonDocument({ workspaces: [] }, list);

/** Asks no backend: it may not be there yet. */
export const workspaceShow: Command = {
  usage: {
    synopsis: "workspace show [options]",
    summary: "Show the name of the current workspace",
    description: ["Prints the name of the selected workspace."],
    options: [],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, {});
    if (parsed.error !== undefined) return usageError(context, workspaceShow.usage, parsed.error);
    const { value: name, diagnostics } = await readWorkspace(context.env, ".");
    if (report(context, diagnostics)) return 1;
    context.terminal.out(`${name}\n`);
    return 0;
  },
};

export const workspaceNew = command(
  "new",
  "Create a new workspace",
  "Creates a workspace and selects it.",
  [
    { flag: "-state=PATH", text: "Copy this state file into the new workspace." },
    ...stateOptions.filter((option) => !option.flag.startsWith("-state")),
  ],
  true,
  async (job, name) => {
    if (!isWorkspaceName(name)) return refuse(job.context, badName(name));
    if (isOverridden(job.context) && name !== job.current)
      return refuse(job.context, overrideMessage(job.context, "creating"));
    if (job.names.includes(name)) return refuse(job.context, alreadyThere(name));
    return create(job, name);
  },
);

export const workspaceSelect = command(
  "select",
  "Select a workspace",
  "Selects a workspace for all further commands in this directory.",
  [{ flag: "-or-create", text: "Create the workspace if it does not exist." }],
  true,
  async (job, name) => {
    const { context, names, current } = job;
    if (isOverridden(context)) return refuse(context, overrideMessage(context, "selecting"));
    if (!isWorkspaceName(name)) return refuse(context, badName(name));
    if (name === current) return 0;
    if (!names.includes(name) && !job.selectable.includes(name))
      return job.flags["or-create"] ? create(job, name) : refuse(context, missing(name, "\n"));
    if (!(await select(job, name))) return 1;
    const line = `Switched to workspace "${name}"`;
    showMessage(context, { text: context.terminal.style.green(`${line}.\n`), line });
    return 0;
  },
);

export const workspaceDelete = command(
  "delete",
  "Delete a workspace",
  "Deletes a workspace. One that still has objects is refused unless forced: they would be forgotten, not destroyed.",
  [{ flag: "-force", text: "Delete the workspace even if it still manages resources." }, ...stateOptions],
  true,
  async (job, name) => {
    const { context, backend, project, names } = job;
    const { force, lock, "lock-timeout": lockTimeoutMs } = job.flags;
    const { outcome, diagnostics } = await deleteWorkspace(project, name, {
      backend,
      names,
      force,
      lock,
      lockTimeoutMs,
      onLockWait: (holder) => showLockHolder(context, holder),
      onNotice: showNotice(context),
    });
    if (report(context, diagnostics) || outcome === "failed") return 1;
    if (outcome === "missing") return deleteMissing(job, name);
    if (outcome === "active") return refuse(context, activeWorkspace(name, context.environment?.root.settings.isStage));
    if (outcome === "default") return refuse(context, { text: noDefault, line: noDefault });
    const { style } = context.terminal;
    const line = `Deleted workspace "${name}"`;
    showMessage(context, { text: style.green(`${line}!\n`), line });
    if (outcome === "deletedWithObjects") showMessage(context, forgotten(name, context));
    return 0;
  },
);

/** A stage's workspace goes with its destroy, so a script that deletes it afterwards must not fail. */
async function deleteMissing({ context, project: { directory } }: WorkspaceJob, name: string): Promise<number> {
  const isStage =
    isBelowRootsFile(directory) &&
    (await import("../groups/all-roots.js")).stageOfWorkspace(name, directory) !== undefined;
  if (!isStage) return refuse(context, missing(name));
  const line = `The stage's workspace "${name}" does not exist, so there is nothing to delete`;
  showMessage(context, { text: `${line}.\n`, line });
  return 0;
}

function command(
  name: string,
  summary: string,
  description: string,
  options: readonly OptionHelp[],
  takesName: boolean,
  work: (job: WorkspaceJob, name: string) => Promise<number>,
): Command {
  const usage = {
    synopsis: `workspace ${name} [options]${takesName ? " NAME" : ""}`,
    summary,
    description: [description],
    options,
  };
  return withJsonOption({
    usage,
    async run(context, argv) {
      const parsed = parseFlags(argv, flags);
      if (parsed.error !== undefined) return usageError(context, usage, parsed.error);
      const [wanted = ""] = parsed.args;
      if (takesName && parsed.args.length !== 1)
        return wrongArguments(context, usage, "Expected a single argument: NAME.", "Invalid arguments list");
      if (name === "list" && parsed.args.length > 0) return tooManyArguments(context, usage);
      const job = await openJob(context, parsed.flags, name);
      return job === undefined ? 1 : work(job, wanted);
    },
    complete: async (context) => (takesName && name !== "new" ? workspaceNames(context) : []),
  });
}

async function workspaceNames(context: CommandContext): Promise<readonly string[]> {
  const { value: project } = await openProject(await projectOptions(context));
  const { value: backend } = await openBackend(project);
  return backend === undefined ? [] : (await backend.workspaces()).value;
}

async function openJob(context: CommandContext, values: Flags, name: string): Promise<WorkspaceJob | undefined> {
  const current = await currentWorkspace(context.env);
  const project = await openForState(context);
  if (project === undefined) return undefined;
  const { value: backend, diagnostics } = await openBackend(project);
  if (report(context, diagnostics, { sources: project.lookup }) || backend === undefined) return undefined;
  if (!backend.hasWorkspaces) {
    const notSupported = "workspaces not supported";
    const text = name === "new" ? `Failed to get configured named states: ${notSupported}` : notSupported;
    context.terminal.err(`${context.terminal.style.red(text)}\n`);
    return undefined;
  }
  const { value: names, selectable = [], diagnostics: problems } = await backend.workspaces();
  return report(context, problems) || hasErrors(problems)
    ? undefined
    : { context, flags: values, project, backend, names, selectable, current };
}

async function create(job: WorkspaceJob, name: string): Promise<number> {
  const { context, backend, flags } = job;
  if (isReadOnlyMode(context.env) && report(context, [readOnlyRefusal("create a workspace")])) return 1;
  if (report(context, (await backend.open(name)).diagnostics)) return 1;
  if (!(await select(job, name))) return 1;
  showMessage(context, newWorkspace(name, context));
  return flags.state === undefined ? 0 : copyState(job, name, flags.state);
}

/** The copy has a history of its own: it does not stand for the objects of the state that it comes from. */
async function copyState({ context, project, flags }: WorkspaceJob, name: string, from: string): Promise<number> {
  let bytes: Uint8Array;
  try {
    bytes = await readWithin(from, limits.stateBytes);
  } catch (error) {
    context.terminal.err(`${fileProblem(error, from)}\n`);
    return 1;
  }
  const { value: file, diagnostics } = readStateFile(bytes, context.dialect);
  if (report(context, diagnostics)) return 1;
  const session = await StateSession.open(
    { ...project, workspace: name },
    stateOptionsFor("workspace-new", {
      lock: flags.lock,
      lockTimeoutMs: flags["lock-timeout"],
      onLockWait: (holder) => showLockHolder(context, holder),
      onNotice: showNotice(context),
    }),
  );
  const { value: opened } = session;
  if (report(context, session.diagnostics) || opened === undefined) return 1;
  return closingSession(context, opened, async () => {
    if (file === undefined) return 0;
    return report(context, await opened.saveRepeatable(file.state)) ? 1 : 0;
  });
}

function isOverridden({ env }: CommandContext): boolean {
  return (env.TF_WORKSPACE ?? "") !== "";
}

/** `-root` passes a declared workspace on in `TF_WORKSPACE`, which the user then cannot unset. */
function overrideMessage({ environment }: CommandContext, kind: keyof typeof overridden): Message {
  return environment?.root.settings.workspace === undefined ? overridden[kind] : declared[kind];
}

/** False where the choice cannot be written down, which was shown. */
async function select({ context, project }: WorkspaceJob, name: string): Promise<boolean> {
  return !report(context, await selectWorkspace(project.dataDirectory, name));
}
