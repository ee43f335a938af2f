import path from "node:path";
import { expect, it, vi } from "vitest";
import { badRange, errorsOf } from "../../testing/mistake-fixture.js";

const call = (body) => `module "m" {\nsource = "./m"\n${body}\n}\n`;
const host = 'variable "cidr" {}\nlocals { host = cidrhost(var.cidr, 1) }';
const from = (...places) => ["In module.m, the value comes from:", ...places].join("\n  ");
const onlyInstance = "It fails in module.m.";

it.each([
  ["an argument", call('cidr = "x"'), host, from("main.tf line 3: cidr")],
  [
    "a default of the root",
    `variable "a" {\ndefault = [\n"x",\n]\n}\n${call("cidr = var.a[0]")}`,
    host,
    from("main.tf line 3: a[0]"),
  ],
  [
    "several sources",
    `locals {\na = "x"\nb = "y"\n}\n${call('cidr = "${local.a}-${local.b}"')}`,
    host,
    "In module.m, the value is made from:\n  main.tf line 2: a\n  main.tf line 3: b",
  ],
  [
    "an unset argument",
    call(""),
    'variable "azs" { default = [] }\nlocals { a = element(var.azs, 0) }',
    from("main.tf line 1: the call does not set azs"),
  ],
  [
    "a missing key",
    call("a = {\nb = {}\n}"),
    'variable "a" {}\nlocals { c = var.a.b.timeout }',
    from('main.tf line 4: a.b has no "timeout"'),
  ],
  [
    "a sibling, which is no misspelling",
    call("a = {\nzone_a = 1\n}"),
    'variable "a" {}\nlocals { c = var.a.zone_b }',
    from('main.tf line 3: a has no "zone_b"'),
  ],
  [
    "the element that does not fit",
    call('a = [\n1,\n"x",\n]'),
    'variable "a" { type = list(number) }',
    from("main.tf line 5: a[1]"),
  ],
  [
    "no key that a sensitive variable is given",
    `locals {\na = {\nHIDDEN = "x"\n}\n}\n${call("a = local.a")}`,
    'variable "a" {\ntype = map(number)\nsensitive = true\n}',
    from("main.tf line 2"),
  ],
  [
    "the failing part of try",
    call('a = "sound"\nb = "x"'),
    'variable "a" {}\nvariable "b" {}\nlocals { c = try("${var.a}${cidrhost(var.b, 1)}") }',
    from("main.tf line 4: b"),
  ],
  [
    "an element of a set",
    call('a = [\n"10.0.0.0/8",\n"x",\n]'),
    'variable "a" { type = set(string) }\nresource "test_network" "a" {\nfor_each = var.a\ncidr = cidrhost(each.key, 1)\n}',
    from("main.tf line 5: a[1]"),
  ],
  [
    "the last line of an unknown count",
    `resource "test_network" "a" {}\n${call("a = true\nb = test_network.a.id")}`,
    'variable "a" {}\nvariable "b" {}\nresource "test_network" "a" { count = var.a && var.b != "" ? 1 : 0 }',
    from("main.tf line 5: passed on here"),
  ],
  [
    "no line for an attribute that the type drops",
    call("a = { b = 1, c = 2 }"),
    'variable "a" { type = object({ b = number }) }\nlocals { c = var.a.c }',
    onlyInstance,
  ],
  ["no constant of the failing module", call(""), 'locals {\na = "x"\nb = cidrhost(local.a, 1)\n}', onlyInstance],
  ["no value for a mistake in the code", call("a = 1"), 'variable "a" {}\nlocals { b = uper(var.a) }', onlyInstance],
  ["the instance of an error without a value", call(""), 'resource "test_network" "a" { cdir = 1 }', onlyInstance],
  ["nothing that the error shows", 'locals { a = cidrhost("x", 1) }', "", ""],
  ["no argument that a provider's error shows", `resource "test_network" "a" { cidr = "${badRange}" }`, "", ""],
])("names %s", async (_, main, child, want) => {
  expect((await errorsOf({ "main.tf": main, "m/main.tf": child })).paragraphs).toEqual([want]);
});

