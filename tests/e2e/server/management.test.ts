// @module-tag long
import { hash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { json } from "node:stream/consumers";
import { describe, expect, it, onTestFinished } from "vitest";
import { createCertificate } from "../../../packages/apps/server/src/dev/certificate.js";
import { serve } from "../../support/forges/stand-in.js";
import { archiveOf, asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeState } from "./store-state.js";

const idList = (...ids: string[]) => ({ data: ids.map((id) => ({ id })) });

describe.skipIf(!havePostgres)(`what an organization manages (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const create = async (route: string, attributes = {}, links = {}): Promise<string> =>
    (await server.api("POST", route, resource(attributes, links))).id;
  const outputsOf = async (workspace) =>
    Object.fromEntries(
      Object.entries((await server.state(workspace)).outputs).map(([name, { value }]) => [name, value]),
    );
  const upload = async (workspace, main: string, attributes = {}, headers = {}) => {
    const route = `/api/v2/workspaces/${workspace.id}/configuration-versions`;
    const body = resource({ "auto-queue-runs": false, ...attributes });
    const created = (await server.send("POST", route, { body, headers, token: server.token })).json.data;
    await server.send("PUT", created.attributes["upload-url"], { body: await archiveOf({ "main.tf": main }) });
    return created.id;
  };

  it.each([
    ["PATCH", "WS", { "made-up-guard": false }, "does not support made-up-guard"],
    ["PATCH", "WS", { "auto-destroy-at": "2030-01-01T00:00:00Z" }, "does not support auto-destroy-at"],
    ["PATCH", "WS", { "vcs-repo": { identifier: "acme/infra" } }, "needs an identifier, and an oauth-token-id"],
    [
      "PATCH",
      "WS",
      { "vcs-repo": { identifier: "a/b", "github-app-installation-id": "ghain-1" } },
      "has no GitHub App",
    ],
    ["PATCH", "WS/relationships/ssh-key", { id: "sshkey-none" }, "has no SSH key"],
    ["POST", "/organizations/default/ssh-keys", { name: "a", value: "ssh-ed25519 AAAAC3" }, "public key"],
    ["POST", "/organizations/default/ssh-keys", { name: "a", value: "hello" }, "no private key"],
    [
      "POST",
      "/organizations/default/ssh-keys",
      { name: "a", value: `-----BEGIN OPENSSH PRIVATE KEY-----\n${btoa("openssh-key-v1\0\0\0\0\naes256-ctr")}` },
      "has a passphrase",
    ],
    ["PATCH", "WS", { "execution-mode": "local", "agent-pool-id": "apool-none" }, "A pool needs the execution mode"],
    ["PATCH", "WS", { "execution-mode": "agent", "agent-pool-id": "apool-none" }, "has no pool with the ID"],
    ["PATCH", "WS", { "trigger-patterns": ["*.{tf,tofu}"] }, "trigger-patterns"],
    ["PATCH", "WS", { "execution-mode": "agent" }, "needs the ID of a pool"],
    ["PATCH", "/organizations/default", { "user-tokens-enabled": false }, "user-tokens-enabled"],
    ["PATCH", "/organizations/default", { "session-timeout": 5 }, "session-timeout: Sessions"],
    ["PATCH", "/organizations/default", { "collaborator-auth-policy": "two_factor_mandatory" }, "identity provider"],
    ["POST", "/organizations/default/policy-sets", { name: "a" }, "tfe_policy_set"],
    ["POST", "/organizations/default/authentication-token", { "expired-at": "2999-02-30T00:00:00Z" }, "no such day"],
    ["PATCH", "WS", { "working-directory": "//host/share" }, "working-directory"],
    ["GET", "/organizations/default/workspaces?filter[tagged][0][value]=a", undefined, "filter[tagged][0][value]:"],
    ["GET", "/organizations/default/workspaces?filter[tagged][env]=a", undefined, "filter[tagged][env]:"],
    ["POST", "WS/vars", { key: "a", value: "[1, secret", hcl: true }, "not an HCL expression"],
    ["POST", "WS/vars", { key: "a", value: "1\nsecret = 2", hcl: true }, "not an HCL expression"],
    ["POST", "WS/notification-configurations", { name: "a", triggers: ["run:failed"] }, "Use one of run:created"],
    ["POST", "WS/notification-configurations", { name: "a" }, "url"],
    ["GET", "/organizations/default/workspaces?TagBindings=a", undefined, "TagBindings"],
    ["GET", "WS/notification-configurations?SubscribableChoice[Workspace][ID]=ws-a", undefined, "ws-a"],
    ["GET", "WS?include=made_up", undefined, "include parameter made_up"],
    ["GET", "WS/runs?filter[timeframe]=2025", undefined, "does not support filter[timeframe]"],
    ["GET", "/organizations/default/workspaces?sort=size", undefined, "sort"],
  ])("refuses %s %s %j by name", async (method, route, attributes, message) => {
    const target = route.replace("WS", `/workspaces/${(await server.workspace()).id}`);
    const { status, text } = await server.send(method, `/api/v2${target}`, {
      token: server.token,
      body: attributes && resource(attributes),
    });
    expect([status, text]).toEqual([422, expect.stringContaining(message)]);
    expect(text).not.toContain("secret");
  });

  it.each([
    ["export default {{", "not valid TypeScript"],
    ['import lodash from "lodash";\nexport default { check: lodash.noop };', 'imports \\"lodash\\"'],
    ["const a = 1;", "defines no policy"],
  ])("refuses to save the policy %j", async (source, message) => {
    await expect(server.api("PUT", "/organizations/default/policies/a", source)).rejects.toThrow(message);
  });

  it("does not run a policy to check it", async () => {
    const source = 'import type { A } from "a";\nimport "node:fs";\nprocess.exit(1);\nexport const check: A = 1;';
    await server.api("PUT", "/organizations/default/policies/a", source);
    expect(await server.api("GET", "/organizations/default/policies")).toHaveLength(1);
    await server.api("DELETE", "/organizations/default/policies/a");
  });

  it("gives a run the variables of its sets, in their order of precedence", async () => {
    const project = await create("/organizations/default/projects", { name: "ordered" });
    const workspace = { id: await create("/organizations/default/workspaces", { name: "ordered" }, { project }) };
    const addSet = async (name: string, attributes: object, keys: string, use?: [string, string]) => {
      const set = await create("/organizations/default/varsets", { name, ...attributes });
      onTestFinished(() => server.api("DELETE", `/varsets/${set}`));
      for (const key of keys) await create(`/varsets/${set}/relationships/vars`, { key, value: name });
      if (use) await server.api("POST", `/varsets/${set}/relationships/${use[0]}`, idList(use[1]));
      return set;
    };
    const global = await addSet("global", { global: true }, "abcdefg");
    const removal = server.api("DELETE", `/varsets/${global}/relationships/workspaces`, idList(workspace.id));
    await expect(removal).rejects.toThrow("422");
    await addSet("project", {}, "bcdefg", ["projects", project]);
    await addSet("y-workspace", {}, "cdefg", ["workspaces", workspace.id]);
    await addSet("z-workspace", {}, "cdefg", ["workspaces", workspace.id]);
    await addSet("unused", { priority: true }, "abcdefg");
    await addSet("narrow-priority", { priority: true }, "fg", ["workspaces", workspace.id]);
    await addSet("wide-priority", { priority: true }, "g", ["projects", project]);
    for (const key of "defg") await create(`/workspaces/${workspace.id}/vars`, { key, value: "own" });
    const main = [..."abcdefg"].map((key) => `variable "${key}" {}\noutput "${key}" { value = var.${key} }`).join("\n");
    await server.apply(workspace, main, { variables: [..."efg"].map((key) => ({ key, value: '"run"' })) });
    const expected = ["global", "project", "y-workspace", "own", "run", "narrow-priority", "wide-priority"];
    expect(Object.values(await outputsOf(workspace))).toEqual(expected);
  });

  it("triggers a run of the newest upload, which reads a state that is shared by name, and tells a chat", async () => {
    const [source, follower, outsider] = [
      await server.workspace(),
      await server.workspace({ "auto-apply-run-trigger": true }),
      await server.workspace(),
    ];
    const messages = [];
    const chat = createServer(
      (request, response) => void json(request).then((body) => response.end(`${messages.push(body)}`)),
    );
    await once(chat.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void chat.close());
    const hook = {
      url: `http://127.0.0.1:${chat.address().port}`,
      triggers: ["run:completed"],
      "destination-type": "slack",
    };
    await create(`/workspaces/${source.id}/notification-configurations`, { name: "on", ...hook });
    await create(`/workspaces/${source.id}/notification-configurations`, { name: "off", enabled: false, ...hook });
    await create(`/workspaces/${follower.id}/run-triggers`, {}, { sourceable: source.id });
    await expect(create(`/workspaces/${source.id}/run-triggers`, {}, { sourceable: follower.id })).rejects.toThrow(
      "without end",
    );
    await server.api("POST", `/workspaces/${source.id}/relationships/remote-state-consumers`, idList(follower.id));
    const reader = `data "terraform_remote_state" "a" {
        backend = "remote"
        config  = { hostname = "${server.env.TF_CLOUD_HOSTNAME}", organization = "default", workspaces = { name = "${source.name}" } }
      }
      output "seen" { value = data.terraform_remote_state.a.outputs.made }`;
    await upload(follower, "older");
    await upload(follower, reader);
    await upload(follower, "speculative", { speculative: true });
    await upload(follower, "provisional", { provisional: true });
    await upload(follower, "left by an interrupted command", {}, { "Terraform-Version": "1.11.4" });

    await server.apply(source, 'output "made" { value = "here" }', { message: "<!channel>" });
    const [triggered] = await server.api("GET", `/workspaces/${follower.id}/runs?filter[source]=tfe-run-trigger`);
    const refused = await server.startRun(outsider, reader);
    expect(await server.settled(triggered.id)).toMatchObject({ status: "applied" });
    expect(await outputsOf(follower)).toEqual({ seen: "here" });
    expect(await server.settled(refused)).toMatchObject({ status: "errored" });
    await until(() => messages.length > 0);
    expect(messages).toHaveLength(1);
    expect(messages[0].blocks[1].text).toEqual({ type: "plain_text", text: "<!channel>" });

    const { json: included } = await server.send(
      "GET",
      `/api/v2/workspaces/${source.id}?include=outputs,current_run.plan`,
      { token: server.token },
    );
    expect(included.included.map(({ type, attributes }) => [type, attributes.value])).toEqual([
      ["workspace-outputs", "here"],
      ["runs", undefined],
      ["plans", undefined],
    ]);
  });

  it("runs as the release that terraform-version pins, and keeps the guard against destroying", async () => {
    const workspace = await server.workspace({ "terraform-version": "~> 1.9.0" });
    await server.apply(workspace, 'resource "terraform_data" "a" {}');
    expect((await server.state(workspace)).terraform_version).toBe("1.9.8");
    const waiting = await server.startRun(workspace, "", { "is-destroy": true });
    await server.settled(waiting);
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ "allow-destroy-plan": false }));
    await expect(server.api("POST", `/runs/${waiting}/actions/apply`)).rejects.toThrow("allow-destroy-plan");
    await expect(server.startRun(workspace, "", { "is-destroy": true })).rejects.toThrow("allow-destroy-plan");
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ "terraform-version": "0.12.31" }));
    await expect(server.startRun(workspace, "")).rejects.toThrow("terraform-version");
  });

  it("keeps each of several simultaneous changes to a workspace", async () => {
    const project = await create("/organizations/default/projects", { name: "moved-to" });
    const route = `/workspaces/${(await server.workspace()).id}`;
    const settings = { "hold-destructive-plans": true, "speculative-enabled": false, "source-name": "tool" };
    const bodies = [
      resource({}, { project }),
      ...Object.entries(settings).map(([name, value]) => resource({ [name]: value })),
    ];
    await Promise.all(bodies.map((body) => server.api("PATCH", route, body)));
    const { attributes, relationships } = await server.api("GET", route);
    expect(attributes).toMatchObject(settings);
    expect(relationships.project.data.id).toBe(project);
  });

  it("refuses a move of a workspace that another move has overtaken", async () => {
    const [first, second] = await Promise.all(
      ["first-move", "second-move"].map((name) => create("/organizations/default/projects", { name })),
    );
    const route = `/workspaces/${(await server.workspace()).id}`;
    server.sql(`
      CREATE FUNCTION slow_move() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(5); RETURN NULL; END';
      CREATE TRIGGER slow_move AFTER UPDATE OF project_id ON workspaces
        FOR EACH ROW WHEN (NEW.project_id = '${first}') EXECUTE FUNCTION slow_move()`);
    onTestFinished(() => void server.sql("DROP FUNCTION slow_move CASCADE"));
    const moving = server.api("PATCH", route, resource({}, { project: first }));
    const waits = "SELECT wait_event FROM pg_stat_activity WHERE datname = current_database()";
    await expect.poll(() => server.sql(waits)).toContain("PgSleep");
    await expect(server.api("PATCH", route, resource({}, { project: second }))).rejects.toThrow(/409.*just been moved/);
    await moving;
    expect((await server.api("GET", route)).relationships.project.data.id).toBe(first);
  });

  it("passes an execution mode and tags down, until a workspace has its own", async () => {
    await create("/organizations", { name: "first", "default-execution-mode": "local" });
    const { data } = resource({ name: "tagged" });
    data.relationships["tag-bindings"] = { data: [{ attributes: { key: "env", value: "prod" } }] };
    const { id: project } = await server.api("POST", "/organizations/first/projects", { data });
    await create("/organizations/first/workspaces", { name: "heir" }, { project });
    const own = await create(
      "/organizations/first/workspaces",
      { name: "own", "execution-mode": "local" },
      { project },
    );
    await server.api("PATCH", `/workspaces/${own}/tag-bindings`, {
      data: [{ attributes: { key: "env", value: "test" } }],
    });
    await server.api("PATCH", "/organizations/first", resource({ name: "second", "default-execution-mode": "remote" }));
    const list = async (query: string) =>
      (await server.api("GET", `/organizations/second/workspaces${query}`)).map(
        ({ attributes }) => `${attributes.name} ${attributes["execution-mode"]}`,
      );
    expect(await list("")).toEqual(["heir remote", "own local"]);
    const inProduction = "?filter[tagged][0][key]=env&filter[tagged][0][value]=prod";
    expect(await list(`${inProduction}&TagBindings=%26%7B+env+prod%7D`)).toEqual(["heir remote"]);
    expect(await list(`${inProduction}&filter[tagged][1][key]=env&filter[tagged][1][value]=test`)).toEqual([]);
  });

  it("does not apply a run whose permission was withdrawn while it waited in line", async () => {
    const [revoked, guarded, local] = [await server.workspace(), await server.workspace(), await server.workspace()];
    const main = 'resource "terraform_data" "a" {}';
    const instances = [{ schema_version: 0, attributes: { id: "a" } }];
    const provider = 'provider["terraform.io/builtin/terraform"]';
    await storeState(server, guarded, {
      resources: [{ mode: "managed", type: "terraform_data", name: "a", provider, instances }],
    });
    const team = await create("/organizations/default/teams", { name: "leavers" });
    const access = await create("/team-workspaces", { access: "write" }, { team, workspace: revoked.id });
    const { token } = (await server.api("POST", `/teams/${team}/authentication-token`)).attributes;
    for (const { id } of [revoked, guarded, local]) await server.api("POST", `/workspaces/${id}/actions/lock`);
    const runs = [
      await server.startRun(revoked, main, { "auto-apply": true }, token),
      await server.startRun(guarded, main, { "auto-apply": true, "is-destroy": true }),
      await server.startRun(local, main, { "auto-apply": true }),
    ];
    await server.api("PATCH", `/team-workspaces/${access}`, resource({ access: "plan" }));
    await server.api("PATCH", `/workspaces/${guarded.id}`, resource({ "allow-destroy-plan": false }));
    await server.api("PATCH", `/workspaces/${local.id}`, resource({ "execution-mode": "local" }));
    for (const { id } of [revoked, guarded, local]) await server.api("POST", `/workspaces/${id}/actions/unlock`);
    const ended = await Promise.all(runs.map((id) => server.settled(id)));
    expect(ended.map(({ status }) => status)).toEqual(["planned", "planned", "errored"]);
    expect(await server.log(runs[0], "apply")).toContain("lost the right to apply");
    expect(await server.log(runs[2], "plan")).toContain('changed to the execution mode "local"');
  });

  it("keeps the variables of a run's creation, and holds an auto-apply that lacks a new one", async () => {
    const workspace = await server.workspace({ "working-directory": "/infra/" });
    const route = `/workspaces/${workspace.id}`;
    const variables = [
      await create(`${route}/vars`, { key: "size", value: "first" }),
      await create(`${route}/vars`, { key: "REGION", value: "first", category: "env" }),
    ];
    const main = `variable "size" {}
resource "terraform_data" "x" {
  provisioner "local-exec" { command = "echo got \${var.size} $REGION" }
}`;
    await server.api("POST", `${route}/actions/lock`);
    const run = await server.startRun(workspace, { "infra/main.tf": main }, { "auto-apply": true });
    for (const id of variables) await server.api("PATCH", `${route}/vars/${id}`, resource({ value: "later" }));
    await server.setEnvironment(workspace, { LATE: "1" });
    await server.api("POST", `${route}/actions/unlock`);
    expect((await server.settled(run)).status).toBe("planned");
    await server.api("POST", `/runs/${run}/actions/apply`);
    expect((await server.settled(run)).status).toBe("applied");
    expect(await server.log(run, "apply")).toMatch(/planned without LATE.*got first first/s);
    expect(server.sql(`SELECT count(*) FROM run_artifacts WHERE run_id = '${run}' AND name = 'variables'`).trim()).toBe(
      "0",
    );
  });

  it("stores an organization's harmless settings, and warns of those without effect", async () => {
    const asked = {
      "cost-estimation-enabled": true,
      "stacks-enabled": false,
      "speculative-plan-management-enabled": false,
    };
    const sent = { token: server.token, body: resource({ name: "hopeful", ...asked }) };
    const { json, headers } = await server.send("POST", "/api/v2/organizations", sent);
    const [event] = await server.api("GET", "/organizations/hopeful/audit-events");
    await until(() => server.output.includes("hopeful"));
    for (const text of [JSON.stringify(json.meta), headers.warning, event.attributes.members.join(), server.output])
      expect(text).toMatch(/cost-estimation-enabled.{1,2}without effect/);
    expect(json.meta.warnings).toHaveLength(1);
    const changed = await server.api("PATCH", "/organizations/hopeful", resource({ "session-timeout": 20160 }));
    expect(changed.attributes).toMatchObject({ ...asked, "session-timeout": 20160 });
    expect(changed.attributes).toMatchObject({ "aggregated-commit-status-enabled": false });
  });

  it.each([
    [{ url: "http://127.0.0.1:9", triggers: ["run:errored", "change_request:created"] }, "change_request:created"],
    [{ "destination-type": "email", "email-addresses": ["a@example.test"] }, "destination-type"],
  ])("stores the notification %j, and warns of %s", async (asked, attribute) => {
    const route = `/api/v2/workspaces/${(await server.workspace()).id}/notification-configurations`;
    const { json } = await server.send("POST", route, { token: server.token, body: resource({ name: "a", ...asked }) });
    expect(json).toMatchObject({ data: { attributes: asked }, meta: { warnings: [{ attribute }] } });
  });

  it("does not say that an encrypted state has no outputs", async () => {
    const { id } = await server.workspace();
    const state = JSON.stringify({ serial: 1, lineage: "a", encrypted_data: "AA==", encryption_version: "v0" });
    await server.api("POST", `/workspaces/${id}/actions/lock`);
    await create(`/workspaces/${id}/state-versions`, { serial: 1, md5: hash("md5", state), state: btoa(state) });
    const route = `/workspaces/${id}/current-state-version-outputs`;
    for (const each of [route, `/workspaces/${id}?include=outputs`])
      await expect(server.api("GET", each)).rejects.toThrow(/422.*is encrypted/);
    const asTofu = { token: server.token, headers: { "User-Agent": "OpenTofu/1.11.5" } };
    const { json } = await server.send("GET", `/api/v2${route}`, asTofu);
    expect(json.data.map(({ attributes }) => attributes)).toEqual([{ name: "(encrypted)" }]);
  });

  it("names the rights that concern a missing feature", async () => {
    const post = (route, ...given) =>
      server.send("POST", `/api/v2${route}`, { token: server.token, body: resource(...given) });
    const rights = { "manage-modules": true, "manage-providers": true, "read-workspaces": true };
    const team = await post("/organizations/default/teams", { name: "hopeful", "organization-access": rights });
    const links = { team: team.json.data.id, workspace: (await server.workspace()).id };
    const access = await post("/team-workspaces", { access: "custom", runs: "plan", "run-tasks": true }, links);
    const named = [team, access].map(({ json }) => json.meta.warnings.map(({ attribute }) => attribute));
    expect(named).toEqual([["manage-providers"], ["run-tasks"]]);
    expect((await post("/organizations/default/teams", { name: "plain" })).headers.warning).toBeUndefined();
  });

  it("refuses a relationship that contradicts the path", async () => {
    const [{ id }, other] = [await server.workspace(), await server.workspace()];
    const hook = { name: "a", url: "http://127.0.0.1:9" };
    for (const owner of [`/workspaces/${id}`, "/organizations/default"])
      await expect(create(`${owner}/notification-configurations`, hook, { subscribable: other.id })).rejects.toThrow(
        /422.*subscribable/,
      );
    const team = await create("/organizations/default/teams", { name: "settled" });
    const access = await create("/team-workspaces", { access: "read" }, { team, workspace: id });
    const moved = server.api("PATCH", `/team-workspaces/${access}`, resource({}, { workspace: other.id }));
    await expect(moved).rejects.toThrow(/422.*cannot be changed/);
  });

  it("keeps a key out of two global sets of the same priority, and warns of what an older database has", async () => {
    await create("/organizations", { name: "global" });
    const [a, b, c, first] = await Promise.all(
      [{ global: true }, { global: true }, {}, { global: true, priority: true }].map((flags, index) =>
        create("/organizations/global/varsets", { name: `set${index}`, ...flags }),
      ),
    );
    const add = (set, key, category = "env") => create(`/varsets/${set}/relationships/vars`, { key, category });
    const patch = (route, attributes) => server.api("PATCH", `/varsets/${route}`, resource(attributes));
    const [, other, copy] = [await add(a, "K"), await add(b, "K", "terraform"), await add(c, "K")];
    await add(first, "K");
    for (const change of [
      () => add(b, "K"),
      () => patch(`${b}/relationships/vars/${other}`, { category: "env" }),
      () => patch(c, { global: true }),
      () => patch(first, { priority: false }),
    ])
      await expect(change()).rejects.toThrow(/422.*set0.*env variable K/);
    const raced = await Promise.allSettled([add(a, "RACE"), add(b, "RACE")]);
    expect(raced.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);

    const workspace = await server.workspace({ "terraform-version": "1.9.8", dialect: "tofu" }, "global");
    server.sql(`UPDATE variable_sets SET is_global = true, has_priority = false WHERE id IN ('${c}', '${first}')`);
    await patch(c, { name: "set2b", global: true });
    await patch(`${c}/relationships/vars/${copy}`, { key: "K", value: "new" });
    const run = await server.startRun(workspace, "", { "plan-only": true });
    await server.settled(run);
    expect(await server.log(run, "plan")).toMatch(/set0 and set2b.*env variable K.*terraform-version.*1\.9\.8/s);
  });

  it("repeats a notification only after the wait that its receiver asks for", async () => {
    const arrivals: number[] = [];
    const receiver = createServer((_, response) => {
      arrivals.push(performance.now());
      response.writeHead(arrivals.length === 1 ? 429 : 200, { "Retry-After": "8" }).end();
    });
    await once(receiver.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void receiver.close());
    const { id } = await server.workspace();
    const url = `http://127.0.0.1:${receiver.address().port}`;
    const route = `/notification-configurations/${await create(`/workspaces/${id}/notification-configurations`, { name: "busy", url })}`;
    const lastDelivery = async () => (await server.api("GET", route)).attributes["last-delivery"];
    await server.api("POST", `${route}/actions/verify`);
    expect(await until(lastDelivery)).toMatch(/status 429$/);
    await until(async () => (await lastDelivery()).endsWith("status 200"));
    // Without the header, the wait is five seconds.
    expect(arrivals[1] - arrivals[0]).toBeGreaterThan(7500);
  });

  it("says why a notification got no answer", async () => {
    const listener = createServer((request) => request.socket.destroy()).listen(0, "127.0.0.1");
    const closed = createServer().listen(0, "127.0.0.1");
    const { certificate: cert, key } = createCertificate("127.0.0.1");
    const untrusted = createTlsServer({ cert, key }).listen(0, "127.0.0.1");
    const servers = [listener, closed, untrusted];
    await Promise.all(servers.map((each) => once(each, "listening")));
    onTestFinished(() => servers.forEach((each) => void each.close()));
    const [open, free, secure] = servers.map((each) => `127.0.0.1:${each.address().port}`);
    closed.close();
    const { id } = await server.workspace();
    const results = [`http://${free}`, `http://${open}`, `https://${open}`, `https://${secure}`].map(
      async (url, index) => {
        const hook = await create(`/workspaces/${id}/notification-configurations`, { name: `n${index}`, url });
        const route = `/notification-configurations/${hook}`;
        await server.api("POST", `${route}/actions/verify`);
        const result = await until(async () => (await server.api("GET", route)).attributes["last-delivery"]);
        await server.api("DELETE", route);
        return result.replace(/^\S+ /, "");
      },
    );
    expect(await Promise.all(results)).toEqual([
      "no answer: the connection was refused",
      "no answer: the connection was closed",
      "no answer: the address does not speak HTTPS",
      "no answer: the certificate is not from an authority that the worker trusts",
    ]);
  });

  it("keeps a speculative plan from becoming the current run", async () => {
    const workspace = await server.workspace();
    await server.api("POST", `/workspaces/${workspace.id}/actions/lock`);
    const waiting = await server.startRun(workspace, "");
    await server.startRun(workspace, "", { "plan-only": true });
    expect((await server.api("GET", `/workspaces/${workspace.id}`)).relationships["current-run"].data.id).toBe(waiting);
  });

  it("lets neither an organization's token nor its copy issue one that would outlive it", async () => {
    const { token } = (await server.api("POST", "/organizations/default/authentication-token")).attributes;
    const copy = (await server.api("POST", "/account/tokens", resource(), token)).attributes.token;
    for (const each of [token, copy])
      await expect(
        server.api("POST", "/organizations/default/tokens", resource({ name: "heir", role: "admin" }), each),
      ).rejects.toThrow(/403.*organization's token is replaced/);
  });

  it("gives a custom access only its rights, and records who changed what, without secrets", async () => {
    const workspace = await server.workspace();
    const team = await create("/organizations/default/teams", { name: "auditors" });
    const rights = { access: "custom", variables: "write", "state-versions": "read-outputs" };
    const access = await create("/team-workspaces", rights, { team, workspace: workspace.id });
    const { token } = (await server.api("POST", `/teams/${team}/authentication-token`)).attributes;
    const ask = (method: string, route: string, body?: object) =>
      server.api(method, `/workspaces/${workspace.id}${route}`, body, token);
    const variable = await ask("POST", "/vars", resource({ key: "password", value: "hunter2" }));
    expect(await ask("GET", "/current-state-version-outputs")).toEqual([]);
    await expect(ask("GET", "/current-state-version")).rejects.toThrow("403");
    await expect(ask("POST", "/actions/lock")).rejects.toThrow("403");

    const [refused, { attributes }] = await server.api("GET", "/organizations/default/audit-events");
    expect(refused.attributes).toMatchObject({
      actor: "auditors",
      request: expect.stringMatching(/lock$/),
      status: 403,
    });
    expect(attributes).toMatchObject({
      actor: "auditors",
      request: `POST /api/v2/workspaces/${workspace.id}/vars`,
      subject: `${workspace.name} ${variable.id} password`,
      members: ["key", "value"],
      status: 201,
    });
    await ask("PATCH", `/vars/${variable.id}`, resource({ value: "hunter3", description: "Of the database" }));
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ "auto-apply": true, name: workspace.name }));
    const changes = (await server.api("GET", "/organizations/default/audit-events")).map(
      (each) => each.attributes.changes,
    );
    expect(changes.slice(0, 2)).toEqual([
      { "auto-apply": { from: false, to: true } },
      { description: { from: "", to: "Of the database" } },
    ]);
    expect(server.sql("SELECT audit_events FROM audit_events")).not.toMatch(/hunter|\/signed\/\w+\/[\w-]+\//);
    await ask("DELETE", `/vars/${variable.id}`);
    await server.api("DELETE", `/teams/${team}`);
    await expect(ask("GET", "")).rejects.toThrow("401");
    const issued = await create("/organizations/default/tokens", { name: "eve", role: "read" });
    await server.api("DELETE", `/authentication-tokens/${issued}`);
    const events = await server.api("GET", "/organizations/default/audit-events");
    const subjects = events.map((each) => each.attributes.subject);
    expect(subjects.slice(0, 4)).toEqual([
      `${issued} eve read`,
      `${issued} eve read`,
      "auditors",
      `${workspace.name} password`,
    ]);
    expect(subjects).toContain(`${workspace.name} ${access} custom ${team} ${workspace.id}`);
  });

  describe("what the server says about changes", () => {
    const organization = "/organizations/default";
    const secret = "Vq7pLx29TmZr4Kd8";

    const object = (name: string, id: string, instance = {}) => ({
      mode: "managed",
      type: "terraform_data",
      name,
      provider: 'provider["terraform.io/builtin/terraform"]',
      instances: [{ schema_version: 0, attributes: { id }, sensitive_attributes: [], ...instance }],
    });

    const post = (route: string, attributes = {}, links = {}) => server.api("POST", route, resource(attributes, links));
    const lastChanges = async () => (await server.api("GET", `${organization}/audit-events`))[0].attributes.changes;
    const open = async (path: string, token = server.token) =>
      (await server.send("GET", path, { headers: { Cookie: await server.signIn(token) } })).text;
    const linkIn = (page: string, text: string) =>
      new RegExp(`href="([^"]+)">${text}<`).exec(page)?.[1].replaceAll("&amp;", "&");
    const store = (workspace, serial: number, resources: object[]) =>
      storeState(server, workspace, { terraform_version: "1.9.0", serial, resources });

    it("records the rights of a new access, and the token that has acted", async () => {
      const [workspace, team] = [await server.workspace(), await post(`${organization}/teams`, { name: "deploy" })];
      const rights = { access: "custom", variables: "write", "workspace-locking": true };
      await post("/team-workspaces", rights, { team: team.id, workspace: workspace.id });
      expect(await lastChanges()).toMatchObject({
        variables: { from: null, to: "write" },
        "workspace-locking": { from: null, to: true },
      });
      const token = await post(`/teams/${team.id}/authentication-tokens`, { description: "nightly-job" });
      await server.api("POST", `/workspaces/${workspace.id}/actions/lock`, {}, token.attributes.token);
      await server.api("DELETE", `/authentication-tokens/${token.id}`);
      const page = await open(`/app/default/@audit?actor=${token.id}`);
      expect(page.match(/With the token <b>[^<]*/g)).toEqual(["With the token <b>nightly-job"]);
    });

    it("records no secret of a new object", async () => {
      const workspace = await server.workspace();
      await server.apply(workspace, 'variable "a" { default = "" }\nresource "terraform_data" "a" {}');
      const set = await post(`${organization}/varsets`, { name: "keys" });
      const hook = { name: "chat", url: `http://127.0.0.1:9/${secret}`, token: secret, enabled: false };
      const standIn = await serve(() => [404, {}]);
      onTestFinished(standIn.close);
      const forge = { "service-provider": "gitea", "http-url": standIn.origin, "oauth-token-string": secret };
      await post(`/workspaces/${workspace.id}/vars`, { key: "plain", value: secret });
      expect(await lastChanges()).toEqual({ key: { from: null, to: "plain" } });
      await post(`/varsets/${set.id}/relationships/vars`, { key: "hidden", value: secret, sensitive: true });
      await post(`/workspaces/${workspace.id}/notification-configurations`, hook);
      await post(`${organization}/notification-configurations`, { ...hook, "email-addresses": [`${secret}@a.test`] });
      await post(`${organization}/oauth-clients`, forge);
      await post("/runs", { variables: [{ key: "a", value: `"${secret}"` }] }, { workspace: workspace.id });
      await post(`${organization}/tokens`, { name: "eve", role: "read" });
      await storeState(server, await server.workspace(), { outputs: { a: { value: secret, type: "string" } } });
      expect(server.sql("SELECT audit_events FROM audit_events")).not.toMatch(
        new RegExp(`${secret}|landform_|/signed/\\w+/[\\w-]+/|eyJ2ZXJzaW9u`),
      );
    });

    it("names the object that exists", async () => {
      const [workspace, source] = [await server.workspace(), await server.workspace()];
      const team = await post(`${organization}/teams`, { name: "twice" });
      const project = await post(`${organization}/projects`, { name: "Twice" });
      const set = await post(`${organization}/varsets`, { name: "twice" });
      const requests = [
        ["/organizations", { name: "again", email: "a@a.test" }],
        [`${organization}/projects`, { name: "Shop (a, b)=(c)" }],
        [`${organization}/teams`, { name: "again" }],
        [`${organization}/varsets`, { name: "again" }],
        [`${organization}/agent-pools`, { name: "again" }],
        [`/workspaces/${workspace.id}/vars`, { key: "A", category: "env", value: secret }],
        [`/varsets/${set.id}/relationships/vars`, { key: "a" }],
        ["/team-workspaces", { access: "read" }, { team: team.id, workspace: workspace.id }],
        ["/team-projects", { access: "read" }, { team: team.id, project: project.id }],
        [`/workspaces/${workspace.id}/run-triggers`, {}, { sourceable: source.id }],
      ];
      const refusals = [];
      for (const [route, attributes, links] of requests) {
        await post(route, attributes, links);
        const body = resource(attributes, links);
        refusals.push(
          (await server.send("POST", `/api/v2${route}`, { body, token: server.token })).json.errors[0].detail,
        );
      }
      expect(refusals).toMatchInlineSnapshot(`
      [
        "An organization named "again" already exists. Choose another name.",
        "The organization already has a project named "Shop (a, b)=(c)". Choose another name.",
        "The organization already has a team named "again". Choose another name.",
        "The organization already has a variable set named "again". Choose another name.",
        "The organization already has a pool named "again". Choose another name.",
        "The workspace already has the environment variable "A". Change that one instead.",
        "The variable set already has the variable "a". Change that one instead.",
        "The team already has access to this workspace. Change that access instead.",
        "The team already has access to this project. Change that access instead.",
        "The workspace already has a run trigger for that source.",
      ]
    `);
    });

    it("leads from a resource to each of its changes, and from a change to the restore", async () => {
      const workspace = await server.workspace();
      for (let serial = 1; serial <= 14; serial++)
        await store(workspace, serial, [
          object("web", `image-${Math.min(serial, 12)}`),
          object("db", `disk-${serial}`),
        ]);
      const path = linkIn(await open(`/app/default/${workspace.name}/resources?q=web`), "History");
      const first = await open(path);
      const pages = first + (await open(path.replace(/\?.*/, linkIn(first, "Older"))));
      expect(Array.from(pages.matchAll(/<ins>.*?>&quot;([\w-]+)|<ins>.*?>([\w-]+)</g), ([, a, b]) => a ?? b)).toEqual(
        Array.from({ length: 12 }, (_, index) => `image-${12 - index}`),
      );
      expect(new Set(first.match(/(?<=>)Restore[^<]*/g))).toEqual(new Set(["Restore the whole state"]));
      const changes = linkIn(first, "All changes");
      expect((await open(changes)).match(/Restore serial \d+/g)).toEqual(["Restore serial 11", "Restore serial 12"]);
      const reader = await post(`${organization}/tokens`, { name: "reader", role: "read" });
      expect(await open(changes, reader.attributes.token)).not.toContain("Restore");
    });

    it("keeps a secret key out of the history, and confirms no guess of it", async () => {
      const workspace = await server.workspace();
      await post(`/workspaces/${workspace.id}/vars`, { key: "a", value: secret, sensitive: true });
      await store(workspace, 1, [object("web", secret, { index_key: secret })]);
      await store(workspace, 2, [object("web", "other", { index_key: secret })]);
      const base = `/app/default/${workspace.name}/resources`;
      const list = await open(base);
      const history = await open(linkIn(list, "History"));
      expect(history).toContain("Serial 1");
      expect(list + history).not.toContain(secret);
      const address = encodeURIComponent(`terraform_data.web["${secret}"]`);
      expect(await open(`${base}/history?address=${address}`)).toContain("has changed an object with this address");
    });
  });
});
