// Generates a caller and its modules with one mistake, which is on the line that has `badRange` or `misspelling`.
import { badRange } from "./mistake-fixture.js";

interface Random {
  pick<Item>(items: readonly Item[]): Item;
  below(limit: number): number;
  chance(share: number): boolean;
}

export const misspelling = "cdir";

type Row = Readonly<Record<string, string>>;

const members = (row: Row, format: (key: string, value: string) => string) =>
  Object.entries(row).map(([key, value]) => format(key, JSON.stringify(value)));
const inHcl = (rows: readonly Row[]) =>
  `[\n${rows.map((row) => `{\n${members(row, (key, value) => `${key} = ${value}`).join("\n")}\n},\n`).join("")}]`;
const inYaml = (rows: readonly Row[]) =>
  rows.map((row) => `- ${members(row, (key, value) => `${key}: ${value}`).join("\n  ")}\n`).join("");
const inCsv = (rows: readonly Row[]) =>
  [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map((fields) => `${fields.join(",")}\n`).join("");
const inJson = (value: unknown) => JSON.stringify(value, undefined, 1);

/** Each gives the expression for the rows, and the files that hold them. */
const origins: readonly ((rows: readonly Row[], isSecret: boolean) => readonly [string, Record<string, string>])[] = [
  (rows) => ['yamldecode(file("rows.yaml"))', { "rows.yaml": inYaml(rows) }],
  (rows) => ['jsondecode(file("rows.json")).all', { "rows.json": inJson({ all: rows }) }],
  (rows) => ["local.rows", { "rows.tf": `locals {\nrows = ${inHcl(rows)}\n}` }],
  (rows) => ["local.rows", { "rows.tf.json": inJson({ locals: { rows } }) }],
  (rows, isSecret) => [
    "var.rows",
    { "rows.tf": `variable "rows" { sensitive = ${isSecret} }`, "a.tfvars": `\nrows = ${inHcl(rows)}` },
  ],
  (rows, isSecret) => [
    "var.rows",
    { "rows.tf": `variable "rows" { sensitive = ${isSecret} }`, "a.tfvars.json": inJson({ rows }) },
  ],
  (rows) => ['csvdecode(file("rows.csv"))', { "rows.csv": inCsv(rows) }],
];

/** Each keeps the mistake in the list `$`, and many move it or put sound values beside it. */
const steps = [
  "reverse($)",
  "concat(local.sound, $)",
  "concat($, local.sound)",
  "flatten([local.sound, $])",
  "[for row in $ : row]",
  '[for row in $ : row if row.name != "none"]',
  '[for row in concat([{ name = "none", cidr = "" }], $) : row if row.name != "none"]',
  '[for row in $ : merge({ zone = "a" }, row, { tier = "b" })]',
  'values({ for at, row in $ : "k${9 - at}" => row })',
  "values(zipmap([for at, row in $ : tostring(99 - at)], $))",
  "[for at in range(length($)) : element($, at + 1)]",
  "[for at, row in $ : $[at]]",
  "try(local.sound.missing, $, local.sound)",
  "coalescelist([], $, local.sound)",
  'lookup({ a = $, b = local.sound }, "a")',
  "merge({ a = local.sound }, { a = $ }, { b = local.sound }).a",
  "[local.sound, $][length(local.sound) > 0 ? 1 : 0]",
  "slice(concat(local.sound, $), 1, length($) + 1)",
  "[for row in jsondecode(jsonencode($)) : row]",
];

/** These need rows of one type. */
const typedSteps = [
  "tolist(toset($))",
  "[for row in toset($) : row]",
  "distinct($)",
  '[for row in $ : { name = row.name, cidr = row.cidr != "" ? row.cidr : local.sound[0].cidr }]',
  '[for row in $ : merge({ cidr = "10.7.0.0/16" }, row)]',
  "[for row in $ : { name = row.name, cidr = coalesce(row.cidr, local.sound[0].cidr) }]",
];

const dynamicBlock = (type: string) =>
  `resource "test_network" "a" {\ndynamic "${type}" {\nfor_each = var.rows\ncontent { cidr = ${type}.value.cidr }\n}\n}`;
const anyRows = 'variable "rows" {}\n';

/** Modules that fail on a row. */
const consumers = [
  `${anyRows}locals { all = [for row in var.rows : cidrhost(row.cidr, 1)] }`,
  `${anyRows}resource "test_network" "a" {\ncount = length(var.rows)\ncidr = var.rows[count.index].cidr\n}`,
  `${anyRows}resource "test_network" "a" {\nfor_each = { for at, row in var.rows : at => row }\ncidr = each.value.cidr\n}`,
  anyRows + dynamicBlock("route"),
  anyRows + dynamicBlock("peer"),
  'variable "rows" {\nvalidation {\ncondition = alltrue([for row in var.rows : can(cidrhost(row.cidr, 1))])\nerror_message = "No."\n}\n}',
  'variable "rows" { type = set(object({ cidr = string })) }\nlocals { all = [for row in var.rows : cidrhost(row.cidr, 1)] }',
  'variable "rows" { type = list(object({ cidr = string })) }\nlocals { all = [for cidr in var.rows[*].cidr : cidrhost(cidr, 1)] }',
];

/** Each row has a `token` and a key that are made from `secret`, if the rows are sensitive. */
export function plantMistake(random: Random, secret: string): Record<string, string> {
  const isTypo = random.chance(0.3);
  const isSecret = random.chance(0.25);
  const count = 2 + random.below(3);
  const bad = random.below(count);
  const rows = Array.from({ length: count }, (_, at) => ({
    name: `n${at}`,
    [isTypo && at === bad ? misspelling : "cidr"]: at === bad && !isTypo ? badRange : `10.${at}.0.0/16`,
    ...(isSecret && { [`${secret}key`]: `${secret}${at}` }),
  }));
  const [origin, files] = random.pick(isTypo ? origins.slice(0, -1) : origins)(rows, isSecret);
  const sound = 'sound = [\n{ name = "s", cidr = "10.8.0.0/16" },\n]';
  let input = isSecret && origin !== "var.rows" ? `sensitive(${origin})` : origin;
  let directory = "";
  for (let depth = random.below(3); depth >= 0; depth--) {
    const chain = Array.from({ length: random.below(3) }, () =>
      random.pick(isTypo || random.chance(0.8) ? steps : typedSteps),
    );
    const locals = chain.map((step, at) => `step${at + 1} = ${step.replace(/\$(?!\{)/g, `local.step${at}`)}`);
    const last = `local.step${chain.length}`;
    const call = random.pick([
      `rows = ${last}`,
      `count = length(${last})\nrows = [${last}[count.index]]`,
      isSecret ? `rows = ${last}` : `for_each = { for at, row in ${last} : "i\${at}" => row }\nrows = [each.value]`,
    ]);
    files[`${directory}main.tf`] = [
      directory === "" ? "" : anyRows,
      `locals {\n${sound}\nstep0 = ${input}\n${locals.join("\n")}\n}`,
      `module "m" {\nsource = "./m"\n${call}\n}`,
    ].join("\n");
    directory += "m/";
    input = "var.rows";
  }
  return { ...files, [`${directory}main.tf`]: random.pick(consumers) };
}
