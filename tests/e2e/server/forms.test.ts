// @module-tag long
import { generateKeyPairSync } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startGitLabStandIn } from "../../support/forges/gitlab-stand-in.js";
import { asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { formSender, formsIn, type PageForm } from "./page-forms.js";
import { storeState } from "./store-state.js";

const pagesSource = path.join(import.meta.dirname, "../../../packages/apps/server/src/web");
const organization = "/organizations/default";
const policy = (name: string) => `// ${name}\nexport default { name: "a", check() {} };\n`;
const isEdit = ({ endpoint }: PageForm) => /^(PATCH|PUT) /.test(endpoint);
const object = (name: string, id = name) => ({
  mode: "managed",
  type: "terraform_data",
  name,
  provider: 'provider["terraform.io/builtin/terraform"]',
  instances: [{ schema_version: 0, attributes: { id } }],
});

describe.skipIf(!havePostgres)(`no page undoes a change that it has not shown (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const create = async (route: string, attributes = {}, links = {}): Promise<string> =>
    (await server.api("POST", route, resource(attributes, links))).id;
  const read = async (route: string) => (await server.api("GET", route)).attributes;
  const requestCount = () => server.sql("SELECT count(*) FROM audit_events WHERE request ~ '^(PATCH|PUT) '");
  let visitor: Awaited<ReturnType<typeof formSender>>;
  let forge: Awaited<ReturnType<typeof startGitLabStandIn>>;
  /** Every form that links lead to. */
  const all: PageForm[] = [];
  const ids: Record<string, string> = {};

  beforeAll(async () => {
    [visitor, forge] = [await formSender(server), await startGitLabStandIn()];
    await forge.model.commit("main", { "main.tf": "" });
    const { url, token, repository } = forge.settings("owner");
    const kind = { "service-provider": "gitlab_enterprise_edition", "http-url": url, "api-url": `${url}/api/v4` };
    const connection = await create(`${organization}/oauth-clients`, { ...kind, "oauth-token-string": token });
    const link = { identifier: repository, "oauth-token-id": connection.replace("oc-", "ot-") };
    const workspace = await server.workspace({ name: "app", "vcs-repo": link, "queue-all-runs": false });
    const { privateKey } = generateKeyPairSync("ed25519");
    for (const name of ["a", "b"]) {
      await server.workspace({ name });
      ids[`project-${name}`] = await create(`${organization}/projects`, { name: `project-${name}` });
      ids[`pool-${name}`] = await create(`${organization}/agent-pools`, { name, "organization-scoped": true });
      const value = privateKey.export({ type: "pkcs8", format: "pem" });
      ids[`key-${name}`] = await create(`${organization}/ssh-keys`, { name, value });
    }
    const team = await create(`${organization}/teams`, { name: "team" });
    await create(`/teams/${team}/authentication-tokens`, { description: "a" });
    await create("/team-workspaces", { access: "write" }, { team, workspace: workspace.id });
    ids.access = await create("/team-projects", { access: "admin" }, { team, project: ids["project-a"] });
    const variable = { category: "terraform", value: "one\r\ntwo <&>\n", description: "two\nlines" };
    await create(`/workspaces/${workspace.id}/vars`, { ...variable, key: "size" });
    const set = await create(`${organization}/varsets`, { name: "set" });
    await create(`/varsets/${set}/relationships/vars`, { ...variable, key: "region" });
    const hook = { name: "hook", url: `${url}/hook`, triggers: ["run:errored"], enabled: false };
    await create(`/workspaces/${workspace.id}/notification-configurations`, hook);
    await server.api("PUT", `${organization}/policies/rule`, policy("first"));
    await create(`${organization}/registry-modules`, { name: "network", provider: "aws" });
    await server.uploadModule("default/network/aws", "1.0.0", { "main.tf": "" });
    for (const serial of [1, 2]) await storeState(server, workspace, { serial });

    const paths = new Set(["/app/default", "/app/settings/tokens"]);
    for (const each of paths) {
      const page = await visitor.open(each);
      all.push(...formsIn(page));
      for (const [, next] of page.matchAll(/(?:href|action)="(\/app\/default\/(?![ab]\b)[^"?#]*)/g)) paths.add(next);
    }
  });
  afterAll(() => forge?.close());

  it("reaches every edit that the source has", () => {
    const source = globSync(`${pagesSource}/**/*.ts`, { exclude: ["**/audit/**"] }).map((file) => readFileSync(file));
    const patterns = Array.from(source.join().matchAll(/`((?:PATCH|PUT) [^`]*)`/g), ([, template]) =>
      template.replace(/\$\{.*?\}/g, ".+"),
    );
    expect(patterns.length).toBeGreaterThan(15);
    expect(patterns.filter((pattern) => !all.some(({ endpoint }) => endpoint.match(`^${pattern}$`)))).toEqual([]);
  });

  it("records what each control of an edit shows", () => {
    const forgotten = all.filter(isEdit).flatMap(({ title, controls, fields }) => {
      const recorded = fields.getAll("shown").map((record) => record.split(" ")[0]);
      return controls
        .filter(({ name, type }) => type !== "hidden" && name !== "path:name" && !recorded.includes(name))
        .map(({ name }) => `${title}: ${name}`);
    });
    expect(forgotten).toEqual([]);
  });

  it("sends nothing for an edit that is saved unchanged", async () => {
    const before = requestCount();
    const edits = all.filter(
      (form) => isEdit(form) && !/^(Connect|Disconnect|Publish|Restore|Upload)/.test(form.title),
    );
    for (const form of edits) expect([form.title, (await visitor.send(form)).status]).toEqual([form.title, 303]);
    expect(requestCount()).toBe(before);
    expect(await read(`/team-projects/${ids.access}`)).toMatchObject({ access: "admin" });
  });

  it("returns the input of a refused form, but no secret", async () => {
    // An address can have credentials in it, and host keys share their field's name with private ones.
    const isSecret = ({ type, label }) =>
      type === "password" || /private key|host keys|value|URL|^address|exact text/i.test(label);
    let secrets = 0;
    for (const form of new Map(all.map((each) => [each.title, each])).values()) {
      const texts = form.controls.filter(({ name, type }) => /^(text|lines|body):/.test(name) && type !== "hidden");
      const input = texts.map((each, index) => [each.name, isSecret(each) ? "hunter2" : `<typed ${index}>`]);
      const { status, text } = await visitor.send(form, { ...Object.fromEntries(input), endpoint: "POST /missing" });
      expect([form.title, status >= 400, text.includes("hunter2")]).toEqual([form.title, true, false]);
      for (const [, value] of input) if (value !== "hunter2") expect(text, form.title).toContain(value.slice(1, -1));
      expect(text).not.toContain("<typed");
      secrets += texts.filter(isSecret).length;
    }
    expect(secrets).toBeGreaterThan(5);
  });

  it("never ties locking or revoking to what a page has shown", () => {
    const urgent = all.filter(({ endpoint }) => /\/(lock|cancel|discard)$|^DELETE .*tokens\//.test(endpoint));
    expect(urgent.length).toBeGreaterThan(1);
    expect(urgent.filter(({ fields }) => fields.getAll("shown").join().includes("depends-on"))).toEqual([]);
  });

  it("refuses each edit if somebody else has changed the same field", async () => {
    const rivals: Record<string, [string, string]> = {
      description: ["first", "second"],
      "attributes.name": ["first", "second"],
      "sso-team-id": ["first", "second"],
      "trigger-prefixes": ["first", "second"],
      "readable-repositories": ["a/first", "a/second"],
      "allowed-workspaces.data": ["a", "b"],
      "tags:relationships": ["a=1", "b"],
      "body:": [policy("second"), policy("third")],
      variables: ["none", "read"],
      "project.data": [ids["project-a"], ids["project-b"]],
      "agent-pool-id": [ids["pool-a"], ids["pool-b"]],
      "attributes.id": [ids["key-a"], ids["key-b"]],
    };
    // These have no stored value in a field, or a test of their own.
    const edits = all.filter(
      (form) => isEdit(form) && !/^(Connect|Disconnect|Publish|Restore|Upload|Replace)/.test(form.title),
    );
    for (const form of new Map(edits.map((each) => [each.title + each.endpoint.split("/")[1], each])).values()) {
      const end = Object.keys(rivals).find((each) => form.controls.some(({ name }) => name.endsWith(each)));
      expect(end, `two values for a field of "${form.title}"`).toBeDefined();
      const answers = [];
      for (const value of rivals[end]) answers.push(await visitor.send(form, { [end]: value }));
      expect([form.title, ...answers.map(({ status }) => status)]).toEqual([form.title, 303, 409]);
      expect(answers[1].text).toContain("since you opened the page");
    }
  });

  it("keeps a colleague's change to another field, also one at the same moment", async () => {
    const rights = ["manage-workspaces", "manage-projects", "manage-policies"];
    const access = Object.fromEntries(rights.map((right) => [right, true]));
    const id = await create(`${organization}/teams`, { name: "two-tabs", "organization-access": access });
    const form = await visitor.form(`/app/default/@teams/${id}`, "Members and rights");
    await visitor.send(form, { [rights[0]]: "" });
    await visitor.send(form, { "sso-team-id": "group" });
    const answers = await Promise.all(rights.slice(1).map((right) => visitor.send(form, { [right]: "" })));
    expect(answers.map(({ status }) => status)).toEqual([303, 303]);
    const team = await read(`/teams/${id}`);
    expect([team["sso-team-id"], ...rights.map((right) => team["organization-access"][right])]).toEqual([
      "group",
      ...rights.map(() => false),
    ]);
  });

  it("lets one of many simultaneous edits of a field win", async () => {
    const { id, name } = await server.workspace();
    const form = await visitor.form(`/app/default/${name}/settings`, "General");
    const values = Array.from({ length: 12 }, (_, index) => `edit ${index}`);
    const answers = await Promise.all(values.map((description) => visitor.send(form, { description })));
    expect(answers.map(({ status }) => status).sort()).toEqual([303, ...values.slice(1).map(() => 409)]);
    expect((await read(`/workspaces/${id}`)).description).toBe(
      values[answers.findIndex(({ status }) => status === 303)],
    );
  });

  it("ends no other lock than the one shown, and replaces no policy that was not shown", async () => {
    const { id, name } = await server.workspace();
    const lock = async (holder: string) =>
      server.api("POST", `/workspaces/${id}/actions/lock`, {}, await server.createToken("apply", organization, holder));
    await lock("dana");
    const unlock = await visitor.form(`/app/default/${name}`, "Force unlock");
    expect((await visitor.send(unlock)).status).toBe(303);
    await lock("erin");
    expect((await visitor.send(unlock)).status).toBe(409);

    const upload = await visitor.form("/app/default/@policies", "Upload a policy");
    expect((await visitor.send(upload, { "path:name": "new", "body:": policy("a") })).status).toBe(303);
    expect((await visitor.send(upload, { "path:name": "new", "body:": policy("b") })).status).toBe(409);
    // A change to one policy does not stand in the way of another.
    expect((await visitor.send(upload, { "path:name": "other", "body:": policy("c") })).status).toBe(303);
    const later = await visitor.form("/app/default/@policies", "Upload a policy");
    expect((await visitor.send(later, { "path:name": "new", "body:": policy("d") })).status).toBe(303);
    expect((await visitor.send(later, { "path:name": "new", "body:": policy("e") })).status).toBe(409);
  });

  it("names what a restore forgets, and refuses one after a newer version", async () => {
    const workspace = await server.workspace();
    const store = (serial: number, ...resources) => storeState(server, workspace, { serial, resources });
    await store(4, object("kept"), object("replaced"), object("old_name", "moved"));
    const later = [object("kept"), object("replaced", "other"), object("new_name", "moved")];
    await store(5, ...later);
    const list = await visitor.open(`/app/default/${workspace.name}/states`);
    const [, action, seen] = /action="([^"]*\/restore)".*?name="seen" value="([^"]*)"/s.exec(list);
    const ask = async () => {
      const page = await visitor.open(`${action}?seen=${seen}`);
      const form = formsIn(page).find(({ title }) => title === "Restore serial 4?");
      return { form, names: page.match(/(?<=terraform_data\.)\w+/g), warns: page.includes("The state has changed") };
    };
    const first = await ask();
    expect(first).toMatchObject({ names: ["replaced"], warns: false });

    await store(6, ...later, object("created"));
    expect((await visitor.send(first.form)).text).toContain("The state has changed since you opened this page");
    expect((await server.state(workspace)).serial).toBe(6);
    const second = await ask();
    expect(second).toMatchObject({ names: ["created", "replaced"], warns: true });
    expect((await visitor.send(second.form)).status).toBe(303);
    expect((await server.state(workspace)).resources).toHaveLength(3);
  });

  it("checks a client's edit only if it sends If-Match", async () => {
    const route = `/api/v2/teams/${await create(`${organization}/teams`, { name: "client" })}`;
    const { etag } = (await server.send("GET", route, { token: server.token })).headers;
    const rename = async (name: string, headers = {}) =>
      (await server.send("PATCH", route, { token: server.token, body: resource({ name }), headers })).status;
    const headers = { "If-Match": etag };
    expect([await rename("c", headers), await rename("d", headers), await rename("e")]).toEqual([200, 412, 200]);
  });
});
