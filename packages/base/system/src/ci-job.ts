import { escapeLine } from "@landform/diagnostics";
import type { ProcessEnvironment } from "./environment.js";

/** The job of a CI system that runs this process. */
export interface CiJob {
  /** The job's page. It holds no credential. */
  readonly url?: string | undefined;
  /** The account that started the job, without control characters. */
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

function readJob(env: ProcessEnvironment): CiJob | undefined {
  if (env.GITLAB_CI === "true")
    return { url: pageUrl(env.CI_JOB_URL), actor: env.GITLAB_USER_LOGIN, commit: env.CI_COMMIT_SHA };
  if (env.GITHUB_ACTIONS === "true" || env.GITEA_ACTIONS === "true") {
    // Gitea's job URLs use the run number, and GitHub's use the run ID.
    const run = env.GITEA_ACTIONS === "true" ? env.GITHUB_RUN_NUMBER : env.GITHUB_RUN_ID;
    const url = pageUrl(env.GITHUB_SERVER_URL, env.GITHUB_REPOSITORY, "actions/runs", run);
    return { url, actor: env.GITHUB_ACTOR, commit: env.GITHUB_SHA };
  }
  if (env.SYSTEM_COLLECTIONURI) {
    const page = pageUrl(env.SYSTEM_COLLECTIONURI, env.SYSTEM_TEAMPROJECTID, "_build/results");
    const url = page && /^\d+$/.test(env.BUILD_BUILDID ?? "") ? `${page}?buildId=${env.BUILD_BUILDID}` : undefined;
    return { url, actor: env.BUILD_REQUESTEDFOR, commit: env.BUILD_SOURCEVERSION };
  }
  if (env.BUILDKITE === "true")
    return { url: pageUrl(env.BUILDKITE_BUILD_URL), actor: env.BUILDKITE_BUILD_CREATOR, commit: env.BUILDKITE_COMMIT };
  if (env.CIRCLECI === "true")
    return { url: pageUrl(env.CIRCLE_BUILD_URL), actor: env.CIRCLE_USERNAME, commit: env.CIRCLE_SHA1 };
  if (env.JENKINS_URL) return { url: pageUrl(env.BUILD_URL), actor: env.BUILD_USER_ID, commit: env.GIT_COMMIT };
  return undefined;
}

/** Join the parts, if all are set. The user, the password, the query and the fragment may be secret, and are left out. */
function pageUrl(...parts: readonly (string | undefined)[]): string | undefined {
  if (!parts.every(Boolean)) return undefined;
  const url = URL.parse(parts.map((part) => part?.replace(/\/+$/, "")).join("/"));
  if (url?.protocol !== "https:" && url?.protocol !== "http:") return undefined;
  const page = url.origin + url.pathname;
  return page.length <= longestUrl ? page : undefined;
}
