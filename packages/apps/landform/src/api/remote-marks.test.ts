// @module-tag long
// Every job has a new directory, so only the backend can bring the record of marks to the next one.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { MarksKeeper } from "../../../../run/project/src/marks/marks-keeper.js";
import { open } from "../index.js";

useOwnFolders();

const holder = `resource "terraform_data" "db" { input = { password = sensitive("planted-4711") } }
resource "terraform_data" "spare" {}\n`;
const client = (name, key = "strrev(terraform_data.db.output.password)") =>
  `resource "terraform_data" "${name}" { input = { size = "size-1", key = ${key} } }\n`;
const main = holder + client("app");
const reversed = "1174-detnalp";

/** A backend, and a function that opens a fresh checkout of it. */
function pipeline({ files = {}, dialect = "terraform", withStore = (store) => store, ...options } = {}) {
  const server = new MemoryStateServer();
  const job = async (source, on = server, adapt = withStore) => {
    const backend = {
      hasWorkspaces: false,
      workspaces: async () => ({ value: ["default"], diagnostics: [] }),
      open: async () => ({ value: adapt(on.connect()), diagnostics: [] }),
    };
    const directory = temporaryDirectory({ ...files, "main.tf": source }, onTestFinished);
    const env = { TF_CLI_CONFIG_FILE: undefined, LANDFORM_DIALECT: dialect };
    const project = await open({ directory, backend, env, ...options });
    onTestFinished(() => project.close());
    return project;
  };
  const apply = async (source) => (await job(source)).apply();
  /** What the plan that destroys everything shows. */
  const shown = async (...where) => {
    const text = (await (await job("locals {}", ...where)).plan()).text();
    return { secret: text.includes(reversed), plain: text.includes("size-1") };
  };
  const stored = () => JSON.parse(server.text);
  const store = (document) => {
    server.state = Buffer.from(JSON.stringify(document));
  };
  return { server, job, apply, shown, stored, store };
}

const onlyPlain = { secret: false, plain: true };
const withoutSideObjects = (store) => ({ ...store, sideObjects: undefined });
const refuse = async () => ({ kind: "denied", message: "refused" });
const onlyListing = (store) => ({ ...store, sideObjects: { ...store.sideObjects, get: refuse, put: refuse } });

describe.each([
  { kind: "with side objects", objects: ["marks"] },
  { kind: "without side objects", objects: [], withStore: withoutSideObjects },
  { kind: "whose side objects are denied", objects: [], withStore: onlyListing },
  { kind: "with recovery off", objects: [], files: { "landform.hcl": "recovery = false" } },
])("a backend $kind", ({ kind: _kind, objects, ...given }) => {
  it("has the record after an apply, an edit and a push", async () => {
    const { server, job, apply, shown, stored } = pipeline(given);
    await apply(main);
    expect([...server.objects.keys()]).toEqual(objects);
    expect(JSON.stringify(stored().landform_marks)).not.toMatch(/planted|detnalp/);
    expect(await shown()).toEqual(onlyPlain);
    await (await job(main)).state.move("terraform_data.app", "terraform_data.moved");
    expect(await shown()).toEqual(onlyPlain);
    const pulled = JSON.parse(await (await job(main)).state.pull());
    expect(pulled).not.toHaveProperty("landform_marks");
    const resources = pulled.resources.filter(({ name }) => name !== "spare");
    await (await job(main)).state.push(JSON.stringify({ ...pulled, resources, serial: pulled.serial + 1 }));
    expect(stored().landform_marks.snapshot).not.toBe(`${stored().lineage}/${stored().serial}`);
    expect(await shown()).toEqual(onlyPlain);
  });

  it("is written without changes only for a missing member or other marks", async () => {
    const { job, apply, shown, stored, store } = pipeline(given);
    const writes = async (work) => {
      const { serial } = stored();
      await work();
      return stored().serial - serial;
    };
    await apply(main);
    expect(await writes(() => apply(main))).toBe(0);
    store({ ...stored(), landform_marks: undefined });
    const project = await job(main);
    expect(await writes(async () => project.state.push(await project.state.pull()))).toBe(0);
    expect([await writes(() => apply(main)), await writes(() => apply(main))]).toEqual([1, 0]);
    expect(await writes(() => apply(holder + client("app", `"${reversed}"`)))).toBe(1);
    expect(await shown()).toEqual({ secret: true, plain: true });
  });
});

it("gives a role that may not read the copy the member, and hides everything without one", async () => {
  const { server, apply, shown, stored, store } = pipeline();
  await apply(main);
  expect(await shown(server, onlyListing)).toEqual(onlyPlain);
  store({ ...stored(), landform_marks: undefined });
  expect(await shown(server, onlyListing)).toEqual({ secret: false, plain: false });
  expect(await shown()).toEqual(onlyPlain);
});

