// @module-tag long
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { rootsDirectory } from "../../../packages/repository/multi-root/src/testdata/roots-directory.js";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { cleanEnvironment, landform } from "../../support/sandbox.js";

it("proposes a move between units, guards it, and finishes it after a kill between the two writes", async () => {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  const database = 'resource "terraform_data" "database" { input = "orders" }\n';
  const backend = 'terraform {\n backend "http" {}\n}\n';
  const unit = (name) => `remote_state {\n backend = "http"\n config = { address = "${server.url}/${name}" }\n}\n`;
  const { directory, write } = rootsDirectory({
    "live/app/main.tf": backend + database,
    "live/app/terragrunt.hcl": unit("app"),
  });
  let child: ChildProcess;
  const run = async (line) => {
    const options = { cwd: directory, env: cleanEnvironment({ NO_COLOR: "1" }), stdio: ["ignore", "pipe", "pipe"] };
    child = spawn(process.execPath, [landform, ...line.split(" ")], options);
    let text = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (text += chunk));
    const [status] = await once(child, "close");
    return `${text.replace(/\s+/g, " ")} exit ${status}`;
  };
  const ids = () =>
    ["/app", "/data"].map((name) => JSON.parse(server.states.get(name)).resources[0]?.instances[0].attributes.id);
  expect(await run("-chdir=live apply -all -auto-approve")).toMatch(/exit 0$/);
  write({
    "live/app/main.tf": backend,
    "live/data/main.tf": backend + database,
    "live/data/terragrunt.hcl": unit("data"),
  });
  expect(await run("-chdir=live plan -all")).toContain('run "landform -chdir=live moves -all"');
  expect(await run("-chdir=live moves -all -write")).toContain("These blocks keep 1 object.");
  expect(readFileSync(path.join(directory, "live/landform.roots.hcl"), "utf8")).toBe(
    'moved {\n  from = "app:terraform_data.database"\n  to   = "data:terraform_data.database"\n}\n',
  );
  expect(await run("-chdir=live/data plan")).toMatch(/Move between roots is pending.* exit 1$/);

  server.before.set("POST", () => {
    if (!server.states.has("/data")) return Promise.resolve();
    child.kill("SIGKILL");
    return new Promise(() => {});
  });
  expect(await run("-chdir=live apply -all -auto-approve")).toMatch(/exit null$/);
  server.before.clear();
  const [id] = ids();
  expect(ids()).toEqual([id, id]);
  expect(await run("-chdir=live/app destroy -auto-approve")).toMatch(/Move between roots is pending.* exit 1$/);
  expect(await run("-chdir=live apply -all -auto-approve")).toMatch(
    /app:terraform_data.database has moved to terraform_data.database.* exit 0$/,
  );
  expect(ids()).toEqual([undefined, id]);
});

it("proposes moves for a root that reads a root which has not been applied yet", () => {
  const object = (name, input) => `resource "terraform_data" "${name}" { input = "${input}" }\n`;
  const { directory, write } = rootsDirectory({ "app/main.tf": object("database", "orders") + object("web", "shop") });
  const options = { cwd: directory, env: cleanEnvironment({ NO_COLOR: "1" }), encoding: "utf8", stdio: "pipe" };
  const run = (line) => execFileSync(process.execPath, [landform, ...line.split(" ")], options);
  run("-chdir=app apply -auto-approve");
  write({
    "data/main.tf": `${object("database", "orders")}output "id" { value = terraform_data.database.id }`,
    "app/main.tf": `${object("site", "shop")}
      data "terraform_remote_state" "data" {
        backend = "local"
        config  = { path = "../data/terraform.tfstate" }
      }
      resource "terraform_data" "grant" { for_each = toset([data.terraform_remote_state.data.outputs.id]) }`,
  });
  expect(JSON.parse(run("moves -all -json"))).toMatchObject({
    blocks: [{ from: "app:terraform_data.database", to: "data:terraform_data.database" }],
    roots: [{ root: "app", blocks: [{ from: "terraform_data.web", to: "terraform_data.site" }] }],
    destroyed: [],
  });
});
