// @module-tag long
import { describe, expect, it } from "vitest";
import { archiveOf, asOwnUser, resource, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { seedState } from "./seed-state.js";

/** Each plan has a change, and none replaces an object unless `engine` changes. */
const main = `variable "engine" { default = "15" }
resource "terraform_data" "database" {
  input            = timestamp()
  triggers_replace = var.engine
}
`;

describe.skipIf(!havePostgres)(`unattended applies (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);
  const statusOf = async (id: string) => (await server.settled(id)).status;
  const decide = (id: string, decision: string) => server.api("POST", `/runs/${id}/actions/${decision}`);

  const latestRun = async ({ id }): Promise<string> => (await server.api("GET", `/workspaces/${id}/runs`))[0].id;
  const holdReasonOf = async (id: string) => (await server.settled(id))["hold-reason"];

  // One source triggers both workspaces, which halves its runs.
  it("wait after a rollback until a newer upload, and with a declined value of a variable set until one is approved", async () => {
    const source = await server.workspace();
    async function follower() {
      const workspace = await server.workspace({ "auto-apply-run-trigger": true });
      await server.api("POST", `/workspaces/${workspace.id}/run-triggers`, resource({}, { sourceable: source.id }));
      await server.apply(workspace, main);
      return workspace;
    }
    const [rolledBack, withSet] = await Promise.all([follower(), follower()]);
    async function trigger() {
      await server.apply(source, main);
      return Promise.all([rolledBack, withSet].map(latestRun));
    }

    const current = await server.api("GET", `/workspaces/${rolledBack.id}/current-state-version`);
    const rollback = resource({}, { "rollback-state-version": current.id });
    const written = await server.api("PATCH", `/workspaces/${rolledBack.id}/state-versions`, rollback);

    const set = await server.api("POST", "/organizations/default/varsets", resource({ name: "engines" }));
    await server.api("POST", `/varsets/${set.id}/relationships/vars`, resource({ key: "engine", value: "16" }));
    await server.api("POST", `/varsets/${set.id}/relationships/workspaces`, { data: [{ id: withSet.id }] });
    const declined = await server.startRun(withSet, main);
    await server.settled(declined);
    await decide(declined, "discard");

    const [afterRollback, afterDecline] = await trigger();
    expect(await holdReasonOf(afterRollback)).toContain(`has written the state version ${written.id}`);
    expect(await holdReasonOf(afterDecline)).toContain(`${declined} was declined after a change of engine`);

    await decide(afterDecline, "apply");
    await server.apply(rolledBack, `${main}# newer`);
    expect(await statusOf(afterRollback)).toBe("canceled");
    const withSavedPlan = { plan: '{"remote_plan_format":1}', "main.tf": `${main}# newer` };
    await server.apply(rolledBack, withSavedPlan, { "target-addrs": ["terraform_data.database"] });
    expect(await Promise.all((await trigger()).map(statusOf))).toEqual(["applied", "applied"]);
  });

  it("do not take the upload of a failed saved plan that has been reverted", async () => {
    const workspace = await server.workspace();
    const savePlan = async (code: string): Promise<string> => {
      const route = `/workspaces/${workspace.id}/configuration-versions`;
      const upload = await server.api("POST", route, resource({ "auto-queue-runs": false, provisional: true }));
      await server.send("PUT", upload.attributes["upload-url"], { body: await archiveOf({ "main.tf": code }) });
      const links = { workspace: workspace.id, "configuration-version": upload.id };
      const { id } = await server.api("POST", "/runs", resource({ "save-plan": true }, links));
      await server.settled(id);
      return id;
    };
    const failed = await savePlan(`resource "terraform_data" "app" {
      lifecycle {
        precondition {
          condition     = formatdate("YYYY", timestamp()) == terraform.workspace
          error_message = "Fails in the apply."
        }
      }
    }`);
    await decide(failed, "apply");
    expect(await statusOf(failed)).toBe("errored");
    await savePlan("");
    const { id } = await server.api("POST", "/runs", resource({ "auto-apply": true }, { workspace: workspace.id }));
    expect(await statusOf(id)).toBe("planned_and_finished");
  });

  it("wait before a replacement with hold-destructive-plans, which -auto-approve does not confirm", async () => {
    const workspace = await server.workspace({ "hold-destructive-plans": true });
    await seedState(server, workspace, { triggers: { database: "15" } });
    const replacing = main.replace('"15"', '"16"');
    const held = await server.startRun(workspace, replacing, { "auto-apply": true });
    expect(await holdReasonOf(held)).toContain("destroys or replaces 1 object");
    await decide(held, "discard");

    const backend = `terraform {
      backend "remote" {
        hostname     = "${server.env.TF_CLOUD_HOSTNAME}"
        organization = "default"
        workspaces { name = "${workspace.name}" }
      }
    }`;
    const box = sandbox({ "main.tf": replacing + backend });
    await box.run(["init"], { env: server.env });
    const { code, stderr } = await box.run(["apply", "-auto-approve", "-no-color"], { env: server.env });
    const id = await latestRun(workspace);
    expect([code, await statusOf(id)]).toEqual([1, "planned"]);
    expect(stderr).toContain(`/runs/${id}`);
  });
});
