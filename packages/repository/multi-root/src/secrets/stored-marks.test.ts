import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const upstream = (secret, value = "var.v") => `variable "v" {\n default = "${secret}"\n sensitive = true\n}
  output "v" {\n value = ${value}\n sensitive = true\n}\noutput "p" { value = "plain-1" }`;
const keyed = (keys, input = "upper(each.key)") =>
  `resource "terraform_data" "k" {\n for_each = ${keys}\n input = ${input}\n}\n`;
const derived = `resource "terraform_data" "x" { input = ["x\${strrev(local.s)}"] }
  resource "terraform_data" "m" { input = { (strrev(local.s)) = 1 } }
  output "o" { value = upper(strrev(local.s)) }\n`;
const secretKey = keyed("toset([strrev(local.s)])");
const reads = `data "terraform_remote_state" "a" {\n backend = "local"\n config = { path = "../a/terraform.tfstate" }\n}
  locals { s = data.terraform_remote_state.a.outputs.v }\n`;
const takes = 'variable "s" {}\nlocals { s = var.s }\n';
const wired = (variable, output) => `root "b" {\n input "${variable}" {\n root = "a"\n output = "${output}"\n }\n}`;
const unit = (name, output) =>
  `dependency "a" { config_path = "../a" }\ninputs = { ${name} = dependency.a.outputs.${output} }`;

/** `linked` gives the files of b with a body that can use the secret, and `unlinked` those without it. */
const links = [
  { link: "a data source", linked: (body) => ({ "b/main.tf": reads + body }), unlinked: { "b/main.tf": "" } },
  {
    link: "an input",
    linked: (body) => ({ "b/main.tf": takes + body, "landform.roots.hcl": wired("s", "v") }),
    unlinked: { "b/main.tf": 'variable "p" {}', "landform.roots.hcl": wired("p", "p") },
  },
  {
    link: "a unit's dependency",
    linked: (body) => ({ "b/main.tf": takes + body, "a/terragrunt.hcl": "", "b/terragrunt.hcl": unit("s", "v") }),
    unlinked: { "b/main.tf": "", "b/terragrunt.hcl": unit("p", "p") },
  },
];

/** Apply `before`, and return the plan of b after the edit, with all that planning, saving and applying it shows. */
async function edited(before, after, between = () => Promise.resolve()) {
  const { directory, write } = rootsDirectory({ "a/main.tf": upstream("hunter2-old"), ...before });
  await (await openAll({ directory, env: quietEnv })).apply();
  write(after);
  await between(directory);
  const events = [];
  const roots = await openAll({ directory, env: quietEnv, onEvent: (event) => events.push(event) });
  const plan = await roots.plan();
  const saved = await roots.loadPlan(await plan.bytes());
  const published = await plan.markdown();
  const views = [published, await plan.explain(), saved.roots.map((root) => root.plan.text())];
  await roots.apply(saved);
  return {
    directory,
    published,
    text: plan.roots.find(({ name }) => name === "b").plan.text(),
    shown: JSON.stringify([views, events]),
  };
}

const filesIn = (directory, pattern) =>
  readdirSync(directory, { recursive: true }).flatMap((name) => (pattern.test(name) ? path.join(directory, name) : []));
const dropMarks = (directory) => {
  for (const file of filesIn(directory, /\.marks$/)) rmSync(file);
};

/** The secret is a plain word, so that no rule for odd texts finds it. */
const plainSecret = { "a/main.tf": upstream("swordfish") };
const using = (
  value,
  size,
  more = `resource "terraform_data" "m" { input = { (strrev(${value})) = ${value} } }
  ${keyed(`toset([strrev(${value})])`, "1")}`,
) => `resource "terraform_data" "x" { input = { text = "x\${strrev(${value})}", size = "${size}" } }
  output "o" { value = upper(strrev(${value})) }
  ${more}`;
const usesSecret = using("local.s", "small");
const usesNone = using('"other"', "large");

