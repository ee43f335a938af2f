import { actOnLockOf, openProject } from "@landform/project";
import { flag, parseFlags } from "@landform/system";
import type { Command } from "../command.js";
import { lockActionFlags, lockActionOf, lockActionOptions } from "../operations/lock-action.js";
import { projectOptions } from "../project-options.js";
import { showLockHolder } from "../views/lock-wait.js";
import { changeText, lockAdvice, locksDocument } from "../views/locks-view.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";

const flags = { ...lockActionFlags, "lock-timeout": flag.duration() };

export const stateLocks: Command = {
  usage: {
    synopsis: "state locks [options]",
    summary: "Show who holds the state's lock, or stop all applies",
    description: [
      "Shows who holds the state lock, from which CI job, since when, and when that run last reported that it is still running (its heartbeat). It does not take the lock.",
      "-freeze locks the state until -thaw, so that nobody can apply. It does not stop an apply that is already running: it fails then, or waits with -lock-timeout.",
    ],
    options: [...lockActionOptions, { flag: "-lock-timeout=0s", text: "How long a freeze waits for a run's lock." }],
  },
  async run(given, argv) {
    const context = { ...given, printsDocument: true };
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, stateLocks.usage, parsed.error);
    if (parsed.args.length > 0)
      return wrongArguments(context, stateLocks.usage, "This command takes no arguments. Quote a reason with spaces.");
    const action = lockActionOf(context, parsed);
    if (action === undefined) return 1;
    const { value: project } = await openProject(await projectOptions(context));
    const sources = project.lookup;
    if (report(context, project.rootErrors, { sources })) return 1;
    const { environment, terminal } = context;
    const { value: change, diagnostics } = await actOnLockOf(project, action, {
      isDeclared: environment?.root.settings.workspace !== undefined,
      timeoutMs: parsed.flags["lock-timeout"],
      onWait: (holder) => showLockHolder(context, holder),
    });
    report(context, diagnostics, { sources });
    const root = environment?.root.name ?? ".";
    const entry = { root, workspace: project.workspace, name: root, change };
    if (parsed.flags.json) terminal.out(locksDocument([entry], Date.now()));
    else if (change !== undefined)
      terminal.out(`State: ${changeText(change, action, Date.now())}${lockAdvice([change], action)}`);
    return change === undefined ? 1 : 0;
  },
};
