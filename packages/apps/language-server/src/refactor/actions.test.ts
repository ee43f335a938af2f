// @module-tag long
import { symlink } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { editFiles, withCursor } from "../testdata/edit-files.js";

type Files = Readonly<Record<string, string>>;

/** The files after the action whose title starts with `title`. Undefined if it is not offered. */
async function after(title: string, marked: Files | string): Promise<Files | undefined> {
  const { files, name, start, end } = withCursor(typeof marked === "string" ? { "main.tf": marked } : marked);
  const { actions, apply, texts } = await editFiles(files);
  const action = (await actions(name, start, end)).find((each) => each.title.startsWith(title));
  await apply(action?.edit);
  return action && texts;
}

const block = (header: string, ...lines: readonly string[]): string =>
  `${header} {\n${lines.map((line) => (line ? `  ${line}\n` : "\n")).join("")}}\n`;
const web = (...lines: readonly string[]): string => block(`resource "a_b" "web"`, ...lines);

describe("required arguments", () => {
  const variables = `variable "name" {\n  type = string\n}\nvariable "zones" {\n  type = list(string)\n}\nvariable "size" {\n  default = 1\n}\n`;
  it.each([
    [`resource "local_file" "a" {‸}\n`, block(`resource "local_file" "a"`, `filename = ""`)],
    [`data "local_file" "‸a" {\r\n  # why\r\n}\r\n`, `data "local_file" "a" {\r\n  # why\r\n  filename = ""\r\n}\r\n`],
    [block(`module "a"`, `source = "./m"‸`), block(`module "a"`, `source = "./m"`, `name   = ""`, "zones  = []")],
    [block(`resource "local_file" "a"`, `filename = "‸"`), undefined],
  ])("%j", async (text, want) => {
    expect((await after("Add the required", { "main.tf": text, "m/main.tf": variables }))?.["main.tf"]).toBe(want);
  });
});

describe("extract", () => {
  it.each([
    [
      `# The server\n${web(`size = "la‸rge" # why`)}`,
      `${block("locals", `web_size = "large"`)}\n# The server\n${web("size = local.web_size # why")}`,
    ],
    [
      `${block("locals", "web_a = 1")}\n${web(`a = "x-\${‸upper(var.a)‸}"`)}`,
      `${block("locals", "web_a   = 1", "web_a_2 = upper(var.a)")}\n${web(`a = "x-\${local.web_a_2}"`)}`,
    ],
    [
      web("a = (", "  ‸var.a ?", "  1 : 2‸", ")"),
      `${block("locals", "web_a = (var.a ?", "1 : 2)")}\n${web("a = (", "  local.web_a", ")")}`,
    ],
    [
      web("a = <<-E‸OT", "  text", "EOT"),
      `${block("locals", "web_a = <<-EOT", "  text", "EOT")}\n${web("a = local.web_a")}`,
    ],
    ...[
      web("a = ‸each.key"),
      web("a = [for x in var.a : ‸x.id‸]"),
      web("a = try(‸var.a.b‸, 1)"),
      web(`a = "‸text‸\${var.a}"`),
      web("depends_on = [‸a_b.c]"),
      web("lifecycle {", "  prevent_destroy = ‸true", "}"),
      block(`module "a"`, `source = "‸./m"`),
    ].map((text) => [text, undefined] as const),
  ])("a local value from %j", async (text, want) => {
    expect((await after("Extract to local", text))?.["main.tf"]).toBe(want);
  });

  it("declares a variable for a constant, with the others", async () => {
    const files = { "main.tf": web(`tags = { Team = "‸ops" }`), "variables.tf": `variable "a" {}\n` };
    expect(await after("Extract to var", files)).toEqual({
      "main.tf": web("tags = { Team = var.web_team }"),
      "variables.tf": `variable "a" {}\n\n${block(`variable "web_team"`, "type    = string", `default = "ops"`)}`,
    });
    expect(await after("Extract to var", web("a = ‸upper(local.a)"))).toBeUndefined();
  });
});

