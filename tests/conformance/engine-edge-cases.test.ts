// @module-tag long
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import process from "node:process";
import { setTimeout } from "node:timers/promises";
import type { PlanDocument } from "@landform/json-output";
import { attr, block, defineDataSource, defineProvider, defineResource } from "@landform/provider-sdk";
import { expect, it } from "vitest";
import { useOwnFolders } from "../own-folder.js";
import { runInProcess } from "../run-tofu.js";

useOwnFolders();

const thing = defineResource({
  type: "test_thing",
  schema: {
    name: attr.string({ optional: true }),
    pause: attr.number({ optional: true }),
    rules: attr.listNested({ port: attr.number({ default: 80 }) }, { optional: true }),
    part: block.list({ host: attr.string({ optional: true }) }),
  },
  create: ({ planned }) => setTimeout(planned.pause ?? 0, planned),
  update: ({ planned }) => planned,
});
let plans = 0;
/** Plans another `item` each time, or changes it while creating. */
const fickle = defineResource({
  type: "test_fickle",
  schema: {
    when: attr.string({ required: true }),
    item: block.set({ secret: attr.string({ required: true }), count: attr.number({ computed: true }) }),
  },
  plan: ({ planned }) => ({ ...planned, item: [{ secret: "hunter2", count: planned.when === "plan" ? plans++ : 0 }] }),
  create: ({ planned }) => ({ ...planned, item: [{ secret: "hunter2", count: 1 }] }),
});
const echo = defineDataSource({
  type: "test_echo",
  schema: { name: attr.string({ optional: true }) },
  read: ({ config }) => config,
});
const vault = defineDataSource({
  type: "test_vault",
  schema: {
    name: attr.string({ optional: true }),
    item: block.set({ secret: attr.string({ required: true, sensitive: true }) }),
    slots: attr.mapNested({ size: attr.number({ computed: true }) }, { optional: true }),
  },
  read: ({ config }) => ({ ...config, slots: null }),
});
const provider = defineProvider({
  name: "test",
  version: "1.0.0",
  resources: [thing, fickle],
  dataSources: [echo, vault],
});

/** `;` in `source` stands for a line break. */
async function run(commandLine: string, source?: string) {
  const env = { PATH: process.env.PATH, LANDFORM_EXPERIMENTS: "deferral" };
  const words = commandLine.split(" ");
  if (source !== undefined) {
    writeFileSync("main.tf", source.replaceAll(";", "\n"));
    await runInProcess([...words.slice(0, 1), "init"], env, [provider]);
  }
  return runInProcess(words, env, [provider]);
}

const apply = (source: string) => run("terraform apply -auto-approve", source);
const state = () => JSON.parse(readFileSync("terraform.tfstate", "utf8"));
const later = "resource terraform_data later { input = 0 };";

it("does not take an unknown element of a nested attribute for the prior one", async () => {
  await apply("resource test_thing a { rules = [{ port = 1 }] }");
  const { stderr } = await apply(
    `${later}resource test_thing a { rules = [[{ port = 2 }][terraform_data.later.output]] }`,
  );
  expect(stderr).toBe("");
  expect(state().resources[1].instances[0].attributes.rules).toEqual([{ port: 2 }]);
});

async function planDocument(dialect: string, source: string): Promise<PlanDocument> {
  expect(await run(`${dialect} plan -out=plan`, source)).toMatchObject({ code: 0, stderr: "" });
  return JSON.parse((await run(`${dialect} show -json plan`)).stdout);
}

it.each([
  { dialect: "terraform", want: { a: {}, b: true } },
  { dialect: "terraform-1.15", want: { a: { size: true }, b: { size: true } } },
])("plans the elements of a nested map that is read later: $dialect", async ({ dialect, want }) => {
  const source = `${later}data test_vault a { slots = { a = {}, b = [{}][terraform_data.later.output] } }`;
  const { resource_changes } = await planDocument(dialect, source);
  expect(resource_changes?.[0]?.change.after_unknown).toEqual({ item: [], slots: want });
});

