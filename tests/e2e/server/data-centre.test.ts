// @module-tag release
import { execFile, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveNginx } from "../../support/servers/nginx.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const oracle = fileURLToPath(new URL("../../oracles/server-chaos.mjs", import.meta.url));
const haveNamespaces = spawnSync("unshare", ["--net", "ip", "link", "add", "type", "veth"]).status === 0;

it.skipIf(!havePostgres || !haveNginx || !haveNamespaces)(
  "loses nothing behind nginx in a failover, a drain and a cancel (needs PostgreSQL, nginx and network namespaces)",
  { timeout: 900_000 },
  async ({ signal }) => {
    const once = ["seed", "workspaces", "workers", "large-states", "failovers", "drains", "cancels"];
    const never = ["kills", "freezes", "restarts", "cuts", "rolling-restarts"];
    const flags = [
      "--data-centre",
      "--runs=4",
      ...once.map((name) => `--${name}=1`),
      ...never.map((name) => `--${name}=0`),
    ];
    const {
      code = 0,
      stdout,
      stderr,
    } = await promisify(execFile)(process.execPath, [oracle, ...flags], { signal }).catch((failure) => failure);
    expect([code, stdout], stderr).toEqual([0, expect.stringContaining("0 objects lost, 0 created twice")]);
  },
);
