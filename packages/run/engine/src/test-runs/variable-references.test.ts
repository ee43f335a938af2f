import { loadTestFiles } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { filesIn, terraform, tofu } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { isAvailable, prefersGiven, variableGroups, warnOfUndeclared } from "./variable-references.js";

/** From Terraform 1.13 on, a file's variables can refer to each other and to runs. */
const dialects = { tofu, "terraform 1.11": terraform, "terraform 1.13": { ...terraform, version: "1.13.0" } };
const block = (header, ...lines) => `${header} {\n${lines.join("\n")}\n}\n`;
const variables = (...lines) => block("variables", ...lines);
const asserts = (condition) => block("assert", `condition = ${condition}`, 'error_message = "No."');

/** The variables of the run "own" in `source`. */
async function loaded(source, release, { declared = [], given = [] } = {}) {
  const dialect = dialects[release];
  const { value, diagnostics } = await loadTestFiles(".", { dialect, files: filesIn({ "a.tftest.hcl": source }) });
  expect(diagnostics).toEqual([]);
  const [file] = value.files.values();
  const run = file.runs.find(({ name }) => name === "own");
  return { file, run, dialect, declared: new Set(declared), given: new Set(given) };
}

/** Such as `a b; c?; run: d`, where a `?` says that an error leaves the variable out. */
const orderOf = (input) =>
  variableGroups(input)
    .map(({ place, variables: group, isOptional }) => {
      const names = Array.from(group, ([name]) => (isOptional ? `${name}?` : name)).join(" ");
      return place === "run" ? `run: ${names}` : names;
    })
    .filter(Boolean)
    .join("; ");

describe("the order of evaluation", () => {
  const source =
    variables("input = 1", "replaced = 2", "asserted = 3", "region = 4", "unused = 5", "part = 6") +
    block('provider "test"', "region = var.region") +
    block('run "own"', variables("replaced = var.part"), asserts("var.asserted == 3"));

  it.each([
    ["tofu", "input; replaced? asserted? region? unused? part?; run: replaced"],
    ["terraform 1.11", "input replaced asserted part; region?; run: replaced"],
    ["terraform 1.13", "part; input; asserted; region?; run: replaced"],
  ])("in %s", async (release, want) => {
    expect(orderOf(await loaded(source, release, { declared: ["input", "replaced"] }))).toBe(want);
  });

  it.each([
    [["a = var.b", "b = var.c", "c = 1"], "c; b; a; run: "],
    [["a = var.b", "b = var.a"], "b; a; run: "],
    [["a = var.outside"], "a; run: "],
  ])("follows the references in %j", async (lines, want) => {
    const input = await loaded(variables(...lines) + block('run "own"'), "terraform 1.13", { declared: ["a"] });
    expect(orderOf(input)).toBe(want);
  });
});

it.each([
  ["tofu", ["a"], true],
  ["terraform 1.11", ["a"], true],
  ["terraform 1.11", [], false],
  ["terraform 1.13", ["a"], false],
])("in %s, with %j given, a file's var.a is the value from outside: %s", async (release, given, want) => {
  expect(prefersGiven(await loaded(variables("a = 1") + block('run "own"'), release, { given }), "a")).toBe(want);
});

describe("a reference in the value of a variable", () => {
  const set = new Map([["known", valueOfData("1")]]);
  const outputs = new Map([["earlier", valueOfData({ name: "a", id: dynamicUnknown })]]);

  async function problemsOf(code, place, release) {
    const source = variables("broken = 1") + block('run "own"', variables(`x = ${code}`)) + block('run "later"');
    const input = await loaded(source, release);
    const diags = new DiagnosticList();
    const isThere = isAvailable(input.run.variables.get("x"), { ...input, place, set, outputs }, diags);
    expect(isThere).toBe(diags.items.length === 0);
    return diags.items.map(({ summary }) => summary);
  }

  describe.each(["terraform 1.11", "terraform 1.13"])("in a run of %s", (release) => {
    it.each([
      ["var.known", []],
      ["run.earlier.name", []],
      ['run.earlier["name"]', []],
      ["var.missing", ["Reference to unavailable variable"]],
      ["var.broken", ["Reference to unavailable variable"]],
      ["run.earlier.id", ["Reference to unknown value"]],
      ['run.earlier["id"]', ["Reference to unknown value"]],
      ["run.earlier", ["Reference to unknown value"]],
      ["run.later.name", ["Reference to unavailable run block"]],
      ["[run.missing.name, local.a]", ["Reference to unknown run block", "Invalid reference"]],
    ])("%s", async (code, want) => expect(await problemsOf(code, "run", release)).toEqual(want));
  });

  it.each([
    ["terraform 1.11", ["Invalid reference"]],
    ["terraform 1.13", []],
  ])("to a run, from a file's variables in %s", async (release, want) => {
    expect(await problemsOf("run.earlier.name", "file", release)).toEqual(want);
  });
});

it("warns of a run's variable that neither the module nor an assertion uses", async () => {
  const source = block('run "own"', variables("input = 1", "asserted = 2", "typo = 3"), asserts("var.asserted == 2"));
  const diags = new DiagnosticList();
  warnOfUndeclared(await loaded(source, "terraform 1.11", { declared: ["input"] }), diags);
  expect(diags.items).toMatchObject([{ severity: "warning", detail: expect.stringContaining('sets "typo"') }]);
});
