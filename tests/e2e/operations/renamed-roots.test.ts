// @module-tag long
import { execFileSync } from "node:child_process";
import { expect, it, onTestFinished } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { haveTerraform, sandbox } from "../../support/sandbox.js";

const objects = `
resource "terraform_data" "queue" { input = sensitive("orders") }
resource "terraform_data" "worker" {
  count = 2
  input = terraform_data.queue.id
}
output "id" { value = terraform_data.queue.id }
`;

it.skipIf(!haveTerraform)(
  "Terraform plans no change after a rename that was killed at any write (needs terraform)",
  async () => {
    const server = await startHttpStateServer();
    onTestFinished(() => server.close());
    const root = (name) => {
      const settings = ["address", "lock_address", "unlock_address"].map((each) => `${each} = "${server.url}/${name}"`);
      return { [`${name}/main.tf`]: `terraform {\n backend "http" {\n${settings.join("\n")}\n}\n}\n${objects}` };
    };
    const box = sandbox({ ...root("old"), ".gitignore": ".terraform*" });
    const git = (line) =>
      execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...line.split(" ")], {
        cwd: box.directory,
      });
    const run = (line, options = {}) => box.run(line.split(" "), { dialect: "terraform", ...options });
    const terraform = (line) => box.run(["-chdir=new", ...line.split(" ")], { program: "terraform" });
    for (const line of ["init -q", "add -A", "commit -qm start"]) git(line);
    for (const line of ["init -all", "apply -all -auto-approve"]) expect((await run(line)).code).toBe(0);
    const stored = server.states.get("/old");
    git("rm -rq old");
    box.write(root("new"));
    expect((await terraform("init")).code).toBe(0);
    expect((await run("-chdir=new plan -no-color")).stderr).toContain("Error: Objects would be created twice");
    const refused = await run("plan -all -no-color");
    expect((refused.stdout + refused.stderr).match(/\bmoved \{/g)).toHaveLength(1);
    expect((await run("moves -all -write")).stdout).toContain("These blocks keep 3 objects.");
    expect(box.read("landform.roots.hcl")).toBe('moved {\n  from = "old"\n  to   = "new"\n}\n');
    const resourcesOf = (text) => JSON.parse(text ?? "{}").resources ?? [];

    // Each pass lets one more write through. The last one is killed after all of them.
    const writes = 2;
    for (let passed = 0; passed <= writes; passed++) {
      server.states.clear();
      server.states.set("/old", stored);
      let [child, seen] = [undefined, 0];
      const kill = () => {
        child.kill("SIGKILL");
        return new Promise(() => {});
      };
      server.before.set("POST", async () => seen++ < passed || kill());
      server.before.set("UNLOCK", async () => seen < writes || kill());
      const onStart = (started) => {
        child = started;
      };
      expect((await run("apply -all -auto-approve", { onStart })).code).toBe(null);
      server.before.clear();
      server.locks.clear();
      const counts = ["/old", "/new"].map((name) => resourcesOf(server.states.get(name)).length);
      expect(counts).toEqual([passed < 2 ? 2 : 0, passed > 0 ? 2 : 0]);
      expect(await run("apply -all -auto-approve")).toMatchObject({ code: 0, stderr: "" });
      expect([resourcesOf(server.states.get("/old")), resourcesOf(server.states.get("/new"))]).toEqual([
        [],
        resourcesOf(stored),
      ]);
      expect((await terraform("plan -detailed-exitcode")).code).toBe(0);
    }
  },
  180_000,
);
