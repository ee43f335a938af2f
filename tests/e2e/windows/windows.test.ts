// @module-tag release
import { createHash } from "node:crypto";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { tarOf, zipOf } from "../../support/archives.js";
import { openWindows, repository, windowsPath, withoutGo, withoutWindows } from "./windows-machine.js";

let windows: ReturnType<typeof openWindows>;
beforeAll(() => {
  if (!withoutWindows) windows = openWindows();
});
beforeEach(({ skip }) => skip(withoutWindows !== undefined, withoutWindows));
afterAll(() => windows?.close());

const apply = ["apply", "-auto-approve", "-no-color"];
const slashed = (text) => text.replaceAll("\\", "/");
const hcl = JSON.stringify;

function outputsIn(state) {
  return Object.fromEntries(Object.entries(JSON.parse(state).outputs).map(([name, { value }]) => [name, value]));
}

/** A resource that runs a batch file with these lines when it is created. */
function runningBatch(box, ...lines) {
  box.write("run.cmd", `@echo off\n${lines.join("\n")}\nexit /b 0\n`);
  return 'resource "terraform_data" "batch" {\n  provisioner "local-exec" { command = ".\\\\run.cmd" }\n}\n';
}

describe("on Windows", () => {
  it("runs the main job", () => {
    const box = windows.directory("main job é");
    cpSync(path.join(repository, "examples", "quickstart"), box.path, { recursive: true });
    box.landform(["init"]);
    box.landform(["plan", "-out=.\\tfplan"]);
    expect(box.has("terraform.tfstate")).toBe(false);
    expect(box.landform(["apply", "-no-color", `${box.name}\\tfplan`])).not.toContain("Warning");
    expect(readdirSync(path.join(box.path, "greetings"))).not.toEqual([]);
    box.landform(["plan", "-detailed-exitcode", "-out=NUL"]);
    box.landform(["destroy", "-auto-approve"]);
    expect(readdirSync(path.join(box.path, "greetings"))).toEqual([]);
    expect(JSON.parse(box.read("terraform.tfstate")).resources).toEqual([]);
    expect(JSON.parse(box.read("terraform.tfstate.backup")).resources).not.toEqual([]);
    expect(readdirSync(box.path).filter((name) => /lock\.info|journal|staged|tmp|NUL/.test(name))).toEqual([]);
  });

  it("computes path functions as Go does there", ({ skip }) => {
    skip(withoutGo !== undefined, withoutGo);
    const starts = [
      "",
      "/",
      "\\",
      "C:\\",
      "c:/",
      "Z:",
      "Y:",
      "\\\\host\\share\\",
      "//host/share/",
      "\\\\?\\C:\\",
      "..\\",
    ];
    const ends = ["", ".", "..", "a", "a/b", "a\\b\\", "a//b/../c.txt", "../../x", "./a b/é", ".hidden", "a/b."];
    const paths = [...starts.flatMap((start) => ends.map((end) => start + end)), "\\\\host\\share", "a/../b:c"];
    const box = windows.directory("paths/app", {
      "paths.json": hcl(paths),
      "main.tf":
        'output "all" {\n  value = { for p in jsondecode(file("paths.json")) : p => [basename(p), dirname(p), abspath(p), pathexpand("~/${p}")] }\n}\n',
    });
    box.landform(apply);
    const expected = JSON.parse(box.run(windows.build("windows"), "paths", "paths.json").output);
    expect(outputsIn(box.read("terraform.tfstate")).all).toEqual(expected);
  });

  it("takes drive letters and backslashes in sources, flags and file functions", () => {
    const whereAmI = 'output "path" { value = path.module }\n';
    const top = windows.directory("sources", {
      "shared/main.tf": whereAmI,
      "package/inner/main.tf": whereAmI,
      "package.zip": zipOf([{ name: "inner/main.tf", content: whereAmI }]),
      "package.tgz": gzipSync(tarOf([{ name: "inner/main.tf", content: whereAmI }])),
      "app/modules/a/main.tf": 'module "b" { source = "..\\\\b" }\noutput "path" { value = module.b.path }\n',
      "app/modules/b/main.tf": whereAmI,
      "app/files/one.txt": "1",
      "app/files/deep/two.txt": "${x}\n",
      "app/vars/dev.tfvars": 'stage = "dev"\n',
      "app/checks/unit/a.tftest.hcl":
        'run "a" {\n  command = plan\n  module { source = ".\\\\modules\\\\b" }\n  assert {\n    condition = output.path == "modules/b"\n    error_message = output.path\n  }\n}\n',
    });
    const sources = {
      nested: ".\\modules\\a",
      beside: "..\\shared",
      drive: `${top.name}\\shared`,
      below: `${slashed(top.name)}/package//inner`,
      zip: `${top.name}\\package.zip//inner`,
      url: `file:///${slashed(top.name)}/package.tgz//inner`,
    };
    const calls = Object.entries(sources).map(([name, source]) => `module "${name}" { source = ${hcl(source)} }\n`);
    top.write(
      "app/main.tf",
      String.raw`${calls.join("")}
variable "stage" {}
output "modules" { value = [${Object.keys(sources).map((name) => `module.${name}.path`)}] }
output "paths" { value = [path.cwd, basename(path.cwd), path.root, abspath(path.root), dirname("a/b/c")] }
output "sets" { value = [fileset("files", "**"), fileset(".\\files", "deep\\*.txt"), fileset(abspath("files"), "*")] }
output "texts" {
  value = [file("files.\\one.txt. "), file(abspath("FILES/one.txt")), templatefile("files\\deep\\two.txt", { x = var.stage })]
}
output "heredoc" {
  value = <<-END
    a
  END
}
`,
    );
    const inApp = (...args) => top.landform([`-chdir=${top.name}\\app`, ...args]);
    inApp("init", "-test-directory=checks\\unit");
    inApp("plan", "-var-file=vars\\dev.tfvars", "-state=states\\dev.tfstate", `-out=${top.name}\\saved.tfplan`);
    inApp("apply", "-state=states\\dev.tfstate", "..\\saved.tfplan");
    const installed = ["drive", "below/inner", "zip/inner", "url/inner"].map((name) => `.terraform/modules/${name}`);
    expect(outputsIn(top.read("app/states/dev.tfstate"))).toEqual({
      modules: ["modules/b", "../shared", ...installed],
      paths: [slashed(top.name), "sources", ".", `${slashed(top.name)}/app`, "a\\b"],
      sets: [["deep/two.txt", "one.txt"], ["deep/two.txt"], ["one.txt"]],
      texts: ["1", "1", "dev\r\n"],
      heredoc: "a\r\n",
    });
    const { Modules } = JSON.parse(top.read("app/.terraform/modules/modules.json"));
    expect(Modules.map(({ Dir }) => Dir)).toEqual(expect.arrayContaining(["modules/a", "modules/b", ...installed]));
    expect(inApp("test", "-no-color", "-test-directory=checks\\unit", "-filter=checks\\unit\\a.tftest.hcl")).toContain(
      "1 passed",
    );
  });

  it("keeps workspaces and modules apart whose names differ only in letter case", () => {
    const box = windows.directory("letter case", {
      "one/main.tf": "",
      "two/main.tf": "",
      "terraform.tfstate.d/dev/terraform.tfstate": "",
    });
    const call = (name, source) => `module "${name}" { source = ${hcl(`${box.name}\\${source}`)} }\n`;
    const refusal = (what) => ({
      code: 1,
      output: expect.stringContaining(`${what} names differ only in letter case`),
    });
    expect(box.start(["workspace", "new", "DEV"])).toEqual(refusal("Workspace"));
    box.write("main.tf", call("VPC", "one") + call("vpc", "two"));
    expect(box.start(["get"])).toEqual(refusal("Module"));
    // The directory of a renamed call no longer holds the code that its old record names.
    const earlier = { Key: "VPC", Source: "earlier", Dir: ".terraform/modules/VPC" };
    box.write(".terraform/modules/modules.json", hcl({ Modules: [earlier] }));
    box.write("main.tf", call("vpc", "two"));
    box.landform(["get"]);
    expect(JSON.parse(box.read(".terraform/modules/modules.json")).Modules.map(({ Key }) => Key)).toEqual(["", "vpc"]);
  });

  it("reads a name that ends in a dot or space without it, and writes none", () => {
    const box = windows.directory("dots", {
      "main.tf": 'module "m" { source = "./mod." }\noutput "o" { value = module.m.o }\n',
      "mod/main.tf": 'output "o" { value = 1 }\n',
    });
    const env = { TF_DATA_DIR: "data." };
    box.landform(["init"], env);
    box.landform([...apply, "-state=states.\\dev.tfstate. "], env);
    expect(outputsIn(box.read("states/dev.tfstate"))).toEqual({ o: 1 });
    const refusal = { code: 1, output: expect.stringContaining("Windows drops") };
    expect(box.start(["plan", "-no-color", "-out=tfplan."], env)).toEqual(refusal);
    expect(box.start(["workspace", "new", "dev."], env)).toEqual(refusal);
    expect(readdirSync(box.path).sort()).toEqual(["data", "main.tf", "mod", "states"]);
  });

  it("looks for an AWS single sign-on token below USERPROFILE, whatever HOME is", () => {
    const portal = "https://portal.test";
    const token = `.aws/sso/cache/${createHash("sha1").update(portal).digest("hex")}.json`;
    const box = windows.directory("sign-on", {
      "main.tf": 'terraform {\n  backend "s3" {\n    bucket = "b"\n    key = "k"\n    region = "us-east-1"\n  }\n}\n',
      config: `[default]\nsso_start_url = ${portal}\nsso_region = us-east-1\nsso_account_id = 1\nsso_role_name = r\n`,
      [token]: hcl({ accessToken: "old", expiresAt: "2020-01-01T00:00:00Z" }),
      // Wine sets both variables itself.
      "env.cjs": 'Object.assign(process.env, { USERPROFILE: __dirname, HOME: "C:/other", AWS_CONFIG_FILE: "config" });',
    });
    expect(box.node("-r", "./env.cjs", windows.command[1], "init", "-no-color").output).toMatch(/Token\s+is\s+expired/);
  });

  it("runs local-exec through cmd.exe", () => {
    const box = windows.directory("exec", {
      "sub dir/say.cmd": "@echo batch %1\n",
      "main.tf": String.raw`resource "terraform_data" "a" {
  provisioner "local-exec" {
    command     = "echo %GREETING%> out.txt && echo done"
    working_dir = ".\\sub dir"
    environment = { greeting = "hello" }
  }
  provisioner "local-exec" {
    interpreter = ["sub dir\\say.cmd"]
    command     = "word"
  }
  provisioner "local-exec" { command = "exit 3" }
}
`,
    });
    const { code, output } = box.start(apply);
    expect(box.read("sub dir/out.txt").trim()).toBe("hello");
    expect(output).toContain("terraform_data.a (local-exec): done\n");
    expect(output).toContain("terraform_data.a (local-exec): batch word\n");
    expect(output).toContain("exit status 3");
    expect(code).toBe(1);
  });

  it("excludes other runs and other tools from a local state, and is excluded by them", ({ skip }) => {
    skip(withoutGo !== undefined, withoutGo);
    const standIn = windows.build("windows");
    const box = windows.directory("locks");
    const second = `${windows.command.map((word) => `"${word}"`).join(" ")} plan -no-color`;
    box.write("main.tf", runningBatch(box, `"${windowsPath(standIn)}" lock terraform.tfstate`, second));
    const during = box.landform(apply);
    expect(during).toMatch(/stand-in: open terraform\.tfstate: /);
    expect(during).toMatch(/Error acquiring the state lock[\s\S]*OperationTypeApply/);
    const { code, output } = box.run(standIn, "lock", "terraform.tfstate", ...windows.command, "plan", "-no-color");
    expect(output).toMatch(/stand-in: locked[\s\S]*Error acquiring the state lock/);
    expect(code).toBe(1);
  });

  it("frees the lock of a killed run, and recovers its journal", () => {
    const box = windows.directory("killed", {
      "start.cjs": `require("node:fs").writeFileSync("pid.txt", String(process.pid));
process.argv.splice(1, 1, ${hcl(windows.command[1])});
require(process.argv[1]);`,
      "kill.cjs": 'process.kill(Number(require("node:fs").readFileSync("pid.txt", "utf8")));',
    });
    const first = 'resource "terraform_data" "first" {}\n';
    const killing = runningBatch(box, `"${windows.command[0]}" kill.cjs`);
    box.write("main.tf", first + killing.replace("{\n", "{\n  input = terraform_data.first.id\n"));
    // Wine does not always pass on the exit code of a killed process.
    const { output } = box.node("start.cjs", ...apply);
    expect(output).not.toContain("batch: Creation complete");
    expect(box.has("terraform.tfstate.journal")).toBe(true);
    box.write("main.tf", first);
    box.landform(apply);
    const [, id] = /first: Creation complete .*\[id=(.*)\]/.exec(output) ?? [];
    expect(JSON.parse(box.read("terraform.tfstate")).resources).toMatchObject([
      { instances: [{ attributes: { id } }] },
    ]);
  });

  it("installs and runs a Go provider", ({ skip }) => {
    skip(withoutGo !== undefined, withoutGo);
    const content = readFileSync(windows.build("sdk"));
    const box = windows.directory("provider", {
      "mirror/landform.test/fixtures/sdk/terraform-provider-sdk_1.0.0_windows_amd64.zip": zipOf([
        { name: "terraform-provider-sdk_v1.0.0.exe", content },
        { name: "docs/a.txt", content: "a" },
      ]),
      "main.tf": `terraform {
  required_providers {
    sdk = { source = "landform.test/fixtures/sdk" }
  }
}
resource "sdk_thing" "a" { name = basename(path.cwd) }
output "id" { value = sdk_thing.a.id }
`,
    });
    box.landform(["init", "-plugin-dir=.\\mirror"]);
    const sha256 = (bytes, encoding) => createHash("sha256").update(bytes).digest(encoding);
    const listing = `${sha256("a", "hex")}  docs/a.txt\n${sha256(content, "hex")}  terraform-provider-sdk_v1.0.0.exe\n`;
    expect(box.read(".terraform.lock.hcl")).toContain(`"h1:${sha256(listing, "base64")}"`);
    box.landform(apply);
    expect(outputsIn(box.read("terraform.tfstate"))).toEqual({ id: "p-provider" });
  });

  it("plans and applies many roots", () => {
    const box = windows.directory("roots", {
      "modules/name/main.tf": 'output "path" { value = path.module }\n',
      "envs/shared/main.tf": 'resource "terraform_data" "once" {}\n',
      "envs/net/Terraform.TFVARS": 'here = "set"\n',
      "envs/net/main.tf": `terraform {
  backend "local" {}
}
variable "here" { default = "unset" }
module "name" { source = "../../modules/name" }
module "shared" { source = "../SHARED" }
resource "terraform_data" "a" { input = [basename(path.cwd), module.name.path, path.root, var.here] }
output "net" { value = terraform_data.a.output }
`,
      "envs/app/main.tf": String.raw`data "terraform_remote_state" "net" {
  backend = "local"
  config  = { path = "..\\NET\\terraform.tfstate" }
}
output "app" { value = data.terraform_remote_state.net.outputs.net }
`,
    });
    const env = { tf_data_dir: "data" };
    box.landform(["init", "-all"], env);
    expect(box.has("envs/net/data/modules/modules.json")).toBe(true);
    box.landform(["plan", "-all", "-out=all.tfplan"], env);
    box.landform(["apply", "-all", "all.tfplan"], env);
    expect(outputsIn(box.read("envs/app/terraform.tfstate"))).toEqual({
      app: ["net", "../../modules/name", ".", "set"],
    });
    expect(box.has("envs/shared/terraform.tfstate")).toBe(false);
    box.landform(["plan", "-all", "-detailed-exitcode", "-root=.\\envs\\net", "-root=envs\\app"], env);
  });

  it("applies Terragrunt units", () => {
    const unit = (rest) => `include "root" { path = find_in_parent_folders("root.hcl") }
terraform {
  source = "../../..//modules/echo"
  after_hook "note" {
    commands = ["apply"]
    execute  = ["cmd", "/C", "echo hook ran"]
  }
}
${rest}
`;
    const box = windows.directory("terragrunt", {
      "modules/inner/main.tf": "",
      "modules/echo/main.tf":
        'module "inner" { source = "../inner" }\nvariable "text" {}\nvariable "key" {}\noutput "text" { value = "${var.key}: ${var.text}" }\n',
      "live/root.hcl": `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "\${get_parent_terragrunt_dir()}/.states/\${path_relative_to_include()}.tfstate" }
}
inputs = { key = path_relative_to_include() }
`,
      "live/dev/net/terragrunt.hcl": unit('inputs = { text = get_env("stage", basename(get_terragrunt_dir())) }'),
      "live/dev/app/terragrunt.hcl": unit(
        'dependency "net" { config_path = "..\\\\NET" }\ninputs = { text = dependency.net.outputs.text }',
      ),
    });
    expect(box.landform(["-chdir=live", ...apply, "-all"])).toContain("hook ran");
    expect(outputsIn(box.read("live/.states/dev/app.tfstate"))).toEqual({ text: "dev\\app: dev\\net: net" });
    box.landform(["-chdir=live\\dev\\net", "plan", "-detailed-exitcode"], { STAGE: "other" });
    expect(box.landform(["-chdir=live\\dev\\app", "output", "-raw", "text"])).toContain("dev\\app: dev\\net: net");
  });

  it("applies TypeScript, and names its lines in errors", () => {
    const box = windows.directory("type script", {
      "tsconfig.json": hcl({ compilerOptions: { paths: { "@lib/*": ["./lib/*"] } } }),
      "lib/names.ts": "export const shout = (text: string): string => text.toUpperCase();\n",
      "node_modules/twice/package.json": hcl({ name: "twice", type: "module", exports: "./index.js" }),
      "node_modules/twice/index.js": "export const twice = (text) => text + text;\n",
      "modules/child/main.tf.ts":
        'import { output, ref } from "landform/config";\noutput("path", ref("path.module"));\n',
      "main.tf.ts": `import { compute, module, output, resource } from "landform/config";
import { shout } from "@lib/names";
import { twice } from "twice";
const a = resource("terraform_data", "a", { input: shout("a") });
output("text", compute([a.output], ([text]) => twice(text)));
output("child", module("child", { source: "./modules/child" }).path);
`,
    });
    box.landform(["init"]);
    box.landform(["plan", "-out=tfplan"]);
    box.landform(["apply", "tfplan"]);
    expect(outputsIn(box.read("terraform.tfstate"))).toEqual({ text: "AA", child: "modules/child" });
    box.write("lib/names.ts", 'export function shout(): never {\n  throw new Error("too loud");\n}\n');
    expect(box.start(["validate", "-no-color"]).output).toMatch(/on lib\/names\.ts line 2[\s\S]*too loud/);
  });

  it("runs the library on a directory with a drive letter", () => {
    const library = `file:///${slashed(windows.library)}`;
    const box = windows.directory("library", {
      "infra/child/main.tf": 'output "path" { value = path.module }\n',
      "infra/main.tf":
        'module "child" { source = "./child" }\noutput "paths" { value = [path.cwd, module.child.path] }\n',
      "broken/main.tf": 'output "a" { value = nowhere.b }\n',
      "run.mjs": `import { open } from ${hcl(library)};
const project = await open({ directory: "infra" });
await project.apply(await project.plan());
await open({ directory: "broken" }).then((broken) => broken.plan()).catch((error) => console.log(error.message));
`,
    });
    expect(box.node("run.mjs").output).toContain('output "a" { value = nowhere.b }');
    expect(outputsIn(box.read("infra/terraform.tfstate"))).toEqual({ paths: [`${slashed(box.name)}/infra`, "child"] });
  });
});
