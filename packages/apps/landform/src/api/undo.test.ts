import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { memoryBackend, open } from "../index.js";

useOwnFolders();
beforeEach(() => mkdirSync("app/.git", { recursive: true }));

const source = `
variable "input" { default = "hunter2" }
resource "terraform_data" "a" {
  count = 7
  input = count.index == 0 ? var.input : ""
}
`;
const encryption = (keys, state) => `terraform {
  encryption {
    ${keys.map((key) => `key_provider "pbkdf2" "${key}" {\npassphrase = "a long passphrase ${key}"\niterations = 200000\n}\nmethod "aes_gcm" "${key}" { keys = key_provider.pbkdf2.${key} }`).join("\n")}
    method "unencrypted" "none" {}
    state {
      method = method.${state[0]}
      fallback { method = method.${state[1]} }
    }
  }
}
`;

async function openOn(server, { more = "", env = {}, directory = "app", encryption, workspace } = {}) {
  mkdirSync(directory, { recursive: true });
  writeFileSync(`${directory}/main.tf`, source + more);
  const connect = () => {
    const store = server.connect();
    return { ...store, sideObjects: { ...store.sideObjects, encryption } };
  };
  const backend = {
    ...memoryBackend(),
    workspaces: async () => ({ value: ["default", "blue"], diagnostics: [] }),
    open: async () => ({ value: connect(), diagnostics: [] }),
  };
  const machine = { CI: undefined, XDG_STATE_HOME: path.resolve("state"), HOME: undefined, LOCALAPPDATA: undefined };
  const warnings = [];
  const project = await open({
    directory,
    workspace,
    backend,
    dialect: "tofu",
    env: { TF_CLI_CONFIG_FILE: undefined, LANDFORM_LOCK_LEASE: "0", ...machine, ...env },
    onEvent: (event) => event.kind === "warning" && warnings.push(event.diagnostic.summary),
  });
  onTestFinished(() => project.close());
  return { project, state: project.state, warnings };
}

async function applied(options?) {
  const server = new MemoryStateServer();
  const opened = await openOn(server, options);
  await opened.project.apply();
  return { server, ...opened };
}

const folder = "state/landform/state-copies-v1";
const copyFiles = () =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.includes("copy-"))
    .map((name) => `${folder}/${name}`);
const copiedText = () =>
  copyFiles()
    .map((file) => (file.endsWith("-head") ? readFileSync(file) : gunzipSync(readFileSync(file))))
    .join();

/** Move the copies to where release 0.10.0 stored them, which used the same names and format. */
function moveCopiesTo(server) {
  for (const file of copyFiles()) {
    server.objects.set(file.split(".").at(-1), readFileSync(file));
    rmSync(file);
  }
}

const numbersOf = async (state) => (await state.copies()).map(({ id }) => Number.parseInt(id, 10));

function wait(days) {
  vi.setSystemTime(Date.now() + days * 86_400_000);
  onTestFinished(() => vi.useRealTimers());
}

it.each([
  { operation: "state rm", edit: (state) => state.remove("terraform_data.a[0]") },
  { operation: "state mv", edit: (state) => state.move("terraform_data.a[0]", "terraform_data.b") },
  {
    operation: "state replace-provider",
    edit: (state) => state.replaceProvider("terraform.io/builtin/terraform", "a/b"),
  },
  {
    operation: "state push",
    edit: (state) => state.push('{"version":4,"terraform_version":"1.5.0","serial":0,"lineage":"x"}', { force: true }),
  },
])("undoes $operation under a higher serial", async ({ operation, edit }) => {
  const { server, state, warnings } = await applied();
  const before = JSON.parse(server.text);
  await edit(state);
  const copies = await state.copies();
  expect(copies).toMatchObject([{ operation, who: expect.stringContaining("@") }]);
  expect((await state.restore(copies[0].id)).map(({ address }) => address)).toContain("terraform_data.a[0]");
  expect(JSON.parse(server.text)).toEqual({ ...before, serial: before.serial + 2 });
  expect([warnings, server.objects.size]).toEqual([[], 0]);
});

