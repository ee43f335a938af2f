// @module-tag long
import { generateKeyPairSync } from "node:crypto";
import { describe, expect, it, onTestFinished } from "vitest";
import { serve } from "../../support/forges/stand-in.js";
import { asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveGitea, startGitea } from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const organization = "/organizations/default";
const idList = (...ids: string[]) => ({ data: ids.map((id) => ({ id })) });

describe.skipIf(!havePostgres)(`what the server says of rights and connections (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const create = (route: string, attributes, links = {}) => server.api("POST", route, resource(attributes, links));
  const patch = (route: string, attributes, token = server.token) =>
    server.api("PATCH", route, resource(attributes), token);
  const teamToken = async ({ id }) => (await create(`/teams/${id}/authentication-token`, {})).attributes.token;

  async function source(path: string, token = server.token): Promise<string> {
    const headers = { Cookie: await server.signIn(token) };
    return (await server.send("GET", `/app/default/${path}`, { headers })).text;
  }

  /** The text of a page, without its dialogs. */
  const page = async (path: string, token = server.token) =>
    (await source(path, token))
      .replaceAll(/<form [^>]* popover .*?<\/form>/gs, "")
      .replaceAll(/<[^>]*>/g, " ")
      .replaceAll(/\s+/g, " ");

  it("names everybody who reads a state", async () => {
    const project = await create(`${organization}/projects`, { name: "shop" });
    const { id } = await create(`${organization}/workspaces`, { name: "cart" }, { project: project.id });
    const team = (name: string, rights = {}) =>
      create(`${organization}/teams`, { name, "organization-access": rights });
    const auditors = await team("auditors", { "read-workspaces": true });
    await team("publishers", { "manage-modules": true });
    await create("/team-projects", { access: "read" }, { team: (await team("sellers")).id, project: project.id });
    await create("/team-workspaces", { access: "custom" }, { team: (await team("watchers")).id, workspace: id });

    const access = await page("cart/access");
    expect(access).toContain("auditors read-workspaces in all of default Reads all, with secrets");
    expect(access).toContain("owners Everything Reads all, with secrets");
    expect(access).toContain("sellers read in the project Reads all, with secrets");
    expect(access).toContain("watchers custom Runs: read No access");
    expect(access.slice(0, access.indexOf("Give a team access"))).not.toContain("publishers");
    expect(await page(`@projects/${project.id}`)).toContain("auditors read-workspaces in all of default Reads all");
    expect(access).toContain("No other workspace may read it.");

    await patch(`/workspaces/${id}`, { "project-remote-state": true });
    expect(await page("cart/access")).toContain("All workspaces of the project shop");
    await server.api(
      "POST",
      `/workspaces/${id}/relationships/remote-state-consumers`,
      idList((await server.workspace({ name: "bill" })).id),
    );
    await patch(`/workspaces/${id}`, { "project-remote-state": false, "global-remote-state": true });
    expect(await page("cart/access")).toContain("All workspaces of default Change bill");
    expect(await page(`@teams/${auditors.id}`)).toContain("read-workspaces May download states with their secrets");
  });

  it("names the right that a decision lacks", async () => {
    const workspace = await server.workspace();
    await server.api("POST", `/workspaces/${workspace.id}/actions/lock`);
    const run = await server.startRun(workspace, "");
    for (const role of ["read", "plan"]) {
      const token = await server.createToken(role);
      for (const decision of ["apply", "discard", "cancel", "force-cancel"]) {
        const { status, json } = await server.send("POST", `/api/v2/runs/${run}/actions/${decision}`, { token });
        expect([status, json.errors[0].detail]).toEqual([403, expect.stringContaining('needs the role "apply"')]);
      }
    }
  });

  describe("pools", () => {
    const createPool = (attributes, relationships = {}) =>
      server.api("POST", `${organization}/agent-pools`, { data: { attributes, relationships } });
    const allow = (pool, list: string, ...ids: string[]) =>
      server.api("PATCH", `/agent-pools/${pool.id}`, { data: { relationships: { [list]: idList(...ids) } } });
    const on = ({ id }) => ({ "execution-mode": "agent", "agent-pool-id": id });
    const defaultOn = ({ id }) => ({ "default-execution-mode": "agent", "default-agent-pool-id": id });

    it("limits a new pool to its list", async () => {
      const list = idList((await server.workspace()).id);
      const cases = [
        [{ name: "workspaces" }, { "allowed-workspaces": list }],
        [{ name: "projects" }, { "allowed-projects": idList() }],
        [{ name: "plain" }, {}],
        [{ name: "excluding" }, { "excluded-workspaces": list }],
        [{ name: "explicit", "organization-scoped": true }, { "allowed-workspaces": list }],
      ];
      const pools = await Promise.all(cases.map(([attributes, lists]) => createPool(attributes, lists)));
      expect(pools.map(({ attributes }) => attributes["organization-scoped"])).toEqual([
        false,
        false,
        true,
        true,
        true,
      ]);
    });

    it("refuses a pool that does not allow the workspace or the project", async () => {
      const pool = await createPool({ name: "production", "organization-scoped": false });
      const project = await create(`${organization}/projects`, { name: "lab" });
      const team = await create(`${organization}/teams`, { name: "lab" });
      await create("/team-projects", { access: "admin" }, { team: team.id, project: project.id });
      const token = await teamToken(team);
      const newWorkspace = (name: string, attributes = {}) =>
        server.api(
          "POST",
          `${organization}/workspaces`,
          resource({ name, ...attributes }, { project: project.id }),
          token,
        );
      const chooseDefault = (as = token) => patch(`/projects/${project.id}`, defaultOn(pool), as);

      await expect(chooseDefault()).rejects.toThrow(/422.*production does not allow this project/);
      await expect(newWorkspace("a", on(pool))).rejects.toThrow(/422.*production does not allow this workspace/);
      const route = `/workspaces/${(await newWorkspace("a")).id}`;
      for (const as of [token, server.token]) {
        await expect(patch(route, on(pool), as)).rejects.toThrow("does not allow this workspace");
        await expect(chooseDefault(as)).rejects.toThrow("does not allow this project");
      }
      expect((await server.api("GET", route)).attributes["execution-mode"]).toBe("remote");

      await allow(pool, "allowed-projects", project.id);
      await patch(route, on(pool), token);
      await chooseDefault();
      await newWorkspace("b", on(pool));
      // Clients repeat the pool with every change, also after it has stopped allowing them.
      await allow(pool, "allowed-projects");
      await patch(route, { ...on(pool), description: "Still editable" }, token);
      await chooseDefault();
    });

    it("accepts the orders in which the tfe provider sets up a limited pool", async () => {
      const pool = await createPool({ name: "office", "organization-scoped": false });
      const project = await create(`${organization}/projects`, { name: "office" });
      await patch(`/projects/${project.id}`, defaultOn(pool));
      const heir = await create(`${organization}/workspaces`, { name: "heir" }, { project: project.id });
      const [early, late] = [await server.workspace(on(pool)), await server.workspace()];
      await allow(pool, "allowed-workspaces", heir.id, early.id, late.id);
      await patch(`/workspaces/${late.id}`, on(pool));
      expect((await page(`@pools/${pool.id}`)).match(/ Allowed/g)).toHaveLength(3);
    });
  });

  it.skipIf(!haveGitea)("refuses a wrong token of a forge, and shows one that has died (needs Gitea)", async () => {
    const gitea = await startGitea();
    onTestFinished(gitea.close);
    const connect = (token: string) =>
      create(`${organization}/oauth-clients`, {
        name: "git",
        "service-provider": "gitea",
        "http-url": gitea.url,
        "oauth-token-string": token,
      });
    await expect(connect("wrong")).rejects.toThrow(/422.*refused this token/);
    const connection = await connect(gitea.admin.token);
    const replace = (token: string) => patch(`/oauth-clients/${connection.id}`, { "oauth-token-string": token });
    await expect(replace("wrong")).rejects.toThrow("refused this token");

    const { fullName: identifier } = await gitea.createRepository(gitea.admin, "infra");
    const link = { identifier, "oauth-token-id": connection.id.replace("oc-", "ot-") };
    const { id, name } = await server.workspace({ "vcs-repo": link, "queue-all-runs": false });
    await until(async () => (await page(`${name}/repository`)).includes("Checked"));
    expect(`${await page(name)}${await page("@forges")}`).not.toContain("fail");

    const headers = {
      Authorization: `Basic ${btoa(`root:${gitea.admin.password}`)}`,
      "Content-Type": "application/json",
    };
    const tokens = `${gitea.url}/api/v1/users/root/tokens`;
    await fetch(`${tokens}/tests`, { method: "DELETE", headers });
    // Any change of a workspace makes its repository due.
    await patch(`/workspaces/${id}`, { description: "Check now" });
    await until(async () => /The last check of root\/infra failed.*status 401/.test(await page(name)));
    expect(await page("@forges")).toMatch(/The connection git fails for root\/infra\..*status 401/);
    expect(await page("@forges", await server.createToken("read"))).toContain("fails for 1 repository.");

    const body = JSON.stringify({ name: "next", scopes: ["all"] });
    await replace((await (await fetch(tokens, { method: "POST", headers, body })).json()).sha1);
    await until(async () => !(await page(name)).includes("failed"));
    expect(await page("@forges")).not.toContain("fails");
  });

  it("refuses a GitHub App that GitHub refuses, but no token because of an outage", async () => {
    let status = 401;
    const github = await serve(() => [status, {}]);
    onTestFinished(github.close);
    const connect = (secret) =>
      create(`${organization}/oauth-clients`, {
        "service-provider": "github_enterprise",
        "http-url": github.origin,
        ...secret,
      });
    const key = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs1", format: "pem" });
    await expect(connect({ key: "42", "private-key": key })).rejects.toThrow("GitHub refused the App");
    await expect(connect({ "oauth-token-string": "wrong" })).rejects.toThrow("refused this token");
    status = 503;
    expect((await connect({ "oauth-token-string": "unknown" })).id).toMatch(/^oc-/);
  });

  it("tells a chat that a run needs approval", async () => {
    const chat = await serve(() => [200, {}]);
    onTestFinished(chat.close);
    const workspace = await server.workspace();
    const settings = { name: "chat", "destination-type": "slack", url: chat.origin, triggers: ["run:needs_attention"] };
    await create(`/workspaces/${workspace.id}/notification-configurations`, settings);
    await server.startRun(workspace, 'resource "terraform_data" "a" {}');
    expect((await until(() => chat.calls[0])).json.text).toBe(`default/${workspace.name}: Run needs approval`);
  });

  it("shows a failed notification as failed, until it is repaired", async () => {
    const receiver = await serve(({ url }) => [url.pathname === "/new" ? 200 : 404, {}]);
    onTestFinished(receiver.close);
    const { id, name } = await server.workspace();
    const settings = {
      name: "chat",
      url: `${receiver.origin}/old`,
      token: "signing-secret",
      triggers: ["run:errored"],
    };
    const route = `/notification-configurations/${(await create(`/workspaces/${id}/notification-configurations`, settings)).id}`;
    const untilTestShows = async (outcome: RegExp) => {
      await server.api("POST", `${route}/actions/verify`);
      await until(async () => outcome.test(await page(`${name}/notifications`)));
    };
    await untilTestShows(/chat generic to 127\S+ signed run:errored Failed .* status 404/);
    await patch(route, { url: `${receiver.origin}/new` });
    await untilTestShows(/Delivered .* status 200/);
    expect(await source(`${name}/notifications`)).not.toContain("signing-secret");

    await create(`${organization}/notification-configurations`, { name: "all", url: `${receiver.origin}/of-owners` });
    expect(await source(`${name}/notifications`)).toContain("/of-owners");
    const ofWorkspace = await server.createToken("admin", `/workspaces/${id}`);
    expect(await source(`${name}/notifications`, ofWorkspace)).not.toContain("/of-owners");
  });
});
