// @module-tag long

import { describe, expect, it } from "vitest";
import { havePostgres } from "../../kit/servers/postgres.mjs";
import { until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";

const main = `resource "terraform_data" "subnet" {}
resource "terraform_data" "mount" { for_each = toset([terraform_data.subnet.id]) }\n`;

describe.skipIf(!havePostgres).concurrent(`rounds on the server (${withoutPostgres})`, () => {
  const server = useRunServer();
  const nextRound = async (id: string) => {
    const run = await server.settled(id);
    expect(run).toMatchObject({ status: "applied", "needs-next-round": true });
    return run["next-round-run-id"];
  };
  const namesIn = async (workspace) => (await server.state(workspace)).resources.map(({ name }) => name).sort();

  it("asks for each round, and finishes them before a newer run", async () => {
    const workspace = await server.workspace();
    const first = await server.startRun(workspace, { "main.tf": main, "landform.hcl": "rounds = true" });
    await server.settled(first);
    const newer = await server.startRun(workspace, `${main}resource "terraform_data" "newer" {}`, {
      "auto-apply": true,
    });
    await server.api("POST", `/runs/${first}/actions/apply`);
    const second = await nextRound(first);
    expect(await server.settled(second)).toMatchObject({ status: "planned", message: "(round 2)" });
    expect((await server.run(newer)).status).toBe("pending");
    await server.api("POST", `/runs/${second}/actions/apply`);
    expect((await server.settled(newer)).status).toBe("applied");
    expect(await namesIn(workspace)).toEqual(["mount", "newer", "subnet"]);
  });

  it("shows where a failed apply has stopped", async () => {
    const workspace = await server.workspace();
    const failing = 'resource "terraform_data" "a" {\n provisioner "local-exec" { command = "exit 1" }\n}';
    const run = await server.startRun(workspace, failing, { "auto-apply": true });
    expect((await server.settled(run)).status).toBe("errored");
    const headers = { Cookie: await server.signIn(server.token) };
    const page = await server.send("GET", `/app/default/${workspace.name}/runs/${run}`, { headers });
    expect(page.text).toContain("The apply has stopped. Changes: 0 done, 1 failed, 0 skipped.");
  });

  it("fails the round that makes no progress", async () => {
    const stuck = main.replace("{}", "{ triggers_replace = timestamp() }");
    const first = await server.startRun(await server.workspace(), stuck, { rounds: true, "auto-apply": true });
    const second = await nextRound(first);
    expect((await server.settled(second)).status).toBe("errored");
    expect(await server.log(second, "plan")).toContain("It depends on terraform_data.subnet.id");
  });

  it("lets a dependent workspace of its group wait for the last round", async () => {
    const network = await server.workspace({ "global-remote-state": true });
    const app = await server.workspace({ "auto-apply": true });
    await server.apply(network, 'output "mounts" { value = [] }');
    await server.apply(
      app,
      `data "terraform_remote_state" "network" {
  backend = "remote"
  config  = { hostname = "${server.env.TF_CLOUD_HOSTNAME}", organization = "default", workspaces = { name = "${network.name}" } }
}
output "mounts" { value = length(data.terraform_remote_state.network.outputs.mounts) }`,
    );
    const files = `${main}output "mounts" { value = keys(terraform_data.mount) }`;
    await server.startRun(network, files, { rounds: true, "auto-apply": true, "include-readers": true });
    await until(async () => (await server.state(app)).outputs.mounts.value === 1);
    expect(await server.api("GET", `/workspaces/${app.id}/runs`)).toHaveLength(2);
  });

  it("is followed by the command line", async ({ onTestFinished }) => {
    const workspace = await server.workspace();
    const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
    const box = sandbox({ "main.tf": cloud + main }, onTestFinished);
    await box.run(["init"], { env: server.env });
    const { code, stdout, stderr } = await box.run(["apply", "-auto-approve", "-rounds"], { env: server.env });
    expect(code, stdout + stderr).toBe(0);
    expect(await namesIn(workspace)).toEqual(["mount", "subnet"]);
  });
});
