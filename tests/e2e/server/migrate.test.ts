import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { havePostgres } from "../../support/postgres-server.js";
import { resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";

describe.skipIf(!havePostgres)(`landform migrate (${withoutPostgres})`, () => {
  const server = useRunServer();
  const create = async (route: string, attributes = {}, links = {}): Promise<string> =>
    (await server.api("POST", route, resource(attributes, links))).id;
  const copied = (name: string) => server.api("GET", `/organizations/new/workspaces/${name}`);
  const history = async (name: string) =>
    (await server.api("GET", `/state-versions?filter[organization][name]=new&filter[workspace][name]=${name}`)).map(
      ({ attributes }) => attributes.serial,
    );

  async function push(id: string, serial: number, note = "") {
    const state = JSON.stringify({
      version: 4,
      serial,
      lineage: "one",
      outputs: { note: { value: note, type: "string" } },
    });
    await server.api("POST", `/workspaces/${id}/actions/lock`);
    const md5 = createHash("md5").update(state).digest("hex");
    await create(`/workspaces/${id}/state-versions`, { serial, md5, state: btoa(state) });
    await server.api("POST", `/workspaces/${id}/actions/unlock`);
  }

  async function migrate(code: number, ...flags: string[]) {
    const host = server.env.TF_CLOUD_HOSTNAME;
    const argv = ["migrate", "-no-color", `-from=${host}/default`, `-to=${host}/new`, ...flags];
    const result = await sandbox().run(argv, { env: server.env });
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return (result.stdout + result.stderr).replaceAll(host, "HOST");
  }

  it("copies an organization, catches up when repeated, and never replaces a newer state", async () => {
    const project = await create("/organizations/default/projects", { name: "shop" });
    const network = await create("/organizations/default/workspaces", { name: "network", "allow-destroy-plan": false });
    const app = await create("/organizations/default/workspaces", { name: "app" }, { project });
    const set = await create("/organizations/default/varsets", { name: "cloud" });
    await server.api("POST", `/varsets/${set}/relationships/projects`, { data: [{ id: project }] });
    await create(`/varsets/${set}/relationships/vars`, {
      key: "KEY",
      value: "hunter2",
      category: "env",
      sensitive: true,
    });
    await create(`/workspaces/${network}/vars`, { key: "zones", value: '["a"]', hcl: true });
    await server.api("POST", `/workspaces/${network}/relationships/remote-state-consumers`, { data: [{ id: app }] });
    for (const serial of [1, 2]) await push(network, serial);

    const rehearsed = await migrate(0, "-dry-run");
    await expect(copied("network")).rejects.toThrow("404");
    const first = await migrate(0);
    expect(first).toBe(rehearsed.replaceAll("Would copy", "Copied"));
    expect(first).toMatchInlineSnapshot(`
      "Copied organization new
      Copied project shop
      Copied workspace app
      Copied workspace network
      Copied variable set cloud
      Copied workspace network: terraform variable zones
      Copied workspace network: 2 state versions

      Left for you:
        - variable set cloud: set the sensitive env variable KEY
        - workspace app: it stays locked until its variables are complete and you repeat the copy, or unlock it

      Teams, policies, notifications, run triggers, runs and uploads are not copied.
      "
    `);
    const [newNetwork, newApp] = [await copied("network"), await copied("app")];
    expect(newNetwork.attributes).toMatchObject({ locked: false, "allow-destroy-plan": false });
    expect(newApp.attributes.locked).toBe(true);
    expect(await server.api("GET", `/workspaces/${newNetwork.id}/relationships/remote-state-consumers`)).toMatchObject([
      { id: newApp.id },
    ]);

    const [newSet] = await server.api("GET", `/workspaces/${newApp.id}/varsets`);
    await create(`/varsets/${newSet.id}/relationships/vars`, {
      key: "KEY",
      value: "new",
      category: "env",
      sensitive: true,
    });
    await push(network, 3);
    expect(await migrate(0)).toMatch(/^Copied workspace network: 1 state version\n\nTeams/);
    expect((await copied("app")).attributes.locked).toBe(false);

    await push(newNetwork.id, 4, "new");
    expect(await migrate(0)).toContain("Nothing was copied.");
    for (const serial of [4, 5]) await push(network, serial, "old");
    expect(await migrate(1)).toContain("both servers have written a state");
    expect(await history("network")).toEqual([4, 3, 2, 1]);
    expect((await copied("network")).attributes.locked).toBe(false);
  });
});
