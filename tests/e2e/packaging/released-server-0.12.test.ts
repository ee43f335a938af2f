// @module-tag long
import { cpSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { asOwnUser, RunServer } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { stored } from "./stored-copy.js";
import { approve, endRestore, restore, textOfPage } from "./stored-server.js";

const directory = path.join(stored, "server-0.12");
const read = (file: string) => readFileSync(path.join(directory, file), "utf8");

/** The files that the release's run of a workspace had, with a provider that works on a copy of `cloud/`. */
function uploadOf(workspace: "storage" | "compute", value: string) {
  const home = sandbox().directory;
  const cloud = path.join(home, "cloud");
  cpSync(path.join(directory, "cloud"), cloud, { recursive: true });
  const files = {
    "main.tf": read(`${workspace}/main.tf`),
    "value.auto.tfvars": `value = "${value}"\n`,
    "package.json": read("package.json"),
    "box.ts": read("box.ts").replaceAll("/srv/infra", home),
  };
  return { files, servers: () => readdirSync(cloud).filter((name) => name.startsWith("server-")) };
}

describe.skipIf(!havePostgres)("the database of release 0.12.0 (needs PostgreSQL)", () => {
  const server = new RunServer([asOwnUser]);
  const workspace = (name: string) => server.api("GET", `/organizations/default/workspaces/${name}`);
  const page = (name: string) => textOfPage(server, name);

  beforeAll(async () => {
    await restore("server-0.12", server);
    endRestore(server);
  });
  afterAll(() => server.remove());

  async function expectNoSecret(name: string, shown: RegExp): Promise<void> {
    const headers = { Cookie: await server.signIn(server.token) };
    const { text } = await server.send("GET", `/app/default/${name}`, { headers });
    expect(text, name).toMatch(shown);
    expect(text, name).not.toMatch(/Five551x/i);
  }

  // The run that waits has removed the reference to the secret.
  it("hides a value by the record of marks, before and after it applies the run that waits", async () => {
    const waiting = "run-hnsjiJddsxEB1d4F";
    await expectNoSecret("shop/resources", /zone-1a/);
    await expectNoSecret(`shop/runs/${waiting}/plan`, /zone-2b/);
    await approve(server, waiting);
    const version = await server.api("GET", `/workspaces/${(await workspace("shop")).id}/current-state-version`);
    await expectNoSecret(`shop/states/${version.id}/changes`, /zone-1a.*zone-2b/s);
  });

  it("shows the waves of an applied run, and of one that waits", async () => {
    expect(await page("fleet/runs/run-chAb6uKSYmNpaY2P/objects")).toMatch(/node\[1\] +2 of 3/);
    const waiting = "run-TBqeq6k6oRJfXdsn";
    await approve(server, waiting);
    expect(await page(`fleet/runs/${waiting}/objects`)).toMatch(/node\[2\] +3 of 3/);
  });

  it("fails runs for an unconfirmed object until a person accepts it", async () => {
    const storage = await workspace("storage");
    const { files } = uploadOf("storage", "20");
    expect(await page("storage")).toContain("box_disk.data");
    const failing = await server.startRun(storage, files, { "auto-apply": true });
    expect(await server.settled(failing)).toMatchObject({ status: "errored" });
    expect(await server.log(failing, "apply")).toContain("box_disk.data");

    await server.api("POST", `/workspaces/${storage.id}/actions/accept-objects`);
    await server.apply(storage, files);
  });

  it("repeats a create that was cut off only after an approval", async () => {
    const interrupted = "run-fPpvWW2wty9XenED";
    const { files, servers } = uploadOf("compute", "db");
    expect(await page("compute")).toContain("box_server.db");
    expect(await server.run(interrupted)).toMatchObject({ status: "planned" });
    await server.api("POST", `/runs/${interrupted}/actions/discard`, {});

    const next = await server.startRun(await workspace("compute"), files, { "auto-apply": true });
    expect(await server.settled(next)).toMatchObject({
      status: "planned",
      "hold-reason": expect.stringContaining("box_server.db"),
    });
    expect(servers()).toHaveLength(1);
    await approve(server, next);
    expect(servers()).toHaveLength(2);
  });

  it("keeps a run queued until the thaw", async () => {
    const queued = "run-kcrLocVCdq34EYau";
    const client = sandbox({
      "main.tf": 'terraform {\n  cloud {\n    organization = "default"\n    workspaces { name = "frozen" }\n  }\n}\n',
    });
    async function run(command: string): Promise<string> {
      const { code, stdout, stderr } = await client.run(command.split(" "), { env: server.env });
      expect(code, stdout + stderr).toBe(0);
      return stdout;
    }

    await run("init");
    const { locks } = JSON.parse(await run("state locks -json"));
    expect(locks).toMatchObject([{ status: "frozen", reason: "INC-4711: failover" }]);
    expect((await server.run(queued)).status).toMatch(/^(pending|plan_queued)$/);
    await run("state locks -thaw");
    expect(await server.settled(queued)).toMatchObject({ status: "applied" });
  });

  it("keeps the token and the values of a new object in the audit log", async () => {
    const events = await server.api("GET", "/organizations/default/audit-events?page%5Bsize%5D=100");
    const ofTeams = events
      .map(({ attributes }) => attributes)
      .filter(({ request }) => /^POST .*\/teams$/.test(request));
    expect(ofTeams).toMatchObject(JSON.parse(read("audit.json")));
  });
});
