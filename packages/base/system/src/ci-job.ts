import { escapeLine } from "@landform/diagnostics";
import type { ProcessEnvironment } from "./environment.js";

/** The job of a CI system that runs this process. */
export interface CiJob {
  /** The job's page. It holds no credential. */
  readonly url?: string | undefined;
  /** The account that started this attempt of the job, without control characters. */
  readonly actor?: string | undefined;
  /** The commit that the job was started for. */
  readonly commit?: string | undefined;
}

/** Undefined outside the known CI systems. */
export function findCiJob(env: ProcessEnvironment): CiJob | undefined {
  const job = readJob(env);
  if (job === undefined) return undefined;
  const actor = escapeLine([...(job.actor ?? "").trim()].slice(0, longestActor).join(""));
  return { url: job.url, actor: actor || undefined, commit: commitId(job.commit) };
}

/** Validate a commit ID. CI systems use an ID of all zeros to mean "no commit". */
export function commitId(value: unknown): string | undefined {
  return typeof value === "string" && /^(?!0+$)[\da-f]{40,64}$/.test(value) ? value : undefined;
}

// A backend limits the size of a lock, and a job's description must never keep a run from locking.
const longestActor = 255;
const longestUrl = 1000;

const azureServiceAccount = "Microsoft.VisualStudio.Services.TFS";

function readJob(env: ProcessEnvironment): CiJob | undefined {
  if (env.GITLAB_CI === "true")
    return { url: pageUrl(env.CI_JOB_URL), actor: env.GITLAB_USER_LOGIN, commit: env.CI_COMMIT_SHA };
  if (env.GITHUB_ACTIONS === "true" || env.GITEA_ACTIONS === "true") {
    // When somebody repeats a run, GITHUB_ACTOR still names the account that started its first attempt.
    const actor = env.GITHUB_TRIGGERING_ACTOR || env.GITHUB_ACTOR;
    return { url: actionsRunUrl(env), actor, commit: env.GITHUB_SHA };
  }
  if (env.SYSTEM_COLLECTIONURI) return readAzureJob(env);
  if (env.BUILDKITE === "true") {
    const build = pageUrl(env.BUILDKITE_BUILD_URL);
    const url = withId(build, "#", env.BUILDKITE_JOB_ID) ?? build;
    return { url, actor: env.BUILDKITE_UNBLOCKER || env.BUILDKITE_BUILD_CREATOR, commit: env.BUILDKITE_COMMIT };
  }
  if (env.CIRCLECI === "true")
    return { url: pageUrl(env.CIRCLE_BUILD_URL), actor: env.CIRCLE_USERNAME, commit: env.CIRCLE_SHA1 };
  if (env.JENKINS_URL) return { url: pageUrl(env.BUILD_URL), actor: env.BUILD_USER_ID, commit: env.GIT_COMMIT };
  // Atlantis gives a command no address of its log. It sets these three only in a workflow's `run` and `env` steps.
  if (env.ATLANTIS_TERRAFORM_VERSION)
    return { url: pageUrl(env.PULL_URL), actor: env.USER_NAME, commit: env.HEAD_COMMIT };
  return undefined;
}

function actionsRunUrl(env: ProcessEnvironment): string | undefined {
  const runs = [env.GITHUB_SERVER_URL, env.GITHUB_REPOSITORY, "actions/runs"];
  if (env.GITEA_ACTIONS === "true") {
    // Gitea 1.25 takes a run's number. Later releases first take it for an ID, unless the query has `by_index`.
    const run = pageUrl(...runs, env.GITHUB_RUN_NUMBER);
    return run && `${run}?by_index=1`;
  }
  // Without an attempt, the page shows the latest one. So the first attempt needs its number too.
  const run = pageUrl(...runs, env.GITHUB_RUN_ID);
  return withId(run, "/attempts/", env.GITHUB_RUN_ATTEMPT) ?? run;
}

function readAzureJob(env: ProcessEnvironment): CiJob {
  const project = [env.SYSTEM_COLLECTIONURI, env.SYSTEM_TEAMPROJECTID];
  const commit = env.BUILD_SOURCEVERSION;
  // In a classic release, the BUILD_ variables describe the finished build that made its artifact.
  if (env.RELEASE_RELEASEID) {
    const url = withId(pageUrl(...project, "_release"), "?_a=release-summary&releaseId=", env.RELEASE_RELEASEID);
    return { url, actor: env.RELEASE_DEPLOYMENT_REQUESTEDFOR || env.RELEASE_REQUESTEDFOR, commit };
  }
  const url = withId(pageUrl(...project, "_build/results"), "?buildId=", env.BUILD_BUILDID);
  const isManualStage = env.BUILD_STAGEREQUESTEDBY && env.BUILD_STAGEREQUESTEDBY !== azureServiceAccount;
  return { url, actor: isManualStage ? env.BUILD_STAGEREQUESTEDBY : env.BUILD_REQUESTEDFOR, commit };
}

/** Undefined unless there is a page, and `id` is a number or a UUID. */
function withId(page: string | undefined, prefix: string, id = ""): string | undefined {
  return page && /^[\da-f-]{1,36}$/.test(id) ? page + prefix + id : undefined;
}

/** Join the parts, if all are set. The user, the password, the query and the fragment may be secret, and are left out. */
function pageUrl(...parts: readonly (string | undefined)[]): string | undefined {
  if (!parts.every(Boolean)) return undefined;
  const url = URL.parse(parts.map((part) => part?.replace(/\/+$/, "")).join("/"));
  if (url?.protocol !== "https:" && url?.protocol !== "http:") return undefined;
  const page = url.origin + url.pathname;
  return page.length <= longestUrl ? page : undefined;
}
