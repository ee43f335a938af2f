// @module-tag long

import { describe, expect, it } from "vitest";
import { havePostgres } from "../../kit/servers/postgres.mjs";
import { useRunServer, withoutPostgres } from "../../support/run-server.js";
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

  it("fails the round that makes no progress", async () => {
    const stuck = main.replace("{}", "{ triggers_replace = timestamp() }");
    const first = await server.startRun(await server.workspace(), stuck, { rounds: true, "auto-apply": true });
    const second = await nextRound(first);
    expect((await server.settled(second)).status).toBe("errored");
    expect(await server.log(second, "plan")).toContain("It depends on terraform_data.subnet.id");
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
