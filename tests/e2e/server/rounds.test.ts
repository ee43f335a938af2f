// @module-tag long

import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { seedState } from "./seed-state.js";

const main = `resource "terraform_data" "subnet" {}
resource "terraform_data" "mount" { for_each = toset([terraform_data.subnet.id]) }\n`;

describe.skipIf(!havePostgres).concurrent(`rounds on the server (${withoutPostgres})`, () => {
  const server = useRunServer();
  const nextRound = async (id: string) => {
    const run = await server.settled(id);
    expect(run).toMatchObject({ status: "applied", "needs-next-round": true });
    return run["next-round-run-id"];
  };
  const namesIn = async (workspace) => (await server.state(workspace)).resources.map(({ name }) => name).sort();
  const page = async (path: string) =>
    (await server.send("GET", `/app/default${path}`, { headers: { Cookie: await server.signIn(server.token) } })).text;
  const counts = async (path: string) => {
    const { attributes } = await server.api("GET", path);
    return ["additions", "changes", "destructions"].map((name) => attributes[`resource-${name}`]);
  };
  const approve = (id: string) => server.api("POST", `/runs/${id}/actions/apply`);

  it("asks for each round, and finishes them before a newer run, although their author's token has ended with its copies", async () => {
    const workspace = await server.workspace();
    const copy = async (token) =>
      (await server.api("POST", "/account/tokens", resource({ description: "copy" }), token)).attributes.token;
    const original = await server.createToken("plan", undefined, "leaver");
    const child = await copy(original);
    const grandchild = await copy(child);
    const discarded = await server.startRun(workspace, main, { rounds: true }, grandchild);
    await server.settled(discarded);
    await server.api("POST", `/runs/${discarded}/actions/discard`, undefined, original);
    const first = await server.startRun(workspace, { "main.tf": main, "landform.hcl": "rounds = true" }, {}, child);
    await server.settled(first);
    await server.api("DELETE", `/tokens/${(await server.api("GET", "/account/details", undefined, original)).id}`);
    for (const token of [original, child, grandchild])
      expect((await server.send("GET", "/api/v2/account/details", { token })).status).toBe(401);

    const newer = await server.startRun(workspace, main, { "auto-apply": true });
    await approve(first);
    const second = await nextRound(first);
    expect(await server.settled(second)).toMatchObject({
      status: "planned",
      message: "(round 2)",
      "created-by-name": expect.stringContaining("leaver"),
    });
    expect((await server.run(newer)).status).toBe("pending");
    await approve(second);
    expect(await server.settled(newer)).toMatchObject({ status: "planned_and_finished", "has-changes": false });
    expect(await namesIn(workspace)).toEqual(["mount", "subnet"]);
  });

  const provisioned = (name, command, source?) => `resource "terraform_data" "${name}" {
  ${source ? `for_each = toset([${source}])` : ""}
  provisioner "local-exec" { command = ${JSON.stringify(command)} }
}\n`;

  it("keeps files, links and the features of landform.hcl through three rounds, loads no generated backend.tf, and adds the rounds up", async () => {
    const workspace = await server.workspace({ "working-directory": "app" });
    const write = [
      "printf new >note; rm gone; mkdir -m 700 keys; pwd >keys/id; chmod 400 keys/id",
      "ln -s /bin/sh interpreter; cp backend.txt backend.tf",
    ].join("; ");
    const check = [
      "grep new note && test ! -e gone && ls -ld keys keys/id && pwd | cmp keys/id",
      "./interpreter -c true && cmp backend.txt backend.tf && test ! -e ../.landform-round.json",
    ].join(" && ");
    const files = {
      "app/landform.hcl": 'dialect = "terraform-1.15"\nfeatures = ["enabled"]\nrounds = true',
      "app/off.tf": 'resource "terraform_data" "off" {\n lifecycle { enabled = false }\n}',
      "app/note": "old",
      "app/gone": "",
      "app/cloud.tf": "terraform {\n cloud {}\n}",
      "app/backend.txt": 'terraform {\n backend "local" {}\n}\nresource "terraform_data" "generated" {}',
      "app/main.tf":
        provisioned("a", write) +
        provisioned("b", check, "terraform_data.a.id") +
        provisioned("c", check, "values(terraform_data.b)[0].id"),
    };
    const first = await server.startRun(workspace, files, { "auto-apply": true });
    const second = await nextRound(first);
    const third = await nextRound(second);
    expect(await server.settled(third)).toMatchObject({ status: "applied", "previous-round-run-id": second });
    expect(await namesIn(workspace)).toEqual(["a", "b", "c"]);
    expect(server.sql(`SELECT count(*) FROM run_artifacts WHERE run_id = '${first}' AND name = 'files'`)).toBe("0");
    expect(await server.log(third, "apply")).toMatch(/drwx------.*-r--------.*Total of 3 rounds: 3 added, 0 changed/s);
    expect(await server.log(first, "apply")).not.toMatch(/apply again|Warning/);
    expect(await page(`/${workspace.name}/runs/${first}`)).toMatch(
      new RegExp(`Round applied.*${second}">Round 2.*All rounds.*3 added`, "s"),
    );
    expect(await page(`/${workspace.name}/runs/${second}`)).toContain("<h1>Apply by admin (round 2)");
  });

  it("waits for a person in every round that lacks a file because of its size", async () => {
    const files =
      provisioned("a", "touch note; dd if=/dev/null of=image bs=1048576 seek=3000") +
      provisioned("b", "test -e note && test ! -e image", "terraform_data.a.id") +
      // This round finds no file, and so has no changes.
      'resource "terraform_data" "c" { for_each = fileset(".", "{image,${values(terraform_data.b)[0].id}}") }';
    const first = await server.startRun(await server.workspace(), files, { rounds: true, "auto-apply": true });
    let id = first;
    for (const hasChanges of [true, false]) {
      id = await nextRound(id);
      expect(await server.settled(id)).toMatchObject({
        status: "planned",
        "has-changes": hasChanges,
        "hold-reason": expect.stringContaining("planned without image,"),
      });
      await approve(id);
    }
    expect((await server.settled(id)).status).toBe("applied");
    expect(await server.log(first, "apply")).toContain("The next round starts without image,");
  });

  it("names the run as the cause of a change by its variable, and does not count a kept object as destroyed", async () => {
    const workspace = await server.workspace();
    const files = `variable "owner" { default = "ann" }
resource "terraform_data" "network" { input = { zone = "a", owner = var.owner } }
resource "terraform_data" "disk" { triggers_replace = terraform_data.network.output.zone }`;
    await server.apply(workspace, files);
    const run = await server.apply(workspace, files, { variables: [{ key: "owner", value: '"bob"' }] });
    const plan = await page(`/${workspace.name}/runs/${run}/plan`);
    expect(plan).toContain("the run sets owner");
    expect(plan).not.toContain("run.owner.tfvars");
    expect(await counts(`/plans/${run.replace("run", "plan")}`)).toEqual([1, 1, 1]);
    expect(await counts(`/applies/${run.replace("run", "apply")}`)).toEqual([0, 1, 0]);
  });

  describe("after one worker has drained during four applies", () => {
    const gate = () => `${server.directory}/gate`;
    const waiting = (name: string) =>
      `provisioner "local-exec" { command = "touch note ${gate()}.${name}; until [ -e ${gate()} ]; do sleep 0.5; done" }`;
    const readingNote = (name: string, code = main) => `${code.replace("{}", `{\n ${waiting(name)}\n}`)}
resource "terraform_data" "route" {
  input = terraform_data.subnet.id
  provisioner "local-exec" { command = "cat note" }
}`;
    const mounted = (key: string, provisioner = "") => `resource "terraform_data" "subnet" {
  input = "a"
  ${provisioner}
}
resource "terraform_data" "mount" { for_each = toset([${key}]) }\n`;
    const mountId = async (workspace) =>
      (await server.state(workspace)).resources.find(({ name }) => name === "mount").instances[0].attributes.id;
    const [workspaces, runs] = [{}, {}];
    let oldMountId: string;
    let drain: () => Promise<unknown>;

    async function startWorker() {
      const worker = await server.startWorker("-pool=default/draining", "-drain=60s", "-concurrency=4");
      const exit = once(worker, "exit");
      drain = () => {
        worker.kill();
        return exit;
      };
    }

    beforeAll(async () => {
      const pool = await server.api("POST", "/organizations/default/agent-pools", resource({ name: "draining" }));
      const names = ["manual", "automatic", "undeferred", "replacing"];
      for (const name of names)
        workspaces[name] = await server.workspace({ "execution-mode": "agent", "agent-pool-id": pool.id });
      await startWorker();
      await server.apply(workspaces.replacing, mounted('"a"'));
      oldMountId = await mountId(workspaces.replacing);
      const start = async (name: string, files: string, attributes = {}) => {
        runs[name] = await server.startRun(workspaces[name], files, {
          rounds: true,
          "auto-apply": true,
          ...attributes,
        });
      };
      await start("manual", readingNote("manual"), { "auto-apply": false });
      await server.settled(runs.manual);
      await approve(runs.manual);
      await start("automatic", readingNote("automatic"));
      await start("undeferred", readingNote("undeferred", main.replace("terraform_data.subnet.id", '"fixed"')));
      const changed = `${mounted("terraform_data.subnet.output", waiting("replacing"))}
resource "terraform_data" "route" { input = terraform_data.subnet.id }
resource "terraform_data" "rule" { for_each = toset([terraform_data.route.id]) }`;
      await start("replacing", changed, { "replace-addrs": ["terraform_data.subnet", 'terraform_data.mount["a"]'] });

      await until(() => names.every((name) => existsSync(`${gate()}.${name}`)));
      const drained = drain();
      await setTimeout(2000);
      writeFileSync(gate(), "");
      await drained;
      await startWorker();
    });
    afterAll(() => drain?.());

    async function expectAllApplied(run: string) {
      expect((await server.settled(run)).status).toBe("applied");
      expect(await counts(`/applies/${run.replace("run", "apply")}`)).toEqual([3, 0, 0]);
      expect(await server.log(run, "apply")).not.toContain("Error");
    }

    it.for(["automatic", "undeferred"])("continues with the files of the apply: %s", (name) =>
      expectAllApplied(runs[name]),
    );

    it("applies deferred changes only with auto-apply", async () => {
      const { "hold-reason": reason } = await server.settled(runs.manual);
      expect(reason).toContain("does not cover the changes that were deferred");
      expect(await namesIn(workspaces.manual)).toEqual(["subnet"]);
      await approve(runs.manual);
      await expectAllApplied(runs.manual);
    });

    it("keeps the -replace of a deferred object", async () => {
      const { "hold-reason": reason } = await server.settled(runs.replacing);
      expect(reason).toContain('terraform_data.mount["a"] (delete, create)');
      await approve(runs.replacing);
      expect((await server.settled(await nextRound(runs.replacing))).status).toBe("applied");
      expect(await mountId(workspaces.replacing)).not.toBe(oldMountId);
    });
  });

  it("lets no landform before 0.6 start or approve a run, but lets it read and discard one", async () => {
    const workspace = await server.workspace();
    const id = await server.startRun(workspace, main, { rounds: true });
    await server.settled(id);
    const send = (release: string, method: string, route: string, body?: unknown) => {
      const headers = { "User-Agent": `landform/${release} (compatible; OpenTofu/1.12.6)` };
      return server.send(method, `/api/v2${route}`, { body, headers, token: server.token });
    };
    const plan = resource({ "plan-only": true }, { workspace: workspace.id });
    const refusal = { status: 422, text: expect.stringContaining("Upgrade landform") };
    expect(await send("0.4.0", "POST", "/runs", plan)).toMatchObject(refusal);
    expect(await send("0.5.1", "POST", `/runs/${id}/actions/apply`)).toMatchObject(refusal);
    for (const release of ["0.6.0", "0.11.0"]) expect((await send(release, "POST", "/runs", plan)).status).toBe(201);
    expect((await send("0.5.1", "GET", `/runs/${id}`)).status).toBe(200);
    expect((await send("0.5.1", "POST", `/runs/${id}/actions/discard`)).status).toBe(202);
  });

  it.skipIf(!haveTerraform)(
    "fails Terraform before it changes anything (needs terraform)",
    async ({ onTestFinished }) => {
      const workspace = await server.workspace();
      const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
      const box = sandbox({ "main.tf": cloud + main, "landform.hcl": "rounds = true" }, onTestFinished);
      const terraform = (...args: string[]) =>
        box.run(args, { program: "terraform", env: { ...server.env, TF_CLI_ARGS: "-no-color" } });
      await terraform("init");
      expect((await box.run(["plan", "-out=saved"], { env: server.env })).code).toBe(0);
      for (const argument of ["saved", "-auto-approve"]) {
        const { code, stdout, stderr } = await terraform("apply", argument);
        expect([code, stdout + stderr]).toEqual([1, expect.stringContaining("This client cannot apply in rounds")]);
        // Its own run is planned without rounds.
        if (argument !== "saved") expect(stdout + stderr).toContain("Invalid for_each argument");
      }
      expect(server.sql(`SELECT count(*) FROM state_versions WHERE workspace_id = '${workspace.id}'`)).toBe("0");
      expect((await terraform("apply", "-auto-approve", "-target=terraform_data.subnet")).code).toBe(0);
    },
  );

  it("removes the directory of a round only after the last, and lists a workspace as half applied after a discarded round or a canceled apply", async () => {
    const workspace = await server.workspace({ name: "halfway" });
    const attention = /<h2>Needs attention.*Half applied/s;
    const first = await server.startRun(workspace, main, { rounds: true });
    await server.settled(first);
    await approve(first);
    const second = await nextRound(first);
    await server.settled(second);
    const pool = await server.api("POST", "/organizations/default/agent-pools", resource({ name: "tidy" }));
    const { attributes } = await server.api("POST", `/agent-pools/${pool.id}/authentication-tokens`, resource());
    const update = (settings) => server.api("PATCH", `/workspaces/${workspace.id}`, resource(settings));
    await update({ "execution-mode": "agent", "agent-pool-id": pool.id });
    const request = {
      headers: { Authorization: `Bearer ${attributes.token}`, "Landform-Worker-Protocol": "2" },
      body: JSON.stringify({ runIds: [first] }),
    };
    const ended = async () => JSON.parse((await server.send("POST", "/api/worker/ended-runs", request)).text).runIds;
    expect(await ended()).toEqual([]);
    await server.api("POST", `/runs/${second}/actions/discard`);
    expect(await ended()).toEqual([first]);
    await update({ "execution-mode": "remote" });

    expect(await page("?name=halfway")).toMatch(attention);
    expect(await page("/halfway")).toContain("Half applied");
    expect(await server.log(second, "plan")).toContain("Total of 2 rounds: 1 added");
    expect(await page("?name=halfway&status=failed&sort=project")).toContain("Half applied");
    expect((await server.send("GET", "/metrics")).text).toMatch(/^landform_half_applied_workspaces [1-9]/m);
    await server.apply(workspace, main);
    expect(await page("?name=halfway")).not.toContain("Half applied");
    const slow = 'resource "terraform_data" "slow" {\n provisioner "local-exec" { command = "sleep 100" }\n}';
    const canceled = await server.startRun(workspace, main + slow, { "auto-apply": true });
    await server.untilLogged(canceled, "Provisioning");
    await server.api("POST", `/runs/${canceled}/actions/cancel`);
    await server.settled(canceled);
    expect(await page("?name=halfway")).toMatch(attention);
  });

  it("shows where a failed apply has stopped", async () => {
    const workspace = await server.workspace();
    const failing = 'resource "terraform_data" "a" {\n provisioner "local-exec" { command = "exit 1" }\n}';
    const run = await server.startRun(workspace, failing, { "auto-apply": true });
    expect((await server.settled(run)).status).toBe("errored");
    expect(await page(`/${workspace.name}/runs/${run}`)).toContain(
      "The apply has stopped. Changes: 0 done, 1 failed, 0 skipped.",
    );
  });

  it("fails the round that makes no progress", async () => {
    const stuck = main.replace("{}", "{ triggers_replace = timestamp() }");
    const first = await server.startRun(await server.workspace(), stuck, { rounds: true, "auto-apply": true });
    const second = await nextRound(first);
    expect((await server.settled(second)).status).toBe("errored");
    expect(await server.log(second, "plan")).toContain("It depends on terraform_data.subnet.id");
  });

  it("lets a dependent workspace of its group wait for the last round", async () => {
    const network = await server.workspace({ "global-remote-state": true });
    const app = await server.workspace({ "auto-apply": true });
    await seedState(server, network, { outputs: { mounts: { value: [], type: ["tuple", []] } } });
    await server.apply(
      app,
      `data "terraform_remote_state" "network" {
  backend = "remote"
  config  = { hostname = "${server.env.TF_CLOUD_HOSTNAME}", organization = "default", workspaces = { name = "${network.name}" } }
}
output "mounts" { value = length(data.terraform_remote_state.network.outputs.mounts) }`,
    );
    const files = `${main}output "mounts" { value = keys(terraform_data.mount) }`;
    await server.startRun(network, files, { rounds: true, "auto-apply": true, "include-readers": true });
    await until(async () => (await server.state(app)).outputs.mounts.value === 1);
    expect(await server.api("GET", `/workspaces/${app.id}/runs`)).toHaveLength(2);
  });

  it("is followed by the command line", async ({ onTestFinished }) => {
    const workspace = await server.workspace();
    const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
    const box = sandbox({ "main.tf": cloud + main }, onTestFinished);
    await box.run(["init"], { env: server.env });
    const { code, stdout, stderr } = await box.run(["apply", "-auto-approve", "-rounds"], { env: server.env });
    expect(code, stdout + stderr).toBe(0);
    expect(await namesIn(workspace)).toEqual(["mount", "subnet"]);
  });
});
