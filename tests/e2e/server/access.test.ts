import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { apiRoutes, signedRoutes } from "../../../packages/server/src/api/index.js";
import { Keyring } from "../../../packages/server/src/security/keyring.js";
import { issueTicket } from "../../../packages/server/src/security/tickets.js";
import { pages } from "../../../packages/server/src/web/index.js";
import { havePostgres } from "../../support/postgres-server.js";
import { archiveOf, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";

// For each route: the least role, and what the token must be for. A `member` is any token of the organization, and
// `self` any token at all. The role `state` is that of a run.
const table = `
  state  member        GET /organizations/:organization/entitlement-set
  state  member        GET /organizations/:organization/projects
  state  member        GET /organizations/:organization/workspaces
  state  workspace     GET /organizations/:organization/workspaces/:workspace
  state  workspace     GET /workspaces/:workspace
  state  workspace     GET /workspaces/:workspace/tag-bindings
  state  workspace     GET /workspaces/:workspace/current-state-version
  state  workspace     GET /workspaces/:workspace/current-state-version-outputs
  state  workspace     GET /state-version-outputs/:output
  state  workspace     GET /signed/states/:version/:ticket
  read   self          GET /account/details
  read   self          POST /account/tokens
  read   self          GET /organizations
  read   self          GET /tokens
  read   self          DELETE /tokens/:token
  read   self          GET /app
  read   self          GET /app/settings/tokens
  read   self          POST /app/settings/tokens/copy
  read   self          POST /app/settings/tokens/:token/revoke
  read   member        GET /organizations/:organization
  read   member        GET /organizations/:organization/policies
  read   member        GET /organizations/:organization/runs/queue
  read   member        GET /organizations/:organization/capacity
  read   member        GET /app/:organization
  read   workspace     GET /workspaces/:workspace/vars
  read   workspace     GET /workspaces/:workspace/all-vars
  read   workspace     GET /workspaces/:workspace/vars/:variable
  read   workspace     GET /workspaces/:workspace/runs
  read   workspace     GET /state-versions
  read   workspace     GET /state-versions/:version
  read   workspace     GET /configuration-versions/:configuration
  read   workspace     GET /runs/:run
  read   workspace     GET /runs/:run/run-events
  read   workspace     GET /plans/:run
  read   workspace     GET /plans/:run/json-output-redacted
  read   workspace     GET /applies/:run
  read   workspace     GET /signed/logs/:run/:ticket
  read   workspace     GET /app/:organization/:workspace
  read   workspace     GET /app/:organization/:workspace/runs
  read   workspace     GET /app/:organization/:workspace/runs/:run
  read   workspace     GET /app/:organization/:workspace/runs/:run/plan
  read   workspace     GET /app/:organization/:workspace/runs/:run/log
  read   workspace     GET /app/:organization/:workspace/states
  read   workspace     GET /app/:organization/:workspace/states/:version
  read   workspace     GET /app/:organization/:workspace/variables
  read   workspace     GET /app/:organization/:workspace/settings
  plan   workspace     POST /workspaces/:workspace/configuration-versions
  plan   workspace     PUT /signed/uploads/:configuration/:ticket
  plan   workspace     POST /runs
  plan   workspace     GET /plans/:run/json-output
  plan   workspace     POST /workspaces/:workspace/actions/check-drift
  plan   workspace     POST /app/:organization/:workspace/check-drift
  apply  workspace     POST /runs/:run/actions/apply
  apply  workspace     POST /runs/:run/actions/discard
  apply  workspace     POST /runs/:run/actions/cancel
  apply  workspace     POST /runs/:run/actions/force-cancel
  apply  workspace     POST /app/:organization/:workspace/runs/:run
  apply  workspace     POST /workspaces/:workspace/actions/lock
  apply  workspace     POST /workspaces/:workspace/actions/unlock
  apply  workspace     POST /workspaces/:workspace/state-versions
  apply  workspace     PATCH /workspaces/:workspace/state-versions
  apply  workspace     PUT /signed/state-uploads/:version/:ticket
  apply  workspace     PUT /signed/json-uploads/:version/:ticket
  apply  workspace     POST /app/:organization/:workspace/states/:version/restore
  admin  self          POST /app/settings/tokens
  admin  workspace     PATCH /workspaces/:workspace
  admin  workspace     PATCH /organizations/:organization/workspaces/:workspace
  admin  workspace     DELETE /workspaces/:workspace
  admin  workspace     DELETE /organizations/:organization/workspaces/:workspace
  admin  workspace     POST /workspaces/:workspace/actions/safe-delete
  admin  workspace     POST /organizations/:organization/workspaces/:workspace/actions/safe-delete
  admin  workspace     POST /workspaces/:workspace/actions/force-unlock
  admin  workspace     PATCH /workspaces/:workspace/tag-bindings
  admin  workspace     POST /workspaces/:workspace/relationships/tags
  admin  workspace     DELETE /workspaces/:workspace/relationships/tags
  admin  workspace     POST /workspaces/:workspace/vars
  admin  workspace     PATCH /workspaces/:workspace/vars/:variable
  admin  workspace     DELETE /workspaces/:workspace/vars/:variable
  admin  workspace     POST /workspaces/:workspace/tokens
  admin  workspace     GET /workspaces/:workspace/notification-configurations
  admin  workspace     POST /workspaces/:workspace/notification-configurations
  admin  workspace     DELETE /notification-configurations/:webhook
  admin  workspace     POST /app/:organization/:workspace/force-unlock
  admin  workspace     POST /app/:organization/:workspace/settings
  admin  workspace     POST /app/:organization/:workspace/variables
  admin  workspace     POST /app/:organization/:workspace/variables/:variable/delete
  admin  organization  DELETE /organizations/:organization
  admin  organization  POST /organizations/:organization/workspaces
  admin  organization  POST /organizations/:organization/projects
  admin  organization  POST /organizations/:organization/tokens
  admin  organization  PUT /organizations/:organization/policies/:name
  admin  organization  DELETE /organizations/:organization/policies/:name
  admin  organization  GET /organizations/:organization/notification-configurations
  admin  organization  POST /organizations/:organization/notification-configurations
  admin  server        POST /organizations
  admin  server        POST /tokens`;

const rows = table
  .trim()
  .split("\n")
  .map((line) => line.trim().split(/\s+/))
  .map(([role, scope, method, route]) => ({ role, scope, method, route }));

const roles = ["state", "read", "plan", "apply", "admin"];
const main = 'resource "terraform_data" "a" {}\noutput "x" { value = 1 }';

const policy =
  'import { definePolicy } from "landform/policy";\nexport default definePolicy({ name: "any", check() {} });';

it("the table has every route", () => {
  const endpoints = [...apiRoutes, ...signedRoutes, ...pages].map(({ endpoint }) => endpoint);
  expect(rows.map(({ method, route }) => `${method} ${route}`).sort()).toEqual(endpoints.sort());
});

describe.skipIf(!havePostgres)(`access to the server (${withoutPostgres})`, () => {
  const server = useRunServer();
  let keys: Keyring;
  let workspace: { id: string; name: string };
  let ids: Record<string, string>;
  /** `holds` is what the token is for: `server`, `organization`, `workspace`, `sibling`, `stranger` or `nothing`. */
  const holders = [];

  const idOf = (secret: string) => server.sql(`SELECT id FROM tokens WHERE hash = sha256('${secret}')`);
  const statusOf = async (route: string, token: string, method = "GET") =>
    (await server.send(method, `/api/v2${route}`, { token })).status;

  beforeAll(async () => {
    keys = new Keyring(readFileSync(path.join(server.directory, "server-key"), "utf8"));
    await server.api("POST", "/organizations", resource({ name: "other" }));
    const sibling = await server.workspace();
    workspace = await server.workspace({ "global-remote-state": true });
    const run = await server.apply(workspace, main);
    const { id: version } = await server.api("GET", `/workspaces/${workspace.id}/current-state-version`);
    const [output] = await server.api("GET", `/workspaces/${workspace.id}/current-state-version-outputs`);
    ids = {
      run,
      version,
      output: output.id,
      configuration: (await server.newConfiguration(workspace)).id,
      name: "policy",
    };
    // The waiting run keeps the workspace from being deleted, locked or restored.
    await server.settled(await server.startRun(workspace, `${main}\nresource "terraform_data" "b" {}`));

    const add = (role, holds, secret) => holders.push({ role, holds, secret, id: secret && idOf(secret) });
    for (const role of roles.slice(1)) {
      add(role, "organization", await server.createToken(role));
      add(role, "workspace", await server.createToken(role, `/workspaces/${workspace.id}`));
    }
    const [ofRun, expired, revoked] = await Promise.all(
      ["read", "admin", "admin"].map((role) => server.createToken(role)),
    );
    server.sql(`UPDATE tokens SET role = 'state' WHERE id = '${idOf(ofRun)}'`);
    server.sql(`UPDATE tokens SET expires_at = now() WHERE id = '${idOf(expired)}'`);
    await server.api("DELETE", `/tokens/${idOf(revoked)}`);
    add("state", "organization", ofRun);
    add("admin", "server", server.token);
    add("admin", "sibling", await server.createToken("admin", `/workspaces/${sibling.id}`));
    add("admin", "stranger", await server.createToken("admin", "/organizations/other"));
    add("expired", "nothing", expired);
    add("revoked", "nothing", revoked);
    add("none", "nothing", "");
  });

  /** What a request may delete is created for it. */
  const fresh = {
    variable: async () =>
      (
        await server.api(
          "POST",
          `/workspaces/${workspace.id}/vars`,
          resource({ key: `v${Math.random()}`.replace(".", "") }),
        )
      ).id,
    webhook: async () => {
      const settings = { name: "hook", url: "http://127.0.0.1:1", triggers: ["assessment:drifted"] };
      return (await server.api("POST", `/workspaces/${workspace.id}/notification-configurations`, resource(settings)))
        .id;
    },
    name: () => server.api("PUT", "/organizations/default/policies/policy", policy).then(() => "policy"),
    token: async ({ secret }) =>
      (await server.send("POST", "/api/v2/account/tokens", { token: secret, body: resource() })).json.data?.id ??
      "at-none",
  };

  async function attempt({ method, route }, holder): Promise<string> {
    const name = route.includes(":organization") ? workspace.name : workspace.id;
    const values = { ...ids, organization: "default", workspace: name };
    for (const [parameter, create] of Object.entries(fresh))
      if (new RegExp(`:${parameter}\\b`).test(route)) values[parameter] = await create(holder);
    const target = route.replace("/:ticket", "").replace(/:(\w+)/g, (_, parameter) => values[parameter]);
    const ticket = (purpose: string) => (holder.id === "" ? "none" : issueTicket(keys, purpose, holder.id, 60));
    const query = `?filter[organization][name]=default&filter[workspace][name]=${workspace.name}`;
    const body =
      route === "/runs" ? resource({}, { workspace: workspace.id, "configuration-version": "cv-none" }) : undefined;
    const browser = { Cookie: `__Host-landform=${ticket("session")}`, Origin: server.url };
    const { status } = await (route.startsWith("/signed/")
      ? server.send(method, `${target}/${ticket(target)}`)
      : /^\/app\b/.test(route)
        ? server.send(method, target, {
            headers: browser,
            body: method === "POST" ? "decision=apply&attempt=0" : undefined,
          })
        : server.send(method, `/api/v2${target}${query}`, { token: holder.secret, body }));
    return [401, 403, 404].includes(status) || status >= 500 ? String(status) : "admitted";
  }

  function expected({ role, scope }, holder): string {
    if (holder.holds === "nothing") return "401";
    const isHidden =
      holder.holds === "stranger"
        ? !["self", "server"].includes(scope)
        : holder.holds === "sibling" && scope === "workspace";
    if (isHidden) return "404";
    const enough = { server: ["server"], organization: ["server", "organization"] }[scope];
    return roles.indexOf(holder.role) >= roles.indexOf(role) && (enough?.includes(holder.holds) ?? true)
      ? "admitted"
      : "403";
  }

  it.each(rows)("$method $route needs $role for $scope", async (row) => {
    const [got, want] = [{}, {}];
    for (const holder of holders) {
      got[`${holder.role} for ${holder.holds}`] = await attempt(row, holder);
      want[`${holder.role} for ${holder.holds}`] = expected(row, holder);
    }
    expect(got).toEqual(want);
  });

  it("lists only what a token may see", async () => {
    const names = async (route: string, role: string, holds: string) => {
      const { secret } = holders.find((each) => each.role === role && each.holds === holds);
      return (await server.api("GET", route, undefined, secret)).map(({ attributes }) => attributes.name);
    };
    expect(await names("/organizations/default/workspaces", "admin", "workspace")).toEqual([workspace.name]);
    expect(await names("/organizations/default/workspaces", "state", "organization")).toEqual([workspace.name]);
    expect(await names("/organizations", "admin", "stranger")).toEqual(["other"]);
    expect(new Set(await names("/tokens", "apply", "organization"))).toEqual(new Set(["apply"]));
  });

  it("keeps an administrator within their scope", async () => {
    const [stranger, local] = ["stranger", "workspace"].map((holds) =>
      holders.find((each) => each.role === "admin" && each.holds === holds),
    );
    expect(await statusOf(`/tokens/${local.id}`, stranger.secret, "DELETE")).toBe(404);
    expect(await statusOf(`/tokens/${idOf(server.token)}`, local.secret, "DELETE")).toBe(404);
    for (const { secret } of [stranger, local]) {
      const headers = { Cookie: await server.signIn(secret), Origin: server.url };
      const body = "name=x&role=admin&days=1&organization=default";
      expect((await server.send("POST", "/app/settings/tokens", { headers, body })).status).toBe(403);
    }
    const own = await server.workspace({}, "other");
    const borrowed = resource({}, { workspace: own.id, "configuration-version": ids.configuration });
    await expect(server.api("POST", "/runs", borrowed, stranger.secret)).rejects.toThrow(
      "no such configuration version",
    );
    const restore = resource({}, { "rollback-state-version": ids.version });
    await expect(server.api("PATCH", `/workspaces/${own.id}/state-versions`, restore, stranger.secret)).rejects.toThrow(
      "no such state version",
    );
  });

  it("lets the role plan neither approve in advance nor apply a speculative upload, but end its own run", async () => {
    const own = await server.workspace({ "auto-apply": true });
    const token = await server.createToken("plan");
    await expect(server.startRun(own, main, { "auto-apply": true }, token)).rejects.toThrow("403");
    const run = await server.startRun(own, main, {}, token);
    expect(await server.settled(run)).toMatchObject({ status: "planned" });
    expect(await statusOf(`/runs/${run}/actions/apply`, token, "POST")).toBe(403);
    expect(await statusOf(`/runs/${run}/actions/discard`, token, "POST")).toBe(202);

    const upload = await server.api(
      "POST",
      `/workspaces/${own.id}/configuration-versions`,
      resource({ speculative: true }),
      token,
    );
    await server.send("PUT", upload.attributes["upload-url"], { body: await archiveOf({ "main.tf": main }) });
    const [queued] = await server.api("GET", `/workspaces/${own.id}/runs`);
    expect(await server.settled(queued.id)).toMatchObject({ status: "planned_and_finished", "has-changes": true });
  });

  it("ends a token's copies, sessions and signed URLs when it is revoked", async () => {
    const token = await server.createToken("read");
    const copy = (await server.api("POST", "/account/tokens", resource(), token)).attributes.token;
    const Cookie = await server.signIn(copy);
    const { attributes } = await server.api("GET", `/state-versions/${ids.version}`, undefined, copy);
    const statuses = async () => [
      await statusOf("/account/details", copy),
      (await server.send("GET", "/app/default", { headers: { Cookie } })).status,
      (await server.send("GET", attributes["hosted-state-download-url"])).status,
    ];
    expect(await statuses()).toEqual([200, 200, 200]);
    await server.api("DELETE", `/tokens/${idOf(token)}`);
    expect(await statuses()).toEqual([401, 401, 401]);
  });

  it("accepts each credential only for its own purpose and time", async () => {
    const [id, target] = [idOf(server.token), `/signed/states/${ids.version}`];
    const Cookie = await server.signIn(server.token);
    const refused = [
      server.send("GET", `${target}/${issueTicket(keys, target, id, -1)}`),
      server.send("GET", `${target}/${issueTicket(keys, `/signed/logs/${ids.run}`, id, 60)}`),
      server.send("GET", `${target}/${issueTicket(new Keyring("0".repeat(64)), target, id, 60)}`),
      server.send("GET", "/app/default", {
        headers: { Cookie: `__Host-landform=${issueTicket(keys, target, id, 60)}` },
      }),
      server.send("GET", "/api/v2/account/details", { headers: { Cookie } }),
    ];
    expect((await Promise.all(refused)).map(({ status }) => status)).toEqual([401, 401, 401, 401, 401]);
    const forged = await server.send("POST", "/app/settings/tokens/copy", {
      headers: { Cookie, Origin: "https://example.test" },
    });
    expect(forged.status).toBe(403);
    expect(server.sql("SELECT encode(hash, 'hex') FROM tokens")).toContain(
      createHash("sha256").update(server.token).digest("hex"),
    );
  });
});
