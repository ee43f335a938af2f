import { execFileSync } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { dialects } from "@landform/dialect";
import { decodeNote } from "@landform/state";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../../../../tests/support/directories.mjs";
import { stateOf } from "../../../../../tests/support/journal-notation.js";
import { countObjects, findWriter, jobOfLock, noteOf, withNotes } from "./writer.js";

const [ofJob, ofPlan] = ["a".repeat(40), "b".repeat(40)];
const inJob = { GITLAB_CI: "true", GITLAB_USER_LOGIN: "ana", CI_COMMIT_SHA: ofJob, CI_JOB_URL: "https://ci.test/9" };
const job = { actor: "ana", commit: ofJob, url: "https://ci.test/9" };
const [store, apply] = [{ notePlace: "metadata" }, { command: "apply" }];
const projectOf = (members?) => ({
  dialect: dialects.tofu,
  directory: "/missing",
  env: {},
  declinesRecovery: false,
  ...members,
});

describe("the writer of a state", () => {
  it.each([
    ["a command that only reads", projectOf(), store, undefined],
    ["a store without notes", projectOf(), {}, apply],
    ["recovery = false", projectOf({ declinesRecovery: true }), store, apply],
  ])("is not noted with %s", async (_, project, store, intent) => {
    expect(await findWriter(project, store, intent)).toBeUndefined();
  });

  it.each([
    ["no commit outside a repository", {}, apply, undefined],
    ["the commit of its job there", inJob, apply, { commit: ofJob, isDirty: false }],
    ["none if the job has none", { ...inJob, CI_COMMIT_SHA: "" }, apply, undefined],
    ["that of a saved plan", inJob, { ...apply, planned: { checkout: { commit: ofPlan } } }, { commit: ofPlan }],
    ["none if the plan has none", inJob, { ...apply, planned: {} }, undefined],
  ])("has %s", async (_, env, intent, checkout) => {
    const writer = await findWriter(projectOf({ env }), store, intent);
    expect(writer).toMatchObject({ command: "apply", user: expect.stringContaining("@"), checkout });
  });

  const writer = { id: "own", user: "ana@host", command: "apply", checkout: { commit: ofPlan, isDirty: true }, job };
  const note = { run: "own", user: "ana@host", command: "apply" };

  it("is named by its note, under the ID of its lock", () => {
    const facts = { commit: ofPlan, isDirty: true, jobUrl: job.url, actor: "ana", deletesNothing: true };
    expect(decodeNote(noteOf(writer, "lock", true))).toEqual({ ...note, ...facts, run: "lock" });
    expect(decodeNote(noteOf({ ...writer, checkout: undefined, job: undefined }))).toEqual(note);
  });

  it.each([
    [inJob, writer, { ...job, commit: ofPlan }],
    [inJob, { ...writer, checkout: undefined }, job],
    [{}, undefined, {}],
  ])("gives its lock a job: case %#", (env, writer, want) => {
    expect(jobOfLock(env, writer)).toEqual(want);
  });
});

it.each([
  ["metadata", { isForced: true }, { isForced: true, note: "own" }],
  ["metadata", { note: "of the interrupted run" }, { note: "of the interrupted run" }],
  ["metadata", { note: "" }, {}],
  ["metadata", undefined, undefined],
  ["lock", {}, {}],
])("a store with notes in its %s writes the details %j as %j", async (notePlace, details, want) => {
  const noting = withNotes({ notePlace, write: async (_, given) => given }, () => "own");
  expect(await noting.write(Buffer.from(""), details)).toEqual(want);
});

it("counts current and deposed objects, and no data source", () => {
  expect(countObjects(stateOf("a[0]=1, a[1]=2, a[1]/1=3, b/1=4, data.a.c=5"))).toBe(4);
});

describe("in a Git repository", () => {
  const env = { PATH: process.env.PATH, GIT_CONFIG_NOSYSTEM: "1" };
  const git = (directory, ...args) => execFileSync("git", args, { cwd: directory, env, encoding: "utf8" }).trim();
  let [top, commit] = ["", ""];

  beforeAll(() => {
    top = temporaryDirectory({ "app/main.tf": "", "notes.txt": "" });
    git(top, "init", "-q");
    git(top, "add", ".");
    git(top, "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "-qm", "first");
    commit = git(top, "rev-parse", "HEAD");
  });
  afterAll(() => removeDirectory(top));

  async function checkoutIn(directory, variables = env) {
    const project = projectOf({ directory, env: variables, dataDirectory: { path: path.join(directory, "data") } });
    return (await findWriter(project, store, apply)).checkout;
  }

  const harmless = [
    "app/plan 1 of 2.out",
    "app/my.landform.hcl",
    "app/landform.hcl.bak",
    "app/data/modules/main.tf",
    "app/.terraform.prod/main.tf",
    "app/landform.generated.tf.json",
    ".terragrunt-cache/main.tf",
    "node_modules/main.tf",
  ];
  const code = ["a.auto.tfvars", "landform.hcl", "landform.roots.hcl.json", "terragrunt.hcl", "terragrunt.stack.hcl"];

  it.each([
    [harmless, false],
    [["plan.out", "new.tf"], true],
    ...[...code, "my_node_modules/main.tf", "landform.generated.tf.json.d/main.tf"].map((name) => [[name], true]),
  ])("the untracked files %j are a change of the code: %s", async (names, isDirty) => {
    const write = (content) => writeFiles(top, Object.fromEntries(names.map((name) => [name, content])));
    write("");
    onTestFinished(() => write(null));
    expect(await checkoutIn(path.join(top, "app"))).toEqual({ commit, isDirty });
  });

  it("any edit of a tracked file is one", async () => {
    writeFiles(top, { "notes.txt": "edited" });
    onTestFinished(() => writeFiles(top, { "notes.txt": "" }));
    expect(await checkoutIn(top)).toEqual({ commit, isDirty: true });
  });

  it("the commit is unknown without Git, and before the first one", async () => {
    const empty = temporaryDirectory({}, onTestFinished);
    git(empty, "init", "-q");
    expect([await checkoutIn(top, { PATH: empty }), await checkoutIn(empty)]).toEqual([undefined, undefined]);
  });
});
