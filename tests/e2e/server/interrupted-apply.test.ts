// @module-tag long

import pg from "pg";
import { describe, expect, it } from "vitest";
import { connectQueries } from "../../../packages/apps/server/src/database/queries.js";
import {
  countFinishedSteps,
  startProgress,
  updateProgress,
} from "../../../packages/apps/server/src/store/run-progress.js";
import { asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const mirror = process.env.LANDFORM_TEST_MIRROR;

// Without the provisioner, the creates are safe to repeat.
const provisioner = 'provisioner "local-exec" { command = "true" }';
const main = `resource "terraform_data" "network" {}
resource "time_sleep" "database" {
  count           = 2
  create_duration = "10m"
  triggers        = {}
  depends_on      = [terraform_data.network]
  ${provisioner}
}`;

const encryption = `terraform {
  encryption {
    key_provider "pbkdf2" "key" {
      passphrase = "correct horse battery staple"
      iterations = 200000
    }
    method "aes_gcm" "aes" { keys = key_provider.pbkdf2.key }
    state { method = method.aes_gcm.aes }
  }
}`;

describe.skipIf(!havePostgres)(`an interrupted apply (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);

  /** A run that was ended by force while it created both databases. */
  async function interrupted(dialect: string, settings = "") {
    const workspace = await server.workspace({ dialect });
    const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
    const files = { "main.tf": main, "cloud.tf": cloud + settings };
    const run = await server.startRun(workspace, files, { "auto-apply": true });
    for (const index of [0, 1]) await server.untilLogged(run, `database[${index}]: Creating`);
    for (const action of ["cancel", "force-cancel"]) await server.api("POST", `/runs/${run}/actions/${action}`);
    const box = sandbox(files);
    const headers = { Cookie: await server.signIn(server.token) };
    return {
      workspace,
      page: async () => (await server.send("GET", `/app/default/${workspace.name}`, { headers })).text,
      async client(line: string, program?: string) {
        const { code, stdout, stderr } = await box.run(line.split(" "), { program, env: server.env });
        expect(code, stdout + stderr).toBe(0);
        return stdout;
      },
      async speculate() {
        const plan = await server.startRun(workspace, files, { "plan-only": true });
        await server.settled(plan);
        return server.log(plan, "plan");
      },
    };
  }

  it("counts a finished replacement after the next attempt updates the object", async ({ onTestFinished }) => {
    const locked = await server.workspace();
    await server.api("POST", `/workspaces/${locked.id}/actions/lock`);
    const run = await server.startRun(locked, "");
    const pool = new pg.Pool({ connectionString: server.readEnvironment("server.env").LANDFORM_DATABASE_URL });
    onTestFinished(() => pool.end());
    const store = { query: connectQueries(pool) };
    for (const [action, doneSteps] of Object.entries({ "delete-then-create": 2, update: 1 })) {
      const planned = { address: "terraform_data.a", action, state: "waiting", doneSteps: 0, elapsedMs: 0 };
      await startProgress(store, run, [planned]);
      await updateProgress(store, run, [{ ...planned, state: "done", doneSteps }]);
    }
    expect(await countFinishedSteps(store, run)).toEqual({ add: "1", change: "1", destroy: "1" });
  });

  it.skipIf(!haveTerraform || !mirror)("is shown until imported or dismissed (needs terraform, a mirror)", async () => {
    const { workspace, page, client, speculate } = await interrupted("terraform");
    expect(await server.state(workspace)).toMatchObject({
      terraform_version: "1.11.4",
      resources: [{ name: "network" }],
    });
    expect(await page()).toContain("time_sleep.database[0]");
    const before = await server.api("GET", `/workspaces/${workspace.id}/current-state-version`);
    await client(`init -plugin-dir=${mirror}`, "terraform");
    await client("import time_sleep.database[0] 10m,", "terraform");
    expect(await page()).toContain("It may have created <code>time_sleep.database[1]</code>.");
    for (const text of [await client("state recover"), await speculate()]) {
      expect(text).toContain("database[1] (create)");
      expect(text).not.toContain("database[0] (create)");
    }
    const dismiss = (links) =>
      server.api("POST", `/workspaces/${workspace.id}/actions/dismiss-interruption`, resource({}, links));
    await expect(dismiss({ "state-version": before.id })).rejects.toThrow("The state has changed");
    await dismiss({});
    expect(await page()).not.toContain("was interrupted");
    await server.apply(workspace, `${main.replace("= 2", "= 1")}\nresource "terraform_data" "queue" {}`);
  });

  it("is created again only with a person's approval, also from a saved plan", async () => {
    const { workspace, page } = await interrupted("terraform");
    const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
    const files = { "main.tf": main.replace("10m", "0s"), "cloud.tf": cloud };
    const box = sandbox(files);
    for (const argv of [["init"], ["plan", "-out=saved"]]) await box.run(argv, { env: server.env });
    const refused = await box.run(["apply", "-no-color", "saved"], { env: server.env });
    expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining("An apply was interrupted")]);
    const run = await server.startRun(workspace, files, { "auto-apply": true });
    const advice = expect.stringContaining("their provisioners or actions may have run");
    expect(await server.settled(run)).toMatchObject({ status: "planned", "hold-reason": advice });
    await server.api("POST", `/runs/${run}/actions/apply`);
    expect(await server.settled(run)).toMatchObject({ status: "applied" });
    expect(await page()).not.toContain("It may have created");
  });

  it("does not hold a run for objects that cannot exist twice", async () => {
    const { workspace, page } = await interrupted("terraform");
    expect(await page()).not.toContain("Import the objects");
    const run = await server.startRun(workspace, main.replace("10m", "0s").replace(provisioner, ""), {
      "auto-apply": true,
    });
    expect(await server.settled(run)).toMatchObject({ status: "applied" });
    expect(await page()).not.toContain("It may have created");
  });

  it("is recovered by those who have the key of an encrypted state", async () => {
    const { workspace, page, client, speculate } = await interrupted("tofu", encryption);
    await expect(server.api("POST", `/workspaces/${workspace.id}/actions/safe-delete`)).rejects.toThrow(
      "still manages",
    );
    expect(await page()).toContain("is encrypted or damaged");
    expect(await speculate()).toMatch(/^(?=.*2 to add).*database\[1\] \(create\)/s);
    await client("init");
    expect(await client("state recover")).toContain("database[1] (create)");
    await client("import time_sleep.database[0] 10m,");
    expect(await client("state list")).toBe("terraform_data.network\ntime_sleep.database[0]\n");
    expect(await client("state recover -discard")).toContain("database[1]");
    expect(await client("state recover")).toContain("Nothing is pending");
    expect(await page()).not.toContain("was interrupted");
  });
});
