// @module-tag long
// What a program assumes about an attribute is verified before anything relies on it.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { open } from "landform";
import { describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";

useOwnFolders();

const header = `import { component, importResource, module, output, ref, resource } from "landform/config";
const thing = (name, args = {}) => resource("terraform_data", name, args);\n`;
/** A new `input` is applied in place, a new `generation` replaces the object. Either makes `isPublic` unknown. */
const settings = (isPublic, generation = 1) =>
  `const settings = thing("settings", { input: { public: ${isPublic} }, triggers_replace: ${generation} }), isPublic = settings.output.public;`;
const wrong = /but the program took it for true/;

function write(source, others = {}) {
  for (const [name, text] of Object.entries({ "main.tf.ts": source, ...others })) {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, name.endsWith(".ts") ? header + text : text);
  }
}

async function project(source, others = {}) {
  write(source, others);
  return open({ directory: ".", dialect: "tofu" });
}

const state = () => JSON.parse(readFileSync("terraform.tfstate", "utf8"));
const names = () => state().resources.map(({ module, name }) => (module ? `${module}.${name}` : name));
const without = (unwanted) => state().resources.filter(({ name }) => name !== unwanted);

describe("a wrong assumption", () => {
  it.each([
    { what: "creation", source: 'if (isPublic) thing("open");' },
    { what: "component", source: 'component("web", () => isPublic && thing("open"));' },
    { what: "module", source: 'if (isPublic) module("m", { source: "./plain" });' },
    { what: "object that a later check needs", source: 'if (isPublic && thing("open").id) thing("more");' },
    { what: "module that checks too", source: 'if (isPublic) module("m", { source: "./checking" });' },
    { what: "object in HCL", source: 'if (isPublic) thing("open");', hcl: 'resource "terraform_data" "hcl" {}' },
    { what: "output", source: 'output("mode", isPublic ? "public" : "private");' },
    {
      what: "import",
      source: 'if (isPublic) importResource({ to: thing("theirs"), id: "theirs" });',
    },
    {
      what: "provisioner",
      source: 'thing("a", { provisioner: isPublic ? { "local-exec": { command: "echo > ran" } } : undefined });',
    },
    { what: "target", source: 'if (isPublic) thing("open");', options: { targets: ["terraform_data.open"] } },
    {
      what: "target in a module",
      source: 'if (isPublic) module("m", { source: "./plain" });',
      options: { targets: ["module.m.terraform_data.inner"] },
    },
  ])("stops before the $what, and destroy works", async ({ source, hcl = "", options = {} }) => {
    const root = await project(settings(false) + source, {
      "main.tf": hcl,
      "plain/main.tf": 'resource "terraform_data" "inner" {}',
      "checking/main.tf.ts": 'if (thing("key").id) thing("inner");',
    });
    await expect(root.apply(options)).rejects.toThrow(wrong);
    expect([names(), state().outputs, existsSync("ran")]).toEqual([["settings"], {}, false]);
    await root.destroy();
    expect(names()).toEqual([]);
  });

  const cases = [
    { what: "update", source: 'thing("a", { input: isPublic ? "all" : "few" });' },
    { what: "replacement", source: 'thing("a", { triggers_replace: isPublic ? "all" : "few" });' },
    { what: "deletion", source: 'if (!isPublic) thing("a");' },
    { what: "deletion of a dependent", source: 'if (!isPublic) thing("a", { input: settings.id });' },
    { what: "deletion of an instance", source: 'thing("a", { count: isPublic ? 1 : 3, input: settings.id });' },
    {
      what: "replacement of a dependent",
      source: 'thing("a", { triggers_replace: [settings.id, isPublic ? "all" : "few"] });',
    },
    { what: "removal of an output", source: 'if (!isPublic) output("a", 1);' },
    { what: "targeted deletion", source: 'if (!isPublic) thing("a");', options: { targets: ["terraform_data.a"] } },
  ];
  it.each(cases)("stops before the $what", async ({ source, options = {} }) => {
    const root = await project(settings(0) + source.replace("isPublic", "false"));
    await root.apply();
    const before = [without("settings"), state().outputs];
    write(settings(false) + source);
    await (await root.plan(options)).save("saved");
    await expect(root.apply("saved")).rejects.toThrow(wrong);
    expect([without("settings"), state().outputs]).toEqual(before);
  });

  it("in a module stops before what the caller's check needs from there", async () => {
    const root = await project('if (module("m", { source: "./m" }).id) thing("outer");', {
      "m/main.tf.ts": `${settings(false)} if (isPublic) output("id", thing("open").id);`,
    });
    await expect(root.apply()).rejects.toThrow(wrong);
    expect(names()).toEqual(["module.m.settings"]);
  });

  it("does not stop a destroy by what its branch declares, or by an earlier provider", async () => {
    const root = await project(
      `const db = thing("db", { input: { replica: null } }), { replica } = db.output;
      if (replica) thing("app", { input: \`\${replica.host}:5432\` });`,
      { "main.tf": 'provider "terraform" {}' },
    );
    await expect(root.apply()).rejects.toThrow(wrong);
    await root.destroy();
    expect(names()).toEqual([]);
  });

  it("does not stop a target that is declared before it", async () => {
    const root = await project(`thing("first"); ${settings(false)} if (isPublic) thing("open");`);
    await root.apply({ targets: ["terraform_data.first"] });
    expect(names()).toEqual(["first"]);
  });

  it("about an excluded resource leaves out what follows it", async () => {
    const root = await project(`thing("first"); ${settings(false)} if (isPublic) thing("open");`);
    const { warnings } = await root.apply({ excludes: ["terraform_data.settings"] });
    expect(names()).toEqual(["first"]);
    expect(warnings.map(({ summary }) => summary)).toContain("Program is not verified");
  });

  it("about a deferred resource defers what follows it", async () => {
    const root = await project(
      `const many = thing("many", { count: thing("size", { input: 1 }).output, input: false });
      if (many[0].output) thing("open");`,
    );
    await root.apply({ allowDeferral: true });
    expect(names()).toEqual(["size"]);
    await expect(root.apply()).rejects.toThrow(wrong);
    expect(names()).toEqual(["many", "size"]);
  });
});

