import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { migrateToNamed } from "./migrate-to-named.js";

function stateWith(mark) {
  const outputs = { mark: { value: mark, type: "string" } };
  return Buffer.from(JSON.stringify({ version: 4, terraform_version: "1.5.0", serial: 1, lineage: mark, outputs }));
}

const broken = { severity: "error", summary: "No answer", detail: "" };

/** `marks` has a word for each workspace's state. An empty word stands for no state. */
function backendWith(marks, { type = "s3", mapping, unreadable = "" } = {}) {
  const servers = new Map();
  const server = (name) => servers.getOrInsertComputed(name, () => new MemoryStateServer());
  for (const [name, mark] of Object.entries(marks)) server(name).state = mark ? stateWith(mark) : undefined;
  const backend = {
    hasWorkspaces: true,
    mapping,
    workspaces: async ({ isExhaustive }) => ({ value: isExhaustive ? Object.keys(marks) : [], diagnostics: [] }),
    open: async (name) =>
      name === unreadable ? { diagnostics: [broken] } : { value: server(name).connect(), diagnostics: [] },
  };
  const stored = () =>
    Object.fromEntries(
      [...servers].flatMap(([name, { state, text }]) => (state ? [[name, JSON.parse(text).outputs.mark.value]] : [])),
    );
  return { type, backend, warnings: [], stored };
}

const cloud = (marks = {}, mapping = { kind: "tags" }) => backendWith(marks, { type: "cloud", mapping });
const prefixed = (marks = {}) => backendWith(marks, { type: "remote", mapping: { kind: "prefix", prefix: "app-" } });
const named = { kind: "name", name: "app" };

/** Questions without an answer in `answers` get a yes. Without `names`, nobody can be asked for a name. */
async function migrate(from, to, { answers = {}, names, workspace = "default" } = {}) {
  const asked = [];
  const answerFrom = (given, kind) => {
    asked.push(kind);
    return given[kind];
  };
  const before = from.stored();
  const { diagnostics, ...result } = await migrateToNamed({
    dialect: dialects.terraform,
    leaseMs: 60_000,
    log: {},
    from,
    to,
    workspace,
    ask: async ({ kind }) => answerFrom(answers, kind) ?? "yes",
    askName: names && (async (kind) => answerFrom(names, kind)),
  });
  expect(from.stored()).toEqual(before);
  return { ...result, asked, stored: to.stored(), errors: diagnostics.map(({ summary }) => summary) };
}

const copied = { isDeclined: false, errors: [] };
/** To `toMatchObject`, `{}` would match every object. */
const nothing = expect.toSatisfy((stored) => Object.keys(stored).length === 0);
const stopped = (reason) => ({ isDeclined: true, stored: nothing, errors: [expect.stringContaining(reason)] });

it.each([{}, { default: "" }, { default: "", dev: "" }])(
  "asks nothing about the empty workspaces %j",
  async (marks) => {
    expect(await migrate(backendWith(marks), cloud())).toEqual({ ...copied, asked: [], stored: {} });
  },
);

it("fails if the workspaces cannot be listed", async () => {
  const from = backendWith({ default: "a" });
  from.backend.workspaces = async () => ({ value: ["default"], diagnostics: [broken] });
  expect(await migrate(from, cloud())).toEqual({ isDeclined: false, asked: [], stored: {}, errors: ["No answer"] });
});

describe("the only workspace", () => {
  const from = () => backendWith({ default: "a" });

  it("takes the name that the block gives", async () => {
    const result = await migrate(from(), cloud({}, named));
    expect(result).toEqual({ ...copied, asked: ["toNamed"], stored: { app: "a" }, selected: "app" });
  });

  it("takes the name that the user enters", async () => {
    const result = await migrate(from(), cloud(), { names: { defaultWorkspace: "main" } });
    const asked = ["toNamed", "defaultWorkspace"];
    expect(result).toEqual({ ...copied, asked, stored: { main: "a" }, selected: "main" });
  });

  it.each([
    [{ answers: { toNamed: "no" } }, { isDeclined: true, stored: nothing, errors: [] }],
    [{ answers: { toNamed: { undecided: "no terminal" } } }, stopped("no terminal")],
    [{}, stopped("needs a new name")],
    [{ names: { defaultWorkspace: "" } }, stopped("needs a new name")],
  ])("stays behind with %j", async (options, want) => {
    expect(await migrate(from(), cloud(), options)).toMatchObject(want);
  });

  it.each([
    ["yes", "a", false],
    ["no", "theirs", true],
  ])("needs a second confirmation to replace a state: %s leaves %j", async (overOther, app, isDeclined) => {
    const result = await migrate(from(), cloud({ app: "theirs" }, named), { answers: { overOther } });
    expect(result).toMatchObject({ asked: ["toNamed", "overOther"], stored: { app }, isDeclined, errors: [] });
  });
});

