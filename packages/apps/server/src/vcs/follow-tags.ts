import type { Tag } from "@landform/forge";
import { RequestError } from "../errors.js";
import { compareWorkspaces } from "../runs/behind/compare.js";
import { findLink, type RepositoryLink, recordDue, recordSeen } from "../store/repository-links.js";
import { markRestored, workspaceForUpdate } from "../store/workspaces.js";
import type { Check } from "./check.js";
import { refuseIfIncomplete } from "./snapshot.js";
import { awaitsFirstRun, startRun } from "./start-commit-runs.js";

const byNumbers = new Intl.Collator("en", { numeric: true });

/**
 * The tags that match `regex`, in ascending order. Throws a `RequestError` if it is invalid. RE2 matches in linear
 * time.
 */
export async function matchingTags(tags: readonly Tag[], regex: string): Promise<readonly Tag[]> {
  const { RE2JS } = await import("re2js");
  try {
    const pattern = RE2JS.compile(regex);
    const found = tags.filter(({ name }) => pattern.matcher(name).find());
    // A tilde sorts after a hyphen, so that a release follows its pre-releases.
    return found.sort((left, right) => byNumbers.compare(`${left.name}~`, `${right.name}~`));
  } catch {
    throw new RequestError(422, "tags-regex: Use a regular expression in RE2 syntax.");
  }
}

/** A key that combines a tag's name and commit, so that a moved tag counts as new. */
export function keyOfTag({ name, commit }: Tag): string {
  return `${name} ${commit}`;
}

/** The highest of the tags that are new to a workspace. Only that gets a run, so a push of many old tags does not apply each. */
export async function newTagOf(check: Check, link: RepositoryLink): Promise<Tag | undefined> {
  const tags = await matchingTags(await check.tags(), link.tagsRegex);
  const seen = new Set(link.seenTags);
  return tags.findLast((tag) => !seen.has(keyOfTag(tag)));
}

/** Start a run if the workspace has a new tag. */
export async function followTags(check: Check, link: RepositoryLink): Promise<void> {
  const tag = await newTagOf(check, link);
  if (tag === undefined) return;
  const tags = await matchingTags(await check.tags(), link.tagsRegex);
  const snapshot = await check.filesFor(link, await check.snapshotOf(tag.commit));
  await check.write(async (transaction) => {
    const workspace = await workspaceForUpdate(transaction, link.workspaceId);
    const now = await findLink(transaction, workspace.id);
    if (
      now?.repositoryId !== link.repositoryId ||
      now.tagsRegex !== link.tagsRegex ||
      now.seenTags.includes(keyOfTag(tag))
    )
      return;
    const commitSource = { ...check.commitSourceOf(""), tag: tag.name };
    if (!(await awaitsFirstRun(transaction, workspace))) await recordDue(transaction, [workspace.id], tag.commit);
    if (now.isRestored) await markRestored(transaction, [workspace.id]);
    const problem = await startRun(transaction, workspace, refuseIfIncomplete(workspace, snapshot), commitSource);
    await recordSeen(transaction, workspace.id, { seenCommit: tag.commit, seenTags: tags.map(keyOfTag), problem });
    await compareWorkspaces(transaction, [workspace.id]);
  });
}
