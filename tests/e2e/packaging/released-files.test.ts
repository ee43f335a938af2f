import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { haveGitHubDescriptions } from "../../support/forges/github-description.js";
import { startGitHubStandIn } from "../../support/forges/github-stand-in.js";
import { cleanEnvironment, landform } from "../../support/sandbox.js";
import { haveMoto, startMoto } from "../../support/servers/moto.mjs";
import { copyOf, stored } from "./stored-copy.js";

const forgeSecrets = { LANDFORM_FORGE_TOKEN: "token-of-bot", LANDFORM_REVIEW_KEY: "0123456789abcdef0123456789abcdef" };

let sharedMoto: Awaited<ReturnType<typeof startMoto>> | undefined;
afterAll(() => sharedMoto?.close());

/** The empty S3 bucket `states`, and the variables that lead to it. */
async function startBucket() {
  sharedMoto ??= await startMoto();
  const moto = sharedMoto;
  await moto.ask("/moto-api/reset", { method: "POST" });
  await moto.ask("/states", { method: "PUT" });
  const credentials = { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_EC2_METADATA_DISABLED: "true" };
  return { moto, env: { AWS_ENDPOINT_URL: moto.url, ...credentials } };
}

it("opens the state, saved plan, encrypted state and journal that release 0.1.0 wrote", () => {
  const check = path.join(stored, "check.sh");
  const { status, stdout, stderr } = spawnSync("sh", [check, landform], { env: cleanEnvironment(), encoding: "utf8" });
  expect({ status, stdout, stderr }).toEqual({
    status: 0,
    stdout: "ok state\nok plan\nok encrypted\nok journal\n",
    stderr: "",
  });
});

it("adopts a released journal only on request if its state file has been deleted", async () => {
  const { run, directory } = copyOf("journal");
  rmSync(path.join(directory, "terraform.tfstate"));
  expect(await run("plan -no-color")).toContain("  - terraform_data.finished[0]");
  expect(await run("state recover -adopt")).toContain("Adopted terraform_data.finished[1]");
});

it("applies a released plan of many states", { tags: ["long"] }, async () => {
  const { run } = copyOf("many-states");
  await run("apply -all all.plan");
  const id = await run("-chdir=net output -raw id");
  expect(id).toMatch(/^[0-9a-f]{8}$/);
  expect(await run("-chdir=app output -raw id")).toBe(id);
});

it("applies a released plan of a TypeScript program, under a released policy", { tags: ["long"] }, async () => {
  const { run } = copyOf("typescript");
  await run("apply -policy=keep.ts tfplan");
  expect(await run("output -raw names")).toBe("A,B");
  await run("plan -detailed-exitcode");
  expect(await run("destroy -auto-approve -policy=keep.ts", 1)).toContain("it stays");
});

it("runs a TypeScript configuration that was written against a release", { tags: ["long"] }, () => {
  const script = path.join(stored, "..", "programs.sh");
  const { stdout, stderr } = spawnSync("bash", [script, landform], { env: cleanEnvironment(), encoding: "utf8" });
  expect(stdout, stderr).toBe("ok programs\n");
});

it("applies a released plan with computed values, a policy and a lifecycle rule", { tags: ["long"] }, async () => {
  const { run } = copyOf("computed-plan");
  await run("apply -policy=short.ts tfplan");
  expect(await run("output -raw length")).toBe("8");
  await run("plan -var stage=prod -detailed-exitcode");
  expect(await run("plan -var stage=prod -destroy -no-color", 1)).toContain("instance cannot be destroyed");
});

it("applies a released plan of Terragrunt units, and hides what their released marks call secret", {
  tags: ["long"],
}, async () => {
  const { run, write, directory } = copyOf("units");
  write({ ".git/HEAD": "" });
  await run("apply -all all.plan");
  for (const unit of ["db", "app"]) {
    // The name of a unit's working copy depends on where the unit is.
    const cache = path.join(directory, unit, ".terragrunt-cache");
    const state = readdirSync(cache, { recursive: true, encoding: "utf8" }).find(
      (name) => name.endsWith(".tfstate") && !name.includes(".terraform"),
    );
    cpSync(path.join(stored, "units", "applied", unit), path.join(cache, path.dirname(state)), { recursive: true });
  }
  write({ "app/terragrunt.hcl": "" });
  const plan = await run("plan -all -no-color");
  expect(plan).toContain("1 to change");
  expect(plan).not.toMatch(/stored-secret/i);
});