it.skipIf(process.platform === "win32")(
  "keeps copies where only their user can read them (needs file modes)",
  async () => {
    mkdirSync(folder, { recursive: true, mode: 0o755 });
    await (await applied()).state.remove("terraform_data.a[0]");
    expect([folder, ...copyFiles()].map((file) => statSync(file).mode & 0o777)).toEqual([0o700, 0o600, 0o600]);
  },
);

it("shares copies with another checkout, and with no other state, workspace or machine", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[0]");
  const [{ id }] = await state.copies();
  const otherMachine = { env: { XDG_STATE_HOME: path.resolve("other") } };
  for (const other of [
    await applied(),
    await openOn(server, { workspace: "blue" }),
    await openOn(server, otherMachine),
  ]) {
    expect([await other.state.copies(), await other.state.discardCopies()]).toEqual([[], []]);
    await expect(other.state.restore(id)).rejects.toThrow("has no copy");
  }
  expect(await (await openOn(server, { directory: "clone" })).state.restore(id)).toHaveLength(1);
});

it.each([
  { when: "CI is set", options: () => ({ env: { CI: "true" } }) },
  { when: "only the backend encrypts", options: () => ({ encryption: "aws:kms" }) },
  { when: "there is no home", options: () => ({ env: { XDG_STATE_HOME: "state" } }) },
  { when: "the folder is in the checkout", options: () => ({ env: { XDG_STATE_HOME: path.resolve("app/state") } }) },
])("warns of an edit without a copy if $when, and refreshes quietly", async ({ options }) => {
  const more = `resource "local_file" "f" {\nfilename = "\${path.module}/f"\ncontent = "x"\n}`;
  const { server, project, state, warnings } = await applied({ more, ...options() });
  rmSync("app/f");
  await project.refresh();
  expect([server.text.includes("local_file"), warnings]).toEqual([false, []]);
  await state.remove("terraform_data.a[0]");
  expect([await state.copies(), copyFiles(), warnings]).toEqual([[], [], ["No copy of the state is kept"]]);
});

it("deletes the expired copies of another state in a plan", async () => {
  await (await applied()).state.remove("terraform_data.a[0]");
  wait(29);
  const { project } = await applied();
  wait(2);
  await project.plan();
  expect(copyFiles()).toEqual([]);
});

it("restores and discards a copy that an earlier release stored in the backend", async () => {
  const { server, state, warnings } = await applied();
  await state.remove("terraform_data.a[0]");
  moveCopiesTo(server);
  await state.remove("terraform_data.a[1]");
  const [, { id }] = await state.copies();
  expect(await state.restore(id)).toHaveLength(2);
  expect([await numbersOf(state), server.objects.size, warnings]).toEqual([[3, 2, 1], 2, []]);
  await state.discardCopies();
  expect([server.objects.size, copyFiles()]).toEqual([0, []]);
});

it("deletes the copies of a workspace with it", async () => {
  const { server, state } = await applied({ workspace: "blue" });
  await state.remove("terraform_data.a[0]");
  expect(copyFiles()).toHaveLength(2);
  await (await openOn(server)).project.workspaces.delete("blue", { force: true });
  expect(copyFiles()).toEqual([]);
});

it("writes no copy of a state in memory to the disk", async () => {
  const env = { CI: undefined, XDG_STATE_HOME: path.resolve("state") };
  const project = await open({ files: { "main.tf": source }, directory: "app", backend: memoryBackend(), env });
  onTestFinished(() => project.close());
  await project.apply();
  await project.state.remove("terraform_data.a[0]");
  expect(copyFiles()).toEqual([]);
});

