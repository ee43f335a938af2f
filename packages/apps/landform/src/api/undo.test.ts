import { randomBytes } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { memoryBackend, open } from "../index.js";

useOwnFolders();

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

async function openOn(server, { more = "", env = {} } = {}) {
  writeFileSync("main.tf", source + more);
  const backend = { ...memoryBackend(), open: async () => ({ value: server.connect(), diagnostics: [] }) };
  const warnings = [];
  const project = await open({
    directory: ".",
    backend,
    dialect: "tofu",
    env: { TF_CLI_CONFIG_FILE: undefined, LANDFORM_LOCK_LEASE: "0", ...env },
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

const resourcesOf = (server) => JSON.parse(server.text).resources;
const sideText = (server) =>
  [...server.objects.values()].map((data) => (data[0] === 0x1f ? gunzipSync(data) : data)).join();
const numbersOf = async (state) => (await state.copies()).map(({ id }) => Number.parseInt(id, 10));
const largeInput = { variables: { input: randomBytes(250_000).toString("base64") } };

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
  expect(warnings).toEqual([]);
});

it("keeps five copies and the first of a series, and warns only if an apply came in between", async () => {
  const { project, state, warnings } = await applied();
  for (let index = 0; index < 7; index++) await state.remove(`terraform_data.a[${index}]`);
  const copies = await state.copies();
  expect(copies.map(({ id }) => Number.parseInt(id, 10))).toEqual([7, 6, 5, 4, 3, 1]);
  expect(await state.restore(copies[5].id)).toHaveLength(7);
  expect(warnings).toEqual([]);
  await project.apply({ variables: { input: "other" } });
  await state.restore(copies[0].id);
  expect(warnings).toEqual(["The state has changed again since this copy"]);
  await expect(state.restore(copies[4].id)).rejects.toThrow("has no copy");
  expect(await state.discardCopies()).toHaveLength(6);
  expect(await state.copies()).toEqual([]);
});

it("loses nothing wherever the edit of a large state is killed", async () => {
  const { server, project, state } = await applied();
  await project.apply(largeInput);
  const before = resourcesOf(server);
  const crashes = [];
  server.beforeChange = () => crashes.push(server.copy());
  await state.remove("terraform_data.*");
  expect(crashes).toHaveLength(5);
  for (const left of [...crashes, server.copy()]) {
    const next = await openOn(left);
    for (const { id } of await next.state.copies()) await next.state.restore(id);
    expect(resourcesOf(left)).toEqual(before);
  }
});

it("encrypts copies like the state, and deletes them when that changes", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  const first = await openOn(server, { more: encryption(["one"], ["aes_gcm.one", "unencrypted.none"]) });
  await first.state.remove("terraform_data.a[2]");
  expect(sideText(server)).not.toContain("hunter2");
  const [{ id }, ...others] = await first.state.copies();
  expect([await first.state.restore(id), others]).toEqual([[{ address: "terraform_data.a[2]", change: "added" }], []]);
  const second = await openOn(server, { more: encryption(["one", "two"], ["aes_gcm.two", "aes_gcm.one"]) });
  await second.project.apply();
  expect(server.objects.size).toBe(0);
});

it("deletes copies after another tool has changed the key, also in an apply without changes", async () => {
  const { server, project, state } = await applied({ more: encryption(["one"], ["aes_gcm.one", "unencrypted.none"]) });
  await state.remove("terraform_data.a[1]");
  await project.apply();
  expect(await numbersOf(state)).toEqual([1]);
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
  const { server, state } = await applied();
  await state.remove("terraform_data.a[0]");
  const [name, data] = [...server.objects].find(([name]) => name.endsWith("-head"));
  const head = JSON.parse(data);
  server.objects.set(name, Buffer.from(JSON.stringify({ ...head, who: who(head.who) })));
  for (let index = 1; index < 7; index++) await state.remove(`terraform_data.a[${index}]`);
  expect(await numbersOf(state)).toEqual(want);
});

it("deletes a copy in the first write after 30 days, unless it is of version 1", async () => {
  const { server, project, state } = await applied();
  server.objects.set("copy-1-abcdef-plain-head", Buffer.from("{}"));
  await state.remove("terraform_data.a[0]");
  wait(29);
  await project.apply();
  wait(2);
  await project.plan();
  expect(await numbersOf(state)).toEqual([2, 1]);
  await project.apply();
  expect(await numbersOf(state)).toEqual([1]);
});

