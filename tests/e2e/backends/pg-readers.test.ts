// @module-tag long
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres, type PostgresServer, startPostgres } from "../../support/servers/postgres.mjs";

describe.skipIf(!havePostgres)("reading another root's state (needs PostgreSQL)", { timeout: 120_000 }, () => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startPostgres();
    const state = JSON.stringify({ version: 4, serial: 1, lineage: "a", outputs: {}, resources: [] });
    server.query(`CREATE ROLE reader LOGIN; CREATE ROLE stranger LOGIN; CREATE SCHEMA network;
      CREATE TABLE network.states (id bigint, name text, data text);
      INSERT INTO network.states VALUES (1, 'prod', '${state}');
      GRANT USAGE ON SCHEMA network TO reader; GRANT SELECT ON network.states TO reader`);
  }, 120_000);
  afterAll(() => server?.close());

  it.each([
    { login: "reader", workspace: "prod", want: "No changes" },
    { login: "reader", workspace: "typo", want: "Unable to find remote state" },
    { login: "tester", workspace: "typo", want: "workspace new typo" },
    { login: "stranger", workspace: "prod", want: "permission denied" },
  ])("gives $login in the workspace $workspace: $want", async ({ login, workspace, want }) => {
    const box = sandbox({
      "main.tf": `data "terraform_remote_state" "network" {
        backend   = "pg"
        workspace = "${workspace}"
        config    = { conn_str = "${server.url.replace("tester", login)}", schema_name = "network" }
      }`,
    });
    const { stdout, stderr } = await box.run(["plan", "-no-color"]);
    expect(stdout + stderr).toContain(want);
  });
});
