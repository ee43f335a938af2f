import { beforeAll, describe, expect, it } from "vitest";
import { haveBrowser, type Tab, useBrowser } from "../../support/browser.js";
import { havePostgres } from "../../support/postgres-server.js";
import { resource, until, useRunServer } from "../../support/run-server.js";
import { sharedDirectory } from "../../support/shared-directory.js";

const hostile = '</pre><img src=x onerror="document.title=1">';

describe.skipIf(!havePostgres || !haveBrowser)("the server's pages (skipped without PostgreSQL and Chromium)", () => {
  const server = useRunServer();
  const newTab = useBrowser();
  let tab: Tab;

  /** The page may be reloading itself. */
  const shown = (selector: string) =>
    tab.texts(selector).then(
      (texts) => texts.join("\n").replaceAll(/\s+/g, " "),
      () => "",
    );
  const untilShown = (selector: string, text: string) =>
    until(async () => (await shown(selector)).includes(text), `"${text}" in ${selector}`);
  const field = (name: string) => tab.page.locator(`[name="${name}"]`).first();
  /** Click an element that leads to another page. */
  const follow = (selector: string) =>
    Promise.all([tab.page.waitForEvent("load"), tab.page.locator(selector).first().click()]);

  /** To look at the pages, set `LANDFORM_SCREENSHOTS` to a directory. */
  async function screenshot(name: string) {
    const directory = process.env.LANDFORM_SCREENSHOTS;
    if (directory === undefined) return;
    await new Promise((resolve) => setTimeout(resolve, 700));
    await tab.page.screenshot({ path: `${directory}/${name}.png` });
  }

  beforeAll(async () => {
    tab = await newTab({ ignoreHTTPSErrors: true });
    tab.page.on("dialog", (dialog) => dialog.accept());
  });

  it("leads from the link of a run through sign-in and approval to its live log", async () => {
    const [workspace, world] = [await server.workspace({ name: "network" }), sharedDirectory()];
    const main = `resource "terraform_data" "gateway" {
      input = ${JSON.stringify(hostile)}
      provisioner "local-exec" { command = "echo '\${self.input}'; until test -e ${world.path}/open; do sleep 0.1; done" }
    }`;
    const run = await server.startRun(workspace, main, { message: hostile });
    await tab.page.goto(`${server.url}/app/default/network/runs/${run}`);
    await field("token").fill("wrong");
    await follow("button.primary");
    expect(await shown("[role=alert]")).toContain("unknown");
    await screenshot("sign-in");
    await field("token").fill(await server.createToken("apply", undefined, "dana"));
    await follow("button.primary");
    await untilShown("h1", `${hostile} Needs approval`);
    await until(() => tab.requests.some((url) => url.endsWith("/plan")));
    await screenshot("approval");

    await field("comment").fill(hostile);
    await follow("button[value=apply]");
    await untilShown(".log", `(local-exec): ${hostile}`);
    expect(await shown("h1")).toContain("Applying");
    await screenshot("applying");
    world.write("open");
    await untilShown("h1", "Applied");
    await untilShown(".log", "Apply complete!");
    expect(await shown("tr")).toContain(`Approveddana${hostile}`);
    expect(await tab.page.evaluate("document.images.length")).toBe(0);

    await follow("summary a[href$=plan]");
    expect(await shown("#entries")).toContain("terraform_data.gateway");
    expect(await tab.page.evaluate("origin")).toBe("null");
    expect(tab.errors.filter((error) => !error.includes("status of 401"))).toEqual([]);
    expect(tab.requests.filter((url) => !url.startsWith(server.url) && url !== "data:,")).toEqual([]);
  });

  it("discards a run, shows drift, and restores a state", async () => {
    const [workspace, world] = [await server.workspace({ name: "storage" }), sharedDirectory()];
    await server.api("POST", `/workspaces/${workspace.id}/relationships/tags`, {
      data: [{ attributes: { name: "production" } }],
    });
    const files = (count: number) =>
      `resource "local_file" "a" {\ncount = ${count}\nfilename = "${world.path}/\${count.index}"\ncontent = "x"\n}`;
    await server.apply(workspace, files(1));
    await server.apply(workspace, files(2));
    const run = await server.startRun(workspace, files(0));
    await tab.page.goto(`${server.url}/app/default/storage/runs/${run}`);
    await untilShown("h1", "Needs approval");
    await follow("button[value=discard]");
    expect(await shown("h1")).toContain("Discarded");

    world.remove("0");
    await tab.page.goto(`${server.url}/app/default/storage`);
    await follow("form[action$=check-drift] button");
    await untilShown("h1", "Drift check Has changes");
    await tab.page.goto(`${server.url}/app/default/storage`);
    await screenshot("runs");
    await tab.page.goto(server.url);
    await screenshot("workspaces");
    await field("drifted").check();
    await follow("form[role=search] button");
    expect(await shown("tbody tr")).toMatch(/^storage production ?Discarded .*Drifted .*2$/);

    await tab.page.goto(`${server.url}/app/default/storage/states`);
    await follow("form[action$=restore] button");
    expect(await shown("tbody tr:first-child")).toMatch(/Current Restored.*dana1Download/);
    await screenshot("states");
  });

  it("lets an administrator set variables, settings and tokens", async () => {
    const workspace = await server.workspace({ name: "database" });
    await server.api("POST", `/workspaces/${workspace.id}/vars`, resource({ key: "region", value: hostile }));
    await follow("form[action='/sign-out'] button");
    await field("token").fill(server.token);
    await follow("button.primary");
    await tab.page.emulateMedia({ colorScheme: "dark" });

    await tab.page.goto(`${server.url}/app/default/database/variables`);
    await field("key").fill("password");
    await field("value").fill("hunter2");
    await field("sensitive").check();
    await follow("button.primary");
    expect(await shown("tbody tr")).toBe(`passwordSensitiveString Delete region${hostile}String Delete`);
    await screenshot("variables");

    await follow("a[href$=settings]");
    await field("drift-minutes").fill("60");
    await field("global-remote-state").check();
    await follow("button.primary");
    await screenshot("settings");
    const { attributes } = await server.api("GET", `/workspaces/${workspace.id}`);
    expect(attributes).toMatchObject({ "drift-interval-seconds": 3600, "global-remote-state": true });

    await follow("a[href$=tokens]");
    await field("name").fill("pipeline");
    await field("role").selectOption("plan");
    await field("workspace").fill("database");
    await follow("button.primary");
    const account = await server.api("GET", "/account/details", undefined, await shown(".secret"));
    expect(account.attributes).toMatchObject({ username: "pipeline", role: "plan" });
    await screenshot("tokens");
  });
});
