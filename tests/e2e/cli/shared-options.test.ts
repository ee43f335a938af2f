// @module-tag long
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { beforeEach, describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";
import { runTofu } from "../../run-tofu.js";

useOwnFolders();

const run = (line: string) => runTofu(line.split(" "), []);
const config = 'resource "terraform_data" "a" { input = 1 }\noutput "o" { value = terraform_data.a.output }\n';
const withoutTimes = (text: string) => text.replaceAll(/"@timestamp":"[^"]*"/g, "");

describe("-json-into", () => {
  beforeEach(async () => {
    writeFileSync("main.tf", config);
    writeFileSync("a.tftest.hcl", 'run "a" {\n assert {\n condition = output.o == 2\n error_message = "no"\n }\n}\n');
    await run("apply -auto-approve");
    await run("plan -destroy -out=saved");
  });

  // Without locks: on a busy machine, taking one prints an extra line.
  it.each([
    "init FLAG",
    "validate FLAG",
    "plan FLAG -lock=false -replace=terraform_data.a",
    "plan FLAG -unknown",
    "apply FLAG -lock=false -auto-approve",
    "refresh FLAG -lock=false",
    "test FLAG",
    "show FLAG",
    "show FLAG saved",
    "output FLAG",
    "output FLAG o",
    "state list FLAG",
    "state show FLAG terraform_data.a",
    "state rm FLAG -lock=false -dry-run terraform_data.a",
    "workspace list FLAG",
    "import FLAG terraform_data.undeclared id",
    "force-unlock FLAG id",
    "providers lock FLAG",
    "providers mirror FLAG mirror",
    "logout FLAG example.invalid",
  ])("%s prints the text and writes the JSON", async (line) => {
    const text = await run(line.replace(" FLAG", ""));
    const json = await run(line.replace("FLAG", "-json"));
    expect(await run(line.replace("FLAG", "-json-into out.json"))).toEqual(text);
    expect(json.stdout).not.toBe("");
    expect(withoutTimes(readFileSync("out.json", "utf8"))).toBe(withoutTimes(json.stdout));
    expect(statSync("out.json").mode & 0o777).toBe(0o600);
  });

  it.each([
    ["plan -json -json-into=out.json", "Remove one of the"],
    ["plan -json-into=missing/out.json", '"missing/out.json" cannot be written'],
    ["-dialect=terraform plan -json-into=out.json", "flag provided but not defined: -json-into"],
    ["destroy -json-into=out.json", "error asking for approval"],
  ])("%s fails", async (line, message) => {
    expect(await run(line)).toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
  });

  it.skipIf(!existsSync("/dev/full"))("finishes the operation when the disk is full (needs /dev/full)", async () => {
    expect(await run("destroy -auto-approve -json-into=/dev/full")).toEqual({
      code: 1,
      stdout: expect.stringContaining("Destroy complete!"),
      stderr: expect.stringContaining("no space left on device"),
    });
  });
});

describe("-var", () => {
  const backend = 'variable "file" {}\nterraform {\n backend "local" { path = var.file }\n}\n';

  it.each(["output", "show", "state list", "state pull", "taint terraform_data.a", "workspace list", "providers"])(
    "reaches the backend configuration in %s",
    async (line) => {
      writeFileSync("main.tf", config + backend);
      await run("init -var file=s.tfstate");
      await run("apply -auto-approve -var file=s.tfstate");
      expect((await run(line)).code).toBe(1);
      expect(await run(`${line} -var file=s.tfstate`)).toMatchObject({ code: 0, stderr: "" });
    },
  );

  it("decrypts a saved plan", async () => {
    writeFileSync(
      "main.tf",
      `variable "secret" {}
terraform {
  encryption {
    key_provider "pbkdf2" "k" {
      passphrase = var.secret
      iterations = 200000
    }
    method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
    plan { method = method.aes_gcm.m }
  }
}
`,
    );
    await run("plan -var secret=0123456789abcdef -out=saved");
    expect(await run("apply -var secret=0123456789abcdef saved")).toMatchObject({ code: 0, stderr: "" });
  });

  it.each([
    ["terraform", 1],
    ["terraform-1.15", 0],
  ])("in `state pull` of %s exits with %d", async (dialect, code) => {
    expect((await run(`-dialect=${dialect} state pull -var a=b`)).code).toBe(code);
  });
});
