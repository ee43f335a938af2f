// @module-tag long
// Runs every command in read-only mode. None may write, or print the secret.
import path from "node:path";
import process from "node:process";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { commands, isFamily } from "../../../packages/apps/cli/src/commands/index.js";
import { runInProcess } from "../../run-tofu.js";
import { writeFiles } from "../../support/directories.mjs";
import { remoteWorkspace } from "../../support/remote-workspace.js";
import { recordedRepository, secret } from "./recorded-repository.js";

/** Lines of the form `DIRECTORY: ARGUMENTS`, by their result. One that `fails` lacks something here, in any mode. */
interface Cases {
  readonly works?: readonly string[];
  readonly refused?: readonly string[];
  readonly fails?: readonly string[];
}

const inRoots = (words: string) => ["http", "local", "unit"].map((root) => `roots/${root}: ${words}`);
const inStates = (words: string) => ["http", "local"].map((root) => `roots/${root}: ${words}`);

const workspaceCases = (family: string): Record<string, Cases> => ({
  [`${family} delete`]: { refused: [`roots/local: ${family} delete -force other`] },
  [`${family} list`]: { works: [`roots/local: ${family} list`] },
  [`${family} new`]: { refused: [`roots/local: ${family} new fresh`] },
  [`${family} select`]: {
    works: [`roots/local: ${family} select -or-create other`, `roots/local: ${family} select default`],
    refused: [`roots/local: ${family} select -or-create fresh`],
  },
  [`${family} show`]: { works: [`roots/local: ${family} show`] },
});

