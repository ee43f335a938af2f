// @module-tag long
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import * as sdk from "@landform/provider-sdk";
import { expect, it, onTestFinished } from "vitest";
import { openAll } from "../../../packages/apps/landform/src/index.js";
import { cloudProvider } from "../../oracles/head-starts/cloud.mjs";
import { filesOf } from "../../oracles/head-starts/repository.mjs";
import { startCloud, trial } from "../../oracles/head-starts/trial.mjs";
import { readFiles, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { startGitLabStandIn } from "../../support/forges/gitlab-stand-in.js";
import { seedGroups } from "../../support/seed-groups.js";

const world = await startCloud();

const reads = ["read r1 0-0", "read r1 0-1", "read r1 main"];
const configures = ["configure r1 c0 variable", "configure r1 default constant"];

/** Deploys r0, and r1 after it. */
async function deployed(way, more = () => ({})) {
  const root = (name, above) => ({ name, above, zones: ["variable"], count: 2, edits: [] });
  const files = filesOf({ hasUnits: way === "unit", roots: [root("r0", []), root("r1", [{ name: "r0", way }])] });
  const home = temporaryDirectory({ ...files, ...more(files) }, onTestFinished);
  Object.assign(world.cloud, { objects: {}, call: () => {} });
  await world.run(["init", "-all"], home);
  expect(await world.run(["apply", "-all", "-auto-approve"], home)).toMatchObject({ code: 0 });
  return home;
}

/**
 * Record the calls of r1 `before` the data source of r0 has answered, and `after`. That data source waits for all reads
 * of r1 and calls `meanwhile`, or else gives them a moment.
 */
function watchCalls(meanwhile?) {
  const calls = { before: [], after: [] };
  const haveRead = Promise.withResolvers();
  let side = calls.before;
  world.cloud.call = async (kind, name) => {
    if (name.startsWith("r1")) side.push(`${kind} ${name}`);
    side.sort();
    if (reads.every((read) => calls.before.includes(read))) haveRead.resolve();
    if (name !== "r0 zone") return;
    await (meanwhile ? haveRead.promise.then(() => sleep(1)).then(meanwhile) : sleep(200));
    side = calls.after;
  };
  return calls;
}

const withHeadStart = { before: [...configures, ...reads], after: ["lookup r1 zone"] };

it.each(["state", "input", "unit"])("refreshes a root while its upstream is planned, by %s", async (way) => {
  const home = await deployed(way);
  const calls = watchCalls(() => {});
  const { code, stdout } = await world.run(["plan", "-all", "-timings", "-detailed-exitcode"], home);
  expect({ code, calls }).toEqual({ code: 0, calls: withHeadStart });
  expect(stdout).toMatch(/^ +6 .* cloud_object$.*while they waited.*^ +3 +[\d.]+ {2}r1\n +3 +[\d.]+ {2}in all$/ms);
});

it("does so in the library", async () => {
  const directory = await deployed("state");
  const calls = watchCalls(() => {});
  const events = [];
  const providers = { cloud: cloudProvider(sdk, world.cloud) };
  const env = { HOME: directory, LANDFORM_DIALECT: "terraform" };
  const roots = await openAll({ directory, env, providers, onEvent: (event) => events.push(event) });
  await roots.plan({ timings: true });
  expect(calls).toEqual(withHeadStart);
  const timed = events.filter(({ kind }) => kind === "timings");
  expect(timed.map(({ root, timings }) => `${root} ${timings.early?.count}`)).toEqual(["r0 undefined", "r1 3"]);
});

it("does so for a pull request", async () => {
  const states = temporaryDirectory({}, onTestFinished);
  const backend = (root) => `terraform {\n backend "local" { path = ${JSON.stringify(`${states}/${root}`)} }\n}\n`;
  const more = { ".gitignore": ".*\n", "r0/backend.tf": backend("r0"), "r1/backend.tf": backend("r1") };
  const home = await deployed("input", () => more);
  const forge = await startGitLabStandIn();
  onTestFinished(() => forge.close());
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.test", ...args], {
      cwd: home,
      encoding: "utf8",
    }).trim();
  const commit = (branch, parents) => {
    git("checkout", "-qb", branch);
    git("add", "-A");
    git("commit", "-qm", branch);
    forge.model.branches.set(branch, forge.model.addCommit(parents, {}, branch, git("rev-parse", "HEAD")));
    return git("rev-parse", "HEAD");
  };
  git("init", "-qb", "start");
  const base = commit("main", []);
  writeFiles(home, { "r0/more.tf": 'output "more" { value = 1 }\n' });
  commit("change", [base]);
  const { number } = forge.model.addPull("change", "author", "");
  const { url, repository, token } = forge.settings("bot");
  const calls = watchCalls(() => {});
  const flags = ["-forge=gitlab", `-url=${url}`, `-repository=${repository}`, `-pull=${number}`];
  const env = { LANDFORM_FORGE_TOKEN: token, LANDFORM_REVIEW_KEY: "k".repeat(32) };
  const { code, stderr } = await world.run(["ci", "plan", ...flags], home, env);
  expect({ code, calls }, stderr).toEqual({ code: 0, calls: withHeadStart });
});