it("keeps five copies and the first of a series, and warns only if an apply came in between", async () => {
  const { project, state, warnings } = await applied();
  for (let index = 0; index < 7; index++) await state.remove(`terraform_data.a[${index}]`);
  const copies = await state.copies();
  expect(copies.map(({ id }) => Number.parseInt(id, 10))).toEqual([7, 6, 5, 4, 3, 1]);
  expect(await state.restore(copies[5].id)).toHaveLength(7);
  expect(warnings).toEqual([]);
  await project.apply({ variables: { input: "other" } });
  await state.restore(copies[0].id, { autoApprove: true });
  expect(warnings).toEqual(["The state has changed again since this copy"]);
  await expect(state.restore(copies[4].id)).rejects.toThrow("has no copy");
  expect(await state.discardCopies()).toHaveLength(6);
  expect(await state.copies()).toEqual([]);
});

it("has the copy before it writes the state", async () => {
  const { server, state } = await applied();
  const files = [];
  server.beforeChange = () => files.push(copyFiles().length);
  await state.remove("terraform_data.*");
  expect(files).toEqual([2]);
});

it("encrypts copies like the state, and deletes them when that changes", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  const first = await openOn(server, {
    encryption: "aws:kms",
    more: encryption(["one"], ["aes_gcm.one", "unencrypted.none"]),
  });
  await first.state.remove("terraform_data.a[2]");
  expect(copiedText()).not.toContain("hunter2");
  const [{ id }, ...others] = await first.state.copies();
  expect([await first.state.restore(id), others]).toEqual([[{ address: "terraform_data.a[2]", change: "added" }], []]);
  const second = await openOn(server, { more: encryption(["one", "two"], ["aes_gcm.two", "aes_gcm.one"]) });
  await second.project.apply();
  expect(copyFiles()).toEqual([]);
});

it("deletes copies after another tool has changed the key, also in an apply without changes", async () => {
  const { server, project, state } = await applied({ more: encryption(["one"], ["aes_gcm.one", "unencrypted.none"]) });
  await state.remove("terraform_data.a[1]");
  await project.apply();
  expect(await numbersOf(state)).toEqual([1]);
  moveCopiesTo(server);
  const objects = new Map(server.objects);
  const next = await openOn(server, { more: encryption(["one", "two"], ["aes_gcm.two", "aes_gcm.one"]) });
  await next.project.apply();
  server.objects = objects;
  await next.project.apply();
  expect(server.objects.size).toBe(0);
});

it("keeps the first copy of a script that also applies", async () => {
  const { project, state } = await applied();
  for (let index = 0; index < 7; index++) {
    await state.remove("terraform_data.a[0]");
    await project.apply();
  }
  expect(await numbersOf(state)).toEqual([7, 6, 5, 4, 3, 1]);
});

it.each([
  { earlier: "a colleague", who: (who) => `other-${who}`, want: [7, 6, 5, 4, 3, 2, 1] },
  { earlier: "the same user in another container", who: (who) => `${who}-other`, want: [7, 6, 5, 4, 3, 1] },
])("keeps the copies $want of a script after an edit by $earlier", async ({ who, want }) => {
  const { state } = await applied();
  await state.remove("terraform_data.a[0]");
  const file = copyFiles().find((name) => name.endsWith("-head"));
  const head = JSON.parse(readFileSync(file, "utf8"));
  writeFileSync(file, JSON.stringify({ ...head, who: who(head.who) }));
  for (let index = 1; index < 7; index++) await state.remove(`terraform_data.a[${index}]`);
  expect(await numbersOf(state)).toEqual(want);
});

it("deletes a copy in the first run after 30 days, unless it is of version 1", async () => {
  const { server, project, state } = await applied();
  server.objects.set("copy-1-abcdef-plain-head", Buffer.from("{}"));
  await state.remove("terraform_data.a[0]");
  wait(29);
  await project.apply();
  wait(2);
  await project.plan();
  expect(await numbersOf(state)).toEqual([1]);
});

