import * as z from "zod/mini";
import type { ForgeOptions, ForgeSettings, PullRequest } from "../forge.js";
import { ForgeError } from "../forge-error.js";
import { decode, isForbidden, isSameBody, listSchema, unlessMissing } from "./answers.js";
import { Connection, jsonOf } from "./connection.js";
import type { ForgeClient } from "./forge-client.js";
import { decodeCommit, decodePull, decodeStatuses } from "./gitea-answers.js";
import { decodeComment, decodeIssue, userSchema } from "./issue-answers.js";

export function createGiteaClient({ url, repository, token }: ForgeSettings, options: ForgeOptions): ForgeClient {
  const apiUrl = `${url}/api/v1`;
  const authentication = { authorization: `token ${token}` };
  const connection = new Connection({ apiUrl, token, authentication, rightsAdvice }, options);
  const api = new GiteaApi(connection, `${apiUrl}/repos/${repository}`);
  return {
    kind: "gitea",
    // Gitea has no limit of its own, but older MySQL databases keep no more.
    commentLimit: 65_535,
    connection,

    account: async () =>
      decode(userSchema, jsonOf(await connection.send({ method: "GET", url: `${apiUrl}/user` }))).login,
    mayWrite: (account) => mayWrite(api, account),

    pullRequest: async (number) => withMergedHead(api, decodePull(await api.get(`/pulls/${number}`))),
    openPullRequests: async () => (await api.list("/pulls?state=open&sort=oldest")).map(decodePull),
    async mergedPullRequests(commit) {
      const json = await unlessMissing(api.get(`/commits/${segment(commit)}/pull`));
      return json === undefined ? [] : [await withMergedHead(api, decodePull(json))];
    },

    async changedFiles(from, to) {
      const comparison = decode(comparisonSchema, await api.get(`/compare/${segment(from)}...${segment(to)}`));
      const commits = comparison.commits ?? [];
      if (commits.length < comparison.total_commits) return undefined;
      return [...new Set(commits.flatMap(({ files }) => (files ?? []).map(({ filename }) => filename)))];
    },
    branchHead: async (branch) => decode(branchSchema, await api.get(`/branches/${segment(branch)}`)).commit.id,
    defaultBranch: async () => decode(z.object({ default_branch: z.string() }), await api.get("")).default_branch,
    commit: async (id) =>
      decodeCommit(await api.get(`/git/commits/${segment(id)}?stat=false&files=false&verification=false`)),
    archive: (commit) => api.download(`/archive/${segment(commit)}.tar.gz`),

    // This list has no pages.
    comments: async (pull) => decode(listSchema, await api.get(`/issues/${pull}/comments`)).map(decodeComment),
    createComment: async (pull, body) => decodeComment(await api.send("POST", `/issues/${pull}/comments`, { body })),
    updateComment: async (_, id, body) => decodeComment(await api.send("PATCH", `/issues/comments/${id}`, { body })),
    async deleteComment(_, id) {
      await api.send("DELETE", `/issues/comments/${id}`);
    },
    // The API names no editor, and its times are whole seconds, so equal times do not prove that there was no edit.
    async editedByOthers(_, comment) {
      const current = await unlessMissing(api.get(`/issues/comments/${comment.id}`));
      return current !== undefined && isSameBody(decodeComment(current).body, comment.body) ? undefined : true;
    },

    async setStatus(commit, { url: target_url, ...status }) {
      await api.send("POST", `/statuses/${segment(commit)}`, { ...status, target_url }, true);
    },
    statuses: async (commit) =>
      decodeStatuses(await api.list(`/commits/${segment(commit)}/statuses?sort=highestindex`)),

    // The filter by author does not know the account of Gitea Actions.
    openIssues: async () => (await api.list("/issues?state=open&type=issues")).map(decodeIssue),
    createIssue: async (title, body) => decodeIssue(await api.send("POST", "/issues", { title, body })),
    async updateIssue(number, { body, open }) {
      const state = open === undefined ? undefined : open ? "open" : "closed";
      return decodeIssue(await api.send("PATCH", `/issues/${number}`, { body, state }));
    },

    webhooks: async () =>
      decode(z.array(webhookSchema), await api.list("/hooks?")).map(({ id, config }) => ({ id, url: config.url })),
    async createWebhook(url, secret) {
      const config = { url, secret, content_type: "json" };
      const webhook = {
        type: "gitea",
        active: true,
        events: ["push", "pull_request_only", "pull_request_sync"],
        config,
      };
      return { id: decode(webhookSchema, await api.send("POST", "/hooks", webhook)).id, url };
    },
    updateWebhook: undefined,
    deleteWebhook: (id) => api.send("DELETE", `/hooks/${id}`),
  };
}