describe("count to for_each", () => {
  const names = `variable "names" {\n  default = ["b", "a"]\n}\nvariable "users" {\n  default = [{ age = "1", name = "b" }, { age = "2", name = "a" }]\n}\n`;
  const moves = (...keys: readonly string[]): string =>
    keys.map((key, at) => `\n${block("moved", `from = a_b.web[${at}]`, `to   = a_b.web["${key}"]`)}`).join("");
  const counted = web("‸count = length(var.names)");

  it.each([
    [
      web(
        "‸count = length(var.names) # all",
        "a     = var.names[count.index]",
        "b     = element(var.names, count.index)",
      ),
      web("for_each = toset(var.names) # all", "a        = each.key", "b        = each.key") + moves("b", "a"),
    ],
    [
      web("‸count = length(var.names)", "", "a = [var.names[count.index], count.index + 1]"),
      web("for_each = { for index, item in var.names : item => index }", "", "a = [each.key, each.value + 1]") +
        moves("b", "a"),
    ],
    [
      web("‸count = length(var.users)", "", "a = var.users[count.index].age"),
      web("for_each = { for item in var.users : item.name => item }", "", "a = each.value.age") + moves("b", "a"),
    ],
    [
      web("‸count = 2", "", `a = ["n\${count.index}", "\${count.index}", var.a[count.index]]`),
      web(`for_each = toset(["0", "1"])`, "", `a = ["n\${each.key}", "\${tonumber(each.key)}", var.a[each.key]]`) +
        moves("0", "1"),
    ],
  ])("%j", async (text, want) => {
    expect((await after("Turn count", { "main.tf": text, "v.tf": names }))?.["main.tf"]).toBe(want);
  });

  it.each([
    ["a = a_b.web[1].id", `a = a_b.web["a"].id`],
    ["a = a_b.web.0.id", `a = a_b.web["b"].id`],
    ["a = a_b.web[count.index].id", "a = a_b.web[var.names[count.index]].id"],
    ["a = a_b.web[*].id", "a = [for item in var.names : a_b.web[item].id]"],
    ["a = a_b.web.*.id[0]", "a = [for item in var.names : a_b.web[item].id][0]"],
    ["a = a_b.web[*].list[0]", "a = [for item in var.names : a_b.web[item]][*].list[0]"],
    [
      "a = concat(a_b.web, [length(a_b.web)])",
      "a = concat([for item in var.names : a_b.web[item]], [length(a_b.web)])",
    ],
    ["depends_on = [a_b.web, a_b.web[0]]", `depends_on = [a_b.web, a_b.web["b"]]`],
  ])("rewrites %s", async (line, want) => {
    const files = { "main.tf": counted, "v.tf": names, "use.tf": web(line).replace("web", "use") };
    expect((await after("Turn count", files))?.["use.tf"]).toBe(web(want).replace("web", "use"));
  });

  it("is not offered in a file that another module links to", async () => {
    const { files, name, start } = withCursor({ "a/main.tf": web("‸count = 2"), "b/v.tf": "" });
    const { actions, editor } = await editFiles(files);
    await symlink("../a/main.tf", `${editor.folder}/b/main.tf`);
    expect((await actions(name, start)).filter(({ title }) => title.startsWith("Turn"))).toEqual([]);
  });

  const caller = (list: string): string => block(`module "a"`, `source = "../"`, `names = ${list}`);
  it.each<[string, Files, boolean]>([
    ["callers that agree", { "x/main.tf": caller(`["p"]`), "y/main.tf": caller(`["p", "q"]`) }, true],
    ["callers with another order", { "x/main.tf": caller(`["q", "p"]`), "y/main.tf": caller(`["p", "q"]`) }, false],
    ["a caller with an unknown list", { "x/main.tf": caller("[a_b.c.id]") }, false],
    ["a variable file that differs", { "env/prod.tfvars": `names = ["c"]\n` }, false],
    ["a repeated element", { "terraform.tfvars": `names = ["c", "c"]\n` }, false],
    ["a secret", { "v.tf": `variable "names" {\n  default = ["a"]\n  sensitive = true\n}\n` }, false],
    ["inputs from Terragrunt", { "terragrunt.hcl": `inputs = { names = ["c"] }\n` }, false],
    ["a pipeline that sets the list", { ".github/plan.yml": "env:\n  TF_VAR_names: x\n" }, false],
    ["a reference in JSON", { "a.tf.json": `{"locals": {"a": "\${a_b.web[0].id}"}}` }, false],
    ["an override", { "override.tf": web("a = count.index") }, false],
    ["a move from a key", { "b.tf": block("moved", `from = a_b.web["b"]`, "to = a_b.web[0]") }, false],
  ])("with %s", async (_, files, isOffered) => {
    expect((await after("Turn count", { "main.tf": counted, "v.tf": names, ...files })) !== undefined).toBe(isOffered);
  });
});
