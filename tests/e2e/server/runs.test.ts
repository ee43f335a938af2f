// @module-tag long
import { execSync } from "node:child_process";
import { createHash, createHmac } from "node:crypto";
import { copyFileSync, existsSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { text as textOf } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { lostFile, volumeWithFile } from "../../support/lost-file.js";
import { archiveOf, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { isOnPath, listen } from "../../support/servers/loopback.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { sharedDirectory } from "../../support/shared-directory.js";
import { storeApplied, storeState } from "./store-state.js";

const item = (name: string, body = "") => `resource "terraform_data" "${name}" {\n${body}\n}\n`;
const exec = (command: string) => `provisioner "local-exec" { command = ${JSON.stringify(command)} }`;

describe.skipIf(!havePostgres)(`runs on the server (${withoutPostgres})`, () => {
  const server = useRunServer();
  const setVariable = ({ id }, attributes) => server.api("POST", `/workspaces/${id}/vars`, resource(attributes));

  it("targets and replaces a component", async () => {
    const workspace = await server.workspace({ name: "components" });
    const program = `import { component, resource } from "landform/config";
      for (const key of ["api", "api_v2"]) component(key, () => resource("terraform_data", "table", {}));`;
    await server.apply(workspace, { "main.tf.ts": program }, { "target-addrs": ["component.api"] });
    expect((await server.state(workspace)).resources.map(({ name }) => name)).toEqual(["api_table"]);
    const id = await server.apply(workspace, { "main.tf.ts": program }, { "replace-addrs": ["component.api"] });
    expect(await server.log(id, "apply")).toContain("2 added, 0 changed, 1 destroyed");
  });

  it("fails a run whose apply has lost an object, and the next run restores it", async () => {
    const [workspace, world] = [await server.workspace({ name: "losing" }), sharedDirectory()];
    const headers = { Cookie: await server.signIn(server.token) };
    const main = volumeWithFile(`${world.path}/note`);
    await storeApplied(server, workspace, sandbox({ "main.tf": main }));
    const id = await server.startRun(workspace, main, {
      "auto-apply": true,
      "replace-addrs": ["terraform_data.volume"],
    });
    expect(await server.settled(id)).toMatchObject({ status: "errored" });
    const { text } = await server.send("GET", `/app/default/losing/runs/${id}`, { headers });
    expect(text).toMatch(/notice bad">Objects were lost[^<]*local_file\.note/);
    expect(await server.log(await server.apply(workspace, main), "apply")).toContain("1 added, 0 changed, 0 destroyed");
  });

  it("fails a run without changes while an object is unconfirmed, until a person accepts it", async () => {
    const [workspace, world] = [await server.workspace({ name: "unconfirmed" }), sharedDirectory()];
    const headers = { Cookie: await server.signIn(server.token) };
    const page = async () => (await server.send("GET", "/app/default/unconfirmed", { headers })).text;
    const run = async (generation) => {
      const main = volumeWithFile(`${world.path}/note`, generation);
      return (await server.settled(await server.startRun(workspace, main, { "auto-apply": true, refresh: false })))
        .status;
    };
    const act = (action, links = {}) =>
      server.api("POST", `/workspaces/${workspace.id}/actions/${action}`, resource({}, links));
    expect(await run(1)).toBe("applied");
    const before = await server.api("GET", `/workspaces/${workspace.id}/current-state-version`);
    expect(await run(2)).toBe("errored");
    await act("dismiss-interruption");
    expect(await run(2)).toBe("errored");
    expect(await page()).toMatch(/Objects are unconfirmed.*<code>local_file\.note.*Accept/s);
    await expect(act("accept-objects", { "state-version": before.id })).rejects.toThrow("The state has changed");
    await act("accept-objects");
    expect(await page()).not.toContain("Objects are unconfirmed");
    expect(await run(2)).toBe("planned_and_finished");
  });

  it("lists a workspace whose exact apply has lost an object, until that is restored", async () => {
    const [workspace, world] = [await server.workspace({ name: "lossy" }), sharedDirectory()];
    const headers = { Cookie: await server.signIn(server.token) };
    const page = async (route: string) => (await server.send("GET", `/app/default${route}`, { headers })).text;
    const main = { "main.tf": volumeWithFile(`${world.path}/note`), "landform.hcl": "exact = true" };
    await storeApplied(server, workspace, sandbox(main));
    const id = await server.apply(workspace, main, { "replace-addrs": ["terraform_data.volume"] });
    const { drift } = (await server.api("GET", `/workspaces/${workspace.id}`)).attributes;
    expect(drift).toMatchObject({ status: "drifted", "run-id": id, addresses: lostFile.addresses });
    expect(await page("?name=lossy")).toMatch(/<h2>Needs attention.*Drifted in its apply/s);
    expect(await page(`/lossy/runs/${id}`)).toMatch(/notice attention">Objects were lost[^<]*local_file\.note/);

    const fix = await server.api("POST", `/workspaces/${workspace.id}/actions/fix-drift`);
    await server.settled(fix.id);
    await server.api("POST", `/runs/${fix.id}/actions/apply`);
    expect(await server.settled(fix.id)).toMatchObject({ status: "applied" });
    expect(await server.log(fix.id, "apply")).toContain("1 added, 0 changed, 0 destroyed");
    expect(await page("?name=lossy")).not.toContain("Drifted in its apply");
  });

  it("applies one run at a time, in order, while plans pass", async () => {
    const workspace = await server.workspace();
    const first = await server.startRun(workspace, item("a"));
    const second = await server.startRun(workspace, item("a") + item("b"), { "auto-apply": true });
    const dropped = await server.startRun(workspace, item("c"), { "auto-apply": true });
    await server.settled(first);
    const speculative = await server.startRun(workspace, item("c"), { "plan-only": true });
    expect(await server.settled(speculative)).toMatchObject({ status: "planned_and_finished" });
    expect(await server.run(second)).toMatchObject({ status: "pending" });
    await expect(server.api("POST", `/workspaces/${workspace.id}/actions/lock`)).rejects.toThrow(
      `locked by Run ${first}`,
    );
    await expect(server.api("POST", `/workspaces/${workspace.id}/actions/force-unlock`)).rejects.toThrow(
      "discard that run",
    );
    await server.api("POST", `/runs/${dropped}/actions/cancel`);
    await server.api(
      "POST",
      `/runs/${first}/actions/apply`,
      { comment: "fine" },
      await server.createToken("apply", undefined, "dana"),
    );
    expect(await server.settled(second)).toMatchObject({ status: "applied" });
    expect(await server.log(second, "plan")).toContain("Plan: 1 to add");
    expect((await server.state(workspace)).resources.map(({ name }) => name)).toEqual(["a", "b"]);
    const approval = (await server.api("GET", `/runs/${first}/run-events`)).find(
      ({ attributes }) => attributes.action === "confirmed",
    );
    expect(approval.attributes).toMatchObject({
      "actor-name": "dana",
      description: "fine",
      "created-at": expect.stringMatching(/^20/),
    });
    await expect(server.api("POST", `/runs/${first}/actions/apply`)).rejects.toThrow("409");
  });

  describe("an apply after its workspace was renamed", () => {
    const files = {
      "envs/prod/main.tf": `variable "zones" { type = list(string) }
        variable "size" { type = number }
        variable "session" { ephemeral = true }
        variable "TFC_WORKSPACE_NAME" {}
        ${item("a", `input = abspath(path.module)\n${exec("echo in $REGION")}`)}
        ${item("named", exec("echo in $TFC_WORKSPACE_SLUG"))}
        ${item("noisy", exec("printf 'grün \\033[2J\\003\\n'"))}
        output "all" { value = [var.zones, var.size, file("link.txt")] }
        output "names" { value = [terraform.workspace, var.TFC_WORKSPACE_NAME, terraform_data.named.output] }`,
      "envs/prod/terraform.tfvars": 'zones = ["z"]\nsize = 0',
      "envs/prod/link.txt": { type: "symlink", linkname: "../../shared.txt" },
      "shared.txt": "shared",
    };
    let workspace: { id: string };
    let run: string;

    beforeAll(async () => {
      workspace = await server.workspace({ name: "before", "working-directory": "envs/prod" });
      await setVariable(workspace, { key: "zones", value: '["a", "b"]', hcl: true });
      await setVariable(workspace, { key: "size", value: "1" });
      await setVariable(workspace, { key: "session", value: "short-lived" });
      await setVariable(workspace, { key: "undeclared", value: "x" });
      await setVariable(workspace, { key: "REGION", value: "north", category: "env" });
      run = await server.startRun(workspace, files, { variables: [{ key: "size", value: "3" }] });
      expect((await server.settled(run)).status, await server.log(run, "plan")).toBe("planned");
      await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ name: "after" }));
      await server.api("POST", `/runs/${run}/actions/apply`);
      expect((await server.settled(run)).status, await server.log(run, "apply")).toBe("applied");
    });

    it("has the plan's variables, files and paths", async () => {
      expect((await server.state(workspace)).outputs.all.value).toEqual([["a", "b"], 3, "shared"]);
      expect(await server.log(run, "apply")).toContain("in north");
      expect(await server.log(run, "plan")).toContain("Warning: Value for undeclared variable");
    });

    it("has the names that the plan was made under", async () => {
      expect(await server.log(run, "apply")).toContain("in default/before");
      expect((await server.state(workspace)).outputs.names.value).toEqual(["before", "before", null]);
    });

    it("serves its log in pieces of any size, with one start and one end", async () => {
      const { attributes } = await server.api("GET", `/applies/${run.replace("run", "apply")}`);
      const whole = await server.log(run, "apply");
      expect(whole).toMatch(/^\x02\n\n\n[^\x00-\x09\x0b-\x1f]*grün[^\x00-\x09\x0b-\x1f]*\x03$/);
      const bytes = Buffer.from(whole);
      const nearEnd = [-8, -7, -1, 0, 9].map((distance) => bytes.length + distance);
      for (const offset of [0, 1, 4, 5, 30, ...nearEnd]) {
        const { text } = await server.send("GET", `${attributes["log-read-url"]}?offset=${offset}&limit=7`);
        expect(text, `at ${offset}`).toBe(bytes.toString("utf8", offset, offset + 7));
      }
    });
  });

  it("shows the error in a variable's expression", async () => {
    const workspace = await server.workspace();
    await setVariable(workspace, { key: "zones", value: "[a]", hcl: true });
    const run = await server.startRun(workspace, 'variable "zones" {}');
    await server.settled(run);
    expect(await server.log(run, "plan")).toMatch(/Error: Variables not allowed.*workspace.zones.tfvars/s);
  });

  it("repeats a job whose directory another worker has taken", async () => {
    const world = sharedDirectory();
    const wait = `test -e ${world.path}/open || { pwd > ${world.path}/place; until test -e ${world.path}/open; do sleep 0.1; done; }`;
    const late = item(
      "b",
      `depends_on = [terraform_data.a]\ninput = terraform_data.a.id == "" ? "" : file("note.txt")`,
    );
    const files = { "main.tf": item("a", exec(wait)) + late, "note.txt": "text" };
    const run = await server.startRun(await server.workspace(), files, { "auto-apply": true });
    const place = await until(() => world.has("place") && world.read("place").trim());
    rmSync(path.resolve(place, "../.."), { recursive: true });
    world.write("open");
    expect(await server.settled(run)).toMatchObject({ status: "applied" });
    expect(await server.events(run)).toContain("interrupted");
  });

  it("stays with the product of the last apply, whatever the client", async () => {
    const workspace = await server.workspace({ dialect: "terraform" });
    await server.apply(workspace, item("a"));
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ dialect: "auto" }));
    const body = resource({ "is-destroy": true, "plan-only": true }, { workspace: workspace.id });
    const { json } = await server.send("POST", "/api/v2/runs", {
      body,
      token: server.token,
      headers: { "User-Agent": "OpenTofu/1.11.5" },
    });
    await server.settled(json.data.id);
    expect(await server.log(json.data.id, "plan")).toContain("Terraform will perform");
  });

  it.skipIf(!process.env.LANDFORM_TEST_MIRROR)(
    "lets the first lock file choose the tool after applies that used the default, but no later one (needs providers)",
    async () => {
      const workspace = await server.workspace();
      await server.setEnvironment(workspace, { TF_CLI_CONFIG_FILE: "own.tfrc" });
      const files = {
        "main.tf": 'resource "random_pet" "a" {}',
        "own.tfrc": `provider_installation {\n filesystem_mirror { path = "${process.env.LANDFORM_TEST_MIRROR}" }\n}`,
      };
      const lockedBy = (tool: string) => ({
        ...files,
        ".terraform.lock.hcl": `# This file is maintained automatically by "${tool} init".\n`,
      });
      const planAsTerraform = async () => {
        const run = await server.startRun(workspace, lockedBy("terraform"), { "plan-only": true });
        await server.settled(run);
        return server.log(run, "plan");
      };
      await server.apply(workspace, files);
      await server.apply(workspace, { ...files, "b.tf": item("b") });
      expect(await planAsTerraform()).toMatch(/Terraform will perform.*Warning: Providers will move/s);
      await server.apply(workspace, lockedBy("tofu"));
      expect(await planAsTerraform()).toContain("Error: State belongs to another tool");
    },
  );

  describe("an apply with secrets, which looks around", () => {
    const [password, key, literal] = ["correct-horse-battery", "AKIA-not-a-real-key", "only-in-the-configuration"];
    const long = "a long text ".repeat(100);
    let workspace: { id: string; name: string };
    let variable: { id: string };
    let run: string;

    beforeAll(async () => {
      workspace = await server.workspace();
      variable = await setVariable(workspace, { key: "password", value: password, sensitive: true });
      await setVariable(workspace, { key: "CLOUD_KEY", value: key, category: "env", sensitive: true });
      const main = `variable "password" {}\n${item("a", `input = [var.password, "${literal}", "${long}"]\n${exec("echo $CLOUD_KEY")}`)}`;
      const look = `echo user $(id -u) in $PWD.; env; cat /proc/${server.workerPid}/environ ${server.directory}/server-key; ls ../../..; true`;
      run = await server.apply(workspace, main + item("b", exec(look)));
    });

    it("keeps sensitive values out of logs, views, answers and the database", async () => {
      const headers = { Cookie: await server.signIn(server.token) };
      const pages = ["variables", `runs/${run}/plan`].map((page) =>
        server.send("GET", `/app/default/${workspace.name}/${page}`, { headers }),
      );
      const documents = [
        `/workspaces/${workspace.id}/vars`,
        `/plans/${run}/json-output-redacted`,
        `/plans/${run}/json-output`,
      ];
      const answers = await Promise.all([
        ...pages,
        ...documents.map((each) => server.send("GET", `/api/v2${each}`, { token: server.token })),
      ]);
      expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 200, 200]);
      expect(JSON.parse(answers[4].text).resource_changes[0].change.after.input[2]).toBe(long);
      const shown = [
        await server.log(run, "plan"),
        await server.log(run, "apply"),
        server.output,
        ...answers.map(({ text }) => text),
      ].join();
      expect(shown).toContain(literal);
      expect([password, key, server.token].filter((secret) => shown.includes(secret))).toEqual([]);
      await expect(
        server.api("PATCH", `/workspaces/${workspace.id}/vars/${variable.id}`, resource({ sensitive: false })),
      ).rejects.toThrow("422");

      const dump =
        server.sql(`SELECT query_to_xml(format('SELECT t::text FROM %I.%I t', schemaname, tablename), true, true, '')
      FROM pg_tables WHERE schemaname IN ('public', 'dbos')`);
      expect(dump).toContain(workspace.name);
      const spellings = [password, key, literal, server.token].flatMap((secret) => [
        secret,
        Buffer.from(secret).toString("hex"),
      ]);
      expect([...spellings, "\\x1f8b08"].filter((secret) => dump.includes(secret))).toEqual([]);
    });

    it("gives a run its own user and directory, and none of the server's secrets", async ({ skip }) => {
      const log = await server.log(run, "apply");
      const [, uid, directory] = /: user (\d+) in (\S+)\.\n/.exec(log);
      await until(() => !existsSync(directory));
      expect(log).not.toMatch(/: LANDFORM_(DATABASE_URL|SERVER_KEYS)=/);
      skip(
        server.output.includes("runs execute as this user"),
        "another user needs root, and a checkout that everybody can read",
      );
      expect(Number(uid)).toBeGreaterThanOrEqual(50_000);
      expect(log.match(/Permission denied/g)).toHaveLength(3);
    });
  });

  it("lets a run read only the states that are shared", async () => {
    const [source, reader] = [await server.workspace(), await server.workspace()];
    await storeState(server, source, { outputs: { network: { value: "10.0.0.0/16", type: "string" } } });
    const main = `data "terraform_remote_state" "source" {
      backend = "remote"
      config = { hostname = "${server.env.TF_CLOUD_HOSTNAME}", organization = "default", workspaces = { name = "${source.name}" } }
    }
    output "copy" { value = data.terraform_remote_state.source.outputs.network }`;
    expect(await server.settled(await server.startRun(reader, main))).toMatchObject({ status: "errored" });
    await server.api("PATCH", `/workspaces/${source.id}`, resource({ "global-remote-state": true }));
    await server.apply(reader, main);
    expect((await server.state(reader)).outputs.copy.value).toBe("10.0.0.0/16");
    expect(server.sql("SELECT count(*) FROM tokens WHERE run_id IS NOT NULL")).toBe("0");
  });

  it("checks the organization's policies at the plan and again at the apply", async () => {
    await server.api("POST", "/organizations", resource({ name: "strict" }));
    const workspace = await server.workspace({}, "strict");
    const approvedEarlier = await server.startRun(workspace, item("forbidden"));
    await server.settled(approvedEarlier);
    const policy = `import { definePolicy } from "landform/policy";
      export default definePolicy({ name: "names", check({ changes, deny }) {
        for (const change of changes) if (change.name === "forbidden") deny(change, "Choose another name.");
      } });`;
    await server.api("PUT", "/organizations/strict/policies/names", policy);
    await server.api("POST", `/runs/${approvedEarlier}/actions/apply`);
    expect(await server.settled(approvedEarlier)).toMatchObject({ status: "errored" });
    expect(await server.log(approvedEarlier, "apply")).toContain("Choose another name.");
    const denied = await server.startRun(workspace, item("forbidden"), { "auto-apply": true });
    expect(await server.settled(denied)).toMatchObject({ status: "errored" });
    expect(await server.log(denied, "plan")).toMatch(/Plan: 1 to add.*Denied by policy "names"/s);
    await server.apply(workspace, item("allowed"));
  });

  it("checks a plan with a policy in HCL, whose inputs no variable can change", async () => {
    await server.api("POST", "/organizations", resource({ name: "hcl" }));
    const policy = `input "level" {
      type = string
      default = "advisory"
    }
    resource_policy "terraform_data" "inputs" {
      enforcement_level = input.level
      filter = meta.tfe_workspace.tags.env == "prod"
      enforce {
        condition = attrs.input != "public"
        error_message = "Nothing is public."
      }
    }`;
    const path = "/organizations/hcl/policies";
    await expect(server.api("PUT", `${path}/a?input.levl=mandatory`, policy)).rejects.toThrow("has no input");
    await expect(server.api("PUT", `${path}/a`, `${policy}}`)).rejects.toThrow("in line 12");
    await server.api("PUT", `${path}/a?input.level=mandatory`, policy);
    await server.api("PUT", `${path}/a`, `${policy}\n`);
    expect(await server.api("GET", path)).toMatchObject([
      { attributes: { kind: "hcl", inputs: { level: "mandatory" } } },
    ]);
    const workspace = await server.workspace({}, "hcl");
    const tag = { type: "tag-bindings", attributes: { key: "env", value: "prod" } };
    await server.api("PATCH", `/workspaces/${workspace.id}/tag-bindings`, { data: [tag] });
    const lowering = { key: "TFPOLICY_INPUT_level", value: "advisory", category: "env" };
    await server.api("POST", `/workspaces/${workspace.id}/vars`, resource(lowering));
    const main = 'resource "terraform_data" "a" { input = "public" }';
    const denied = await server.startRun(workspace, main, { "auto-apply": true });
    expect(await server.settled(denied)).toMatchObject({ status: "errored" });
    expect(await server.log(denied, "plan")).toContain("Nothing is public.");
    await server.api("PUT", `${path}/a?input.level=`, policy);
    await server.apply(workspace, main);
  });

  it.skipIf(!isOnPath("conftest"))("checks a plan with conftest (needs conftest)", async () => {
    // A run has a user of its own, who may not reach the installed program.
    const tools = sharedDirectory().path;
    const [command, rules] = [path.join(tools, "conftest"), path.join(tools, "a.rego")];
    copyFileSync(execSync("command -v conftest", { encoding: "utf8" }).trim(), command);
    writeFileSync(
      rules,
      'package main\ndeny contains c.address if { some c in input.resource_changes; c.name == "x" }',
    );
    await server.api("POST", "/organizations", resource({ name: "rego" }));
    const policy = `import { conftest } from "landform/policy";
      export default conftest(${JSON.stringify({ command, policy: rules })});`;
    await server.api("PUT", "/organizations/rego/policies/rules", policy);
    const workspace = await server.workspace({}, "rego");
    const denied = await server.startRun(workspace, item("x"));
    expect(await server.settled(denied)).toMatchObject({ status: "errored" });
    expect(await server.log(denied, "plan")).toMatch(/Denied by policy "conftest".*with terraform_data\.x/s);
    await server.apply(workspace, item("allowed"));
  });

  it("finds drift on schedule, and reports results to a signed webhook", async () => {
    const deliveries = [];
    let refusals = 1;
    const receiver = createServer(async (request, response) => {
      const body = await textOf(request);
      const isSigned =
        request.headers["x-tfe-notification-signature"] === createHmac("sha512", "shared").update(body).digest("hex");
      if (refusals-- <= 0) deliveries.push({ isSigned, ...JSON.parse(body) });
      response.writeHead(refusals >= 0 ? 503 : 200).end();
    });
    const url = `http://127.0.0.1:${await listen(receiver)}/hook`;
    onTestFinished(() => void receiver.close());
    const [workspace, world] = [await server.workspace(), sharedDirectory()];
    const settings = { name: "chat", url, token: "shared", triggers: ["run:completed", "assessment:drifted"] };
    await server.api("POST", `/workspaces/${workspace.id}/notification-configurations`, resource(settings));
    const main = `variable "file" {}\nresource "local_file" "a" {\nfilename = var.file\ncontent = "x"\n}`;
    const run = await server.apply(workspace, main, { variables: [{ key: "file", value: `"${world.path}/a"` }] });
    const drift = async () => (await server.api("GET", `/workspaces/${workspace.id}`)).attributes.drift;
    await server.api("POST", `/workspaces/${workspace.id}/actions/check-drift`);
    expect(await until(drift)).toMatchObject({ status: "none" });

    world.remove("a");
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ "assessments-enabled": true }));
    server.sql(`UPDATE workspaces SET next_drift_at = now() WHERE id = '${workspace.id}'`);
    await until(() => deliveries.length === 2);
    expect(await drift()).toMatchObject({ status: "drifted", addresses: ["local_file.a"] });
    expect(deliveries.find(({ run_id }) => run_id === run)).toMatchObject({
      isSigned: true,
      run_url: `${server.url}/app/default/${workspace.name}/runs/${run}`,
      notifications: [{ trigger: "run:completed", run_status: "applied" }],
    });
    expect(deliveries.find(({ run_id }) => run_id !== run).notifications).toMatchObject([
      { addresses: ["local_file.a"] },
    ]);
    expect(await server.api("GET", `/workspaces/${workspace.id}/runs`)).toHaveLength(2);
    expect((await server.send("GET", "/metrics")).text).toMatch(
      /^landform_workers 1$.*^landform_drifted_workspaces 1$/ms,
    );
  });

  it("guards the state's history, and restores an earlier version as the newest", async () => {
    const workspace = await server.workspace();
    const base = `/workspaces/${workspace.id}`;
    const write = (serial: number, changes = {}, token = server.token) => {
      const text = `{"version":4,"serial":${serial},"lineage":"${changes.lineage ?? "one"}","outputs":{"n":{"value":${serial}0000000000000000001,"type":"number"}}}`;
      const md5 = createHash("md5").update(text).digest("hex");
      return server.api(
        "POST",
        `${base}/state-versions`,
        resource({ serial, md5, state: btoa(text), ...changes }),
        token,
      );
    };
    await expect(write(1)).rejects.toThrow("Lock the workspace");
    await server.api("POST", `${base}/actions/lock`);
    const first = await write(1);
    await write(3);
    await expect(write(2)).rejects.toThrow("already has 3");
    await expect(write(4, { lineage: "two" })).rejects.toThrow("another lineage");
    await expect(write(4, { md5: "0" })).rejects.toThrow("MD5");
    await expect(write(4, {}, await server.createToken("admin"))).rejects.toThrow("locked by User admin");
    const restored = await server.api(
      "PATCH",
      `${base}/state-versions`,
      resource({}, { "rollback-state-version": first.id }),
    );
    expect((await server.send("GET", restored.attributes["hosted-state-download-url"])).text).toMatch(
      /"serial":4,.*:10000000000000000001,/,
    );
    const history = await server.api(
      "GET",
      `/state-versions?filter[organization][name]=default&filter[workspace][name]=${workspace.name}`,
    );
    expect(history.map(({ attributes }) => attributes.serial)).toEqual([4, 3, 1]);
    const outputs = await server.send("GET", `/api/v2${base}/current-state-version-outputs`, { token: server.token });
    expect(outputs.text).toContain('"value":10000000000000000001,"sensitive":false,"type":"number"');
  });

  it("lets the holder of a lock release it with the token of a later login", async () => {
    const { id, name } = await server.workspace();
    const act = (action: string, token: string) => server.api("POST", `/workspaces/${id}/actions/${action}`, {}, token);
    const [own, other] = [await server.createToken("apply"), await server.createToken("apply")];
    const logIn = () => server.api("POST", "/account/tokens", resource(), own);
    const earlier = await logIn();
    await act("lock", earlier.attributes.token);
    await server.api("DELETE", `/tokens/${earlier.id}`);
    await expect(act("unlock", other)).rejects.toThrow("locked by User apply");
    const pageOf = async (token: string) =>
      (await server.send("GET", `/app/default/${name}`, { headers: { Cookie: await server.signIn(token) } })).text;
    expect(await pageOf(own)).toContain("/actions/unlock");
    expect(await pageOf(other)).not.toContain("/actions/unlock");
    expect((await act("unlock", (await logIn()).attributes.token)).attributes.locked).toBe(false);
  });

  it("lists workspaces by page, by a part of the name and by tag", async () => {
    await server.api("POST", "/organizations", resource({ name: "many" }));
    for (const name of ["app-dev", "App-prod", "db-dev", "db-prod", "x_y"]) {
      const { id } = await server.workspace({ name }, "many");
      const data = [{ attributes: { key: "stage", value: name.split("-")[1] } }];
      await server.api("PATCH", `/workspaces/${id}/tag-bindings`, { data });
    }
    const list = async (query: string) => {
      const { json } = await server.send("GET", `/api/v2/organizations/many/workspaces?${query}`, {
        token: server.token,
      });
      return `${json.data.map(({ attributes }) => attributes.name)} of ${json.meta.pagination["total-count"]}`;
    };
    const queries = {
      "page[size]=2": "App-prod,app-dev of 5",
      "page[size]=2&page[number]=2": "db-dev,db-prod of 5",
      "page[size]=2&page[number]=3": "x_y of 5",
      "page[size]=2&page[number]=4": " of 5",
      "search[name]=APP-": "App-prod,app-dev of 2",
      "search[name]=_": "x_y of 1",
      "search[name]=-dev&page[size]=1&page[number]=2": "db-dev of 2",
      "filter[tagged][0][key]=stage&filter[tagged][0][value]=prod": "App-prod,db-prod of 2",
      "search[tags]=stage,other": " of 0",
    };
    expect(await Promise.all(Object.keys(queries).map(list))).toEqual(Object.values(queries));
  });

  it("refuses bad requests with a reason", async () => {
    const workspace = await server.workspace();
    const { attributes } = await server.newConfiguration(workspace);
    const upload = (body: Buffer) => server.send("PUT", attributes["upload-url"], { body });
    const post = (route: string, body) => server.send("POST", `/api/v2${route}`, { token: server.token, body });
    const create = (settings) => post("/organizations/default/workspaces", resource(settings));
    const answers = [
      await upload(await archiveOf({ "../main.tf": "" })),
      await upload(gzipSync("not a tar archive".repeat(100))),
      await post("/runs", "{"),
      await post("/runs", " ".repeat(1024 * 1024 + 1)),
      await post("/runs", resource({ "allow-config-generation": true }, { workspace: workspace.id })),
      await create({ name: workspace.name }),
      await create({ name: "a/b" }),
      await create({ name: "c", "working-directory": "../up" }),
      await create({ name: "d", description: "\0" }),
      await upload(await archiveOf({ "main.tf": "" })).then(async () => upload(await archiveOf({ "other.tf": "" }))),
    ];
    expect(
      answers.map(
        ({ status, json }) =>
          `${status} ${json.errors[0].detail.replace(/cv-\w+/, "ID").replace(workspace.name, "NAME")}`,
      ),
    ).toMatchInlineSnapshot(`
      [
        "422 The upload was refused: "../main.tf" is outside of the configuration's directory.",
        "422 The upload was refused: it is not a gzipped tar archive (Invalid tar header. Maybe the tar is corrupted or it needs to be gunzipped?).",
        "400 The request's body is not JSON.",
        "413 The request's body is larger than the limit of 1 MiB.",
        "422 allow-config-generation: This server supports only false.",
        "422 The organization already has a workspace named "NAME". Choose another name.",
        "422 name: Use up to 90 letters, digits, "-" and "_".",
        "422 working-directory: Use a path inside the upload.",
        "422 The request has a value that cannot be stored, such as a NUL character.",
        "409 ID has been uploaded already. Create another configuration version.",
      ]
    `);
  });
});
