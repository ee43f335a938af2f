// @module-tag release
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveGitea } from "../../support/servers/gitea.mjs";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const simulation = fileURLToPath(new URL("../../oracles/catch-up/simulate.mjs", import.meta.url));

it.skipIf(!havePostgres || !haveGitea || !isOnPath("terraform"))(
  "catches up after a kill and a restore (needs PostgreSQL, Gitea and terraform)",
  { timeout: 1_200_000 },
  async ({ signal }) => {
    const flags = ["--seeds=1", "--steps=3", "--fault-every=1", "--reuse-processes"];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [simulation, ...flags], { signal }).catch(
      (failure) => failure,
    );
    expect(stdout, stderr).toMatch(/1 restore.*^1 seeds of 3 steps, 0 problems$/ms);
  },
);
