import { expect, it } from "vitest";
import { commitId, findCiJob } from "./ci-job.js";

const commit = "c".repeat(40);
const actions = {
  GITHUB_ACTIONS: "true",
  GITHUB_SERVER_URL: "https://forge.test/",
  GITHUB_REPOSITORY: "team/infra",
  GITHUB_RUN_ID: "900",
  GITHUB_RUN_NUMBER: "7",
  GITHUB_ACTOR: "ana",
  GITHUB_SHA: commit,
};
const repeated = { GITHUB_RUN_ATTEMPT: "2", GITHUB_ACTOR: "ben", GITHUB_TRIGGERING_ACTOR: "ana" };
const azure = {
  SYSTEM_COLLECTIONURI: "https://ci.test/team/",
  SYSTEM_TEAMPROJECTID: "p1",
  BUILD_BUILDID: "9",
  BUILD_REQUESTEDFOR: "ana",
  BUILD_SOURCEVERSION: commit,
};
const azureBuild = "https://ci.test/team/p1/_build/results?buildId=9";
const page = "https://ci.test/job/9";
const uuid = "e44f9784-e20e-4b93-a21d-f41fd5869db9";

it.each([
  ["GitHub", actions, "https://forge.test/team/infra/actions/runs/900"],
  ["Gitea", { ...actions, GITEA_ACTIONS: "true" }, "https://forge.test/team/infra/actions/runs/7?by_index=1"],
  [
    "GitHub's first attempt",
    { ...actions, GITHUB_RUN_ATTEMPT: "1" },
    "https://forge.test/team/infra/actions/runs/900/attempts/1",
  ],
  [
    "GitHub that somebody else repeats",
    { ...actions, ...repeated },
    "https://forge.test/team/infra/actions/runs/900/attempts/2",
  ],
  [
    "Gitea that somebody else repeats",
    { ...actions, ...repeated, GITEA_ACTIONS: "true" },
    "https://forge.test/team/infra/actions/runs/7?by_index=1",
  ],
  [
    "Atlantis",
    { ATLANTIS_TERRAFORM_VERSION: "1.11.4", PULL_URL: page, USER_NAME: "ana", PULL_AUTHOR: "ben", HEAD_COMMIT: commit },
    page,
  ],
  ["GitLab", { GITLAB_CI: "true", CI_JOB_URL: page, GITLAB_USER_LOGIN: "ana", CI_COMMIT_SHA: commit }, page],
  [
    "Jenkins",
    { JENKINS_URL: "https://ci.test", BUILD_URL: `${page}/`, BUILD_USER_ID: "ana", GIT_COMMIT: commit },
    page,
  ],
  ["CircleCI", { CIRCLECI: "true", CIRCLE_BUILD_URL: page, CIRCLE_USERNAME: "ana", CIRCLE_SHA1: commit }, page],
  [
    "Buildkite",
    { BUILDKITE: "true", BUILDKITE_BUILD_URL: page, BUILDKITE_BUILD_CREATOR: "ana", BUILDKITE_COMMIT: commit },
    page,
  ],
  [
    "Buildkite that somebody else unblocks",
    {
      BUILDKITE: "true",
      BUILDKITE_BUILD_URL: page,
      BUILDKITE_JOB_ID: uuid,
      BUILDKITE_BUILD_CREATOR: "ben",
      BUILDKITE_UNBLOCKER: "ana",
      BUILDKITE_COMMIT: commit,
    },
    `${page}#${uuid}`,
  ],
  ["Azure Pipelines", azure, azureBuild],
  [
    "an automatic stage of Azure Pipelines",
    { ...azure, BUILD_STAGEREQUESTEDBY: "Microsoft.VisualStudio.Services.TFS" },
    azureBuild,
  ],
  [
    "a manual stage of Azure Pipelines",
    { ...azure, BUILD_REQUESTEDFOR: "ben", BUILD_STAGEREQUESTEDBY: "ana" },
    azureBuild,
  ],
  [
    "a classic release of Azure Pipelines",
    {
      ...azure,
      BUILD_REQUESTEDFOR: "ben",
      RELEASE_RELEASEID: "5",
      RELEASE_REQUESTEDFOR: "cy",
      RELEASE_DEPLOYMENT_REQUESTEDFOR: "ana",
    },
    "https://ci.test/team/p1/_release?_a=release-summary&releaseId=5",
  ],
])("finds a job of %s", (_, env, url) => {
  expect(findCiJob(env)).toEqual({ url, actor: "ana", commit });
});

