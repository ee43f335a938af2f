import { ownNameOf } from "@landform/dialect";
import {
  declinesRecovery,
  findLocking,
  findUnknownCreates,
  openProject,
  type Project,
  readLock,
  StateSession,
  settlingSteps,
} from "@landform/project";
import { describeLock } from "@landform/state";
import { flag, parseFlags } from "@landform/system";
import type { Command, CommandContext } from "../command.js";
import { projectOptions } from "../project-options.js";
import { lockText } from "../views/locks-view.js";
import { prose, refuse, showMessage } from "../views/message.js";
import { ask } from "../views/prompt.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const flags = { force: flag.bool() };

export const forceUnlock: Command = withJsonOption({
  usage: {
    synopsis: "force-unlock [options] LOCK_ID",
    summary: "Release a stuck lock on the current workspace",
    description: [
      "Removes a state lock that a failed run left on the current workspace. Does not change any infrastructure.",
      "A local state file cannot be force-unlocked: its lock is released when the process that holds it exits.",
    ],
    options: [{ flag: "-force", text: "Skip the confirmation prompt." }],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, forceUnlock.usage, parsed.error);
    const [id, ...extra] = parsed.args;
    if (id === undefined || extra.length > 0) {
      return wrongArguments(
        context,
        forceUnlock.usage,
        "Expected a single argument: LOCK_ID",
        "Wrong number of arguments",
      );
    }
    return unlock(context, id, parsed.flags.force);
  },
});

async function unlock(context: CommandContext, id: string, force: boolean): Promise<number> {
  const { value: project, diagnostics } = await openProject(await projectOptions(context));
  if (report(context, diagnostics, { sources: project.lookup })) return 1;
  const found = await findLocking(project);
  if (report(context, found.diagnostics, { sources: project.lookup }) || found.value === undefined) return 1;
  const { locking, outlivesProcess } = found.value;
  if (!force) {
    if (!outlivesProcess)
      return refuse(
        context,
        prose("A local state cannot be force-unlocked: its lock ends with the process that holds it"),
      );
    // A lock that cannot be read may still be released.
    const { value: lock } = await readLock({ store: found.value });
    if (lock !== undefined) showMessage(context, prose(`State: ${lockText(lock, Date.now())}`));
    const answer = await ask(question(), context);
    if (answer === undefined) return refuse(context, prose("Error asking for confirmation: EOF"));
    if (answer !== "yes") return refuse(context, prose("force-unlock cancelled."));
  }
  const result = await locking.unlock(id);
  if (result.kind === "failed") {
    const holder = result.holder === undefined ? "" : `\n${describeLock(result.holder)}`;
    return refuse(context, prose(`Failed to unlock state: ${result.message}${holder}`));
  }
  const { dialect, terminal } = context;
  const detail = "Other runs can lock the state again.\n";
  const text = terminal.style.green(`${ownNameOf(dialect)} state has been successfully unlocked!\n\n${detail}`);
  showMessage(context, { ...prose(detail), text });
  await showUnknownCreates(context, project);
  return 0;
}

/** The lock is gone in any case, so a state that cannot be read is left for the next run to report. */
async function showUnknownCreates(context: CommandContext, project: Project): Promise<void> {
  // The backend must then see only Terraform's requests. An apply that refuses gives the same steps.
  if (await declinesRecovery(project)) return;
  const { value: session } = await StateSession.open(project, { recovers: false });
  if (session === undefined) return;
  const creates = await findUnknownCreates(session, project.root).finally(() => session.close());
  if (creates.length === 0) return;
  const intro =
    "The interrupted apply may have created objects that the state lacks. Look for each before you apply again.";
  const text = [intro, ...settlingSteps(creates, project)].join("\n\n");
  showMessage(context, { ...prose(text), text: `\n${text}\n` });
}

function question() {
  return {
    query: "Do you really want to force-unlock?",
    description:
      "Make sure that the run which holds the lock has ended. If it has not, two runs\ncould write the state at once. Only 'yes' will be accepted to confirm.",
  };
}
