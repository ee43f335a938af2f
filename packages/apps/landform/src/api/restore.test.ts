import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { memoryBackend, open } from "../index.js";

useOwnFolders();

const source = `
variable "names" { default = ["a"] }
resource "terraform_data" "x" { for_each = toset(var.names) }
`;
const address = (name) => `terraform_data.x["${name}"]`;

/** Without a server, the state is local. */
async function opened(server?, env = {}) {
  mkdirSync("app/.git", { recursive: true });
  writeFileSync("app/main.tf", source);
  const backend = server && { ...memoryBackend(), open: async () => ({ value: server.connect(), diagnostics: [] }) };
  const machine = { CI: undefined, XDG_STATE_HOME: path.resolve("state"), HOME: undefined, LOCALAPPDATA: undefined };
  const project = await open({
    directory: "app",
    ...(backend && { backend }),
    env: { TF_CLI_CONFIG_FILE: undefined, LANDFORM_LOCK_LEASE: "0", ...machine, ...env },
  });
  onTestFinished(() => project.close());
  return project;
}

/** A backend without versions. Its state is also in the file `good.json`. */
async function applied(env?) {
  const server = new MemoryStateServer();
  const project = await opened(server, env);
  await project.apply();
  writeFileSync("app/good.json", server.text);
  return { server, project, state: project.state };
}

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.includes("copy-"))
    .map((entry) => path.join(entry.parentPath, entry.name));

describe("a damaged state without versions", () => {
  it.each([
    ["cut off", (text) => text.slice(0, 200)],
    ["a web page", () => "<html>hunter2</html>"],
    ["other JSON", () => '{"name": "hunter2"}'],
    ["of the wrong shape", () => '{"version": 4, "serial": 1, "resources": 5}'],
  ])("that is %s fails plans, and is kept privately when a restore is approved", async (_, damage) => {
    const { server, project, state } = await applied();
    const damaged = damage(server.text);
    server.state = Buffer.from(damaged);
    await expect(project.plan()).rejects.toThrow("state recover -restore=VERSION");
    await expect(state.restore("good.json")).rejects.toThrow("autoApprove");
    expect(await state.restore("good.json", { dryRun: true })).toEqual([{ address: address("a"), change: "added" }]);
    expect(server.text).toBe(damaged);
    await state.restore("good.json", { autoApprove: true });
    expect(await state.list()).toEqual([address("a")]);
    const kept = filesIn("state").find((file) => readFileSync(file, "utf8") === damaged);
    if (process.platform !== "win32") expect(statSync(kept).mode & 0o777).toBe(0o600);
    expect(await state.copies()).toEqual([]);
    await state.discardCopies();
    expect(filesIn("state")).toEqual([]);
  });

  it.each([
    ["a later format", '{"version": 9, "serial": 7}'],
    ["a missing key", '{"serial": 7, "meta": {}, "encrypted_data": "", "encryption_version": "v0"}'],
  ])("is not assumed for %s", async (_, text) => {
    const { server, state } = await applied();
    server.state = Buffer.from(text);
    await expect(state.restore("good.json", { autoApprove: true })).rejects.toThrow("Unsupported state file format");
    expect(server.text).toBe(text);
  });

  it.each([{ CI: "true" }, { LANDFORM_STATE_COPIES: "off" }])("needs a backup file with %o", async (env) => {
    const { server, state } = await applied(env);
    server.state = Buffer.from(`{"version": 4, "serial": 70, "lineage": "${JSON.parse(server.text).lineage}", "out`);
    await expect(state.restore("good.json", { autoApprove: true })).rejects.toThrow("-backup=FILE");
    await state.restore("good.json", { autoApprove: true, backupPath: "damaged.json" });
    expect(readFileSync("app/damaged.json", "utf8")).toContain('"serial": 70');
    expect(JSON.parse(server.text).serial).toBe(71);
  });

  it.each([undefined, "junk"])("is restored from this machine's copy, although %s has no lineage", async (text) => {
    const { server, state } = await applied();
    await state.remove(address("a"));
    const { serial } = JSON.parse(server.text);
    server.state = text && Buffer.from(text);
    const [copy] = await state.copies();
    await state.restore(copy.id, { autoApprove: text !== undefined });
    expect(await state.list()).toEqual([address("a")]);
    expect(JSON.parse(server.text).serial).toBeGreaterThan(serial);
  });

  it.each([
    ["deleted", () => undefined],
    ["junk", () => "junk"],
    ["cut off within its serial", (text) => text.replace(/("serial": ?\d).*/s, "$1")],
    ["another state", () => '{"version": 4, "serial": 1, "lineage": "other", "resources": []}'],
  ])("that is %s twice does not revive a plan that was applied in between", async (_, damage) => {
    const { server, project, state } = await applied();
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    async function loseAndRestore() {
      const text = damage(server.text);
      server.state = text && Buffer.from(text);
      vi.setSystemTime(Date.now() + 60_000);
      await state.restore("good.json", { autoApprove: true });
    }
    await loseAndRestore();
    const plan = await project.plan({ variables: { names: ["a", "b"] } });
    await plan.save("used.tfplan");
    await project.apply(plan);
    const { serial } = JSON.parse(server.text);
    await loseAndRestore();
    expect(JSON.parse(server.text).serial).toBeGreaterThan(serial);
    await expect(project.apply(await project.loadPlan("used.tfplan"))).rejects.toThrow("Saved plan is stale");
  });
});

