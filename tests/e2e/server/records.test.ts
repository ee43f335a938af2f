// @module-tag long
import { describe, expect, it } from "vitest";
import { resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeState } from "./store-state.js";

const organization = "/organizations/default";
const secret = "Vq7pLx29TmZr4Kd8";

const object = (name: string, id: string, instance = {}) => ({
  mode: "managed",
  type: "terraform_data",
  name,
  provider: 'provider["terraform.io/builtin/terraform"]',
  instances: [{ schema_version: 0, attributes: { id }, sensitive_attributes: [], ...instance }],
});

describe.skipIf(!havePostgres)(`what the server says about changes (${withoutPostgres})`, () => {
  const server = useRunServer();
  const create = (route: string, attributes = {}, links = {}) => server.api("POST", route, resource(attributes, links));
  const lastChanges = async () => (await server.api("GET", `${organization}/audit-events`))[0].attributes.changes;
  const open = async (path: string, token = server.token) =>
    (await server.send("GET", path, { headers: { Cookie: await server.signIn(token) } })).text;
  const linkIn = (page: string, text: string) =>
    new RegExp(`href="([^"]+)">${text}<`).exec(page)?.[1].replaceAll("&amp;", "&");
  const store = (workspace, serial: number, resources: object[]) =>
    storeState(server, workspace, { terraform_version: "1.9.0", serial, resources });

  it("records the rights of a new access, and the token that has acted", async () => {
    const [workspace, team] = [await server.workspace(), await create(`${organization}/teams`, { name: "deploy" })];
    const rights = { access: "custom", variables: "write", "workspace-locking": true };
    await create("/team-workspaces", rights, { team: team.id, workspace: workspace.id });
    expect(await lastChanges()).toMatchObject({
      variables: { from: null, to: "write" },
      "workspace-locking": { from: null, to: true },
    });
    const token = await create(`/teams/${team.id}/authentication-tokens`, { description: "nightly-job" });
    await server.api("POST", `/workspaces/${workspace.id}/actions/lock`, {}, token.attributes.token);
    await server.api("DELETE", `/authentication-tokens/${token.id}`);
    const page = await open(`/app/default/@audit?actor=${token.id}`);
    expect(page.match(/With the token <b>[^<]*/g)).toEqual(["With the token <b>nightly-job"]);
  });

  it("records no secret of a new object", async () => {
    const workspace = await server.workspace();
    await server.apply(workspace, 'variable "a" { default = "" }\nresource "terraform_data" "a" {}');
    const set = await create(`${organization}/varsets`, { name: "keys" });
    const hook = { name: "chat", url: `http://127.0.0.1:9/${secret}`, token: secret, enabled: false };
    const forge = { "service-provider": "gitea", "http-url": "http://127.0.0.1:9", "oauth-token-string": secret };
    await create(`/workspaces/${workspace.id}/vars`, { key: "plain", value: secret });
    expect(await lastChanges()).toEqual({ key: { from: null, to: "plain" } });
    await create(`/varsets/${set.id}/relationships/vars`, { key: "hidden", value: secret, sensitive: true });
    await create(`/workspaces/${workspace.id}/notification-configurations`, hook);
    await create(`${organization}/notification-configurations`, { ...hook, "email-addresses": [`${secret}@a.test`] });
    await create(`${organization}/oauth-clients`, forge);
    await create("/runs", { variables: [{ key: "a", value: `"${secret}"` }] }, { workspace: workspace.id });
    await create(`${organization}/tokens`, { name: "eve", role: "read" });
    await storeState(server, await server.workspace(), { outputs: { a: { value: secret, type: "string" } } });
    expect(server.sql("SELECT audit_events FROM audit_events")).not.toMatch(
      new RegExp(`${secret}|landform_|/signed/\\w+/[\\w-]+/|eyJ2ZXJzaW9u`),
    );
  });

  it("names the object that exists", async () => {
    const [workspace, source] = [await server.workspace(), await server.workspace()];
    const team = await create(`${organization}/teams`, { name: "twice" });
    const project = await create(`${organization}/projects`, { name: "Twice" });
    const set = await create(`${organization}/varsets`, { name: "twice" });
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
      await create(route, attributes, links);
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
      await store(workspace, serial, [object("web", `image-${Math.min(serial, 12)}`), object("db", `disk-${serial}`)]);
    const path = linkIn(await open(`/app/default/${workspace.name}/resources?q=web`), "History");
    const first = await open(path);
    const pages = first + (await open(path.replace(/\?.*/, linkIn(first, "Older"))));
    expect(Array.from(pages.matchAll(/<ins>.*?>&quot;([\w-]+)|<ins>.*?>([\w-]+)</g), ([, a, b]) => a ?? b)).toEqual(
      Array.from({ length: 12 }, (_, index) => `image-${12 - index}`),
    );
    expect(new Set(first.match(/(?<=>)Restore[^<]*/g))).toEqual(new Set(["Restore the whole state"]));
    const changes = linkIn(first, "All changes");
    expect((await open(changes)).match(/Restore serial \d+/g)).toEqual(["Restore serial 11", "Restore serial 12"]);
    const reader = await create(`${organization}/tokens`, { name: "reader", role: "read" });
    expect(await open(changes, reader.attributes.token)).not.toContain("Restore");
  });

  it("keeps a secret key out of the history, and confirms no guess of it", async () => {
    const workspace = await server.workspace();
    await create(`/workspaces/${workspace.id}/vars`, { key: "a", value: secret, sensitive: true });
    await store(workspace, 1, [object("web", secret, { index_key: secret })]);
    await store(workspace, 2, [object("web", "other", { index_key: secret })]);
    const base = `/app/default/${workspace.name}/resources`;
    const list = await open(base);
    const history = await open(linkIn(list, "History"));
    expect(history).toContain("Serial 1");
    expect(list + history).not.toContain(secret);
    const address = encodeURIComponent(`terraform_data.web["${secret}"]`);
    expect(await open(`${base}/history?address=${address}`)).toContain("no object with this address");
  });
});
