// @module-tag release
// HISTORY_APPLIES=50 makes the comparison with pulled states longer.
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { recordHttp } from "../../oracles/footprint/recorders.mjs";
import { servers } from "../../support/backends.mjs";
import { useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, runCommand, sandbox } from "../../support/sandbox.js";
import { haveFakeGcs } from "../../support/servers/gcs.mjs";
import { backendBlock } from "../../support/servers/loopback.mjs";
import { haveMoto, startMoto } from "../../support/servers/moto.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { openBackendIn } from "../../support/store-contract.js";

const applies = Number(process.env.HISTORY_APPLIES ?? 4);
const code = (input) => `resource "terraform_data" "a" {\n  count = 2\n  input = "${input}"\n}\n`;

async function startS3() {
  const moto = await startMoto();
  await moto.ask("/plain", { method: "PUT" });
  await moto.ask("/states", { method: "PUT" });
  const body = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
  await moto.ask("/states?versioning", { method: "PUT", body });
  const offline = {
    skip_credentials_validation: true,
    skip_requesting_account_id: true,
    skip_metadata_api_check: true,
  };
  const settings = { ...offline, region: "us-east-1", use_path_style: true, use_lockfile: true };
  const block = (key, bucket = "states", s3 = moto.url) =>
    backendBlock("s3", { ...settings, bucket, key, endpoints: { s3 } });
  return { ...moto, block };
}

async function startGcs() {
  const gcs = await servers.gcs();
  const create = (bucket) =>
    fetch(`${gcs.url}/storage/v1/b?project=p`, { method: "POST", body: JSON.stringify(bucket) });
  await create({ name: "plain" });
  await create({ name: "versioned", versioning: { enabled: true } });
  return { ...gcs, block: (name, bucket = "versioned") => backendBlock("gcs", { ...gcs.settings(name), bucket }) };
}

async function historyOf(block, env, workspace = "default") {
  const { value: store } = await (await openBackendIn(sandbox({ "main.tf": block }), env)).open(workspace);
  const items = [];
  for await (const item of store.history.entries()) items.push(item.value ?? item);
  return { history: store.history, items };
}

/** A Git checkout. Its root module is `app`. */
function checkout(block, env, files = {}) {
  const box = sandbox({ "app/backend.tf": block, "app/main.tf": code("first"), ...files });
  const directory = `${box.directory}/app`;
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.com", ...args], {
      cwd: directory,
    }).toString();
  git("init", "-q", "..");
  git("add", "..");
  const commit = (input) => {
    box.write({ "app/main.tf": code(input) });
    git("commit", "-qam", input);
    return git("rev-parse", "HEAD").trim();
  };
  async function run(line, options = {}) {
    const result = await runCommand(directory, line.split(" "), { ...options, env: { ...env, ...options.env } });
    expect(result.code, `${line}: ${result.stderr}`).toBe(0);
    return result.stdout;
  }
  const read = () => historyOf(block, env);
  return { box, commit, run, read, lastAuthor: async () => (await read()).items[0].author };
}

