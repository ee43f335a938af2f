// @module-tag long
import { beforeAll, describe, expect, it } from "vitest";
import { haveBrowser, useBrowser } from "../../support/browser.js";
import { asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeApplied } from "./store-state.js";
import { Visitor } from "./visitor.js";

const textOf = (html: string) =>
  html
    .replaceAll(/<[^>]+>/g, " ")
    .replaceAll("&quot;", '"')
    .replaceAll(/\s+/g, " ");

describe.skipIf(!havePostgres)(`the page of a run (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  let headers: Record<string, string>;
  const page = async (path: string) => (await server.send("GET", `/app/default/${path}`, { headers })).text;
  const addVariable = ({ id }, key: string, value = "new", sensitive = false) =>
    server.api("POST", `/workspaces/${id}/vars`, resource({ key, value, sensitive, category: "terraform" }));

  beforeAll(async () => {
    headers = { Cookie: await server.signIn(server.token), Origin: server.url };
  });

  describe.skipIf(!haveBrowser)("in a browser (needs Chromium)", () => {
    const newTab = useBrowser();

    it("stays with a reviewer who uses only the keyboard, and refuses an approval that misses a warning", async () => {
      const reviewer = new Visitor(await newTab({ ignoreHTTPSErrors: true }), server.url);
      const tab = reviewer.page;
      await reviewer.open("default");
      await reviewer.submit("Sign in", { Token: server.token });
      const workspace = await server.workspace();
      await server.api("POST", `/workspaces/${workspace.id}/actions/lock`);
      const run = await server.startRun(workspace, 'resource "terraform_data" "a" {}');
      const path = `default/${workspace.name}/runs/${run}`;
      await reviewer.open(path);
      const focused = () => tab.evaluate("document.activeElement.ariaLabel ?? document.activeElement.textContent");
      for (let presses = 0; presses < 20 && (await focused()) !== "Comment"; presses++) await tab.keyboard.press("Tab");
      await tab.keyboard.type("Looks");

      await server.api("POST", `/workspaces/${workspace.id}/actions/unlock`);
      await tab.frameLocator("iframe").getByText("terraform_data.a").first().waitFor();
      await tab.keyboard.type(" right");
      expect([await tab.getByLabel("Comment").inputValue(), await tab.evaluate("scrollY")]).toEqual(["Looks right", 0]);

      // The approval comes before the page has asked for news.
      await tab.route(tab.url(), (request) => request.abort());
      await addVariable(workspace, "size");
      await tab.keyboard.press("Tab");
      await tab.keyboard.press("Enter");
      await reviewer.untilShown("#problem", "Variables have changed since this run started (size).");
      expect(await server.run(run)).toMatchObject({ status: "planned" });

      await tab.unrouteAll();
      await reviewer.untilShown("#warnings", "Variables have changed");
      expect(await focused()).toBe("Approve and apply");
      await Promise.all([tab.waitForEvent("load"), tab.keyboard.press("Enter")]);
      await reviewer.untilShown("h1", "Applied");
      await reviewer.untilShown("#apply-log", "Apply complete!");
      expect(await reviewer.shown("#history")).toContain("Looks right");
      expect(await tab.getByLabel("Comment").isVisible()).toBe(false);

      await reviewer.open(`${path}/plan`);
      expect(await tab.evaluate("document.activeElement.id")).toBe("list");
    });
  });

  it("gives each row of a rollout its wave and its result, also after a crash", async () => {
    const workspace = await server.workspace();
    const fleet = (image: string) => ({
      "main.tf": `resource "terraform_data" "node" {
          count            = 3
          input            = "${image}-\${count.index}"
          triggers_replace = "${image}"
          lifecycle {
            postcondition {
              condition     = self.output != "broken-1"
              error_message = "Down."
            }
          }
        }
        resource "terraform_data" "health" {
          count            = 3
          triggers_replace = terraform_data.node[count.index].id
          provisioner "local-exec" { command = "if test ${image}-\${count.index} = fatal-0; then kill -9 $PPID; fi" }
        }`,
      "landform.hcl": 'lifecycle "terraform_data.node" {\n rollout = 1\n rollout_with = ["terraform_data.health"]\n}',
    });
    const rowsOf = (html: string) =>
      Array.from(html.matchAll(/<code>terraform_data\.(.*?)<td data-label="Time"/g), ([, row]) => textOf(row).trim());
    await storeApplied(server, workspace, sandbox(fleet("first")));

    // A client of the API sends no warnings, and is not asked for them.
    const failed = await server.startRun(workspace, fleet("broken"));
    const { attempt } = await server.settled(failed);
    await addVariable(workspace, "unused");
    await server.api("POST", `/runs/${failed}/actions/apply`, { attempt });
    expect(await server.settled(failed)).toMatchObject({ status: "errored" });
    const afterFailure = await page(`${workspace.name}/runs/${failed}`);
    expect(textOf(afterFailure)).toMatch(
      /Changes: 2 done, 1 failed, 3 skipped\. Skipped: .*node\[2\].*\. 2 of 6 done, 1 failed/,
    );
    expect(rowsOf(afterFailure)).toEqual([
      "node[1] 2 of 3 Replace Failed after it was replaced",
      "health[1] 2 of 3 Replace Half done The old one is destroyed",
      "health[0] 1 of 3 Replace Replaced",
      "node[0] 1 of 3 Replace Replaced",
      "health[2] 3 of 3 Replace Not applied",
      "node[2] 3 of 3 Replace Not applied",
    ]);

    // The damaged member goes first, and the job dies in the second wave.
    const crashed = await server.startRun(workspace, fleet("fatal"), { "auto-apply": true });
    expect(await server.settled(crashed)).toMatchObject({ status: "planned" });
    const waves = rowsOf(await page(`${workspace.name}/runs/${crashed}`)).map(
      (row) => row.split(/ Replace| Create/)[0],
    );
    expect(waves.filter((row) => row.startsWith("node")).sort()).toEqual([
      "node[0] 2 of 3 (then 1 of 2)",
      "node[1] 1 of 3",
      "node[2] 3 of 3 (then 2 of 2)",
    ]);
  });

  describe("after an interruption", () => {
    let workspace: { id: string; name: string };
    let run: string;

    beforeAll(async () => {
      workspace = await server.workspace();
      await addVariable(workspace, "tenant", "hunter2-tenant", true);
      const slow = (name: string, key: string) => `resource "time_sleep" "${name}" {
          for_each        = toset([${key}])
          create_duration = "10m"
          provisioner "local-exec" { command = "true" }
        }\n`;
      const main = `variable "tenant" {}\n${slow("plain", '"eu-1"')}${slow("secret", "upper(var.tenant)")}`;
      const first = await server.startRun(workspace, main, { "auto-apply": true });
      for (const key of ['"eu-1"', ')"']) await server.untilLogged(first, `${key}]: Creating`);
      for (const action of ["cancel", "force-cancel"]) await server.api("POST", `/runs/${first}/actions/${action}`);
      run = await server.startRun(workspace, main, { "auto-apply": true });
      await server.settled(run);
    });

    it("hides a key that comes from a secret, and no other", async () => {
      const text = textOf(await page(workspace.name));
      expect(text).toContain("time_sleep.secret[(sensitive)]");
      expect(text).not.toMatch(/hunter2/i);
      expect(text).toContain('time_sleep.plain["eu-1"]');
    });

    it("refuses the approval of a group from a page that lacks a member's warning", async ({ onTestFinished }) => {
      // No workflow follows this group.
      onTestFinished(() => void server.sql("DELETE FROM group_members; DELETE FROM run_groups"));
      server.sql(`INSERT INTO run_groups (id, organization, kind, message, created_by, auto_apply)
          VALUES ('grp-1', 'default', 'apply', '', '', false);
        INSERT INTO group_members (group_id, workspace_id, is_required, waits_for, run_id)
          VALUES ('grp-1', '${workspace.id}', true, '{}', '${run}')`);
      const seen = (await page("run-groups/grp-1")).matchAll(
        /type="hidden" (?:form="decision" )?name="([^"]+)" value="([^"]*)"/g,
      );
      const body = new URLSearchParams(Array.from(seen, ([, name, value]) => [name, value]));
      body.set("endpoint", "POST /run-groups/grp-1/actions/apply");
      await addVariable(workspace, "size");
      const { text } = await server.send("POST", "/forms", { headers, body: body.toString() });
      const refusal = textOf(text);
      expect(text).toContain('<a href="/app/default/run-groups/grp-1">Back</a>');
      expect(refusal).not.toContain("What you entered");
      expect(refusal).toContain("has a new warning. Variables have changed since this run started (size).");
      expect(textOf(await page("run-groups/grp-1"))).toContain(`${workspace.name}: Variables have changed`);
    });

    it("calls a held run discarded, although its client must see it as canceled", async () => {
      await server.api("POST", `/runs/${run}/actions/discard`);
      expect(await server.run(run)).toMatchObject({ status: "canceled" });
      const text = textOf(await page(`${workspace.name}/runs/${run}`));
      expect(text.match(/Discarded|Canceled/g)).toEqual(["Discarded", "Discarded"]);
      expect(text).not.toMatch(/hunter2/i);
    });

    it.each([
      ["apply by", true],
      ["Saved plan", false],
    ])("is found by the title %j: %s", async (title, isFound) => {
      expect((await page(`@runs?search=${title}&workspace=${workspace.name}`)).includes(run)).toBe(isFound);
    });
  });
});
