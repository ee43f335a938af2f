import path from "node:path";
import { formatCount } from "@landform/diagnostics";
import { markdownCode as code } from "@landform/plan-view/review";
import { formatNameList } from "../report/not-planned.js";
import type { Refusal } from "./apply-gate.js";
import type { ApplyJob } from "./apply-statuses.js";
import { shortApprovalCode } from "./approval-codes.js";

const mostListed = 20;

/** The short approval code that covers all of `refusals`. */
export function approvalCodeFor(job: ApplyJob, refusals: readonly Refusal[]): string {
  return shortApprovalCode(
    job,
    refusals.map((each) => each.code),
  );
}

/** Markdown paragraphs that explain why roots were refused and how to approve them. They also go to the log. */
export async function refusalParagraphs(job: ApplyJob, refusals: readonly Refusal[]): Promise<readonly string[]> {
  if (refusals.length === 0) return [];
  const approval = approvalCodeFor(job, refusals);
  const roots = job.roots.map((pattern) => (/^[\w./@-]+$/.test(pattern) ? ` -root=${pattern}` : ` '-root=${pattern}'`));
  const command = `landform ci apply${roots.join("")} -approve=${approval}`;
  // The Gitea Actions token cannot read a private repository's activity feed, so a reaction must prove the comment
  // unedited.
  const reaction = (await job.forge.account()) === "gitea-actions" ? ", add any reaction to that comment," : "";
  const pull = refusals[0]?.pulls.find((each) => refusals.every(({ pulls }) => pulls.includes(each)));
  const comment = `Or comment ${code(`landform approve ${approval}`)} on pull request ${pull}${reaction} and run the job again.`;
  // Show the command as an indented code block, which needs no escaping and is not wrapped in the log.
  return [
    "The plan after the merge differs from the reviewed one, usually because another change was applied first. If the differences below are right, accept them with:",
    `    ${command}`,
    ...(pull === undefined ? [] : [comment]),
    ...[...new Set(refusals.flatMap(({ unproven }) => unproven))].map(
      (account) =>
        `The approval of ${code(account)} does not count, because the forge does not prove that it is unedited. If it has been edited, write it again. On Gitea, also add any reaction to it yourself.`,
    ),
    ...refusals.flatMap((refusal) =>
      rootRefusalParagraphs(refusal, refusals.length > 1 ? approvalCodeFor(job, [refusal]) : undefined),
    ),
  ];
}

function rootRefusalParagraphs(refusal: Refusal, ownCode: string | undefined): readonly string[] {
  const { root, objections, rules, directory } = refusal;
  const lines = objections.slice(0, mostListed).map(({ text }) => `- ${text}`);
  if (objections.length > mostListed) lines.push(`- and ${formatCount(objections.length - mostListed)} more`);
  const file = code(path.posix.join(directory, "landform.hcl"));
  const advice = `If a value has changed only this once, approve it. Add the rule below only for a value that differs in every plan, such as a build time, because that attribute is then never compared with the reviewed plan again. It goes into ${file}, or one in a directory above to cover all roots there, in a pull request of its own:`;
  const block = rules.slice(0, 3 * mostListed).map((line) => `    ${line}`);
  return [
    `${code(root)} needs an approval${ownCode ? `. The code for this root alone is ${code(ownCode)}` : ""}:`,
    lines.join("\n"),
    ...approverRuleNote(refusal),
    ...(rules.length === 0 ? [] : [advice, block.join("\n")]),
  ];
}

function approverRuleNote({ root, authors, approvers }: Refusal): readonly string[] {
  if (authors === undefined) return [];
  const { accounts, hasUnknown } = authors;
  const others = `somebody other than ${formatNameList(accounts)} must approve it${accounts.length > 1 ? ", or two of them" : ""}`;
  let rule = "a known person must approve it";
  if (hasUnknown) rule = "two people must approve it, because a commit came without a pull request";
  else if (accounts.length > 0) rule = others;
  const progress =
    approvers.length > 0
      ? `So far only ${formatNameList(approvers)} has approved.`
      : `${code("-approve")} counts for the account that the CI system names as having started the job.`;
  return [`${code(root)} has ${code("self_approval = false")}, so ${rule}. ${progress}`];
}