describe.each([
  { name: "s3", start: startS3, needs: "moto_server", isInstalled: haveMoto, source: "note" },
  { name: "gcs", start: startGcs, needs: "fake-gcs-server", isInstalled: haveFakeGcs, source: "lock" },
])("on $name", ({ name, start, needs, isInstalled, source }) => {
  describe.skipIf(!isInstalled)(`(needs ${needs})`, () => {
    let server: Awaited<ReturnType<typeof start>>;
    beforeAll(async () => {
      server = await start();
    });
    afterAll(() => server.close());

    it.skipIf(!haveTerraform)(
      "has an entry for each apply of both tools (needs terraform)",
      { timeout: applies * 30_000 },
      async () => {
        const { commit, run, read } = checkout(server.block("both"), server.env);
        const terraform = { program: "terraform" };
        await run("init", terraform);
        const pulls = [];
        for (let index = 0; index < applies; index++) {
          const isOurs = index % 2 === 1;
          const id = commit(`value-${index}`);
          const env = { LANDFORM_REMOTE_JOURNAL: "snapshots", LANDFORM_SNAPSHOT_INTERVAL: "0" };
          await run("apply -auto-approve -parallelism=1", isOurs ? { env } : terraform);
          pulls.unshift({ state: JSON.parse(await run("state pull", terraform)), commit: isOurs ? id : undefined });
        }
        const { history, items } = await read();
        // On gcs, init stores an empty state first.
        expect(items.length).toBe(applies + (name === "gcs" ? 1 : 0));
        for (const [index, { state, commit }] of pulls.entries()) {
          const { versions, author } = items[index];
          const stored = JSON.parse(Buffer.from((await history.read(versions[0].id)).value).toString());
          expect([stored.resources, versions[0].serial]).toEqual([state.resources, state.serial]);
          expect(await history.serialOf(versions[0].id)).toEqual({ kind: "done", value: state.serial });
          if (commit !== undefined) expect(versions.length).toBeGreaterThan(1);
          expect(author).toMatchObject({
            source: commit ? source : "lock",
            command: "apply",
            user: items[0].author.user,
          });
          expect([author.commit, author.isDirty]).toEqual([commit, undefined]);
        }
        for (const id of ["1", "no such/version"])
          expect(await history.read(id)).toEqual({ kind: "done", value: undefined });
      },
    );

    it("notes a saved plan's commit, uncommitted changes, and commands without their arguments", async () => {
      const { box, commit, run, lastAuthor } = checkout(server.block("notes"), server.env);
      const planned = commit("planned");
      await run("init");
      await run("plan -out=saved");
      const later = commit("later");
      await run("apply saved");
      const user = expect.stringContaining("@");
      expect(await lastAuthor()).toEqual({ source, user, command: "apply", commit: planned });
      box.write({ "app/main.tf": code("edited") });
      await run("state rm terraform_data.a[0]");
      expect(await lastAuthor()).toEqual({ source, user, command: "state rm", commit: later, isDirty: true });
      await run("plan -all -out=all");
      const last = commit("last");
      await run("apply -all all");
      expect(await lastAuthor()).toEqual({ source, user, command: "apply", commit: later, isDirty: true });
      await run("destroy -auto-approve");
      expect(await lastAuthor()).toEqual({ source, user, command: "destroy", commit: last });
      box.write({ "app/notes.txt": "", "app/.terraform/modules/m/main.tf": "" });
      await run("apply -auto-approve");
      expect(await lastAuthor()).toEqual({ source, user, command: "apply", commit: last });
      box.write({ "app/local.auto.tfvars": "" });
      await run("taint terraform_data.a[0]");
      expect(await lastAuthor()).toEqual({ source, user, command: "taint", commit: last, isDirty: true });
      box.write({ ".git/info/exclude": "*.tfvars", "app/new module/main.tf": "" });
      await run("state rm terraform_data.a[0]");
      expect(await lastAuthor()).toEqual({ source, user, command: "state rm", commit: last, isDirty: true });
    });

    it("says that a bucket keeps no versions", async () => {
      const { run, read } = checkout(server.block("app", "plain"), server.env);
      await run("init");
      await run("apply -auto-approve");
      expect((await read()).items).toMatchObject([{ kind: "unversioned" }]);
    });

    if (name === "s3")
      it("writes without a note that the server refuses, and asks Git only if it has to", async () => {
        const refusal = { status: 400, body: "<Error><Code>InvalidArgument</Code></Error>" };
        const proxy = await recordHttp(server.url, ({ headers }) =>
          "x-amz-meta-landform-writer" in headers ? { kind: "note", refusal } : "other",
        );
        onTestFinished(proxy.close);
        const { box, commit, run } = checkout(server.block("refused", "states", proxy.url), server.env, { trace: "" });
        commit("value");
        const env = { GIT_TRACE: `${box.directory}/trace` };
        await run("init");
        await run("plan", { env });
        await run("plan -all", { env });
        expect(box.read("trace")).not.toContain("git status");
        await run("apply -auto-approve", { env });
        expect(box.read("trace").match(/built-in: git status --porcelain=v2/g)).toHaveLength(1);
        expect(proxy.requests).toContain("note");
        expect(await run("state list")).toContain("terraform_data.a[1]");
      });
  });
});

describe.skipIf(!havePostgres)(`on a server (${withoutPostgres})`, () => {
  const server = useRunServer();

  it("has the server's versions, authors and runs", async () => {
    const workspace = await server.workspace({ "auto-apply": true });
    const runs = [];
    for (const input of ["one", "two"]) {
      runs.unshift(await server.startRun(workspace, code(input)));
      expect((await server.settled(runs[0])).status).toBe("applied");
    }
    const settings = { hostname: server.env.TF_CLOUD_HOSTNAME, organization: "default" };
    const lines = Object.entries(settings).map(([name, value]) => `${name} = "${value}"`);
    const body = `{\n${lines.join("\n")}\nworkspaces { name = "${workspace.name}" }\n}`;
    const filter = `filter[organization][name]=default&filter[workspace][name]=${workspace.name}`;
    const listed = await server.api("GET", `/state-versions?${filter}`);
    for (const type of ["cloud", 'backend "remote"']) {
      const localName = type === "cloud" ? workspace.name : "default";
      const { history, items } = await historyOf(`terraform {\n${type} ${body}\n}`, server.env, localName);
      const user = listed[0].attributes["created-by"];
      expect(items.map(({ author }) => author)).toEqual(runs.map((run) => ({ source: "server", user, run })));
      expect(items.flatMap(({ versions }) => versions.map(({ id, serial }) => [id, serial]))).toEqual(
        listed.map(({ id, attributes }) => [id, attributes.serial]),
      );
      expect(Buffer.from((await history.read(items[1].versions[0].id)).value).toString()).toContain('"one"');
      expect(await history.read("sv-missing")).toEqual({ kind: "done", value: undefined });
    }
    const box = sandbox({ "main.tf": `terraform {\ncloud ${body}\n}` });
    expect((await box.run(["init"], { env: server.env })).code).toBe(0);
    const { stdout } = await box.run(["state", "diff", "-no-color"], { env: server.env });
    expect(stdout).toContain("~ terraform_data.a[0]\n      ~ input = (hidden)\n");
    expect(stdout).not.toMatch(/\b(?:one|two)\b/);
  });
});
