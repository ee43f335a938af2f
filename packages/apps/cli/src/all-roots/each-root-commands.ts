// Commands that do in each root, one after the other, what they do without -all.
import path from "node:path";
import process from "node:process";
import { type Root, visitRoots } from "@landform/multi-root";
import { optionsMaskingLinkedSecrets } from "@landform/multi-root/other-states";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "../command.js";
import { lockFlags, lockOptions, lockWithFlags } from "../operations/lock-providers.js";
import { forReadingRoot } from "./in-each-directory.js";
import { inRoot } from "./root-listeners.js";
import { type RootsJob, rootsCommand } from "./roots-command.js";

export const providersLock = rootsCommand({
  synopsis: "providers lock -all [options]",
  summary: "Add provider checksums to the lock file of every root",
  options: lockOptions,
  flags: lockFlags,
  mostArguments: 0,
  run(job) {
    const mirror = job.flags["fs-mirror"];
    const flags = { ...job.flags, "fs-mirror": mirror && path.resolve(mirror) };
    return inEachRoot(job, (context) => lockWithFlags(context, flags, []));
  },
});

/** Run a command that changes no state in the working directory of each selected root. The result is the exit code. */
export async function inEachRoot(
  { context, set, selection, run }: Omit<RootsJob, "flags">,
  command: (context: CommandContext, root: Root) => Promise<number>,
): Promise<number> {
  const start = process.cwd();
  const results = await visitRoots(set, selection, { ...run, rootParallelism: 1 }, async (root) => {
    const { name, options, unit } = root;
    const { directory, dialect, workspace, variables } = options;
    const env = { ...(options.env ?? context.env), TF_WORKSPACE: workspace };
    const masking = isReadOnlyMode(env) && optionsMaskingLinkedSecrets([...(unit?.links ?? [])]);
    const forProjects = { ...context.forProjects, ...masking, ...forReadingRoot(root) };
    process.chdir(directory);
    try {
      return await command(
        inRoot({ ...context, dialect, env, forProjects, ...(variables && { variables }) }, name),
        root,
      );
    } finally {
      process.chdir(start);
    }
  });
  return results && [...results.values()].every((code) => code === 0) ? 0 : 1;
}
