// @module-tag long
import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { RunServer } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { stored } from "./stored-copy.js";
import { approve, endRestore, restore } from "./stored-server.js";

describe.skipIf(!havePostgres)("the database of release 0.11.0 (needs PostgreSQL)", () => {
  const server = new RunServer();
  beforeAll(async () => {
    await restore("server-0.11", server);
    endRestore(server);
  });
  afterAll(() => server.remove());

  /** The state still has the password from before its rotation. */
  async function expectOnlyZone(page: string, zone: string): Promise<void> {
    const headers = { Cookie: await server.signIn(server.token) };
    const { text } = await server.send("GET", `/app/default/shop/${page}`, { headers });
    expect(text, page).toContain(zone);
    expect(text, page).not.toContain("Five551x");
  }

  it("hides a rotated secret before and after it applies the run that waits", async () => {
    const waiting = "run-4jTtT9ySGnDJ7Qf4";
    await expectOnlyZone("outputs", "zone-1a");
    await expectOnlyZone("resources", "zone-1a");
    await expectOnlyZone(`runs/${waiting}/plan`, "zone-2b");
    await approve(server, waiting);
    await expectOnlyZone("outputs", "zone-2b");

    const next = await server.apply(await server.api("GET", "/organizations/default/workspaces/shop"), {
      "main.tf": readFileSync(path.join(stored, "server-0.11", "main.tf"), "utf8"),
      "zone.auto.tfvars": 'zone = "zone-3c"',
    });
    await expectOnlyZone("outputs", "zone-3c");
    await expectOnlyZone(`runs/${next}/plan`, "zone-3c");
  });

  it("keeps a known host", async () => {
    expect(await server.api("GET", "/organizations/default/known-hosts")).toMatchObject([
      { attributes: { name: "git.example.test" } },
    ]);
  });
});
