import path from "node:path";
import process from "node:process";
import { escapeLine, invariant } from "@landform/diagnostics";
import { type Root, selectNames } from "@landform/multi-root";
import { pathOf } from "@landform/repository/roots";
import type { Command, CommandContext } from "../command.js";
import type { RootsJob } from "./roots-command.js";

/**
 * Run a command without `-all` in the directory of each selected root, one after the other. In a unit it then gets
 * the hooks and `extra_arguments`. Standard output has only what the command prints. The result is the exit code.
 */
export async function inEachDirectory(
  job: Omit<RootsJob, "flags">,
  runHere: Command["run"],
  argumentsOf: (root: Root) => readonly string[],
  leftOut: readonly string[] = [],
): Promise<number> {
  const names = await selectNames(job.set, job.selection, job.run);
  if (names === undefined) return 1;
  const roots = names.filter((name) => !leftOut.includes(name)).flatMap((name) => job.set.roots.get(name) ?? []);
  const places = roots.map((root) => ({ roots: [root], directory: pathOf(root), title: root.name }));
  return inDirectories(job, places, runHere, argumentsOf);
}

/** What a command that only reads needs to open a root. It must not bring back the workspace of a destroyed stage. */
export function forReadingRoot({ options, settings }: Root): CommandContext["forProjects"] {
  return { deployment: options.deployment, ...(settings.isStage && { readOnlyBackend: true }) };
}

interface Place {
  readonly directory: string;
  /** The result counts for all of these. The first gives the command its dialect and environment. */
  readonly roots: readonly Root[];
  /** The heading above the command's output. By default, the directory. */
  readonly title?: string;
}

/** Like `inEachDirectory`, in any directories. */
export async function inDirectories(
  { context, run }: Pick<RootsJob, "context" | "run">,
  places: readonly Place[],
  runHere: Command["run"],
  argumentsOf: (root: Root) => readonly string[],
): Promise<number> {
  const start = process.cwd();
  let exitCode = 0;
  for (const { roots, directory, title = directory } of places) {
    const [root] = roots;
    invariant(root !== undefined, "a directory belongs to a root");
    if (run.signal.aborted) return 1;
    if (exitCode !== 0 && run.failsFast) break;
    const { unit, options } = root;
    const args = argumentsOf(root);
    const { dialect, workspace, variables } = options;
    const env = { ...(options.env ?? context.env), TF_WORKSPACE: workspace };
    const forProjects = { ...context.forProjects, ...forReadingRoot(root) };
    const own = unit ? {} : { dialect, env, forProjects, ...(variables && { variables }) };
    context.terminal.err(`# ${escapeLine(title)}\n`);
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
