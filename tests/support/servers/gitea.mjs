import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { removeDirectory, temporaryDirectory } from "../directories.mjs";
import { retry } from "../retry.mjs";
import { isOnPath, startProgram } from "./loopback.mjs";
import { freePort } from "./ports.mjs";

const run = promisify(execFile);

export const haveGitea = isOnPath("gitea");

/**
 * @typedef {Awaited<ReturnType<typeof startGitea>>} Gitea
 * @typedef {ReturnType<typeof repositoryAt>} GiteaRepository
 * @typedef {ReturnType<typeof userOf>} GiteaUser
 * @typedef {Record<string, string | null>} FileChanges Contents by path. Null deletes a file.
 * @typedef {"merge" | "squash" | "rebase" | "rebase-merge" | "fast-forward-only"} MergeStyle
 */

const password = "test-password-1";

/**
 * A real Gitea on loopback. Starting it is costly, so share one within a test file.
 * With `usesOAuth`, users get OAuth tokens. Gitea hashes a personal token anew for each request, which doubles its work.
 */
export async function startGitea({ subPath = "", pageSize = 50, verifiesWebhookHosts = true, usesOAuth = false } = {}) {
  const directory = temporaryDirectory();
  const port = await freePort();
  const url = `http://127.0.0.1:${port}${subPath}`;
  const configuration = path.join(directory, "app.ini");
  const hooks = path.join(directory, "hooks");
  writeHooks(hooks, configuration);
  writeFileSync(configuration, configurationText({ url, hooks, pageSize, verifiesWebhookHosts, usesOAuth }));
  const env = { GITEA_WORK_DIR: directory, HOME: directory, GOGC: "400" };
  const createToken = usesOAuth ? createOAuthToken : createPersonalToken;
  const command = (...argv) => run("gitea", ["-c", configuration, ...argv], { env: { ...process.env, ...env } });
  const isReady = async () => (await fetch(`${url}/api/healthz`)).ok;
  const stop = await startProgram(["gitea", "-c", configuration, "web"], isReady, env);
  const close = () => {
    stop();
    removeDirectory(directory);
  };
  let admin;
  try {
    const account = ["--username=root", `--password=${password}`, "--email=root@example.test"];
    await command("admin", "user", "create", "--admin", ...account, "--must-change-password=false");
    admin = userOf(url, "root", await createToken(url, "root", ["all"]));
  } catch (error) {
    close();
    throw error;
  }

  return {
    url,
    pid: stop.pid,
    admin,
    close,
    /** The token has `scopes`, such as `read:repository`. */
    async createUser(name, scopes = ["all"]) {
      const user = { username: name, email: `${name}@example.test`, password, must_change_password: false };
      await admin.api("POST", "/admin/users", user);
      return userOf(url, name, await createToken(url, name, scopes));
    },
    /** A private repository whose branch `main` has a README and `files`, unless it `isEmpty`. */
    async createRepository(owner, name, files = {}, { organization = "", isEmpty = false } = {}) {
      const route = organization === "" ? "/user/repos" : `/orgs/${organization}/repos`;
      const created = await owner.api("POST", route, {
        name,
        private: true,
        auto_init: !isEmpty,
        default_branch: "main",
      });
      const repository = repositoryAt(url, owner, created.full_name);
      if (Object.keys(files).length > 0) await repository.commit("main", files);
      return repository;
    },
  };
}

/**
 * Gitea's hooks for all repositories, without those that would start its large program in vain. `pre-receive` and
 * `update` only refuse pushes, which `protect` allows, and `post-receive` ignores Gitea's internal pushes.
 */
function writeHooks(directory, configuration) {
  mkdirSync(directory);
  for (const hook of ["post-receive", "proc-receive"]) {
    const script = `#!/bin/sh
[ "$GITEA_INTERNAL_PUSH" = true ] || GOGC=off exec gitea hook --config='${configuration}' ${hook}
`;
    writeFileSync(path.join(directory, hook), script, { mode: 0o755 });
  }
}

