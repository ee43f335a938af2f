import { formatNameList, markdownProse } from "@landform/ci";
import { abridge } from "@landform/diagnostics";
import type { Status } from "@landform/forge";
import { cautionsOf } from "../runs/behind/cautions.js";
import { withoutIds } from "../runs/words/phrase.js";
import { publishedUrl } from "../store/settings.js";
import { behindWorkspaces, staysBehind, type Workspace } from "../store/workspaces.js";
import { holdsAfterMerge } from "./announce-holds.js";
import type { Check } from "./check.js";
import { areAllFinal, type WorkspaceResult } from "./workspace-results.js";

type CommitStatus = Pick<Status, "state" | "description"> & { readonly url?: string | undefined };

const waitsAfterMerge = "**Waits for a person after the merge:**";

/** The workspaces that are behind on those `branches` whose head is `commit`. Call this after loading the commit's runs. */
export async function workspacesBehindHead(
  check: Check,
  commit: string,
  branches: readonly string[],
): Promise<readonly Workspace[]> {
  const ids: string[] = [];
  for (const branch of branches)
    if ((await check.headOf(branch)) === commit)
      ids.push(...check.followersOf(branch).map(({ workspace }) => workspace.id));
  return behindWorkspaces(check.database, ids);
}

/** Turn the green status of a branch's head red or pending if workspaces are `behind`, and name them. */
export async function statusNotingBehindWorkspaces(
  { database, repository }: Check,
  own: CommitStatus,
  behind: readonly Workspace[],
): Promise<CommitStatus> {
  if (behind.length === 0 || own.state !== "success") return own;
  const staying = behind.filter(staysBehind);
  const names = (staying.length > 0 ? staying : behind).map(({ name }) => name);
  const list = `${await publishedUrl(database)}/app/${repository.organization}`;
  const subject = `${abridge(names, 2).join(", ")} ${names.length === 1 ? "is" : "are"}`;
  const start = own.description.replace(/\.$/, "");
  const url = names.length === 1 ? `${list}/${names[0]}` : list;
  return staying.length > 0
    ? { state: "failure", description: `${start}. ${subject} behind the branch.`, url }
    : { state: "pending", description: `${start}. ${subject} still catching up.`, url };
}

/** For the comment of an open pull request: the workspaces that it changes, but that will not apply by themselves. */
export async function cautionParagraphs(check: Check, results: readonly WorkspaceResult[]): Promise<readonly string[]> {
  if (!areAllFinal(results) || !results.some(({ run }) => run?.hasChanges)) return [];
  const cautions = await cautionsOf(
    check.database,
    results.map(({ workspace }) => workspace),
  );
  const paragraphs: string[] = [];
  for (const result of results) {
    const { workspace, run } = result;
    const caution = run?.hasChanges ? cautions.get(workspace.id) : undefined;
    // Names of workspaces can have underscores, which are markup.
    if (caution !== undefined) paragraphs.push(`${waitsAfterMerge} ${caution.replaceAll("_", "\\_")}`);
    const holds = (await holdsAfterMerge(check.database, result, results)).map(withoutIds).join(" ");
    if (holds !== "") paragraphs.push(`${waitsAfterMerge} \`${workspace.name}\`. ${markdownProse(holds)}`);
  }
  return paragraphs;
}

/** For the comment of a merge: the other workspaces of its branch that have not applied an earlier commit. */
export async function behindWorkspacesParagraphs(
  check: Check,
  branch: string,
  results: readonly WorkspaceResult[],
): Promise<readonly string[]> {
  const listed = new Set(results.map(({ workspace }) => workspace.id));
  const others = check.followersOf(branch).flatMap(({ workspace }) => (listed.has(workspace.id) ? [] : workspace.id));
  const behind = (await behindWorkspaces(check.database, others)).filter(
    (each) => staysBehind(each) && each.behind?.commit,
  );
  if (behind.length === 0) return [];
  const names = formatNameList(behind.map(({ name }) => name));
  return [
    `**Behind the branch,** because their last run has failed or been stopped: ${names}. This merge starts no run there.`,
  ];
}
