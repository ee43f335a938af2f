// @module-tag long
// Calls every public method of the library in read-only mode. None may write, or print the secret. Results hold real values.
import { cpSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { LandformError, memoryBackend, open, openAll } from "landform";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { readFiles, temporaryDirectory } from "../../support/directories.mjs";
import { MemoryStateServer } from "../../support/memory-state-server.js";
import { applied, notesProvider, pending, recordedRepository, secret } from "./recorded-repository.js";

/** The result of each method, and then its arguments. */
const methods = {
  project: {
    validate: ["works"],
    plan: ["works"],
    drift: ["works", { write: true }],
    loadPlan: ["works", "saved.plan"],
    apply: ["refused"],
    destroy: ["refused"],
    refresh: ["refused"],
    import: ["refused", "notes_note.b", "b"],
    adopt: ["works", ["notes_note=other"]],
    query: ["works"],
    upgrade: ["fails", ["missing"]],
    outputs: ["works"],
    listUpgrades: ["works"],
    lockModules: ["works"],
    test: ["refused"],
    close: ["works"],
  },
  state: {
    list: ["works"],
    resources: ["works"],
    search: ["works", { contains: secret }],
    pull: ["works"],
    push: ["refused", '{"version":4,"serial":9,"lineage":"other"}', { force: true }],
    move: ["refused", "notes_note.a", "notes_note.z"],
    remove: ["refused", "notes_note.a"],
    taint: ["refused", "notes_note.a"],
    untaint: ["refused", "notes_note.a"],
    replaceProvider: ["refused", "hashicorp/notes", "acme/notes"],
    recover: ["refused"],
    pending: ["works"],
    adopt: ["refused"],
    discard: ["refused"],
    discardAt: ["refused", "notes_note.a"],
    copies: ["works"],
    restore: ["refused", "1"],
    discardCopies: ["refused"],
    forceUnlock: ["refused", "1"],
    showLock: ["works"],
    freeze: ["refused", "incident"],
    thaw: ["refused"],
  },
  workspaces: {
    list: ["works"],
    select: ["refused", "fresh", { create: true }],
    delete: ["refused", "other", { force: true }],
  },
  roots: {
    validate: ["works"],
    graph: ["works"],
    search: ["works", { contains: secret }],
    outputs: ["works"],
    showLocks: ["works"],
    freeze: ["refused", "incident"],
    thaw: ["refused"],
    listUpgrades: ["works", { roots: ["http"] }],
    lockModules: ["works"],
    plan: ["works"],
    drift: ["works"],
    loadPlan: ["works", "saved.plan"],
    apply: ["refused"],
    destroy: ["refused"],
  },
};

let repository: Awaited<ReturnType<typeof recordedRepository>>;
beforeAll(async () => {
  repository = await recordedRepository();
});
afterAll(() => repository.close());

function optionsFor(place: string) {
  const { directory, env, provider } = repository;
  return { directory: path.join(directory, place), env, providers: { "hashicorp/notes": provider } };
}

function resultOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "works",
    (error) => {
      if (!(error instanceof LandformError)) throw error;
      expect(error.message).not.toContain(secret);
      return error.message.includes("LANDFORM_READ_ONLY") ? "refused" : "fails";
    },
  );
}

describe.each(Object.keys(methods))("%s", (owner) => {
  const place = { workspaces: "roots/local", roots: "roots" }[owner] ?? "roots/http";
  let printed = "";
  async function opened() {
    const options = { ...optionsFor(place), readOnly: true };
    process.chdir(options.directory);
    if (owner === "roots") return openAll(options);
    const project = await open({ ...options, onOutput: (text) => (printed += text) });
    onTestFinished(() => project.close());
    return project[owner] ?? project;
  }

  it("has every method listed", async () => {
    const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(await opened())));
    const names = members.filter(([name, { value }]) => value && name !== "constructor").map(([name]) => name);
    expect(Object.keys(methods[owner]).sort()).toEqual(names.sort());
  });

  it.each(Object.entries(methods[owner]))("%s", async (name, [want, ...args]) => {
    const result = await resultOf((await opened())[name](...args));
    expect(repository.takeWrites()).toEqual([]);
    expect(printed).not.toContain(secret);
    expect(result).toBe(want);
  });
});

