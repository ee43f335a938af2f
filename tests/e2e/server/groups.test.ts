// @module-tag long

import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { resource, useRunServer } from "../../support/run-server.js";
import { type Gitea, type GiteaRepository, haveGitea, startGitea } from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

/** Asking Gitea or psql is costly, so this polls slowly. */
const until = (check) => vi.waitUntil(check, { timeout: 240_000, interval: 1000 });

describe.skipIf(!havePostgres || !haveGitea)("groups of runs (needs PostgreSQL and Gitea)", () => {
  const server = useRunServer();
  let gitea: Gitea;
  let repository: GiteaRepository;
  const notifications: string[] = [];
  const receiver = createServer(async (request, response) => {
    const {
      workspace_name: name,
      notifications: [{ message }],
    } = await json(request);
    notifications.push(`${name}: ${message}`);
    response.end();
  });
  const workspaces: Record<string, { id: string; name: string }> = {};

  const reads = (name: string) => `data "terraform_remote_state" "${name}" {
  backend = "remote"
  config  = { hostname = "${server.env.TF_CLOUD_HOSTNAME}", organization = "default", workspaces = { name = "${name}" } }
}
locals { ${name} = data.terraform_remote_state.${name}.outputs }\n`;
  /** While this file exists, a new database fails. A job cannot look into the server's directory. */
  const breaker = () => path.join(tmpdir(), `${path.basename(server.directory)}-broken`);
  const network = (cidr: string, rest = "") => `variable "password" {}
output "cidr" { value = "${cidr}" }
output "login" { value = upper("\${var.password}-${cidr}") }
output "key" {
  value     = "key-of-${cidr}"
  sensitive = true
}\n${rest}`;
  const zone = `resource "terraform_data" "vpc" {}
output "vpc" { value = terraform_data.vpc.id }
output "zone" { value = "north" }`;
  const db = () => `${reads("network")}resource "terraform_data" "db" {
  triggers_replace = local.network.cidr
  input            = { login = lower(local.network.login), key = upper(local.network.key) }
  provisioner "local-exec" { command = "test ! -e ${breaker()}" }
}
output "id" { value = terraform_data.db.id }\n`;
  const service = () => `${reads("db")}resource "terraform_data" "service" { input = local.db.id }\n`;
  const rule = () => `${reads("network")}resource "terraform_data" "rule" { input = "allow \${local.network.cidr}" }\n`;
  const ignoreInput = (name: string) => `review "terraform_data.${name}" {\n  ignore = [input]\n}\n`;

  const forge = (route: string) => gitea.admin.api("GET", repository.route + route);
  const runsOf = (name: string) => server.api("GET", `/workspaces/${workspaces[name].id}/runs`);
  const runCounts = () =>
    JSON.parse(server.sql("SELECT json_object_agg(name, run_count ORDER BY name) FROM workspaces"));
  /** The workspaces that have got runs since `before`, with their number. */
  const runsSince = (before) =>
    Object.entries(runCounts())
      .flatMap(([name, count]) => (count === before[name] ? [] : `${name} ${count - before[name]}`))
      .join(", ");
  const attributesOf = async (name: string, resourceName: string) =>
    (await server.state(workspaces[name])).resources.find(
      (each) => each.mode === "managed" && each.name === resourceName,
    ).instances[0].attributes;
  const group = async (id: string, token?: string) =>
    (await server.api("GET", `/run-groups/${id}`, undefined, token)).attributes;
  const groupWith = (id: string, status: string) =>
    until(async () => {
      const found = await group(id);
      return found.status === status && found;
    });
  const statesOf = ({ members }) =>
    members.map((each) => `${each["workspace-name"]} ${each.state === "started" ? each.status : each.state}`).sort();
  const groupOf = (run) => run.relationships["run-group"].data.id;
  const update = (name: string, attributes) =>
    server.api("PATCH", `/workspaces/${workspaces[name].id}`, resource(attributes));

  /** Wait for the final status of a commit, or for a comment with `heading`, and resolve to the comment. */
  async function commentOn(pull: number, commit: string, heading?: string): Promise<string> {
    const comment = async () => (await forge(`/issues/${pull}/comments`))[0]?.body ?? "";
    const subject = `Commit \`${commit.slice(0, 10)}\``;
    await until(async () => {
      const body = await comment();
      if (heading !== undefined) return body.includes(`## ${heading}\n\n${subject}`);
      // Gitea starts git to read a status, and the status follows the comment.
      if (!body.includes(subject) || body.includes("| pending |")) return false;
      return (await forge(`/commits/${commit}/status`)).statuses?.some(({ status }) => status !== "pending");
    }).catch(async () => {
      throw new Error(`${await comment()}\n${server.output}`);
    });
    return comment();
  }

  async function propose(branch: string, files) {
    const commit = await repository.commit(branch, files, { from: "main" });
    const pull = await repository.openPull(branch);
    return { pull, comment: await commentOn(pull, commit) };
  }

  const merge = async (pull: number, heading?: string) => commentOn(pull, await repository.merge(pull), heading);

  beforeAll(async () => {
    vi.stubEnv("SSL_CERT_FILE", server.env.SSL_CERT_FILE);
    gitea = await startGitea({ usesOAuth: true }).finally(() => vi.unstubAllEnvs());
    const bot = await gitea.createUser("bot", ["write:repository", "write:issue", "read:user"]);
    repository = await gitea.createRepository(gitea.admin, "infra", {
      "network/main.tf": network("10.0.0.0/16"),
      "db/main.tf": db(),
      "service/main.tf": service(),
      "firewall/main.tf": rule(),
      "closed/main.tf": rule(),
      "team/landform.hcl": ignoreInput("ruled_before"),
      "team/late/main.tf": "",
    });
    const other = await gitea.createRepository(gitea.admin, "other", { "foreign/main.tf": rule() });
    for (const each of [repository, other]) await each.addCollaborator(bot, "admin");
    const settings = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": bot.token };
    const connection = await server.api("POST", "/organizations/default/oauth-clients", resource(settings));
    for (const name of ["network", "db", "service", "firewall", "closed", "foreign", "late"])
      workspaces[name] = await server.workspace({
        name,
        "working-directory": name === "late" ? "team/late" : name,
        "auto-apply": true,
        "auto-apply-run-trigger": true,
        "global-remote-state": true,
        "speculative-enabled": name !== "closed",
        "vcs-repo": {
          identifier: (name === "foreign" ? other : repository).fullName,
          "oauth-token-id": connection.relationships["oauth-tokens"].data[0].id,
        },
      });
    const password = { key: "password", value: "correct-horse", category: "terraform", sensitive: true };
    await server.api("POST", `/workspaces/${workspaces.network.id}/vars`, resource(password));
    for (const level of [["network"], ["db", "firewall", "closed", "foreign"], ["service"]])
      await Promise.all(
        level.map(async (name) => {
          const { id } = await server.api("POST", "/runs", resource({}, { workspace: workspaces[name].id }));
          expect((await server.settled(id)).status, await server.log(id, "plan")).toBe("applied");
        }),
      );
    const trigger = resource({}, { sourceable: workspaces.network.id });
    await server.api("POST", `/workspaces/${workspaces.firewall.id}/run-triggers`, trigger);
    await once(receiver.listen(0, "127.0.0.1"), "listening");
    const webhook = {
      name: "behind",
      url: `http://127.0.0.1:${receiver.address().port}`,
      enabled: true,
      triggers: ["workspace:behind"],
    };
    await server.api("POST", "/organizations/default/notification-configurations", resource(webhook));
  }, 600_000);
  afterAll(() => {
    receiver.close();
    gitea?.close();
  });

  it("plans the readers of a pull request without its secrets, names the others, and applies what it has shown", async () => {
    const before = runCounts();
    const { pull, comment } = await propose("cidr", {
      "network/main.tf": network("10.1.0.0/16", zone),
      "team/late/main.tf": `${reads("network")}resource "terraform_data" "late" { input = "in \${local.network.zone}" }
resource "terraform_data" "subnet" { for_each = toset([local.network.vpc]) }`,
    });
    expect(comment).toContain("## Planned up to the next round");
    for (const shown of [
      "allow 10.1.0.0/16",
      "in north",
      "terraform_data.db",
      "terraform_data.service",
      "terraform_data.subnet",
    ])
      expect(comment).toContain(shown);
    expect(comment).toMatch(
      /Not planned with the new outputs,\*\* although they read them: \[`closed`\]\S+, \[`foreign`\]/,
    );
    expect(comment).not.toContain("triggers a run");
    expect(runsSince(before)).toBe("db 1, firewall 1, late 1, network 1, service 1");
    const [{ id }] = await runsOf("db");
    const page = await server.send("GET", `/api/v2/plans/${id}/json-output-redacted`, { token: server.token });
    for (const text of [comment, await server.log(id, "plan"), page.text])
      expect(text).not.toMatch(/correct-horse|key-of/i);

    const result = await merge(pull);
    expect(result).toContain("## Applied");
    expect(result).not.toMatch(/correct-horse|key-of/i);
    expect(runsSince(before)).toBe("db 2, firewall 2, late 2, network 2, service 2");
    expect((await attributesOf("firewall", "rule")).input.value).toBe("allow 10.1.0.0/16");
    expect((await attributesOf("closed", "rule")).input.value).toBe("allow 10.0.0.0/16");
    expect((await attributesOf("service", "service")).input.value).toBe((await attributesOf("db", "db")).id);
  });

  it("shows the dependent workspaces outside of the group as behind, until they catch up", async () => {
    const behind = await server.api("GET", "/organizations/default/workspaces?filter[behind]=true");
    expect(behind.map(({ attributes }) => `${attributes.name}: ${attributes.behind.reason}`)).toEqual([
      "closed: The output cidr of network has changed.",
      "foreign: The output cidr of network has changed.",
    ]);
    expect((await server.send("GET", "/metrics")).text).toContain("landform_behind_workspaces 2");
    await until(() => notifications.length >= 2);
    expect(notifications.sort()).toEqual([
      "closed: Behind. The output cidr of network has changed.",
      "foreign: Behind. The output cidr of network has changed.",
    ]);
    const status = async () => (await forge("/commits/main/status")).statuses[0];
    expect(await status()).toMatchObject({
      status: "failure",
      description: expect.stringContaining("closed is behind"),
    });

    await server.api("POST", `/workspaces/${workspaces.closed.id}/actions/lock`, { reason: "incident" });
    const { id, attributes } = await server.api("POST", `/workspaces/${workspaces.closed.id}/actions/catch-up`);
    expect(attributes["waiting-for"].reason).toBe("Waiting for the lock of closed, which admin holds (incident).");
    await server.api("POST", `/workspaces/${workspaces.closed.id}/actions/unlock`);
    await server.settled(id);
    await server.api("POST", `/runs/${id}/actions/apply`);
    await until(async () => (await status()).status === "success");
    expect((await attributesOf("closed", "rule")).input.value).toBe("allow 10.1.0.0/16");
  });

  it("plans no dependent workspace for an output that it does not use, and still triggers its run", async () => {
    const before = runCounts();
    const files = { "network/extra.tf": 'resource "terraform_data" "extra" {}\noutput "unused" { value = 1 }' };
    const { pull, comment } = await propose("same", files);
    expect(comment).not.toMatch(/depend on each other|new outputs/);
    expect(runsSince(before)).toBe("network 1");
    expect(await merge(pull)).toContain("## Applied");
    await until(() => runsSince(before) === "firewall 1, network 2");
    expect((await server.settled((await runsOf("firewall"))[0].id)).source).toBe("tfe-run-trigger");
  });

  it("gives no planned outputs to a workspace that the state is not shared with", async () => {
    await update("network", { "global-remote-state": false });
    const before = runCounts();
    const { pull, comment } = await propose("unshared", {
      "network/main.tf": network("10.9.0.0/16"),
      "firewall/more.tf": 'output "stolen" { value = local.network.cidr }',
    });
    await update("network", { "global-remote-state": true });
    await gitea.admin.api("PATCH", `${repository.route}/pulls/${pull}`, { state: "closed" });
    expect(runsSince(before)).toBe("firewall 1, network 1");
    expect(comment).toContain("## Failed");
    const [run] = await runsOf("firewall");
    expect(run.attributes.status).toBe("errored");
    expect(await server.log(run.id, "plan")).not.toContain("10.9.");
  });

  it("takes one approval, holds back only what depends on a failure, and retries that", async () => {
    for (const name of ["network", "db", "service"]) await update(name, { "auto-apply": false });
    const { pull } = await propose("again", {
      "network/main.tf": network("10.2.0.0/16", zone),
      "service/release.tf": 'output "release" { value = 2 }',
    });
    await merge(pull, "Waiting for a person");
    const id = groupOf((await runsOf("network"))[0]);
    const { version } = await groupWith(id, "needs_approval");
    const waiting = await until(async () => {
      const [{ body }] = await forge(`/issues/${pull}/comments`);
      return body.includes("terraform_data.service") && body;
    });
    expect(waiting).toMatch(/^\| \[`network`\].*^\| \[`db`\].*^\| \[`service`\]/ms);
    expect(waiting).not.toMatch(/correct-horse|key-of/i);
    const approve = async (body, token = server.token, target = id) =>
      (await server.send("POST", `/api/v2/run-groups/${target}/actions/apply`, { body, token })).status;
    const ofNetwork = await server.createToken("apply", `/workspaces/${workspaces.network.id}`);
    expect(await group(id, ofNetwork)).toMatchObject({
      members: [{ "workspace-name": "network" }],
      "hidden-count": 4,
      permissions: { "can-apply": false },
    });
    expect([await approve({}, ofNetwork), await approve({ version: "old" })]).toEqual([403, 409]);
    writeFileSync(breaker(), "");
    expect(await approve({ version })).toBe(202);
    expect(statesOf(await groupWith(id, "failed"))).toEqual([
      "db errored",
      "firewall applied",
      "late unchanged",
      "network applied",
      "service held",
    ]);

    rmSync(breaker());
    const retried = groupOf(await server.api("POST", `/runs/${(await runsOf("db"))[0].id}/actions/retry`));
    await groupWith(retried, "needs_approval");
    const headers = { Cookie: await server.signIn(server.token) };
    const afterButton = await server.send("GET", `/app/default/db/runs/${(await runsOf("db"))[0].id}?group`, {
      headers,
    });
    expect(afterButton.headers.location).toBe(`/app/default/run-groups/${retried}`);
    const page = async (route: string) => (await server.send("GET", route, { headers })).text;
    await expect.poll(() => page("/app/default")).toContain("Catching up");
    expect(await page("/app/default/service")).toMatch(new RegExp(`Catching up\\..*run-groups/${retried}`));
    expect(await approve({}, server.token, retried)).toBe(202);
    expect(statesOf(await groupWith(retried, "finished"))).toEqual(["db applied", "service applied"]);
  });

  it("includes readers in a run by hand as far as its token may plan, and lets overlapping groups take turns", async () => {
    const start = (attributes, token?: string) =>
      server.api(
        "POST",
        "/runs",
        resource({ "include-readers": true, ...attributes }, { workspace: workspaces.db.id }),
        token,
      );
    const replace = { "replace-addrs": ["terraform_data.db"] };
    const own = await server.createToken("plan", `/workspaces/${workspaces.db.id}`);
    const before = runCounts();
    const alone = await start({ ...replace, "plan-only": true }, own);
    await server.settled(alone.id);
    expect([alone.relationships["run-group"].data, runsSince(before)]).toEqual([null, "db 1"]);
    await expect(start({ "is-destroy": true })).rejects.toThrow(/422.*cannot destroy/);

    await update("service", { "auto-apply": true });
    const runs = await Promise.all([1, 2].map(() => start({ ...replace, "auto-apply": true })));
    for (const run of runs) await groupWith(groupOf(run), "finished");
    expect((await attributesOf("service", "service")).input.value).toBe((await attributesOf("db", "db")).id);
  });

  it("compares a merge by the review blocks that the branch had before it", async () => {
    const stamp = (name: string) => `resource "terraform_data" "${name}" { input = plantimestamp() }\n`;
    const { pull } = await propose("stamps", {
      "team/landform.hcl": ignoreInput("ruled_before") + ignoreInput("ruled_now"),
      "team/late/main.tf": stamp("ruled_before") + stamp("ruled_now"),
    });
    expect(await merge(pull, "Waiting for a person")).toContain("changes differ");
    const [run] = await runsOf("late");
    expect(run.attributes["hold-reason"]).toMatch(/showed: terraform_data\.ruled_now \(input\)\.$/);
  });
});