const cases: Record<string, Cases> = {
  init: { works: [...inRoots("init"), ...inRoots("init -reconfigure"), "roots: init -all"] },
  validate: { works: ["roots/http: validate", "roots: validate -all"] },
  plan: {
    works: [
      ...inRoots("plan"),
      "roots/http: plan -json",
      "roots/http: plan -destroy -out=new.plan",
      "roots: plan -all",
    ],
    refused: ["roots/http: plan -show-sensitive", "roots: plan -all -show-sensitive"],
  },
  apply: {
    refused: [
      ...inRoots("apply -auto-approve"),
      "roots/http: apply -auto-approve -lock=false -json",
      "roots/http: apply saved.plan",
      ".: -chdir=roots/http apply -auto-approve",
      "roots: apply -all -auto-approve",
      "roots: apply -all saved.plan",
      "roots: run --all --non-interactive apply",
    ],
  },
  destroy: { refused: [...inRoots("destroy -auto-approve"), "roots: destroy -all -auto-approve"] },
  adopt: { works: ["roots/http: adopt notes_note=other"] },
  "backend bootstrap": { refused: ["roots/unit: backend bootstrap", "roots: backend bootstrap -all"] },
  "backend migrate": { refused: ["roots: backend migrate unit http"] },
  "ci apply": { refused: ["roots: ci apply"] },
  "ci drift": { refused: ["roots: ci drift -pull-request"] },
  "ci plan": { refused: ["roots: ci plan"] },
  "ci replan": { refused: ["roots: ci replan"] },
  compare: { fails: ["plain: compare -with=./missing"] },
  console: { works: inRoots("console") },
  drift: { works: ["roots/http: drift -write", "roots: drift -all"] },
  find: { works: ["roots: find"] },
  fmt: { works: ["plain: fmt"] },
  "force-unlock": { refused: ["roots/http: force-unlock -force 1"] },
  get: { works: ["roots/http: get"] },
  graph: { works: ["roots/http: graph", "roots/http: graph -type=plan", "roots: graph -all"] },
  "hcl validate": { works: ["roots: hcl validate"] },
  import: { refused: inRoots("import notes_note.b b") },
  lint: { works: ["plain: lint", "plain: lint -all"] },
  list: { works: ["roots: list"] },
  login: { fails: ["plain: login not..a..host"] },
  logout: { works: ["plain: logout localhost"] },
  // It would serve this process's standard input. Its plans are those of `plan -watch`.
  lsp: { works: ["plain: lsp -help"] },
  "metadata functions": { works: ["plain: metadata functions -json"] },
  migrate: { refused: ["plain: migrate -from=localhost:1/a -to=localhost:1/b"] },
  modules: { works: ["roots/http: modules -json", "roots: modules -all"] },
  "modules lock": { works: ["plain: modules lock"] },
  moves: { works: ["roots/http: moves -write", "roots: moves -all"] },
  new: { works: ["home: new hcl project"] },
  output: {
    works: [...inRoots("output"), ...inRoots("output password"), "roots/http: output -raw name", "roots: output -all"],
    refused: [...inRoots("output -json"), "roots/http: output -raw password", "roots: output -all -json"],
  },
  providers: { works: ["roots/http: providers", "roots: providers -all"] },
  "providers docs": { fails: ["plain: providers docs"] },
  "providers lock": { works: ["plain: providers lock"] },
  "providers mirror": { works: ["plain: providers mirror mirror"] },
  "providers new": { works: ["home: providers new sample"] },
  "providers pack": { fails: ["plain: providers pack"] },
  "providers schema": { works: ["roots/http: providers schema -json"] },
  "providers test": { refused: ["plain: providers test"] },
  push: { fails: ["plain: push"] },
  query: { works: ["roots/http: query"], refused: ["roots/http: query -json"] },
  refresh: { refused: inRoots("refresh") },
  render: { works: ["roots/unit: render"] },
  server: { refused: ["plain: server -dev"] },
  show: {
    works: [...inRoots("show"), "roots/http: show saved.plan", "roots: show -all saved.plan"],
    refused: [...inRoots("show -json"), "roots/http: show -json saved.plan", "roots: show -all -json saved.plan"],
  },
  "stack clean": { works: ["roots: stack clean"] },
  "stack generate": { works: ["roots: stack generate"] },
  "stack output": { fails: ["roots: stack output"] },
  "state diff": {
    works: [
      "roots/local: state diff",
      "roots/local: state diff -json",
      "roots/http: state diff ../local/terraform.tfstate",
    ],
    fails: ["roots/http: state diff"],
  },
  "state history": {
    works: ["", " -json", " notes_note.a", " -json notes_note.a"].map((rest) => `roots/local: state history${rest}`),
    fails: ["roots/http: state history", "roots: state history -all -since=24h"],
  },
  "state locks": {
    works: ["roots/http: state locks", "roots/local: state locks -json", "roots: state locks -all"],
    refused: ["roots/http: state locks -freeze=incident", "roots: state locks -all -thaw"],
  },
  "state identities": { works: ["roots/http: state identities -json"] },
  "state list": { works: [...inStates("state list"), "roots: state list -all"] },
  "state mv": {
    works: inStates("state mv -dry-run notes_note.a notes_note.z"),
    refused: inRoots("state mv notes_note.a notes_note.z"),
  },
  "state pull": { refused: inStates("state pull") },
  "state push": { refused: ["roots/http: state push -force pushed.json"] },
  "state recover": {
    works: inStates("state recover"),
    refused: ["-adopt", "-discard", "-discard copies", "-restore=1"].map(
      (flag) => `roots/local: state recover ${flag}`,
    ),
  },
  "state replace-provider": { refused: inRoots("state replace-provider -auto-approve hashicorp/notes acme/notes") },
  "state rm": {
    works: inStates("state rm -dry-run notes_note.a"),
    refused: [...inRoots("state rm notes_note.a"), ...inStates("state rm -lock=false -backup -dry-run notes_note.a")],
  },
  "state show": { works: inStates("state show notes_note.a") },
  synth: { works: ["plain: synth"] },
  taint: { refused: inRoots("taint notes_note.a") },
  test: {
    works: ["roots/http: test -verbose -filter=plan.tftest.hcl -filter=mock.tftest.hcl", "plain: test"],
    refused: ["roots/http: test -filter=apply.tftest.hcl", "provisioned: test", "triggering: test"],
  },
  types: { works: ["plain: types"] },
  untaint: { refused: inRoots("untaint notes_note.a") },
  upgrade: { works: ["plain: upgrade"] },
  uses: { works: inRoots("uses notes_note.b") },
  version: { works: ["plain: version"] },
  why: { works: inRoots("why notes_note.b") },
  worker: { refused: ["plain: worker"] },
  "worker-job": { refused: ["plain: worker-job"] },
  ...workspaceCases("workspace"),
  ...workspaceCases("env"),
};

const readOnly = { LANDFORM_READ_ONLY: "1" };
let repository: Awaited<ReturnType<typeof recordedRepository>>;
beforeAll(async () => {
  repository = await recordedRepository();
});
afterAll(() => repository.close());

it("lists every command", () => {
  const names = Object.entries(commands).flatMap(([name, entry]) =>
    isFamily(entry)
      ? [...(entry.load ? [name] : []), ...Object.keys(entry.members).map((member) => `${name} ${member}`)]
      : [name],
  );
  expect(Object.keys(cases).sort()).toEqual(names.sort());
});

