// @module-tag release

import { describe, expect, it } from "vitest";
import { haveNewerTerraform, newerTerraform } from "../../newer-terraform.js";
import { asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, haveTofu, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { toolIn } from "../../support/shared-state.js";

const clients = [
  { name: "terraform", program: "terraform", isInstalled: haveTerraform, product: "Terraform" },
  { name: "terraform-15", program: newerTerraform, isInstalled: haveNewerTerraform(), product: "Terraform" },
  { name: "tofu", program: "tofu", isInstalled: haveTofu, product: "OpenTofu" },
  // A command gets a process of its own if it has input.
  { name: "landform", program: undefined, isInstalled: true, product: "OpenTofu" },
];

const cloud = (workspaces: string) => `terraform {\n cloud {\n workspaces { ${workspaces} }\n }\n}\n`;

const main = `variable "size" { default = 1 }
variable "greeting" { default = "unset" }
module "item" {
  source = "./item"
  count  = var.size
}
output "greeting" { value = "\${var.greeting} from \${terraform.workspace}" }
output "password" {
  value     = "hunter2"
  sensitive = true
}`;
const files = { "main.tf": main, "item/main.tf": 'resource "terraform_data" "this" {}' };

describe.skipIf(!havePostgres)(`clients of the server (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);

  it.skipIf(!haveTerraform).for(["local", "remote"])(
    "a freeze stops applies with %s execution (needs terraform)",
    async (mode) => {
      const { name, id } = await server.workspace({ name: `frozen-${mode}`, "execution-mode": mode });
      const box = sandbox({ ...files, "cloud.tf": cloud(`name = "${name}"`) });
      const [ours, theirs] = [toolIn(box, server.env), toolIn(box, server.env, "terraform")];
      await ours.ok("init");
      await ours.ok("state", "locks", "-freeze=INC-4711 (database)");
      expect(await ours.ok("state", "locks")).toMatch(/^State: frozen by .*\n {2}Reason: +INC-4711 \(database\)\n/);
      const refused = await ours.run("apply", "-auto-approve", "-lock-timeout=1h");
      expect([refused.code, refused.text]).toEqual([1, expect.stringContaining("Reason: INC-4711 (database)")]);
      // With remote execution, Terraform's run would wait in the server's queue.
      if (mode === "local") expect((await theirs.run("apply", "-auto-approve")).text).toContain("already locked");
      expect(await server.api("GET", `/workspaces/${id}/runs`)).toEqual([]);
      expect(await ours.ok("state", "locks", "-thaw")).toBe("State: thawed\n");
      await server.api("POST", `/workspaces/${id}/actions/lock`, { reason: "audit" });
      expect(await ours.ok("state", "locks", "-thaw")).toMatch(/^State: locked by .*reason: audit\n$/s);
    },
  );

  for (const { name, program, isInstalled, product } of clients) {
    /** Clients mostly wait between polls, so their tests run side by side. */
    const test = (title: string, body) =>
      it.skipIf(!isInstalled).concurrent(`${name} ${title} (needs ${name})`, ({ onTestFinished }) => {
        const box = sandbox(files, onTestFinished);
        const start = (line: string, options = {}) =>
          box.run(line.split(" "), {
            program,
            ...options,
            env: { ...server.env, TF_CLI_ARGS: "-no-color", ...options.env },
          });
        const run = async (line: string, code = 0, options = {}) => {
          const { stdout, stderr, ...result } = await start(line, options);
          expect(result.code, `${line}\n${stdout}${stderr}`).toBe(code);
          return stdout + stderr;
        };
        return body({ box, run, start });
      });
    const workspaceNamed = (workspace: string) => server.api("GET", `/organizations/default/workspaces/${workspace}`);
    const latestRun = async (workspace: string) =>
      (await server.api("GET", `/workspaces/${(await workspaceNamed(workspace)).id}/runs`))[0];

    test("plans, applies, edits the state and destroys", async ({ box, run }) => {
      box.write({ "cloud.tf": cloud(`name = "${name}"`) });
      await run("init");
      const workspace = await workspaceNamed(name);
      await server.api("POST", `/workspaces/${workspace.id}/vars`, resource({ key: "greeting", value: 'say "hi"' }));
      expect(await run("plan -detailed-exitcode -var size=2", 2)).toMatch(
        new RegExp(`${product} will perform.*Plan: 2 to add`, "s"),
      );
      await run("apply", 1, { input: "no\n" });
      expect((await latestRun(name)).attributes.status).toBe("discarded");
      expect(await run("apply -var size=2", 0, { input: "yes\n" })).toMatch(
        /^module.item\[0\].*Creating.*Resources: 2 added.*password = <sensitive>/ms,
      );
      expect(JSON.parse(await run("output -json"))).toMatchObject({
        greeting: { value: `say "hi" from ${name}` },
        password: { value: "hunter2", sensitive: true },
      });
      const removed = await run("state rm module.item[1]");
      if (name === "landform") {
        const [undo = "", id] = /state recover -restore=(\S+)/.exec(removed) ?? [];
        expect(await run("state recover")).toContain(`${id}  20`);
        expect(await run(undo)).toMatch(/^Added module.item\[1\].terraform_data.this\nRestored/);
        await run("state rm module.item[1]");
      }
      expect(await run("plan -detailed-exitcode")).toContain("No changes.");
      expect(await run("destroy -auto-approve")).toContain("Destroy complete! Resources: 1 destroyed.");
      box.write({ "broken.tf": 'output "x" { value = tonumber("a") }' });
      expect(await run("apply -auto-approve", 1)).toMatch(/Error: Invalid function argument.*on broken.tf line 1/s);
    });

    test("saves a plan, shows it and applies it once", async ({ box, run }) => {
      box.write({ "cloud.tf": cloud(`name = "${name}-saved"`) });
      await run("init");
      await run("plan -out=first");
      await run("plan -out=second");
      const shown = await run("show first");
      expect(shown).toContain("module.item[0].terraform_data.this will be created");
      expect(shown).not.toContain("hunter2");
      expect(JSON.parse(await run("show -json first")).resource_changes).toHaveLength(1);
      expect(await run("apply first")).toContain("Resources: 1 added");
      expect(await run("apply second", 1)).toContain("Saved plan is discarded");
    });

    test("waits for a lock, and notices an approval from elsewhere", async ({ box, run, start }) => {
      box.write({ "cloud.tf": cloud(`name = "${name}-waits"`) });
      await run("init");
      const { id } = await workspaceNamed(`${name}-waits`);
      await server.api("POST", `/workspaces/${id}/actions/lock`, { reason: "maintenance" });
      let output = "";
      const applying = start("apply", {
        endInput: false,
        onStart: (child) => child.stdout.on("data", (text) => (output += text)),
      });
      await until(() => /Waiting for .*lock/.test(output), "the lock to be reported");
      await run(`force-unlock -force default/${name}-waits`);
      await until(() => output.includes("Enter a value"), "the prompt");
      await server.api("POST", `/runs/${(await latestRun(`${name}-waits`)).id}/actions/apply`);
      expect(await applying).toMatchObject({ code: 0, stdout: expect.stringContaining("Resources: 1 added") });
    });

    test("moves a local state in, and selects workspaces by tags and project", async ({ box, run }) => {
      await run("init");
      await run("apply -auto-approve");
      const workspace = await server.workspace({ name: `${name}-tagged`, "execution-mode": "local" });
      box.write({ "cloud.tf": cloud(`name = "${workspace.name}"`) });
      await run("init", 0, { input: "yes\n" });
      expect(await run("apply -auto-approve -var size=2")).toContain("Resources: 1 added");
      expect((await server.state(workspace)).resources).toHaveLength(2);

      await server.api("POST", `/workspaces/${workspace.id}/relationships/tags`, { data: [{ attributes: { name } }] });
      box.write({ "cloud.tf": cloud(`tags = ["${name}"]`) });
      await run("init");
      await run(`workspace new ${name}-new`);
      expect(await run("workspace list")).toBe(`* ${name}-new\n  ${name}-tagged\n\n`);
      await run(`workspace delete ${name}-tagged`, 1);

      box.write({ "cloud.tf": cloud(`\nname = "${name}-project"\nproject = "${name} team"\n`) });
      await run("init");
      expect((await workspaceNamed(`${name}-project`)).relationships.project.data.id).toMatch(/^prj-/);
    });

    test("applies through the remote backend", async ({ box, run }) => {
      const settings = `hostname = "${server.env.TF_CLOUD_HOSTNAME}"\norganization = "default"\nworkspaces { name = "${name}-remote" }`;
      box.write({ "backend.tf": `terraform {\nbackend "remote" {\n${settings}\n}\n}` });
      await run("init");
      expect(await run("apply", 0, { input: "yes\n" })).toMatch(/Creating\.\.\..*Resources: 1 added/s);
      expect(await run("state list")).toBe("module.item[0].terraform_data.this\n");
    });

    test("logs in with a token from the web page", async ({ box, run }) => {
      box.write({ ".terraform.d/credentials.tfrc.json": "{}" });
      const token = await server.createToken("read", undefined, "dana");
      const env = {
        HOME: box.directory,
        XDG_CONFIG_HOME: "",
        TF_CLI_CONFIG_FILE: "",
        TF_CLI_ARGS: "",
        BROWSER: "true",
        DISPLAY: "",
      };
      const output = await run(`login ${server.env.TF_CLOUD_HOSTNAME}`, 0, {
        env,
        input: "",
        endInput: false,
        onStart: answers(token),
      });
      expect(output).toContain("dana");
      expect(box.read(".terraform.d/credentials.tfrc.json")).toContain(token);
    });
  }
});

/** Clients read ahead, so each answer is typed only after its question. */
function answers(token: string) {
  return (child) => {
    const left = ["yes", token];
    child.stdout.on("data", (text) => String(text).includes("Enter a value") && child.stdin.write(`${left.shift()}\n`));
  };
}
