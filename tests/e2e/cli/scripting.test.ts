// @module-tag long
import { spawnSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";
import { runTofu } from "../../run-tofu.js";
import { cleanEnvironment } from "../../support/sandbox.js";

useOwnFolders();

const config = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" { count = 1 }\n';
const containing = (text: string): unknown => expect.stringContaining(text);

describe("command lines, as observed with Terraform 1.11.4", () => {
  const run = (line: string) => runTofu(["-dialect=terraform", ...line.split(" ")], []);

  it.each([
    ["refresh saved", { code: 1, stderr: containing("Too many command line arguments") }],
    ["destroy saved", { code: 1, stderr: containing("Destroy can't be called with a plan file") }],
    ["plan -state= -detailed-exitcode", { code: 0 }],
    ["plan -state=other", { code: 0, stdout: containing("Warning: Deprecated flag: -state") }],
    ["state list -id=other terraform_data.a", { code: 0, stdout: "" }],
    ["state list -id= terraform_data.b terraform_data.a", { stdout: "terraform_data.b[0]\nterraform_data.a\n" }],
    ["state list terraform_data.b[5]", { code: 1, stderr: containing("Unknown resource instance") }],
    ["fmt -write=false -list=false", { code: 0, stdout: config }],
  ])("%s", async (line, want) => {
    writeFileSync("main.tf", config);
    await run("apply -auto-approve");
    await run("plan -destroy -out=saved");
    expect(await run(line)).toMatchObject(want);
  });

  it.each(["graph", "modules -json", "providers schema -json"])(
    "keeps warnings out of the output of %s",
    async (line) => {
      writeFileSync("main.tf", `${config}resource "terraform_data" "c" { depends_on = ["terraform_data.a"] }\n`);
      expect((await run(line)).stdout).toMatch(/^(digraph G )?\{.*\}\n$/s);
    },
  );

  it("refreshes without a configuration and keeps the resources", async () => {
    writeFileSync("main.tf", config);
    await run("apply -auto-approve");
    rmSync("main.tf");
    expect((await run("refresh")).code).toBe(0);
    expect((await run("state list")).stdout).toBe("terraform_data.a\nterraform_data.b[0]\n");
  });

  it("counts similar compact warnings, after the plan", async () => {
    writeFileSync(
      "main.tf",
      `${config}resource "terraform_data" "c" { depends_on = ["terraform_data.a", "terraform_data.b"] }\n`,
    );
    expect((await run("plan -compact-warnings")).stdout).toContain(
      "0 to destroy.\n\nWarnings:\n\n- Quoted references are deprecated\n  on main.tf line 3 (and 1 more)\n",
    );
  });
});

describe("shell scripts", () => {
  const landform = fileURLToPath(new URL("../../../bin/landform", import.meta.url));

  it.each([
    ['echo x | TF_INPUT=0 "$0" plan', { status: 1, stdout: "", stderr: containing("No value for required variable") }],
    ['echo "yes " | "$0" apply -var v=1', { status: 0, stdout: containing("Apply complete!") }],
    ['printf "1\\n2\\n" | "$0" -dialect=terraform console', { status: 0, stdout: "2\n" }],
    ['printf "1\\n2\\n" | "$0" -dialect=tofu console', { status: 0, stdout: "1\n2\n" }],
    ['echo 1+1 | "$0" console -json-into=log >/dev/null; cat log', { stdout: containing('"@message":"2"') }],
    ['mkdir gone; cd gone; rmdir ../gone; "$0" plan', { status: 1, stderr: containing("Failed to determine current") }],
    ['TF_WORKSPACE=dev "$0" workspace new dev', { status: 0, stdout: containing("Created and switched") }],
    ['"$0" plan -var "v =1"', { status: 1, stderr: containing("There is a space between") }],
    ['"$0" validate "" && "$0" show "" && "$0" fmt ""', { status: 0, stderr: "" }],
    ['ulimit -f 0; "$0" version >out', { status: 1, stderr: "Error: write /dev/stdout: file too large\n" }],
  ])("%s", (script, want) => {
    writeFileSync("main.tf", `${config}variable "v" {}\n`);
    expect(spawnSync("sh", ["-c", script, landform], { env: cleanEnvironment(), encoding: "utf8" })).toMatchObject(
      want,
    );
  });
});
