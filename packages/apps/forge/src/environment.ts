import { readFileSync } from "node:fs";
import { type DiagnosticSink, isRecord, messageOf, quoted } from "@landform/diagnostics";
import { commitId, findCiJob, type ProcessEnvironment } from "@landform/system";
import { type ForgeKind, type ForgeSettings, forgeKinds } from "./forge.js";
import { pullOfQueueBranch } from "./queue-branch.js";
import { settingsProblem } from "./settings.js";

/** The values of `-forge`, `-url`, `-repository` and `-pull`. A non-empty flag overrides the CI system's variables. */
export interface ForgeFlags {
  readonly forge?: string | undefined;
  readonly url?: string | undefined;
  readonly repository?: string | undefined;
  readonly pull?: string | undefined;
}

export interface ForgeContext {
  readonly settings: ForgeSettings;
  readonly pull?: number | undefined;
  /**
   * The pull request's head commit, even if the job checked out a trial merge. Without a pull request, the job's
   * commit.
   */
  readonly commit?: string | undefined;
  /** The trial merge that GitHub's merge queue created for the pull request. */
  readonly queuedCommit?: string | undefined;
  /** The URL of the CI job's page. */
  readonly runUrl?: string | undefined;
  /** The account that chose the CI job's inputs. Whoever repeats a run of GitHub or Gitea Actions chooses none. */
  readonly startedBy?: string | undefined;
}

/** The description of a CI job, read from the CI system's variables. */
interface Job extends Omit<ForgeContext, "settings" | "runUrl"> {
  readonly kind: ForgeKind;
  readonly url: string | undefined;
  readonly repository: string | undefined;
  readonly token: string | undefined;
}

/** Find the forge from flags and the variables of GitHub Actions, Gitea Actions or GitLab CI. Undefined after an error. */
export function forgeFromEnvironment(
  env: ProcessEnvironment,
  flags: ForgeFlags,
  diags: DiagnosticSink,
): ForgeContext | undefined {
  const found = resolveForgeContext(env, flags);
  if (typeof found !== "string") return found;
  diags.add({ severity: "error", summary: "Invalid forge settings", detail: found });
  return undefined;
}

const publicAddresses: Partial<Record<ForgeKind, string>> = {
  github: "https://github.com",
  gitlab: "https://gitlab.com",
};

function resolveForgeContext(env: ProcessEnvironment, flags: ForgeFlags): ForgeContext | string {
  const ambient = env.GITLAB_CI === "true" ? readGitLabJob(env) : readActionsJob(env);
  if (typeof ambient === "string") return ambient;
  const name = flags.forge || ambient?.kind;
  if (name === undefined)
    return "This is no job of GitHub Actions, Gitea Actions or GitLab CI. Name the repository with -forge, -url and -repository.";
  const kind = forgeKinds.find((known) => known === name);
  if (kind === undefined) return `The forge ${quoted(name)} is not supported. Set -forge to github, gitlab or gitea.`;

  const sameKind = ambient?.kind === kind ? ambient : undefined;
  const url = withoutTrailingSlash(flags.url || sameKind?.url || publicAddresses[kind]);
  if (url === undefined) return "Set -url to the address of the forge, such as https://gitea.example.com.";
  // Use the job's token only on its own host, and its pull request number only in its own repository.
  const sameHost = withoutTrailingSlash(sameKind?.url) === url ? sameKind : undefined;
  const repository = flags.repository || sameKind?.repository;
  if (!repository) return "Set -repository to OWNER/NAME.";
  const job = sameKind?.repository === repository ? sameKind : undefined;

  const ownToken = env.LANDFORM_FORGE_TOKEN?.trim();
  const token = ownToken || sameHost?.token;
  if (!token) return "Set LANDFORM_FORGE_TOKEN to a token that may comment on pull requests and set commit statuses.";
  const settings = { kind, url, repository, token, ...(kind === "gitlab" && !ownToken && { isGitLabJobToken: true }) };

  const pull = flags.pull ? pullNumber(flags.pull) : job?.pull;
  if (flags.pull && pull === undefined) return `-pull takes the number of a pull request, not ${quoted(flags.pull)}.`;
  const event = pull === job?.pull ? job : undefined;
  return (
    settingsProblem(settings) ?? {
      settings,
      pull,
      commit: event?.commit,
      queuedCommit: event?.queuedCommit,
      runUrl: ambient && findCiJob(env)?.url,
      startedBy: sameHost?.startedBy || undefined,
    }
  );
}

function readGitLabJob(env: ProcessEnvironment): Job {
  const pull = pullNumber(env.CI_MERGE_REQUEST_IID);
  return {
    kind: "gitlab",
    url: env.CI_SERVER_URL,
    // The pipeline of a fork runs in the fork, but its merge request belongs to the target project.
    repository: env.CI_MERGE_REQUEST_PROJECT_PATH || env.CI_PROJECT_PATH,
    token: env.CI_JOB_TOKEN,
    startedBy: env.GITLAB_USER_LOGIN,
    pull,
    // In merged-result pipelines and merge trains CI_COMMIT_SHA is a trial merge, so prefer the source branch's commit.
    commit: commitId(env.CI_MERGE_REQUEST_SOURCE_BRANCH_SHA) ?? commitId(env.CI_COMMIT_SHA),
  };
}

/**
 * Describe a job of GitHub Actions, or of Gitea Actions, which sets the same variables. A string is an error message.
 */
function readActionsJob(env: ProcessEnvironment): Job | string | undefined {
  const isGitea = env.GITEA_ACTIONS === "true";
  if (!isGitea && env.GITHUB_ACTIONS !== "true") return undefined;
  const event = readEvent(env.GITHUB_EVENT_PATH);
  if (typeof event === "string") return event;
  const request = isRecord(event.pull_request) ? event.pull_request : undefined;
  const queue = isRecord(event.merge_group) ? event.merge_group : undefined;
  return {
    kind: isGitea ? "gitea" : "github",
    url: env.GITHUB_SERVER_URL,
    repository: env.GITHUB_REPOSITORY,
    token: (isGitea && env.GITEA_TOKEN) || env.GITHUB_TOKEN,
    // With GITHUB_TRIGGERING_ACTOR, an author's own -approve would count for anybody who repeats the failed run.
    startedBy: env.GITHUB_ACTOR,
    pull: pullNumber(request?.number ?? pullOfQueueBranch(String(queue?.head_ref))),
    queuedCommit: commitId(queue?.head_sha),
    commit: commitId(isRecord(request?.head) ? request.head.sha : env.GITHUB_SHA),
  };
}

function readEvent(file: string | undefined): Readonly<Record<string, unknown>> | string {
  if (!file) return {};
  try {
    const event: unknown = JSON.parse(readFileSync(file, "utf8"));
    return isRecord(event) ? event : {};
  } catch (error) {
    return `Cannot read the event that GITHUB_EVENT_PATH names: ${messageOf(error)}. In a container, mount that file.`;
  }
}

function pullNumber(value: unknown): number | undefined {
  const text = typeof value === "number" ? String(value) : value;
  return typeof text === "string" && /^[1-9]\d{0,14}$/.test(text) ? Number(text) : undefined;
}

function withoutTrailingSlash(url: string | undefined): string | undefined {
  return url?.replace(/\/+$/, "") || undefined;
}