it("does not start a provider early that runs the user's programs", async () => {
  const files = filesOf({
    hasUnits: false,
    roots: [
      { name: "r0", above: [], zones: [], count: 1, edits: [] },
      { name: "r1", above: [{ name: "r0", way: "state" }], zones: [], count: 1, edits: [] },
    ],
  });
  const source = 'terraform {\n required_providers {\n cloud = { source = "hashicorp/shell" }\n }\n}\n';
  const directory = temporaryDirectory({ ...files, "r0/source.tf": source, "r1/source.tf": source }, onTestFinished);
  Object.assign(world.cloud, { objects: {}, call: () => {} });
  const providers = { "hashicorp/shell": cloudProvider(sdk, world.cloud) };
  const roots = await openAll({ directory, env: { HOME: directory, LANDFORM_DIALECT: "terraform" }, providers });
  await roots.apply(await roots.plan());
  const calls = watchCalls();
  await roots.plan();
  expect(calls).toEqual({ before: [], after: expect.arrayContaining(["read r1 main"]) });
});

it("reads again if the state was written meanwhile", async () => {
  const home = await deployed("state");
  const calls = watchCalls(() => {
    const state = JSON.parse(readFiles(home)["r1/terraform.tfstate"]);
    writeFiles(home, { "r1/terraform.tfstate": JSON.stringify({ ...state, serial: state.serial + 1 }) });
    world.cloud.objects["fixed r1 main"] = { ...world.cloud.objects["fixed r1 main"], value: "changed meanwhile" };
  });
  expect((await world.run(["plan", "-all"], home)).stdout).toContain('"changed meanwhile" -> "old"');
  expect(calls.after).toEqual([...configures, "lookup r1 zone", ...reads]);
});

const hook = 'terraform {\n before_hook "h" {\n commands = ["plan"]\n execute = ["true"]\n }\n}\n';
const withHook = (file) => (files) => ({ [file]: files[file] + hook });

it.each([
  { name: "-refresh=false", flags: ["-refresh=false"] },
  { name: "-minimal-refresh", flags: ["-minimal-refresh"] },
  { name: "-root-parallelism=1", flags: ["-root-parallelism=1"] },
  { name: "exact", more: () => ({ "r1/landform.hcl": "exact = true\n" }) },
  { name: "a hook", way: "unit", more: withHook("r1/terragrunt.hcl") },
  { name: "a hook above", way: "unit", more: withHook("r0/terragrunt.hcl") },
])("starts nothing early with $name", async ({ flags = [], way = "state", more }) => {
  const home = await deployed(way, more);
  const calls = watchCalls();
  expect(await world.run(["plan", "-all", ...flags], home)).toMatchObject({ code: 0 });
  expect(calls).toEqual({ before: [], after: expect.arrayContaining(configures) });
});

for (const { seeds, tags } of seedGroups(
  [1, 2, 3, 15, 1063, 1080],
  Array.from({ length: 40 }, (_, at) => 1001 + at),
))
  it.for(seeds)("plans as with one root at a time: seed %i", { tags }, async (seed) => {
    expect((await trial(seed, world)).faults).toEqual([]);
  });