it.each([
  ["roots/http", open],
  ["roots", openAll],
])("does not apply in %s a plan that was made without the mode", async (place, openIt) => {
  const plan = await (await openIt(optionsFor(place))).plan();
  repository.takeWrites();
  const reader = await openIt({ ...optionsFor(place), readOnly: true });
  expect([await resultOf(reader.apply(plan)), repository.takeWrites()]).toEqual(["refused", []]);
});

it.each([
  ["1", { readOnly: false }],
  ["1", { env: { LANDFORM_READ_ONLY: "0" } }],
  ["1", { env: { LANDFORM_READ_ONLY: undefined } }],
  ["0", { readOnly: true, env: { LANDFORM_READ_ONLY: "0" } }],
])("stays on if the process has %s, and the options are %j", async (value, options) => {
  vi.stubEnv("LANDFORM_READ_ONLY", value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const project = await open({ files: { "main.tf": 'resource "terraform_data" "a" {}' }, ...options });
  onTestFinished(() => project.close());
  expect(await resultOf(project.apply())).toBe("refused");
});

it("creates no workspace in the caller's backend", async () => {
  const backend = memoryBackend();
  const files = { "main.tf": 'resource "terraform_data" "a" {}' };
  const project = await open({ files, backend, workspace: "fresh", readOnly: true });
  onTestFinished(() => project.close());
  expect((await project.plan()).summary.add).toBe(1);
  expect((await backend.workspaces()).value).toEqual(["default"]);
});

describe("the state after a killed apply", () => {
  const files = { "main.tf": applied + pending.replace('"b" }', 'lower(notes_note.a.name) == "a" ? "b" : "c" }') };
  const backendOf = (server: MemoryStateServer) => ({
    ...memoryBackend(),
    open: async () => ({ value: server.connect(), diagnostics: [] }),
  });

  /** Apply, and call `copy` at the moment of the kill: the first object exists, and the second is being created. */
  async function applyUntil(options: object, copy: () => void) {
    const providers = { "hashicorp/notes": notesProvider((change) => change === "create b" && copy()) };
    const project = await open({ ...options, env: repository.env, providers });
    await project.apply();
    await project.close();
  }

  async function changesOf(options: object) {
    const project = await open({ ...optionsFor("."), ...options });
    onTestFinished(() => project.close());
    const plan = await project.plan();
    expect(plan.warnings.map(({ summary }) => summary)).toContain("An earlier run was interrupted");
    return plan.changes;
  }

  it("stays as it is on disk", async () => {
    const [running, directory] = [temporaryDirectory(files, onTestFinished), temporaryDirectory({}, onTestFinished)];
    await applyUntil({ directory: running }, () => cpSync(running, directory, { recursive: true }));
    const before = readFiles(directory);
    const changes = await changesOf({ directory, readOnly: true });
    expect(readFiles(directory)).toEqual(before);
    expect(changes).toEqual(await changesOf({ directory }));
    expect(readFiles(directory)).not.toEqual(before);
  });

  it("stays as it is in a backend with side objects", async () => {
    const running = new MemoryStateServer();
    let killed = running;
    await applyUntil({ files, backend: backendOf(running) }, () => (killed = running.copy()));
    const options = { directory: undefined, files, backend: backendOf(killed) };
    killed.beforeChange = vi.fn();
    const changes = await changesOf({ ...options, readOnly: true });
    expect(killed.beforeChange).not.toHaveBeenCalled();
    expect(changes).toEqual(await changesOf(options));
    expect(killed.beforeChange).toHaveBeenCalled();
  });
});
