// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { codeBlocks, read, repository } from "../../manual/repository.js";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { newUser } from "../../support/installed-command.js";
import { haveTerraform, landform, sandbox } from "../../support/sandbox.js";
import { followTutorial } from "../../support/tutorial.js";
import { shellIn } from "./shell.js";

async function stateServer() {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  const [block = ""] = codeBlocks("docs/guides/remote-state.md", "hcl");
  return { server, backend: block.replaceAll("https://state.example.com", server.url) };
}

it("the tutorial works as it is written", async () => {
  const user = newUser(() => [process.execPath, landform]);
  await followTutorial(user, user.run);
  expect(user.read("moved.tf")).toContain("local_file.welcome");
  expect(await user.run("lint")).toBe("");
});

it("the README shows the error that the manual checks", () => {
  const [error] = codeBlocks("README.md", "text");
  expect(read("docs/guides/debugging-expressions.md")).toContain(error);
});

it("the README's TypeScript applies in the project that it starts", async () => {
  const box = sandbox();
  const shell = shellIn(box);
  await shell(/landform new [^`]+/.exec(read("README.md"))?.[0]);
  box.write({ "infra/servers.tf.ts": codeBlocks("README.md", "ts").join("") });
  const printed = await shell("cd infra && landform init && landform apply -auto-approve");
  expect(printed).toMatch(/^blog = "https:\/\/blog-[a-z-]+\.example\.com"$/m);
  expect(printed).toMatch(/^shop = "https:\/\/shop-[a-z-]+\.example\.com"$/m);
});

it("the examples pass lint", async () => {
  const printed = await shellIn(sandbox())(`landform -chdir="${repository}/examples" lint -recursive`);
  expect(printed.match(/^(Warning|Error): .*/gm)).toEqual(["Warning: TypeScript files are not checked"]);
});

it("encryption.md encrypts an existing state", async () => {
  const box = sandbox({ "main.tf": 'resource "terraform_data" "a" { input = "plain" }' });
  const shell = shellIn(box);
  await shell("landform apply -auto-approve");
  box.write({ "encryption.tf": codeBlocks("docs/guides/encryption.md", "hcl").join("") });
  await shell(codeBlocks("docs/guides/encryption.md", "sh").join(""));
  expect(Object.keys(JSON.parse(box.read("terraform.tfstate")))).toContain("encrypted_data");
});

it("secrets.md hides a copy, says why, and shows it on request", async () => {
  const shell = shellIn(sandbox({ "main.tf": codeBlocks("docs/guides/secrets.md", "hcl").join("") }));
  const [apply, show] = codeBlocks("docs/guides/secrets.md", "sh");
  expect(await shell(apply)).toContain(codeBlocks("docs/guides/secrets.md", "text").join("").trim());
  expect(await shell(show)).toContain('url = "postgresql://app:s3cret-42@db"');
});

it("install.md and remote-state.md lead from nothing to a remote state, and through a killed apply", async () => {
  const box = sandbox({ "main.tf": codeBlocks("docs/getting-started/tutorial.md", "hcl")[0] ?? "" });
  const shell = shellIn(box);
  const [link] = codeBlocks("docs/getting-started/install.md", "sh");
  await shell(codeBlocks("docs/getting-started/tutorial.md", "sh")[0]);
  expect(await shell(link)).toContain("Terraform v1.11.4");

  const { server, backend } = await stateServer();
  box.write({ "backend.tf": backend });
  expect(await shell(codeBlocks("docs/guides/remote-state.md", "sh").join(""))).toContain("No changes.");
  expect(server.states.get("/network")).toContain("random_pet");

  const bootsIn = (time: string) => ({ "server.tf": `resource "time_sleep" "server" { create_duration = "${time}" }` });
  box.write(bootsIn("5m"));
  await shell(`landform init
    landform apply -auto-approve > log 2>&1 &
    until grep -qs 'server: Creating' log; do kill -0 $!; sleep 0.1; done
    kill -KILL $!`);
  box.write(bootsIn("0s"));
  expect(server.locks.size).toBe(1);
  rmSync(path.join(box.directory, ".terraform"), { recursive: true });

  await shell(`landform init && landform force-unlock -force ${JSON.parse([...server.locks.values()][0]).ID}`);
  expect(await shell("landform plan")).toContain("Warning: An earlier run was interrupted");
  expect(await shell("landform apply -auto-approve")).toContain("Apply complete! Resources: 1 added");
  expect(server.locks.size).toBe(0);
});

it.skipIf(!haveTerraform)(
  "from-terraform.md and other-pipelines.md take a state from Terraform and back (needs terraform)",
  async () => {
    const { server, backend } = await stateServer();
    const resource = (input: string) => ({ "main.tf": `resource "terraform_data" "a" { input = "${input}" }` });
    const box = sandbox({ "backend.tf": backend, ...resource("first") });
    const shell = shellIn(box);
    await shell("terraform init && terraform apply -auto-approve");
    const [trial, change, all, back, ...untested] = codeBlocks("docs/getting-started/from-terraform.md", "sh");
    expect(untested).toEqual([]);

    const before = server.states.get("/network");
    expect(await shell(trial)).toContain("1 same, 0 different, 0 not checked.");
    expect(server.states.get("/network")).toBe(before);

    box.write(resource("second"));
    expect(await shell(`export LANDFORM_DIALECT=terraform\n${change}`)).toContain("0 added, 1 changed");
    expect(box.read("before-landform.tfstate")).toContain("first");

    box.write(resource("third"));
    const [planStep, applyStep] = codeBlocks("docs/guides/other-pipelines.md", "sh");
    await shell(planStep);
    expect(await shell(applyStep)).toContain("0 added, 1 changed");
    expect(box.read("comment.md")).toContain("terraform_data.a");

    expect(await shell(all)).toContain("No changes");
    expect(await shell(back)).toContain("No changes.");
  },
);

it("the example of cli.md applies a variable from the environment", async () => {
  const box = sandbox({ "infra/main.tf": 'variable "size" { type = number }\noutput "size" { value = var.size }' });
  expect(await shellIn(box)(codeBlocks("docs/reference/cli.md", "sh").join(""))).toMatch(/Outputs:\s+size = 2/);
});

it("lint.md works as it is written", async () => {
  const box = sandbox();
  const shell = shellIn(box);
  for (const file of codeBlocks("docs/guides/lint.md", "hcl").slice(0, 3)) {
    const [first = "", ...lines] = file.split("\n");
    box.write({ [first.slice(2)]: lines.join("\n") });
  }
  const commands = ["docs/guides/lint.md", "docs/reference/lint-rules.md"].flatMap((page) => codeBlocks(page, "sh"));
  const printed = await shell(commands.join(""));
  for (const text of [...codeBlocks("docs/guides/lint.md", "text"), "exit code 2"]) expect(printed).toContain(text);
});
