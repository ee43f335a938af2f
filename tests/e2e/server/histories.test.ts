// @module-tag release
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";
import { haveNginx } from "../../support/servers/nginx.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const oracle = fileURLToPath(new URL("../../oracles/server-histories/oracle.mjs", import.meta.url));

// Seed 2 is drained in a round, and seed 6, with Terraform as its client, between the users of one password.
it.skipIf(!havePostgres || !haveNginx || !haveTerraform)(
  "ends like the command line after drains and a switchover (needs PostgreSQL, nginx and Terraform)",
  { timeout: 600_000 },
  async ({ signal }) => {
    const args = [oracle, "--one-commit", "--failover-every=6", "--verbose", "2", "6"];
    const {
      code = 0,
      stdout,
      stderr,
    } = await promisify(execFile)(process.execPath, args, { signal }).catch((failure) => failure);
    expect(code, stdout + stderr).toBe(0);
    expect(stdout).toMatch(/^clean switchovers: 1\ncommits that succeed: 2$.*^drains: 2$/ms);
  },
);
