import path from "node:path";
import { configurationFile, notPlanned } from "@landform/forge";
import type { Pull } from "../store/pull-requests.js";
import type { Check } from "./check.js";
import { changedFiles, pullSnapshot } from "./pull-files.js";
import { hasResult } from "./run-entry.js";
import type { Standing } from "./standings.js";
import { triggersOf } from "./triggers.js";

/**
 * About the changed configuration files of an open pull request that are in no workspace's directory or module. This may
 * download the commit, so it waits until every plan has ended.
 */
export async function unreadParagraphs(
  check: Check,
  { number, headCommit, baseBranch, mergeCommit }: Pull,
  standings: readonly Standing[],
): Promise<readonly string[]> {
  const hasEnded = standings.every(({ run, refusal }) => (run ? hasResult(run) : refusal !== undefined));
  if (mergeCommit !== null || !hasEnded) return [];
  const base = await check.headOf(baseBranch);
  const files = await changedFiles(check, base, headCommit);
  const outside = (directories: readonly string[]): readonly string[] =>
    (files ?? []).filter((file) => configurationFile.test(file) && !directories.includes(path.posix.dirname(file)));
  const directories = check.followersOf(baseBranch).map(({ workspace }) => triggersOf(workspace).directory);
  if (outside(directories).length === 0) return [];
  const { fromFork } = await check.forge.pullRequest(number);
  // It is not known which modules a fork makes the affected workspaces call, and none of those is planned.
  if (fromFork && standings.length > 0) return [];
  const snapshot = await pullSnapshot(check, { headCommit, fromFork }, base, files);
  if (snapshot.kind === "refused") return [];
  const reaches = directories.map((directory) => snapshot.index.reachOf(directory));
  const doubt = reaches.every(({ isComplete }) => isComplete)
    ? ""
    : ", unless through a link, a program or a call that could not be followed";
  const unread = outside(reaches.flatMap(({ modules }) => modules));
  return notPlanned(`no workspace of this branch reads them${doubt}`, unread);
}