it("exceeds the serial of a deleted local state, which its backup does not tell", async () => {
  const project = await opened();
  for (const names of [["a"], ["a", "b", "c"]]) await project.apply({ variables: { names } });
  const serial = () => JSON.parse(readFileSync("app/terraform.tfstate", "utf8")).serial;
  const lost = serial();
  rmSync("app/terraform.tfstate");
  await project.state.restore("terraform.tfstate.backup");
  expect(serial()).toBeGreaterThan(lost);
});

it("counts on from a serial that is known", async () => {
  const { server, state } = await applied();
  const { serial } = JSON.parse(server.text);
  await state.restore("good.json");
  expect(JSON.parse(server.text).serial).toBe(serial + 1);
});

it("keeps the release of a version that replaces a lost state, which could not choose the dialect", async () => {
  const { server, state } = await applied();
  writeFileSync("app/good.json", JSON.stringify({ ...JSON.parse(server.text), terraform_version: "1.5.7" }));
  server.state = undefined;
  await state.restore("good.json");
  expect(JSON.parse(server.text).terraform_version).toBe("1.5.7");
});

it("asks before an undo forgets what came after its edit", async () => {
  const { project, state } = await applied();
  await state.remove(address("a"));
  const [copy] = await state.copies();
  await project.apply({ variables: { names: ["b"] } });
  await expect(state.restore(copy.id)).rejects.toThrow(address("b"));
  await state.restore(copy.id, { autoApprove: true });
  expect(await state.list()).toEqual([address("a")]);
});

it("asks before it forgets what the last version of a deleted state has", async () => {
  const project = await opened();
  await project.apply();
  const first = readFileSync("app/terraform.tfstate", "utf8");
  writeFileSync("app/first.json", first);
  for (const names of [
    ["a", "b"],
    ["a", "b", "c"],
  ])
    await project.apply({ variables: { names } });
  rmSync("app/terraform.tfstate");
  await expect(project.state.restore("first.json")).rejects.toThrow(address("b"));
  await project.state.restore(JSON.parse(readFileSync("app/terraform.tfstate.backup", "utf8")).serial);
  expect(await project.state.list()).toEqual([address("a"), address("b")]);
});

it("asks nothing if a backup is newer than what is kept of a deleted state", async () => {
  const project = await opened();
  for (const names of [["a"], ["b"]]) await project.apply({ variables: { names } });
  renameSync("app/terraform.tfstate", "app/latest.json");
  await project.state.restore("latest.json");
  expect(await project.state.list()).toEqual([address("b")]);
});

it.each([
  ["remote", "state", () => new MemoryStateServer()],
  ["local", "app", () => undefined],
])("deletes the expired copies of a %s state in a plan, but not in read-only mode", async (_, folder, serverOf) => {
  const server = serverOf();
  const project = await opened(server);
  await project.apply();
  await project.state.remove(address("a"));
  await project.plan();
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 31 * 86_400_000 });
  onTestFinished(() => void vi.useRealTimers());
  await (await opened(server, { LANDFORM_READ_ONLY: "1" })).plan();
  expect(filesIn(folder)).toHaveLength(2);
  await project.plan();
  expect(filesIn(folder)).toEqual([]);
});
