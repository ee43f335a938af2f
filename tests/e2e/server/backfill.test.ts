// @module-tag long
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { digestArchive } from "../../../packages/apps/server/src/archive/digest-archive.js";
import { migrations } from "../../../packages/apps/server/src/database/migrations.js";
import { openDatabase } from "../../../packages/apps/server/src/database/open-database.js";
import { findRestoreHold } from "../../../packages/apps/server/src/database/restore-hold.js";
import { Keyring } from "../../../packages/apps/server/src/security/keyring.js";
import { listSecrets } from "../../../packages/apps/server/src/store/known-secrets.js";
import { archiveOf, until } from "../../support/run-server.js";
import { havePostgres, type PostgresServer, startPostgres } from "../../support/servers/postgres.mjs";

const keys = "a".repeat(64);
const keyring = new Keyring(keys);
const secret = "Rotated-1x";
const state = JSON.stringify({
  terraform_version: "1.9.0",
  resources: [
    {
      type: "tfe_outputs",
      provider: 'provider["registry.opentofu.org/hashicorp/tfe"]',
      instances: [{ attributes: { workspace: "network", note: secret } }],
    },
  ],
});
const archive = await archiveOf({ "main.tf": "" });

const filled = {
  read_workspaces: ["/network"],
  writer_excerpt: '{" "terraform_version":"1.9.0 provider[\\"registry.opentofu.org/',
  files_digest: await digestArchive(archive),
  secrets: 1,
};