it("applies a released plan that moves an object to another state", { tags: ["long"] }, async () => {
  const { run, read } = copyOf("moves");
  await run("show -all all.plan");
  await run("apply -all all.plan");
  expect(await run("-chdir=data output -raw password")).toBe(read("password"));
  expect(await run("-chdir=app state list")).toBe("terraform_data.web\n");
  await run("plan -all -detailed-exitcode");
});

it("reads released lint blocks, and keeps the members of lint -json", async () => {
  const { run, read, write } = copyOf("lint");
  write({ ".git/HEAD": "" });
  const { format_version: _, ...released } = JSON.parse(read("findings.json"));
  const withoutWording = released.diagnostics.map(({ detail: _, ...rest }) => ({
    ...rest,
    detail: expect.any(String),
  }));
  expect(JSON.parse(await run("lint -recursive -json", 2))).toMatchObject({
    ...released,
    format_version: expect.stringMatching(/^1\./),
    diagnostics: withoutWording,
  });
});

it("accepts only the findings of a released lint baseline", async () => {
  const { run, write } = copyOf("lint-baseline");
  write({ ".git/HEAD": "", "more.tf": 'variable "fresh" {}\n' });
  const { diagnostics } = JSON.parse(await run("lint -json", 2));
  expect(diagnostics).toMatchObject([{ range: { filename: "more.tf" } }]);
});

it("installs only what a released module lock records, and keeps the members of upgrade -json", {
  tags: ["long"],
}, async () => {
  const { run, read, git, directory } = copyOf("module-lock");
  git("clone -q words.bundle words");
  const redirect = {
    GIT_CONFIG_COUNT: "1",
    GIT_CONFIG_KEY_0: `url.${pathToFileURL(directory).href}/.insteadOf`,
    GIT_CONFIG_VALUE_0: "file:///modules/",
  };
  const lock = read(".landform.lock.hcl");
  await run("init -lockfile=readonly", 0, redirect);
  expect(read(".landform.lock.hcl")).toBe(lock);
  expect(JSON.parse(await run("upgrade -json", 0, redirect))).toMatchObject({
    ...JSON.parse(read("upgrades.json")),
    format_version: expect.stringMatching(/^1\./),
  });

  git("-C words tag -f v1.0.0 v1.1.0");
  rmSync(path.join(directory, ".terraform"), { recursive: true });
  expect(await run("init", 1, redirect)).toContain(".landform.lock.hcl");
});

it("applies a released plan that renames one root and deletes another", { tags: ["long"] }, async () => {
  const { run, read, git } = copyOf("former-roots");
  const resourcesOf = (root: string) => JSON.parse(read(`states/${root}.tfstate`)).resources;
  const renamed = resourcesOf("queue");
  git("clone -q -b main repository.bundle repo");
  await run("-chdir=repo init -all");
  await run("-chdir=repo apply -all ../all.plan");
  expect(["jobs", "queue", "legacy"].map(resourcesOf)).toEqual([renamed, [], []]);
});

it("continues with the released data directories and saved plan of -root", { tags: ["long"] }, async () => {
  const { run, directory } = copyOf("environments");
  await run(`-root=app@prod apply ${path.join(directory, "prod.plan")}`);
  for (const stage of ["dev", "prod"]) expect(await run(`-root=app@${stage} output -raw stage`)).toBe(stage);
  await run("plan -all -detailed-exitcode");
});

it("applies a released plan that moves a state to another key", { tags: ["long"] }, async () => {
  const { run, read, git } = copyOf("new-key");
  const resourcesOf = (key: string) => JSON.parse(read(`states/${key}.tfstate`)).resources;
  const moved = resourcesOf("before");
  git("clone -q -b main repository.bundle repo");
  await run("-chdir=repo init -all");
  await run("-chdir=repo apply -all ../all.plan");
  expect(["after", "before"].map(resourcesOf)).toEqual([moved, []]);
});

it("applies a released plan for each unit", { tags: ["long"] }, async () => {
  const { run, write } = copyOf("unit-plans");
  write({ ".git/HEAD": "" });
  await run("run --all --out-dir plans --non-interactive -- apply");
  const id = await run("-chdir=network output -raw id");
  expect(id).toMatch(/^[\da-f-]{36}$/);
  expect(await run("-chdir=app output -raw network")).toBe(id);
});

