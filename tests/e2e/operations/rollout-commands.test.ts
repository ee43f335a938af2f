// @module-tag long
import process from "node:process";
import { afterEach, expect, it, vi } from "vitest";
import { open, type ProjectEvent } from "../../../packages/apps/landform/src/index.js";
import { runInProcess } from "../../run-tofu.js";
import { fleet, rollingSteps, rolloutRule, stepsIn } from "../../support/rolling-fleet.js";
import { cleanEnvironment, sandbox } from "../../support/sandbox.js";

vi.setConfig({ testTimeout: 120_000 });
const startDirectory = process.cwd();
afterEach(() => process.chdir(startDirectory));

/** Apply `files` with the first image, and then write them with the second. */
async function withNewImage(files: (image: string) => Record<string, string>, flags = "") {
  const box = sandbox({ ".git/HEAD": "", ...files("1") });
  const run = async (command: string, wantedCode = 0) => {
    process.chdir(box.directory);
    const env = cleanEnvironment({ LANDFORM_DIALECT: "terraform" });
    const { code, stdout, stderr } = await runInProcess(["landform", ...command.trim().split(" ")], env);
    expect(code, stdout + stderr).toBe(wantedCode);
    return stdout + stderr;
  };
  await run(`init ${flags}`);
  expect(await run(`apply -auto-approve ${flags}`)).not.toContain("Rollout");
  box.write(files("2"));
  return { box, run };
}

const oneRoot = (image: string) => ({ "main.tf": fleet(image), "landform.hcl": rolloutRule });
const waves = [0, 1, 2].map((key) => ({ members: [{ address: `terraform_data.node[${key}]`, standing: "sound" }] }));
const rollout = { label: "terraform_data.node", size: 1, waves, checks: [] };
const document = { ...rollout, after_last_wave: ["terraform_data.balancer"], gone_during_waves: [] };
const jsonLines = (text: string, type: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line))
    .filter((line) => line.type === type);

