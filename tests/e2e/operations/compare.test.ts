// @module-tag long
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { compare, shell, verdicts, wrapper } from "../../support/compare.js";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { writeMirror } from "../../support/provider-mirror.js";
import { remoteWorkspace } from "../../support/remote-workspace.js";
import { haveTerraform, landform, sandbox } from "../../support/sandbox.js";

const terragrunt = process.env.LANDFORM_TERRAGRUNT_1_0;
const resource = (input) => `resource "terraform_data" "a" { input = ${input} }\n`;
const backend = (url) =>
  `terraform {\n backend "http" {\n address = "${url}"\n lock_address = "${url}"\n unlock_address = "${url}"\n }\n}\n`;

async function stateServer() {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  return server;
}

describe.skipIf(!haveTerraform)("compare (needs terraform)", () => {
  it("covers every root and workspace, with the usual paths, and only reads", async () => {
    const server = await stateServer();
    const box = sandbox({
      "modules/m/main.tf": resource("path.module"),
      "app/main.tf": `variable "size" {}\nmodule "m" { source = "../modules/m" }\noutput "size" { value = [var.size, path.cwd] }`,
      "app/live.tfvars": "size = 2",
      "web/main.tf": `${backend(`${server.url}/web`)}variable "size" {}\n${resource("[var.size, abspath(path.root), path.cwd]")}`,
      "landform.roots.hcl": 'root "web" {\n for_each = ["one"]\n variables = { size = 1 }\n}',
    });
    shell(
      box,
      "cd app; terraform init; terraform workspace new live; terraform apply -auto-approve -var-file=live.tfvars; rm -r .terraform",
    );
    const result = await compare(box, ["-all"]);
    expect(verdicts(result)).toEqual([
      "same         app (workspace live): 1 change",
      expect.stringContaining("not checked  web@one: No state was found"),
    ]);
    expect(result.stdout).toMatch(/commit this in landform.hcl:\n {2}dialect = "terraform-1\./);
    expect(result.stdout.match(/path of the temporary copy/g)).toHaveLength(1);
    expect(result.code).toBe(1);
    expect(new Set(server.takeRequests().map(({ method }) => method))).toEqual(new Set(["GET"]));
  });

  it("does not check a root that uses a feature of the other tool, and says why", async () => {
    const box = sandbox({
      "landform.hcl": 'dialect = "terraform"\nfeatures = ["enabled", "prevent_destroy_expressions"]',
      "main.tf": 'resource "terraform_data" "a" {\n lifecycle {\n enabled = true\n prevent_destroy = true\n }\n}',
    });
    const result = await compare(box, []);
    expect(verdicts(result)).toEqual([
      expect.stringMatching(/^not checked .*It uses the feature "enabled" of landform.hcl, which Terraform 1/),
    ]);
    expect(result.code).toBe(1);
  });

  const sized = 'variable "size" { default = 0 }\noutput "size" { value = var.size }\n';
  const stateOfSize = (value) =>
    JSON.stringify({
      version: 4,
      terraform_version: "1.5.7",
      lineage: "a",
      serial: 2,
      outputs: { size: { type: "number", value } },
    });

  it("takes no workspace for the same that may have other variables", async () => {
    const box = sandbox({
      "a/main.tf": sized,
      "a/prod.tfvars": "size = 2",
      "a/terraform.tfstate": stateOfSize(0),
      "a/terraform.tfstate.d/live/terraform.tfstate": stateOfSize(2),
      "b/main.tf": sized,
      "b/prod.tfvars": "size = 2",
      "b/terraform.tfstate.d/prod/terraform.tfstate": stateOfSize(2),
      "landform.roots.hcl": 'root "b" {\n for_each = ["dev"]\n workspace = each.key\n}',
    });
    const result = await compare(box, ["-all"]);
    expect(verdicts(result)).toEqual([
      "same         a (workspace default): no changes",
      expect.stringMatching(/^not checked {2}a \(workspace live\): .* such as prod.tfvars/),
      expect.stringContaining("not checked  b@dev: No state was found"),
      "same         b (workspace prod): no changes",
      expect.stringContaining("not checked  a (unused files): No environment has used prod.tfvars."),
    ]);
  });

  it("pairs backend files, variable files and workspaces, and prints the roots file", async () => {
    const box = sandbox({
      ".git/HEAD": "",
      "app/main.tf": `terraform {\n backend "local" {}\n}\n${sized}`,
      "app/dev.tfstate": stateOfSize(1),
      "app/prod.tfstate": stateOfSize(2),
      "backends/app-dev.hcl": 'path = "dev.tfstate"',
      "backends/app-prod.hcl": 'path = "prod.tfstate"',
      "vars/dev/app.tfvars": "size = 1",
      "vars/prod/app.tfvars": "size = 2",
      "vars/example.tfvars": "size = 3",
      "web/main.tf": sized,
      "web/terraform.tfstate.d/live/terraform.tfstate": stateOfSize(0),
      "web/terraform.tfstate.d/pr-1/terraform.tfstate": stateOfSize(0),
      "landform.roots.hcl": 'root "web" {\n for_each = ["live"]\n on_demand = ["pr-*"]\n workspace = each.key\n}',
    });
    const { code, stdout } = await compare(box, ["-all"]);
    expect(stdout.match(/^(?:same|not|Stages) .*/gm)).toEqual([
      "same         app (../backends/app-dev.hcl): no changes [workspace default; state dev.tfstate; with ../backends/app-dev.hcl, ../vars/dev/app.tfvars]",
      "same         app (../backends/app-prod.hcl): no changes [workspace default; state prod.tfstate; with ../backends/app-prod.hcl, ../vars/prod/app.tfvars]",
      "same         web@live: no changes [workspace live; state terraform.tfstate.d/live/terraform.tfstate]",
      "Stages are left out: web@pr-1.",
    ]);
    expect(code).toBe(0);
    box.write({ "landform.roots.hcl": stdout.split("add this to landform.roots.hcl:\n")[1] });
    expect(verdicts(await compare(box, ["-all", "-root=app"]))).toEqual([
      "same         app@dev: no changes",
      "same         app@prod: no changes",
    ]);
  });

  const partial = `terraform {\n backend "local" {}\n}\n${sized}`;
  const at = (name) => `path = "${name}.tfstate"`;

  it.each([
    {
      name: "a backend file without a name",
      files: { "backend.hcl": at("zero"), "backend-prod.hcl": at("two"), "prod.tfvars": "size = 2" },
      want: ["two.tfstate; with backend-prod.hcl, prod.tfvars", "zero.tfstate; with backend.hcl"],
    },
    {
      name: "environments named global and shared",
      files: {
        "global.tfbackend": at("zero"),
        "shared.tfbackend": at("two"),
        "shared.tfvars": "size = 2",
        "common.tfvars": "size = 0",
      },
      want: [
        "zero.tfstate; with global.tfbackend, common.tfvars",
        "two.tfstate; with shared.tfbackend, common.tfvars, shared.tfvars",
      ],
    },
    {
      name: "backend files that end in .tf",
      files: {
        "dev/backend.tf": at("zero"),
        "prod/backend.tf": `# Live\r\n${at("two")}`,
        "prod/prod.tfvars": "size = 2",
      },
      args: ["-root==."],
      want: ["zero.tfstate; with dev/backend.tf", "two.tfstate; with prod/backend.tf, prod/prod.tfvars"],
    },
  ])("reads every state with $name", async ({ files, args = [], want }) => {
    const box = sandbox({
      "main.tf": partial,
      "zero.tfstate": stateOfSize(0),
      "two.tfstate": stateOfSize(2),
      ...files,
    });
    const { code, stdout } = await compare(box, ["-all", ...args]);
    expect({ code, read: stdout.match(/(?<=: no changes \[workspace default; state ).*(?=\])/g) }).toEqual({
      code: 0,
      read: want,
    });
  });

  it("gives the file of the workspace shared to no other, and misses that of a third", async () => {
    const box = sandbox({
      "main.tf": sized,
      "shared.tfvars": "size = 2",
      "terraform.tfstate.d/dev/terraform.tfstate": stateOfSize(0),
      "terraform.tfstate.d/prod/terraform.tfstate": stateOfSize(3),
      "terraform.tfstate.d/shared/terraform.tfstate": stateOfSize(2),
    });
    expect(verdicts(await compare(box, ["-all"]))).toEqual([
      "same         this directory (workspace dev): no changes",
      expect.stringMatching(/^not checked .*workspace prod.* without a variable file/),
      "same         this directory (workspace shared): no changes",
    ]);
  });

  it("follows the workspace and the backend of a TF_DATA_DIR outside the checkout", async () => {
    const { directory: TF_DATA_DIR } = sandbox();
    const box = sandbox({ "main.tf": partial, "states/prod/terraform.tfstate": stateOfSize(2) });
    const prepare = "terraform init -backend-config=workspace_dir=states; terraform workspace select prod";
    shell(box, `export TF_DATA_DIR=${TF_DATA_DIR}; ${prepare}`);
    const { stdout } = await compare(box, [], { env: { TF_DATA_DIR } });
    expect(stdout).toMatch(/^same .*: 1 change \[workspace prod; state states.prod.terraform.tfstate\]/);
  });

  it("prints the arguments that locate a state, and no credential", async () => {
    const server = await stateServer();
    server.states.set("/a", stateOfSize(0));
    const box = sandbox({ "main.tf": `terraform {\n backend "http" {}\n}\n${sized}` });
    const report = async (...options) =>
      (await compare(box, ["-all", ...options.map((each) => `-backend-config=${each}`)])).stdout;
    const apart = await report(`address=${server.url}/a`, "username=ci", "password=hunter2");
    expect(apart).toContain(`backend_config = { address = "${server.url}/a" }`);
    expect(apart).toContain("The root blocks leave out username, password.");
    const inAddress = await report(`address=${server.url.replace("//", "//ci:hunter2@")}/a`);
    expect(inAddress).toContain("No root block is suggested");
    expect(apart + inAddress).not.toContain("hunter2");
  });

  it.each([
    {
      name: "two roots that have one state",
      files: { "b/main.tf": partial, "prod.tfbackend": 'path = "../prod.tfstate"' },
      says: "different root modules use the same state",
    },
    {
      name: "a passed file that overrides the roots file's variables",
      files: {
        "a/prod.tfbackend": 'path = "../prod.tfstate"',
        "a/prod.tfvars": "size = 0",
        "landform.roots.hcl": 'root "a" { variables = { size = 5 } }',
      },
      args: ["-var-file=a/prod.tfvars"],
      says: "would give other values than were compared",
    },
  ])("prints no root block for $name", async ({ files, args = [], says }) => {
    const box = sandbox({ ".git/HEAD": "", "a/main.tf": partial, "prod.tfstate": stateOfSize(0), ...files });
    expect(JSON.parse((await compare(box, ["-all", "-json", ...args])).stdout)).toMatchObject({
      landform_roots_hcl: [],
      landform_roots_notes: [{ text: expect.stringContaining(says) }],
    });
  });

  it("does not check two roots that it has paired with one state", async () => {
    const box = sandbox({
      ".git/HEAD": "",
      "a/main.tf": partial,
      "b/main.tf": partial,
      "prod.tfbackend": 'path = "../prod.tfstate"',
      "prod.tfstate": stateOfSize(0),
    });
    const { code, stdout } = await box.run(["compare", "-all", "-no-color"]);
    expect(stdout.match(/^not checked .*paired with the same state/gm)).toHaveLength(2);
    expect(stdout).not.toMatch(/^same/m);
    expect(code).toBe(1);
  });

  it("counts a variable file that is a dangling link as unused", async () => {
    const box = sandbox({ ".git/HEAD": "", "a/main.tf": partial, "a/terraform.tfstate": stateOfSize(0) });
    shell(box, "ln -s ../../secrets/prod.tfvars a/prod.tfvars; ln -s gone a/notes.txt");
    const { code, stdout } = await box.run(["compare", "-all", "-no-color"]);
    expect(stdout).toContain("No environment has used prod.tfvars. Decrypt or correct");
    expect(code).toBe(1);
  });

  it("does not take a denied state for a missing one", async () => {
    const server = createServer(({ url }, response) => {
      const status = { "/dev": 200, "/prod": 403 }[url] ?? 404;
      response.writeHead(status).end(status === 200 ? stateOfSize(0) : "");
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    onTestFinished(() => server.close());
    const address = (name) => [`${name}.tfbackend`, `address = "http://127.0.0.1:${server.address().port}/${name}"`];
    const box = sandbox({
      "main.tf": `terraform {\n backend "http" {}\n}\n${sized}`,
      ...Object.fromEntries(["dev", "prod", "sandbox"].map(address)),
    });
    const result = await compare(box, ["-all"]);
    expect(verdicts(result)).toEqual([
      "same         this directory (dev.tfbackend): no changes",
      expect.stringContaining("not checked  this directory (prod.tfbackend): Its state cannot be read"),
    ]);
    expect(result.stdout).toContain("Left out, because they have no state: this directory (sandbox.tfbackend).");
    box.write({ "landform.roots.hcl": result.stdout.split("add this to landform.roots.hcl:\n")[1] });
    expect(verdicts(await compare(box, ["-all"]))).toEqual([
      "same         .@dev: no changes",
      expect.stringContaining("No environment has used prod.tfbackend."),
    ]);
  });

  it("ignores -backend-config in a root with a local state, and shows the error of another", async () => {
    const box = sandbox({
      "app/main.tf": 'terraform {\n backend "local" {}\n}',
      "bootstrap/main.tf": sized,
      "bootstrap/terraform.tfstate": stateOfSize(0),
      "web/main.tf": 'terraform {\n backend "local" {}\n}',
      "web/prod.remote": 'key = "prod"',
    });
    expect(verdicts(await compare(box, ["-all", "-backend-config=bucket=states"]))).toEqual([
      expect.stringContaining(
        "not checked  app: landform cannot load its backend: Invalid backend configuration argument",
      ),
      "same         bootstrap: no changes",
      expect.stringContaining("not checked  web (prod.remote): landform cannot load its backend"),
    ]);
  });

  it("gives programs the files outside a root as they are in the checkout", async () => {
    const box = sandbox({ "app/main.tf": sized, "app/terraform.tfstate": stateOfSize(0), "src/main.c": "" });
    shell(
      box,
      "ln -s main.c src/link.c; git init; git add .; git -c user.name=t -c user.email=t@example.com commit -m code",
    );
    const checks =
      'export GIT_INDEX_FILE=../index; git read-tree HEAD; git diff --quiet HEAD && [ "$(find ../src -type f)" ]';
    const tool = wrapper(`[ $1 != plan ] || (${checks}) || exit 1; exec terraform "$@"`);
    expect(verdicts(await compare(box, ["-all", `-with=${tool}`]))).toEqual(["same         app: no changes"]);
  });

  it("removes its copy when it is killed", async () => {
    const { directory: TMPDIR } = sandbox();
    const started = [];
    const tool = wrapper('[ $1 != plan ] || sleep 600; exec terraform "$@"');
    const running = sandbox({ "main.tf": sized }).run(["compare", `-with=${tool}`], {
      env: { TMPDIR },
      onStart: (each) => started.push(each),
    });
    const copies = () => readdirSync(TMPDIR).filter((name) => name.startsWith("landform-compare"));
    await expect
      .poll(() => copies().some((name) => existsSync(path.join(TMPDIR, name, "tree"))), { timeout: 60_000 })
      .toBe(true);
    started[0].kill("SIGKILL");
    await running;
    await expect.poll(copies, { timeout: 60_000 }).toEqual([]);
  });

  it("lets a workspace's file override a common one", async () => {
    const box = sandbox({
      "main.tf": sized,
      "common.tfvars": "size = 1",
      "prod.tfvars": "size = 2",
      "terraform.tfstate.d/prod/terraform.tfstate": stateOfSize(2),
    });
    const { stdout } = await compare(box, ["-all", "-json", "-var-file=common.tfvars"]);
    expect(JSON.parse(stdout).environments).toMatchObject([
      { verdict: "same", changes: 0, inferred_var_files: ["prod.tfvars"] },
    ]);
  });

  it("reports a denied listing, unless the workspace is declared", async () => {
    const server = createServer(({ url }, response) => {
      const [status, code] = url.includes("list-type") ? [403, "AccessDenied"] : [404, "NoSuchKey"];
      response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    onTestFinished(() => server.close());
    const inS3 = (key) => `terraform {
      backend "s3" {
        bucket = "states"
        key = "${key}"
        region = "us-east-1"
        access_key = "test"
        secret_key = "test"
        endpoints = { s3 = "http://127.0.0.1:${server.address().port}" }
        use_path_style = true
        skip_credentials_validation = true
        skip_requesting_account_id = true
        skip_metadata_api_check = true
      }
    }`;
    const box = sandbox({
      "a/main.tf": inS3("a"),
      "b/main.tf": inS3("b"),
      "landform.roots.hcl": 'root "b" { workspace = "default" }',
    });
    expect(verdicts(await compare(box, ["-all"]))).toEqual([
      expect.stringContaining("not checked  a: No state was found"),
      expect.stringContaining("not checked  a (other workspaces)"),
      expect.stringContaining("not checked  b: No state was found"),
    ]);
  });

  it("lets the other tool read no workspace that it would create", async () => {
    const methods = new Set();
    const server = createServer((request, response) => {
      methods.add(request.method);
      response.writeHead(404).end();
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    onTestFinished(() => server.close());
    const config = `{ path = "network", address = "127.0.0.1:${server.address().port}" }`;
    const source = `data "terraform_remote_state" "a" {\n backend = "consul"\n workspace = "new"\n config = ${config}\n}`;
    const result = await compare(sandbox({ "main.tf": source }), []);
    expect(verdicts(result)).toEqual([expect.stringMatching(/^not checked/)]);
    expect([...methods]).toEqual(["GET"]);
  });

  it("keeps the path of a downloaded module in a declared environment", async () => {
    const module = sandbox({ "main.tf": resource("path.module") });
    shell(module, "git init; git add .; git -c user.name=t -c user.email=t@example.com commit -m module");
    const box = sandbox({
      "main.tf": `module "m" { source = "git::file://${module.directory}" }`,
      "landform.roots.hcl": 'root "." {\n for_each = ["prod"]\n workspace = each.key\n}',
    });
    shell(box, "terraform init; terraform workspace new prod; terraform apply -auto-approve");
    expect((await compare(box, ["-root=@prod", "-markdown"])).stdout).toMatch(/- \*\*same\*\* `.?@prod`: no changes/);
  });

  it("installs a provider once for all roots", async () => {
    const home = sandbox();
    await writeMirror(home.directory, [{ provider: "example.com/acme/fake", version: "1.0.0", packed: true }]);
    home.write({ "cli.tfrc": `provider_installation {\n filesystem_mirror { path = "${home.directory}" }\n}` });
    const code = 'terraform {\n required_providers { fake = { source = "example.com/acme/fake" } }\n}';
    const tool = wrapper(`[ $1 != init ] || exec >> ${home.directory}/log; exec terraform "$@"`);
    await compare(sandbox({ "a/main.tf": code, "b/main.tf": code }), ["-all", `-with=${tool}`], {
      env: { TF_CLI_CONFIG_FILE: `${home.directory}/cli.tfrc` },
    });
    expect(home.read("log").match(/Installing|shared cache/g)).toEqual(["Installing", "shared cache"]);
  });

  it("shows differences without secrets, and counts a time apart", async () => {
    const input = '{ size = "small", key = var.key, at = plantimestamp() }';
    const box = sandbox({ "main.tf": `variable "key" { sensitive = true }\n${resource(input)}` });
    const tool = wrapper('terraform "$@" | sed "s/small/large/g; s/hunter-1/hunter-2/g"; [ $1 != show ] || sleep 1');
    const { code, stdout, stderr } = await compare(box, [`-with=${tool}`, "-json", "-var=key=hunter-1"]);
    expect(stdout + stderr).not.toContain("hunter");
    expect(JSON.parse(stdout).environments[0]).toMatchObject({
      differences: [
        { address: "terraform_data.a", attribute: "input.key", other: "(sensitive value)" },
        { attribute: "input.size", other: '"large"', landform: '"small"' },
      ],
      unstable: [{ attribute: "input.at" }],
    });
    expect(code).toBe(2);
  });

  it("does not take two failures, or a missing or oversized plan, for the same", async () => {
    const box = sandbox({ "a/main.tf": 'variable "needed" {}', "b/main.tf": "locals {}", "c/main.tf": "locals {}" });
    const tool = wrapper(
      'case $1:$PWD in show:*/c) head -c 140000000 /dev/zero;; show:*) echo {};; *) exec terraform "$@";; esac',
    );
    const result = await compare(box, ["-all", `-with=${tool}`]);
    expect(verdicts(result)).toEqual([
      expect.stringContaining("not checked  a: Both plans have failed: No value for required variable"),
      expect.stringContaining("not checked  b: terraform show -json has printed no complete plan"),
      expect.stringContaining("not checked  c: Its plan is larger than the limit of 128 MiB"),
    ]);
    expect(result.code).toBe(1);
  });

  it("counts a state that has changed meanwhile apart", async () => {
    const server = await stateServer();
    let serial = 0;
    server.before.set("GET", async () => {
      const outputs = { count: { type: "number", value: ++serial } };
      server.states.set(
        "/a",
        JSON.stringify({ version: 4, terraform_version: "1.5.7", lineage: "a", serial, outputs }),
      );
    });
    const { code, stdout } = await compare(sandbox({ "main.tf": backend(`${server.url}/a`) }), []);
    expect(stdout).toContain("1 not checked (1 state changed meanwhile)");
    expect(code).toBe(1);
  });

  it("stops the other tool and removes the plans after Ctrl-C", async () => {
    const mark = path.join(sandbox().directory, "planned");
    const tool = wrapper(`[ $1 != show ] || { touch ${mark}; sleep 600; }; exec terraform "$@"`);
    const started = [];
    const running = compare(sandbox({ "main.tf": resource(1) }), [`-with=${tool}`], {
      onStart: (each) => started.push(each),
    });
    await expect.poll(() => existsSync(mark), { timeout: 60_000 }).toBe(true);
    started[0].kill("SIGINT");
    expect(await running).toMatchObject({ code: 1, stdout: "" });
  });

  it.skipIf(!terragrunt)("compares units with the states in their caches (needs terragrunt)", async () => {
    const show = 'extra_arguments "read" {\n commands = ["show"]\n arguments = ["unit.tfplan"]\n}';
    const source = `terraform {\n source = "../module"\n ${show}\n}\n`;
    const box = sandbox({
      "module/main.tf": `variable "name" {}\n${resource("var.name")}output "id" { value = terraform_data.a.id }`,
      "db/terragrunt.hcl": `${source}inputs = { name = "db" }`,
      "app/terragrunt.hcl": `${source}dependency "db" { config_path = "../db" }\ninputs = { name = dependency.db.outputs.id }`,
    });
    shell(box, `cd db; TG_TF_PATH=terraform ${terragrunt} apply -auto-approve`);
    const result = await compare(box, ["-all", `-with=${terragrunt}`, "-with=terraform"]);
    expect(verdicts(result)).toEqual([
      expect.stringContaining("not checked  app: No state was found"),
      "same         db: no changes",
    ]);
  });
});

it("never takes landform for the other tool", async () => {
  const tool = wrapper(`exec ${landform} "$@"`);
  const { code, stdout } = await compare(sandbox({ "main.tf": resource(1) }), [`-with=${tool}`]);
  expect(stdout).toContain("is landform itself");
  expect(code).toBe(1);
});

it("shows the message of a shim that fails", async () => {
  const tool = wrapper("echo 'No version is set for command terraform' >&2; exit 126");
  const { stdout } = await compare(sandbox({ "main.tf": resource(1) }), [`-with=${tool}`]);
  expect(stdout).toContain("does not print its version: No version is set for command terraform.");
});

it("starts no remote run", async () => {
  const { here, env } = await remoteWorkspace("cloud", onTestFinished);
  const result = await compare(here, [], { env });
  expect(verdicts(result)).toEqual([expect.stringMatching(/^not checked .* Its plans do not run on this machine/)]);
});

it("lets neither tool create a missing workspace", async () => {
  const methods = new Set();
  const server = createServer((request, response) => {
    methods.add(request.method);
    response.writeHead(404).end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close());
  const box = sandbox({ "main.tf": 'terraform {\n backend "consul" { path = "app" }\n}' });
  const { stdout } = await compare(box, [`-backend-config=address=127.0.0.1:${server.address().port}`], {
    env: { TF_WORKSPACE: "new", CONSUL_HTTP_ADDR: `127.0.0.1:${server.address().port}` },
  });
  expect(stdout).toContain("It has no state yet");
  expect([...methods]).toEqual(["GET"]);
});