/** A forge on which the stored pull request has been merged. `apply` is the command that follows the merge. */
async function mergeStoredPull(name: string, variables = {}) {
  const { model, service, botName, close } = await startGitHubStandIn();
  onTestFinished(close);
  const { env } = await startBucket();
  const { run, read, git } = copyOf(name, { ...env, ...variables, ...forgeSecrets });
  git("clone -q -b change repository.bundle repo");
  const [base, head] = git("-C repo rev-parse origin/main HEAD").split("\n");
  model.branches.set("main", model.addCommit([], {}, "start", base));
  model.branches.set("change", model.addCommit([base], {}, "change", head));
  const pull = await model.openPull("change");
  model.comments.push({ id: model.nextId(), pull, author: botName, body: read("comment.txt") });
  for (const [commit, context] of [
    [base, "landform/apply"],
    [head, "landform/plan"],
  ])
    model.statuses.push({ id: model.nextId(), commit, context, author: botName, state: "success", description: "" });
  await model.merge(pull, { style: "fast-forward-only" });
  return { run, apply: `-chdir=repo ci apply -forge=github -url=${service.origin} -repository=team/infra` };
}

describe.skipIf(!haveGitHubDescriptions || !haveMoto)(
  "a released comment (needs GitHub's descriptions and moto_server)",
  { tags: ["long"] },
  () => {
    it("is applied from record 1", async () => {
      const { run, apply } = await mergeStoredPull("pull-request");
      await run(apply);
      expect(await run("-chdir=repo/app state show terraform_data.a")).toContain("reviewed");
    });

    it("is applied from record 2, which has a secret and a value that a review block ignores", async () => {
      const variables = { TF_VAR_built: "tuesday", TF_VAR_token: "stored-secret-77" };
      const { run, apply } = await mergeStoredPull("pull-request-2", variables);
      expect(await run(apply, 1, { TF_VAR_size: "other" })).toContain("input.size");
      await run(apply, 0, { TF_VAR_size: "reviewed" });
      expect(await run("-chdir=repo/app state show terraform_data.a")).toMatch(/tuesday.*reviewed/s);
    });
  },
);

it.skipIf(!haveGitHubDescriptions)(
  "completes an approval of which a release has stored one half (needs GitHub's descriptions)",
  { tags: ["long"] },
  async () => {
    const { model, service, close } = await startGitHubStandIn();
    onTestFinished(close);
    const job = { GITHUB_ACTIONS: "true", GITHUB_SERVER_URL: service.origin, GITHUB_REPOSITORY: "team/infra" };
    const { run, read, git } = copyOf("half-approved", { ...job, ...forgeSecrets });
    git("clone -q -b main repository.bundle repo");
    const [base, head] = git("-C repo rev-parse HEAD~1 HEAD").split("\n");
    model.addCommit([], {}, "start", base);
    model.branches.set("main", model.addCommit([base], {}, "push", head));
    for (const status of JSON.parse(read("statuses.json"))) model.statuses.push({ ...status, id: model.nextId() });

    // The commit needs two people, and only the stored status knows of the first.
    await run("-chdir=repo ci apply -approve=3d7f166c", 0, { GITHUB_ACTOR: "two" });
    expect(read("app.tfstate")).toContain("pushed");
  },
);

it.skipIf(!haveMoto)("recovers a released remote journal (needs moto_server)", { tags: ["long"] }, async () => {
  const { moto, env } = await startBucket();
  const bucket = path.join(stored, "remote-journal", "bucket");
  for (const key of readdirSync(bucket))
    await moto.ask(`/states/${key}`, { method: "PUT", body: readFileSync(path.join(bucket, key)) });
  const { run } = copyOf("remote-journal", env);
  await run("init");
  await run("plan", 1);
  await run("force-unlock -force bb0f7610-5a4c-4943-90ce-1cad4d1bf0d3");
  // This release stored no empty snapshot, so nothing proves that the state has not been deleted since.
  const plan = await run("plan -no-color");
  expect(plan).toContain("time_sleep.unfinished (create)");
  expect(plan).toContain("  - terraform_data.finished[0]");
  await run("state recover -adopt");
  expect(await run("state pull")).toContain("ba7dad83-da18-4238-b8f0-1ca8e1c72f4c");
  expect(await run("plan -no-color")).toContain("Plan: 1 to add");
});

