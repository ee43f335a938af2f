// @module-tag long

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { apiRoutes, protocolRoutes, signedRoutes } from "../../../packages/apps/server/src/api/index.js";
import { workerRoutes } from "../../../packages/apps/server/src/api/worker-routes.js";
import { Keyring } from "../../../packages/apps/server/src/security/keyring.js";
import { issueTicket } from "../../../packages/apps/server/src/security/tickets.js";
import { rows } from "../../../packages/apps/server/src/testdata/access-table.js";
import { sentenceFor } from "../../../packages/apps/server/src/web/audit/describe-event.js";
import { pages } from "../../../packages/apps/server/src/web/index.js";
import { serve } from "../../support/forges/stand-in.js";
import { archiveOf, asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const roles = ["state", "read", "plan", "apply", "admin"];
const main = 'resource "terraform_data" "a" {}\noutput "x" { value = 1 }';

const policy =
  'import { definePolicy } from "landform/policy";\nexport default definePolicy({ name: "any", check() {} });';

/**
 * By scope and role: the weakest holders that a route admits, and the strongest that it refuses. Rights only grow with
 * a role and its scope, so these tell which permission a route asks for, and where.
 */
const boundaries = {
  "self read": ["token read for workspace", "team read for workspace", "token state for organization"],
  "member state": ["token state for organization", "token read for workspace", "team read for workspace"],
  "member read": ["token read for workspace", "team read for workspace", "token state for organization"],
  "run state": ["token state for organization"],
  "workspace state": ["token state for organization", "team read for workspace", "token admin for sibling"],
  "workspace read": [
    "token read for workspace",
    "team read for workspace",
    "token state for organization",
    "token admin for sibling",
  ],
  "workspace plan": [
    "token plan for workspace",
    "team plan for workspace",
    "token read for organization",
    "team read for project",
    "token admin for sibling",
  ],
  "workspace apply": [
    "token apply for workspace",
    "team apply for workspace",
    "token plan for organization",
    "team plan for workspace",
    "token admin for sibling",
  ],
  "workspace admin": [
    "token admin for workspace",
    "team admin for workspace",
    "token apply for organization",
    "team apply for workspace",
    "token admin for sibling",
  ],
  "project read": [
    "token read for organization",
    "team read for project",
    "token state for organization",
    "token admin for workspace",
    "team admin for workspace",
  ],
  "project admin": [
    "token admin for organization",
    "team admin for project",
    "token apply for organization",
    "token admin for workspace",
    "team read for project",
  ],
  "organization read": [
    "token read for organization",
    "token state for organization",
    "token admin for workspace",
    "team admin for project",
  ],
  "organization admin": [
    "token admin for organization",
    "team admin for organization",
    "token apply for organization",
    "token admin for workspace",
    "team admin for project",
  ],
  "server admin": ["token admin for organization", "team admin for organization"],
  "pool worker": ["token worker for pool", "token none for nothing"],
};

/** Routes of one kind take the same credential, and have the same role and scope. */
const kindOf = ({ role, scope, route }) => `${scope} ${role} ${/^\/(app|signed|git|api)\b/.exec(route)?.[1]}`;

/** Every holder tries the first route of each kind, and those that make tokens or delete a workspace. */
function isTriedBy(holder: string, row): boolean {
  const isFirst = row === rows.find((other) => kindOf(other) === kindOf(row));
  if (isFirst || /^(POST .*\/tokens|DELETE .*\/:workspace)$/.test(`${row.method} ${row.route}`)) return true;
  return ["token admin for server", "token admin for stranger", ...boundaries[`${row.scope} ${row.role}`]].includes(
    holder,
  );
}

it("the table has every route", () => {
  const endpoints = [...apiRoutes, ...protocolRoutes, ...signedRoutes, ...pages].map(({ endpoint }) => endpoint);
  const ofWorkers = workerRoutes.map(({ endpoint }) => endpoint.replace(" ", " /api/worker"));
  expect(rows.map(({ method, route }) => `${method} ${route}`).sort()).toEqual([...endpoints, ...ofWorkers].sort());
});

it("the audit log has words for every route that changes something", () => {
  const requests = rows
    .filter(({ method, route }) => method !== "GET" && !/^\/(git|api\/worker)\//.test(route))
    .map(({ method, route }) => `${method} ${route.replace("/:ticket", "")}`);
  expect(requests.filter((request) => sentenceFor(request) === undefined)).toEqual([]);
});

describe.skipIf(!havePostgres)(`access to the server (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  let forge: Awaited<ReturnType<typeof serve>>;
  beforeAll(async () => {
    forge = await serve(() => [404, {}]);
  });
  afterAll(() => forge.close());
  let keys: Keyring;
  let workspace: { id: string; name: string };
  let ids: Record<string, string>;
  /** `holds` is what the token or its team is for: `server`, `organization`, `project`, `workspace`, `sibling`, `stranger` or `nothing`. */
  const holders = [];

  const idOf = (secret: string) => server.sql(`SELECT id FROM tokens WHERE hash = sha256('${secret}')`);
  const statusOf = async (route: string, token: string, method = "GET") =>
    (await server.send(method, `/api/v2${route}`, { token })).status;

  let created = 0;
  const create = async (route: string, attributes = {}, links = {}): Promise<string> =>
    (await server.api("POST", route, resource(attributes, links))).id;
  const newTeam = () => create("/organizations/default/teams", { name: `t${++created}`, visibility: "organization" });
  const teamWith = async (level: string, place: object) => {
    const team = await newTeam();
    return { team, access: await create(`/team-${Object.keys(place)[0]}s`, { access: level }, { team, ...place }) };
  };

  const newModule = async () => {
    const name = `m${++created}`;
    const id = await create("/organizations/default/registry-modules", { name, provider: "aws" });
    return { id, name, release: await server.uploadModule(`default/${name}/aws`, "1.0.0", { "main.tf": "" }) };
  };

  beforeAll(async () => {
    keys = new Keyring(readFileSync(path.join(server.directory, "server-key"), "utf8"));
    await server.api("POST", "/organizations", resource({ name: "other" }));
    const sibling = await server.workspace();
    workspace = await server.workspace({ "global-remote-state": true });
    const run = await server.apply(workspace, main);
    const { id: version } = await server.api("GET", `/workspaces/${workspace.id}/current-state-version`);
    const [output] = await server.api("GET", `/workspaces/${workspace.id}/current-state-version-outputs`);
    const { relationships } = await server.api("GET", `/workspaces/${workspace.id}`);
    const { id: event } = await server.api("POST", `/runs/${run}/comments`, resource({ body: "a" }));
    ids = {
      run,
      event,
      sibling: sibling.id,
      project: relationships.project.data.id,
      version,
      output: output.id,
      configuration: (await server.api("GET", `/runs/${run}`)).relationships["configuration-version"].data.id,
      group: "grp-1",
      name: "policy",
      namespace: "default",
      provider: "aws",
      number: "1.0.0",
    };
    server.sql(`
      INSERT INTO run_groups (id, organization, kind, message, created_by, auto_apply, ended_at)
        VALUES ('grp-1', 'default', 'apply', '', 'admin', false, now());
      INSERT INTO group_members (group_id, workspace_id, is_required, waits_for, run_id)
        VALUES ('grp-1', '${workspace.id}', true, '{}', '${run}')`);
    // The waiting run keeps the workspace from being deleted, locked or restored.
    await server.settled(await server.startRun(workspace, `${main}\nresource "terraform_data" "b" {}`));
    server.sql("UPDATE runs SET has_started_apply = true WHERE ended_at IS NULL");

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
    const ofPool = await server.api("POST", `/agent-pools/${await fresh.pool()}/authentication-tokens`, resource());
    holders.push({ role: "worker", holds: "pool", secret: ofPool.attributes.token, id: ofPool.id });

    const addTeam = async (role, holds, team) => {
      const { attributes } = await server.api("POST", `/teams/${team}/authentication-token`);
      add(role, holds, attributes.token);
      holders.at(-1).isTeam = true;
    };
    for (const [role, access] of Object.entries({ read: "read", plan: "plan", apply: "write", admin: "admin" }))
      await addTeam(role, "workspace", (await teamWith(access, { workspace: workspace.id })).team);
    await addTeam("admin", "sibling", (await teamWith("admin", { workspace: sibling.id })).team);
    await addTeam("read", "project", (await teamWith("read", { project: ids.project })).team);
    await addTeam("admin", "project", (await teamWith("admin", { project: ids.project })).team);
    for (const [organization, holds] of Object.entries({ default: "organization", other: "stranger" })) {
      const [owners] = await server.api("GET", `/organizations/${organization}/teams?filter[names]=owners`);
      await addTeam("admin", holds, owners.id);
    }
  });

  /** What a request may change or delete is created for its route. */
  const fresh = {
    set: () => create("/organizations/default/varsets", { name: `s${++created}` }),
    variable: (_, { set }) =>
      create(set ? `/varsets/${set}/relationships/vars` : `/workspaces/${workspace.id}/vars`, { key: `v${++created}` }),
    team: newTeam,
    user: async ({ id }) => id || "at-none",
    access: async (_, { route }) =>
      (await teamWith("read", route.includes("project") ? { project: ids.project } : { workspace: workspace.id }))
        .access,
    trigger: async () =>
      (await server.api("GET", `/workspaces/${workspace.id}/run-triggers?filter[run-trigger][type]=inbound`))[0]?.id ??
      create(`/workspaces/${workspace.id}/run-triggers`, {}, { sourceable: ids.sibling }),
    webhook: async () => {
      const settings = { name: "hook", url: "http://127.0.0.1:1", triggers: ["assessment:drifted"] };
      return (await server.api("POST", `/workspaces/${workspace.id}/notification-configurations`, resource(settings)))
        .id;
    },
    connection: () =>
      create("/organizations/default/oauth-clients", {
        "service-provider": "gitea",
        "http-url": forge.origin,
        "oauth-token-string": "unused",
      }),
    module: async (_, { route }) => {
      const { name, id } = await newModule();
      return route.includes(":organization") ? name : id;
    },
    key: () => create("/organizations/default/ssh-keys", { name: "key", value: "-----BEGIN PRIVATE KEY-----" }),
    host: () =>
      create("/organizations/default/known-hosts", {
        value: "git.test ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIC0gWVU01Rg9ooSou+rSWv50QAj9z6N24orhufIF+xGQ",
      }),
    pool: () => create("/organizations/default/agent-pools", { name: `p${++created}` }),
    release: async () => (await newModule()).release,
    name: () => server.api("PUT", "/organizations/default/policies/policy", policy).then(() => "policy"),
    token: async ({ secret }) =>
      (await server.send("POST", "/api/v2/account/tokens", { token: secret, body: resource() })).json.data?.id ??
      "at-none",
  };

  /** Some routes take their subject from the query or the body. */
  const queries = () => ({
    "/state-versions": `?filter[organization][name]=default&filter[workspace][name]=${workspace.name}`,
    "/organizations/:organization/registry-modules/private/:namespace/:module/:provider/version":
      "?module_version=1.0.0",
    "/team-workspaces": `?filter[workspace][id]=${workspace.id}`,
    "/team-projects": `?filter[project][id]=${ids.project}`,
  });
  const relationships = () => ({
    "/runs": { workspace: workspace.id, "configuration-version": "cv-none" },
    "/team-workspaces": { workspace: workspace.id },
    "/team-projects": { project: ids.project },
  });

  async function attempt({ method, route }, holder, made): Promise<string> {
    const name = route.includes(":organization") ? workspace.name : workspace.id;
    const values = { ...ids, route, organization: "default", workspace: name };
    for (const [parameter, make] of Object.entries(fresh))
      if (new RegExp(`:${parameter}\\b`).test(route)) {
        const isHolders = ["user", "token"].includes(parameter);
        made[parameter] = (isHolders ? undefined : made[parameter]) ?? (await make(holder, values));
        values[parameter] = made[parameter];
      }
    const target = route.replace("/:ticket", "").replace(/:(\w+)/g, (_, parameter) => values[parameter]);
    if (route.endsWith("/authentication-token")) await server.api("POST", target);
    const ticket = (purpose: string) => (holder.id === "" ? "none" : issueTicket(keys, purpose, holder.id, 60));
    const query = method === "GET" ? (queries()[route] ?? "") : "";
    const links = method === "POST" ? relationships()[route] : undefined;
    let body = links && resource({}, links);
    if (route === "/registry-modules") {
      made.connection ??= await fresh.connection();
      body = resource({ "vcs-repo": { identifier: "a/b", "oauth-token-id": made.connection } });
    }
    const prefix = /^\/(api|git)\//.test(route) ? "" : "/api/v2";
    const browser = { Cookie: `__Host-landform=${ticket("session")}`, Origin: server.url };
    const { status } = await (route.startsWith("/signed/")
      ? server.send(method, `${target}/${ticket(target)}`)
      : /^\/app\b/.test(route)
        ? server.send(method, target, { headers: browser })
        : server.send(method, `${prefix}${target}${query}`, { token: holder.secret, body }));
    return [401, 403, 404].includes(status) || status >= 500 ? String(status) : "admitted";
  }

  function expected({ role, scope, method, route }, { holds, isTeam, role: own }): string {
    if (holds === "pool" || scope === "pool") return holds === scope ? "admitted" : "401";
    if (holds === "nothing") return "401";
    // modules.test.ts has a GitHub App, and a run with a repository.
    if (scope === "run" || (route.endsWith(":installation") && own !== "state")) return "404";
    if (holds === "stranger" && !["self", "server"].includes(scope)) return "404";
    // A group exists only for those who may read one of its runs.
    if (route.includes("/run-groups/") && own === "state") return "404";
    if (holds === "sibling" && scope === "workspace") return "404";
    if (isTeam && scope === "project" && ["workspace", "sibling"].includes(holds)) return "404";
    // A team cannot make tokens that have a role, and HCP Terraform's levels draw two lines elsewhere than the roles.
    if (isTeam && role === "admin" && method === "POST" && route.endsWith("/tokens")) return "403";
    if (isTeam && own === "read" && route === "/projects/:project/varsets") return "403";
    if (isTeam && own === "apply" && /\/(vars|forget-secret)\b/.test(route) && scope === "workspace") return "admitted";
    // By default, only the owners among teams may delete a workspace that manages objects.
    if (isTeam && holds !== "organization" && method === "DELETE" && route.endsWith("/:workspace")) return "403";
    const widths = ["project", "organization", "server"];
    const isWideEnough = widths.indexOf(holds) >= widths.indexOf(scope);
    return roles.indexOf(own) >= roles.indexOf(role) && isWideEnough ? "admitted" : "403";
  }

  const nameOf = ({ isTeam, role, holds }) => `${isTeam ? "team" : "token"} ${role} for ${holds}`;

  it("has a holder for each boundary", () => {
    expect(holders.map(nameOf)).toEqual(expect.arrayContaining(Object.values(boundaries).flat()));
  });

  it.each(rows)("$method $route needs $role for $scope", async (row) => {
    const [got, want] = [{}, {}];
    let made = {};
    for (const holder of holders.filter((each) => isTriedBy(nameOf(each), row))) {
      got[nameOf(holder)] = await attempt(row, holder, made);
      want[nameOf(holder)] = expected(row, holder);
      if (row.method === "DELETE" && got[nameOf(holder)] === "admitted") made = {};
    }
    expect(got).toEqual(want);
  });

  it("lists only what a token may see", async () => {
    const names = async (route: string, role: string, holds: string, isTeam?: true) => {
      const { secret } = holders.find((each) => each.role === role && each.holds === holds && each.isTeam === isTeam);
      return (await server.api("GET", route, undefined, secret)).map(({ attributes }) => attributes.name);
    };
    expect(await names("/organizations/default/workspaces", "admin", "workspace")).toEqual([workspace.name]);
    expect(await names("/organizations/default/workspaces", "state", "organization")).toEqual([workspace.name]);
    expect(await names("/organizations/default/workspaces", "read", "workspace", true)).toEqual([workspace.name]);
    expect(await names("/organizations/default/workspaces", "read", "project", true)).toHaveLength(2);
    expect(await names("/organizations/default/projects", "admin", "workspace", true)).toEqual([]);
    expect(await names("/organizations/default/teams", "admin", "workspace", true)).not.toContain("owners");
    expect(await names("/organizations", "admin", "stranger", true)).toEqual(["other"]);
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
      const body = "endpoint=POST /organizations/default/tokens&text:attributes.name=x&text:attributes.role=admin";
      const { status } = await server.send("POST", "/forms", { headers, body });
      expect(status).toBe(secret === local.secret ? 403 : 422);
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

  it("ends one session and its copies at a sign-out, and forgets it after it has expired", async () => {
    const signOut = (Cookie: string) => server.send("POST", "/sign-out", { headers: { Cookie, Origin: server.url } });
    const status = async (Cookie: string) => (await server.send("GET", "/app/default", { headers: { Cookie } })).status;
    server.sql("INSERT INTO ended_sessions VALUES ('expired', now() - interval '2 days')");
    const [ended, other] = await Promise.all([server.signIn(server.token), server.signIn(server.token)]);
    for (const cookie of [ended, ended, "__Host-landform=unsigned"]) await signOut(cookie);
    const next = await server.signIn(server.token);
    expect(await Promise.all([ended, other, next].map(status))).toEqual([401, 200, 200]);
    expect(server.sql("SELECT count(*) FROM ended_sessions")).toBe("1");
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
    const forged = await server.send("POST", "/forms", {
      body: "endpoint=POST /account/tokens",
      headers: { Cookie, Origin: "https://example.test" },
    });
    expect(forged.status).toBe(403);
    expect(server.sql("SELECT encode(hash, 'hex') FROM tokens")).toContain(
      createHash("sha256").update(server.token).digest("hex"),
    );
  });
});
