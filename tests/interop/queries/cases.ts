/** Commands to run in order in a folder with these files. `cat FILE` shows a file. */
export interface Case {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly commands: readonly string[];
  readonly generatesConfig?: true;
}

export const block = (header: string, ...lines: readonly string[]) => `${[`${header} {`, ...lines, "}"].join("\n")}\n`;

export const list = (name: string, names: string, ...lines: readonly string[]) =>
  block(`list "cloud_server" "${name}"`, "provider = cloud", `config { names = ${names} }`, ...lines);

export const imported = (name: string, ...lines: readonly string[]) =>
  block(`resource "cloud_server" "${name}"`, `name = "${name}"`) +
  block("import", `to = cloud_server.${name}`, ...lines);

const query = (name: string, blocks: readonly string[], commands = ["query"]): Case => ({
  name,
  files: { "a.tfquery.hcl": blocks.join("") },
  commands,
});

const generate = ["query -generate-config-out=new.tf", "cat new.tf"];

export const cases: readonly Case[] = [
  query("results as a table", [list("a", '["full", "é", "beyond"]', "limit = 2")]),
  query("results as JSON", [list("a", '[sensitive("x")]', "include_resource = true")], ["query -json"]),
  query("no results", [list("a", "[]")]),
  query("no list blocks", []),
  query("generated configuration", [list("a", '["full"]', "count = 1")], generate),
  { ...query("configuration that the provider generates", [list("a", '["full"]')], generate), generatesConfig: true },
  {
    ...query("a provider that fails to generate", [list("a", '["bad"]')], generate.slice(0, 1)),
    generatesConfig: true,
  },
  query(
    "generated configuration that is applied",
    [list("a", '["x"]')],
    ["query -generate-config-out=new.tf", "apply -auto-approve", "state identities -json"],
  ),
  query("a search that warns and fails", [list("a", '["x", "warn", "fail"]')]),
  query(
    "variables, locals and the results of another search",
    [
      'variable "name" {}\n',
      "locals { found = { for each in list.cloud_server.a.data : each.display_name => each.state } }\n",
      list("a", "[var.name]", "include_resource = true"),
      list("b", "[each.value.region]", "for_each = local.found"),
    ],
    ["query -var name=full"],
  ),
  {
    name: "only what a search depends on is planned",
    files: {
      "main.tf":
        'resource "cloud_server" "used" { name = "x" }\nresource "terraform_data" "other" { count = length(timestamp()) }\n',
      "a.tfquery.json": JSON.stringify({
        list: { cloud_server: { a: { provider: "cloud", config: { names: ["${cloud_server.used.name}"] } } } },
      }),
    },
    commands: ["query"],
  },
  query("malformed blocks", [
    'list "cloud_server" "a" {}\n',
    list("b", "[]", "count = 1", "for_each = {}", "config {}"),
    list("c", "[]"),
    list("c", "[]"),
    'output "o" {}\n',
  ]),
  query(
    "invalid arguments",
    [
      list("a", "[]", "limit = -1"),
      list("b", "[]", "limit = 1.5"),
      list("c", "[]", "include_resource = null"),
      'list "cloud_server" "d" { provider = cloud }\n',
      'list "cloud_other" "e" { provider = cloud }\n',
    ],
    ["validate", "validate -query"],
  ),
  query("invalid references", [
    list("a", "[]"),
    ...["nothing", "a.config", "a.data.first", "a.data[0].display_name", "a.data[0].state.nothing"].map(
      (steps, index) => list(`b${index}`, `[list.cloud_server.${steps}]`),
    ),
  ]),
  query("unknown arguments and a self-reference", [
    list("a", "[timestamp()]"),
    list("b", "[]", "limit = length(timestamp())"),
    list("c", "list.cloud_server.c.data"),
  ]),
  query("formatting", [list("a", "[]")], ["fmt -check a.tfquery.hcl"]),
  {
    name: "the identity in a state file",
    files: { "main.tf": 'resource "cloud_server" "a" { name = "a" }\n' },
    commands: ["apply -auto-approve", "cat terraform.tfstate"],
  },
  {
    name: "an import by identity with generated configuration",
    files: { "main.tf": block("import", "to = cloud_server.a", 'identity = { name = 1, slot = "2" }') },
    commands: ["plan -generate-config-out=new.tf", "cat new.tf"],
  },
  {
    name: "invalid identities",
    files: { "main.tf": imported("a", "identity = null") + imported("b", "identity = {}") },
    commands: ["validate"],
  },
  {
    name: "neither or both of id and identity",
    files: { "main.tf": imported("a") + imported("b", 'id = "b"', 'identity = { name = "b" }') },
    commands: ["validate"],
  },
];