it("refuses a deletion that would have to precede the check, and names a way out", async () => {
  const root = await project(`${settings(true)} thing("a", { input: settings.id });`);
  await root.apply();
  write(`${settings(true, 2)} if (!isPublic) thing("a", { input: settings.id });`);
  await expect(root.plan()).rejects.toThrow(/cannot be verified in time.*destroys\s+terraform_data\.a,/s);
  await root.destroy({ targets: ["terraform_data.a"] });
  expect(await root.apply()).toMatchObject({ warnings: [], summary: { add: 1, destroy: 1 } });
});

it.each([false, true])("keeps a right assumption quiet, with create_before_destroy = %s", async (createsFirst) => {
  const source = (generation) => `for (const name of ["a", "b"]) component(name, () => {
    const key = thing("key", { triggers_replace: ${generation}, lifecycle: { create_before_destroy: ${createsFirst} } });
    if (key.id) output("id", thing("bucket", { triggers_replace: key.id }).id);
  });`;
  const root = await project(source(1));
  expect(await root.apply()).toMatchObject({ warnings: [], summary: { add: 4 } });
  write(source(2));
  const { outputs, ...result } = await root.apply();
  expect(result).toMatchObject({ warnings: [], summary: { add: 4, destroy: 4 } });
  expect(Object.keys(outputs)).toEqual(["a_id", "b_id"]);
  expect(await root.destroy()).toMatchObject({ warnings: [], summary: { destroy: 4 } });
});

it("holds nothing up for a check that a saved plan has confirmed", async () => {
  const root = await project(
    'if (thing("broken", { input: "x", provisioner: { "local-exec": { command: "exit 1" } } }).input) thing("other");',
  );
  await (await root.plan()).save("saved");
  await expect(root.apply("saved")).rejects.toThrow(/local-exec/);
  expect(names()).toContain("other");
});

it("counts one reference once", async () => {
  const values = {
    "new Set([a.id, a.id, b.id]).size": 2,
    'new Set([a.id, ref("terraform_data.a.id"), a["id"]]).size': 1,
    'new Set([a, ref("terraform_data.a")]).size': 1,
    "new Set().add(a.id).add(a.id).size": 1,
    "new Set([a.id]).has(a.id)": true,
    "new Set([a.id, b.id]).delete(a.id)": true,
    "new Map([[a.id, 1], [b.id, 2], [a.id, 3]]).get(a.id)": 3,
    "new Map().set(a.id, 1).set(a.id, 2).size": 1,
    "Object.is(a.id, a.id)": true,
    "[b.id, a.id].includes(a.id)": true,
    "[b.id].includes(a.id)": false,
    "[a.id, b.id, a.id].lastIndexOf(b.id)": 1,
    "[a.id, b.id, a.id].filter((id, at, all) => all.indexOf(id) === at).length": 2,
  };
  const members = Object.keys(values).map((code) => `${JSON.stringify(code)}: ${code}`);
  const root = await project(`const a = thing("a"), b = thing("b"); output("values", { ${members} });`);
  expect((await root.apply()).outputs.values).toEqual(values);
});

it("verifies that a list lacks a reference", async () => {
  const root = await project(
    'const [a, b] = ["a", "b"].map((name) => thing(name, { input: 1 }).output); if (![a].includes(b)) thing("open");',
  );
  await expect(root.apply()).rejects.toThrow(/took\s+them\s+for\s+different/);
  expect(names()).toEqual(["a", "b"]);
});
