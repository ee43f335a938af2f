import { stringValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { plan } from "../operations/plan.js";
import { contextFor, planRequest, terraform, tofu } from "../testing/engine-fixture.js";
import { formatPlan } from "../testing/format-plan.js";
import { TestCloud } from "../testing/test-provider.js";

/** Plan with `given` as the value of `size`. Each problem is its summary and the file and line that it points at. */
async function plannedWith(files, { given, dialect = tofu } = {}) {
  const variables = new Map(given && [["size", given]]);
  const context = await contextFor(files, new TestCloud(), dialect);
  const { value, diagnostics } = await plan(context, { ...planRequest, variables });
  const problems = diagnostics.map(({ summary, subject }) => `${summary} at ${subject.filename}:${subject.start.line}`);
  return { plan: value, text: formatPlan(value), problems };
}

const variable = (...lines) => `variable "size" {\n${lines.join("\n")}\n}\n`;
const positive = 'validation {\ncondition = var.size > 0\nerror_message = "Too small."\n}';
const output = 'output "size" { value = var.size }\n';
const call = (...lines) => `module "m" {\nsource = "./m"\n${lines.join("\n")}\n}\n`;

describe("a module's variable", () => {
  const files = (argument, ...lines) => ({
    "main.tf": `${call(argument, "count = 2")}output "all" { value = module.m[*].size }`,
    "m/main.tf": variable(...lines) + output,
  });

  it.each([
    ['size = "3"', ["type = number"], "[3, 3]"],
    ["size = count.index", ["type = string"], '["0", "1"]'],
    ["", ["default = 5"], "[5, 5]"],
    ["size = null", ["default = 5"], "[null, null]"],
    ["size = count.index == 0 ? null : 1", ["default = 5", "nullable = false"], "[5, 1]"],
    ["size = {}", ["type = object({ n = optional(number, 2) })"], "[{n: 2}, {n: 2}]"],
    ["size = 1", [positive], "[1, 1]"],
  ])("with the argument %j and %j is %s", async (argument, lines, want) => {
    expect(await plannedWith(files(argument, ...lines))).toMatchObject({
      text: `+ output.all = ${want}`,
      problems: [],
    });
  });

  it.each([
    ["size = count.index", [positive], "Invalid value for variable"],
    ['size = "big"', ["type = number", positive], "Invalid value for input variable"],
    ['size = tonumber("big")', [positive], "Invalid function argument"],
  ])("reports the argument %j once", async (argument, lines, summary) => {
    const { problems } = await plannedWith(files(argument, ...lines), { dialect: terraform });
    expect(problems).toEqual([`${summary} at main.tf:3`]);
  });

  it("has a check result for each instance", async () => {
    const { checkResults } = (await plannedWith(files("size = 1", positive))).plan;
    expect(checkResults).toMatchObject([
      {
        objectKind: "var",
        configAddress: "module.m.var.size",
        objects: [0, 1].map((index) => ({ address: `module.m[${index}].var.size`, status: "pass" })),
      },
    ]);
  });

  it.each([
    ["tofu", "size = 1", ["Variable marked as deprecated by the module author at main.tf:3"]],
    ["tofu", "", []],
    ["terraform", "size = 1", ["Deprecated variable got a value at main.tf:3"]],
    ["terraform", "size = null", []],
  ])("that is deprecated warns once or not at all (%s, %j)", async (name, argument, want) => {
    const given = files(argument, "default = 0", 'deprecated = "Use width."');
    const dialect = name === "tofu" ? tofu : { ...terraform, version: "1.15.0" };
    expect((await plannedWith(given, { dialect })).problems).toEqual(want);
  });
});

describe("a root variable", () => {
  const position = { line: 7, column: 1, byte: 0 };
  const range = { filename: "values", start: position, end: position };

  // An error quotes the line that it points at, and a variable file may have a secret there.
  it.each([
    ["a variable file", "file", terraform, "main.tf:1"],
    ["a variable file", "file", tofu, "main.tf:1"],
    ["a test file", "call", tofu, "main.tf:1"],
    ["a test file", "call", terraform, "values:7"],
  ])("fails its validation with a value from %s (%#)", async (_, source, dialect, place) => {
    const given = { value: stringValue("0"), source, range };
    const { problems } = await plannedWith({ "main.tf": variable(positive) }, { given, dialect });
    expect(problems).toEqual([`Invalid value for variable at ${place}`]);
  });

  it("that is sensitive marks what uses it", async () => {
    const source = `${variable("sensitive = true")}resource "test_object" "a" { name = var.size }`;
    const given = { value: stringValue("hush"), source: "environment" };
    const { text } = await plannedWith({ "main.tf": source }, { given });
    expect(text).toContain("name = (sensitive)");
  });
});
