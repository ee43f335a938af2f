import { ForgeError, type PullRequest } from "@landform/forge";
import type { Check } from "./check.js";
import { mergeSnapshots, type Snapshot, takeSnapshot } from "./snapshot.js";

/** What `to` has changed since its merge base with `from`. Undefined if the forge cannot list it. */
export function changedFiles(check: Check, from: string, to: string): Promise<readonly string[] | undefined> {
  return check.changesBetween(from, to).catch((error: unknown) => {
    if (error instanceof ForgeError && ["not-found", "invalid"].includes(error.reason)) return undefined;
    throw error;
  });
}

/** The files after a merge into `base`. A plan of the head alone would undo what the base branch has applied since. */
export async function pullSnapshot(
  check: Check,
  { headCommit: head, fromFork }: Pick<PullRequest, "headCommit" | "fromFork">,
  base: string,
  ofHead: readonly string[] | undefined,
): Promise<Snapshot> {
  // The server does not even download the files of a fork.
  if (fromFork) return check.snapshotOf(base);
  const ofBase = await changedFiles(check, head, base);
  if (ofBase?.length === 0) return check.snapshotOf(head);
  return mergeSnapshots(await takeSnapshot(check.forge, head), await check.snapshotOf(base), ofHead, ofBase);
}