it.each([
  ["https://bot:secret@ci.test/job/9?token=secret#secret", page],
  ["https://ci.test/a b\u001b[2J", "https://ci.test/a%20b%1B[2J"],
  ["bot:secret@ci.test/job/9", undefined],
  ["javascript:alert(1)", undefined],
  [`${page}/${"x".repeat(1000)}`, undefined],
])("keeps only the page of the URL %#", (given, url) => {
  expect(findCiJob({ GITLAB_CI: "true", CI_JOB_URL: given })?.url).toBe(url);
});

it("leaves out what is missing or invalid, and escapes the actor", () => {
  expect(findCiJob({ CI: "true", GITHUB_ACTOR: "ana" })).toBeUndefined();
  const env = { ...actions, GITHUB_RUN_ID: "", GITHUB_SHA: "0".repeat(40), GITHUB_ACTOR: "a\n\u001bb" };
  expect(findCiJob(env)).toEqual({ actor: "a\\n\\x1bb" });
});

it.each([
  [{ GITEA_ACTIONS: "true", GITLAB_USER_LOGIN: "other", GITHUB_ACTOR: " ana " }, { actor: "ana" }],
  [{ GITLAB_CI: "true", GITLAB_USER_LOGIN: "𠮷".repeat(300) }, { actor: "𠮷".repeat(255) }],
  [{ GITLAB_CI: "true", CI_JOB_URL: "http://ci.test/9//" }, { url: "http://ci.test/9" }],
  [{ GITLAB_CI: "true", CI_JOB_URL: "not a URL" }, {}],
  [{ GITLAB_CI: "true", CI_JOB_URL: page.padEnd(1000, "9") }, { url: page.padEnd(1000, "9") }],
  [
    { GITHUB_ACTIONS: "true", GITHUB_ACTOR: "ana", GITHUB_TRIGGERING_ACTOR: "", GITHUB_RUN_ATTEMPT: "2" },
    { actor: "ana" },
  ],
  [{ BUILDKITE: "true", BUILDKITE_BUILD_URL: page, BUILDKITE_JOB_ID: "a b", BUILDKITE_COMMIT: "HEAD" }, { url: page }],
  [{ ATLANTIS_TERRAFORM_VERSION: "1.11.4" }, {}],
  [{ PULL_URL: page, USER_NAME: "ana" }, undefined],
  [{ SYSTEM_COLLECTIONURI: page, BUILD_BUILDID: "90" }, {}],
  [
    { SYSTEM_COLLECTIONURI: page, SYSTEM_TEAMPROJECTID: "p", BUILD_BUILDID: "90" },
    { url: `${page}/p/_build/results?buildId=90` },
  ],
  [{ SYSTEM_COLLECTIONURI: page, SYSTEM_TEAMPROJECTID: "p", BUILD_BUILDID: "9&token=7" }, {}],
])("reads the variables of case %#", (env, want) => {
  expect(findCiJob(env)).toEqual(want);
});

it.each([
  ["1".padStart(40, "0"), true],
  ["c".repeat(64), true],
  ["c".repeat(39), false],
  [`${commit} `, false],
  [` ${commit}`, false],
  [[commit], false],
])("%j is a commit ID: %s", (value, isValid) => {
  expect(commitId(value)).toBe(isValid ? value : undefined);
});
