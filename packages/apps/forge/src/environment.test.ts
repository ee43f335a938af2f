import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it, onTestFinished } from "vitest";
import { forgeFromEnvironment } from "./environment.js";

const [head, merge] = ["a", "b"].map((digit) => digit.repeat(40));

const actions = {
  GITHUB_ACTIONS: "true",
  GITHUB_SERVER_URL: "https://git.example.test",
  GITHUB_REPOSITORY: "team/infra",
  GITHUB_TOKEN: "job",
  GITHUB_SHA: merge,
  GITHUB_RUN_ID: "900",
  GITHUB_RUN_NUMBER: "9",
};
const gitlab = {
  GITLAB_CI: "true",
  CI_SERVER_URL: "https://example.test/gitlab",
  CI_PROJECT_PATH: "a/b/infra",
  CI_JOB_TOKEN: "job",
  CI_COMMIT_SHA: merge,
  CI_JOB_URL: "https://example.test/gitlab/a/b/infra/-/jobs/9",
};
const pullEvent = { pull_request: { number: 7, head: { sha: head } } };
const own = { LANDFORM_FORGE_TOKEN: "own\n" };
const onGitHub = { kind: "github", url: "https://git.example.test", repository: "team/infra", token: "job" };
const onGitLab = { kind: "gitlab", url: "https://example.test/gitlab", repository: "a/b/infra", token: "own" };
const runUrl = "https://git.example.test/team/infra/actions/runs/900";

function find({ env, flags = {}, event = {} }) {
  const diags = new DiagnosticList();
  const directory = mkdtempSync(path.join(tmpdir(), "landform-event-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = path.join(directory, "event.json");
  writeFileSync(file, JSON.stringify(event));
  return forgeFromEnvironment({ GITHUB_EVENT_PATH: file, ...env }, flags, diags) ?? diags.items[0]?.detail;
}

describe("forgeFromEnvironment", () => {
  it.each([
    {
      name: "a pull request on GitHub",
      env: actions,
      event: pullEvent,
      want: { settings: onGitHub, pull: 7, commit: head, runUrl },
    },
    {
      name: "GitHub's merge queue",
      env: actions,
      event: { merge_group: { head_sha: merge, head_ref: `refs/heads/gh-readonly-queue/pr-1-a/pr-7-${head}` } },
      want: { settings: onGitHub, pull: 7, commit: merge, queuedCommit: merge, runUrl },
    },
    {
      name: "a push on GitHub",
      env: { ...actions, ...own, GITHUB_EVENT_NAME: "push" },
      event: {},
      want: { settings: { ...onGitHub, token: "own" }, commit: merge, runUrl },
    },
    {
      name: "the first push of a branch on Gitea",
      env: { ...actions, GITEA_ACTIONS: "true", GITHUB_EVENT_NAME: "push" },
      event: {},
      want: { settings: { ...onGitHub, kind: "gitea" }, commit: merge, runUrl: runUrl.replace("900", "9?by_index=1") },
    },
    {
      name: "a run that somebody else repeats",
      env: { ...actions, GITHUB_RUN_ATTEMPT: "2", GITHUB_ACTOR: "ana", GITHUB_TRIGGERING_ACTOR: "ben" },
      event: {},
      want: { settings: onGitHub, commit: merge, runUrl: `${runUrl}/attempts/2`, startedBy: "ana" },
    },
    {
      name: "another pull request than the job's",
      env: actions,
      event: pullEvent,
      flags: { pull: "8" },
      want: { settings: onGitHub, pull: 8, runUrl },
    },
    {
      name: "a merged-result pipeline on GitLab",
      env: { ...gitlab, ...own, CI_MERGE_REQUEST_IID: "7", CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: head },
      want: { settings: onGitLab, pull: 7, commit: head, runUrl: gitlab.CI_JOB_URL },
    },
    {
      name: "a push on GitLab with only the job's token",
      env: gitlab,
      want: {
        settings: { ...onGitLab, token: "job", isGitLabJobToken: true },
        commit: merge,
        runUrl: gitlab.CI_JOB_URL,
      },
    },
    {
      name: "flags alone",
      env: own,
      flags: { forge: "github", url: "", repository: "team/infra", pull: "3" },
      want: { settings: { ...onGitHub, url: "https://github.com", token: "own" }, pull: 3 },
    },
  ])("reads $name", (row) => {
    expect(find(row)).toEqual(row.want);
  });

  it.each([
    { env: own, want: "Name the repository with -forge" },
    { env: own, flags: { forge: "bitbucket" }, want: '"bitbucket" is not supported' },
    { env: own, flags: { forge: "gitea" }, want: "Set -url" },
    { env: own, flags: { forge: "gitlab" }, want: "Set -repository" },
    { env: actions, flags: { url: "https://other.example.test" }, want: "Set LANDFORM_FORGE_TOKEN" },
    { env: actions, flags: { forge: "gitlab", repository: "a/b" }, want: "Set LANDFORM_FORGE_TOKEN" },
    { env: actions, flags: { pull: "#7" }, want: 'not "#7"' },
    { env: actions, flags: { repository: "a/b/c" }, want: "OWNER/NAME" },
    { env: gitlab, flags: { repository: "a/../b" }, want: "GROUP/SUBGROUP/NAME" },
    { env: { ...actions, ...own }, flags: { url: "git.example.test" }, want: 'must start with "https://"' },
    { env: { ...actions, ...own }, flags: { url: "https://a:b@example.test" }, want: "must not have a user name" },
    { env: { ...actions, LANDFORM_FORGE_TOKEN: "a\nb" }, want: "has a space" },
    { env: { ...actions, GITHUB_EVENT_PATH: "missing.json" }, want: "Cannot read the event" },
  ])("refuses with: $want", (row) => {
    expect(find(row)).toContain(row.want);
  });
});
