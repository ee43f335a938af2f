import { combineFindings, type Findings, nothingFound } from "./findings.js";
import type { Run } from "./run.js";

/** Run the tasks of a block's instances within the parallelism limit. After an interrupt, no further task starts. */
export async function runTasks(
  tasks: readonly (() => Promise<Findings>)[],
  { limiter, context }: Run,
): Promise<Findings> {
  return combineFindings(await limiter.map(tasks, (task) => (context.signal?.aborted === true ? skipped : task())));
}

const skipped = Promise.resolve(nothingFound);