it.each([
  { dialect: "terraform", want: ['["output","a"]', '["output","b"]', '["rules","0","port"]'] },
  { dialect: "terraform-1.15", want: ['["output"]', '["rules",0,"port"]'] },
])("lists the paths of relevant attributes: $dialect", async ({ dialect, want }) => {
  const value = '[terraform_data.later.output.a, terraform_data.later.output.b, test_thing.a.rules["0"].port]';
  const source = `resource terraform_data later { input = { a = 1, b = 2 } };resource test_thing a { rules = [{}] }`;
  const { relevant_attributes } = await planDocument(dialect, `${source};output o { value = ${value} }`);
  expect(relevant_attributes?.map(({ attribute }) => JSON.stringify(attribute)).sort()).toEqual(want);
});

it.each([
  { dialect: "terraform", stored: ["item", "name"], item: true },
  { dialect: "tofu", stored: ["name"], item: [{ secret: true }] },
])("stores and shows the sensitive paths of a data source: $dialect", async ({ dialect, stored, item }) => {
  await run(
    `${dialect} apply -auto-approve`,
    'data test_vault a {;name = sensitive("n");item { secret = "hunter2" };}',
  );
  const paths = stored.map((value) => [{ type: "get_attr", value }]);
  expect(state().resources[0].instances[0].sensitive_attributes).toEqual(paths);
  const { values } = JSON.parse((await run(`${dialect} show -json`)).stdout);
  expect(values.root_module.resources[0].sensitive_values).toEqual({ item, name: true });
  expect((await run(`${dialect} show`)).stdout).not.toContain("hunter2");
});

it("updates dependencies when only sensitivity changes", async () => {
  await apply(`${later}resource test_thing a { name = terraform_data.later.output }`);
  await apply(`${later}resource test_thing a { name = sensitive("0") }`);
  expect(state().resources[1].instances[0].dependencies).toBeUndefined();
});

it("drops the mark of a null when the object around it is converted", async () => {
  const { stdout } = await apply('output o { value = issensitive((true ? { a = sensitive(null) } : { a = "" }).a) }');
  expect(stdout).toContain("o = false");
});

it.each(["1 / 0", "[1 / terraform_data.later.output]"])(
  "keeps the stored output when the new one is %s",
  async (value) => {
    await apply("output o { value = 1 }");
    const { code, stderr } = await apply(`${later}output o { value = ${value} }`);
    expect({ code, errors: stderr.match(/^Error: .*/gm) }).toEqual({
      code: 1,
      errors: ["Error: Failed to serialize output value in state"],
    });
    expect(state()).toMatchObject({ outputs: { o: { value: 1 } }, resources: [{ name: "later" }] });
    expect(existsSync("errored.tfstate")).toBe(false);
  },
);

it("terraform raises the serial by 4 for three slow changes", async () => {
  await run("terraform apply -auto-approve -parallelism=1", "resource test_thing a {;count = 3;pause = 100;}");
  expect(state().serial).toBe(4);
});

it.each([
  ["name", ["terraform_data.x", "test_thing.a"]],
  ["pause", ["test_thing.a"]],
  ["part[0].host", ["test_thing.a"]],
  ["part[*].host", ["terraform_data.x", "terraform_data.y", "test_thing.a"]],
])("finds the relevant attributes behind %s as Terraform does", async (path, want) => {
  const source = `resource terraform_data x {};resource terraform_data y {}
    resource test_thing a {;name = terraform_data.x.id;dynamic part {;for_each = [terraform_data.y.id];content {};};};`;
  await apply(source);
  await run("terraform plan -out=plan", `${source}output o { value = [test_thing.a.${path}] }`);
  const plan: PlanDocument = JSON.parse((await run("terraform show -json plan")).stdout);
  expect(plan.relevant_attributes?.map(({ resource }) => resource).sort()).toEqual(want);
});

