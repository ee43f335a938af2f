// @module-tag long

import { execFileSync } from "node:child_process";
import { createHash, createHmac } from "node:crypto";
import { once } from "node:events";
import { readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { Keyring } from "../../../packages/apps/server/src/security/keyring.js";
import { archiveOf, resource, useRunServer } from "../../support/run-server.js";
import {
  type Gitea,
  type GiteaRepository,
  type GiteaUser,
  haveGitea,
  startGitea,
} from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { sharedDirectory } from "../../support/shared-directory.js";

/** Asking Gitea or psql is costly, so this polls slowly. */
const until = (check) => vi.waitUntil(check, { timeout: 240_000, interval: 700 });

const context = "landform/default";
const password = "correct-horse-battery";
const unread = "**Not planned,** because no workspace of this branch reads them:";

const root = `variable "password" { default = "" }
module "app" {
  source   = "../../modules/app"
  password = var.password
}`;
const app = (size: string) => `variable "password" {}
resource "terraform_data" "server" {
  input = { size = "${size}", login = "admin:\${var.password}", loud = upper(var.password) }
}
resource "terraform_data" "derived" { for_each = toset([upper("key-\${var.password}")]) }
check "size" {
  assert {
    condition     = terraform_data.server.input.size == "small"
    error_message = "Not small."
  }
}
resource "terraform_data" "keyed" { for_each = toset([var.password]) }`;
const note = (name: string) => `resource "terraform_data" "${name}" {}`;
/** What a provisioner can read without a plan showing it. */
const inputs = (word: string) => ({
  "envs/test/word.tf": `variable "word" {}\nlocals { word = "${word}" }`,
  "envs/test/word.auto.tfvars": `word = "${word}"`,
  "envs/test/word.txt": word,
});

const policy = `import { definePolicy } from "landform/policy";
export default definePolicy({
  name: "sizes",
  check({ changes, deny }) {
    for (const change of changes)
      if (change.after?.input?.size === "huge") deny(change, "Too large: " + change.after.input.login);
  },
});`;

describe.skipIf(!havePostgres || !haveGitea)("workspaces with a repository (needs PostgreSQL and Gitea)", () => {
  const server = useRunServer();
  let gitea: Gitea;
  let bot: GiteaUser;
  let repository: GiteaRepository;
  let connection: Awaited<ReturnType<typeof server.api>>;
  const workspaces: Record<string, { id: string; name: string }> = {};

  const forge = (method: string, route: string, json?: unknown) =>
    gitea.admin.api(method, repository.route + route, json);
  const runsOf = (name: string) => server.api("GET", `/workspaces/${workspaces[name].id}/runs`);
  const statusOf = async (commit: string, name: string) =>
    (await forge("GET", `/commits/${commit}/status`)).statuses?.find((each) => each.context === name);
  const status = async (commit: string, name = context) => (await statusOf(commit, name))?.status;
  const refusal = (method: string, route: string, body?: unknown) => server.api(method, route, body).catch(String);
  /** What the schedule does every minute. */
  const checkNow = async () => {
    await until(() => server.sql("UPDATE repositories SET due_at = now() WHERE worker_id IS NULL") === "UPDATE 1");
    await until(
      () => server.sql("SELECT count(*) FROM repositories WHERE worker_id IS NULL AND due_at > now()") === "1",
    );
  };

  /** Wait until the pull request's only comment has this heading and commit, and its status is set. */
  async function commentOn(pull: number, title: string, commit: string): Promise<string> {
    // The first failure or denial sets the heading, while the other workspaces are still planning.
    const isComplete = (body: string) => title === "Waiting for a person" || !body.includes("| pending |");
    const isWanted = ({ body }) =>
      body.includes(`## ${title}\n\nCommit \`${commit.slice(0, 10)}\``) && isComplete(body);
    let comments = [];
    await until(async () => {
      comments = await forge("GET", `/issues/${pull}/comments`);
      return comments.some(isWanted);
    }).catch(() => {
      throw new Error(`${JSON.stringify(comments.map(({ body }) => body))}\n${server.output}`);
    });
    expect(comments).toHaveLength(1);
    await until(() => server.sql(`SELECT count(report_digest) FROM pull_requests WHERE number = ${pull}`) === "1");
    return comments[0].body;
  }

  async function switchWebhook(active: boolean) {
    const [{ id, events }] = await forge("GET", "/hooks");
    await forge("PATCH", `/hooks/${id}`, { active, events });
  }

  async function propose(branch: string, files) {
    const commit = await repository.commit(branch, files, { from: "main" });
    return { commit, pull: await repository.openPull(branch) };
  }

  /** Every check of the repository, and every push, has work for each open pull request. */
  const close = (pull: number) => forge("PATCH", `/pulls/${pull}`, { state: "closed" });

  async function decide(name: string, action: string) {
    const [{ id }] = await runsOf(name);
    await server.api("POST", `/runs/${id}/actions/${action}`);
  }

  beforeAll(async () => {
    // Gitea delivers its webhooks only to a server that it trusts.
    vi.stubEnv("SSL_CERT_FILE", server.env.SSL_CERT_FILE);
    gitea = await startGitea({ usesOAuth: true }).finally(() => vi.unstubAllEnvs());
    bot = await gitea.createUser("bot", ["write:repository", "write:issue", "read:user"]);
    repository = await gitea.createRepository(gitea.admin, "infra", {
      "envs/prod/main.tf": root,
      "envs/test/main.tf": root,
      "envs/test/release.tf": 'output "release" { value = 1 }',
      ...inputs("reviewed"),
      "envs/dns/main.tf": note("zone"),
      "modules/app/main.tf": app("small"),
    });
    await repository.addCollaborator(bot, "admin");
    await repository.protect("main", [context]);
    const settings = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": bot.token };
    connection = await server.api("POST", "/organizations/default/oauth-clients", resource(settings));
    const target = {
      identifier: repository.fullName,
      "oauth-token-id": connection.relationships["oauth-tokens"].data[0].id,
    };
    for (const name of ["prod", "test", "dns"])
      workspaces[name] = await server.workspace({
        name,
        "working-directory": `envs/${name}`,
        "auto-apply": name !== "prod",
        "vcs-repo": target,
      });
    const secret = { key: "password", value: password, sensitive: true };
    await server.api("POST", `/workspaces/${workspaces.prod.id}/vars`, resource(secret));
    await until(async () => (await forge("GET", "/hooks")).length === 1);
  });
  afterAll(() => gitea?.close());

  it("sets a status for each workspace on request, and keeps a key that is derived from a secret out of a failed plan's comment", async () => {
    const choose = (isOn: boolean) =>
      server.api(
        "PATCH",
        "/organizations/default",
        resource({
          "aggregated-commit-status-enabled": !isOn,
          "send-passing-statuses-for-untriggered-speculative-plans": isOn,
        }),
      );
    await choose(true);
    onTestFinished(async () => void (await choose(false)));
    const failing = `resource "terraform_data" "failing" {
        for_each = toset([sha1(var.password)])
        lifecycle {
          precondition {
            condition     = each.key == ""
            error_message = "No."
          }
        }
      }
      data "terraform_remote_state" "failing" {
        for_each = toset([sha1(var.password)])
        backend  = "local"
        config   = { path = each.key }
      }`;
    const files = { "envs/test/broken.tf": "resource {", "envs/prod/failing.tf": failing };
    const { pull, commit } = await propose("broken", files);
    const body = await commentOn(pull, "Failed", commit);
    expect(body).not.toContain(createHash("sha1").update(password).digest("hex"));
    expect(body).toContain("failing[...]");
    const contexts = [context, ...["test", "prod", "dns"].map((name) => `${context}/workspaces/${name}`)];
    expect(await Promise.all(contexts.map((name) => status(commit, name)))).toEqual([
      "failure",
      "failure",
      "failure",
      "success",
    ]);
    await close(pull);
  });

  it("plans a shared module in each workspace, blocks what a policy denies, and applies the corrected version", async () => {
    await server.api("PUT", "/organizations/default/policies/sizes", policy);
    const { pull, commit } = await propose("resize", { "modules/app/main.tf": app("huge") });
    const denied = await commentOn(pull, "Denied by a policy", commit);
    expect(denied).toMatch(/Too large[\s\S]*size += "huge"/);
    expect(await status(commit)).toBe("failure");
    await expect(repository.merge(pull)).rejects.toThrow(/status checks/i);

    const corrected = await repository.commit("resize", { "modules/app/main.tf": app("large") });
    const planned = await commentOn(pull, "Planned", corrected);
    for (const name of ["prod", "test"])
      expect(planned).toContain(`[\`${name}\`](${server.url}/app/default/${name}/runs/${(await runsOf(name))[0].id})`);
    expect(planned).toContain('"large"');
    expect(planned).toContain('keyed["(sensitive value 2)"]');
    expect(planned).toContain("Not small.");
    expect(planned).not.toMatch(/dns|Not planned|Outputs change/);

    await server.api("DELETE", "/organizations/default/policies/sizes");
    const merged = await repository.merge(pull, { style: "squash" });
    await commentOn(pull, "Waiting for a person", merged);
    const [waiting] = await runsOf("prod");
    expect(await server.settled(waiting.id)).toMatchObject({ status: "planned", "hold-reason": null });
    await decide("prod", "apply");
    const applied = await commentOn(pull, "Applied", merged);
    expect(await status(merged, `${context}/apply`)).toBe("success");
    expect((denied + planned + applied).toLowerCase()).not.toContain(password);
    expect(JSON.stringify(await server.state(workspaces.test))).toContain("large");
    expect(await runsOf("dns")).toEqual([]);

    const include = "include=configuration_version.ingress_attributes";
    const route = `/api/v2/workspaces/${workspaces.prod.id}/runs?search[commit]=${corrected.slice(0, 8)}&${include}`;
    const { json } = await server.send("GET", route, { token: server.token });
    expect(json.data).toMatchObject([{ attributes: { "plan-only": true, "trigger-reason": "vcs" } }]);
    expect(json.included).toMatchObject([
      { attributes: { source: "gitea" } },
      { attributes: { "commit-sha": corrected, branch: "resize", "pull-request-number": pull } },
    ]);
    const headers = { Cookie: await server.signIn(server.token) };
    expect((await server.send("GET", `/app/default/prod/runs/${waiting.id}`, { headers })).text).toContain(
      `${gitea.url}/${repository.fullName}/commit/${merged}`,
    );
  });

  it("hides what was derived from a deleted variable, and shows the other old values", async () => {
    const route = `/workspaces/${workspaces.prod.id}/vars`;
    const [{ id }] = await server.api("GET", route);
    await server.api("DELETE", `${route}/${id}`);
    const small = 'resource "terraform_data" "server" { input = { size = "small", login = "", loud = "" } }';
    const files = { "envs/prod/main.tf": 'module "app" { source = "./app" }', "envs/prod/app/main.tf": small };
    const { pull, commit } = await propose("forget", files);
    const planned = await commentOn(pull, "Planned", commit);
    expect(planned).toContain('"large" -> "small"');
    expect(planned.toLowerCase()).not.toContain(password);
    await close(pull);
    await server.api("POST", route, resource({ key: "password", value: password, sensitive: true }));
  });

  it("does not apply a change that nobody reviewed, alone or with a reviewed one", async () => {
    const { pull, commit } = await propose("reviewed", { "envs/test/reviewed.tf": note("reviewed") });
    await commentOn(pull, "Planned", commit);
    const pushed = await repository.commit("main", { "envs/test/pushed.tf": note("pushed") });
    const [direct] = await until(async () => {
      const runs = await server.api("GET", `/workspaces/${workspaces.test.id}/runs?search[commit]=${pushed}`);
      return runs.length > 0 && runs;
    });
    expect(await server.settled(direct.id)).toMatchObject({
      "hold-reason": "No pull request has shown these changes.",
    });
    await until(async () => (await statusOf(pushed, `${context}/apply`))?.description.startsWith("Waiting for"));
    expect(await statusOf(pushed, `${context}/apply`)).toMatchObject({
      status: "pending",
      target_url: `${server.url}/app/default/test/runs/${direct.id}`,
    });
    await decide("test", "discard");
    await until(async () => (await status(pushed, `${context}/apply`)) === "failure");

    const merged = await repository.merge(pull);
    expect(await commentOn(pull, "Waiting for a person", merged)).toMatch(/changes differ.*terraform_data\.pushed/);
    expect(JSON.stringify(await server.state(workspaces.test))).not.toContain("reviewed");
    await decide("test", "apply");
    await commentOn(pull, "Applied", merged);
  });

  it("waits for a person if none of the reviewed changes is left", async () => {
    const variables = `/workspaces/${workspaces.test.id}/vars`;
    const { id } = await server.api("POST", variables, resource({ key: "copies", value: "1" }));
    const copies = 'variable "copies" { default = 0 }\nresource "terraform_data" "copy" { count = var.copies }';
    const { pull, commit } = await propose("copies", { "envs/test/copies.tf": copies });
    await commentOn(pull, "Planned", commit);
    await server.api("DELETE", `${variables}/${id}`);
    const merged = await repository.merge(pull);
    expect(await commentOn(pull, "Waiting for a person", merged)).toContain("are no longer planned");
    await decide("test", "apply");
    await commentOn(pull, "Applied", merged);
  });

  it("catches up on lost deliveries and a dead worker, and gives each merge its own run", async () => {
    const first = await propose("first", { "envs/test/first.tf": note("first") });
    const second = await propose("second", { "envs/test/second.tf": note("second") });
    for (const { pull, commit } of [first, second]) await commentOn(pull, "Planned", commit);
    const killBusyWorker = () => server.sql("UPDATE workers SET is_dead = true WHERE id = 'busy'");
    // If this test fails, the later ones still get their repository checked.
    onTestFinished(async () => {
      killBusyWorker();
      await switchWebhook(true);
    });
    await switchWebhook(false);
    await until(() => server.sql("SELECT count(*) FROM repository_hints") === "0");
    // A live worker's name keeps the others away, as if it were in the middle of a check.
    server.sql("INSERT INTO workers VALUES ('busy', false, now() + interval '1 hour')");
    await until(() => server.sql("UPDATE repositories SET worker_id = 'busy' WHERE worker_id IS NULL") === "UPDATE 1");
    const merges = [await repository.merge(first.pull, { style: "rebase" }), await repository.merge(second.pull)];
    killBusyWorker();
    await commentOn(first.pull, "Applied", merges[0]);
    await commentOn(second.pull, "Applied", merges[1]);
  });

  it("accepts only signed deliveries, and believes none", async () => {
    const [id, sealed] = server.sql("SELECT id, encode(webhook_secret, 'hex') FROM repositories").split("|");
    const keys = new Keyring(readFileSync(path.join(server.directory, "server-key"), "utf8"));
    const secret = await keys.open(`repository ${id}`, Buffer.from(sealed, "hex"));
    const body = JSON.stringify({ action: "opened", number: 1 });
    const deliver = async (key) => {
      const signature = createHmac("sha256", key).update(body).digest("hex");
      const headers = { "X-Gitea-Event": "pull_request", "X-Gitea-Signature": signature };
      return (await server.send("POST", `/webhooks/vcs/${id}`, { body, headers })).status;
    };
    const facts = async () => [server.sql("SELECT count(*) FROM runs"), await forge("GET", "/issues/1/comments")];
    const before = await facts();
    expect([await deliver("wrong"), await deliver(secret), await deliver(secret)]).toEqual([401, 202, 202]);
    await checkNow();
    expect(await facts()).toEqual(before);
  });

  it("gives a fork no run and no green status", async () => {
    const stranger = await gitea.createUser("stranger");
    await repository.addCollaborator(stranger, "read");
    const fork = await repository.fork(stranger);
    const commit = await fork.commit("idea", { "envs/dns/idea.tf": note("idea") }, { from: "main" });
    const pull = await repository.openPull("stranger:idea", { as: stranger });
    expect(await commentOn(pull, "Not complete", commit)).toContain("from a fork is not planned");
    expect([await status(commit), await runsOf("dns")]).toEqual(["failure", []]);
    await close(pull);
  });

  it("names the configuration files of no workspace, and the workspaces that their patterns leave out", async () => {
    const target = { identifier: repository.fullName, "oauth-token-id": connection.id };
    const picky = { name: "picky", "working-directory": "envs", "trigger-patterns": ["*.yaml"], "vcs-repo": target };
    const { id } = await server.workspace(picky);
    onTestFinished(async () => {
      await server.api("DELETE", `/workspaces/${id}`);
    });
    const { pull, commit } = await propose("new", {
      "new/main.tf": note("new"),
      "new/notes.md": "",
      "envs/test/extra.tf": 'module "extra" { source = "../../modules/extra" }',
      "envs/test/release.tf": 'output "release" { value = 2 }',
      "modules/extra/main.tf": note("extra"),
    });
    const planned = await commentOn(pull, "Planned", commit);
    expect(planned).toContain(`${unread} \`new/main.tf\`.`);
    expect(planned).toContain("match no changed file, although they may read one: `picky`.");
    await close(pull);
  });

  const provisioned = (name: string, command: string) => `resource "terraform_data" "${name}" {
      provisioner "local-exec" { command = "${command}" }
    }`;

  it("asks about a push that no plan can show, and names the runs that an apply triggers", async () => {
    const follower = await server.workspace({ name: "follower", "auto-apply-run-trigger": true });
    const trigger = resource({}, { sourceable: workspaces.test.id });
    await server.api("POST", `/workspaces/${follower.id}/run-triggers`, trigger);
    const commands = { local: "echo ${local.word}", input: "echo ${var.word}", file: "cat word.txt", same: "true" };
    const code = Object.entries(commands).map(([name, command]) => provisioned(name, command));
    const { pull, commit } = await propose("hidden", { "envs/test/hidden.tf": code.join("\n") });
    const body = await commentOn(pull, "Planned", commit);
    expect(body).toContain("An apply in `test` triggers a run in `follower`, which **applies by itself**.");
    await repository.commit("main", inputs("unreviewed"));
    const merged = await repository.merge(pull);
    expect(await commentOn(pull, "Waiting for a person", merged)).toContain("have changed without a pull request");
    await decide("test", "discard");
  });

  it("plans again on request, and does not count a plan whose comment somebody has edited", async () => {
    const { pull, commit } = await propose("ttl", { "envs/dns/ttl.tf": 'variable "ttl" {}' });
    expect(await commentOn(pull, "Failed", commit)).toContain("No value for required variable");
    await server.api("POST", `/workspaces/${workspaces.dns.id}/vars`, resource({ key: "ttl", value: "60" }));
    await decide("dns", "plan-again");
    const body = await commentOn(pull, "Planned", commit);
    const [{ id }] = await forge("GET", `/issues/${pull}/comments`);
    await forge("PATCH", `/issues/comments/${id}`, { body: body.replaceAll("1 to add", "0 to add") });
    await commentOn(pull, "Waiting for a person", await repository.merge(pull));
    await decide("dns", "discard");
  });

  it("refuses the files of a commit with a link that leaves the repository", async () => {
    const clone = sharedDirectory().path;
    const identity = ["-c", "user.name=a", "-c", "user.email=a@example.test"];
    const git = (...args) => execFileSync("git", [...identity, ...args], { cwd: clone, stdio: "pipe" }).toString();
    git("clone", repository.cloneUrl(), ".");
    symlinkSync("../../../outside", path.join(clone, "envs/dns/link"));
    for (const args of [
      ["add", "."],
      ["commit", "-m", "Link"],
      ["push", "origin", "HEAD:refs/heads/link"],
    ])
      git(...args);
    const pull = await repository.openPull("link");
    expect(await commentOn(pull, "Failed", git("rev-parse", "HEAD"))).toContain("points outside");
    await close(pull);
  });

  it("starts a run by hand from the branch's newest commit, which gets no credentials of the forge", async () => {
    await switchWebhook(false);
    onTestFinished(() => switchWebhook(true));
    const output = `resource "terraform_data" "env" {
      provisioner "local-exec" { command = "env; cat $HOME/.terraformrc $HOME/.terraform.d/*.json" }
    }`;
    const commit = await repository.commit("main", { "envs/dns/env.tf": output });
    const { id } = await server.api("POST", "/runs", resource({}, { workspace: workspaces.dns.id }));
    // The schedule may have been faster.
    await until(async () => {
      const held = (await runsOf("dns")).find(({ attributes }) => attributes.status === "planned");
      if (held) await server.api("POST", `/runs/${held.id}/actions/discard`);
      return (await server.run(id)).status === "applied";
    });
    const log = await server.log(id, "apply");
    expect(log).toContain(`TFC_CONFIGURATION_VERSION_GIT_COMMIT_SHA=${commit}`);
    expect(log).not.toContain(bot.token);
  });

  it("plans for any file only if a downloaded module may read it", async () => {
    const files = {
      "quiet/main.tf": note("quiet"),
      "reader/main.tf": 'resource "terraform_data" "a" { input = file("${path.root}/../../docs/motd.md") }',
    };
    const modules = createServer(async (_, response) => response.end(await archiveOf(files))).listen(0, "127.0.0.1");
    await once(modules, "listening");
    onTestFinished(() => modules.close());
    const call = (name) => `module "m" { source = "http://127.0.0.1:${modules.address().port}/m.tar.gz//${name}" }`;
    const roots = { "envs/quiet/main.tf": call("quiet"), "envs/reader/main.tf": call("reader") };
    await repository.commit("downloads", { ...roots, "docs/motd.md": "Old" }, { from: "main" });
    const target = { identifier: repository.fullName, "oauth-token-id": connection.id, branch: "downloads" };
    for (const name of ["quiet", "reader"]) {
      const settings = { name, "working-directory": `envs/${name}`, "queue-all-runs": true, "vcs-repo": target };
      workspaces[name] = await server.workspace(settings);
      expect(await server.settled((await runsOf(name))[0].id)).toMatchObject({ status: "planned" });
    }
    const pushed = await repository.commit("downloads", { "docs/motd.md": "New" });
    await checkNow();
    await until(() => server.sql(`SELECT count(*) FROM repository_links WHERE seen_commit = '${pushed}'`) === "2");
    expect([(await runsOf("quiet")).length, (await runsOf("reader")).length]).toEqual([1, 2]);
  });

  it("passes what affects nothing, lists only the runs of its merge, and gives that another status on a second branch", async () => {
    const files = {
      "envs/late/main.tf": note("late"),
      "envs/quiet/main.tf": note("promoted"),
      "docs/notes.md": "Notes",
    };
    const { pull, commit } = await propose("promoted", files);
    expect(await commentOn(pull, "Nothing is affected", commit)).toContain(`${unread} \`envs/late/main.tf\``);
    expect(await status(commit)).toBe("success");
    const merged = await repository.merge(pull);
    // An earlier test has discarded the run of a merge.
    const body = await commentOn(pull, "Nothing is affected", merged);
    expect(body).toContain("**Behind the branch,** because their last run has failed or been stopped: `test`.");
    const late = await server.workspace({
      name: "late",
      "working-directory": "envs/late",
      "queue-all-runs": true,
      "vcs-repo": { identifier: repository.fullName, "oauth-token-id": connection.id },
    });
    const [first] = await server.api("GET", `/workspaces/${late.id}/runs`);
    await server.settled(first.id);
    await server.api("POST", `/runs/${first.id}/actions/discard`);
    const { id } = await server.api("POST", "/runs", resource({}, { workspace: late.id }));
    await server.settled(id);
    await checkNow();
    expect(await commentOn(pull, "Nothing is affected", merged)).not.toContain("`late`");
    await server.api("POST", `/runs/${id}/actions/discard`);
    await server.api("DELETE", `/workspaces/${late.id}`);

    const clone = sharedDirectory().path;
    for (const args of [
      ["clone", repository.cloneUrl(), "."],
      ["push", "--force", "origin", `${merged}:refs/heads/downloads`],
    ])
      execFileSync("git", args, { cwd: clone, stdio: "pipe" });
    await checkNow();
    await until(async () => (await status(merged, `${context}/push`)) === "pending");
    expect(await statusOf(merged, `${context}/apply`)).toMatchObject({
      status: "failure",
      description: expect.stringMatching(/^Nothing is affected\. .*test.* behind the branch/),
    });
  });

  it("refuses what it cannot honour, and neither shows nor stores the token", async () => {
    const create = (attributes) =>
      refusal(
        "POST",
        "/organizations/default/oauth-clients",
        resource({ "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": "a", ...attributes }),
      );
    const connect = (target) => refusal("PATCH", `/workspaces/${workspaces.dns.id}`, resource({ "vcs-repo": target }));
    expect(await create({ "service-provider": "bitbucket_hosted" })).toMatch(/422.*service-provider/);
    expect(await create({ "http-url": "ftp://127.0.0.1" })).toMatch(/422.*http-url/);
    expect(await create({ "api-url": `${gitea.url}/other` })).toMatch(/422.*api-url/);
    expect(await create({ "organization-scoped": false })).toMatch(/422.*organization-scoped/);
    expect(await create({ "private-key": "a" })).toMatch(/422.*private-key/);
    expect(await connect({ branch: "missing" })).toMatch(/422.*Not found on the forge/);
    expect(await connect({ identifier: "infra" })).toMatch(/422.*OWNER\/NAME/);
    expect(await refusal("POST", `/workspaces/${workspaces.dns.id}/configuration-versions`)).toMatch(/422.*repository/);

    await server.api("POST", "/organizations", resource({ name: "other" }));
    const target = { identifier: repository.fullName, "oauth-token-id": connection.id };
    await expect(server.workspace({ "vcs-repo": target }, "other")).rejects.toThrow("other has no connection");

    const events = await server.api("GET", "/organizations/default/audit-events?page[size]=100");
    const shown = JSON.stringify([connection, events, await server.api("GET", `/oauth-clients/${connection.id}`)]);
    expect(shown).toContain("POST /api/v2/organizations/default/oauth-clients");
    expect(shown + server.output + server.sql("SELECT encode(token, 'escape') FROM forge_connections")).not.toContain(
      bot.token,
    );
  });

  it("removes its webhook with the connection, and disconnects the workspaces", async () => {
    await server.api("PATCH", `/workspaces/${workspaces.dns.id}`, resource({ "vcs-repo": null }));
    const repositoryOf = async (name) =>
      (await server.api("GET", `/workspaces/${workspaces[name].id}`)).attributes["vcs-repo"]?.identifier;
    expect([await repositoryOf("dns"), await repositoryOf("prod")]).toEqual([undefined, repository.fullName]);
    await server.api("DELETE", `/oauth-clients/${connection.id}`);
    expect([await repositoryOf("prod"), await forge("GET", "/hooks")]).toEqual([undefined, []]);
  });
});
