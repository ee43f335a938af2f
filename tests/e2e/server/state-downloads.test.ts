// @module-tag long
import { describe, expect, it } from "vitest";
import { havePostgres } from "../../kit/servers/postgres.mjs";
import { useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";

const main = `terraform {
  cloud {
    workspaces { name = "app" }
  }
}
resource "terraform_data" "a" {}`;

describe.skipIf(!havePostgres)(`downloads of the state (${withoutPostgres})`, () => {
  const server = useRunServer("-access-log");
  const downloads = () => server.output.match(/GET \/signed\/states\//g)?.length ?? 0;

  it("are no part of a remote plan", async () => {
    const box = sandbox({ "main.tf": main });
    const run = async (...args) => expect(await box.run(args, { env: server.env })).toMatchObject({ code: 0 });
    await run("init");
    await run("apply", "-auto-approve");
    const before = downloads();
    await run("plan");
    expect(downloads()).toBe(before);
    await run("state", "pull");
    await expect.poll(downloads).toBe(before + 1);
  });
});