const rightsAdvice =
  "The token needs the scopes write:repository, write:issue and read:user, and its account needs write access to the repository. For webhooks it must be an administrator of the repository.";

const segment = encodeURIComponent;

const branchSchema = z.object({ commit: z.object({ id: z.string() }) });
const webhookSchema = z.object({ id: z.number(), config: z.object({ url: z.string() }) });
const comparisonSchema = z.object({
  total_commits: z.number(),
  commits: z.nullable(z.array(z.object({ files: z.nullable(z.array(z.object({ filename: z.string() }))) }))),
});

/** Requests below one repository's address. */
class GiteaApi {
  readonly #connection: Connection;
  readonly #url: string;

  constructor(connection: Connection, url: string) {
    this.#connection = connection;
    this.#url = url;
  }

  get(path: string): Promise<unknown> {
    return this.send("GET", path);
  }

  async send(method: string, path: string, json?: object, isRepeatable = method !== "POST"): Promise<unknown> {
    const body = json && JSON.stringify(json);
    return jsonOf(await this.#connection.send({ method, url: `${this.#url}${path}`, body, isRepeatable }));
  }

  async download(path: string): Promise<Uint8Array> {
    return (await this.#connection.send({ method: "GET", url: `${this.#url}${path}`, isDownload: true })).body;
  }

  /** Counts items, because an installation may have shorter pages than we ask for, and not every list has links. */
  async list(pathAndQuery: string): Promise<unknown[]> {
    const items: unknown[] = [];
    for (let page = 1; ; page++) {
      const url = `${this.#url}${pathAndQuery}&limit=50&page=${page}`;
      const answer = await this.#connection.send({ method: "GET", url });
      const found = decode(z.nullable(listSchema), jsonOf(answer)) ?? [];
      items.push(...found);
      if (found.length === 0 || items.length >= Number(answer.headers.get("x-total-count"))) return items;
    }
  }
}

/** Gitea reports the present tip of the head branch, which may have moved on since the merge. */
async function withMergedHead(api: GiteaApi, pull: PullRequest): Promise<PullRequest> {
  if (pull.state !== "merged") return pull;
  const reference = z.object({ object: z.object({ sha: z.string() }) });
  const [head] = decode(z.tuple([reference]), await api.get(`/git/refs/pull/${pull.number}/head`));
  return { ...pull, headCommit: head.object.sha };
}

const writingLevels = ["write", "admin", "owner"];

async function mayWrite(api: GiteaApi, account: string): Promise<boolean> {
  try {
    const json = await unlessMissing(api.get(`/collaborators/${segment(account)}/permission`));
    if (json === undefined) return false;
    return writingLevels.includes(decode(z.object({ permission: z.string() }), json).permission);
  } catch (error) {
    if (!isForbidden(error)) throw error;
    return mayWriteAsAssignee(api, account);
  }
}

/** Only administrators may read permissions. The possible assignees are the writers, and members of some other teams. */
async function mayWriteAsAssignee(api: GiteaApi, account: string): Promise<boolean> {
  const assignees = decode(z.array(userSchema), await api.get("/assignees"));
  if (!assignees.some(({ login }) => login === account)) return false;
  const teams = await api.get("/teams").catch((error: unknown) => {
    // The repository of a user has no teams.
    if (error instanceof ForgeError && error.status === 405) return [];
    throw error;
  });
  const teamSchema = z.object({ permission: z.string(), units_map: z.nullish(z.record(z.string(), z.string())) });
  const allWrite = decode(z.array(teamSchema), teams).every(({ permission, units_map: units }) =>
    writingLevels.includes(["admin", "owner"].includes(permission) ? permission : (units?.["repo.code"] ?? "")),
  );
  if (allWrite) return true;
  throw new ForgeError(
    "forbidden",
    "The repository has teams that may not push, and Gitea shows only to its administrators who may. Use the token of an administrator of the repository.",
    403,
  );
}
