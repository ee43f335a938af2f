import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { startPostgres } from "../../../packages/server/src/dev/private-postgres.js";
import { haveGitHubDescriptions } from "../../support/forges/github-description.js";
import { startGitHubStandIn } from "../../support/forges/github-stand-in.js";
import { haveMoto, startMoto } from "../../support/moto-server.js";
import { havePostgres } from "../../support/postgres-server.js";
import { RunServer, until } from "../../support/run-server.js";
import { cleanEnvironment, landform, sandbox } from "../../support/sandbox.js";

const stored = fileURLToPath(new URL("../../released/stored", import.meta.url));

/** A copy of a stored directory. `run` expects the exit code `code`, and resolves to all output. */
function copyOf(name: string, env = {}) {
  const box = sandbox();
  cpSync(path.join(stored, name), box.directory, { recursive: true });
  const run = async (command: string, code = 0, variables = {}) => {
    const result = await box.run(command.split(" "), { env: { ...env, ...variables } });
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return result.stdout + result.stderr;
  };
  return { ...box, run };
}

/** The empty S3 bucket `states`, and the variables that lead to it. */
async function startBucket() {
  const moto = await startMoto();
  onTestFinished(moto.close);
  await moto.ask("/states", { method: "PUT" });
  const credentials = { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_EC2_METADATA_DISABLED: "true" };
  return { moto, env: { AWS_ENDPOINT_URL: moto.url, ...credentials } };
}

