// @module-tag long
import { existsSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type HttpStateServer, startHttpStateServer } from "../../support/http-state-server.js";
import { haveTerraform, haveTofu, type Sandbox, sandbox } from "../../support/sandbox.js";
import { backendBlock } from "../../support/servers/loopback.mjs";

let server: HttpStateServer;
beforeEach(async () => {
  server = await startHttpStateServer();
});
afterEach(() => server.close());

const apply = ["apply", "-auto-approve", "-no-color"];
const chain = (command: string) => `resource "terraform_data" "a" {
  provisioner "local-exec" { command = "${command}" }
}
resource "terraform_data" "b" { input = terraform_data.a.id }
`;

async function checkout(resources: string): Promise<Sandbox> {
  const address = `${server.url}/s`;
  const backend = backendBlock("http", { address, lock_address: address, unlock_address: address, retry_max: 0 });
  const box = sandbox({ "main.tf": backend + resources });
  await box.run(["init"]);
  return box;
}

it("keeps a killed apply's lock until force-unlock, and then names what it may have created", async () => {
  await (await checkout(chain("kill -9 $PPID"))).run(apply, { env: { LANDFORM_LOCK_LEASE: "0.1" } });
  const box = await checkout(chain("true"));
  const { stderr } = await box.run(["plan", "-no-color", "-lock-timeout=1s"]);
  expect(stderr).not.toContain("silent");
  const unlocked = await box.run(["force-unlock", "-force", /force-unlock (\S+)/.exec(stderr)[1]]);
  expect(unlocked.stdout).toContain("landform state recover -discard 'terraform_data.a'");
  const { code, stdout } = await box.run(["plan", "-no-color"]);
  expect(stdout).toMatch(/- terraform_data\.a \(create\)/);
  expect([code, server.locks.size]).toEqual([0, 0]);
});

it("only lists a journal that is on this machine alone if there is no state, which may have been deleted", async () => {
  const box = await checkout(`resource "terraform_data" "b" {}
resource "terraform_data" "c" {
  input = terraform_data.b.id
  provisioner "local-exec" { command = "kill -9 $PPID" }
}`);
  await box.run(apply, { env: { LANDFORM_REMOTE_JOURNAL: "off" } });
  server.locks.clear();
  expect((await box.run(["plan", "-no-color"])).stdout).toContain("  - terraform_data.b");
  expect(server.states.size).toBe(0);
});

it("migrates the list of objects that may have been created, although the state has none", async () => {
  const box = await checkout(chain("true"));
  const journal = { version: 1, unresolved: [{ action: "create", address: "terraform_data.a" }] };
  server.states.set(
    "/s",
    JSON.stringify({ version: 4, serial: 2, lineage: "a", resources: [], landform_journal: journal }),
  );
  box.write({ "main.tf": chain("true") });
  await box.run(["init", "-force-copy"]);
  expect((await box.run(["plan", "-no-color"])).stdout).toContain("- terraform_data.a (create)");
});

for (const [program, isInstalled] of [
  ["terraform", haveTerraform],
  ["tofu", haveTofu],
] as const) {
  it.skipIf(!isInstalled)(`leaves a snapshot that ${program} can continue from (needs ${program})`, async () => {
    await (await checkout(chain("kill -9 $PPID"))).run(apply);
    expect(server.states.get("/s")).toContain("landform_journal");
    server.locks.clear();
    const box = await checkout(chain("true"));
    await box.run(["init", "-reconfigure"], { program });
    expect(await box.run(apply, { program })).toMatchObject({ code: 0, stderr: "" });
  });
}

it("starts nothing new once a snapshot finds that another run has its lock, and leaves that lock alone", async () => {
  const first = 'resource "terraform_data" "first" {}';
  const box = await checkout(chain("touch reached; until [ -e taken ]; do sleep 0.1; done; sleep 1") + first);
  const theirs = JSON.stringify({ ID: "theirs" });
  server.before.set("LOCK", async () => {
    if (!existsSync(path.join(box.directory, "reached"))) return;
    server.locks.set("/s", theirs);
    box.write({ taken: "" });
  });
  const { stdout, stderr } = await box.run(apply);
  expect(stderr).toContain("State lock lost");
  expect(stdout).not.toContain("terraform_data.b: Creating");
  expect(box.read("errored.tfstate")).toContain('"name": "a"');
  expect(server.locks.get("/s")).toBe(theirs);
});

it("leaves a lock open that someone has forced open, while its last change goes on", async () => {
  const slow = `resource "terraform_data" "slow" {
  provisioner "local-exec" { command = "touch started; until [ -e unlocked ]; do sleep 0.1; done" }
}`;
  const box = await checkout(chain("until [ -e started ]; do sleep 0.1; done; touch reached") + slow);
  server.before.set("LOCK", async () => existsSync(path.join(box.directory, "reached")) && server.locks.clear());
  server.before.set("UNLOCK", async () => box.write({ unlocked: "" }));
  expect((await box.run(apply)).stderr).toContain("State lock lost");
  expect(server.locks.size).toBe(0);
});

it("says that the backend does not answer, gives up and starts no change", async () => {
  const box = await checkout(chain("true"));
  server.before.set("POST", () => new Promise(() => {}));
  const { code, stdout, stderr } = await box.run(apply, { env: { LANDFORM_BACKEND_TIMEOUT: "4" } });
  expect(stdout).toContain("Warning: The state backend is not answering");
  expect(stderr).toContain("did not answer within 4s");
  expect([code, stdout.includes("Creating...")]).toEqual([1, false]);
});