describe.skipIf(!havePostgres)("the upgrade of old rows (needs PostgreSQL)", () => {
  let server: PostgresServer;
  let count = 0;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server?.close());

  /** A database of version 16. Each workspace has a state and an upload, without what later releases store beside them. */
  async function oldDatabase(...names: string[]) {
    server.query(`CREATE DATABASE old${++count}`);
    const url = Object.assign(new URL(server.url), { pathname: `/old${count}` }).href;
    const client = new pg.Client(url);
    await client.connect();
    onTestFinished(() => client.end());
    await client.query(`${migrations.slice(0, 16).join(";")};
      CREATE TABLE schema_migrations AS SELECT generate_series(1, 16) AS version;
      INSERT INTO used_keys VALUES ('${keyring.ids[0]}');
      INSERT INTO organizations (name) VALUES ('old');
      INSERT INTO projects (id, organization, name) VALUES ('prj', 'old', 'prj')`);
    for (const name of names) {
      const sealed = async (place, content) => `'\\x${(await keyring.seal(place, content)).toString("hex")}'`;
      const start = state.indexOf(secret);
      await client.query(`
        INSERT INTO workspaces (id, organization, name, project_id) VALUES ('${name}', 'old', '${name}', 'prj');
        INSERT INTO state_versions (id, workspace_id, serial, lineage, md5, created_by, secret_spans, content)
          VALUES ('sv-${name}', '${name}', 1, '', '', '', '{${start},${start + secret.length}}', ${await sealed(`state sv-${name}`, state)});
        UPDATE workspaces SET state_version_id = 'sv-${name}' WHERE id = '${name}';
        INSERT INTO configurations (id, workspace_id, status, is_speculative, queues_run, archive)
          VALUES ('cv-${name}', '${name}', 'uploaded', false, false, ${await sealed(`configuration cv-${name}`, archive)});
        INSERT INTO secret_backlog VALUES ('${name}')`);
    }
    const logged: string[] = [];
    const rows = async (text: string) => (await client.query(text)).rows;
    return {
      rows,
      logged,
      async open(keyText = keys) {
        const database = await openDatabase({ url, keys: keyText }, (line) => logged.push(line));
        onTestFinished(() => database.close());
        return database;
      },
      values: () =>
        rows(`SELECT read_workspaces, writer_excerpt, files_digest,
            (SELECT count(*)::integer FROM known_secrets WHERE workspace_id = workspaces.id) AS secrets
          FROM workspaces JOIN state_versions ON state_versions.id = state_version_id
            JOIN configurations ON configurations.workspace_id = workspaces.id ORDER BY name`),
    };
  }

  it("fills in each value once, although two processes start together", async () => {
    const { open, values, logged } = await oldDatabase("a", "b");
    const [database] = await Promise.all([open(), open()]);
    expect(await values()).toEqual([filled, filled]);
    expect(await listSecrets(database, "a")).toMatchObject([{ text: secret, holdingStateId: "sv-a" }]);
    expect(logged.filter((line) => line.endsWith(": 2"))).toHaveLength(4);
  });

  it("names the values that it cannot decrypt, keeps them, and does not try them again", async () => {
    const { open, values, rows, logged } = await oldDatabase("a", "b");
    await rows(`UPDATE state_versions SET content = content || 'x' WHERE id = 'sv-a';
      UPDATE configurations SET archive = 'x' WHERE id = 'cv-a'`);
    await open();
    expect(await values()).toEqual([
      { read_workspaces: null, writer_excerpt: null, files_digest: null, secrets: 0 },
      filled,
    ]);
    expect(logged.splice(0).join("\n")).toMatch(/damaged value of sv-a.*damaged value of cv-a/s);
    expect(await rows("SELECT FROM state_versions WHERE content IS NOT NULL")).toHaveLength(2);
    await open();
    expect(logged.join("\n")).not.toContain("damaged");
  });

  it("drops the failed checks that were only records of a rollout", async () => {
    const { open, rows } = await oldDatabase("drifted", "rolling");
    const messages = ['Rollout record {"version":1,"kind":"begun"}'];
    const objects = [{ object_addr: "x.a", status: "error", failure_messages: messages }];
    const results = [{ object_kind: "resource", config_addr: "x.a", status: "error", objects }];
    const sealed = await keyring.seal("state sv-rolling", JSON.stringify({ check_results: results }));
    await rows(`UPDATE workspaces SET read_workspaces = '{}', failed_checks = '{x.a}';
      UPDATE state_versions SET content = '\\x${sealed.toString("hex")}', secret_spans = '{}' WHERE id = 'sv-rolling'`);
    await open();
    expect(await rows("SELECT name, failed_checks FROM workspaces ORDER BY name")).toEqual([
      { name: "drifted", failed_checks: ["x.a"] },
      { name: "rolling", failed_checks: [] },
    ]);
  });

  it("skips nothing because a key is missing", async () => {
    const { open, values } = await oldDatabase("a");
    await expect(open("b".repeat(64))).rejects.toThrow("LANDFORM_SERVER_KEYS lacks");
    await open();
    expect(await values()).toEqual([filled]);
  });

  it("resumes after it is killed", async () => {
    const { open, values, rows } = await oldDatabase("a", "b");
    await rows(`CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(100); RETURN NEW; END';
      CREATE TRIGGER stall BEFORE UPDATE ON configurations FOR EACH ROW WHEN (OLD.id = 'cv-b') EXECUTE FUNCTION stall()`);
    const failed = expect(open()).rejects.toThrow("terminating connection");
    const kill =
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'update%' AND wait_event = 'PgSleep'";
    await until(async () => (await rows(kill)).length > 0);
    await failed;
    expect(await values()).toEqual([
      { ...filled, secrets: 0 },
      { ...filled, secrets: 0, files_digest: null },
    ]);
    await rows("DROP TRIGGER stall ON configurations");
    await open();
    expect(await values()).toEqual([filled, filled]);
  });

  it("keeps a hold of release 0.6", async () => {
    const { open, rows } = await oldDatabase();
    await rows("INSERT INTO settings VALUES ('restore hold', '')");
    expect(await findRestoreHold(await open())).toMatchObject({ time: 0, cause: expect.stringContaining("restore") });
  });

  it("pins no terraform-version that had no effect, and records its value", async () => {
    const { open, rows, logged } = await oldDatabase("ignored", "latest", "pinned");
    await rows(
      "UPDATE workspaces SET terraform_version = '1.9.8', pins_release = (id = 'pinned') WHERE id <> 'latest'",
    );
    await open();
    await rows("INSERT INTO workspaces (id, organization, name, project_id) VALUES ('young', 'old', 'young', 'prj')");
    // A process of 0.11 follows a version only with pins_release.
    const versions = await rows("SELECT terraform_version FROM workspaces WHERE pins_release ORDER BY id");
    expect(versions.flatMap(Object.values)).toEqual(["latest", "latest", "1.9.8", "latest"]);
    expect(await rows("SELECT subject, changes FROM audit_events WHERE request LIKE 'PATCH %'")).toEqual([
      { subject: "ignored ignored", changes: { "terraform-version": { from: "1.9.8", to: "latest" } } },
    ]);
    expect(logged.join("\n")).toContain("old/ignored has changed from 1.9.8 to latest");
  });

  it("takes the required members of an old pull request's group as those that it changes", async () => {
    const { open, rows } = await oldDatabase("changed", "dependent");
    await rows(`INSERT INTO run_groups (id, organization, kind, pull_number, message, created_by, auto_apply)
        SELECT id, 'old', kind, pull, '', '', false
        FROM (VALUES ('merge', 'apply', NULL), ('new', 'plan', 1), ('old', 'plan', 2)) given (id, kind, pull);
      INSERT INTO group_members (group_id, workspace_id, is_required, has_own_changes, waits_for)
        SELECT *, '{}' FROM (VALUES ('merge', 'changed', true, false), ('new', 'changed', true, true),
          ('new', 'dependent', true, false), ('old', 'changed', true, false), ('old', 'dependent', false, false)) given`);
    await open();
    const members = await rows("SELECT group_id, workspace_id FROM group_members WHERE has_own_changes ORDER BY 1");
    expect(members.map(Object.values)).toEqual([
      ["new", "changed"],
      ["old", "changed"],
    ]);
  });
});
