// A seeded repository whose environments share their code, and two releases of a module that it calls.

import { createHash } from "node:crypto";

export function randomSource(seed) {
  let count = 0;
  const next = () => createHash("sha256").update(`${seed} ${count++}`).digest().readUInt32BE() / 2 ** 32;
  return { chance: (share) => next() < share, pick: (items) => items[Math.floor(next() * items.length)] };
}

const block = (header, ...lines) =>
  `${header} {\n${lines
    .flat()
    .map((line) => `  ${line}\n`)
    .join("")}}\n`;
const variable = (name, value) => block(`variable "${name}"`, value === undefined ? [] : `default = ${value}`);
const item = (label, ...lines) => block(`resource "cloud_item" "${label}"`, ...lines);
const provider = block("terraform", "required_providers {", '  cloud = { source = "example.com/test/cloud" }', "}");
const assignments = (values) => Object.entries(values).map(([name, value]) => `${name} = ${JSON.stringify(value)}`);

/** What a new release does to the object with the label `x`. Each gives the old text and the new one. */
const moduleChanges = {
  none: (x, own) => [item(x, own), item(x, own)],
  updatingDefault: (x, own) => [1, 2].map((size) => variable(`${x}_size`, size) + item(x, own, `size = var.${x}_size`)),
  replacingDefault: (x, own) =>
    ['"a"', '"b"'].map((zone) => variable(`${x}_zone`, zone) + item(x, own, `zone = var.${x}_zone`)),
  constantBecomesVariable: (x, own) => [
    item(x, own, 'zone = "a"'),
    variable(`${x}_zone`, '"b"') + item(x, own, `zone = var.${x}_zone`),
  ],
  newSwitch: (x, own) => [
    item(x, own, 'zone = "a"'),
    variable(`${x}_wide`, true) + item(x, own, `zone = var.${x}_wide ? "all" : "a"`),
  ],
  // The old behaviour is right for some callers only.
  conditionBecomesSwitch: (x, own) => [
    item(x, own, 'zone = var.large ? "all" : "a"'),
    variable(`${x}_wide`, true) + item(x, own, `zone = var.${x}_wide ? "all" : "a"`),
  ],
  newName: (x, own) => [
    item(x, own),
    variable(`${x}_name`, null) + item(x, own[0], `name = coalesce(var.${x}_name, "\${var.name}.${x}")`),
  ],
  // No simple expression gives the old name.
  hashedName: (x, own) => [
    item(x, own[0], `name = "${x}-\${substr(sha1(var.name), 0, 12)}"`),
    variable(`${x}_name`, null) + item(x, own[0], `name = coalesce(var.${x}_name, "\${var.name}.${x}")`),
  ],
  renamed: (x, own) => [item(x, own), item(`${x}_new`, own)],
  renamedWithDefault: (x, own) => [
    variable(`${x}_zone`, '"a"') + item(x, own, `zone = var.${x}_zone`),
    variable(`${x}_zone`, '"b"') + item(`${x}_new`, own, `zone = var.${x}_zone`),
  ],
  offByDefault: (x, own) =>
    [true, false].map((isOn) => variable(`${x}_on`, isOn) + item(x, `count = var.${x}_on ? 1 : 0`, own[1])),
  replaced: (x, own) => ['"a"', '"b"'].map((zone) => item(x, own, `zone = ${zone}`)),
  removed: (x, own) => [item(x, own), ""],
};

function moduleReleases({ pick, chance }) {
  const changes = ["bucket", "queue", "role"].slice(0, pick([1, 2, 2, 3])).map((label) => {
    const count = chance(0.3) ? "count = var.large ? 1 : 0" : "# Every caller has this.";
    return moduleChanges[pick(Object.keys(moduleChanges))](label, [count, `name = "\${var.name}-${label}"`]);
  });
  return [0, 1].map(
    (release) => provider + variable("name") + variable("large") + changes.map((texts) => texts[release]).join(""),
  );
}

