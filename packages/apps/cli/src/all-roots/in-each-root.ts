import { type Root, visitRoots } from "@landform/multi-root";
import { optionsMaskingLinkedSecrets } from "@landform/multi-root/other-states";
import type { CommandContext } from "../command.js";
import { inRoot } from "./root-listeners.js";
import type { RootsJob } from "./roots-command.js";

interface Manner {
  /** The command writes files that roots may share, so the roots take turns, and print as they go. */
  readonly inTurn?: boolean;
  /** The command marks its output itself. By default, each line starts with the root's name. */
  readonly isBare?: boolean;
}

/**
 * Run a command that changes no state for each selected root, several at once. What they print stays in the order of the
 * roots. The result is the exit code.
 */
export async function inEachRoot(
  { context, set, selection, run }: Pick<RootsJob, "context" | "set" | "selection" | "run">,
  command: (context: CommandContext, root: Root) => Promise<number>,
  { inTurn = false, isBare = false }: Manner = {},
): Promise<number> {
  const held = new Map<string, (() => void)[]>();
  const holding = (name: string): CommandContext => {
    const { terminal } = context;
    const { askVariable: _, ...forProjects } = context.forProjects;
    const writes = held.getOrInsert(name, []);
    const hold = (write: (text: string) => void) => (text: string) => void writes.push(() => write(text));
    // Neither a prompt nor a status below the output can serve several roots at once.
    return {
      ...context,
      forProjects,
      concise: true,
      terminal: { ...terminal, out: hold(terminal.out), err: hold(terminal.err) },
    };
  };
  const onEnd = (name: string): void => {
    for (const write of held.get(name)?.splice(0) ?? []) write();
  };
  const visit = async (root: Root): Promise<number> => {
    const own = contextOfRoot(inTurn ? context : holding(root.name), root);
    const code = await command(isBare ? own : inRoot(own, root.name), root);
    if (code !== 0) run.onFailure?.(root.name, `Exit code ${code}`);
    return code;
  };
  const results = await visitRoots(set, selection, inTurn ? { ...run, rootParallelism: 1 } : run, visit, {
    onEnd,
    hasFailed: (code) => code !== 0,
  });
  return results && [...results.values()].every((code) => code === 0) ? 0 : 1;
}

function contextOfRoot(context: CommandContext, { options, settings, unit }: Root): CommandContext {
  const { directory, dialect, workspace, variables, deployment, lockDirectory, secretVariables } = options;
  const forProjects = {
    ...context.forProjects,
    deployment,
    ...(lockDirectory !== undefined && { lockDirectory }),
    ...(secretVariables && { secretVariables }),
    ...(unit?.links && optionsMaskingLinkedSecrets([...unit.links])),
    // Reading must not bring back the workspace of a destroyed stage.
    ...(settings.isStage && { readOnlyBackend: true }),
  };
  const env = { ...(options.env ?? context.env), TF_WORKSPACE: workspace };
  return { ...context, rootDirectory: directory, dialect, env, forProjects, ...(variables && { variables }) };
}