const rows = Object.values(cases).flatMap((each) =>
  Object.entries(each).flatMap(([want, lines]) => lines.map((line) => [line, want])),
);

it.each(rows)("%s %s", async (line, want) => {
  const { code, output } = await repository.run(line, readOnly, ["nonsensitive(notes_note.a.password)"]);
  expect(repository.takeWrites()).toEqual([]);
  expect(output).not.toContain(secret);
  const failure = output.includes("LANDFORM_READ_ONLY is set") ? "refused" : "fails";
  expect(code === 0 ? "works" : failure, output).toBe(want);
});

it.each([...inRoots("plan"), "roots: plan -all -root-parallelism=1"])("%s equals the usual plan", async (line) => {
  const planOf = async (env) => (await repository.run(line, env)).stdout.replace(/.*hook sees.*\n/, "");
  const usual = await planOf({});
  repository.takeWrites();
  expect(usual).toContain("notes_note.b");
  expect(await planOf(readOnly)).toBe(usual);
});

it("passes the mode to hooks, whatever env_vars say", async () => {
  expect((await repository.run("roots/unit: plan", readOnly)).output).toContain("hook sees 1");
});

it("refuses a command that TF_CLI_ARGS names", async () => {
  const { output } = await repository.run("roots/http: -no-color", { ...readOnly, TF_CLI_ARGS: "apply -auto-approve" });
  expect(output).toContain("LANDFORM_READ_ONLY is set");
  expect(repository.takeWrites()).toEqual([]);
});

it.each([
  ["true", true],
  ["yes", true],
  ["ture", true],
  ["", false],
  ["0", false],
  ["false", false],
])("takes the value %j as %s", async (value, isOn) => {
  await repository.run("plain: apply -auto-approve -replace=terraform_data.a", { LANDFORM_READ_ONLY: value });
  expect(repository.takeWrites().length === 0).toBe(isOn);
});

it("plans a missing workspace without creating it", async () => {
  const { code } = await repository.run("roots/local: plan", { ...readOnly, TF_WORKSPACE: "fresh" });
  expect([code, repository.takeWrites()]).toEqual([0, []]);
});

it.each(["-force-copy", "-force-copy -lock=false"])("does not migrate a state with init %s", async (flags) => {
  const backend = `terraform {\n  backend "http" { address = "${repository.server.url}/moved" }\n}\n`;
  writeFiles(path.join(repository.directory, "plain"), { "backend.tf": backend });
  onTestFinished(() => writeFiles(path.join(repository.directory, "plain"), { "backend.tf": null }));
  const { code, output } = await repository.run(`plain: init ${flags}`, readOnly);
  expect(output).toContain("LANDFORM_READ_ONLY is set");
  expect([code, repository.takeWrites()]).toEqual([1, []]);
});

describe.each(["cloud", "remote"] as const)("a workspace of the %s backend", (type) => {
  async function initialized() {
    const remote = await remoteWorkspace(type, onTestFinished);
    process.chdir(remote.here.directory);
    const run = async (words: string) => {
      const { code, stderr } = await runInProcess(["landform", ...words.split(" ")], { ...remote.env, ...readOnly });
      const writes = remote.server.requests.splice(0).filter((line) => !line.startsWith("GET"));
      return { code, isRefused: stderr.includes("LANDFORM_READ_ONLY"), writes };
    };
    expect(await run("init")).toEqual({ code: 0, isRefused: false, writes: [] });
    return { ...remote, run };
  }

  it("gets a speculative plan, and no other run", async () => {
    const { run, runs } = await initialized();
    for (const words of ["apply -auto-approve", "plan -out=saved", "force-unlock -force acme/app"])
      expect(await run(words)).toEqual({ code: 1, isRefused: true, writes: [] });
    expect(await run("plan")).toMatchObject({ code: 0, writes: { length: 3 } });
    expect(runs.runs.map(({ configuration }) => configuration.attributes.speculative)).toEqual([true]);
  });

  it("is neither locked for a local plan, nor created", async () => {
    const { run, server, workspace } = await initialized();
    workspace.executionMode = "local";
    expect(await run("plan")).toEqual({ code: 0, isRefused: false, writes: [] });
    server.workspaces.clear();
    expect(await run("plan")).toEqual({ code: 1, isRefused: true, writes: [] });
  });
});