it("decides the conditional replacements of a released plan", { tags: ["long"] }, async () => {
  const { run, write } = copyOf("conditional");
  const applied = await run("apply -no-color saved.plan");
  expect(applied).toContain("terraform_data.disk: Kept");
  expect(applied).toContain("1 added, 1 changed, 1 destroyed");
  write({ "landform.hcl": "conditional_replacements = false" });
  expect(await run("apply -auto-approve -var owner=c")).toContain("2 added, 1 changed, 2 destroyed");
});

it("applies a released round, and then the others", { tags: ["long"] }, async () => {
  const { run, write } = copyOf("round");
  expect(await run("apply saved.plan", 2)).toContain("2 added");
  write({ "landform.hcl": "rounds = true" });
  expect(await run("apply -auto-approve")).toContain("4 added, 0 changed, 0 destroyed");
});

it("applies a released plan only in its own place", { tags: ["long"] }, async () => {
  const { run, git, directory } = copyOf("place");
  const saved = path.join(directory, "prod.plan");
  git("init -q");
  await run("init -all");
  await run(`-root=dev apply ${saved}`, 1);
  expect(await run(`-root=prod apply ${saved}`)).toContain("1 added");
});

it("lists and restores released copies of a local state", { tags: ["long"] }, async () => {
  const { run, read } = copyOf("local-copies");
  expect(await run("state recover")).toMatch(/2-a793b7.*state mv.*1-288526.*state rm/s);
  expect(await run("state recover -restore=1-288526")).not.toContain("Warning");
  expect(read("terraform.tfstate")).toContain("27434d8c-c07b-4e58-a26b-7b96f6192781");
  await run("plan -detailed-exitcode");
});

it.skipIf(!haveMoto)("restores a released encrypted copy (needs moto_server)", { tags: ["long"] }, async () => {
  const { moto, env } = await startBucket();
  const bucket = path.join(stored, "remote-copies", "bucket");
  for (const key of readdirSync(bucket))
    await moto.ask(`/states/env:/blue/${key}`, { method: "PUT", body: readFileSync(path.join(bucket, key)) });
  const { run } = copyOf("remote-copies", { ...env, TF_WORKSPACE: "blue" });
  await run("init");
  await run("state recover -restore=1-aba75a");
  expect(await run("plan -detailed-exitcode")).toContain("59161848-63b4-49ca-89c6-48152f7217af");
});

it("checks the fingerprints of a released plan", { tags: ["long"] }, async () => {
  const { run, read, write } = copyOf("fingerprints");
  const refusal = await run("apply saved.plan", 1);
  expect(refusal).toContain("terraform_data.badge");
  expect(refusal).not.toContain("terraform_data.disk");
  write({ "terraform.tfstate": read("planned.json") });
  expect(await run("apply saved.plan")).toContain("0 added, 1 changed, 0 destroyed");
});

it("applies a released plan of a stage on demand, and destroys the stage", { tags: ["long"] }, async () => {
  const { run, directory } = copyOf("stages");
  expect(await run(`-root=app@pr-12 apply ${path.join(directory, "stage.plan")}`)).toContain("0 added, 1 changed");
  const printed = await run("destroy -all -root=@pr-12 -auto-approve");
  for (const root of ["app", "docs"]) {
    expect(printed).toContain(`${root}@pr-12: 0 added, 0 changed, 1 destroyed`);
    expect(existsSync(path.join(directory, root, "terraform.tfstate.d", "pr-12"))).toBe(false);
  }
});

it.each([
  ["shared-destroy", "delete "],
  ["late-deletion", "update delete "],
])("keeps to the lifecycle rule of the released plan %s", { tags: ["long"] }, async (name, calls) => {
  const { run, read } = copyOf(name);
  await run("plan");
  await run("apply saved.plan");
  expect(read("calls")).toBe(calls);
});

it("gives a downloaded module the path that a release has stored", { tags: ["long"] }, async () => {
  const { run, git, write, directory } = copyOf("module-path");
  for (const line of ["init -q", "add -A", "commit -qm module"]) git(`-C module ${line}`);
  git("-C repo init -q");
  write({ "repo/main.tf": `module "db" { source = "git::${pathToFileURL(path.join(directory, "module"))}" }` });
  await run("-chdir=repo init -all");
  expect(await run("-chdir=repo -root=@prod plan -detailed-exitcode")).toContain("No changes");
});
