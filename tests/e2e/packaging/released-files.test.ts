import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { startPostgres } from "../../../packages/server/src/dev/private-postgres.js";
import { haveMoto, startMoto } from "../../support/moto-server.js";
import { havePostgres } from "../../support/postgres-server.js";
import { RunServer, until } from "../../support/run-server.js";
import { cleanEnvironment, landform, sandbox } from "../../support/sandbox.js";

const stored = fileURLToPath(new URL("../../released/stored", import.meta.url));

/** A copy of a stored directory. `run` expects the exit code `code`, and resolves to all output. */
function copyOf(name: string, env = {}) {
  const box = sandbox();
  cpSync(path.join(stored, name), box.directory, { recursive: true });
  const run = async (command: string, code = 0) => {
    const result = await box.run(command.split(" "), { env });
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return result.stdout + result.stderr;
  };
  return { ...box, run };
}

it("opens the state, saved plan, encrypted state and journal that release 0.1.0 wrote", () => {
  const check = path.join(stored, "check.sh");
  const { status, stdout, stderr } = spawnSync("sh", [check, landform], { env: cleanEnvironment(), encoding: "utf8" });
  expect({ status, stdout, stderr }).toEqual({
    status: 0,
    stdout: "ok state\nok plan\nok encrypted\nok journal\n",
    stderr: "",
  });
});

it("adopts a released journal only on request if its state file has been deleted", async () => {
  const { run, directory } = copyOf("journal");
  rmSync(path.join(directory, "terraform.tfstate"));
  expect(await run("plan -no-color")).toContain("to = terraform_data.finished[0]");
  expect(await run("state recover -adopt")).toContain("Adopted terraform_data.finished[1]");
});

it("applies a released plan of many states", async () => {
  const { run } = copyOf("many-states");
  await run("apply -all all.plan");
  const id = await run("-chdir=net output -raw id");
  expect(id).toMatch(/^[0-9a-f]{8}$/);
  expect(await run("-chdir=app output -raw id")).toBe(id);
});

it("applies a released plan of a TypeScript program, under a released policy", async () => {
  const { run } = copyOf("typescript");
  await run("apply -policy=keep.ts tfplan");
  expect(await run("output -raw names")).toBe("A,B");
  await run("plan -detailed-exitcode");
  expect(await run("destroy -auto-approve -policy=keep.ts", 1)).toContain("it stays");
});

it.skipIf(!haveMoto)("recovers a released remote journal (needs moto_server)", async () => {
  const moto = await startMoto();
  onTestFinished(moto.close);
  await moto.ask("/states", { method: "PUT" });
  const bucket = path.join(stored, "remote-journal", "bucket");
  for (const key of readdirSync(bucket))
    await moto.ask(`/states/${key}`, { method: "PUT", body: readFileSync(path.join(bucket, key)) });
  const credentials = { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_EC2_METADATA_DISABLED: "true" };
  const { run } = copyOf("remote-journal", { AWS_ENDPOINT_URL: moto.url, ...credentials });
  await run("init");
  const plan = await run("plan -no-color -lock-timeout=2m");
  expect(plan).toContain("Plan: 1 to add");
  expect(plan).toContain("time_sleep.unfinished (create)");
  expect(plan).toContain("ba7dad83-da18-4238-b8f0-1ca8e1c72f4c");
});

it.skipIf(!havePostgres)("continues with a released server's database (needs PostgreSQL)", async () => {
  const server = new RunServer();
  server.directory = mkdtempSync(path.join(tmpdir(), "landform-server-"));
  const file = (name: string) => path.join(server.directory, name);
  for (const name of ["server-key", "token"]) cpSync(path.join(stored, "server", name), file(name));
  writeFileSync(file("database-password"), "password");
  const postgres = await startPostgres(file("postgres"), "password", process.env);
  try {
    const dump = gunzipSync(readFileSync(path.join(stored, "server", "database.sql.gz")));
    const input = `${dump.toString()}\nUPDATE public.tokens SET expires_at = now() + interval '30 days' WHERE name = 'admin';`;
    execFileSync("psql", ["-q", "-v", "ON_ERROR_STOP=1", postgres.url], { input, stdio: "pipe" });
  } finally {
    await postgres.stop();
  }
  onTestFinished(() => server.remove());
  await server.start();
  expect(server.token).toBe(readFileSync(path.join(stored, "server", "token"), "utf8").trim());

  const { run, read, write } = copyOf("server", server.env);
  write({ saved: read("saved").replace("127.0.0.1:18443", server.env.TF_CLOUD_HOSTNAME) });
  await run("init");
  expect(await run("output -raw length")).toBe("5");
  await run("apply saved");
  expect(await run("output -raw length")).toBe("12");
  // Without the encrypted variable, the length would go back to that of the default.
  await run("plan -detailed-exitcode");

  const waiting = "run-1e4jbRgaaKBmtMgc";
  expect(await server.run(waiting)).toMatchObject({ status: "planned" });
  await server.api("POST", `/runs/${waiting}/actions/apply`, {});
  await until(async () => (await server.run(waiting)).status === "applied");
});
