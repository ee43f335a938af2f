import { plain } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { approvalPrompt } from "./approval.js";

/** Ask about a plan. `answer` is undefined if there is none, and `owner` is the sentence about the state's environment. */
async function prompt({ answer, plan, workspace = "default", owner, signal = new AbortController().signal }) {
  let output = "";
  const context = {
    dialect: dialects.tofu,
    env: { TF_WORKSPACE: workspace },
    forProjects: {},
    terminal: { style: plain, out: (text) => (output += text), readLine: async () => answer },
    loadMultiRootChecks: async () => ({ ownerOfState: async () => owner && { text: owner } }),
  };
  const project = { workspace, directory: temporaryDirectory({ "landform.roots.hcl": "" }, onTestFinished) };
  const verdict = await approvalPrompt(context, signal)({ project, plan: { mode: "normal", metadata: {}, ...plan } });
  return { verdict, lines: output.trim().split(/\n */) };
}

it("approves for the answer yes, after a question that says so", async () => {
  expect(await prompt({ answer: "yes" })).toEqual({
    verdict: true,
    lines: [
      "Do you want to perform these actions?",
      "OpenTofu will perform the actions described above.",
      "Only 'yes' will be accepted to approve.",
    ],
  });
});

it.each([
  { answer: "no", mode: "normal", want: "Apply cancelled." },
  { answer: "", mode: "normal", want: "Apply cancelled." },
  { answer: "y", mode: "normal", want: "Apply cancelled." },
  { answer: "YES", mode: "refresh-only", want: "Apply cancelled." },
  { answer: "yes, but not yet", mode: "destroy", want: "Destroy cancelled." },
])("declines a $mode plan for the answer $answer", async ({ answer, mode, want }) => {
  const { verdict, lines } = await prompt({ answer, plan: { mode } });
  expect([verdict, lines.at(-1)]).toEqual([false, want]);
});

it.each([
  { reason: "EOF", signal: undefined, detail: expect.stringContaining("pass -auto-approve") },
  { reason: "interrupted", signal: AbortSignal.abort(), detail: "" },
])("fails without an answer: $reason", async ({ reason, signal, detail }) => {
  const { verdict } = await prompt({ signal });
  expect(verdict).toEqual([{ severity: "error", summary: `error asking for approval: ${reason}`, detail }]);
});

it.each([
  { plan: { mode: "normal" }, want: 'Do you want to perform these actions in workspace "prod"?' },
  { plan: { mode: "destroy" }, want: 'Do you really want to destroy all resources in workspace "prod"?' },
  {
    plan: { mode: "refresh-only" },
    want: 'Would you like to update the OpenTofu state in workspace "prod" to reflect these detected changes?',
  },
  { plan: { mode: "refresh-only", invoke: ["action.a.b"] }, want: "Would you like to invoke the specified actions?" },
])("asks: $want", async ({ plan, want }) => {
  expect((await prompt({ answer: "yes", plan, workspace: "prod" })).lines[0]).toBe(want);
});

it("says whose state it is, and that more rounds follow", async () => {
  const owner = "This state belongs to the environment app@prod.";
  const { lines } = await prompt({ answer: "yes", owner, plan: { metadata: { isRound: true } } });
  expect(lines.slice(1, 3)).toEqual([
    owner,
    "The deferred changes will be planned afterwards, and you will be asked again.",
  ]);
});

it("names the objects that an approval may create a second time", async () => {
  const { lines } = await prompt({ answer: "yes", plan: { metadata: { repeatedCreates: ["a.b", "a.c[0]"] } } });
  expect(lines.slice(1, 5)).toEqual([
    "These objects may already exist, because an interrupted apply was creating them:",
    "- a.b",
    "- a.c[0]",
    "If you approve, any that does exist is created a second time.",
  ]);
});
