// @module-tag long

import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { codeBlocks } from "../../manual/repository.js";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { filesOf, shellIn } from "../manual/shell.js";

const guide = "docs/guides/previews.md";
const resource = 'resource "terraform_data" "a" {}\n';

function project(files) {
  const box = inProcessSandbox(files);
  const run = async (line, code = 0) => {
    const result = await box.run(line.split(" "), { env: { NO_COLOR: "1", TF_VAR_mail_key: "k" } });
    const text = (result.stdout + result.stderr).replaceAll(/[\s│]+/g, " ");
    expect(result.code, text).toBe(code);
    return text;
  };
  return { box, run, filesIn: (name) => readdirSync(path.join(box.directory, name)).sort() };
}

it("follows the guide, and leaves no state of a stage", async () => {
  const { box, run, filesIn } = project(filesOf(guide));
  const printed = await shellIn(box)(codeBlocks(guide, "sh").join(""));
  for (const text of codeBlocks(guide, "text")) expect(printed).toContain(text);
  await run("-root=app@pr-99 destroy -auto-approve");
  await run("-root=app@pr-12 output");
  await run("-root=app@dev workspace delete pr-12");
  await run("-root=app@dev workspace delete other", 1);
  expect(filesIn("app/terraform.tfstate.d")).toEqual(["dev"]);
});

it("destroys only stages by a pattern, also with their dependencies", async () => {
  const files = filesOf(guide);
  const { run, filesIn } = project({
    ...files,
    "landform.roots.hcl": `${files["landform.roots.hcl"]}root "app@pr-demo" {\n input "network_name" {\n root = "network@dev"\n output = "name"\n }\n}`,
  });
  await run("apply -all -root=. -root=@pr-1 -root=@pr-2 -auto-approve");
  for (const options of ["-all -root=@pr*", "-root=network@pr*", "-root=@pr-*"])
    expect(await run(`destroy ${options} -auto-approve`, 1)).toContain("Ambiguous root");
  const text = await run("destroy -all -root=@pr-* -root=!@pr-2 -root=!@pr-3 -with-dependencies -auto-approve");
  expect(text).toContain("did not name them: network@dev.");
  expect(filesIn("app/terraform.tfstate.d")).toEqual(["dev", "pr-2", "pr-demo", "prod"]);
  expect(await run("destroy -all -root=@pr-d* -auto-approve")).toMatch(/not name them: app@pr-demo.*No stage matches/);
  expect(await run("workspace list -all -root=@pr-d*")).not.toContain("app@pr-demo pr-demo");
  for (const options of ["-all -root=@pr-d*", "-root=@pr-d*"])
    expect(await run(`output ${options}`)).toContain("shop-pr-demo");
  await run("plan -all -root=. -root=@pr-* -detailed-exitcode");
});

it("applies a stage's branch only to the declared roots that the command names", async () => {
  const files = filesOf(guide);
  const { box, run } = project(files);
  const shared = () => box.read("network/terraform.tfstate.d/dev/terraform.tfstate");
  await run("apply -all -root=@dev -auto-approve");
  box.write({ "network/a.tf": resource, "app/a.tf": resource });
  const before = shared();
  const stage = "-all -root=@pr-1 -with-dependencies";
  expect(await run(`init ${stage}`)).toContain("network@dev");
  await run(`plan ${stage} -out-dir=plans`);
  await run(`apply ${stage} -out-dir=plans`);
  expect(await run(`apply ${stage} -auto-approve`)).toContain("did not name them: network@dev.");
  expect(shared()).toBe(before);
  expect(box.read("app/terraform.tfstate.d/pr-1/terraform.tfstate")).toContain('"name": "a"');
  const both = "apply -all -root=@pr-1 -root=network@dev -with-dependents -auto-approve";
  expect(await run(both)).toContain("did not name them: app@dev.");
  expect(shared()).toContain('"name": "a"');
  expect(box.read("app/terraform.tfstate.d/dev/terraform.tfstate")).not.toContain('"name": "a"');
});

it("destroys a stage after a move to a root without stages", async () => {
  const files = filesOf(guide);
  const { box, run } = project({ ...files, "app/a.tf": resource });
  await run("apply -all -root=network@dev -root=@pr-1 -auto-approve");
  const moved = 'moved {\n from = "app:terraform_data.a"\n to = "network:terraform_data.a"\n}';
  box.write({ "app/a.tf": "", "network/a.tf": resource, "landform.roots.hcl": files["landform.roots.hcl"] + moved });
  expect(await run("destroy -all -root=@pr-* -auto-approve")).toContain("app@pr-1: 0 added, 0 changed, 2 destroyed");
});

