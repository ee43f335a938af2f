import { actOnLocksOfRoots } from "@landform/multi-root";
import { lockActionFlags, lockActionOf, lockActionOptions } from "../operations/lock-action.js";
import { locksDocument, locksText } from "../views/locks-view.js";
import { rootsCommand } from "./roots-command.js";

export const stateLocks = rootsCommand({
  synopsis: "state locks -all [options]",
  summary: "Show who holds the lock of every root, or stop all applies",
  caution:
    "This covers every workspace and stage of a root, unless -root or TF_WORKSPACE names one. If one cannot be read, frozen or thawed, the others are still handled, and the command fails.",
  options: lockActionOptions,
  flags: lockActionFlags,
  mostArguments: 0,
  printsDocument: () => true,
  async run({ context, set, selection, run, flags, given }) {
    const action = lockActionOf(context, { flags, given });
    const locks = action && (await actOnLocksOfRoots(set, selection, action, run));
    if (action === undefined || locks === undefined) return 1;
    run.showRepeats();
    context.terminal.out(flags.json ? locksDocument(locks, Date.now()) : locksText(locks, action, Date.now()));
    return locks.every(({ change }) => change !== undefined) ? 0 : 1;
  },
});
