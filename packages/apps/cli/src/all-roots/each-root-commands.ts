// Commands that do in each root, one after the other, what they do without -all.
import path from "node:path";
import process from "node:process";
import { formatAbsResourceInstance, splitRootAddress } from "@landform/addrs";
import { DiagnosticList, escapeLine } from "@landform/diagnostics";
import { type Root, visitRoots } from "@landform/multi-root";
import { optionsMaskingLinkedSecrets } from "@landform/multi-root/other-states";
import { matchesRootPrefix } from "@landform/repository/roots";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "../command.js";
import { lockFlags, lockOptions, lockWithFlags } from "../operations/lock-providers.js";
import {
  filterIn,
  idOption,
  instancesIn,
  parseFilters,
  selectionFlags,
  withId,
  withShownKeys,
} from "../operations/select-instances.js";
import { readStateOnly } from "../read-state.js";
import { reportError } from "../views/report.js";
import { forReadingRoot } from "./in-each-directory.js";
import { inRoot } from "./root-listeners.js";
import { type RootsJob, rootsCommand } from "./roots-command.js";

export const stateList = rootsCommand({
  synopsis: "state list -all [options] [[ROOT:]ADDRESS...]",
  summary: "List the resources in the state of every root, as ROOT:ADDRESS",
  caution: "Addresses, patterns and component.KEY limit the list. One that matches in no root is an error.",
  options: [idOption],
  flags: { id: selectionFlags.id },
  mostArguments: Number.POSITIVE_INFINITY,
  printsDocument: () => true,
  async run(job) {
    const wanted = job.args.map((text) => ({ text, ...splitRootAddress(text) }));
    const addresses = wanted.map(({ address }) => address);
    if (parseFilters(job.context, addresses) === undefined) return 1;
    const unmatched = new Set(wanted.map(({ text }) => text));
    // If each address names its root, no other state is read.
    const roots = wanted.flatMap(({ root }) => root ?? []);
    const narrows = roots.length === wanted.length && !job.given.has("root");
    const selection = narrows ? { ...job.selection, roots } : job.selection;
    const code = await inEachRoot({ ...job, selection }, async (context, root) => {
      const found = await readStateOnly(context);
      if (found === undefined) return 1;
      const all = instancesIn(found.state);
      const filters = wanted.flatMap(({ text, root: pattern, address }) => {
        if (pattern !== undefined && !matchesRootPrefix(root, pattern)) return [];
        // A component that this root lacks may be in another.
        const filter = filterIn(found, address, new DiagnosticList());
        return filter === undefined ? [] : { ...filter, text };
      });
      for (const { text, matches } of filters) if (all.some(({ address }) => matches(address))) unmatched.delete(text);
      const named = all.filter(({ address }) => wanted.length === 0 || filters.some(({ matches }) => matches(address)));
      for (const { address } of withShownKeys(context, found.project, withId(named, job.flags.id)))
        job.context.terminal.out(`${escapeLine(root.name)}:${formatAbsResourceInstance(address)}\n`);
      return 0;
    });
    // A state that could not be read may hold the object.
    if (code !== 0) return code;
    for (const text of unmatched)
      reportError(
        job.context,
        "Pattern matches nothing",
        `No address in the selected roots matches ${text}. "state list -all" shows them all.`,
      );
    return unmatched.size === 0 ? 0 : 1;
  },
});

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