it.each([
  ["the provider refuses", "1", "Unable to Move Resource State"],
  ["its instances are deferred", "terraform_data.later.output", "Cannot move to another resource type yet"],
])("saves no plan with an object moved to another type when %s", async (_, count, want) => {
  await apply("resource terraform_data old { count = 1 }");
  const source = `${later}resource test_thing a { count = ${count} };moved {;from = terraform_data.old;to = test_thing.a;}`;
  expect((await run("terraform plan -allow-deferral -out=plan", source)).stderr).toContain(want);
  expect(existsSync("plan")).toBe(false);
});

it.each([
  [3, 3, "count.index is 2"],
  [600, 1, "(and 599 more similar errors elsewhere)"],
])("shows %i failed conditions as %i errors", async (count, shown, text) => {
  const condition = 'precondition {;condition = count.index < 0;error_message = "No.";}';
  const { stderr } = await run(
    "terraform plan",
    `resource terraform_data a {;count = ${count};lifecycle {;${condition};};}`,
  );
  expect(stderr.match(/^Error: /gm)).toHaveLength(shown);
  expect(stderr).toContain(text);
});

it.each(["plan", "apply"])("hides sensitive values when a provider is inconsistent in %s", async (when) => {
  const { stderr } = await apply(`resource test_fickle a {;when = "${when}";item { secret = sensitive("hunter2") };}`);
  expect(stderr).toContain("Provider produced inconsistent");
  expect(stderr).not.toContain("hunter2");
});

it("keeps a removed instance of a data source that is not targeted", async () => {
  await apply("data test_echo d { count = 2 }");
  const { code } = await run(
    "terraform apply -auto-approve -target=data.test_echo.d[0]",
    "data test_echo d { count = 1 }",
  );
  expect(code).toBe(0);
  expect(state().resources[0].instances).toHaveLength(2);
});

it.each([
  { dialect: "tofu", planned: "", applied: " -var=e=given", want: "given" },
  { dialect: "tofu", planned: " -var=e=given", applied: "", want: "default" },
  { dialect: "terraform", planned: " -var=e=given", applied: "", want: false },
])("applies a saved plan with an optional ephemeral variable: %j", async ({ dialect, planned, applied, want }) => {
  const user = 'resource terraform_data a {;provisioner local-exec { command = format("printf %s > e", var.e) };}';
  await run(`${dialect} plan -out=plan${planned}`, `variable e {;ephemeral = true;default = "default";};${user}`);
  const { code } = await run(`${dialect} apply${applied} plan`);
  expect(code === 0 && readFileSync("e", "utf8")).toBe(want);
});

it.each([
  { dialect: "tofu", value: '"a"', want: '"a" -> "b"' },
  { dialect: "tofu", value: 'sensitive("a")', want: "(sensitive value)" },
  { dialect: "terraform", value: '"a"', want: undefined },
])("shows what a failed condition compared: $dialect, $value", async ({ dialect, value, want }) => {
  const source = `locals { a = ${value} };check c {;assert {;condition = local.a == "b";error_message = "no";};}`;
  const { stdout } = await run(`${dialect} plan`, source);
  expect(stdout).toContain("Check block assertion failed");
  expect(/│ Diff: \n +│ +(.*)/.exec(stdout)?.[1]).toBe(want);
});

it.each([
  { option: "", code: 1, stderr: expect.stringContaining("left behind forgotten instances") },
  { option: " -suppress-forget-errors", code: 0, stderr: "" },
])("tofu destroy$option exits with $code when it forgets an object", async ({ option, ...want }) => {
  await run("tofu apply -auto-approve", "resource terraform_data a {;lifecycle { destroy = false };}");
  expect(await run(`tofu destroy -auto-approve${option}`)).toMatchObject(want);
  expect(state().resources).toEqual([]);
});
