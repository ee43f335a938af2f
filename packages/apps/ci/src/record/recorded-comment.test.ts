import type { PullRequest } from "@landform/forge";
import { describe, expect, it } from "vitest";
import type { CiJob } from "../job/ci-job.js";
import { reviewKey } from "../job/review-key.js";
import { memoryForge } from "../testdata/memory-forge.js";
import { readReview, renderComment, writeComment } from "./recorded-comment.js";

const pull = { number: 1, author: "person", headCommit: "a".repeat(40), baseBranch: "main" } as PullRequest;
const reviewed = [{ name: "a", isUnfinished: false, changes: [] }];
const key = "0123456789abcdef0123456789abcdef";
const newToken = { LANDFORM_FORGE_TOKEN: "new-token" };

describe("readReview", () => {
  it.each([
    { when: "nothing has changed", roots: ["a"] },
    { when: "the forge hides edits", knowsEditors: false, roots: ["a"] },
    { when: "somebody else saved it", editor: "stranger", problem: "somebody has edited" },
    {
      when: "its text was edited",
      edit: ["Nothing is", "All is"],
      knowsEditors: false,
      problem: "somebody has edited",
    },
    { when: "its version is unknown", edit: ["record 2", "record 3"], problem: "newer release" },
    { when: "another account wrote it", account: "other", problem: "no plan from this account" },
    { when: "the head is another", read: { headCommit: "b".repeat(40) }, problem: "another commit" },
    { when: "the base branch is another", read: { baseBranch: "next" }, problem: "another base branch" },
    { when: "it was copied", read: { number: 2 }, problem: "another pull request" },
    { when: "the repository is another", scope: "team/other landform", problem: "another pull request" },
    { when: "the token is new", later: newToken, roots: ["a"] },
    {
      when: "the token is new and the forge hides edits",
      later: newToken,
      knowsEditors: false,
      problem: "another key",
    },
    {
      when: "the token is new beside a key",
      env: { LANDFORM_REVIEW_KEY: key },
      later: newToken,
      roots: ["a"],
    },
    { when: "it lacks the key", later: { LANDFORM_REVIEW_KEY: key }, problem: "another key" },
    {
      when: "a bot's job lacked the key",
      later: { LANDFORM_REVIEW_KEY: key },
      read: { author: "a[bot]" },
      roots: ["a"],
    },
    {
      when: "another account signed it with the key",
      env: { LANDFORM_REVIEW_KEY: key },
      account: "other",
      roots: ["a"],
    },
    {
      when: "another account signed it with another key",
      env: { LANDFORM_REVIEW_KEY: key.toUpperCase() },
      later: { LANDFORM_REVIEW_KEY: key },
      account: "other",
      problem: "no plan from this account",
    },
  ])("counts $roots if $when", async (row) => {
    const { forge, state, editComment } = memoryForge({ tip: () => "", parents: () => [] });
    const jobWith = (more: object, scope = "team/infra landform") => {
      const env = { LANDFORM_FORGE_TOKEN: "old-token", ...row.env, ...more };
      return { forge, context: "landform", key: reviewKey(env, env.LANDFORM_FORGE_TOKEN, "bot", scope) } as CiJob;
    };
    const job = jobWith({});
    const read = { ...pull, ...row.read };
    const rendered = renderComment(job, pull, { commit: pull.headCommit, entries: [] }, { reviewed });
    const { id, body } = await writeComment(job, read, rendered);
    const [from = "", to = ""] = row.edit ?? [];
    editComment(id, body.replace(from, to), row.editor ?? "bot");
    Object.assign(state, { knowsEditors: row.knowsEditors ?? true, account: row.account ?? "bot" });
    const { record, problem } = await readReview(jobWith(row.later ?? {}, row.scope), read);
    expect(record?.reviewed?.map(({ name }) => name)).toEqual(row.roots);
    expect(problem).toEqual(row.problem && expect.stringContaining(row.problem));
  });
});