/** A `server -dev` that has started on a stored database. */
async function restoredServer(name: string): Promise<RunServer> {
  const server = new RunServer();
  server.directory = mkdtempSync(path.join(tmpdir(), "landform-server-"));
  const file = (each: string) => path.join(server.directory, each);
  for (const each of ["server-key", "token"]) cpSync(path.join(stored, name, each), file(each));
  writeFileSync(file("database-password"), "password");
  const postgres = await startPostgres(file("postgres"), "password", process.env);
  try {
    const dump = gunzipSync(readFileSync(path.join(stored, name, "database.sql.gz")));
    const input = `${dump.toString()}\nUPDATE public.tokens SET expires_at = now() + interval '30 days' WHERE name = 'admin';`;
    execFileSync("psql", ["-q", "-v", "ON_ERROR_STOP=1", postgres.url], { input, stdio: "pipe" });
  } finally {
    await postgres.stop();
  }
  onTestFinished(() => server.remove());
  await server.start();
  expect(server.token).toBe(readFileSync(path.join(stored, name, "token"), "utf8").trim());
  return server;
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

it("applies a released plan of a TypeScript program, under a released policy", { tags: ["long"] }, async () => {
  const { run } = copyOf("typescript");
  await run("apply -policy=keep.ts tfplan");
  expect(await run("output -raw names")).toBe("A,B");
  await run("plan -detailed-exitcode");
  expect(await run("destroy -auto-approve -policy=keep.ts", 1)).toContain("it stays");
});

it("runs a TypeScript configuration that was written against a release", { tags: ["long"] }, () => {
  const script = path.join(stored, "..", "programs.sh");
  const { stdout, stderr } = spawnSync("bash", [script, landform], { env: cleanEnvironment(), encoding: "utf8" });
  expect(stdout, stderr).toBe("ok programs\n");
});

it("applies a released plan with computed values, a policy and a lifecycle rule", { tags: ["long"] }, async () => {
  const { run } = copyOf("computed-plan");
  await run("apply -policy=short.ts tfplan");
  expect(await run("output -raw length")).toBe("8");
  await run("plan -var stage=prod -detailed-exitcode");
  expect(await run("plan -var stage=prod -destroy -no-color", 1)).toContain("instance cannot be destroyed");
});

it("applies a released plan of Terragrunt units, and hides what their released marks call secret", {
  tags: ["long"],
}, async () => {
  const { run, write, directory } = copyOf("units");
  write({ ".git/HEAD": "" });
  await run("apply -all all.plan");
  for (const unit of ["db", "app"]) {
    // The name of a unit's working copy depends on where the unit is.
    const cache = path.join(directory, unit, ".terragrunt-cache");
    const state = readdirSync(cache, { recursive: true, encoding: "utf8" }).find(
      (name) => name.endsWith(".tfstate") && !name.includes(".terraform"),
    );
    cpSync(path.join(stored, "units", "applied", unit), path.join(cache, path.dirname(state)), { recursive: true });
  }
  write({ "app/terragrunt.hcl": "" });
  const plan = await run("plan -all -no-color");
  expect(plan).toContain("1 to change");
  expect(plan).not.toMatch(/stored-secret/i);
});

it("applies a released plan that moves an object to another state", async () => {
  const { run, read } = copyOf("moves");
  await run("show -all all.plan");
  await run("apply -all all.plan");
  expect(await run("-chdir=data output -raw password")).toBe(read("password"));
  expect(await run("-chdir=app state list")).toBe("terraform_data.web\n");
  await run("plan -all -detailed-exitcode");
});

it("reads released lint blocks, and keeps the members of lint -json", async () => {
  const { run, read, write } = copyOf("lint");
  write({ ".git/HEAD": "" });
  const { format_version: _, ...released } = JSON.parse(read("findings.json"));
  const withoutWording = released.diagnostics.map(({ detail: _, ...rest }) => ({
    ...rest,
    detail: expect.any(String),
  }));
  expect(JSON.parse(await run("lint -recursive -json", 2))).toMatchObject({
    ...released,
    format_version: expect.stringMatching(/^1\./),
    diagnostics: withoutWording,
  });
});

/** A forge on which the stored pull request has been merged. `apply` is the command that follows the merge. */
async function mergeStoredPull(name: string, variables = {}) {
  const { model, service, botName, close } = await startGitHubStandIn();
  onTestFinished(close);
  const { env } = await startBucket();
  const { run, read, directory } = copyOf(name, {
    ...env,
    ...variables,
    LANDFORM_FORGE_TOKEN: "token-of-bot",
    LANDFORM_REVIEW_KEY: "0123456789abcdef0123456789abcdef",
  });
  const git = (line: string) => execFileSync("git", line.split(" "), { cwd: directory, encoding: "utf8" }).trim();
  git("clone -q -b change repository.bundle repo");
  const [base, head] = git("-C repo rev-parse origin/main HEAD").split("\n");
  model.branches.set("main", model.addCommit([], {}, "start", base));
  model.branches.set("change", model.addCommit([base], {}, "change", head));
  const pull = await model.openPull("change");
  model.comments.push({ id: model.nextId(), pull, author: botName, body: read("comment.txt") });
  for (const [commit, context] of [
    [base, "landform/apply"],
    [head, "landform/plan"],
  ])
    model.statuses.push({ id: model.nextId(), commit, context, author: botName, state: "success", description: "" });
  await model.merge(pull, { style: "fast-forward-only" });
  return { run, apply: `-chdir=repo ci apply -forge=github -url=${service.origin} -repository=team/infra` };
}

describe.skipIf(!haveGitHubDescriptions || !haveMoto)(
  "a released comment (needs GitHub's descriptions and moto_server)",
  { tags: ["long"] },
  () => {
    it("is applied from record 1", async () => {
      const { run, apply } = await mergeStoredPull("pull-request");
      await run(apply);
      expect(await run("-chdir=repo/app state show terraform_data.a")).toContain("reviewed");
    });

    it("is applied from record 2, which has a secret and a value that a review block ignores", async () => {
      const variables = { TF_VAR_built: "tuesday", TF_VAR_token: "stored-secret-77" };
      const { run, apply } = await mergeStoredPull("pull-request-2", variables);
      expect(await run(apply, 1, { TF_VAR_size: "other" })).toContain("input.size");
      await run(apply, 0, { TF_VAR_size: "reviewed" });
      expect(await run("-chdir=repo/app state show terraform_data.a")).toMatch(/tuesday.*reviewed/s);
    });
  },
);

it.skipIf(!haveMoto)("recovers a released remote journal (needs moto_server)", { tags: ["long"] }, async () => {
  const { moto, env } = await startBucket();
  const bucket = path.join(stored, "remote-journal", "bucket");
  for (const key of readdirSync(bucket))
    await moto.ask(`/states/${key}`, { method: "PUT", body: readFileSync(path.join(bucket, key)) });
  const { run } = copyOf("remote-journal", env);
  await run("init");
  const plan = await run("plan -no-color -lock-timeout=2m");
  expect(plan).toContain("Plan: 1 to add");
  expect(plan).toContain("time_sleep.unfinished (create)");
  expect(plan).toContain("ba7dad83-da18-4238-b8f0-1ca8e1c72f4c");
});

it.skipIf(!havePostgres)(
  "continues with a released server's database (needs PostgreSQL)",
  { tags: ["long"] },
  async () => {
    const server = await restoredServer("server");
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
  },
);

/** A directory with a stand-in for `ssh`, which serves one repository, and only to the holder of the stored key. */
function privateRepository(): string {
  const lineOfKey = "2gAAAAtzc2gtZWQyNTUxOQAAACCBWtbRLOXhHQFkb5PwX+8v/5AfQMZD574qtGbQ5ZdoCw";
  const { directory, write } = sandbox({ "private/main.tf": 'output "word" { value = "private" }' });
  for (const line of ["init -q -b main", "add -A", "-c user.name=t -c user.email=t@example.test commit -qm start"])
    execFileSync("git", line.split(" "), { cwd: path.join(directory, "private") });
  write({
    ssh: `#!/bin/sh\ncat "$HOME"/.ssh/* | grep -qF '${lineOfKey}' || exit 255\nexec git upload-pack '${directory}/private'\n`,
  });
  chmodSync(path.join(directory, "ssh"), 0o755);
  return directory;
}

it.skipIf(!havePostgres)(
  "continues with a released server's module, SSH key, pool, connection and waiting run (needs PostgreSQL)",
  { tags: ["long"] },
  async () => {
    const server = await restoredServer("server-0.3");
    const workspace = await server.api("GET", "/organizations/default/workspaces/kept");
    const word = async () => (await server.state(workspace)).outputs.word.value;
    const waiting = "run-sXY75KM12qiSvaK5";
    expect(await server.run(waiting)).toMatchObject({ status: "planned" });
    await server.api("POST", `/runs/${waiting}/actions/apply`, {});
    await server.untilLogged(waiting, "Waiting for a worker of the pool inside");

    const env = {
      PATH: `${privateRepository()}${path.delimiter}${process.env.PATH}`,
      SSL_CERT_FILE: server.env.SSL_CERT_FILE,
    };
    const worker = await server.startWorkerWith(env, "-pool=default/inside");
    onTestFinished(() => void worker.kill("SIGKILL"));
    expect(await server.settled(waiting), await server.log(waiting, "apply")).toMatchObject({ status: "applied" });
    expect(await word()).toBe("waiting-listed-private");

    const listed = `module "listed" { source = "${server.env.TF_CLOUD_HOSTNAME}/default/listed/null" }\n`;
    await server.apply(
      workspace,
      `${listed}module "private" { source = "git::ssh://git@127.0.0.1/private.git" }
      output "word" { value = "next-\${module.listed.word}-\${module.private.word}" }`,
    );
    expect(await word()).toBe("next-listed-private");
    const client = sandbox({ "main.tf": listed });
    expect(await client.run(["get"], { env: server.env })).toMatchObject({ code: 0 });
    expect(client.read(".terraform/modules/listed/main.tf")).toContain("listed");

    // That release let runs read every repository, and stored assessments-enforced and e-mail without effect.
    const [connection] = await server.api("GET", "/organizations/default/oauth-clients");
    expect(connection.attributes["readable-repositories"]).toEqual(["*"]);
    expect(workspace.attributes).toMatchObject({ "assessments-enabled": false, "drift-interval-seconds": 86400 });
    const headers = { Cookie: await server.signIn(server.token) };
    const page = async (name: string) => (await server.send("GET", `/app/default/${name}`, { headers })).text;
    expect(await page("@forges")).toContain("Narrow its readable repositories");
    expect(await page("kept/notifications")).toContain("are not sent, because no mail server is set");
  },
);
