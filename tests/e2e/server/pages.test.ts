// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { beforeAll, describe, expect, it } from "vitest";
import { codeBlocks } from "../../manual/repository.js";
import { haveBrowser, useBrowser } from "../../support/browser.js";
import { archiveOf, asOwnUser, resource, until, useRunServer } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { seedState } from "./seed-state.js";
import { Visitor } from "./visitor.js";

const hostile = '</pre><img src=x onerror="document.title=1">';

// The tests are the days of one week, in order. The API only stands in for a command line, and checks results.
describe.skipIf(!havePostgres || !haveBrowser)("the server's pages (needs PostgreSQL and Chromium)", () => {
  const server = useRunServer(asOwnUser);
  const newTab = useBrowser();
  let admin: Visitor;
  let approver: Visitor;
  /** Runs write here. */
  let world: string;

  const create = (path: string, attributes, links = {}) => server.api("POST", path, resource(attributes, links));
  const workspace = (name: string) => server.api("GET", `/organizations/default/workspaces/${name}`);
  const network = () => `
    variable "size" {}
    variable "password" {}
    resource "random_password" "key" {
      length  = 20
      special = false
      keepers = { size = var.size }
    }
    resource "terraform_data" "gateway" {
      input = { note = ${JSON.stringify(hostile)}, size = var.size, password = var.password, key = random_password.key.result }
      provisioner "local-exec" { command = "until test -e ${world}/open; do sleep 0.1; done" }
    }
    resource "local_file" "routes" {
      filename = "${world}/routes"
      content  = "size \${tonumber(var.size)}"
    }
    check "capacity" {
      assert {
        condition     = var.size != "1"
        error_message = "Too small."
      }
    }
    output "endpoint" { value = "db.internal" }
    output "key" {
      value     = random_password.key.result
      sensitive = true
    }`;

  async function approve(name: string, button = "Approve and apply") {
    const runs = `/workspaces/${(await workspace(name)).id}/runs`;
    await until(async () => (await server.api("GET", runs))[0].attributes.status === "planned");
    await approver.open("default?status=approval");
    expect(await approver.shown("tbody")).toContain(name);
    await approver.follow("tbody a:has-text('Needs approval')");
    await approver.submit(button, { Comment: hostile });
  }

  async function signInAgain() {
    await admin.page.context().clearCookies();
    await admin.open("default");
    await admin.submit("Sign in", { Token: server.token });
  }

  beforeAll(async () => {
    admin = new Visitor(await newTab({ ignoreHTTPSErrors: true }), server.url);
    approver = new Visitor(await newTab({ ignoreHTTPSErrors: true, colorScheme: "dark" }), server.url);
    world = mkdtempSync(`${tmpdir()}/landform-world-`);
    return () => rmSync(world, { recursive: true });
  });

  it("lets an administrator set up a workspace and an approver", async () => {
    await admin.open("default");
    await admin.submit("Sign in", { Token: "wrong" });
    expect(await admin.shown("[role=alert]")).toContain("unknown");
    await admin.submit("Sign in", { Token: server.token });

    await admin.press("New workspace");
    expect(await admin.refusal("Create", { Name: "no spaces", Description: "Routes" })).toContain("Use up to 90");
    await admin.submit("Create", { Name: "net" });
    expect(await admin.shown(".heading p")).toMatch(/^Routes/);

    await admin.follow("a:text-is('Settings')");
    await admin.submit("General", { Name: "network", "Drift checks": "Daily" });
    await admin.submit("Tags", { "One a line": "env=prod\ncore" });
    expect(await admin.shown("h1, .tag")).toBe("network core env=prod");

    await admin.follow("a:text-is('Variables')");
    for (const fields of [
      { Name: "size", Value: "1" },
      { Name: "password", Value: "<hunter2> é", Sensitive: true },
    ]) {
      await admin.press("New variable");
      await admin.submit("Add", fields);
    }

    await admin.follow("a:text-is('Tokens')");
    await admin.press("New token");
    await approver.open("default");
    await approver.submit("Sign in", { Token: await admin.newToken("Create", { Holder: "dana", Role: "apply" }) });
    expect(await approver.shown("button")).not.toContain("New workspace");
  });

  it("leads the approver from the list to a run, and through its approval to its live log", async () => {
    await server.startRun(await workspace("network"), network(), { message: hostile });
    await approve("network");
    await approver.untilShown(".log", "local-exec");
    expect(await approver.shown("h1")).toBe(`${hostile} Applying`);
    // Progress is reported apart from the log, and may lag behind it.
    await expect
      .poll(() => approver.shown("#progress :is(.progress, tbody tr)"))
      .toMatch(/^2 of 3 done terraform_data.gatewayCreateCreating.*routesCreateCreated/);
    writeFileSync(`${world}/open`, "");
    await approver.untilShown("h1", "Applied");
    await approver.untilShown(".log", "Apply complete!");
    await approver.untilShown(".progress", "3 of 3 done");
    expect(await approver.shown("tr")).toContain(`Approveddana${hostile}`);
    await approver.follow("summary a[href$=plan]");
    expect(await approver.shown("#entries")).toContain("terraform_data.gateway");
    expect(await approver.page.evaluate("origin")).toBe("null");

    await admin.open("default");
    expect(await admin.shown(".tiles")).toContain("1 Failed checks");
    await admin.open("default/network/outputs");
    expect(await admin.shown(".notice")).toContain("check.capacity");
    expect(await admin.shown("tbody")).toBe("endpointdb.internalkeySensitive");
  });

  it("edits variables, retries a failed run, and shows the changes of the state without its secrets", async () => {
    const edit = async (name: string, fields: Record<string, string>) => {
      await admin.open("default/network/variables");
      await admin.page.locator(`tr:has(code:text-is("${name}")) button:text-is("Edit")`).click();
      await admin.submit("Save", fields);
    };
    const secrets = ["hunter2", (await server.state(await workspace("network"))).outputs.key.value];
    await edit("password", { Value: "hunter2-second" });
    await edit("password", { Description: "Rotated monthly" });
    expect(await approver.open("default/network/resources")).not.toContain("hunter2");
    await edit("size", { Value: "large" });
    await admin.press("New run");
    await admin.submit("Start", { Message: "Grow" });
    await admin.untilShown("h1", "Grow Failed");
    await edit("size", { Value: "2" });
    await admin.open("default?status=failed&tag=env=prod,core");
    await admin.follow("tbody a:has-text('Failed')");
    await admin.submit("Retry");
    await approve("network");
    await approver.untilShown("h1", "Grow Applied");

    const state = await server.state(await workspace("network"));
    expect(JSON.stringify(state)).toContain("hunter2-second");
    secrets.push(state.outputs.key.value);
    await approver.open("default/network/states");
    await approver.follow("a:text-is('Changes')");
    const first = server.sql(
      "SELECT v.id FROM state_versions v JOIN runs r ON r.id = run_id WHERE message <> 'Grow' ORDER BY serial DESC LIMIT 1",
    );
    await Promise.all([approver.page.waitForEvent("load"), approver.page.locator("[name=from]").selectOption(first)]);
    expect(await approver.shown("dl")).toMatch(/input\.passwordSensitive.*input\.size12/);
    const pages = [await approver.page.content()];
    for (const tab of ["outputs", "resources"]) pages.push(await approver.open(`default/network/${tab}`));
    expect(await approver.shown("main")).toContain(hostile);
    expect(await approver.shown("main")).not.toContain("Failed checks");
    expect(secrets.filter((secret) => pages.join().includes(secret))).toEqual([]);
  });

  it("finds and fixes drift, and locks the workspace", async () => {
    rmSync(`${world}/routes`);
    await approver.submit("Check for drift");
    await approver.untilShown("h1", "Drift check Has changes");
    await approver.open("default?status=drifted");
    await approver.follow("a.name");
    expect(await approver.shown(".notice")).toContain("local_file.routes");
    await approver.submit("Fix drift");
    await approve("network");
    await approver.untilShown("h1", "Fix drift Applied");

    await approver.open("default/network");
    await approver.press("Lock");
    await approver.submit("Lock network", { Reason: "Freeze" });
    await admin.open("default/network");
    expect(await admin.shown(".notice > span")).toBe("Locked by dana: Freeze");
    await admin.submit("Force unlock");
    await admin.open("default");
    expect(await admin.shown(".tiles b")).toBe("0 0 0 0 0");
  });

  it("shows who reads a workspace, to those who may see the reader", async () => {
    const app = await server.workspace({ name: "app" });
    await admin.open("default/network/access");
    await admin.submit("Share the state", { Workspace: "app" });
    const config = `{ hostname = "${new URL(server.url).host}", organization = "default", workspaces = { name = "network" } }`;
    const read = `data "terraform_remote_state" "network" {\nbackend = "remote"\nconfig = ${config}\n}`;
    await server.apply(app, `${read}\noutput "all" { value = data.terraform_remote_state.network.outputs }`);
    await admin.open("default/app/dependencies");
    expect(await admin.shown("tbody")).toMatch(/^networkIts state is read here/);
    const { outputs } = await server.state(await workspace("network"));
    expect(await admin.open("default/app/resources")).not.toContain(outputs.key.value);
    // The apply has hidden this output as a whole, because a part of it is secret.
    expect(await admin.open("default/app/outputs")).not.toContain(outputs.key.value);
    expect(await admin.shown("tbody")).toMatch(/^all\s*Sensitive/);
    await admin.open("default/network/dependencies");
    expect(await admin.shown("tbody")).toMatch(/^appReads this state/);

    await admin.open("default/network/access");
    const token = await admin.newToken("New token for this workspace", { Holder: "guest" });
    const headers = { Cookie: await server.signIn(token) };
    const { text } = await server.send("GET", "/app/default/network/dependencies", { headers });
    expect(text).toContain("None that you may see.");
    expect(text).not.toContain('action="/forms"');
  });

  it("offers the applied configuration after a failed upload, and points to the variables", async () => {
    const zones = await server.workspace({ name: "zones", dialect: "tofu" });
    const main =
      'variable "size" {}\nvariable "zones" { type = list(string) }\noutput "all" { value = [var.size, var.zones] }';
    const failure = async (files: string) => {
      const run = await server.startRun(zones, files);
      await server.settled(run);
      return server.log(run, "plan");
    };
    const variables = `/workspaces/${zones.id}/vars`;
    const { id } = await server.api(
      "POST",
      variables,
      resource({ key: "zones", value: '["a"]', category: "terraform" }),
    );
    expect(await failure('variable "zones" { type = list(string) }')).toMatch(
      /zones on .* Variables tab.*"An expression"/,
    );
    await server.api("PATCH", `${variables}/${id}`, resource({ hcl: true }));
    await server.apply(zones, main, { variables: [{ key: "size", value: "3" }] });
    expect(await failure('variable "other" {}')).toContain("set missing variables on the workspace's Variables tab");

    await server.api("PATCH", `${variables}/${id}`, resource({ value: '["b"]' }));
    await admin.open("default/zones");
    await admin.press("New run");
    expect(await admin.shown("[role=radiogroup]")).toMatch(/approved last.* by .*Applied.*newest upload.*Failed/);
    await admin.submit("Start");
    await admin.untilShown("h1", "Needs approval");
    expect(await admin.shown("main")).not.toContain("Variables have changed");
    await server.api("PATCH", `${variables}/${id}`, resource({ value: '["c"]' }));
    await admin.page.reload();
    expect(await admin.shown(".notice")).toContain("Variables have changed since this run started (zones)");
    await admin.submit("Approve and apply");
    await admin.untilShown("h1", "Applied");
    expect((await server.state(zones)).outputs.all.value).toEqual([3, ["b"]]);
    await server.api("DELETE", `/workspaces/${zones.id}`);
  });

  it("shows a module that is uploaded as the manual says", async () => {
    const api = codeBlocks("docs/reference/server-api.md", "sh")
      .join("")
      .match(/^api\(\).*/m)?.[0];
    const upload = codeBlocks("docs/guides/server-modules.md", "sh").find((block) => block.startsWith("modules="));
    const files = `mkdir -p modules/network; echo 'variable "cidr" {}' > modules/network/main.tf`;
    const env = { PATH: process.env.PATH, ...server.env, TOKEN: server.token };
    execFileSync("sh", ["-ec", [files, api, upload].join("\n")], { cwd: world, env, stdio: "pipe" });
    expect(await approver.open("default/@modules")).toContain("1.2.0");
  });

  it("replaces and targets in a new run, and lists it for those who may read it", async () => {
    await admin.open("default/network");
    await admin.press("New run");
    const addresses = { Replace: "local_file.routes\nterraform_data.gateway", Target: "local_file.routes" };
    await admin.submit("Start", { Message: "Renew", ...addresses });
    await admin.untilShown("h1", "Needs approval");
    expect(await admin.shown(".heading p")).toContain(
      "-target=local_file.routes -replace=local_file.routes -replace=terraform_data.gateway",
    );
    await approver.open("default/@runs?status=approval");
    expect(await approver.shown("tbody")).toMatch(/^Renew networkNeeds approval1 to add 1 to destroy admin[^A-Z]*$/);
    await approver.follow("a.name");
    await approver.submit("Approve and apply");
    await approver.untilShown("h1", "Applied");
    expect(await approver.shown("#progress tbody")).toMatch(/^local_file.routesReplaceReplaced(\d+s)?$/);

    const listed = async (query: string, token = server.token) => {
      const headers = { Cookie: await server.signIn(token) };
      const { text } = await server.send("GET", `/app/default/@runs?${query}`, { headers });
      return Array.from(
        text.matchAll(/class="name" href="\/app\/default\/(\w+)[^>]*>(\w*)/g),
        ([, name, title]) => `${name} ${title}`,
      );
    };
    expect(await listed("page[size]=3")).toEqual(["network Renew", "app Apply", "network Fix"]);
    expect(await listed("search=grow&status=failed&workspace=net")).toEqual(["network Grow"]);
    expect(await listed("kind=drift")).toEqual(["network Drift"]);
    const app = (await workspace("app")).id;
    const team = (await server.api("POST", "/organizations/default/teams", resource({ name: "apps" }))).id;
    await server.api("POST", "/team-workspaces", resource({ access: "read" }, { team, workspace: app }));
    const ofTeam = (await server.api("POST", `/teams/${team}/authentication-token`)).attributes.token;
    for (const token of [ofTeam, await server.createToken("read", `/workspaces/${app}`)]) {
      expect(await listed("page[size]=1", token)).toEqual(["app Apply"]);
      expect(await listed("search=Renew", token)).toEqual([]);
    }
    await approver.open("default/@runs?page[size]=2");
    await approver.follow("a:text-is('Older')");
    expect(await approver.shown("a.name")).toBe("Fix drift Grow");
  });

  it("shows a group without what belongs to workspaces that the visitor may not read", async () => {
    const [above, below] = [(await workspace("network")).id, (await workspace("app")).id];
    const failed = server.sql("SELECT id FROM runs WHERE message = 'Grow' AND status = 'errored'");
    server.sql(`
      INSERT INTO run_groups (id, organization, kind, message, created_by, auto_apply, ended_at)
        VALUES ('grp-1', 'default', 'apply', 'Grow', 'erin', false, now());
      INSERT INTO group_members (group_id, workspace_id, is_required, waits_for, run_id, outcome, reason) VALUES
        ('grp-1', '${above}', true, '{}', '${failed}', NULL, NULL),
        ('grp-1', '${below}', false, '{${above}}', NULL, 'held', 'Held back, because network was not applied.')`);
    await approver.open("default/@runs?status=failed");
    await approver.follow("a.tag");
    expect(await approver.shown("h1")).toBe("Grow Incomplete");
    expect(await approver.shown(".box")).toBe("network Failed app Held back");
    expect(await approver.shown(".members")).toContain("because network was not applied");

    const token = await server.createToken("read", `/workspaces/${below}`);
    const headers = { Cookie: await server.signIn(token) };
    const page = await server.send("GET", "/app/default/run-groups/grp-1", { headers });
    const answer = await server.send("GET", "/api/v2/run-groups/grp-1", { token });
    expect(page.text).toContain("1 more workspace that you may not read");
    expect(answer.text).toContain('"hidden-count":1');
    for (const { text } of [page, answer])
      expect(["network", "Grow", "erin", above, failed].filter((each) => text.includes(each))).toEqual([]);
  });

  it("labels a group that a person has discarded, and its previews", async () => {
    server.sql("UPDATE runs SET status = 'discarded' WHERE message = 'Grow' AND status = 'errored'");
    await approver.open("default/run-groups/grp-1");
    expect(await approver.shown("h1")).toBe("Grow Discarded");

    const renew = server.sql("SELECT id FROM runs WHERE message = 'Renew'");
    server.sql(`UPDATE group_members SET preview_id = '${renew}' WHERE group_id = 'grp-1' AND outcome = 'held'`);
    await approver.open("default/@runs?search=Renew");
    expect(await approver.shown("a.tag")).toBe("Preview for a group");
  });

  it("uploads, edits and removes a policy", async () => {
    const source =
      'import { definePolicy } from "landform/policy";\nexport default definePolicy({ name: "any", check() {} });';
    const stored = async () =>
      (await server.api("GET", "/organizations/default/policies")).map(({ id, attributes }) => [id, attributes.source]);
    await admin.open("default/@policies");
    await admin.press("Upload a policy");
    const file = { name: "any.ts", mimeType: "text/plain", buffer: Buffer.from("export default {") };
    await admin.page.locator("[type=file]").setInputFiles(file);
    await until(() => admin.page.locator("[name='path:name']").inputValue());
    expect(await admin.refusal("Upload", {})).toContain("not valid TypeScript");
    await admin.submit("Upload", { "HCL or TypeScript": source });
    expect(await stored()).toEqual([["any", source]]);
    await approver.open("default/@policies");
    expect(await approver.shown("details")).toMatch(/^any Changed by .*definePolicy/);
    expect(await approver.shown("main button")).toBe("");

    await admin.page.locator("summary").click();
    await admin.press("Edit");
    await admin.submit("Save", { "HCL or TypeScript": `${source}\n// ${hostile}` });
    expect(await stored()).toEqual([["any", `${source}\n// ${hostile}`]]);
    await admin.page.locator("summary").click();
    await admin.submit("Remove");
    expect(await stored()).toEqual([]);
  });

  it("keeps the lists of runs current, and the notice above them", async () => {
    const own = await server.workspace();
    await seedState(server, own, { triggers: { a: "" } });
    const { attributes: upload } = await server.newConfiguration(own);
    await server.send("PUT", upload["upload-url"], { body: await archiveOf({ "main.tf": "" }) });
    for (const path of [`default/${own.name}`, `default/@runs?workspace=${own.name}`]) {
      await admin.open(path);
      const attributes = { "is-destroy": true, "auto-apply": false };
      const { id } = await server.api("POST", "/runs", resource(attributes, { workspace: own.id }));
      await admin.untilShown("tbody", "Needs approval");
      await server.api("POST", `/runs/${id}/actions/discard`);
      await admin.untilShown("tbody tr:first-child", "Discarded");
      expect(await admin.shown("#notices")).toBe("");
    }
    await server.api("DELETE", `/workspaces/${own.id}`);
  });

  it("labels the cells of a workspace on a phone, and puts several on a line", async () => {
    const { page } = admin;
    const size = page.viewportSize();
    await page.setViewportSize({ width: 390, height: 800 });
    await admin.open("default");
    const cells = await page
      .locator("tbody td:not(:empty)")
      .evaluateAll((all) =>
        all.map((cell) => ({ label: getComputedStyle(cell, "::before").content, left: cell.offsetLeft })),
      );
    await page.setViewportSize(size);
    expect(cells.map(({ label }) => label)).toEqual(expect.arrayContaining(['"Workspace"', '"Project"', '"Objects"']));
    expect(new Set(cells.map(({ left }) => left)).size).toBeGreaterThan(1);
  });

  it("offers the lock once a workspace is free, and keeps the reason that is being typed", async () => {
    const own = await server.workspace();
    const act = (action: string) => server.api("POST", `/workspaces/${own.id}/actions/${action}`, {});
    await act("lock");
    await admin.open(`default/${own.name}`);
    await act("unlock");
    await admin.press("Lock");
    const reason = admin.page.locator(":popover-open input:focus");
    await reason.fill("Freeze");
    await act("lock");
    await admin.untilShown("#notices", "Locked by");
    expect(await reason.inputValue()).toBe("Freeze");
    await act("unlock");
    await server.api("DELETE", `/workspaces/${own.id}`);
  });

  it("says in words who did what, and filters that", async () => {
    const sentences = async (query: string) => {
      await admin.open(`default/@audit?${query}`);
      return admin.tab.texts("td div:first-child");
    };
    expect(await sentences("topic=policies")).toEqual([
      "admin removed the policy any",
      "admin uploaded the policy any",
      "admin uploaded the policy any",
      "admin tried to upload the policy any",
    ]);
    expect(await sentences("topic=policies&outcome=not-done")).toEqual(["admin tried to upload the policy any"]);
    expect(await sentences("actor=dana&topic=states")).toEqual(["dana locked the workspace network"]);
    expect(await sentences("actor=dana&topic=runs")).toContain(
      `dana approved the run ${hostile} in the workspace network`,
    );
    expect(await sentences("search=apps")).toEqual([
      "admin issued a token for the team apps",
      "admin gave the team apps read access to the workspace app",
      "admin created the team apps",
    ]);
    expect(await sentences("search=network")).toContain(
      "admin created the workspace net in the project Default Project",
    );
    expect(await sentences("to=2020-01-01")).toEqual([]);
    expect(await sentences("from=2999-01-01")).toEqual([]);
    await sentences("topic=policies&from=2020-01-01&to=2999-01-01&page[size]=3");
    await admin.follow("a:text-is('Older')");
    expect(await admin.shown("td div:first-child")).toBe("admin tried to upload the policy any");
  });

  it("destroys and deletes a workspace, with the audit entries of the API", async () => {
    const { id } = await workspace("network");
    await admin.open("default/network/settings");
    await admin.press("Delete workspace");
    expect(await admin.refusal("Delete network", { Type: "network" })).toContain("still manages objects");
    await admin.page.keyboard.press("Escape");
    await admin.press("Destroy objects");
    await admin.submit("Plan to destroy", { Reason: "Unused" });
    await approve("network", "Approve and destroy");
    await approver.untilShown("h1", "Destroy: Unused Applied");
    await approver.open("default/network/states");
    await approver.submit("Restore");
    await approver.submit("Restore");
    expect(await approver.shown("tbody tr:first-child")).toMatch(/Current Restored.*dana/);

    await admin.open("default/network/settings");
    await admin.submit("General", { Description: "Retired" });
    await server.api("PATCH", `/workspaces/${id}`, resource({ description: "Retired" }));
    const entries = server.sql("SELECT actor, request, subject, members, status FROM audit_events ORDER BY id DESC");
    const [ofApi, ofPage] = entries.split("\n");
    expect(ofPage).toBe(ofApi);
    expect(entries).not.toContain("/app/");

    await admin.press("Delete workspace");
    await admin.submit("Delete network", { Forget: true, Type: "network" });
    expect(await admin.shown("a.name")).toBe("app");
    for (const { errors, requests } of [admin.tab, approver.tab]) {
      expect(errors.filter((error) => !/status of (401|422)/.test(error))).toEqual([]);
      expect(requests.filter((url) => !url.startsWith(server.url) && url !== "data:,")).toEqual([]);
      expect(requests.filter((url) => url.endsWith("/x"))).toEqual([]);
    }
  });

  describe("a run's inputs", () => {
    const names = ["size", "region", "zone", "owner", "tier", "flag", "plain"];
    const main = `${names.map((name) => `variable "${name}" { default = "" }`).join("\n")}
      resource "terraform_data" "app" { input = var.size }`;
    const files = { "main.tf": main, "terraform.tfvars": 'zone = "a"\nsize = "0"', "old.txt": "" };
    const given = { variables: [{ key: "size", value: '"2"' }] };
    const warning = "This run ignores the workspace's newer value of size.";
    let shop: { id: string };
    let size: { id: string };
    let approved: string;
    let waiting: string;

    const open = (id: string) => admin.open(`default/shop/runs/${id}`);

    /** What *New run* starts. */
    async function newRun(): Promise<string> {
      const { id } = await create("/runs", { "prefer-applied": true }, { workspace: shop.id });
      await server.settled(id);
      return id;
    }

    beforeAll(async () => {
      await signInAgain();
      shop = await server.workspace({ name: "shop" });
      size = await create(`/workspaces/${shop.id}/vars`, { key: "size", value: "1", category: "terraform" });
      await create(`/workspaces/${shop.id}/vars`, {
        key: "region",
        value: "hunter2",
        category: "terraform",
        sensitive: true,
      });
      await server.setEnvironment(shop, { TF_VAR_owner: "ops", TF_CLI_ARGS_plan: "-var=flag=on" });
      const set = await create("/organizations/default/varsets", { name: "company", priority: true });
      await create(`/varsets/${set.id}/relationships/vars`, { key: "tier", value: "gold", category: "terraform" });
      await server.api("POST", `/varsets/${set.id}/relationships/workspaces`, {
        data: [{ type: "workspaces", id: shop.id }],
      });
      approved = await server.apply(shop, files, given);
    });

    it("shows the source that has won for each variable", async () => {
      expect(await open(approved)).not.toContain("hunter2");
      expect((await admin.tab.texts("#inputs td")).map((text) => text.trim())).toEqual(
        [
          ["flag", "A -var in TF_CLI_ARGS"],
          ["owner", "The workspace, as TF_VAR_owner"],
          ["plain", "Its default"],
          ["region", "The workspace"],
          ["size", "The run's -var, -var-file or TF_VAR_ Overrides the workspace"],
          ["tier", "The variable set company, which has priority"],
          ["zone", "The file terraform.tfvars"],
          ["TF_CLI_ARGS_plan Environment", "The workspace"],
          ["TF_VAR_owner Environment", "The workspace"],
        ].flat(),
      );
    });

    it("warns as long as a stored value hides a newer variable", async () => {
      const warns = async (id: string) => (await server.log(id, "plan")).includes(warning);
      await server.api("PATCH", `/workspaces/${shop.id}/vars/${size.id}`, resource({ description: "Nodes" }));
      expect(await warns(await newRun())).toBe(false);
      await server.api("PATCH", `/workspaces/${shop.id}/vars/${size.id}`, resource({ value: "5" }));
      expect(await warns(await newRun())).toBe(true);
      const second = await newRun();
      await open(second);
      expect(await admin.shown(".notice")).toContain(warning);
      expect(await admin.shown(".notice a")).toBe("run by admin");
      expect(await admin.page.locator(".notice a").getAttribute("href")).toContain(approved);

      // Earlier releases have recorded nothing.
      server.sql("DELETE FROM run_artifacts WHERE name IN ('inputs', 'sources')");
      await open(second);
      expect(await admin.shown("#inputs")).toBe("InputsThe run's -var, -var-file or TF_VAR_ sets size.");
      expect(await warns(await newRun())).toBe(true);

      approved = await server.startRun(shop, files, given);
      await server.settled(approved);
      expect(await warns(approved)).toBe(false);
    });

    it("lists the changed files, and links the runs and states that it names", async () => {
      const { id: state } = await server.api("GET", `/workspaces/${shop.id}/current-state-version`);
      const { "old.txt": _, ...kept } = files;
      const changed = { ...kept, "main.tf": `${main}\noutput "a" { value = 1 }`, "<img src=x>": "" };
      const message = `${approved} ${state} run-0000000000000000 ${hostile}`;
      waiting = await server.startRun(shop, changed, { ...given, message });
      await server.settled(waiting);
      await open(waiting);
      await admin.untilShown("#files", "3 files differ");
      expect(await admin.shown("#files .entry")).toBe("main.tf Changed +1 <img src=x> Added old.txt Removed");
      expect(await admin.shown("h1")).toBe(`${message} Needs approval`);
      expect(await admin.tab.texts("h1 a")).toEqual([approved, state]);
      await admin.follow(`h1 a:text-is('${state}')`);
      expect(await admin.shown("form")).toContain("Changes in serial");
    });

    it("shows a reader no file, and a team without access to variables no name", async () => {
      const pageFor = async (token: string) => {
        const headers = { Cookie: await server.signIn(token) };
        return (await server.send("GET", `/app/default/shop/runs/${waiting}`, { headers })).text;
      };
      const ofReader = await pageFor(await server.createToken("read"));
      expect(ofReader).toContain("A variable file");
      expect(ofReader).not.toMatch(/terraform\.tfvars|id="files"/);

      const team = await create("/organizations/default/teams", { name: "watchers" });
      await create("/team-workspaces", { access: "custom", runs: "read" }, { team: team.id, workspace: shop.id });
      const ofTeam = await pageFor((await create(`/teams/${team.id}/authentication-token`, {})).attributes.token);
      expect(ofTeam).toContain(`/runs/${approved}"`);
      expect(ofTeam).not.toMatch(/id="inputs"|\/states\//);
    });
  });

  describe("least access", () => {
    const newTeam = (name: string) => create("/organizations/default/teams", { name });
    const tokenOf = async ({ id }) => (await create(`/teams/${id}/authentication-token`, {})).attributes.token;
    const statusOf = async (token: string, method: string, route: string, body?) =>
      (await server.send(method, `/api/v2${route}`, { token, body })).status;
    const ownTokenStatus = async (team) =>
      statusOf(await tokenOf(team), "DELETE", `/teams/${team.id}/authentication-token`);

    let applied: { id: string; name: string };
    let run: string;

    beforeAll(async () => {
      await signInAgain();
      applied = await server.workspace();
      run = await server.apply(applied, 'resource "terraform_data" "a" {}');
    });

    it.each([
      { name: "plain", fields: {}, before: 403, after: 204 },
      { name: "ticked", fields: { "Its members": true }, before: 204, after: 403 },
    ])("lets a $name team manage tokens only while that is ticked", async ({ name, fields, before, after }) => {
      await admin.open("default/@teams");
      await admin.press("New team");
      await admin.submit("New team", { Name: name, ...fields });
      const [team] = await server.api("GET", `/organizations/default/teams?filter[names]=${name}`);
      await admin.follow(`a:text-is('${name}')`);
      await admin.submit("Members and rights");
      expect(await ownTokenStatus(team)).toBe(before);
      await admin.submit("Members and rights", { "Its members": after === 204 });
      expect(await ownTokenStatus(team)).toBe(after);
    });

    it("keeps HCP Terraform's default in the API, with which a team's token creates no other", async () => {
      const team = await newTeam("coded");
      const token = await tokenOf(team);
      const copy = (await server.api("POST", "/account/tokens", resource(), token)).attributes.token;
      for (const each of [token, copy])
        for (const route of ["authentication-token", "authentication-tokens"])
          await expect(
            server.api("POST", `/teams/${team.id}/${route}`, resource({ description: "heir" }), each),
          ).rejects.toThrow(/403.*stay valid when yours ends/);
      expect(await ownTokenStatus(team)).toBe(204);
    });

    it.each(["workspace", "project"])("lets a team read the runs of a %s, but no state", async (place) => {
      const [project] = await server.api("GET", "/organizations/default/projects");
      const name = `${place}-auditors`;
      const token = await tokenOf(await newTeam(name));
      const routes = [`/runs/${run}`, `/workspaces/${applied.id}/current-state-version`];
      const reads = () => Promise.all(routes.map(async (route) => (await statusOf(token, "GET", route)) === 200));

      await admin.open(place === "project" ? `default/@projects/${project.id}` : `default/${applied.name}/access`);
      await admin.press("Give custom access");
      await admin.submit("Give custom access", { Team: name });
      expect(await reads()).toEqual([true, false]);

      await admin.press("Customize");
      await admin.submit(`Custom access of ${name}`, { States: "read", "Lock and unlock": true });
      expect(await admin.shown("td > div > .help")).toMatch(/^Runs: read · States: read · Lock and unlock/);
      expect(await reads()).toEqual([true, true]);
    });

    it("takes the right to delete a workspace from a team whose admin access becomes custom", async () => {
      const [own, team] = [await server.workspace(), await newTeam("former")];
      await create("/team-workspaces", { access: "admin" }, { team: team.id, workspace: own.id });
      await admin.open(`default/${own.name}/access`);
      await admin.press("Customize");
      await admin.submit("Custom access of former", { States: "none" });
      expect(await admin.shown("tr:has-text('former') td > div > .help")).toBe(
        "Runs: apply · Variables: write · Lock and unlock",
      );
      expect(await statusOf(await tokenOf(team), "DELETE", `/workspaces/${own.id}`)).toBe(403);
    });
  });
});
