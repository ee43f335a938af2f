// @module-tag long
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { repository, root } from "../../../packages/apps/ci/src/testdata/repository.js";
import { open, openAll } from "../../../packages/apps/landform/src/index.js";
import { lostFile, volumeWithFile } from "../../support/lost-file.js";
import { cleanEnvironment, sandbox } from "../../support/sandbox.js";

const summary = "Objects were lost with a replaced object";
const [address] = lostFile.addresses;

/** The first apply of the second generation has failed, because it has lost the file. */
async function afterLoss() {
  const box = sandbox({ "main.tf": volumeWithFile("note") });
  const run = async (line, ...more) => {
    const { code, stdout, stderr } = await box.run([...line.split(" "), ...more], {
      env: { TF_CLI_ARGS: "-no-color", LANDFORM_DIALECT: "terraform-1.15" },
    });
    return { code, text: stdout + stderr };
  };
  await run("apply -auto-approve");
  box.write({ "main.tf": volumeWithFile("note", 2) });
  expect(await run("apply -auto-approve")).toEqual(ending(1, `\n  landform state recover -discard '${address}'\n`));
  return { box, run };
}

const ending = (code, text) => ({ code, text: expect.stringContaining(text) });

it("fails a plan without changes, saved or not, until the object is restored", async () => {
  const { run } = await afterLoss();
  expect(await run("plan -refresh=false -detailed-exitcode -out=saved")).toEqual(ending(2, `${address}: was gone`));
  expect(JSON.parse((await run("show -json saved")).text)).toMatchObject({ applyable: true });
  expect(await run("apply saved")).toEqual(ending(1, summary));
  // There is nothing to approve.
  expect(await run("apply -refresh=false -input=false")).toEqual(ending(1, summary));
  expect(await run("apply -auto-approve")).toEqual({ code: 0, text: expect.not.stringContaining("Warning") });
  expect((await run("plan -detailed-exitcode")).code).toBe(0);
});

it("names the object in an apply that leaves it out", async () => {
  const { run } = await afterLoss();
  expect(await run("apply -auto-approve -target=terraform_data.volume")).toEqual(ending(0, `${address}: was gone`));
});

it("accepts the object only by its address", async () => {
  const { run } = await afterLoss();
  expect(await run("state recover")).toEqual(ending(0, address));
  expect((await run("state recover -discard")).code).toBe(0);
  expect((await run("apply -refresh=false")).code).toBe(1);
  expect(await run("state recover -discard", address)).toEqual(ending(0, address));
  expect(await run("apply -refresh=false")).toEqual({ code: 0, text: expect.not.stringContaining("Warning") });
});

it("moves the entry with its object", async () => {
  const { box, run } = await afterLoss();
  const moved = "moved {\nfrom = local_file.note\nto = local_file.memo\n}";
  box.write({ "main.tf": volumeWithFile("note", 2).replace('"local_file" "note"', '"local_file" "memo"') + moved });
  expect(await run("apply -auto-approve -refresh=false")).toEqual(ending(1, 'local_file.memo["private"]: gone'));
  expect((await run("apply -auto-approve")).code).toBe(0);
  expect(await run("state recover")).toEqual(ending(0, "Nothing is pending"));
});

it("only warns with exact = true, and keeps Terraform's exit codes", async () => {
  const { box, run } = await afterLoss();
  box.write({ "landform.hcl": "exact = true" });
  expect(await run("plan -refresh=false -detailed-exitcode")).toEqual(ending(0, address));
  expect(await run("apply -refresh=false")).toEqual(ending(0, `Warning: ${summary}`));
});

it.each([
  ["open", open],
  ["openAll", openAll],
])("has work to do after %s, and rejects", async (_name, opener) => {
  const project = await opener({ directory: (await afterLoss()).box.directory, env: cleanEnvironment() });
  const plan = await project.plan({ refresh: false });
  expect(plan).toMatchObject({ hasChanges: true, warnings: [{ summary: "Objects are unconfirmed" }] });
  await expect(project.apply(plan)).rejects.toMatchObject({
    diagnostics: expect.arrayContaining([expect.objectContaining({ severity: "error", summary, extra: lostFile })]),
  });
});

it("fails a root without changes with -all, and skips its dependents", async () => {
  const volume = (generation) => ({
    "volume/main.tf": `${volumeWithFile("note", generation)}output "generation" { value = ${generation} }`,
  });
  const box = sandbox({
    ...volume(1),
    "app/main.tf": `data "terraform_remote_state" "volume" {
      backend = "local"
      config  = { path = "../volume/terraform.tfstate" }
    }
    resource "terraform_data" "app" { input = data.terraform_remote_state.volume.outputs.generation }`,
  });
  const run = (...args) => box.run([...args, "-all", "-refresh=false", "-no-color"]);
  await run("apply", "-auto-approve");
  box.write(volume(2));
  expect((await run("apply", "-auto-approve")).code).toBe(1);
  expect((await run("plan", "-detailed-exitcode", "-root=volume")).code).toBe(2);
  const { code, stdout, stderr } = await run("apply", "-auto-approve");
  expect(code).toBe(1);
  expect(stdout).toMatch(/app: skipped.*volume: failed/s);
  expect(stderr).toContain(`landform -root=volume state recover -discard '${address}'`);
  expect((await box.run(["-root=volume", "state", "recover", "-discard", address])).code).toBe(0);
  expect((await run("apply", "-auto-approve")).code).toBe(0);
});

it("names the object in a pull request, and ci confirms it although its plan has no changes", async () => {
  const repo = repository(root("a"));
  const volume = (generation) => root("a", volumeWithFile("STATES/note", generation));
  for (const generation of [1, 2]) {
    await repo.plan(repo.open(volume(generation)));
    repo.merge(generation);
    expect(await repo.apply()).toMatchObject({ result: generation === 1 });
  }
  await repo.plan(repo.open(volume(3)));
  expect(repo.state.comments.at(-1).body).toContain("local_file.note[...]: was gone");
  const note = path.join(repo.top, "note");
  expect(existsSync(note)).toBe(false);
  writeFileSync(note, "kept");
  expect(await repo.apply()).toMatchObject({ result: true });
  expect(readFileSync(path.join(repo.top, "a.tfstate"), "utf8")).not.toContain("unconfirmed");
});