describe("an argument that stops using another root's secret", { timeout: 120_000 }, () => {
  it.each(links)("is hidden, and nothing else, after $link is removed", async ({ linked }) => {
    const before = { ...plainSecret, ...linked(usesSecret) };
    const unlinked = Object.keys(linked("")).map((name) => [name, name === "b/main.tf" ? usesNone : ""]);
    const { directory, text, shown } = await edited(before, Object.fromEntries(unlinked), (applied) => {
      const [marks, state] = [/^b.*\.marks$/, /^b.*\.tfstate$/].map((name) => filesIn(applied, name));
      expect(marks).toEqual([`${state[0]}.marks`]);
      expect(readFileSync(marks[0], "utf8")).not.toMatch(/hsifdrows/i);
      expect(readFileSync(state[0], "utf8")).not.toMatch(/"get_attr"|"sensitive":|marks/);
    });
    expect(text).toContain('"small" -> "large"');
    expect(text).toContain('terraform_data.k["rehto"] will be created');
    expect(shown).not.toMatch(/hsifdrows/i);
    for (const file of filesIn(directory, /\.marks$/))
      expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ objects: [], keys: [], outputs: [] });
  });

  it.each(links)("is printed without marks, but not published, while $link carries a secret", async ({ linked }) => {
    const before = { ...plainSecret, ...linked(using("local.s", "small", "")) };
    const { text, published } = await edited(before, linked(using('"other"', "large", "")), dropMarks);
    expect(text).toContain('"small" -> "large"');
    expect(text).toContain("xhsifdrows");
    expect(published).toContain("Old values are hidden");
    expect(published).toContain('"(hidden)" -> "large"');
    expect(published).not.toMatch(/xhsifdrows|HSIFDROWS|small/);
  });

  it("hides nothing in a root that takes no secret, whatever the tree has", async () => {
    const sized = (size) => ({ "b/main.tf": `resource "terraform_data" "x" { input = "${size}" }` });
    const before = { "b/terragrunt.hcl": "", ...sized("small") };
    const { directory, text, shown } = await edited(before, sized("large"));
    expect(text).toContain('"small" -> "large"');
    expect(shown).not.toContain("hidden");
    expect(filesIn(directory, /^b.*\.marks$/)).toEqual([]);
  });

  it("is hidden after an earlier apply has removed the output", async () => {
    const after = {
      "a/main.tf": 'output "p" { value = "plain-1" }',
      "b/main.tf": reads.replace(".v }", ".p }") + usesNone,
    };
    const { shown } = await edited({ ...plainSecret, "b/main.tf": reads + usesSecret }, after, async (directory) => {
      await (await openAll({ directory, env: quietEnv })).apply({ roots: ["a"] });
    });
    expect(shown).not.toMatch(/swordfish|hsifdrows/i);
  });

  it("is shown again after an apply with nonsensitive, although its value stays", async () => {
    const copy = (value, size) => ({
      "b/main.tf": `${reads}resource "terraform_data" "x" { input = [${value}, ${size}] }`,
    });
    const { text } = await edited(copy("local.s", 1), copy("nonsensitive(local.s)", 1), async (directory) => {
      await (await openAll({ directory, env: quietEnv })).apply();
      writeFileSync(path.join(directory, "b/main.tf"), copy("nonsensitive(local.s)", 2)["b/main.tf"]);
    });
    expect(text).toContain('"hunter2-old"');
  });

  it("stays hidden after a targeted apply that leaves it as it is", async () => {
    const before = { ...plainSecret, "b/main.tf": reads + usesSecret };
    const { shown } = await edited(before, { "b/main.tf": usesNone }, async (directory) => {
      await (await openAll({ directory, env: quietEnv })).apply({ targets: ["b:terraform_data.m"] });
    });
    expect(shown).not.toMatch(/hsifdrows/i);
  });
});

it("writes the record when a root applies its own saved plan, although it uses none of the secrets that it reads", async () => {
  const sized = (size) => ({ "b/main.tf": `${reads}resource "terraform_data" "x" { input = "${size}" }` });
  const { directory, write } = rootsDirectory({ ...plainSecret, ...sized("1") });
  const root = (name) => open({ directory: path.join(directory, name), env: quietEnv, secretVariables: [] });
  await (await root("a")).apply();
  for (const size of ["2", "3"]) {
    const saved = await (await (await root("b")).plan()).bytes();
    await (await root("b")).apply(saved);
    write(sized(size));
    const published = await (await (await root("b")).plan()).markdown();
    expect(published).toContain(`"${size - 1}" -> "${size}"`);
  }
}, 120_000);

it("hides no old value when a root that is opened with secretVariables takes its first secret", async () => {
  const sized = (size) => `resource "terraform_data" "x" { input = "${size}" }`;
  const { directory, write } = rootsDirectory({ ...plainSecret, "b/main.tf": sized("small") });
  const root = (name) => open({ directory: path.join(directory, name), env: quietEnv, secretVariables: [] });
  for (const name of ["a", "b"]) await (await root(name)).apply();
  write({ "b/main.tf": reads + sized("large") });
  expect(await (await (await root("b")).plan()).markdown()).toContain('"small" -> "large"');
}, 120_000);

it("keeps the places of an input after an apply that gets it unmarked", async () => {
  const { directory, write } = rootsDirectory({ "main.tf": takes + using("local.s", "small", "") });
  const options = { directory, env: quietEnv, variables: { s: "swordfish" } };
  await (await open({ ...options, secretVariables: ["s"] })).apply();
  await (await open(options)).apply();
  write({ "main.tf": takes });
  expect((await (await open(options)).plan()).text()).toMatch(/^(?!.*hsifdrows).*"small"/is);
});

describe("what only the state has left of another root's secret", { tags: ["long"], timeout: 120_000 }, () => {
  it.each(links)("is hidden after an edit of the blocks that $link feeds", async ({ linked }) => {
    const { text, shown } = await edited(linked(derived + secretKey), linked(keyed('toset(["new-1"])')));
    expect(text).toContain('terraform_data.k["(sensitive value 1)"] will be destroyed');
    expect(text).toContain('terraform_data.k["new-1"] will be created');
    expect(shown).not.toMatch(/2retnuh/i);
  });

  it.each(links)("is hidden when $link stops passing it", async ({ linked, unlinked }) => {
    const { text, shown } = await edited(linked(derived + secretKey), unlinked);
    expect(text).toContain("3 to destroy");
    expect(shown).not.toMatch(/2retnuh/i);
  });

  it("is hidden in the keys of a sensitive map", async () => {
    const files = (secret) => ({ "a/main.tf": upstream(secret, "{ (strrev(var.v)) = 1 }") });
    const before = { ...files("hunter2-old"), "b/main.tf": reads + keyed("local.s", "1") };
    const { text, shown } = await edited(before, files("hunter2-new"));
    expect(text).toContain("1 to add, 0 to change, 1 to destroy");
    expect(shown).not.toMatch(/2retnuh/i);
  });

  it("does not include objects that never used the data source, or keys that were ordinary outputs", async () => {
    const own = 'resource "terraform_data" "own" {\n for_each = toset(["own-1"])\n input = "own-value"\n}\n';
    const before = { "b/main.tf": reads + own + keyed("toset([data.terraform_remote_state.a.outputs.p])") };
    const { text } = await edited(before, { "b/main.tf": reads + keyed("toset([])") });
    expect(text).toContain('terraform_data.k["plain-1"] will be destroyed');
    expect(text).toContain('"own-value" -> null');
  });
});