it("warns if the copy cannot be written, and still edits", async () => {
  const { state, warnings } = await applied();
  writeFileSync("state", "");
  expect(await state.remove("terraform_data.a[1]")).toEqual(["terraform_data.a[1]"]);
  expect(warnings).toEqual(["No copy of the state is kept"]);
});

it("refuses a damaged copy", async () => {
  const { state } = await applied();
  await state.remove("terraform_data.a[1]");
  const [file] = copyFiles();
  writeFileSync(file, readFileSync(file).subarray(0, -9));
  await expect(state.restore((await state.copies())[0].id)).rejects.toThrow("it is damaged");
});

it.each([{ sideFailure: "denied" }, { deniesDelete: true }])("reports a refused discard: %o", async (rights) => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  moveCopiesTo(server);
  await state.remove("terraform_data.a[2]");
  Object.assign(server, rights);
  await expect(state.discardCopies()).rejects.toThrow("Failed to discard");
  expect(copyFiles()).toEqual([]);
  const off = await openOn(server, { env: { LANDFORM_STATE_COPIES: "off" } });
  await off.state.remove("terraform_data.a[0]");
  expect(off.warnings).toEqual(["Old copies of the state may remain"]);
});

it("quietly leaves an expired copy to a run that may delete it", async () => {
  const { server, project, state, warnings } = await applied();
  await state.remove("terraform_data.a[1]");
  moveCopiesTo(server);
  server.deniesDelete = true;
  wait(31);
  await project.apply();
  expect([await numbersOf(state), warnings]).toEqual([[1], []]);
  server.deniesDelete = false;
  await project.apply();
  expect(await numbersOf(state)).toEqual([]);
});

it("undoes an edit with credentials for the state alone, and warns that its list may lack copies", async () => {
  const { server, state, warnings } = await applied();
  server.sideFailure = "denied";
  await state.remove("terraform_data.a[1]");
  const [{ id }] = await state.copies();
  expect([(await state.restore(id)).length, warnings]).toEqual([1, ["Failed to list the copies of the state"]]);
});

it("keeps nothing with LANDFORM_STATE_COPIES=off", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  await (await openOn(server, { env: { LANDFORM_STATE_COPIES: "off" } })).state.remove("terraform_data.a[0]");
  expect(server.text + copiedText()).not.toContain("hunter2");
});

it("undoes a refresh that drops an object", async () => {
  const more = `resource "local_file" "f" {\nfilename = "\${path.module}/f"\ncontent = "x"\n}\noutput "o" { value = try(local_file.f.id, "none") }`;
  const { project, state, warnings } = await applied({ more });
  await project.refresh();
  expect(await state.copies()).toEqual([]);
  rmSync("app/f");
  await project.apply(await project.plan({ mode: "refresh-only" }));
  const [{ id }] = await state.copies();
  expect(await state.restore(id)).toContainEqual({ address: "local_file.f", change: "added" });
  expect(warnings).toEqual(["The refresh has removed objects from the state"]);
});

it("refuses a plan whose serial another state has, but not one whose state was only reformatted", async () => {
  const { server, project, state } = await applied();
  const good = JSON.parse(server.text);
  await state.remove("terraform_data.a[0]");
  const broken = JSON.parse(server.text);
  const plan = await project.plan();
  await plan.save("app/saved");
  server.state = Buffer.from(JSON.stringify({ ...good, serial: broken.serial }));
  for (const each of [plan, "app/saved"])
    await expect(project.apply(each)).rejects.toThrow(/Saved plan is stale.*terraform_data\.a\[0\] was added/s);
  for (const instance of broken.resources[0].instances)
    instance.attributes = Object.fromEntries(Object.entries(instance.attributes).reverse());
  server.state = Buffer.from(JSON.stringify(broken));
  expect((await project.apply("app/saved")).summary.add).toBe(1);
});
