import path from "node:path";
import { isConfigurationFile, notPlannedNote } from "@landform/ci";
import { triggersOf, withoutFilter } from "../runs/file-triggers.js";
import type { Pull } from "../store/pull-requests.js";
import type { Workspace } from "../store/workspaces.js";
import type { Check } from "./check.js";
import { changedFiles, pullSnapshot } from "./pull-files.js";
import type { Snapshot } from "./snapshot.js";
import { areAllFinal, type WorkspaceResult } from "./workspace-results.js";

/**
 * For the comment of an open pull request: the changed files that no plan covers. This may download the commit, so it waits until
 * every plan has ended.
 */
export async function unreadParagraphs(
  check: Check,
  { number, headCommit, baseBranch, mergeCommit }: Pull,
  results: readonly WorkspaceResult[],
): Promise<readonly string[]> {
  if (mergeCommit !== null || !areAllFinal(results)) return [];
  const base = await check.headOf(baseBranch);
  const files = await changedFiles(check, base, headCommit);
  if (files === undefined) return [];
  const workspaces = check.followersOf(baseBranch).map(({ workspace }) => workspace);
  const directories = workspaces.map((workspace) => triggersOf(workspace).directory);
  const outside = files.filter((file) => isConfigurationFile(file) && !directories.includes(path.posix.dirname(file)));
  const filtered = workspaces.filter(
    (workspace) => hasFilter(workspace) && !results.some((each) => each.workspace.id === workspace.id),
  );
  if (outside.length + filtered.length === 0) return [];
  const { fromFork } = await check.forge.pullRequest(number);
  if (fromFork && results.length > 0) return [];
  const snapshot = await pullSnapshot(check, { headCommit, fromFork }, base, files);
  const leftOut: string[] = [];
  for (const workspace of filtered)
    if (await check.affects(withoutFilter(workspace), files, snapshot)) leftOut.push(workspace.name);
  return [
    ...configurationParagraphs(outside, directories, snapshot),
    ...notPlannedNote(
      "their `trigger-patterns` or `trigger-prefixes` match no changed file, although they may read one",
      leftOut,
    ),
  ];
}

/** A paragraph that names the changed configuration `files` which belong to no module of the roots in `directories`. */
export function configurationParagraphs(
  files: readonly string[],
  directories: readonly string[],
  snapshot: Snapshot,
): readonly string[] {
  if (snapshot.kind === "refused") return [];
  const { index } = snapshot;
  const reaches = directories.map((directory) => index.estimateReadsOf(directory));
  // A workspace whose modules are not all known is planned for every change.
  if (!reaches.every(({ isComplete }) => isComplete)) return [];
  const isRead = index.configurationOf(reaches.flatMap(({ modules }) => modules));
  return notPlannedNote(
    "no workspace of this branch reads them",
    files.filter((file) => !isRead(file)),
  );
}

function hasFilter(workspace: Workspace): boolean {
  const triggers = triggersOf(workspace);
  return triggers["trigger-patterns"].length + triggers["trigger-prefixes"].length > 0;
}