/** Everything is done as `owner`, unless `as` names another user. */
function repositoryAt(url, owner, fullName) {
  const route = `/repos/${fullName}`;
  const head = async (branch) =>
    (await owner.api("GET", `${route}/git/refs/heads/${branch}`)).find(({ ref }) => ref === `refs/heads/${branch}`)
      .object.sha;
  return {
    fullName,
    /** The prefix of its routes for `api`. */
    route,
    head,
    settings: ({ token } = owner) => ({ kind: "gitea", url, repository: fullName, token }),
    /** An address for `git`, with credentials. */
    cloneUrl: ({ name, token } = owner) => `${url.replace("//", `//${name}:${token}@`)}/${fullName}.git`,
    tag: (name, target) => owner.api("POST", `${route}/tags`, { tag_name: name, target }),
    addCollaborator: ({ name }, permission = "write") =>
      owner.api("PUT", `${route}/collaborators/${name}`, { permission }),
    /** Commit to `branch`, which `from` creates. Returns the commit. */
    async commit(branch, files, { from = "", message = "Change files", as = owner } = {}) {
      const tree = [];
      const listing = `${route}/git/trees/${await head(from || branch)}?recursive=true`;
      for (let page = 1, total = 1; tree.length < total; page++) {
        const answer = await as.api("GET", `${listing}&page=${page}`);
        tree.push(...(answer.tree ?? []));
        total = answer.total_count;
      }
      const changes = Object.entries(files).map(([file, content]) => {
        const sha = tree.find((entry) => entry.path === file)?.sha;
        if (content === null) return { operation: "delete", path: file, sha };
        return {
          operation: sha ? "update" : "create",
          path: file,
          sha,
          content: Buffer.from(content).toString("base64"),
        };
      });
      const branches = from === "" ? { branch } : { branch: from, new_branch: branch };
      const { commit } = await as.api("POST", `${route}/contents`, { ...branches, message, files: changes });
      return String(commit.sha);
    },
    /** `branch` is `USER:BRANCH` for a fork. Returns the number. */
    async openPull(branch, { base = "main", title = `Merge ${branch}`, body = "", as = owner } = {}) {
      return Number((await as.api("POST", `${route}/pulls`, { head: branch, base, title, body })).number);
    },
    /** Returns the new tip of the base branch. Rejects with Gitea's reason if branch protection refuses. */
    async merge(pull, { style = "merge", deleteBranch = false, as = owner } = {}) {
      const attempt = () =>
        as
          .api("POST", `${route}/pulls/${pull}/merge`, { Do: style, delete_branch_after_merge: deleteBranch })
          .catch(async (error) => {
            if (!/try again later/i.test(error.message)) return error;
            // Gitea tests in the background whether a pull request can be merged. If that never ends, the error shows its state.
            const { state, mergeable } = await as.api("GET", `${route}/pulls/${pull}`);
            throw new Error(`${error.message} (state: ${state}, mergeable: ${mergeable})`);
          });
      const outcome = await retry(attempt);
      if (outcome instanceof Error) throw outcome;
      return String((await as.api("GET", `${route}/pulls/${pull}`)).merge_commit_sha);
    },
    /** Let nobody merge into `branch` until the statuses `contexts` have succeeded. Writers may still push. */
    protect: (branch, contexts) =>
      owner.api("POST", `${route}/branch_protections`, {
        rule_name: branch,
        enable_push: true,
        enable_status_check: true,
        status_check_contexts: contexts,
        block_admin_merge_override: true,
      }),
    /** `user` must be able to read the repository. */
    fork: async (user) => repositoryAt(url, user, (await user.api("POST", `${route}/forks`, {})).full_name),
  };
}

/** The user's `api` calls `/api/v1` + `route`, and returns the parsed answer. It rejects unless that is a success. */
function userOf(url, name, token) {
  return { name, password, token, api: apiWith(url, `token ${token}`) };
}

const apiWithPassword = (url, name) => apiWith(url, `Basic ${btoa(`${name}:${password}`)}`);

async function createPersonalToken(url, name, scopes) {
  return (await apiWithPassword(url, name)("POST", `/users/${name}/tokens`, { name: "tests", scopes })).sha1;
}

/** Register an application, and authorize it as a browser would. */
async function createOAuthToken(url, name, scopes) {
  const application = { name: "tests", redirect_uris: [url], confidential_client: true };
  const { client_id, client_secret } = await apiWithPassword(url, name)(
    "POST",
    "/user/applications/oauth2",
    application,
  );
  const cookies = new Map();
  const submit = async (route, fields) => {
    const response = await fetch(url + route, {
      method: "POST",
      redirect: "manual",
      headers: { cookie: [...cookies].map((pair) => pair.join("=")).join("; ") },
      body: new URLSearchParams({ ...fields, _csrf: cookies.get("_csrf") ?? "" }),
    });
    if (response.status >= 400) throw new Error(`POST ${route}: ${response.status} ${await response.text()}`);
    for (const cookie of response.headers.getSetCookie()) cookies.set(...cookie.split(/[=;]/, 2));
    return response;
  };
  const request = { client_id, redirect_uri: url, scope: scopes.join(" "), state: "tests" };
  await submit("/user/login", { user_name: name, password });
  await submit("/login/oauth/authorize", { ...request, response_type: "code" });
  const { headers } = await submit("/login/oauth/grant", { ...request, granted: "true" });
  const code = new URL(headers.get("location")).searchParams.get("code");
  const exchange = { ...request, client_secret, code, grant_type: "authorization_code" };
  return (await (await submit("/login/oauth/access_token", exchange)).json()).access_token;
}

function apiWith(url, authorization) {
  return async (method, route, json) => {
    const headers = { authorization, "content-type": "application/json" };
    const response = await fetch(`${url}/api/v1${route}`, { method, headers, body: JSON.stringify(json) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${route}: ${response.status} ${text}`);
    return text === "" ? undefined : JSON.parse(text);
  };
}

function configurationText({ url, hooks, pageSize, verifiesWebhookHosts, usesOAuth }) {
  const { port, pathname } = new URL(url);
  return `RUN_USER = ${userInfo().username}
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = ${url}/
LOCAL_ROOT_URL = ${url}/
USE_SUB_URL_PATH = ${pathname !== "/"}
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 60000
MAX_IDLE_CONNS = 32
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[git.config]
core.hooksPath = ${hooks}
[oauth2]
ENABLED = ${usesOAuth}
ACCESS_TOKEN_EXPIRATION_TIME = 86400
JWT_SIGNING_ALGORITHM = HS256
[api]
MAX_RESPONSE_ITEMS = ${pageSize}
DEFAULT_GIT_TREES_PER_PAGE = ${pageSize < 50 ? 5 : 1000}
[indexer]
ISSUE_INDEXER_TYPE = db
[queue]
TYPE = channel
; A race in the queue type "channel" can lose the test for merge conflicts. The pull request can then never be merged.
[queue.pr_patch_checker]
TYPE = level
[webhook]
ALLOWED_HOST_LIST = loopback
SKIP_TLS_VERIFY = ${!verifiesWebhookHosts}
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Error
[log.console]
STDERR = true
`;
}
