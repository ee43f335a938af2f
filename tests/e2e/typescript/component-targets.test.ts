// @module-tag long
import { defineProvider, defineResource } from "@landform/provider-sdk";
import { open } from "landform";
import { expect, it } from "vitest";
import { compareSeed } from "../../oracles/components/compare.mjs";
import { haveTerraform } from "../../support/sandbox.js";
import { warmSandboxes } from "./warm-sandbox.js";
import { withProject } from "./with-project.js";

const warmSandbox = warmSandboxes();

const program = (code) => `import { component, module, moved, resource } from "landform/config";
  const thing = (name, args = {}) => resource("terraform_data", name, args);
  ${code}`;
const neighbours = 'component("api_v2", () => thing("table")); thing("api_key"); component("empty", () => {});';
const api = 'component("api", () => { thing("table"); component("db", () => thing("disk")); });';
const members = ["terraform_data.api_db_disk", "terraform_data.api_table"];
const others = ["terraform_data.api_key", "terraform_data.api_v2_table"];

function project(files = { "main.tf.ts": program(api + neighbours) }) {
  const box = warmSandbox(files);
  const run = async (line, code = 0) => {
    const result = await box.run([...line.split(" ").slice(0, 1), "-no-color", ...line.split(" ").slice(1)]);
    const text = (result.stdout + result.stderr).replace(/\s+/g, " ");
    expect(result.code, text).toBe(code);
    return text;
  };
  const stored = (file = "terraform.tfstate") =>
    JSON.parse(box.read(file))
      .resources.map(({ type, name }) => `${type}.${name}`)
      .sort();
  return { box, run, stored };
}

it.each([1, 2, 3])("plans what the list of a component's addresses plans, for seed %i", async (seed) => {
  const results = await compareSeed(seed, warmSandbox({}), 1);
  expect(results).toHaveLength(2);
  for (const { option, got, want } of results) expect(got, option).toEqual(want);
});

it("applies a saved plan for a component, and not what merely has its prefix", async () => {
  const { box, run, stored } = project({
    "main.tf.ts": program(`const base = thing("base");
    component("api", () => thing("table", { input: base.id })); ${neighbours}`),
  });
  box.write({ list: "component.api\n" });
  expect(await run("plan -target-file=list -out=saved")).not.toContain("neither the configuration");
  expect(await run("apply -exclude=component.api saved", 1)).toContain("-exclude names terraform_data.api_table");
  expect(await run("apply -exclude=component.apo saved", 1)).toContain("Unknown component");
  await run("apply -target=component.api saved");
  expect(stored()).toEqual(["terraform_data.api_table", "terraform_data.base"]);
});

it("destroys nothing for a component that is unknown, empty or no single one", async () => {
  const { run, stored } = project();
  await run("apply -auto-approve");
  expect(await run("destroy -auto-approve -target=component.apo", 1)).toContain('Did you mean "component.api"?');
  for (const option of ["-target=component.empty", "-exclude=component.apo", "-exclude=component.api[0]"])
    expect(await run(`destroy -auto-approve ${option}`, 1)).toContain("Unknown component");
  expect(await run("destroy -auto-approve -exclude=component.api*", 1)).toContain("Pattern of components");
  expect(stored()).toHaveLength(4);
  await run("destroy -auto-approve -target=component.api");
  expect(stored()).toEqual(others);
});

it("spares a deleted member, in the library too", async () => {
  const { box, stored } = project();
  await withProject(box, (each) => each.apply());
  box.write({ "main.tf.ts": program(`component("api", () => thing("table")); ${neighbours}`) });
  const targeted = withProject(box, (each) => each.apply({ targets: ["component.api"] }));
  await expect(targeted).rejects.toThrow("Target leaves undeclared objects behind");
  await withProject(box, (each) => each.destroy({ excludes: ["component.api"] }));
  expect(stored()).toEqual(members);
});

it("names the target for a deleted member that would be left behind", async () => {
  const { box, run, stored } = project();
  await run("apply -auto-approve");
  box.write({ "main.tf.ts": program(`component("api", () => thing("table")); ${neighbours}`) });
  await run("plan -refresh-only -target=component.api");
  await run("plan -target=component.api -target=*.api_db_*");
  const advised = "-target=terraform_data.api_db_disk";
  expect(await run("destroy -auto-approve -target=component.api", 1)).toContain(`add ${advised}.`);
  await run(`destroy -auto-approve -target=component.api ${advised}`);
  expect(stored()).toEqual(others);
});

it("destroys a deleted member that depends on a declared one", async () => {
  const both = 'component("api", () => thing("disk", { input: thing("table").id }));';
  const { box, run, stored } = project({ "main.tf.ts": program(both) });
  await run("apply -auto-approve");
  box.write({ "main.tf.ts": program('component("api", () => thing("table"));') });
  await run("destroy -auto-approve -target=component.api");
  expect(stored()).toEqual([]);
});

it("moves a renamed component that is the target", async () => {
  const { box, run, stored } = project();
  await run("apply -auto-approve");
  box.write({ "main.tf.ts": program(`${api.replace("api", "web")} moved({ from: "api", to: "web" }); ${neighbours}`) });
  expect(await run("apply -auto-approve -target=component.web")).toContain("0 added, 0 changed, 0 destroyed");
  expect(stored()).toEqual([...others, "terraform_data.web_db_disk", "terraform_data.web_table"]);
});