it.each([1, 2, 3])("leaves no parts if the answer to write %i of a copy is lost", async (failing) => {
  const { server, project, state, warnings } = await applied();
  await project.apply(largeInput);
  const store = server.connect();
  const { put } = store.sideObjects;
  store.sideObjects.put = async (name, data) => {
    const result = await put(name, data);
    return server.objects.size === failing ? { kind: "failed", message: "timeout" } : result;
  };
  server.connect = () => store;
  await state.remove("terraform_data.a[1]");
  expect([server.objects.size, warnings]).toEqual([0, ["No copy of the state is kept"]]);
});

it("refuses a damaged copy", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  const [[name, data]] = server.objects;
  server.objects.set(name, data.subarray(0, -9));
  await expect(state.restore((await state.copies())[0].id)).rejects.toThrow("it is damaged");
});

it.each([{ sideFailure: "denied" }, { deniesDelete: true }])("reports a refused discard: %o", async (rights) => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  Object.assign(server, rights);
  await expect(state.discardCopies()).rejects.toThrow("Failed to discard");
  const off = await openOn(server, { env: { LANDFORM_STATE_COPIES: "off" } });
  await off.state.remove("terraform_data.a[0]");
  expect(off.warnings).toEqual(["Old copies of the state may remain"]);
});

it("undoes more edits than it would keep, with credentials that may not delete", async () => {
  const { server, state, warnings } = await applied();
  server.deniesDelete = true;
  for (let index = 0; index < 7; index++) await state.remove(`terraform_data.a[${index}]`);
  expect([await numbersOf(state), warnings]).toEqual([[7, 6, 5, 4, 3, 2, 1], []]);
  await state.restore((await state.copies()).at(-1).id);
  expect(resourcesOf(server)[0].instances).toHaveLength(7);
});

it("quietly leaves an expired copy to a run that may delete it", async () => {
  const { server, project, state, warnings } = await applied();
  await state.remove("terraform_data.a[1]");
  server.deniesDelete = true;
  wait(31);
  await project.apply();
  expect([await numbersOf(state), warnings]).toEqual([[1], []]);
  server.deniesDelete = false;
  await project.apply();
  expect(await numbersOf(state)).toEqual([]);
});

it.each([{ sideFailure: "denied" }, { deniesDelete: true }])("refreshes quietly without a copy: %o", async (rights) => {
  const more = `resource "local_file" "f" {\nfilename = "\${path.module}/f"\ncontent = "x"\n}`;
  const { server, project, warnings } = await applied({ more });
  Object.assign(server, rights);
  rmSync("f");
  await project.refresh();
  expect([server.text.includes("local_file"), server.objects.size, warnings]).toEqual([false, 0, []]);
});

it("warns if it may not list the copies", async () => {
  const { server, state, warnings } = await applied();
  await state.remove("terraform_data.a[1]");
  server.sideFailure = "denied";
  expect([await state.copies(), warnings]).toEqual([[], ["Failed to list the copies of the state"]]);
});

it("keeps nothing with LANDFORM_STATE_COPIES=off", async () => {
  const { server, state } = await applied();
  await state.remove("terraform_data.a[1]");
  await (await openOn(server, { env: { LANDFORM_STATE_COPIES: "off" } })).state.remove("terraform_data.a[0]");
  expect(server.text + sideText(server)).not.toContain("hunter2");
});

it("says so if no copy can be kept, and still works", async () => {
  const { server, state, warnings } = await applied();
  server.sideFailure = "denied";
  expect(await state.remove("terraform_data.a[1]")).toEqual(["terraform_data.a[1]"]);
  expect(warnings).toEqual(["No copy of the state is kept"]);
});

it("undoes a refresh that drops an object", async () => {
  const more = `resource "local_file" "f" {\nfilename = "\${path.module}/f"\ncontent = "x"\n}\noutput "o" { value = try(local_file.f.id, "none") }`;
  const { project, state, warnings } = await applied({ more });
  await project.refresh();
  expect(await state.copies()).toEqual([]);
  rmSync("f");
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
  await plan.save("saved");
  server.state = Buffer.from(JSON.stringify({ ...good, serial: broken.serial }));
  for (const each of [plan, "saved"])
    await expect(project.apply(each)).rejects.toThrow(/Saved plan is stale.*terraform_data\.a\[0\] was added/s);
  for (const instance of broken.resources[0].instances)
    instance.attributes = Object.fromEntries(Object.entries(instance.attributes).reverse());
  server.state = Buffer.from(JSON.stringify(broken));
  expect((await project.apply("saved")).summary.add).toBe(1);
});