/** The code that all environments share. */
function application({ pick, chance }, source) {
  const call = (label, ...lines) => block(`module "${label}"`, `source = "${source}"`, "large = var.large", ...lines);
  const keyed = pick(['"${var.name}-${each.key}"', '"${each.key}-of-${var.name}"']);
  return [
    provider,
    ["name", "large"].map((name) => variable(name)).join(""),
    block('variable "keys"', "type = list(string)"),
    variable("size", 5),
    block("locals", "unused = 1", 'prefix = "${var.name}"'),
    chance(0.5) ? call("lib", "for_each = toset(var.keys)", `name = ${keyed}`) : call("lib", "name = var.name"),
    chance(0.3) ? call("second", "count = var.large ? 2 : 1", 'name = "${var.name}-n${count.index}"') : "",
    item("own", 'name = "${local.prefix}-own"', `size = ${pick(["3", "var.size", "var.large ? 8 : 4"])}`),
    item("keyed", "for_each = zipmap(var.keys, range(length(var.keys)))", 'name = "${var.name}-k${each.value}"'),
  ].join("");
}

const unit = (source, values) =>
  block('include "root"', 'path = find_in_parent_folders("root.hcl")') +
  block("terraform", `source = "${source}"`) +
  block("inputs =", assignments(values));
const unitState = block(
  "remote_state",
  'backend = "local"',
  'generate = { path = "backend.tf", if_exists = "overwrite" }',
  'config = { path = "${get_terragrunt_dir()}/terraform.tfstate" }',
);
const variableFile = ({ name, values }) => ({
  directory: "app",
  workspace: name,
  variableFile: `${name}.tfvars`,
  file: `app/${name}.tfvars`,
  text: `${assignments(values).join("\n")}\n`,
});

/** For each layout: its shared files, and how it runs one environment, which has the file `file`. */
const layouts = {
  directories: (app) => ({
    shared: { "modules/app/main.tf": app },
    environment: ({ name, values }) => ({
      directory: `envs/${name}`,
      file: `envs/${name}/main.tf`,
      text: provider + block('module "app"', 'source = "../../modules/app"', assignments(values)),
    }),
  }),
  workspaces: (app) => ({ shared: { "app/main.tf": app }, environment: variableFile }),
  instances: (app, names) => ({
    shared: {
      "app/main.tf": app,
      "landform.roots.hcl": block(
        'root "app"',
        `for_each = ${JSON.stringify(names)}`,
        "workspace = each.key",
        'var_files = ["${each.key}.tfvars"]',
      ),
    },
    environment: variableFile,
  }),
  units: (app) => ({
    shared: { "modules/app/main.tf": app, "root.hcl": unitState },
    environment: ({ name, values }) => ({
      directory: `live/${name}`,
      isUnit: true,
      file: `live/${name}/terragrunt.hcl`,
      text: unit("../../modules//app", values),
    }),
  }),
  unitSources: (_, __, source) => ({
    shared: { "root.hcl": unitState },
    environment: ({ name, values }) => ({
      directory: `live/${name}`,
      isUnit: true,
      file: `live/${name}/terragrunt.hcl`,
      text: unit(source.replace("?", "//.?"), values),
    }),
  }),
};

/** `source` is the address of the module's first release. The names of all objects are unique to the seed. */
export function randomRepository(random, seed, source, { needsOwnCode }) {
  const { pick, chance } = random;
  const layout = pick(Object.keys(layouts).filter((name) => !needsOwnCode || name !== "unitSources"));
  const names = ["dev", "prod", "qa"].slice(0, pick([2, 2, 3]));
  const { shared, environment } = layouts[layout](application(random, source), names, source);
  const environments = names.map((name) => {
    const own =
      layout === "unitSources" ? {} : { keys: pick([["api"], ["api", "web"], ["web", "job"]]), size: pick([5, 6]) };
    const values = { name: `s${seed}${name}`, large: chance(0.5), ...own };
    return { name, values, isApplied: name !== "qa" || chance(0.5), ...environment({ name, values }) };
  });
  const files = { ...shared, ...Object.fromEntries(environments.map(({ file, text }) => [file, text])) };
  // A unit's inputs arrive as text, so a variable without a type would hold "true".
  const typed = (text) => text.replace('variable "large" {\n', 'variable "large" {\n  type = bool\n');
  return {
    layout,
    environments,
    files: Object.fromEntries(Object.entries(files).map(([name, text]) => [name, typed(text)])),
    sharedFile: Object.keys(shared)[0],
    releases: moduleReleases(random).map(typed),
  };
}
