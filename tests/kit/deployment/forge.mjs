// A Gitea on loopback with the one account `bench`. Needs `gitea` and `git` on the PATH.
import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "./deployment.mjs";

/** Its files go below `directory`. It is stopped when this process exits. */
export async function startGitea(directory) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const configuration = path.join(directory, "app.ini");
  mkdirSync(directory, { recursive: true });
  writeFileSync(configuration, configurationText(port));
  const env = { PATH: process.env.PATH, HOME: directory, GITEA_WORK_DIR: directory, GOGC: "400" };
  const child = spawn("gitea", ["-c", configuration, "web"], { env, stdio: "ignore" });
  child.unref();
  process.prependOnceListener("exit", () => child.kill("SIGKILL"));
  await call(`${url}/api/healthz`);
  const account = ["--username=bench", "--password=bench-password", "--email=bench@example.test"];
  const create = ["admin", "user", "create", ...account, "--must-change-password=false", "--access-token"];
  const [token] = /\b[\da-f]{40}\b/.exec(execFileSync("gitea", ["-c", configuration, ...create], { env }));
  const headers = { authorization: `token ${token}`, "content-type": "application/json" };
  /** GET, or POST with `body`. */
  const api = (route, body) =>
    call(`${url}/api/v1${route}`, { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
  return {
    pid: child.pid,
    url,
    token,
    api,
    /** Resolves to its address for `git`, with credentials. */
    async createRepository(name) {
      await api("/user/repos", { name, default_branch: "main" });
      // Each hook starts Gitea's program again, and these two only refuse pushes.
      for (const hook of ["pre-receive", "update"])
        rmSync(path.join(directory, `data/gitea-repositories/bench/${name}.git/hooks`, hook));
      return `${url.replace("//", `//bench:${token}@`)}/bench/${name}.git`;
    },
  };
}

/** Gitea takes in a push in the background, so a call is repeated for a while. */
async function call(url, request) {
  let text;
  for (let attempt = 0; attempt < 480; attempt++) {
    const response = await fetch(url, request).catch(() => undefined);
    text = await response?.text();
    if (response?.ok) return text === "" ? undefined : JSON.parse(text);
    await sleep(250);
  }
  throw new Error(`Gitea does not accept ${url}: ${text}`);
}

const configurationText = (port) => `RUN_USER = ${userInfo().username}
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = http://127.0.0.1:${port}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 60000
MAX_IDLE_CONNS = 32
[log]
LEVEL = Error
[security]
INSTALL_LOCK = true
[oauth2]
ENABLED = false
JWT_SIGNING_ALGORITHM = HS256
[indexer]
ISSUE_INDEXER_TYPE = db
[queue]
TYPE = channel
; A race in the queue type "channel" can lose the test for merge conflicts. The pull request can then never be merged.
[queue.pr_patch_checker]
TYPE = level
[webhook]
ALLOWED_HOST_LIST = loopback
SKIP_TLS_VERIFY = true
[cron.update_checker]
ENABLED = false
`;
