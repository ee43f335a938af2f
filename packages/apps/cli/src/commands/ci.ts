import path from "node:path";
import { applyMerged, planPull, replanPulls, reportDrift } from "@landform/ci/commands";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import { flag, replaceFile } from "@landform/system";
import { ciCommand } from "../all-roots/ci-command.js";
import { showRootsProgress, showRootsResult } from "../all-roots/show-roots.js";

const policyOption = {
  flag: "-policy=FILE_OR_DIR",
  text: "Also check these policies, besides .landform/policies. Both are read from the base branch. Can be repeated.",
};

const branchOption = { flag: "-branch=NAME", text: "The branch that is applied, if it is not the default branch." };

export const ciPlan = ciCommand({
  synopsis: "ci plan [options]",
  summary: "Plan a pull request, and comment on it",
  description: [
    "Initializes and plans the roots that the pull request affects, with their dependents, and checks the policies. Keeps one comment current, and sets the status landform/plan.",
  ],
  options: [
    { flag: "-pull=N", text: "The pull request, if the CI system does not name it. Its head must be checked out." },
    { flag: "-html=FILE", text: "Write the plan as an HTML page." },
    policyOption,
  ],
  flags: { html: flag.string() },
  takes: ["pull", "policy", "policies"],
  runs: "plan",
  async run(request, { html }) {
    const savePage = html === "" ? undefined : (page: string) => writePage(html, page);
    return (await planPull({ ...request, savePage })) ? 0 : 1;
  },
});

export const ciApply = ciCommand({
  synopsis: "ci apply [options]",
  summary: "Apply what has been merged, if it was reviewed",
  description: [
    "Plans the roots that have changed since each was last applied, and applies those whose changes the pull requests showed. Any other root waits, with its dependents, and its differences are posted with a code that approves them.",
  ],
  options: [
    { flag: "-approve=CODE", text: "Accept the differences that a refusal listed with this code. Can be repeated." },
    {
      flag: "-root=PATH",
      text: "Apply only the roots at or below this path, and leave the others to other jobs. Takes the patterns of apply -all. Can be repeated.",
    },
    { flag: "-pull=N", text: "Fail unless this pull request has been merged into the checkout." },
    branchOption,
    policyOption,
  ],
  flags: { approve: flag.list(), root: flag.list() },
  takes: ["pull", "branch", "policy", "policies"],
  runs: "apply",
  async run(request, { approve, root }, view) {
    const isApplied = await applyMerged({
      ...request,
      approvals: approve,
      roots: root,
      onProgress: (progress) => showRootsProgress(view, progress),
      showResult: (result) => showRootsResult(view, result, { isDestroy: false, advice: "See the errors for how" }),
    });
    return isApplied ? 0 : 1;
  },
});

export const ciReplan = ciCommand({
  synopsis: "ci replan [options]",
  summary: "Plan open pull requests again after an apply",
  description: [
    "Plans the open pull requests that share a root with the apply of this commit. A comment changes only if its plan does. This runs their code, so give the job only the credentials of ci plan.",
  ],
  options: [
    {
      flag: "-pipelines",
      text: "On GitLab, start each merge request's own pipeline, and run none of their code here.",
    },
    branchOption,
    policyOption,
  ],
  flags: { pipelines: flag.bool() },
  takes: ["branch", "policy", "policies"],
  runs: "plan",
  run: async (request, { pipelines }) => ((await replanPulls({ ...request, startsPipelines: pipelines })) ? 0 : 1),
});

export const ciDrift = ciCommand({
  synopsis: "ci drift [options]",
  summary: "Keep an issue open while anything has drifted",
  description: [
    "Plans every root. One issue shows the changes, the failed check blocks and the roots that cannot be planned, and is closed when there are none.",
  ],
  options: [
    {
      flag: "-detailed-exitcode",
      text: "Exit with 0 if nothing has drifted, 2 if something has or a check block fails, and 1 on error.",
    },
    {
      flag: "-pull-request",
      text: "Also keep one pull request open with the edits of the drift command, until the drift is gone or a person pushes to it.",
    },
    branchOption,
    { ...policyOption, text: "As in ci plan, for the plan of that pull request." },
  ],
  flags: { "detailed-exitcode": flag.bool(), "pull-request": flag.bool() },
  takes: ["branch", "policy", "policies"],
  runs: "plan",
  async run(request, flags) {
    const result = await reportDrift({ ...request, opensPullRequest: flags["pull-request"] });
    return { none: 0, drifted: flags["detailed-exitcode"] ? 2 : 0, failed: 1 }[result];
  },
});

async function writePage(file: string, page: string): Promise<readonly Diagnostic[]> {
  try {
    await replaceFile(path.resolve(file), page);
    return [];
  } catch (error) {
    const detail = `${file} cannot be written: ${fileProblem(error)}. Correct -html.`;
    return [{ severity: "error", summary: "Failed to write the HTML page", detail }];
  }
}
