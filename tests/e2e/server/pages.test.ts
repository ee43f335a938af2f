import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findBrowser } from "../../browser/find-browser.js";
import { type Browser, startBrowser } from "../../browser/page-driver.js";
import { havePostgres } from "../../support/postgres-server.js";
import { resource, until, useRunServer } from "../../support/run-server.js";
import { sharedDirectory } from "../../support/shared-directory.js";

const program = findBrowser();
const hostile = '</pre><img src=x onerror="document.title=1">';

describe.skipIf(!havePostgres || program === undefined)(
  "the server's pages (skipped without PostgreSQL and Chromium)",
  () => {
    const server = useRunServer();
    let browser: Browser;

    /** The page may be reloading itself. */
    const shown = (selector: string) =>
      browser.texts(selector).then(
        (texts) => (texts ?? []).join("\n").replaceAll(/\s+/g, " "),
        () => "",
      );
    const untilShown = (selector: string, text: string) =>
      until(async () => (await shown(selector)).includes(text), `"${text}" in ${selector}`);
    const fill = (name: string, value: string) =>
      browser.evaluate(`document.querySelector('[name="${name}"]').value = ${JSON.stringify(value)}`);
    const tick = (name: string) => browser.evaluate(`document.querySelector('[name="${name}"]').checked = true`);

    /** To look at the pages, set `LANDFORM_SCREENSHOTS` to a directory. */
    async function screenshot(name: string) {
      const directory = process.env.LANDFORM_SCREENSHOTS;
      if (directory === undefined) return;
      await new Promise((resolve) => setTimeout(resolve, 700));
      writeFileSync(`${directory}/${name}.png`, (await browser.send("Page.captureScreenshot")).data, "base64");
    }

    beforeAll(async () => {
      browser = await startBrowser(program);
      await browser.send("Security.setIgnoreCertificateErrors", { ignore: true });
      await browser.send("Page.addScriptToEvaluateOnNewDocument", { source: "globalThis.confirm = () => true" });
    });
    afterAll(() => browser.close());

    it("leads from the link of a run through sign-in and approval to its live log", async () => {
      const [workspace, world] = [await server.workspace({ name: "network" }), sharedDirectory()];
      const main = `resource "terraform_data" "gateway" {
      input = ${JSON.stringify(hostile)}
      provisioner "local-exec" { command = "echo '\${self.input}'; until test -e ${world.path}/open; do sleep 0.1; done" }
    }`;
      const run = await server.startRun(workspace, main, { message: hostile });
      await browser.visit(`${server.url}/app/default/network/runs/${run}`);
      await fill("token", "wrong");
      await browser.follow("button.primary");
      expect(await shown("[role=alert]")).toContain("unknown");
      await screenshot("sign-in");
      await fill("token", await server.createToken("apply", undefined, "dana"));
      await browser.follow("button.primary");
      await untilShown("h1", `${hostile} Needs approval`);
      await until(() => browser.requests.some((url) => url.endsWith("/plan")));
      await screenshot("approval");

      await fill("comment", hostile);
      await browser.follow("button[value=apply]");
      await untilShown(".log", `(local-exec): ${hostile}`);
      expect(await shown("h1")).toContain("Applying");
      await screenshot("applying");
      world.write("open");
      await untilShown("h1", "Applied");
      await untilShown(".log", "Apply complete!");
      expect(await shown("tr")).toContain(`Approveddana${hostile}`);
      expect(await browser.evaluate("document.images.length")).toBe(0);

      await browser.follow("summary a[href$=plan]");
      expect(await shown("#entries")).toContain("terraform_data.gateway");
      expect(await browser.evaluate("origin")).toBe("null");
      expect(browser.errors.filter((error) => !error.includes("status of 401"))).toEqual([]);
      expect(browser.requests.filter((url) => !url.startsWith(server.url) && url !== "data:,")).toEqual([]);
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
      await browser.visit(`${server.url}/app/default/storage/runs/${run}`);
      await untilShown("h1", "Needs approval");
      await browser.follow("button[value=discard]");
      expect(await shown("h1")).toContain("Discarded");

      world.remove("0");
      await browser.visit(`${server.url}/app/default/storage`);
      await browser.follow("form[action$=check-drift] button");
      await untilShown("h1", "Drift check Has changes");
      await browser.visit(`${server.url}/app/default/storage`);
      await screenshot("runs");
      await browser.visit(server.url);
      await screenshot("workspaces");
      await tick("drifted");
      await browser.follow("form[role=search] button");
      expect(await shown("tbody tr")).toMatch(/^storage production ?Discarded .*Drifted .*2$/);

      await browser.visit(`${server.url}/app/default/storage/states`);
      await browser.follow("form[action$=restore] button");
      expect(await shown("tbody tr:first-child")).toMatch(/Current Restored.*dana1Download/);
      await screenshot("states");
    });

    it("lets an administrator set variables, settings and tokens", async () => {
      const workspace = await server.workspace({ name: "database" });
      await server.api("POST", `/workspaces/${workspace.id}/vars`, resource({ key: "region", value: hostile }));
      await browser.follow("form[action='/sign-out'] button");
      await fill("token", server.token);
      await browser.follow("button.primary");
      await browser.send("Emulation.setEmulatedMedia", { features: [{ name: "prefers-color-scheme", value: "dark" }] });

      await browser.visit(`${server.url}/app/default/database/variables`);
      await fill("key", "password");
      await fill("value", "hunter2");
      await tick("sensitive");
      await browser.follow("button.primary");
      expect(await shown("tbody tr")).toBe(`passwordSensitiveStringDelete region${hostile}StringDelete`);
      await screenshot("variables");

      await browser.follow("a[href$=settings]");
      await fill("drift-minutes", "60");
      await tick("global-remote-state");
      await browser.follow("button.primary");
      await screenshot("settings");
      const { attributes } = await server.api("GET", `/workspaces/${workspace.id}`);
      expect(attributes).toMatchObject({ "drift-interval-seconds": 3600, "global-remote-state": true });

      await browser.follow("a[href$=tokens]");
      await fill("name", "pipeline");
      await fill("role", "plan");
      await fill("workspace", "database");
      await browser.follow("button.primary");
      const account = await server.api("GET", "/account/details", undefined, await shown(".secret"));
      expect(account.attributes).toMatchObject({ username: "pipeline", role: "plan" });
      await screenshot("tokens");
    });
  },
);
