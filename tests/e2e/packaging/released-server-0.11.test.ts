// @module-tag long
import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { asOwnUser, RunServer } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { stored } from "./stored-copy.js";
import { approve, endRestore, restore } from "./stored-server.js";

describe.skipIf(!havePostgres)("the database of release 0.11.0 (needs PostgreSQL)", () => {
  const server = new RunServer([asOwnUser]);
  beforeAll(async () => {
    await restore("server-0.11", server);
    endRestore(server);
  });
  afterAll(() => server.remove());

  /** The state still has the password from before its rotation. */
  async function expectNoSecret(page: string, shown: string): Promise<void> {
    const headers = { Cookie: await server.signIn(server.token) };
    const { text } = await server.send("GET", `/app/default/shop/${page}`, { headers });
    expect(text, page).toContain(shown);
    expect(text, page).not.toContain("Five551x");
  }

  it("hides a rotated secret before and after it applies the run that waits", async () => {
    const waiting = "run-4jTtT9ySGnDJ7Qf4";
    await expectNoSecret("outputs", "zone-1a");
    // This version has no record of marks, and the zone is in an object that depends on the password.
    await expectNoSecret("resources", "Some values are hidden");
    await expectNoSecret(`runs/${waiting}/plan`, "zone-2b");
    await approve(server, waiting);
    await expectNoSecret("outputs", "zone-2b");

    const next = await server.apply(await server.api("GET", "/organizations/default/workspaces/shop"), {
      "main.tf": readFileSync(path.join(stored, "server-0.11", "main.tf"), "utf8"),
      "zone.auto.tfvars": 'zone = "zone-3c"',
    });
    await expectNoSecret("outputs", "zone-3c");
    await expectNoSecret("resources", "zone-3c");
    await expectNoSecret(`runs/${next}/plan`, "zone-3c");
  });

  it("keeps a known host", async () => {
    expect(await server.api("GET", "/organizations/default/known-hosts")).toMatchObject([
      { attributes: { name: "git.example.test" } },
    ]);
  });
});