it("prefers the member to a copy that a narrower role could not update", async () => {
  const { server, job, apply, shown } = pipeline();
  await apply(main);
  await (await job(main + client("second"), server, onlyListing)).apply();
  expect(await shown()).toEqual(onlyPlain);
});

it("stores no member for a record without marks, and hides nothing from a role that may not read it", async () => {
  const { server, apply, shown, stored } = pipeline({ secretVariables: [] });
  await apply('resource "terraform_data" "a" { input = "size-1" }');
  expect(stored()).not.toHaveProperty("landform_marks");
  expect([...server.objects.keys()]).toEqual(["no-marks"]);
  expect(await shown(server, onlyListing)).toEqual(onlyPlain);
  await apply(main);
  expect(await shown()).toEqual(onlyPlain);
});

it("keeps the member while the record has ended marks", async () => {
  const { apply, stored } = pipeline({ withStore: withoutSideObjects });
  await apply(main);
  await apply('resource "terraform_data" "spare" {}');
  expect(stored().landform_marks).toMatchObject({ objects: [], snapshot: `${stored().lineage}/${stored().serial}` });
});

it.each([[5], [null], [{ version: 2 }]])("hides old values for the member %j, and an edit keeps it", async (member) => {
  const { job, apply, shown, stored, store } = pipeline({ withStore: withoutSideObjects });
  await apply(main);
  store({ ...stored(), landform_marks: member });
  await (await job(main)).state.remove("terraform_data.spare");
  expect(stored().landform_marks).toEqual(member);
  expect(await shown()).toEqual({ secret: false, plain: false });
  await apply(main);
  expect(await shown()).toEqual(onlyPlain);
});

it("writes valid JSON although the copy is damaged", async () => {
  const { server, job, apply, shown, stored, store } = pipeline();
  await apply(main);
  store({ ...stored(), landform_marks: undefined });
  server.objects.set("marks", Buffer.from("{"));
  await (await job(main)).state.remove("terraform_data.spare");
  expect(stored().landform_marks).toMatchObject({ isLost: true });
  expect(await shown()).toEqual({ secret: false, plain: false });
});

it("gives a restored version its own marks", async () => {
  const { server, job, apply, shown, stored } = pipeline({ withStore: withoutSideObjects });
  await apply(main);
  const directory = temporaryDirectory({ "earlier.tfstate": server.text }, onTestFinished);
  await apply(holder);
  await (await job(holder)).state.restore(`${directory}/earlier.tfstate`, { autoApprove: true });
  expect(stored().landform_marks.snapshot).toBe(`${stored().lineage}/${stored().serial}`);
  expect(await shown()).toEqual(onlyPlain);
});

it("encrypts the member with the state", async () => {
  const encryption = `terraform {
    encryption {
      key_provider "pbkdf2" "k" {
        passphrase = "a long enough passphrase"
        iterations = 200000
      }
      method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
      state { method = method.aes_gcm.m }
    }
  }`;
  const files = { "encryption.tf": encryption };
  const { server, apply, shown } = pipeline({ files, dialect: "tofu", withStore: withoutSideObjects });
  await apply(main);
  expect(server.text).not.toContain("landform_marks");
  expect(await shown()).toEqual(onlyPlain);
});

it("leaves the old record, as incomplete, wherever an apply is killed", async () => {
  const { server, apply, shown, stored } = pipeline({ withStore: withoutSideObjects });
  await apply(main);
  const before = stored();
  const killed = [];
  server.beforeChange = () => killed.push(server.copy());
  await apply(`${main}resource "terraform_data" "more" {}`);
  expect(JSON.parse(killed.at(-1).text).serial).toBeGreaterThan(before.serial);
  for (const left of killed) {
    expect(JSON.parse(left.text).landform_marks).toEqual(before.landform_marks);
    expect(await shown(left)).toEqual(onlyPlain);
    expect(JSON.parse(left.text).landform_marks).toEqual(before.landform_marks);
  }
});

it("adds the new places to the copy if the last write fails", async () => {
  const { server, apply, shown } = pipeline();
  await apply(holder);
  server.deniesWrite = true;
  await expect(apply(main)).rejects.toThrow("Failed to save state");
  server.deniesWrite = false;
  expect(await shown()).toEqual(onlyPlain);
});

it("saves the state with its old record if the new one cannot be computed", async () => {
  const { apply, shown, stored } = pipeline({ withStore: withoutSideObjects });
  await apply(main);
  const { landform_marks: old } = stored();
  const afterApply = vi.spyOn(MarksKeeper.prototype, "afterApply").mockImplementation(() => {
    throw new Error("broken");
  });
  onTestFinished(() => afterApply.mockRestore());
  const { warnings } = await apply(`${main}resource "terraform_data" "more" {}`);
  expect(warnings.map(({ summary }) => summary)).toEqual(["Record of secret values is not saved"]);
  expect([stored().resources.length, stored().landform_marks]).toEqual([4, old]);
  expect(await shown()).toEqual(onlyPlain);
});
