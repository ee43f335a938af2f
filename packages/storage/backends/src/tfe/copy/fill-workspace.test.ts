import { describe, expect, it } from "vitest";
import { fillWorkspace } from "./fill-workspace.js";

/** A server with one workspace. `states` are serials, oldest first, and each state's content is its serial. */
function serverWith(host, { states = [], variables = [], attributes = {}, relationships = {} }) {
  const workspace = { id: host, attributes: { name: "app", ...attributes }, relationships };
  const versions = () =>
    states.toReversed().map((serial) => ({ attributes: { serial, "hosted-state-download-url": String(serial) } }));
  const changes = [];
  const side = {
    host,
    list: async (path) =>
      path === `workspaces/${host}/vars` ? variables.map((each) => ({ attributes: each })) : versions(),
    find: async (path) => (path === `workspaces/${host}/current-state-version` ? versions()[0] : undefined),
    download: async (url) => Buffer.from(url),
    create: async () => ({ attributes: {} }),
    upload: async (_url, content) => changes.push(`state ${content}`),
    post: async (path) => changes.push(path.replace(`workspaces/${host}/actions/`, "")),
  };
  return { workspace, side, changes };
}

/** What the copy does to the target, and what it reports. */
async function fill(from, to, isReady = true) {
  const [source, target] = [serverWith("old", from), serverWith("new", to)];
  const [tasks, reported] = [[], []];
  const into = (list) => (text) => list.push(text.replace("workspace app: ", ""));
  const copy = { source: source.side, target: target.side, onTask: into(tasks), onChange: into(reported) };
  await fillWorkspace(copy, source.workspace, target.workspace, isReady);
  return { changes: target.changes, tasks, reported };
}

const lockedBy = (type, reason) => ({
  attributes: { locked: true, "locked-reason": reason },
  relationships: { "locked-by": { data: { type } } },
});
const [byCopy, byPerson, byRun] = [
  lockedBy("users", "landform migrate: x"),
  lockedBy("users", "audit"),
  lockedBy("runs"),
];
const withSecret = { variables: [{ key: "token", category: "env", sensitive: true }] };
const withRun = { relationships: { "current-run": { data: { id: "run-1" } } } };
const setSecret = "set the sensitive env variable token";
const lockedUntil = (state, cause) => `it ${state} locked until ${cause} and you repeat the copy, or unlock it`;
const incomplete = "its variables are complete";

describe("states", () => {
  it.each([
    ["a new workspace", byCopy, ["state 1", "state 2", "unlock"], ["2 state versions"]],
    ["one that is behind", { states: [1] }, ["lock", "state 2", "unlock"], ["1 state version"]],
    ["one whose copy was interrupted at the end", { ...byCopy, states: [1, 2] }, ["unlock"], []],
    ["one that has them all", { states: [1, 2] }, [], []],
    ["one that is ahead", { states: [1, 2, 3] }, [], []],
    ["one that has them all, and a person's lock", { ...byPerson, states: [1, 2] }, [], []],
  ])("are added only under the copy's own lock: %s", async (_, to, changes, reported) => {
    expect(await fill({ states: [1, 2] }, to)).toEqual({ changes, reported, tasks: [] });
  });

  it.each([
    [{ ...byPerson, states: [1] }, "it is locked on new, so its newer states were not copied"],
    [{ states: [1, 3] }, "both servers have written a state that the other lacks"],
  ])("are not added to %j", async (to, message) => {
    await expect(fill({ states: [1, 2] }, to)).rejects.toThrow(message);
  });
});

describe("a workspace that lacks a secret", () => {
  it.each([
    ["is locked", { states: [1, 2] }, ["lock"], [lockedUntil("is now", incomplete)]],
    ["stays locked", byCopy, ["state 1", "state 2"], [lockedUntil("stays", incomplete)]],
    [
      "stays locked while a run waits",
      { ...byCopy, ...withRun, states: [1, 2] },
      [],
      [lockedUntil("stays", incomplete)],
    ],
    ["is left alone once it has had a run", { ...withRun, states: [1, 2] }, [], []],
    ["is left alone once it has a newer state", { states: [1, 2, 3] }, [], []],
    ["is left alone under a person's lock", { ...byPerson, states: [1, 2] }, [], []],
    ["is unlocked again if it has had a run", { ...withRun, states: [1] }, ["lock", "state 2", "unlock"], []],
  ])("%s", async (_, to, changes, tasks) => {
    expect(await fill({ ...withSecret, states: [1, 2] }, to)).toMatchObject({ changes, tasks: [setSecret, ...tasks] });
  });

  it("is unlocked once it has the secret", async () => {
    expect(await fill(withSecret, { ...withSecret, ...byCopy })).toMatchObject({ changes: ["unlock"], tasks: [] });
  });

  it("is locked too if the secret belongs to a variable set", async () => {
    expect(await fill({}, {}, false)).toMatchObject({ changes: ["lock"], tasks: [lockedUntil("is now", incomplete)] });
  });
});

describe("a lock on the original", () => {
  it.each([
    ["is copied if a person holds it", byPerson, {}, ["lock"], "is now locked until its lock on old (audit) has ended"],
    ["is not copied to a workspace in use", byPerson, withRun, [], "its lock on old (audit) is not copied"],
    ["is not copied if a run holds it", byRun, {}, [], "Repeat the copy when that run has ended"],
  ])("%s", async (_, from, to, changes, task) => {
    expect(await fill(from, to)).toMatchObject({ changes, tasks: [expect.stringContaining(task)] });
  });
});

it.each([
  [{ identifier: "acme/app" }, undefined, ["connect it to the repository acme/app"]],
  [{ identifier: "acme/app", branch: "live" }, null, ["connect it to the repository acme/app, branch live"]],
  [{ identifier: "acme/app" }, { identifier: "acme/app" }, []],
])("asks to connect the repository %j where the target has %j", async (from, to, want) => {
  const { tasks } = await fill({ attributes: { "vcs-repo": from } }, { attributes: { "vcs-repo": to } });
  expect(tasks.map((task) => task.split(". ")[0])).toEqual(want);
});
