// @module-tag long
import { beforeAll, describe, expect, it } from "vitest";
import { haveBrowser, useBrowser } from "../../support/browser.js";
import { asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeState } from "./store-state.js";
import { Visitor } from "./visitor.js";

const keyOf = (line: string) => `-----BEGIN KEY-----\n${line}`;

describe.skipIf(!havePostgres)(`texts that were sensitive (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser, "-keep-runs=30", "-keep-states=30");
  let cookie: string;
  let serial = 100;
  beforeAll(async () => {
    cookie = await server.signIn(server.token);
  });

  const create = (path: string, attributes, links = {}) => server.api("POST", path, resource(attributes, links));
  const edit = (path: string, attributes) => server.api("PATCH", path, resource(attributes));
  const page = async ({ name }, path: string) =>
    (await server.send("GET", `/app/default/${name}/${path}`, { headers: { Cookie: cookie } })).text;
  const countIn = ({ id }) => Number(server.sql(`SELECT count(*) FROM known_secrets WHERE workspace_id = '${id}'`));
  const loseRecord = ({ id }) => server.sql(`DELETE FROM journal_entries WHERE workspace_id = '${id}'`);
  const forget = ({ id }, text: string, token = server.token) =>
    server.send("POST", `/api/v2/workspaces/${id}/actions/forget-secret`, { body: resource({ text }), token });

  /** Resolves to the variable's path. */
  async function addSecret(owner: string, key: string, value: string, attributes = {}): Promise<string> {
    return `${owner}/${(await create(owner, { key, value, sensitive: true, ...attributes })).id}`;
  }

  function storeOutputs(workspace, values, { sensitive = false, resources = [] } = {}): Promise<void> {
    const outputs = Object.entries(values).map(([name, value]) => [name, { value, type: typeOf(value), sensitive }]);
    const members = { terraform_version: "1.9.0", serial: ++serial, outputs: Object.fromEntries(outputs), resources };
    return storeState(server, workspace, members);
  }

  const typeOf = (value) => (typeof value === "string" ? "string" : ["map", "string"]);

  /** Those of `texts` that a plan shows if the configuration has them. */
  async function shownInPlan(workspace, texts: string[]): Promise<string[]> {
    const main = texts.map((text, index) => `output "text${index}" { value = "${text}" }`).join("\n");
    const id = await server.startRun(workspace, main, { "plan-only": true });
    expect(await server.settled(id)).toMatchObject({ status: "planned_and_finished" });
    const plan = await page(workspace, `runs/${id}/plan`);
    return texts.filter((text) => plan.includes(text));
  }

  /** Leave the workspace's secrets to the next start, as the migrations do. */
  function leaveToUpgrade({ id }): void {
    server.sql(`DELETE FROM known_secrets WHERE workspace_id = '${id}'; INSERT INTO secret_backlog VALUES ('${id}');
      INSERT INTO settings VALUES ('pending backfill', '')`);
  }

  async function restart(): Promise<void> {
    await server.stop();
    await server.start();
  }

  it("gives a job only the old values that a stored state holds", async () => {
    const workspace = await server.workspace({ "structured-run-output-enabled": false });
    const values = ["Current-1x", "Earlier-2x", "Encoded 3/x", "Unused-4x", keyOf("Line-5x"), "postgres"];
    const paths = [];
    for (const [index, value] of values.entries())
      paths.push(await addSecret(`/workspaces/${workspace.id}/vars`, `v${index}`, value));
    await storeOutputs(workspace, { earlier: "Earlier-2x" });
    const held = { a: "Current-1x", b: "https://x/?k=Encoded+3%2Fx", c: keyOf("Other-6x"), d: "postgres" };
    await storeOutputs(workspace, held);
    for (const path of paths) await server.api("DELETE", path);

    expect(await shownInPlan(workspace, values.with(4, "Line-5x"))).toEqual(["Unused-4x", "Line-5x", "postgres"]);
    expect(await page(workspace, "outputs")).not.toMatch(/Current-1x|Encoded/);
    expect(server.sql("SELECT encode(value, 'escape') FROM known_secrets")).not.toContain("Current-1x");
  });

  it("lists the ordinary values of an object that depends on a sensitive variable", async () => {
    const workspace = await server.workspace();
    await addSecret(`/workspaces/${workspace.id}/vars`, "password", "Passed-1x");
    await server.apply(
      workspace,
      `variable "password" {}
      resource "terraform_data" "db" { input = var.password }
      resource "terraform_data" "client" { input = { url = "app:\${terraform_data.db.input}@db", zone = "zone-17b" } }`,
    );
    expect(new Set((await page(workspace, "resources")).match(/Passed-1x|zone-17b/g))).toEqual(new Set(["zone-17b"]));
  });

  it("keeps the record of marks through a client's edit and a restore, and not through a push", async () => {
    const workspace = await server.workspace();
    await addSecret(`/workspaces/${workspace.id}/vars`, "password", "Passed-1x");
    await server.apply(
      workspace,
      `variable "password" {}
      resource "terraform_data" "db" { input = var.password }
      resource "terraform_data" "client" { input = { key = strrev(terraform_data.db.output), zone = "zone-17b" } }`,
    );
    const applied = await server.api("GET", `/workspaces/${workspace.id}/current-state-version`);
    const { text } = await server.send("GET", applied.attributes["hosted-state-download-url"]);
    const upload = (edited: string) => storeState(server, workspace, { ...JSON.parse(edited), serial: ++serial });
    const shown = async () => [...new Set((await page(workspace, "resources")).match(/x1-dessaP|zone-\d+b/g))];

    await upload(text.replace('"client"', '"moved"'));
    expect(await shown()).toEqual(["zone-17b"]);
    await upload(text.replaceAll("zone-17b", "zone-18b"));
    expect(await shown()).toEqual([]);
    const rollback = resource({}, { "rollback-state-version": applied.id });
    await server.api("PATCH", `/workspaces/${workspace.id}/state-versions`, rollback);
    expect(await shown()).toEqual(["zone-17b"]);
  });

  it("takes an encrypted state to hold old inputs, and no credentials of the environment", async () => {
    const workspace = await server.workspace();
    const variables = `/workspaces/${workspace.id}/vars`;
    const paths = [
      await addSecret(variables, "a", "Input-1x"),
      await addSecret(variables, "B", "Cloud-2x", { category: "env" }),
    ];
    await storeState(server, workspace, { serial: ++serial, encrypted_data: "AAAA" });
    await storeOutputs(workspace, {});
    for (const path of paths) await server.api("DELETE", path);
    expect(await shownInPlan(workspace, ["Input-1x", "Cloud-2x"])).toEqual(["Cloud-2x"]);
  });

  it("remembers a set's variable that is marked and rotated without a run", async () => {
    const workspace = await server.workspace();
    const set = await create("/organizations/default/varsets", { name: "shared" });
    await server.api("POST", `/varsets/${set.id}/relationships/workspaces`, { data: [{ id: workspace.id }] });
    const path = await addSecret(`/varsets/${set.id}/relationships/vars`, "a", "Marked-1x", { sensitive: false });
    await storeOutputs(workspace, { a: "Marked-1x", zone: "zone-17b" });
    await edit(path, { sensitive: true });
    await edit(path, { value: "Next-2x" });
    expect((await page(workspace, "outputs")).match(/Marked-1x|zone-17b/g)).toEqual(["zone-17b"]);
  });

  it.each([
    ["rotated", ({ variable }) => edit(variable, { value: "Next-2x" })],
    ["deleted", ({ variable }) => server.api("DELETE", variable)],
    ["deleted with its set", ({ set }) => server.api("DELETE", set)],
    ["detached", ({ set, data }) => server.api("DELETE", `${set}/relationships/workspaces`, { data })],
    ["left out", ({ set }) => server.api("PATCH", set, { data: { relationships: { workspaces: { data: [] } } } })],
  ])("remembers a set's input that is newer than the state, and is %s without a run", async (name, change) => {
    const workspace = await server.workspace();
    await storeOutputs(workspace, { a: "Older-1x", zone: "zone-17b" });
    const set = `/varsets/${(await create("/organizations/default/varsets", { name })).id}`;
    const variable = await addSecret(`${set}/relationships/vars`, "a", "Older-1x");
    const data = [{ id: workspace.id }];
    await server.api("POST", `${set}/relationships/workspaces`, { data });
    await change({ set, variable, data });
    expect((await page(workspace, "outputs")).match(/Older-1x|zone-17b/g)).toEqual(["zone-17b"]);
  });

  const readerOf = ({ name }) => `data "terraform_remote_state" "${name}" {
      backend = "remote"
      config  = { hostname = "${new URL(server.url).host}", organization = "default", workspaces = { name = "${name}" } }
    }\n`;

  it("hides another workspace's rotated outputs by the record, and remembers their texts only without one", async () => {
    const [source, reader] = [await server.workspace({ "global-remote-state": true }), await server.workspace()];
    const publish = (key: string, password: string) =>
      storeOutputs(source, { key, login: { password, region: "eu-west-1" } }, { sensitive: true });
    const main = `${readerOf(source)}
      resource "terraform_data" "app" { input = data.terraform_remote_state.${source.name}.outputs }`;
    await publish("Key-old-1x", "Password-old-2x");
    await server.apply(reader, main);
    await publish("Key-new-3x", "Password-new-4x");
    expect(await page(reader, "resources")).not.toMatch(/-old-/);
    const id = await server.apply(reader, main);
    expect(await page(reader, `runs/${id}/plan`)).not.toMatch(/-old-|-new-/);
    expect(countIn(reader)).toBe(0);

    loseRecord(reader);
    await storeState(server, reader, { ...(await server.state(reader)), serial: ++serial });
    await publish("Key-next-5x", "Password-next-6x");
    expect(await shownInPlan(reader, ["Key-new-3x", "Password-new-4x", "eu-west-1"])).toEqual(["eu-west-1"]);

    // As after an upgrade, when the output was rotated before it.
    leaveToUpgrade(reader);
    await restart();
    expect(await shownInPlan(reader, ["Key-old-1x", "zone-17b"])).toEqual(["zone-17b"]);
  });

  it("hides what an uploaded run computes from a variable, also in a reader, and no other workspace's output of that name", async () => {
    const shared = { "global-remote-state": true };
    const [secret, plain] = [await server.workspace(shared), await server.workspace(shared)];
    await addSecret(`/workspaces/${secret.id}/vars`, "password", "Computed-1x");
    const id = await server.apply(secret, 'variable "password" {}\noutput "url" { value = upper(var.password) }');
    await storeOutputs(plain, { url: "zone-17b" });
    const reader = await server.workspace();
    const urls = [secret, plain].map(({ name }) => `data.terraform_remote_state.${name}.outputs.url`);
    const main = `${readerOf(secret)}${readerOf(plain)}resource "terraform_data" "app" { input = [${urls}] }`;
    const planId = await server.startRun(reader, main, { "plan-only": true });
    await server.settled(planId);
    const views = [page(secret, `runs/${id}/plan`), page(secret, "outputs"), page(reader, `runs/${planId}/plan`)];
    const texts = (await Promise.all(views)).join();
    expect(new Set(texts.match(/COMPUTED-1X|zone-17b/g))).toEqual(new Set(["zone-17b"]));
  });

  it("keeps hiding a rotated secret that is typed into a file, and clears a mistaken mark with the next apply", async () => {
    const workspace = await server.workspace();
    const variables = `/workspaces/${workspace.id}/vars`;
    const rotated = await addSecret(variables, "TOKEN", "Typed-1x", { category: "env" });
    const mistaken = await addSecret(variables, "zone", "zone-17b");
    const main = `variable "zone" {}
      resource "terraform_data" "app" { input = { token = "Typed-1x", zone = var.zone } }
      resource "terraform_data" "stamp" { input = timestamp() }`;
    const shown = async () => [...new Set((await page(workspace, "resources")).match(/Typed-1x|zone-17b/g))];
    await server.apply(workspace, main);
    expect(await shown()).toEqual([]);
    await edit(rotated, { value: "Next-2x" });
    await server.api("DELETE", mistaken);
    await create(variables, { key: "zone", value: "zone-17b" });
    await server.apply(workspace, main);
    expect(await shown()).toEqual(["zone-17b"]);
  });

  describe("a text that was marked by mistake", () => {
    let workspace: { id: string; name: string };
    let variable: string;
    const shown = async () => [...new Set((await page(workspace, "outputs")).match(/zone-17b|Secret-1x/g))];
    const apply = () =>
      server.apply(
        workspace,
        'output "zone" { value = "zone-17b" }\noutput "key" { value = "Secret-1x" }\noutput "now" { value = timestamp() }',
      );

    beforeAll(async () => {
      workspace = await server.workspace();
      variable = await addSecret(`/workspaces/${workspace.id}/vars`, "zones", '["zone-17b", "Secret-1x"]', {
        hcl: true,
      });
      await apply();
    });

    it.each([
      { variables: "write", "state-versions": "read-outputs", want: 403 },
      { variables: "read", "state-versions": "read", want: 403 },
      { variables: "write", "state-versions": "read", want: 204 },
    ])(
      "answers $want to a team that may $variables variables and $state-versions states",
      async ({ want, ...rights }) => {
        const team = await create("/organizations/default/teams", { name: Object.values(rights).join("-") });
        await create("/team-workspaces", { access: "custom", ...rights }, { team: team.id, workspace: workspace.id });
        const { token } = (await create(`/teams/${team.id}/authentication-token`, {})).attributes;
        expect((await forget(workspace, "zone-17b", token)).status).toBe(want);
      },
    );

    it("stays hidden if its variable still had it", async () => {
      await server.api("DELETE", variable);
      expect(await shown()).toEqual([]);
    });

    it("is forgotten alone, and the audit log does not have it", async () => {
      expect((await forget(workspace, "")).status).toBe(422);
      expect((await forget(workspace, "zone-17b")).status).toBe(204);
      await apply();
      expect(await shown()).toEqual(["zone-17b"]);
      const entries = server.sql("SELECT audit_events FROM audit_events WHERE request LIKE '%forget-secret'");
      expect(entries).toContain(workspace.name);
      expect(entries).not.toContain("zone-17b");
    });

    describe.skipIf(!haveBrowser)("on the page (needs Chromium)", () => {
      const newTab = useBrowser();

      it("is forgotten too", async () => {
        const admin = new Visitor(await newTab({ ignoreHTTPSErrors: true }), server.url);
        await admin.open(`default/${workspace.name}/variables`);
        await admin.submit("Sign in", { Token: server.token });
        await admin.press("Forget a secret");
        await admin.submit("Forget a secret", { "The exact text": "Secret-1x" });
        await apply();
        expect(await shown()).toContain("Secret-1x");
      });
    });
  });

  it("learns the secrets of an earlier release before it serves, and deletes texts with their runs and states", async () => {
    const [upgraded, expiring] = [await server.workspace(), await server.workspace()];
    const located = await addSecret(`/workspaces/${upgraded.id}/vars`, "a", "Located-1x");
    await server.apply(upgraded, 'output "a" { value = "Located-1x" }');
    await storeState(server, upgraded, { ...(await server.state(upgraded)), serial: ++serial });
    await server.api("DELETE", located);
    leaveToUpgrade(upgraded);
    loseRecord(upgraded);
    expect(await page(upgraded, "outputs")).toContain("Located-1x");

    const path = await addSecret(`/workspaces/${expiring.id}/vars`, "a", "Expired-1x");
    await storeOutputs(expiring, { a: "Expired-1x" });
    await edit(path, { value: "Stored-2x" });
    await storeOutputs(expiring, { a: "Stored-2x" });
    await edit(path, { value: "Planned-3x" });
    await shownInPlan(expiring, ["zone-17b"]);
    for (const value of ["Unused-4x", "Present-5x"]) await edit(path, { value });
    server.sql(
      `UPDATE state_versions SET created_at = created_at - interval '40 days' WHERE workspace_id = '${expiring.id}'`,
    );
    expect(countIn(expiring)).toBe(5);

    await restart();
    expect(await page(upgraded, "outputs")).not.toContain("Located-1x");
    await until(() => countIn(expiring) === 3);
    expect(await page(expiring, "outputs")).not.toContain("Stored-2x");
  });
});
