// @module-tag long
import { createHash, generateKeyPairSync } from "node:crypto";
import { describe, expect, it } from "vitest";
import { asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const sshKey = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "sec1", format: "pem" });

describe.skipIf(!havePostgres)(`landform migrate (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const create = async (route: string, attributes = {}, links = {}): Promise<string> =>
    (await server.api("POST", route, resource(attributes, links))).id;
  const copied = (name: string) => server.api("GET", `/organizations/new/workspaces/${name}`);
  const history = async (name: string) =>
    (await server.api("GET", `/state-versions?filter[organization][name]=new&filter[workspace][name]=${name}`)).map(
      ({ attributes }) => attributes.serial,
    );

  async function push(id: string, serial: number, note = "") {
    const state = JSON.stringify({
      version: 4,
      serial,
      lineage: "one",
      outputs: { note: { value: note, type: "string" } },
    });
    await server.api("POST", `/workspaces/${id}/actions/lock`);
    const md5 = createHash("md5").update(state).digest("hex");
    await create(`/workspaces/${id}/state-versions`, { serial, md5, state: btoa(state) });
    await server.api("POST", `/workspaces/${id}/actions/unlock`);
  }

  const migrate = (code: number, ...flags: string[]) => migrateBetween("default", "new", code, ...flags);

  async function migrateBetween(from: string, to: string, code: number, ...flags: string[]) {
    const host = server.env.TF_CLOUD_HOSTNAME;
    const argv = ["migrate", "-no-color", `-from=${host}/${from}`, `-to=${host}/${to}`, ...flags];
    const result = await sandbox().run(argv, { env: server.env });
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return (result.stdout + result.stderr).replaceAll(host, "HOST");
  }

  it("copies an organization, catches up when repeated, and never replaces a newer state", async () => {
    const project = await create("/organizations/default/projects", { name: "shop" });
    const network = await create("/organizations/default/workspaces", { name: "network", "allow-destroy-plan": false });
    const app = await create("/organizations/default/workspaces", { name: "app" }, { project });
    const set = await create("/organizations/default/varsets", { name: "cloud" });
    await server.api("POST", `/varsets/${set}/relationships/projects`, { data: [{ id: project }] });
    await create(`/varsets/${set}/relationships/vars`, {
      key: "KEY",
      value: "hunter2",
      category: "env",
      sensitive: true,
    });
    await create(`/workspaces/${network}/vars`, { key: "zones", value: '["a"]', hcl: true });
    await server.api("POST", `/workspaces/${network}/relationships/remote-state-consumers`, { data: [{ id: app }] });
    for (const serial of [1, 2]) await push(network, serial);

    const rehearsed = await migrate(0, "-dry-run");
    await expect(copied("network")).rejects.toThrow("404");
    const first = await migrate(0);
    expect(first).toBe(rehearsed.replaceAll("Would copy", "Copied"));
    expect(first).toMatchInlineSnapshot(`
      "Copied organization new
      Copied project shop
      Copied workspace app
      Copied workspace network
      Copied variable set cloud
      Copied variable set cloud: its use in the project shop
      Copied workspace network: the right of app to read its state
      Copied workspace network: terraform variable zones
      Copied workspace network: 2 state versions

      Left for you:
        - variable set cloud: set the sensitive env variable KEY
        - workspace app: it stays locked until its variables are complete and you repeat the copy, or unlock it

      Tokens, runs and uploads are not copied.
      "
    `);
    const [newNetwork, newApp] = [await copied("network"), await copied("app")];
    expect(newNetwork.attributes).toMatchObject({ locked: false, "allow-destroy-plan": false });
    expect(newApp.attributes.locked).toBe(true);
    expect(await server.api("GET", `/workspaces/${newNetwork.id}/relationships/remote-state-consumers`)).toMatchObject([
      { id: newApp.id },
    ]);

    const [newSet] = await server.api("GET", `/workspaces/${newApp.id}/varsets`);
    await create(`/varsets/${newSet.id}/relationships/vars`, {
      key: "KEY",
      value: "new",
      category: "env",
      sensitive: true,
    });
    await push(network, 3);
    expect(await migrate(0)).toMatch(/^Copied workspace network: 1 state version\n\nTokens/);
    expect((await copied("app")).attributes.locked).toBe(false);

    await push(newNetwork.id, 4, "new");
    expect(await migrate(0)).toContain("Nothing was copied.");
    for (const serial of [4, 5]) await push(network, serial, "old");
    expect(await migrate(1)).toContain("both servers have written a state");
    expect(await history("network")).toEqual([4, 3, 2, 1]);
    expect((await copied("network")).attributes.locked).toBe(false);
  });

  it("copies teams, access, triggers, notifications, policies, pools and modules, and the copy can run", async () => {
    const from = "/organizations/g";
    await create("/organizations", { name: "g" });
    const [owners] = await server.api("GET", `${from}/teams`);
    await server.api("PATCH", `/teams/${owners.id}`, resource({ "sso-team-id": "platform" }));
    const project = await create(`${from}/projects`, { name: "shop" });
    const settings = { "terraform-version": "~> 1.15.8", "working-directory": "/app/" };
    const app = await create(`${from}/workspaces`, { name: "app", ...settings }, { project });
    const pool = await create(`${from}/agent-pools`, { name: "inside" });
    const base = await create(`${from}/workspaces`, { name: "base", "execution-mode": "agent", "agent-pool-id": pool });
    const key = await create(`${from}/ssh-keys`, { name: "deploy", value: sshKey });
    await server.api("PATCH", `/workspaces/${base}/relationships/ssh-key`, resource({ id: key }));
    const team = await create(`${from}/teams`, { name: "devs", "organization-access": { "read-projects": true } });
    await create("/team-workspaces", { access: "custom", runs: "plan", variables: "write" }, { team, workspace: app });
    await create("/team-projects", { access: "custom", "workspace-access": { create: true } }, { team, project });
    await create(`/workspaces/${app}/run-triggers`, {}, { sourceable: base });
    const chat = { name: "chat", url: "http://127.0.0.1:9", "destination-type": "slack", enabled: false };
    for (const owner of [from, `/workspaces/${app}`])
      await create(`${owner}/notification-configurations`, { ...chat, triggers: ["run:errored"] });
    await server.api("PUT", `${from}/policies/any`, 'export default { name: "any", check() {} };');
    await server.setEnvironment({ id: app }, { TF_CLI_ARGS_plan: '-var-file="../common.tfvars"' });
    await create(`${from}/registry-modules`, { name: "net", provider: "aws" });
    await server.uploadModule("g/net/aws", "1.2.0", { "main.tf": 'output "a" { value = "from" }' });

    const rehearsed = await migrateBetween("g", "h", 0, "-dry-run");
    const first = await migrateBetween("g", "h", 0);
    expect(first).toBe(rehearsed.replaceAll("Would copy", "Copied"));
    expect(first).toContain("Copied policy any\nCopied team owners: its group\nCopied team devs");
    expect(first).toContain("Copied organization h: the notification chat");
    expect(first).toContain("workspace base: create its SSH key deploy on HOST, and repeat the copy");
    await create("/organizations/h/ssh-keys", { name: "deploy", value: sshKey });
    expect(await migrateBetween("g", "h", 0)).toBe(
      "Copied workspace base: its use of the SSH key deploy\n\nTokens, runs and uploads are not copied.\n",
    );

    const [newApp, newBase] = await server.api("GET", "/organizations/h/workspaces");
    const listed = async (route: string) => (await server.api("GET", route)).map(({ attributes }) => attributes);
    const accessRoute = `/team-workspaces?filter[workspace][id]=${newApp.id}`;
    expect(newBase.attributes["execution-mode"]).toBe("agent");
    expect(await listed(accessRoute)).toEqual(await listed(`/team-workspaces?filter[workspace][id]=${app}`));
    expect(await listed(`/team-projects?filter[project][id]=${newApp.relationships.project.data.id}`)).toEqual(
      await listed(`/team-projects?filter[project][id]=${project}`),
    );
    expect(await listed("/organizations/h/teams")).toEqual(await listed(`${from}/teams`));
    expect(await listed(`/workspaces/${newApp.id}/notification-configurations`)).toMatchObject([chat]);
    expect(await listed(`/workspaces/${newApp.id}/run-triggers?filter[run-trigger][type]=inbound`)).toMatchObject([
      { "sourceable-name": "base" },
    ]);
    const main = `module "net" { source = "${server.env.TF_CLOUD_HOSTNAME}/h/net/aws" }
      variable "where" {}
      output "a" { value = "\${module.net.a} \${var.where}" }`;
    await server.apply(newApp, { "app/main.tf": main, "common.tfvars": 'where = "the copy"' });
    expect((await server.state(newApp)).outputs.a.value).toBe("from the copy");

    await server.api("DELETE", `/team-workspaces/${(await server.api("GET", accessRoute))[0].id}`);
    expect(await migrateBetween("g", "h", 0)).toContain("app: the access of the team devs exists only on HOST");
    expect(await listed(accessRoute)).toEqual([]);
  });

  it("keeps the defaults that workspaces inherit, and goes on after a variable that the new server refuses", async () => {
    const organization = await server.api(
      "POST",
      "/organizations",
      resource({ name: "a", "default-execution-mode": "local" }),
    );
    const project = organization.relationships["default-project"].data.id;
    await server.api("PATCH", `/projects/${project}`, resource({ name: "General" }));
    await server.api("PATCH", `/projects/${project}/tag-bindings`, {
      data: [{ attributes: { key: "k", value: "v" } }],
    });
    const heir = await create("/organizations/a/workspaces", { name: "heir", "speculative-enabled": false });
    const old = await create("/organizations/a/workspaces", {
      name: "old",
      operations: true,
      "terraform-version": "0.13.7",
    });
    await server.setEnvironment({ id: old }, { A: "1", Z: "2" });
    await push(old, 1);
    // HCP Terraform accepts all of these.
    server.sql(
      `update variables set key = 'TF_WORKSPACE' where key = 'A'; update workspaces set working_directory = '/infra', notes = '{"trigger-patterns":["{a,b}/*"]}' where id = '${old}'`,
    );

    const rehearsed = await migrateBetween("a", "b", 1, "-dry-run");
    expect(rehearsed).toContain("workspace old: env variable TF_WORKSPACE: HOST would refuse it");
    expect(rehearsed).toContain("workspace old: it stays locked");
    const output = await migrateBetween("a", "b", 1);
    expect(output).toContain("workspace old: env variable Z\nCopied workspace old: 1 state version");
    expect(output).toContain("it has no trigger-patterns");
    expect(output).toContain("raise its terraform-version from 0.13.7");
    expect(output).toContain("workspace old: env variable TF_WORKSPACE: HOST answered");
    const inherits = (mode: boolean) => ({ "setting-overwrites": { "execution-mode": !mode } });
    expect((await server.api("GET", "/organizations/b/workspaces")).map(({ attributes }) => attributes)).toMatchObject([
      { "execution-mode": "local", ...inherits(true), "speculative-enabled": false, locked: false },
      { "execution-mode": "remote", ...inherits(false), "working-directory": "infra", locked: true },
    ]);
    const projects = await server.api("GET", "/organizations/b/projects");
    expect(projects).toMatchObject([{ attributes: { name: "General", "default-execution-mode": "local" } }]);
    expect(await server.api("GET", `/projects/${projects[0].id}/tag-bindings`)).toHaveLength(1);

    await server.api("PATCH", `/workspaces/${old}`, resource({ name: "renamed" }));
    await server.api("POST", `/workspaces/${heir}/actions/lock`, { reason: "frozen" });
    const repeated = await migrateBetween("a", "b", 1);
    expect(repeated).toContain("workspace renamed: its state has the lineage of old");
    expect(repeated).toContain("workspace heir: it is now locked until its lock on HOST (frozen) has ended");
    expect(await server.api("GET", "/organizations/b/workspaces")).toHaveLength(2);
  });

  it("locks a workspace while its original is locked or it lacks a secret, unless its team has moved", async () => {
    await create("/organizations", { name: "e" });
    const [frozen, gains, moved] = await Promise.all(
      ["frozen", "gains", "moved"].map((name) => create("/organizations/e/workspaces", { name })),
    );
    const copies = () => server.api("GET", "/organizations/f/workspaces");
    const locks = async () => (await copies()).map(({ attributes }) => attributes.locked);
    const addSecret = (id: string) => create(`/workspaces/${id}/vars`, { key: "password", sensitive: true });
    await server.api("POST", `/workspaces/${frozen}/actions/lock`, { reason: "audit" });
    expect(await migrateBetween("e", "f", 0)).toContain("frozen: it stays locked until its lock on HOST (audit)");
    expect(await locks()).toEqual([true, false, false]);
    const [newFrozen, newGains, newMoved] = await copies();
    expect(newFrozen.attributes["locked-reason"]).toContain("(audit)");

    await push(newMoved.id, 1);
    await push(gains, 1);
    for (const id of [gains, moved]) await addSecret(id);
    await server.api("POST", `/workspaces/${moved}/actions/lock`);
    const repeated = await migrateBetween("e", "f", 0);
    expect(repeated).toContain("Copied workspace gains: 1 state version");
    expect(repeated).toContain("gains: it is now locked until its variables are complete");
    expect(repeated).toContain("moved: its lock on HOST is not copied, because it is in use");
    expect(await locks()).toEqual([true, true, false]);

    await server.api("POST", `/workspaces/${frozen}/actions/unlock`);
    await addSecret(newGains.id);
    await migrateBetween("e", "f", 0);
    expect(await locks()).toEqual([false, false, false]);
  });

  it("reports what has changed on either side, and gives no right back", async () => {
    await create("/organizations", { name: "c" });
    const [owner, reader] = [
      await server.workspace({ name: "owner" }, "c"),
      await server.workspace({ name: "reader" }, "c"),
    ];
    const set = await create("/organizations/c/varsets", { name: "keys" });
    const variable = await create(`/workspaces/${owner.id}/vars`, { key: "gone" });
    const change = async (method: string, ownerId: string, setId: string, id: string) => {
      await server.api(method, `/workspaces/${ownerId}/relationships/remote-state-consumers`, { data: [{ id }] });
      await server.api(method, `/varsets/${setId}/relationships/workspaces`, { data: [{ id }] });
    };
    await change("POST", owner.id, set, reader.id);
    await migrateBetween("c", "d", 0);

    const [newOwner, newReader] = await server.api("GET", "/organizations/d/workspaces");
    const [newSet] = await server.api("GET", "/organizations/d/varsets");
    await change("DELETE", newOwner.id, newSet.id, newReader.id);
    await change("POST", owner.id, set, (await server.workspace({ name: "late" }, "c")).id);
    await server.api("PATCH", `/workspaces/${owner.id}`, resource({ "working-directory": "infra" }));
    await server.api("DELETE", `/workspaces/${owner.id}/vars/${variable}`);
    expect(await migrateBetween("c", "d", 0)).toMatchInlineSnapshot(`
      "Copied workspace late
      Copied variable set keys: its use in the workspace late
      Copied workspace owner: the right of late to read its state

      Left for you:
        - workspace owner: the setting working-directory is "infra" on HOST, and stays "" on HOST
        - workspace owner: the right of reader to read its state exists only on HOST. Add it, unless it was removed on purpose
        - workspace owner: the terraform variable gone exists only on HOST, and stays
        - variable set keys: its use in the workspace reader exists only on HOST. Add it, unless it was removed on purpose

      Tokens, runs and uploads are not copied.
      "
    `);
    expect(await server.api("GET", `/workspaces/${newReader.id}/varsets`)).toEqual([]);
    expect(await server.api("GET", `/workspaces/${newOwner.id}/relationships/remote-state-consumers`)).toMatchObject([
      { attributes: { name: "late" } },
    ]);
  });
});