describe("several workspaces and one destination", () => {
  const from = () => backendWith({ default: "a", dev: "b" });

  it("copies the selected one, and says that the others stay behind", async () => {
    expect(await migrate(from(), cloud({}, named), { workspace: "dev" })).toEqual({
      isDeclined: true,
      asked: ["oneWorkspace"],
      stored: { app: "b" },
      selected: "app",
      errors: [],
    });
  });

  it("copies nothing after a no", async () => {
    const result = await migrate(from(), cloud({}, named), { answers: { oneWorkspace: "no" } });
    expect(result).toMatchObject(stopped("aborted"));
  });
});

describe("several workspaces", () => {
  const from = (options?) => backendWith({ default: "", dev: "b", prod: "c" }, options);

  it("are renamed by the user's pattern, except those without a state", async () => {
    const names = { defaultWorkspace: "main", pattern: "app-*-eu" };
    expect(await migrate(backendWith({ default: "a", dev: "b", old: "" }), cloud(), { names })).toEqual({
      ...copied,
      asked: ["defaultWorkspace", "pattern"],
      stored: { "app-main-eu": "a", "app-dev-eu": "b" },
      selected: "app-main-eu",
    });
  });

  it.each([
    ["nobody can be asked for a pattern", cloud, undefined],
    ["the destination has a prefix", prefixed, { pattern: "unused-*" }],
  ])("keep their names if %s", async (_, to, names) => {
    const result = await migrate(from(), to(), { names });
    expect(result).toStrictEqual({ ...copied, asked: ["toNamed"], stored: { dev: "b", prod: "c" } });
  });

  it("keep their names on the server when a cloud block replaces a prefix", async () => {
    const result = await migrate(prefixed({ dev: "b", prod: "c" }), cloud(), { names: {}, workspace: "prod" });
    const stored = { "app-dev": "b", "app-prod": "c" };
    expect(result).toEqual({ ...copied, asked: ["toNamed"], stored, selected: "app-prod" });
  });

  it.each([
    [{ names: { pattern: "app" } }, "exactly one '*'"],
    [{ names: { pattern: "*-*" } }, "exactly one '*'"],
    [{ names: {} }, "aborted"],
    [{ answers: { toNamed: "no" } }, "aborted"],
  ])("all stay behind with %j", async (options, reason) => {
    expect(await migrate(from(), cloud(), options)).toMatchObject(stopped(reason));
  });

  it.each([
    ["dev", cloud, "to the same name"],
    ["app-dev", prefixed, "to the same name"],
    ["", cloud, "needs a new name"],
  ])("all stay behind if the default one is to be named %j", async (defaultWorkspace, to, reason) => {
    const names = { defaultWorkspace, pattern: "*" };
    const { errors, stored } = await migrate(backendWith({ dev: "b", default: "a" }), to(), { names });
    expect({ errors, stored }).toEqual({ errors: [expect.stringContaining(reason)], stored: {} });
  });

  it("are not all migrated if the user keeps one state of the destination", async () => {
    const result = await migrate(from(), cloud({ dev: "theirs" }), { answers: { overOther: "no" } });
    expect(result).toMatchObject({ isDeclined: true, stored: { dev: "theirs", prod: "c" }, errors: [] });
  });

  it("are copied only up to one that cannot be read", async () => {
    const { errors, stored } = await migrate(from({ unreadable: "dev" }), cloud());
    expect({ errors, stored }).toEqual({ errors: [expect.stringContaining("No answer")], stored: {} });
  });
});