it("finds a stage's objects after its root is renamed", async () => {
  const states = inProcessSandbox({}).directory;
  const main = (name) =>
    `terraform {\n backend "local" { workspace_dir = ${JSON.stringify(path.join(states, name))} }\n}\n${resource}`;
  const roots = 'root "*" {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n workspace = each.key\n}\n';
  const { box, run } = project({ "app/main.tf": main("app"), "landform.roots.hcl": roots });
  await shellIn(box)(`git init -q && git add app landform.roots.hcl
    git -c user.name=test -c user.email=test@example.com commit -qm first
    landform init -all -root=@pr-1 && landform apply -all -root=@pr-1 -auto-approve && rm -r app`);
  box.write({ "web/main.tf": main("web"), "landform.roots.hcl": `${roots}moved {\n from = "app"\n to = "web"\n}` });
  await run("init -all -root=@pr-1");
  expect(await run("destroy -all -root=@pr-1 -auto-approve", 1)).toContain('run "landform apply -all -root=@pr-1"');
  expect(await run("apply -all -root=@pr-1 -auto-approve")).toContain("0 added");
  expect(await run("destroy -all -root=@pr-1 -auto-approve")).toContain("1 destroyed");
});

it.each([
  { fate: "renamed", block: 'moved {\n from = "app"\n to = "web"\n}', key: "web", left: true },
  { fate: "renamed with its key", block: 'moved {\n from = "app"\n to = "web"\n}', key: "app", left: false },
  { fate: "removed", block: 'removed {\n from = "app"\n destroy = true\n}', key: "web", left: true },
])("names the stages that a root leaves behind if it is $fate", async ({ block, key, left }) => {
  const states = inProcessSandbox({}).directory;
  const main = (name) =>
    `terraform {\n backend "local" { workspace_dir = ${JSON.stringify(path.join(states, name))} }\n}\n${resource}`;
  const roots = 'root "*" {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n workspace = each.key\n}\n';
  const { box, run } = project({ "app/main.tf": main("app"), "landform.roots.hcl": roots });
  await shellIn(box)(
    "git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm first",
  );
  await run("init -all -root=@dev -root=@pr-1");
  await run("apply -all -root=@dev -root=@pr-1 -auto-approve");
  rmSync(path.join(box.directory, "app"), { recursive: true });
  box.write({ "web/main.tf": main(key), "landform.roots.hcl": roots + block });
  await run("init -all");
  const [applied, listed] = [await run("apply -all -auto-approve"), await run("workspace list -all -root=@pr-*")];
  for (const text of [applied, listed]) expect(/left behind.*app@pr-1/.test(text), text).toBe(left);
  if (!left) return;

  if (listed.includes("in a checkout")) await shellIn(box)("git checkout -q . && rm -r web");
  for (const [, command] of listed.matchAll(/landform (\w+ -all -root=\S+)/g))
    await run(command.startsWith("init") ? command : `${command} -auto-approve`);
  expect(await run("workspace list -all -root=@pr-*")).not.toContain("left behind");
  const state = path.join(states, "app/pr-1/terraform.tfstate");
  expect(existsSync(state) ? readFileSync(state, "utf8") : "").not.toContain("terraform_data");
});

it("gives a stage no advice that applies its branch to a shared root", async () => {
  const files = filesOf(guide);
  const { box, run } = project(files);
  await run("apply -all -root=network@dev -auto-approve");
  box.write({
    "network/id.tf": 'output "id" { value = terraform_data.network.id }',
    "landform.roots.hcl": files["landform.roots.hcl"].replace('output = "name"', 'output = "id"'),
  });
  for (const command of ["plan -all -root=@pr-1", "-root=app@pr-1 plan"]) {
    const text = await run(command, 1);
    expect(text).toContain("network@dev is shared");
    expect(text).not.toMatch(/-with-dependencies|Apply network/);
  }
});

it("tells a stage to have a shared root deployed that has never been applied", async () => {
  const { run } = project(filesOf(guide));
  for (const command of ["plan -all -root=@pr-1", "-root=app@pr-1 plan"])
    expect(await run(command, 1)).toContain("network@dev is shared and not deployed.");
});

it("shows how a stage reads the remote state of the environment that it copies", async () => {
  const files = filesOf(guide);
  const reader = (workspace) => `data "terraform_remote_state" "network" {
    backend = "local"
    config  = { workspace_dir = "../network/terraform.tfstate.d" }
    ${workspace}
  }
  output "read" { value = data.terraform_remote_state.network.outputs.name }`;
  const { box, run } = project({ ...files, "app/read.tf": reader("workspace = terraform.workspace") });
  await run("apply -all -root=network@dev -auto-approve");
  const text = (await run("plan -all -root=@pr-1", 1)).replaceAll("[app@pr-1] ", "");
  box.write({ "app/read.tf": reader(/workspace = startswith.*? : terraform.workspace/.exec(text)[0]) });
  expect(await run("plan -all -root=@pr-1")).toContain('read = "network-dev"');
});

