import path from "node:path";
import process from "node:process";
import { escapeLine, invariant } from "@landform/diagnostics";
import type { Root } from "@landform/multi-root";
import type { Command } from "../command.js";
import type { RootsJob } from "./roots-command.js";

interface Place {
  readonly directory: string;
  /** The result counts for all of these. The first gives the command its dialect and environment. */
  readonly roots: readonly Root[];
}

/** Run a command without `-all` in each directory, one after the other. The result is the exit code. */
export async function inDirectories(
  { context, run }: Pick<RootsJob, "context" | "run">,
  places: readonly Place[],
  runHere: Command["run"],
  args: readonly string[],
): Promise<number> {
  const start = process.cwd();
  let exitCode = 0;
  for (const { roots, directory } of places) {
    const [root] = roots;
    invariant(root !== undefined, "a directory belongs to a root");
    if (run.signal.aborted) return 1;
    if (exitCode !== 0 && run.failsFast) break;
    const { unit, options } = root;
    const { dialect, workspace, variables } = options;
    const env = { ...(options.env ?? context.env), TF_WORKSPACE: workspace };
    const forProjects = { ...context.forProjects, deployment: options.deployment };
    const own = unit ? {} : { dialect, env, forProjects, ...(variables && { variables }) };
    context.terminal.err(`# ${escapeLine(directory)}\n`);
    for (const { name } of roots) run.onStage?.(name, "started");
    process.chdir(path.resolve(start, directory));
    try {
      const code = await runHere({ ...context, ...own, typedArguments: args }, args);
      for (const { name } of roots)
        if (code === 0) run.onStage?.(name, "done");
        else run.onFailure?.(name, `Exit code ${code}`);
      exitCode ||= code;
    } finally {
      process.chdir(start);
    }
  }
  return exitCode;
}