it("prefers a real address, also one that is only in the state", async () => {
  const real = defineResource({
    type: "component",
    schema: {},
    create: ({ planned }) => planned,
    read: ({ prior }) => prior,
    delete() {},
  });
  const providers = { component: defineProvider({ name: "component", version: "1.0.0", resources: [real] }) };
  const { box, stored } = project();
  const apply = async (code, options) => {
    box.write({ "main.tf.ts": program(code) });
    const opened = await open({ directory: box.directory, providers });
    await opened.apply(options).finally(() => opened.close());
  };
  await apply(`${api} resource("component", "api", {});`, { targets: ["component.api"] });
  expect(stored()).toEqual(["component.api"]);
  await apply(api, { targets: ["component.api"] });
  expect(stored()).toEqual([]);
});

it("explains a component, also one in a module and from a saved plan", async () => {
  const { run } = project({
    "main.tf.ts": program(`${api} ${neighbours} module("m", { source: "./m" });`),
    "m/main.tf.ts": program(api + neighbours),
  });
  const explained = async (line) =>
    JSON.parse(await run(`why -json ${line}`)).explanations.map(({ address }) => address);
  await run("init");
  await run("plan -out=saved");
  expect(await explained("component.api")).toEqual(members);
  expect(await explained("component.api_db saved")).toEqual([members[0]]);
  expect(await explained("module.m.component.api saved")).toEqual(members.map((each) => `module.m.${each}`));
  expect(await run("why component.empty saved", 1)).toContain("Unknown component");
  expect(await run("plan -target=module.m.component.api")).toContain("2 to add");
});

it("takes a component of one root with -all, and for drift", async () => {
  const { run, stored } = project({ "a/main.tf.ts": program(api + neighbours), "b/main.tf.ts": program(api) });
  await run("init -all");
  expect(await run("apply -all -auto-approve -exclude=a:component.apo", 1)).toContain("Unknown component");
  await run("apply -all -auto-approve -target=a:component.api");
  expect(stored("a/terraform.tfstate")).toEqual(members);
  expect(await run("drift -all -exclude=a:component.apo", 1)).toContain("Unknown component");
});

it("lists and replaces what a component declares, with its instances and modules", async () => {
  const more = 'thing("node", { count: 2 }); module("m", { source: "./m" });';
  const { box, run } = project({
    "main.tf.ts": program(`component("api", () => { ${more} }); ${neighbours}`),
    "m/main.tf.ts": program(api),
  });
  const inModule = members.map((each) => `module.api_m.${each}`);
  const objects = ["terraform_data.api_node[0]", "terraform_data.api_node[1]", ...inModule];
  await run("init");
  await run("apply -auto-approve");
  const listed = async (text) => (await box.run(["state", "list", text])).stdout.trim().split("\n");
  expect(await listed("component.api")).toEqual(objects);
  expect(await listed("module.api_m.component.api_db")).toEqual([inModule[0]]);
  expect((await box.run(["state", "list", "-all", "component.api_v2"])).stdout).toBe(`.:${others[1]}\n`);
  const shown = await box.run(["state", "show", "component.api"]);
  expect(shown.code).toBe(1);
  expect(shown.stderr.match(/\S*terraform_data\S*/g)).toEqual(objects);
  expect(await run("plan -replace=component.apo", 1)).toContain('Did you mean "component.api"?');
  expect(await run("plan -replace=module.api_m", 1)).toContain("Invalid force-replace address");
  expect(await run("plan -replace=component.api -out=saved")).not.toContain("Warning");
  expect(await run("apply -replace=component.api_v2 saved", 1)).toContain(`-replace names ${others[1]}`);
  expect(await run("apply -replace=component.api saved")).toContain("4 added, 0 changed, 4 destroyed");
  const why = JSON.parse((await box.run("why -all -json -replace=.:component.api .:component.api".split(" "))).stdout);
  expect(why.explanations.map(({ address }) => address).sort()).toEqual(objects.toSorted());
  await withProject(box, async (each) => {
    const plan = await each.plan({ replace: ["component.api_v2"] });
    expect(plan.explain().map(({ address }) => address)).toEqual([others[1]]);
    expect(plan.explain("component.api_v2")).toEqual(plan.explain());
  });
});

it("replaces a component once in an apply of several rounds", async () => {
  const { run } = project({
    "main.tf.ts": program('component("api", () => thing("table"));'),
    "keys.tf": 'resource "terraform_data" "key" { for_each = toset([terraform_data.api_table.id]) }',
  });
  await run("apply -auto-approve -rounds");
  const text = await run("apply -auto-approve -rounds -replace=component.api");
  expect(text.match(/api_table: Creation complete/g)).toHaveLength(1);
  expect(text).toMatch(/key\[\S+: Creation complete/);
});

it.skipIf(!haveTerraform)("is refused by compare (needs terraform)", async () => {
  const { run } = project();
  await run("apply -auto-approve");
  await run("synth");
  expect(await run("compare -target=component.api", 1)).toContain("cannot select component.api");
});