it("every view of a saved plan lists its waves, and its apply follows them", async () => {
  const { run } = await withNewImage(oneRoot);
  expect(await run("plan -out=saved")).toContain(`
Rollout of terraform_data.node: 3 waves, 1 member at a time
  Wave 1: terraform_data.node[0]
  Wave 2: terraform_data.node[1]
  Wave 3: terraform_data.node[2]
  Only after the last wave: terraform_data.balancer
`);
  for (const view of ["-no-color", "-summary", "-markdown", "-html"])
    expect((await run(`show ${view} saved`)).replaceAll(/[\s`]+/g, " ")).toMatch(
      /Wave 3: terraform_data.node\[2\].* last wave: terraform_data.balancer/,
    );
  expect(JSON.parse(await run("show -json saved")).rollouts).toEqual([document]);
  expect(jsonLines(await run("plan -json"), "planned_rollout")).toMatchObject([{ rollout: document }]);
  expect(stepsIn(await run("apply saved"))).toEqual(rollingSteps);
});

it("apply -json reports each wave", async () => {
  const { run } = await withNewImage(oneRoot);
  expect(jsonLines(await run("apply -json -auto-approve"), "wave_start").map(({ wave }) => wave)).toEqual(
    [0, 1, 2].map((key) => ({
      label: rollout.label,
      number: key + 1,
      count: 3,
      members: [`${rollout.label}[${key}]`],
    })),
  );
});

const backend = 'terraform {\n backend "local" {}\n}\n';
const twoRoots = (output: string) => (image: string) => ({
  "image/main.tf": `${backend}resource "terraform_data" "image" { input = ${image} }
    output "id" { value = terraform_data.image.${output} }`,
  "app/main.tf": `${backend}data "terraform_remote_state" "image" {
      backend = "local"
      config  = { path = "../image/terraform.tfstate" }
    }\n${fleet("data.terraform_remote_state.image.outputs.id")}`,
  "app/landform.hcl": rolloutRule,
});
const units = (image: string) => ({
  "module/main.tf": `variable "image" {}\n${fleet("var.image")}`,
  "app/terragrunt.hcl": `terraform { source = "../module" }\ninputs = { image = ${image} }`,
  "app/landform.hcl": rolloutRule,
});

it.each([
  ["a known output of another root", twoRoots("input")],
  ["the input of a Terragrunt unit", units],
])("-all rolls out %s, also from a saved plan", async (_, files) => {
  const { box, run } = await withNewImage(files, "-all");
  expect(stepsIn(await run("apply -all -auto-approve"))).toEqual(rollingSteps);
  box.write(files("3"));
  expect(await run("plan -all -out=saved")).toContain("Rollout of terraform_data.node: 3 waves");
  const output = await run("apply -all saved");
  expect(stepsIn(output)).toEqual(rollingSteps);
  expect(output).toContain("[app] Rollout of terraform_data.node: wave 2 of 3: terraform_data.node[1]\n");
});

it("-all rolls out an unknown output of another root once that is known", async () => {
  const { run } = await withNewImage(twoRoots("output"), "-all");
  expect(stepsIn(await run("apply -all -auto-approve"))).toEqual(rollingSteps);
});

it("a member that may be down fails its root's apply, and neither a plan nor another root", async () => {
  const app = (image: string) => ({
    "app/main.tf": `${backend}resource "terraform_data" "node" {
      count            = 2
      triggers_replace = ${image}
      provisioner "local-exec" { command = "true" }
      provisioner "local-exec" {
        when    = destroy
        command = "false"
      }
    }`,
    "app/landform.hcl": 'lifecycle "terraform_data.node" { rollout = 1 }',
  });
  const { box, run } = await withNewImage(app, "-all");
  await run("apply -all -auto-approve", 1);
  box.write({ ...app("1"), "dns/main.tf": `${backend}resource "terraform_data" "record" {}` });
  await run("init -all");
  const summary = "A member of terraform_data.node may be down";
  expect(await run("-chdir=app plan -no-color -detailed-exitcode -out=saved", 2)).toContain(`Warning: ${summary}`);
  expect(JSON.parse(await run("-chdir=app show -json saved"))).toMatchObject({ applyable: true });
  const output = await run("apply -all -no-color -auto-approve", 1);
  expect(output).toContain(`[app] Error: ${summary}`);
  expect(output).toContain("[dns] terraform_data.record: Creation complete");
  await run("-chdir=app apply -auto-approve -target=terraform_data.node[0]");
  await run("plan -all -detailed-exitcode");
});

it("a Terragrunt unit rolls out alone", async () => {
  const { run } = await withNewImage(units, "-all");
  expect(stepsIn(await run("-chdir=app apply -auto-approve"))).toEqual(rollingSteps);
});

it("a TypeScript configuration rolls out", async () => {
  const { run } = await withNewImage((image) => ({
    "main.tf.ts": `import { expr, resource } from "landform/config";
      resource("terraform_data", "node", { count: 3, triggers_replace: ${image} });
      resource("terraform_data", "balancer", { input: expr\`terraform_data.node[*].id\` });`,
    "landform.hcl": rolloutRule,
  }));
  await run("plan -out=saved");
  expect(stepsIn(await run("apply saved"))).toEqual(rollingSteps);
});

it("the library lists the waves and reports their starts", async () => {
  const { box } = await withNewImage(oneRoot);
  let output = "";
  await using project = await open({ directory: box.directory, onOutput: (text) => (output += text) });
  const plan = await project.plan();
  expect(plan.rollouts).toEqual([{ ...rollout, afterLastWave: ["terraform_data.balancer"], goneDuringWaves: [] }]);
  const events: ProjectEvent[] = [];
  await project.apply(plan, { onEvent: (event) => events.push(event) });
  expect(stepsIn(output)).toEqual(rollingSteps);
  expect(events.filter(({ kind }) => kind === "waveStart")).toMatchObject([1, 2, 3].map((number) => ({ number })));
});

it("only a target on the member ends the hold after its failed deletion", async () => {
  const files = (image: string) => ({
    "main.tf": `resource "terraform_data" "node" {
      count            = 3
      triggers_replace = ${image}
      provisioner "local-exec" { command = "exit 0" }
      provisioner "local-exec" {
        when    = destroy
        command = "exit \${count.index % 2}"
      }
    }
    resource "terraform_data" "other" {}`,
    "landform.hcl": rolloutRule,
  });
  const { box, run } = await withNewImage(files);
  await run("apply -auto-approve", 1);
  box.write(files("1"));
  for (const command of [
    "apply -auto-approve -refresh-only",
    "refresh",
    "destroy -auto-approve -target=terraform_data.other",
    "import terraform_data.other id",
  ]) {
    await run(command);
    expect(await run("plan", 1), command).toContain("apply -target='terraform_data.node[1]'");
  }
  await run("plan -detailed-exitcode -out=saved -target=terraform_data.node[1]", 2);
  await run("apply saved");
  expect(await run("apply -auto-approve")).toContain("Wave 1: terraform_data.node[0]");
});
