// @module-tag long
import { describe, expect, it, onTestFinished } from "vitest";
import { asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeState } from "./store-state.js";

describe.skipIf(!havePostgres)(`operating a server: restores, pools and the access log (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser, "-access-log", "-trusted-proxies=127.0.0.1");
  const code = (name) => `resource "terraform_data" "${name}" {}`;
  const operate = (flag) => sandbox().run(["server", flag], { env: server.readEnvironment("server.env") });
  const browser = async () => ({ Cookie: await server.signIn(server.token), Origin: server.url });
  const page = async (path) => (await server.send("GET", `/app/default/${path}`, { headers: await browser() })).text;
  const list = async () => (await server.send("GET", "/app/default", { headers: await browser() })).text;
  const submit = async (fields) =>
    server.send("POST", "/forms", { body: new URLSearchParams(fields).toString(), headers: await browser() });
  const untilApplied = (id) => until(async () => (await server.run(id)).status === "applied");

  it("holds the first apply of each workspace after a restore, however it starts", async () => {
    const [pipeline, saving] = [await server.workspace(), await server.workspace()];
    expect(await operate("-declare-restore")).toMatchObject({ code: 0 });
    expect(await list()).toMatch(/may have lost writes.*>Held</s);

    const unchanged = await server.startRun(pipeline, "", { "auto-apply": true });
    expect(await server.settled(unchanged)).toMatchObject({ status: "planned_and_finished" });
    const held = await server.startRun(pipeline, code("b"), { "auto-apply": true });
    expect(await server.settled(held)).toMatchObject({ status: "planned" });
    expect(await server.log(held, "apply")).toContain("restored from a backup");
    await server.api("POST", `/runs/${held}/actions/apply`);
    await untilApplied(held);
    await server.apply(pipeline, code("c"));

    const forgotten = await server.workspace();
    const saved = await server.startRun(saving, code("a"), { "save-plan": true });
    const manual = await server.startRun(forgotten, code("a"));
    for (const id of [saved, manual]) {
      await server.settled(id);
      await expect(server.api("POST", `/runs/${id}/actions/apply`)).rejects.toThrow(/409.*A person must approve/);
    }
    expect(await page(`${saving.name}/runs/${saved}`)).toContain("restored from a backup");
    await submit({ endpoint: `POST /runs/${saved}/actions/apply`, "number:/attempt": "1" });
    await untilApplied(saved);

    expect((await operate("-end-restore")).stdout).toContain("by themselves again: 1.");
    await server.api("POST", `/runs/${manual}/actions/apply`);
    await untilApplied(manual);
    expect(await page((await server.workspace()).name)).not.toContain("restore");
    expect(await list()).not.toMatch(/may have lost writes|>Held</);
  });

  it("ends an organization's hold on a page, and continues the runs that waited only for it", async () => {
    await server.api("POST", "/organizations", resource({ name: "other" }));
    const start = async (attributes, token) => {
      const workspace = await server.workspace();
      const id = await server.startRun(workspace, code("a"), attributes, token);
      await server.settled(id);
      return { id, workspace: `/workspaces/${workspace.id}` };
    };
    const [manual, doubted, approved] = [await start(), await start(), await start({ "save-plan": true })];
    server.sql(`UPDATE runs SET hold_reason = 'Another reason.' WHERE id = '${doubted.id}'`);
    await server.api("POST", `${approved.workspace}/actions/lock`, {});
    await server.api("POST", `/runs/${approved.id}/actions/apply`);
    await operate("-declare-restore");
    await server.api("POST", `${approved.workspace}/actions/unlock`);
    expect(await server.settled(approved.id)).toMatchObject({ status: "planned" });
    const automatic = await start({ "auto-apply": true });
    const expired = await start({ "auto-apply": true }, await server.createToken("apply", undefined, "leaver"));
    server.sql("UPDATE tokens SET expires_at = now() WHERE name = 'leaver'");

    const [endpoint] = /POST [^"]*end-restore/.exec(await list());
    expect(await submit({ endpoint })).toMatchObject({ status: 303 });
    for (const { id } of [approved, automatic]) await untilApplied(id);
    expect(await Promise.all([manual, doubted, expired].map(({ id }) => server.run(id)))).toMatchObject([
      { status: "planned", "hold-reason": null },
      { status: "planned", "hold-reason": "Another reason." },
      { status: "planned", "hold-reason": expect.stringContaining("a token that has since ended") },
    ]);
    for (const organization of ["default", "other"]) await server.workspace({}, organization);
    expect(server.sql("SELECT organization FROM workspaces WHERE is_restored")).toBe("other");
    for (const { id } of [manual, doubted, expired]) await server.api("POST", `/runs/${id}/actions/discard`);
  });

  it("moves a queued run with its workspace, and says where it ran", async () => {
    const create = (name) => server.api("POST", "/organizations/default/agent-pools", resource({ name }));
    const [empty, staffed] = [await create("empty"), await create("staffed")];
    const worker = await server.startWorker("-pool=default/staffed");
    onTestFinished(() => void worker.kill("SIGKILL"));
    const workspace = await server.workspace({ "agent-pool-id": empty.id });
    const id = await server.startRun(workspace, code("a"), { "auto-apply": true });
    await until(async () => (await page(`@pools/${empty.id}`)).includes(`/runs/${id}`));
    await server.api("PATCH", `/workspaces/${workspace.id}`, resource({ "agent-pool-id": staffed.id }));
    await untilApplied(id);

    expect(await server.events(id)).not.toContain("interrupted");
    expect(await page(`${workspace.name}/runs/${id}`)).toMatch(/Pool: staffed · Worker: \S+ · Plan: \d.* · Apply: \d/);
    expect(await page(workspace.name)).toMatch(/Release: latest · Pool: <a [^>]+>staffed/);
    expect(await page(`@pools/${staffed.id}`)).toContain(`>${workspace.name}</a>`);
    expect(await page("@audit")).toContain("agent-pool-id: &quot;empty&quot; → &quot;staffed&quot;");
  });

  it("limits the workers without a pool from a form", async () => {
    const [allowed, other] = [await server.workspace(), await server.workspace()];
    const limit = (names) =>
      submit({
        endpoint: "PATCH /organizations/default/shared-workers",
        organization: "default",
        "switch:attributes.organization-scoped": "",
        "links:relationships.allowed-projects.data": "",
        "workspaces:relationships.allowed-workspaces.data": names,
      });
    onTestFinished(() =>
      server.api("PATCH", "/organizations/default/shared-workers", resource({ "organization-scoped": true })),
    );
    expect((await limit("misspelt")).text).toContain("has no workspace named misspelt");
    expect(await limit(allowed.name)).toMatchObject({ status: 303 });
    expect(await page("@pools")).toContain(`Open to: <b>Workspaces: ${allowed.name}</b>`);
    const planned = await server.startRun(allowed, code("a"), { "plan-only": true });
    expect(await server.settled(planned)).toMatchObject({ status: "planned_and_finished" });
    await expect(server.apply(other, code("a"))).rejects.toThrow("The workspace needs a pool");
  });

  it("logs the client behind a trusted proxy", async () => {
    await server.send("GET", "/healthz", { headers: { "X-Forwarded-For": "192.0.2.7" } });
    await expect.poll(() => server.output).toContain("access 192.0.2.7 - GET /healthz 200");
  });

  it("logs a download of the state for `state pull`, and none for a remote plan", async () => {
    const workspace = await server.workspace();
    await storeState(server, workspace);
    const box = sandbox({
      "main.tf": `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n${code("a")}`,
    });
    const run = async (...args) => expect(await box.run(args, { env: server.env })).toMatchObject({ code: 0 });
    const downloads = () => server.output.match(/GET \/signed\/states\//g)?.length ?? 0;
    await run("init");
    const before = downloads();
    await run("plan");
    expect(downloads()).toBe(before);
    await run("state", "pull");
    await expect.poll(downloads).toBe(before + 1);
  });
});
