// @module-tag long
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { asOwnUser, RunServer, resource, until } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { stored } from "./stored-copy.js";
import { approve, endRestore, restore, textOfPage } from "./stored-server.js";

/** The files of one of the two uploads. Each plan replaces an object, and `seen` names the upload and its variable. */
function upload(name: "approved" | "edited") {
  const directory = path.join(stored, "server-0.9", name);
  const read = (file: string) => [file, readFileSync(path.join(directory, file), "utf8")];
  return Object.fromEntries(readdirSync(directory).map(read));
}

describe.skipIf(!havePostgres)("the database of release 0.9.0 (needs PostgreSQL)", () => {
  const server = new RunServer([asOwnUser]);
  const workspace = (name: string) => server.api("GET", `/organizations/default/workspaces/${name}`);
  const output = async (name: string, key: string) => (await server.state(await workspace(name))).outputs[key].value;
  const newestRun = async (name: string) =>
    (await server.api("GET", `/workspaces/${(await workspace(name)).id}/runs`))[0].id;
  const startEdit = async (name: string) =>
    server.startRun(await workspace(name), upload("edited"), { "auto-apply": true });
  const heldFor = (cause: string) => ({ status: "planned", "hold-reason": expect.stringContaining(cause) });
  const page = (name: string) => textOfPage(server, name);

  beforeAll(async () => {
    await restore("server-0.9", server);
    endRestore(server);
  });
  afterAll(() => server.remove());

  it("keeps a run held after a write to the state, and applies its own plan", async () => {
    const held = "run-asBQEgDGdRoRHJLg";
    expect(await server.run(held)).toMatchObject(heldFor("sv-6e4tcCn6EPzaa1pd"));
    await approve(server, held);
    expect(await output("waiting", "planned_at")).toMatch(/^2027-01-04T14:43:/);
  });

  it("lets a held run yield to a newer upload", async () => {
    const newer = await startEdit("yielding");
    expect(await server.settled(newer)).toMatchObject({ status: "applied" });
    expect(await server.run("run-Zn7PgB87UDP9SufW")).toMatchObject({ status: "canceled" });
  });

  it("keeps hold-destructive-plans, and the run that it holds", async () => {
    const held = "run-FVbaQf2XdCUwSv1F";
    expect((await workspace("guarded")).attributes["hold-destructive-plans"]).toBe(true);
    const newer = await startEdit("guarded");
    expect(await server.run(held)).toMatchObject(heldFor("hold-destructive-plans"));
    await approve(server, held);
    expect(await server.settled(newer)).toMatchObject(heldFor("hold-destructive-plans"));
  });

  it("shows the sources of a run's variables, without a secret value", async () => {
    const text = await page("shown/runs/run-ShP8SokxsLAmheMe");
    for (const row of [/size .*-var/, /region .* site/, /zone .*site\.auto\.tfvars/]) expect(text).toMatch(row);
    expect(text).not.toContain("secret-region");
  });

  // The earlier upload is archived, so only the stored comparison knows this.
  it("shows which files a run has changed", async () => {
    const text = await page("shown/runs/run-ShP8SokxsLAmheMe/files");
    for (const row of [/main\.tf +changed/i, /site\.auto\.tfvars +added/i]) expect(text).toMatch(row);
  });

  describe("after the apply that triggers the other workspaces", () => {
    const followers = ["pushed", "declined", "reverted", "targeted", "shown"];
    const authored = "run-URz4RnHmahzekffr";
    const triggered: Record<string, { status: string }> = {};

    async function setSize(name: string, value: string): Promise<void> {
      const variables = `/workspaces/${(await workspace(name)).id}/vars`;
      const [{ id }] = await server.api("GET", variables);
      await server.api("PATCH", `${variables}/${id}`, resource({ value }));
    }

    beforeAll(async () => {
      // Both have approved "small" and declined "huge". Only its digest shows that a new revision has such a value.
      await setSize("declined", "tiny");
      await setSize("declined", "huge");
      await setSize("reverted", "small");
      await server.apply(await workspace("targeted"), upload("approved"), { "target-addrs": ["terraform_data.app"] });

      const earlier = await Promise.all(followers.map(newestRun));
      await server.api("POST", `/workspaces/${(await workspace("authored")).id}/actions/unlock`, {});
      await server.settled(authored);
      for (const name of followers) {
        await until(async () => !earlier.includes(await newestRun(name)));
        triggered[name] = await server.settled(await newestRun(name));
      }
    });

    it("has applied the queued run that its author approved", async () => {
      expect(await server.run(authored)).toMatchObject({ status: "applied" });
      expect(await output("authored", "seen")).toBe("approved default");
    });

    it.each([
      ["a state that was written without a run", "pushed", "sv-qMqJ6pGtzDeAeH2N"],
      ["a value that was declined", "declined", "run-Qovs38T9bFgh93cZ"],
    ])("waits because of %s", (_, name, cause) => {
      expect(triggered[name]).toMatchObject(heldFor(cause));
    });

    it.each([
      ["a variable that has its approved value again", "reverted", "approved small"],
      ["a targeted apply of equal files", "targeted", "approved default"],
      ["a newer value that an approved run variable hides", "shown", "edited large"],
    ])("applies despite %s", async (_, name, seen) => {
      expect(triggered[name]).toMatchObject({ status: "applied" });
      expect(await output(name, "seen")).toBe(seen);
    });

    it("says that a run variable hides a newer value", async () => {
      expect(await page(`shown/runs/${await newestRun("shown")}`)).toMatch(/size .*newer/);
    });
  });
});
