import { createHash } from "node:crypto";
import { commentBytesAvailable, ownComments, renderReport, upsertComment } from "@landform/ci";
import type { Comment, PullRequest } from "@landform/forge";
import { cancelRun } from "../runs/change-run.js";
import { triggersOf } from "../runs/file-triggers.js";
import { deletePull, findPull, listPullPlans, markShown, type Pull, savePull } from "../store/pull-requests.js";
import type { Check } from "./check.js";
import { storableText } from "./commit-runs.js";
import { ignoreNotFound } from "./open-forge.js";
import { dropGroup } from "./plan-pull.js";

/** Record a pull request that is open or merged, if a workspace that plans pull requests follows its base. */
export async function trackPull(check: Check, pull: PullRequest): Promise<boolean> {
  const { number, state, headCommit, baseBranch } = pull;
  const mergeCommit = state === "merged" ? pull.mergeCommit : null;
  const isPlanned = check.followersOf(baseBranch).some(({ workspace }) => triggersOf(workspace)["speculative-enabled"]);
  if (!isPlanned || state === "closed" || mergeCommit === undefined) return false;
  const key = { repositoryId: check.repository.id, number };
  const known = await findPull(check.database, key);
  if (known?.headCommit === headCommit && known.baseBranch === baseBranch && known.mergeCommit === mergeCommit)
    return true;
  const isDoubtful = mergeCommit !== null && !(await hasOwnComment(check, number));
  await check.write(async (transaction) => {
    await savePull(transaction, {
      ...key,
      headCommit,
      baseBranch,
      mergeCommit,
      title: storableText(pull.title),
      author: storableText(pull.author),
    });
    const runIds = (await listPullPlans(transaction, key)).flatMap(({ runId }) => runId ?? []);
    if (isDoubtful) await markShown(transaction, runIds, false);
  });
  return true;
}

/** Whether the pull request still has our comment unedited, so that reviewers saw the plan that was recorded. */
async function hasOwnComment({ database, forge, context, repository }: Check, number: number): Promise<boolean> {
  const [comment] = await ownComments(forge, await forge.comments(number), context);
  const known = await findPull(database, { repositoryId: repository.id, number });
  if (comment === undefined || known?.commentDigest !== commentDigestOf(comment)) return false;
  return (await forge.editedByOthers(number, comment)) !== true;
}

/** A digest of a comment's text, ignoring the line endings and outer whitespace that forges change. */
export function commentDigestOf({ body }: Comment): string {
  return createHash("sha256").update(body.replaceAll("\r\n", "\n").trim()).digest("hex");
}

/** Handle a pull request that is no longer listed as open: record its merge, or cancel its plans and forget it. */
export async function trackClosedPull(check: Check, known: Pull): Promise<void> {
  const pull = await check.forge.pullRequest(known.number).catch(ignoreNotFound);
  if (pull !== undefined && (await trackPull(check, pull))) return;
  await check.write((transaction) => dropGroup(transaction, known));
  for (const { runId } of await listPullPlans(check.database, known))
    if (runId !== null)
      await check.write((transaction) => cancelRun(transaction, runId, "The pull request has been closed."));
  if (pull !== undefined) await failPendingReport(check, known);
  await check.write((transaction) => deletePull(transaction, known));
}

/** Replace the pending comment and status of a closed pull request, which would otherwise stay pending forever. */
async function failPendingReport({ forge, context }: Check, { number, headCommit: commit }: Pull): Promise<void> {
  if ((await forge.statuses(commit)).find((each) => each.context === context)?.state !== "pending") return;
  const verdict = { state: "failure", title: "Closed before the plan ended" } as const;
  const { body, state, description } = renderReport(
    { commit, entries: [], verdict },
    commentBytesAvailable(forge, context),
  );
  const { url } = await upsertComment(forge, number, context, body);
  await forge.setStatus(commit, { context, state, description, url });
}
