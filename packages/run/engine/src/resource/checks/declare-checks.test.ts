import { expect, it } from "vitest";
import { loadFiles, terraform, tofu } from "../../testing/engine-fixture.js";
import { CheckResults } from "./check-results.js";
import { declareChecks, expectRootOutputs, recordedChecks } from "./declare-checks.js";

const rule = (kind: string) => `${kind} {\ncondition = var.checked\nerror_message = "No."\n}`;
const resource = (header: string, ...kinds: string[]) =>
  `${header} {\nlifecycle {\n${kinds.map(rule).join("\n")}\n}\n}`;

const common = `
  variable "plain" {}
  variable "checked" {\n${rule("validation")}\n}
  output "plain" { value = 1 }
  output "checked" {\nvalue = 1\n${rule("precondition")}\n}
  check "health" {\n${rule("assert")}\n}
  ${resource('resource "test_object" "both"', "precondition", "postcondition")}
`;

const files = {
  "main.tf": `${common}
    ${resource('resource "test_object" "plain"')}
    ${resource('resource "test_object" "before"', "precondition")}
    ${resource('data "test_object" "after"', "postcondition")}
    module "m" { source = "./m" }
  `,
  "m/main.tf": common,
};

it("declares everything that has conditions, in all modules", async () => {
  const checks = new CheckResults();
  declareChecks(await loadFiles(files), checks);
  expect(checks.results().map(({ objectKind, configAddress }) => `${objectKind} ${configAddress}`)).toEqual([
    "check check.health",
    "resource data.test_object.after",
    "check module.m.check.health",
    "output module.m.output.checked",
    "resource module.m.test_object.both",
    "var module.m.var.checked",
    "output output.checked",
    "resource test_object.before",
    "resource test_object.both",
    "var var.checked",
  ]);
});

it("expects the outputs of the root module that have preconditions", async () => {
  const checks = new CheckResults();
  expectRootOutputs(await loadFiles(files), checks);
  const objects = [{ address: "output.checked", status: "unknown", failureMessages: [] }];
  expect(checks.results()).toEqual([
    { objectKind: "output", configAddress: "output.checked", status: "unknown", objects },
  ]);
});

it.each([
  { dialect: { ...terraform, version: "1.6.6" }, want: ["output.o"] },
  { dialect: { ...terraform, version: "1.7.0" }, want: ["output.o", "var.v"] },
  { dialect: tofu, want: ["output.o", "var.v"] },
])("$dialect.name $dialect.version records $want", ({ dialect, want }) => {
  const checks = new CheckResults();
  checks.declare("var", "var.v");
  checks.declare("output", "output.o");
  expect(recordedChecks(checks, dialect).map(({ configAddress }) => configAddress)).toEqual(want);
});
