import type { PullRequest } from "@landform/forge";
import type { Check } from "./check.js";
import { mergeSnapshots, type Snapshot, takeSnapshot } from "./snapshot.js";

/** The files after a merge into `base`. A plan of the head alone would undo what the base branch has applied since. */
export async function pullSnapshot(
  check: Check,
  { headCommit: head, fromFork }: Pick<PullRequest, "headCommit" | "fromFork">,
  base: string,
  ofHead: readonly string[] | undefined,
): Promise<Snapshot> {
  // The server does not even download the files of a fork.
  if (fromFork) return check.snapshotOf(base);
  const ofBase = await check.changedFiles(head, base);
  if (ofBase?.length === 0) return check.snapshotOf(head);
  return mergeSnapshots(await takeSnapshot(check.forge, head), await check.snapshotOf(base), ofHead, ofBase);
}