it.each([
  ["command-line", "-var a"],
  ["environment", "TF_VAR_a"],
])("names a value of the %s", async (source, want) => {
  const files = { "main.tf": `variable "a" {}\n${call("cidr = var.a")}`, "m/main.tf": host };
  const { paragraphs } = await errorsOf(files, { texts: { a: { kind: "text", text: "x", source } } });
  expect(paragraphs).toEqual([from(want)]);
});

it("names the variable file in an apply", async () => {
  const files = {
    "main.tf": `variable "a" {}\nresource "test_network" "a" {}\n${call('cidr = test_network.a.id == "n" ? var.a[1] : ""')}`,
    "m/main.tf": host,
    "a.tfvars": 'a = [\n"10.0.0.0/8",\n"x",\n]',
  };
  expect((await errorsOf(files, { applies: true })).paragraphs).toEqual([from("a.tfvars line 3: a[1]")]);
});

it("names no key that a secret has chosen", async () => {
  const main = `variable "s" {\nsensitive = true\ndefault = "HIDDEN"\n}
locals {\na = { HIDDEN = "${badRange}", b = "x" }\n}
resource "test_network" "a" { cidr = local.a[var.s] }`;
  expect((await errorsOf({ "main.tf": main })).paragraphs).toEqual([""]);
});

it.each([
  ["csvdecode", "a,b\n1,2\n3\n"],
  ["yamldecode", "a: 1\nb: *c\n"],
])("names no line of a file that %s refuses", async (decoder, data) => {
  const { paragraphs } = await errorsOf({ "main.tf": `locals { a = ${decoder}(file("data")) }`, data });
  expect(paragraphs).toEqual([""]);
});

it.each([
  ["cird", 'cird, where "cidr" is expected'],
  ["zone", 'the value has no "cidr"'],
])("names the header of a CSV file with the column %s", async (column, want) => {
  const main = 'locals { a = [for row in csvdecode(file("a.csv")) : row.cidr] }';
  const { paragraphs } = await errorsOf({ "main.tf": main, "a.csv": `name,${column}\na,1\nb,2\n` });
  expect(paragraphs).toEqual([`The value comes from:\n  a.csv line 1: ${want}`]);
});

const many = (cidr) => `locals { bad = "${badRange}" }\n${call(`count = 200\ncidr = ${cidr}`)}`;

it("gives one paragraph to many instances with one cause", async () => {
  const { errors, paragraphs } = await errorsOf({ "main.tf": many("local.bad"), "m/main.tf": host });
  expect(paragraphs).toEqual(["In module.m[0] and 199 more, the value comes from:\n  main.tf line 1: bad"]);
  expect(errors[0].inputs.groups[0].instances).toHaveLength(100);
});

it("shows three of many causes", async () => {
  const main = many('yamldecode(file("a.yaml"))[count.index]');
  const { errors, paragraphs } = await errorsOf({ "main.tf": main, "m/main.tf": host, "a.yaml": "- x\n".repeat(200) });
  expect(paragraphs[0].split("\n").slice(4)).toEqual([
    "In module.m[101], the value comes from:",
    "  a.yaml line 102: [101]",
    "It also fails in 197 more instances.",
  ]);
  expect(errors[0].inputs.groups).toHaveLength(100);
});

it("traces the first three of a provider's errors", async () => {
  const child = 'variable "cidr" {}\nresource "test_network" "a" { cidr = var.cidr }';
  const { paragraphs } = await errorsOf({ "main.tf": many("local.bad"), "m/main.tf": child });
  expect([paragraphs.length, paragraphs.filter(Boolean).length]).toEqual([200, 3]);
});

it("leaves the error as it was if the trace fails", async () => {
  const files = { "main.tf": call('cidr = "x"'), "m/main.tf": host };
  const directories = { cwd: "/project", root: "." };
  const context = { directories, log: { debug: (line) => lines.push(line) } };
  const lines = [];
  const sound = await errorsOf(files);
  // Only the tracer asks for the working directory's path.
  const failing = vi.spyOn(path, "resolve").mockImplementation(() => {
    throw new Error("planted");
  });
  const { errors, paragraphs } = await errorsOf(files, { context }).finally(() => failing.mockRestore());
  expect(lines).toContain("An error could not be traced: planted");
  expect(paragraphs).toEqual([onlyInstance]);
  expect({ ...errors[0], inputs: undefined }).toEqual({ ...sound.errors[0], inputs: undefined });
});
