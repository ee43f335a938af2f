// @module-tag long
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { afterAll, assert, beforeAll, describe, expect, it } from "vitest";
import { haveTerraform, type Sandbox, sandbox } from "../../support/sandbox.js";
import { havePostgres, type PostgresServer, startPostgres } from "../../support/servers/postgres.mjs";
import { describeStoreContract, openBackendIn } from "../../support/store-contract.js";

const resource = 'resource "terraform_data" "a" {\n  input = 1\n}\n';

const run = (here: Sandbox, argv: readonly string[], program?: string) =>
  here.run([...argv, "-no-color"], program === undefined ? { dialect: "terraform" } : { program });

async function mustRun(here: Sandbox, argv: readonly string[], program?: string) {
  const result = await run(here, argv, program);
  expect(result).toMatchObject({ code: 0, stderr: "" });
  return result.stdout;
}

describe.skipIf(!havePostgres)("states in PostgreSQL (needs PostgreSQL)", { timeout: 180_000 }, () => {
  let server: PostgresServer;
  beforeAll(async () => {
    // The contract opens a connection for each store, and an idle one stays for ten seconds.
    server = await startPostgres({ files: { "postgresql.auto.conf": "max_connections = 400\n" } });
  }, 120_000);
  afterAll(() => server?.close());

  const inPg = (schema: string) =>
    sandbox({
      "main.tf": `terraform {\n  backend "pg" {\n    conn_str    = "${server.url}"\n    schema_name = "${schema}"\n  }\n}\n${resource}`,
    });

  const block = (schema: string, url = server.url, more = "") => ({
    "main.tf": `terraform {\nbackend "pg" {\nconn_str = "${url}"\nschema_name = "${schema}"\n${more}\n}\n}`,
  });

  describeStoreContract({ configure: (name) => ({ files: block(name) }) });

  it("refuses a freeze, which would end with its connection", async () => {
    const here = inPg("frozen");
    await mustRun(here, ["init"]);
    const { code, stderr } = await run(here, ["state", "locks", "-freeze=incident"]);
    expect([code, stderr]).toEqual([1, expect.stringContaining('The "pg" backend ends a lock')]);
    expect(await mustRun(here, ["state", "locks"])).toBe("State: not locked\n");
  });

  it("plans a new state in read-only mode, and creates no table", async () => {
    const here = inPg("unwritten");
    const options = { dialect: "terraform", env: { LANDFORM_READ_ONLY: "1" } };
    expect(await here.run(["init"], options)).toMatchObject({ code: 0, stderr: "" });
    expect(await here.run(["plan", "-detailed-exitcode"], options)).toMatchObject({ code: 2, stderr: "" });
    const tables = "SELECT count(*) FROM information_schema.tables WHERE table_schema = 'unwritten'";
    expect(execFileSync("psql", [server.url, "-Atc", tables], { encoding: "utf8" })).toBe("0\n");
  });

  async function lockedStore(schema: string) {
    const { value: store } = await (await openBackendIn(sandbox(block(schema)))).open("default");
    assert(store?.locking?.holder);
    await store.write(Buffer.from("1"));
    const attempt = await store.locking.tryLock(newLockInfo("test", dialects.terraform));
    assert(attempt.kind === "locked");
    return { store, locking: store.locking, id: attempt.id };
  }
  const sessionOf = (id: string) => `FROM pg_stat_activity WHERE application_name = 'landform lock ${id}'`;

  it("are locked again after the connection breaks", async () => {
    const { store, locking, id } = await lockedStore("dropped");
    const pid = server.query(`SELECT pid ${sessionOf(id)}`).trim();
    server.query(`SELECT pg_terminate_backend(${pid})`);
    const relocked = `SELECT count(*) FROM pg_locks JOIN dropped.states ON objid = id WHERE locktype = 'advisory' AND pid != ${pid}`;
    await expect.poll(() => server.query(relocked), { interval: 500 }).toBe("1\n");
    expect(await store.write(Buffer.from("2"))).toEqual([]);
    expect(await locking.unlock(id)).toEqual({ kind: "unlocked" });
  });

  it("have the server's own time limits from the first change on, also in a new session", async () => {
    // A trigger records the settings of the session that writes.
    const { store, locking, id } = await lockedStore("patient");
    const settings =
      "SELECT string_agg(setting, ' ' ORDER BY name) FROM pg_settings WHERE name LIKE 'tcp_keepalives_%'";
    server.query(`CREATE TABLE patient.seen (settings text);
      CREATE FUNCTION patient.note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO patient.seen ${settings.replaceAll("'", "''")}; RETURN NULL; END';
      CREATE TRIGGER note AFTER UPDATE ON patient.states EXECUTE FUNCTION patient.note()`);
    await store.write(Buffer.from("2"));
    expect(await locking.beginChanges()).toMatchObject({ kind: "done" });
    await store.write(Buffer.from("3"));
    server.query(`SELECT pg_terminate_backend(pid, 5000) ${sessionOf(id)}`);
    await store.write(Buffer.from("4"));
    const own = server.query(settings);
    expect(server.query("SELECT * FROM patient.seen")).toBe(`3 30 10\n${own}${own}`);
    await locking.unlock(id);
  });

  it("are not written after another session has taken the lock", async () => {
    const { store, locking, id } = await lockedStore("taken");
    const steal = `SELECT pg_terminate_backend(pid) ${sessionOf(id)}; SELECT pg_advisory_lock(id) FROM taken.states;\n`;
    const thief = spawn("psql", [server.url]);
    thief.stdin.write(steal);
    const holder = { value: { id: expect.stringMatching(/^session-/) } };
    await expect.poll(() => locking.holder?.()).toMatchObject(holder);
    const lost = expect.stringContaining('the lock of workspace "default" was lost');
    expect(await store.write(Buffer.from("2"))).toMatchObject([{ detail: lost }]);
    expect(await locking.unlock(id)).toEqual({ kind: "failed", message: lost });
    thief.stdin.end();
    await once(thief, "exit");
  });

  async function openStore(schema: string, workspace = "default") {
    const { value: store, diagnostics } = await (await openBackendIn(sandbox(block(schema)))).open(workspace);
    expect(diagnostics).toEqual([]);
    assert(store?.locking);
    const { locking } = store;
    const info = newLockInfo("test", dialects.terraform);
    return { store, id: info.id, lock: () => locking.tryLock(info), unlock: () => locking.unlock(info.id) };
  }
  const advisoryLocks = () => server.query("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'");

  it("are created and locked side by side, with and without a row", async () => {
    const places = ["left", "right"].flatMap((schema) => ["default", "a", "b"].map((name) => [schema, name] as const));
    const stores = await Promise.all(places.map(([schema, name]) => openStore(`side_${schema}`, name)));
    expect(await Promise.all(stores.map(({ lock }) => lock()))).toMatchObject(places.map(() => ({ kind: "locked" })));
    const journals = await Promise.all(stores.map(async ({ store }) => store.sideObjects?.put("a", Buffer.from("a"))));
    expect(journals).toMatchObject(places.map(() => ({ kind: "done" })));
    await Promise.all(stores.map(({ unlock }) => unlock()));
    expect(advisoryLocks()).toBe("0\n");
  });

  it("exclude both tools during a first apply, before and after it has written the row", async () => {
    const [first, second] = [await openStore("first"), await openStore("first")];
    await first.lock();
    for (const data of ["1", "2"]) {
      expect(await second.lock()).toMatchObject({ kind: "held", holder: { id: first.id } });
      expect(server.query("SELECT pg_try_advisory_lock(-1)")).toBe("f\n");
      expect(await first.store.write(Buffer.from(data))).toEqual([]);
    }
    expect(await (await openStore("bystander")).store.locking?.holder?.()).toEqual({ kind: "done" });
    await first.unlock();
  });

  it("are not locked while Terraform creates one, before and after it has written the row", async () => {
    const { store, lock } = await openStore("theirs");
    const creator = spawn("psql", [server.url]);
    creator.stdin.write("SELECT pg_advisory_lock(-1);\n");
    await once(creator.stdout, "data");
    for (const data of ["1", "2"]) {
      expect(await lock()).toMatchObject({ kind: "held", holder: { id: expect.stringMatching(/^session-/) } });
      await store.write(Buffer.from(data));
    }
    expect(advisoryLocks()).toBe("1\n");
    creator.stdin.end();
    await expect.poll(advisoryLocks).toBe("0\n");
  });

  it("are not read from a table that has two rows for the workspace", async () => {
    const { value: store } = await (await openBackendIn(sandbox(block("doubled")))).open("default");
    server.query(`DROP TABLE doubled.states; CREATE TABLE doubled.states (id bigint, name text, data text);
      INSERT INTO doubled.states VALUES (1, 'default', 'old'), (1, 'default', 'new')`);
    expect(await store?.read()).toMatchObject({ diagnostics: [{ summary: expect.stringContaining("has 2 rows") }] });
  });

  it("have no side objects for a role that may use only the state's table", async () => {
    await openBackendIn(sandbox(block("limited")));
    server.query(
      "CREATE ROLE limited LOGIN; GRANT USAGE ON SCHEMA limited TO limited; GRANT ALL ON limited.states, global_states_id_seq TO limited",
    );
    const url = server.url.replace("tester", "limited").replace("disable", "prefer");
    const skips = ["schema", "table", "index"].map((name) => `skip_${name}_creation = true`).join("\n");
    const backend = await openBackendIn(sandbox(block("limited", url, skips)));
    const { value: store } = await backend.open("w");
    expect(await store?.sideObjects?.put("a", Buffer.from("a"))).toMatchObject({ kind: "denied" });
    expect(await backend.deleteWorkspace("w")).toEqual([]);
  });

  it.skipIf(!haveTerraform)("are shared with the real tool (needs terraform)", async () => {
    const here = inPg("shared");
    await mustRun(here, ["init"]);
    await mustRun(here, ["apply", "-auto-approve"]);
    await mustRun(here, ["workspace", "new", "w"]);
    await mustRun(here, ["apply", "-auto-approve"], "terraform");
    expect(await mustRun(here, ["plan"])).toContain("No changes.");
    expect(await mustRun(here, ["workspace", "list"], "terraform")).toBe("  default\n* w\n\n");
    await mustRun(here, ["workspace", "select", "default"]);
    expect(await mustRun(here, ["plan"], "terraform")).toContain("No changes.");
    await mustRun(here, ["workspace", "delete", "-force", "w"]);
    expect(server.query("SELECT name FROM shared.states")).toBe("default\n");
  });

  it("are not touched while another connection has the lock", async () => {
    const here = inPg("locked");
    await mustRun(here, ["init"]);
    await mustRun(here, ["apply", "-auto-approve"]);
    const holder = spawn("psql", [
      server.url,
      "-c",
      "SELECT pg_advisory_lock(id), pg_sleep(60) FROM locked.states WHERE name = 'default'",
    ]);
    while (server.query("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'") === "0\n") await setTimeout(100);
    expect((await run(here, ["plan"])).stderr).toContain("Error message: Workspace is already locked: default\n");
    await mustRun(here, ["plan", "-lock=false"]);
    holder.kill();
    server.query(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE '%pg_sleep(60)%' AND pid != pg_backend_pid()",
    );
    await mustRun(here, ["plan", "-lock-timeout=20s"]);
    expect(server.query("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")).toBe("0\n");
  });

  it("tell why the database can't be used", async () => {
    const here = sandbox({
      "main.tf":
        'terraform {\n  backend "pg" {\n    conn_str = "host=127.0.0.1 port=1 user=u password=p4ss dbname=d"\n  }\n}\n',
    });
    const { stderr } = await run(here, ["init"]);
    expect(stderr).toContain("Error: dial tcp 127.0.0.1:1: connect: connection refused\n");
    here.write({
      "main.tf": here.read("main.tf").replace(/"host.*"/, `"${server.url.replace("disable", "require")}"`),
    });
    expect((await run(here, ["init"])).stderr).toContain("Error: pq: SSL is not enabled on the server\n");
  });
});