it("deletes a state that backend arguments name, but only once it is empty", async () => {
  const main = `terraform {\n backend "local" {}\n}\n${resource}resource "terraform_data" "b" {}\n`;
  const { box, run, filesIn } = project({
    "main.tf": main,
    "landform.roots.hcl": `root "." {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n backend_config = { path = "states/\${each.key}" }\n}`,
  });
  await run("-root=@pr-1 init");
  await run("-root=@pr-1 apply -auto-approve");
  expect(await run("destroy -all -root=@pr-* -auto-approve", 1)).toContain("Stages cannot be listed");
  await run("-root=@pr-1 destroy -target=terraform_data.b -auto-approve");
  expect(filesIn("states")).toContain("pr-1");

  box.write({
    "new.tf": 'data "terraform_remote_state" "new" {\n backend = "local"\n config = { path = "missing" }\n}',
  });
  expect(await run("-root=@pr-1 destroy -auto-approve", 1)).toContain("add -refresh=false");
  await run("-root=@pr-1 destroy -refresh=false -auto-approve");
  expect(filesIn("states")).toEqual([]);
});

it("advises a block for the stages alone if they borrow from no environment", async () => {
  const files = filesOf(guide);
  const roots = files["landform.roots.hcl"].replace('{ "pr-*" = "dev" }', '["pr-*"]');
  const { run } = project({ ...files, "landform.roots.hcl": roots });
  expect(await run("-root=app@pr-1 plan", 1)).toContain('in a block root "app@pr-*"');
});

/** The `terraform` block for a bucket that denies every listing. */
async function unlistedBucket(objects = new Map(), mayDelete = () => true) {
  const server = createServer(async (request, response) => {
    const { pathname: key, searchParams } = new URL(request.url, "http://s3");
    const refuse = (status, code) => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    if (searchParams.has("list-type")) return refuse(403, "AccessDenied");
    if (request.method === "PUT") objects.set(key, Buffer.concat(await request.toArray()));
    if (!objects.has(key)) return refuse(404, "NoSuchKey");
    if (request.method === "DELETE" && !mayDelete()) return refuse(403, "AccessDenied");
    if (request.method === "DELETE") objects.delete(key);
    return response.end(request.method === "GET" ? objects.get(key) : undefined);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `terraform {
    backend "s3" {
      bucket     = "acme"
      key        = "app"
      region     = "eu-west-1"
      access_key = "test"
      secret_key = "test"
      endpoints  = { s3 = "http://127.0.0.1:${server.address().port}" }
      use_path_style              = true
      skip_credentials_validation = true
      skip_requesting_account_id  = true
      skip_metadata_api_check     = true
    }
  }`;
}

it("does not take a denied listing for an empty one", async () => {
  const { run } = project({
    "main.tf": await unlistedBucket(),
    "landform.roots.hcl": 'root "." {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n workspace = each.key\n}',
  });
  expect(await run("workspace list -all -root=@pr-*", 1)).toMatch(/Access denied.*Stages cannot be listed/);
});

it("warns that the state or the copies of a destroyed stage may remain", async () => {
  const objects = new Map();
  let mayDelete = false;
  const { run } = project({
    "main.tf": `${await unlistedBucket(objects, () => mayDelete)}\n${resource}`,
    "landform.roots.hcl":
      'root "." {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n backend_config = { key = each.key }\n}',
  });
  await run("-root=@pr-1 init");
  await run("-root=@pr-1 apply -auto-approve");
  expect((await run("-root=@pr-1 state recover")).match(/Warning:/g)).toHaveLength(1);
  expect(await run("-root=@pr-1 destroy -auto-approve")).toContain("state was not deleted");
  mayDelete = true;
  expect(await run("-root=@pr-1 destroy -auto-approve")).toContain("Copies of the state may remain");
  expect(objects.has("/acme/pr-1")).toBe(false);
});

it("waits once for a backend of production that does not answer, unless it is left out", async () => {
  const [states, asked] = [new Map(), []];
  const server = createServer(async (request, response) => {
    if (request.url.endsWith("prod")) return void asked.push(request.url);
    if (request.method === "POST") states.set(request.url, Buffer.concat(await request.toArray()));
    response.writeHead(states.has(request.url) ? 200 : 404).end(states.get(request.url));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const roots = (setting) => `root "*" {
      for_each       = ["dev", "prod"]
      on_demand      = { "pr-*" = "dev" }
      backend_config = { address = "http://127.0.0.1:${server.address().port}/\${root.name}-\${each.key}", retry_max = 0 }
      ${setting}
    }
    root "b" { depends_on = ["a"] }`;
  const main = `terraform {\n backend "http" {}\n}\n${resource}`;
  const { box, run } = project({ "a/main.tf": main, "b/main.tf": main, "landform.roots.hcl": roots("") });
  await run("init -all -root=@pr-1");
  expect(await run("apply -all -root=@pr-1 -auto-approve")).toContain("compare_stages_with");
  expect(asked).toEqual(["/a-prod"]);

  box.write({ "landform.roots.hcl": roots('compare_stages_with = ["prdo"]') });
  expect(await run("plan -all -root=@pr-1", 1)).toContain('has no environment "prdo"');
  box.write({ "landform.roots.hcl": roots('compare_stages_with = ["dev"]') });
  await run("destroy -all -root=@pr-1 -auto-approve");
  await run("-root=a@pr-2 init");
  expect(asked).toEqual(["/a-prod"]);
});
