import { expect, it } from "vitest";
import { memoryForge } from "../testdata/memory-forge.js";
import { OutdatedJob, planAndPublish } from "./plan-pull.js";

const head = "a".repeat(40);

/** The job has no checkout, so it can run no code. */
function jobFor(now) {
  const { forge, state } = memoryForge({ tip: () => now.headCommit ?? head, parents: () => [] });
  const pull = { number: 1, state: "open", author: "a", headCommit: head, baseBranch: "main", fromFork: true };
  state.pulls.push({ ...pull, ...now });
  const run = { report() {}, signal: new AbortController().signal };
  const job = { forge, run, pull: 1, context: "landform", defaultBranch: "main", key: { scope: "" }, say() {} };
  return { state, plan: () => planAndPublish(job, pull, { isRepeat: false }) };
}

it("fails a pull request from a fork without looking at its code", async () => {
  const { state, plan } = jobFor({});
  expect(await plan()).toBe(false);
  expect(state.comments).toMatchObject([{ body: expect.stringContaining("from a fork") }]);
  expect(state.statuses).toMatchObject([{ state: "failure" }]);
});

it.each([{ state: "merged" }, { headCommit: "b".repeat(40) }])(
  "leaves the comment alone if the pull request has become %j",
  async (now) => {
    const { state, plan } = jobFor(now);
    await expect(plan()).rejects.toThrow(OutdatedJob);
    expect(state.comments).toEqual([]);
  },
);
