import type { ChildProcess } from "node:child_process";
import { readdirSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import { codeBlocks } from "../../manual/repository.js";
import { type Sandbox, sandbox } from "../../support/sandbox.js";

/** Start a command that watches. `next` waits until it is idle again, and returns what it has printed since. */
function start(box: Sandbox, argv: readonly string[]) {
  let child: ChildProcess | undefined;
  let printed = "";
  const ended = box.run([...argv, "-no-color"], {
    endInput: false,
    onStart(started) {
      child = started;
      for (const stream of [started.stdout, started.stderr])
        stream?.on("data", (chunk: Buffer) => {
          printed += chunk.toString();
        });
    },
  });
  onTestFinished(() => void child?.kill("SIGKILL"));
  return {
    async next(): Promise<string> {
      await expect.poll(() => printed, { timeout: 120_000 }).toContain("Watching for changes.");
      const text = printed;
      printed = "";
      return text;
    },
    async errors(): Promise<string> {
      child?.kill("SIGINT");
      return (await ended).stderr;
    },
    pressEnter: () => child?.stdin?.write("\n"),
    async interrupt(): Promise<number | null> {
      child?.kill("SIGINT");
      return (await ended).code;
    },
  };
}

const web = (size: string) => ({ "main.tf": `resource "terraform_data" "web" {\n  input = { size = ${size} }\n}\n` });

describe("-watch", () => {
  it("plans after each save as watch.md says, and writes nothing", async () => {
    const box = sandbox(web('"small"'));
    await box.run(["apply", "-auto-approve"]);
    const before = [readdirSync(box.directory), box.read("terraform.tfstate")];
    const watch = start(box, codeBlocks("docs/guides/watch.md", "sh").join("").trim().split(" ").slice(1));
    expect(await watch.next()).toMatch(/No changes\. Remote objects were read at [\d:]+, less than a minute ago\./);
    box.write(web("var.nothing"));
    expect(await watch.next()).toContain("No plan.");
    box.write(web('"large"'));
    expect(await watch.next()).toContain(codeBlocks("docs/guides/watch.md", "text").join(""));
    watch.pressEnter();
    expect(await watch.next()).toMatch(/Reading remote objects again\..*Same as the previous plan\./s);
    expect(await watch.interrupt()).toBe(0);
    expect([readdirSync(box.directory), box.read("terraform.tfstate")]).toEqual(before);
  });

  it("makes no plan with the variable file of another environment", async () => {
    const rootsFile = `root "." {\n  for_each = ["dev", "prod"]\n  workspace = each.key\n  var_files = ["\${each.key}.tfvars"]\n}`;
    const box = sandbox({ ...web("1"), "landform.roots.hcl": rootsFile, "dev.tfvars": "", "prod.tfvars": "" });
    const watch = start(box, ["-root=@prod", "plan", "-watch", "-var-file=dev.tfvars"]);
    expect(await watch.next()).toContain("No plan.");
    expect(await watch.errors()).toContain("Variable file of another environment");
  });

  it("follows a Terragrunt unit's source, its include and the files that its module reads", async () => {
    const root = (size: string) => `inputs = { size = "${size}" }\n`;
    const module = (name: string) =>
      `variable "size" {}\nvariable "zone" {}\nresource "terraform_data" "${name}" {\n  for_each = toset(["\${var.size} \${var.zone} \${file("note.txt")}"])\n}\n`;
    const box = sandbox({
      "root.hcl": root("small"),
      "app/main.tf": module("first"),
      "app/note.txt": "old",
      "prod/terragrunt.hcl": `include {\n  path = "../root.hcl"\n}
        terraform {
          source = "../app"
          extra_arguments "zone" {
            commands  = ["plan"]
            arguments = ["-var=zone=a"]
          }
        }`,
    });
    const watch = start(box, ["-chdir=prod", "plan", "-watch"]);
    expect(await watch.next()).toMatch(/first.*small a old/s);
    box.write({ "root.hcl": "inputs = {" });
    expect(await watch.next()).toContain("No plan.");
    box.write({ "root.hcl": root("large") });
    expect(await watch.next()).toContain("large a old");
    box.write({ "app/main.tf": module("second") });
    expect(await watch.next()).toMatch(/second.*large a old/s);
    box.write({ "app/note.txt": "new" });
    expect(await watch.next()).toContain("large a new");
    expect(await watch.interrupt()).toBe(0);
  });

  it("refuses to save a plan", async () => {
    const { code, stderr } = await sandbox(web("1")).run(["plan", "-watch", "-out=plan", "-no-color"]);
    expect([code, stderr]).toEqual([1, expect.stringContaining("Cannot use -out with -watch")]);
  });

  it("lints a module that is added below", async () => {
    const box = sandbox({ "main.tf": 'terraform {\n  required_version = ">= 1.6"\n}\n' });
    const watch = start(box, ["lint", "-watch", "-recursive"]);
    expect(await watch.next()).toContain("No findings.");
    box.write({ "modules/new/main.tf": "locals {\n  idle = 1\n}\n" });
    expect(await watch.next()).toMatch(/^(?!.*No findings).*idle/s);
    expect(await watch.interrupt()).toBe(0);
  });

  it("measures the coverage anew in each round", async () => {
    const test = (on: boolean) => ({ "a.tftest.hcl": `run "one" {\n  variables { on = ${on} }\n}\n` });
    const box = sandbox({ "main.tf": 'variable "on" {}\noutput "o" { value = var.on ? 1 : 2 }\n', ...test(true) });
    const watch = start(box, ["test", "-watch", "-coverage-report=lcov.info"]);
    expect(await watch.next()).toContain("the false side was never chosen");
    box.write(test(false));
    expect(await watch.next()).toContain("the true side was never chosen");
    expect(box.read("lcov.info")).toContain("BRDA:2,0,0,0\nBRDA:2,0,1,1\n");
    expect(await watch.interrupt()).toBe(0);
  });

  it("runs a test file that is added in a new directory", async () => {
    const box = sandbox(web("1"));
    const watch = start(box, ["test", "-watch"]);
    expect(await watch.next()).toContain("0 passed");
    box.write({ "tests/a.tftest.hcl": 'run "one" {}\n' });
    expect(await watch.next()).toContain("1 passed");
    expect(await watch.interrupt()).toBe(0);
  });
});
