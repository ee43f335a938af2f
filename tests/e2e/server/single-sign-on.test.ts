// @module-tag long
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { haveBrowser, type Tab, useBrowser } from "../../support/browser.js";
import { startIdentityProvider } from "../../support/identity-provider.js";
import { asOwnUser, RunServer, resource, until } from "../../support/run-server.js";
import { cleanEnvironment, haveTerraform, landform, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

describe.skipIf(!havePostgres || !haveBrowser)("single sign-on (needs PostgreSQL and Chromium)", () => {
  const groups = new Map([["dana", ["platform"]]]);
  const newTab = useBrowser();
  let provider: Awaited<ReturnType<typeof startIdentityProvider>>;
  let server: RunServer;
  let tab: Tab;
  let token = "";

  const shown = async (selector: string) => (await tab.texts(selector)).join("\n").replaceAll(/\s+/g, " ");
  const follow = (selector: string) =>
    Promise.all([tab.page.waitForEvent("load"), tab.page.locator(selector).first().click()]);
  /** Fill in the form with this heading, send it, and wait for the next page or the element `answer`. */
  const submit = async (heading: string, fields: Record<string, string>, answer?: string) => {
    const form = `form:has(h2:text-is("${heading}"))`;
    if (!(await tab.page.locator(form).isVisible())) await tab.page.locator(`button:text-is("${heading}")`).click();
    for (const [label, value] of Object.entries(fields)) {
      const field = tab.page.locator(`${form} label`, { hasText: label }).first();
      if ((await field.locator("select").count()) > 0) await field.locator("select").selectOption({ label: value });
      else if (value === "on") await field.locator("[type=checkbox]").check();
      else await field.locator("input:visible, textarea").fill(value);
    }
    if (answer === undefined) return follow(`${form} button >> nth=-1`);
    await tab.page.locator(`${form} button`).last().click();
    await tab.page.locator(answer).waitFor();
  };
  const screenshot = (name: string) =>
    process.env.LANDFORM_SCREENSHOTS &&
    tab.page.screenshot({ path: `${process.env.LANDFORM_SCREENSHOTS}/${name}.png`, fullPage: true });
  const letTimePass = () => server.sql("UPDATE people SET checked_at = now() - interval '11 minutes'");
  const statusOf = async (route: string) => (await server.send("GET", `/api/v2${route}`, { token })).status;

  beforeAll(async () => {
    provider = await startIdentityProvider(groups);
    const flags = [asOwnUser, `-oidc-issuer=${provider.issuer}`, "-oidc-client-id=landform"];
    server = new RunServer(flags, { LANDFORM_OIDC_CLIENT_SECRET: "client-secret" });
    await server.start();
    provider.serve(`${server.url}/sso/callback`);
    const [owners] = await server.api("GET", "/organizations/default/teams");
    await server.api("PATCH", `/teams/${owners.id}`, resource({ "sso-team-id": "platform" }));
    await server.workspace({ name: "network" });
    await server.workspace({ name: "app" });
    tab = await newTab({ ignoreHTTPSErrors: true });
    tab.page.on("dialog", (dialog) => dialog.accept());
    // The provider's pages name a web font.
    await tab.page.route(/fonts\./, (route) => route.abort());
  });
  afterAll(async () => {
    provider?.close();
    await server?.remove();
  });

  it("takes `login` through the provider to a token with the rights of the person's groups", async () => {
    const box = sandbox({ ".terraform.d/.keep": "" });
    const env = cleanEnvironment({
      HOME: box.directory,
      SSL_CERT_FILE: server.env.SSL_CERT_FILE,
      BROWSER: "true",
      NO_COLOR: "1",
    });
    delete env.TF_CLI_CONFIG_FILE;
    const login = spawn(haveTerraform ? "terraform" : landform, ["login", "-no-color", server.env.TF_CLOUD_HOSTNAME], {
      env,
    });
    onTestFinished(() => void login.kill());
    const ended = once(login, "exit");
    let output = "";
    for (const stream of [login.stdout, login.stderr]) stream.on("data", (chunk) => (output += chunk));
    login.stdin.write("yes\n");
    await tab.page.goto(await until(() => /https:\S+\/app\/settings\/login\S+/.exec(output)?.[0], "the link"));
    await screenshot("single-sign-on");
    await follow("a.button");
    await tab.page.locator("[name=login]").fill("dana");
    await tab.page.locator("[name=password]").fill("any");
    await follow("button[type=submit]");
    await follow("button[type=submit]");
    expect(await shown("main")).toContain("with the rights of dana@example.test");
    await follow("button.primary");
    expect((await ended)[0], output).toBe(0);
    [{ token }] = Object.values(JSON.parse(box.read(".terraform.d/credentials.tfrc.json")).credentials);
    expect(await statusOf("/organizations/default/audit-events")).toBe(200);
  });

  it("lets an owner manage projects, teams, variable sets, access, triggers and notifications on the page", async () => {
    const open = (path: string) => tab.page.goto(`${server.url}/app/default/${path}`);
    await open("@projects");
    await submit("New project", { Name: "<i>Shop</i>" });
    expect(await shown("td")).toContain("<i>Shop</i>");
    await submit("New project", { Name: "<i>Shop</i>" }, "[role=alert]");
    expect(await shown("[role=alert]")).toContain('already has a project named "<i>Shop</i>"');

    await open("@teams");
    await follow("a:text-is('owners')");
    expect(await shown("tbody")).toContain("dana@example.test");
    await open("@teams");
    await submit("New team", { Name: "developers", Group: "dev" });
    await follow("a:text-is('developers')");
    await submit("Members and rights", { "manage-policies": "on" });
    await screenshot("team");
    await submit("New token", { Description: "pipeline" }, ".secret");
    expect(await shown(".secret")).toMatch(/^landform_/);

    await open("@variable-sets");
    await submit("New variable set", { Name: "cloud" });
    await follow("a:text-is('cloud')");
    await submit("New variable", { Name: "key", Value: "hunter2", Sensitive: "on" });
    await submit("Apply to a workspace", { Workspace: "app" });
    await screenshot("variable-set");
    await open("app/variables");
    expect(await shown("tbody")).toMatch(/key ?Sensitive.*From the set/);

    await open("app/access");
    await submit("Give a team access", { Team: "developers", Access: "plan" });
    await submit("Share the state", { Workspace: "network" });
    expect(await shown("tbody")).toMatch(/developers ?plan.*network/);
    await screenshot("access");
    await open("app/triggers");
    await submit("Start a run after each apply of another workspace", { Workspace: "network" });
    expect(await shown("tbody")).toContain("network");
    await follow("td button");
    expect(await shown("main")).toContain("No other workspace starts runs here.");
    await open("app/notifications");
    await submit("New notification", { Name: "chat", URL: "http://127.0.0.1:1/" }, "[role=alert]");
    expect(await shown("[role=alert]")).toContain("Tick at least one");
    await submit("New notification", {
      "Signing secret": "kept",
      Name: "chat",
      URL: "http://127.0.0.1:1/",
      Format: "slack",
      "run:errored": "on",
    });
    await tab.page.locator('button:text-is("Edit")').click();
    await submit("Edit chat", { URL: "http://127.0.0.1:2/", "run:completed": "on" });
    expect(await shown("tbody")).toMatch(/chat ?slack to 127.0.0.1:2, signed ?run:completed, run:errored/);
    await open("@audit");
    expect(await shown("tbody")).toMatch(/dana@example.test gave the team .{1,60} access to the workspace app/);
    await screenshot("audit");
  });

  it("holds an auto-apply of a person whom the provider has not confirmed lately", async () => {
    const workspace = await server.workspace();
    await server.api("POST", `/workspaces/${workspace.id}/actions/lock`);
    const run = await server.startRun(workspace, 'output "a" { value = 1 }', { "auto-apply": true }, token);
    letTimePass();
    await server.api("POST", `/workspaces/${workspace.id}/actions/unlock`);
    expect((await server.settled(run)).status).toBe("planned");
    expect(await server.log(run, "apply")).toContain("has not confirmed their groups lately");
    expect(await statusOf(`/runs/${run}`)).toBe(200);
  });

  it("lets a person release on the page the lock of their terminal", async () => {
    const { id, name } = await server.workspace();
    await server.api("POST", `/workspaces/${id}/actions/lock`, {}, token);
    await tab.page.goto(`${server.url}/app/default/${name}`);
    await follow('button:text-is("Unlock")');
    expect((await server.api("GET", `/workspaces/${id}`)).attributes.locked).toBe(false);
  });

  it("changes the rights of a person's tokens with their groups, and ends them with the account", async () => {
    const workspaces = ["app", "network"].map((name) => `/organizations/default/workspaces/${name}`);
    const statuses = () => Promise.all(workspaces.map(statusOf));
    groups.set("dana", ["dev"]);
    expect(await statuses()).toEqual([200, 200]);
    letTimePass();
    expect(await statuses()).toEqual([200, 404]);
    groups.delete("dana");
    letTimePass();
    expect(await statuses()).toEqual([401, 401]);
    await tab.page.reload();
    expect(await shown("h1")).toBe("Sign in");
  });

  it.each([
    { person: "erin", answer: "button[type=submit]", staysSignedIn: true },
    { person: "finn", answer: "a:has-text('Cancel')", staysSignedIn: false },
  ])("sends $person back once for a missing refresh token, and signs them in anyway", async (row) => {
    groups.set(row.person, ["platform"]);
    provider.needsConsent.add(row.person);
    await tab.page.context().clearCookies();
    await tab.page.goto(`${server.url}/sso?next=/app/default`);
    await tab.page.locator("[name=login]").fill(row.person);
    await tab.page.locator("[name=password]").fill("any");
    for (const button of ["button[type=submit]", "button[type=submit]", row.answer]) await follow(button);
    const first = await shown("h1");
    expect([tab.page.url(), first]).toEqual([`${server.url}/app/default`, expect.not.stringContaining("Sign in")]);
    letTimePass();
    await tab.page.reload();
    expect(await shown("h1")).toBe(row.staysSignedIn ? first : "Sign in");
  });

  it("refuses an answer that this browser did not ask for", async () => {
    expect((await server.send("GET", "/sso/callback?code=a&state=b")).status).toBe(400);
    const body = "code=a&code_verifier=b&redirect_uri=http://localhost:10000/login";
    expect((await server.send("POST", "/oauth/token", { body })).json).toEqual({ error: "invalid_grant" });
  });
});
