// @module-tag long
import { hash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeState } from "./store-state.js";

describe.skipIf(!havePostgres)(`the history on the server's pages (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const open = async (path: string) =>
    server.send("GET", path, { headers: { Cookie: await server.signIn(server.token) } });
  const words = async (path: string) => (await open(path)).text.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");
  const linkIn = async (path: string, text: string) =>
    new RegExp(`href="([^"]*)">(?:<code>)?${text}<`).exec((await open(path)).text)[1].replaceAll("&amp;", "&");
  const versionsOf = async ({ name }) =>
    (await server.api("GET", `/state-versions?filter[organization][name]=default&filter[workspace][name]=${name}`)).map(
      ({ id }) => id,
    );
  const object = (name: string, size: string) => ({
    ...{ mode: "managed", type: "terraform_data", name, provider: 'provider["terraform.io/builtin/terraform"]' },
    instances: [{ schema_version: 0, attributes: { id: "same", size } }],
  });
  const store = (workspace, serial: number, resources, attributes = {}) =>
    storeState(server, workspace, { terraform_version: "1.9.0", serial, resources }, attributes);

  it("agrees with the command line on a moved block, state mv and state rm", async () => {
    const workspace = await server.workspace();
    const [ann, bob] = [
      await server.createToken("admin", undefined, "ann"),
      await server.createToken("admin", undefined, "bob"),
    ];
    const apply = async (code: string, token: string) =>
      expect(await server.settled(await server.startRun(workspace, code, { "auto-apply": true }, token))).toMatchObject(
        { status: "applied" },
      );
    await apply('resource "terraform_data" "old" { input = "small" }', ann);
    await apply(
      'resource "terraform_data" "web" { input = "small" }\nmoved {\n from = terraform_data.old\n to = terraform_data.web\n}',
      bob,
    );
    const box = sandbox({
      "main.tf": `terraform {\n cloud {\n organization = "default"\n workspaces { name = "${workspace.name}" }\n }\n}`,
    });
    const run = async (...argv: string[]) => {
      const result = await box.run(argv, { env: server.env });
      expect(result).toMatchObject({ code: 0 });
      return result.stdout;
    };
    await run("init");
    await run("state", "mv", "terraform_data.web", "terraform_data.app");
    await run("state", "rm", "terraform_data.app");

    const { entries } = JSON.parse(await run("state", "history", "-json", "terraform_data.app"));
    expect(entries.flatMap(({ changes }) => changes.map(({ action }) => action))).toEqual([
      "removed",
      "moved",
      "moved",
      "added",
    ]);
    const base = `/app/default/${workspace.name}`;
    const removed = await linkIn(`${base}/resources`, "Removed resources");
    expect((await words(removed)).match(/terraform_data\.\w+/g)).toEqual(["terraform_data.app"]);
    expect(
      (await words(await linkIn(removed, "terraform_data.app"))).match(
        /Run by \w+|(Added|Removed|Moved) \S+( from \S+)?/g,
      ),
    ).toEqual([
      "Removed terraform_data.app",
      "Moved terraform_data.app from terraform_data.web",
      "Run by bob",
      "Moved terraform_data.web from terraform_data.old",
      "Run by ann",
      "Added terraform_data.old",
    ]);
    const [, moved] = await versionsOf(workspace);
    expect(await words(`${base}/states/${moved}/changes`)).toContain(
      "Moved terraform_data.app from terraform_data.web",
    );
  });

  it("follows a move onto an older page, and takes no equal object for a move", async () => {
    const workspace = await server.workspace();
    await store(workspace, 1, [object("first", "s")]);
    await store(workspace, 2, [object("old", "s")]);
    await store(workspace, 3, [object("web", "s")], { "only-moves": true });
    for (let serial = 4; serial <= 12; serial++) await store(workspace, serial, [object("web", `s${serial}`)]);
    const path = `/app/default/${workspace.name}/resources/history`;
    const older = await words(path + (await linkIn(`${path}?address=terraform_data.web`, "Older")));
    expect(older.match(/Serial \d+|(Added|Removed|Moved) \S+/g)).toEqual(["Serial 2", "Added terraform_data.old"]);
  });

  it("names the source of a restore, and compares only forwards", async () => {
    const workspace = await server.workspace();
    for (const serial of [1, 2, 3]) await store(workspace, serial, [object("web", `s${serial}`)]);
    const [third, second, first] = await versionsOf(workspace);
    await server.api(
      "PATCH",
      `/workspaces/${workspace.id}/state-versions`,
      resource({}, { "rollback-state-version": first }),
    );
    const states = `/app/default/${workspace.name}/states`;
    expect(await words(states)).toContain("Serial 4 Current Restored from serial 1");
    expect((await words(`${states}/${second}/changes`)).match(/Serial \d+ of/g)).toEqual(["Serial 1 of"]);
    expect((await open(`${states}/${second}/changes?from=${third}`)).headers.location).toBe(
      `${states}/${third}/changes?from=${second}`,
    );
  });

  it("exchanges the code of a command line's sign-in once", async () => {
    const redirect_uri = "http://localhost:10000/login";
    const challenge = { code_challenge: hash("sha256", "verifier", "base64url"), code_challenge_method: "S256" };
    const query = new URLSearchParams({ response_type: "code", redirect_uri, state: "a", ...challenge });
    const headers = { Cookie: await server.signIn(server.token), Origin: server.url };
    const { location } = (await server.send("POST", `/app/settings/login?${query}`, { headers })).headers;
    const code = new URL(location).searchParams.get("code");
    const exchange = async (code_verifier: string) =>
      (
        await server.send("POST", "/oauth/token", {
          body: `${new URLSearchParams({ code, code_verifier, redirect_uri })}`,
        })
      ).status;
    expect(await exchange("mistyped")).toBe(400);
    expect((await Promise.all([exchange("verifier"), exchange("verifier")])).sort()).toEqual([200, 400]);
  });

  it("finds a token by its description in the audit log, and calls a duplicate refused", async () => {
    const teams = "/organizations/default/teams";
    const team = await server.api("POST", teams, resource({ name: "night" }));
    await expect(server.api("POST", teams, resource({ name: "night" }))).rejects.toThrow("422");
    await server.api("PATCH", `/teams/${team.id}`, resource({ "organization-access": { "read-projects": true } }));
    const log = await words("/app/default/@audit?search=night");
    expect(await words("/app/default/@audit?topic=access&outcome=not-done")).toMatch(/tried to create.* Refused/);
    expect(log.match(/(read|manage)-\w+/g)).toEqual(["read-projects", "read-projects"]);
    await server.api("POST", `/teams/${team.id}/authentication-tokens`, resource({ description: "Backup job" }));
    expect(await words("/app/default/@audit?search=backup")).toMatch(/token.* team night/);
  });
});
