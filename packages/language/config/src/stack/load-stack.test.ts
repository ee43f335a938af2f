import { formatLocalProviderConfig, formatReference } from "@landform/addrs";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { formatTraversal, justAttributes, traversalsIn } from "@landform/hcl";
import { describe, expect, it } from "vitest";
import { inWords, loadText } from "../testing/load-text.js";

const modules = {
  "m/main.tf": 'variable "a" { default = 1 }\noutput "o" { value = var.a }',
  "pet/main.tf": 'resource "random_pet" "it" {}',
};

function load(text: string, files: Record<string, string> = {}, deploymentBackend?: string) {
  const all = { ...modules, "main.tfcomponent.hcl": text, ...files };
  return loadText(all, dialects["terraform-1.15"], { deploymentBackend });
}

async function rootOf(...given: Parameters<typeof load>) {
  const { value, diagnostics } = await load(...given);
  expect(diagnostics.map(inWords)).toEqual([]);
  return value.root;
}

function component(name: string, rest = "", source = "./m") {
  return `component "${name}" {\n  source = "${source}"\n  ${rest}\n}\n`;
}

function removed(from: string, rest = "", source = "./m") {
  return `removed {\n  from = ${from}\n  source = "${source}"\n  ${rest}\n}\n`;
}

describe("a Terraform Stack", () => {
  it.each([
    { how: "inputs", rest: "inputs = { a = component.a.o }" },
    { how: "an input that is not declared", rest: "inputs = { b = component.a }" },
    { how: "computed inputs", rest: "inputs = merge({}, { a = component.a.o })" },
    { how: "for_each", rest: "for_each = component.a.o" },
    { how: "depends_on", rest: "depends_on = [component.a]" },
    { how: "local values", rest: "inputs = { a = local.second }" },
    { how: "a provider", rest: "providers = { random = provider.random.late }" },
  ])("finds a dependency through $how", async ({ rest }) => {
    const { module } = await rootOf(`
locals {
  first  = component.a.o
  second = [local.first, [for component in [] : component.c]]
}
provider "random" "late" {
  config {
    nested { value = local.second }
  }
}
${component("a")}${component("b", rest)}${component("c")}`);
    expect(Object.fromEntries(module.stackComponents?.upstream ?? [])).toEqual({ a: [], b: ["a"], c: [] });
    expect(module.moduleCalls.get("b")?.dependsOn.map(formatReference)).toEqual(["module.a"]);
  });

  it("turns references to components into those to calls, whatever a for expression names its variables", async () => {
    const { module } = await rootOf(`${component("a")}locals {\n  all = [for module in [] : component.a[module]]\n}`);
    const found = [...module.locals.values()].flatMap(({ expression }) => traversalsIn(expression));
    expect(found.map(formatTraversal)).toEqual(["module.a"]);
    expect(found[0]?.range).toMatchObject({ filename: "main.tfcomponent.hcl", start: { line: 6, column: 29 } });
  });

  it("reads JSON", async () => {
    const json = JSON.stringify({
      provider: { random: { each: { for_each: { eu: 1 }, config: { seed: "${component.a.o}" } } } },
      component: {
        b: { source: "./m", inputs: { a: "${component.a.o}", other: 1 } },
        c: { source: "./pet", providers: { random: '${provider.random.each["eu"]}' }, depends_on: ["component.b"] },
      },
      removed: [{ from: "component.d[each.key]", for_each: { x: 1 }, source: "./m" }],
    });
    const { module } = await rootOf(component("a"), { "more.tfcomponent.json": json });
    expect(Object.fromEntries(module.stackComponents?.upstream ?? [])).toEqual({ a: [], b: ["a"], c: ["b", "a"] });
    const body = module.moduleCalls.get("b")?.body;
    const inputs = body ? [...justAttributes(body, new DiagnosticList()).values()] : [];
    expect(inputs.flatMap(({ expression }) => traversalsIn(expression)).map(formatTraversal)).toEqual(["module.a.o"]);
    expect(module.stackComponents?.removed).toMatchObject([{ name: "d", destroy: true, key: { kind: "traversal" } }]);
  });

  it("keeps the module of a removed component in a call without instances", async () => {
    const forget = removed('component.a["x"]', "lifecycle { destroy = false }");
    const { module, children } = await rootOf(component("a", "for_each = {}") + forget + removed("component.b"));
    expect(module.stackComponents?.removed).toMatchObject([
      { name: "a", destroy: false, key: { value: { raw: "x" } } },
      { name: "b", destroy: true },
    ]);
    expect([...(module.stackComponents?.upstream.keys() ?? [])]).toEqual(["a"]);
    expect(children.get("b")?.call?.forEach).toMatchObject({ kind: "literal" });
  });

  it("has the backend that it is given, and ignores what only a root can have in its components", async () => {
    const root =
      'terraform {\n  backend "s3" {}\n}\nimport {\n  to = terraform_data.a\n  id = "a"\n}\nresource "terraform_data" "a" {}';
    const { module } = await rootOf(
      `variable "version" { type = string }\n${component("a")}`,
      { "m/main.tf": root },
      "gcs",
    );
    expect(module.backend?.type).toBe("gcs");
  });

  it("passes on the providers that only the calls of a component use", async () => {
    const required = 'required_providers {\n  other = { source = "acme/other" }\n}\n';
    const providers = ["random", "other", "time"].map((name) => `provider "${name}" "main" {}\n`).join("");
    const passed = "random = provider.random.main, other = provider.other.main, unused = provider.time.main";
    const { module } = await rootOf(required + providers + component("a", `providers = { ${passed} }`), {
      "m/main.tf": 'module "pet" { source = "../pet" }',
      "pet/other.tf": `terraform {\n${required}}\nresource "other_thing" "it" {}`,
    });
    const kept = module.moduleCalls.get("a")?.providers.map(({ inParent }) => formatLocalProviderConfig(inParent));
    expect(kept).toEqual(["random.main", "other.main"]);
  });

  it("is an ordinary module beside .tf files", async () => {
    expect((await rootOf("nonsense", { "main.tf": "" }, "s3")).module).not.toHaveProperty("stackComponents");
  });

  const random = 'provider "random" "one" {}\nprovider "random" "each" { for_each = {} }\n';
  const passing = (value: string) => random + component("a", `providers = { random = ${value} }`, "./pet");
  it.each([
    { text: 'stack "inner" { source = "./inner" }', want: '"stack" blocks are not supported' },
    { text: "", files: { "old.tfstack.hcl": "" }, want: "*.tfstack.hcl files are not supported" },
    { text: passing("local.chosen"), want: "Providers as values are not supported" },
    { text: component("a", "providers = local.all"), want: "Providers as values are not supported" },
    { text: `${random}locals { chosen = provider.random.one }`, want: "Providers as values are not supported" },
    { text: 'variable "p" { type = map(providerconfig(random)) }', want: "Providers as values are not supported" },
    {
      text: component("a"),
      files: { "m/main.tf": 'provider "random" {}' },
      want: "Provider blocks in components are not supported",
    },
    { text: component("a", "", "./pet"), want: "Missing required provider configuration" },
    {
      text: `${passing("provider.random.one")}\n${removed('component.a["x"]', 'providers = { random = provider.random.each["x"] }', "./pet")}`,
      want: "Different providers for one component",
    },
    { text: passing("provider.random.two"), want: "Reference to undeclared provider configuration" },
    { text: passing("provider.random.each"), want: "Invalid provider configuration reference" },
    { text: passing('provider.random.one["a"]'), want: "Invalid provider configuration reference" },
    {
      text: component("a", "inputs = { a = component.b.o }") + removed("component.b"),
      want: "Reference to undeclared component",
    },
    { text: component("a") + component("b", "inputs = { a = module.a.o }"), want: "Invalid reference" },
    { text: component("a", "depends_on = [var.a]"), want: "Invalid depends_on target" },
    { text: component("a", "count = 1"), want: "Unsupported argument" },
    { text: removed("module.a"), want: 'Invalid "from" argument' },
    { text: removed("component.a", "for_each = {}"), want: 'Invalid "from" argument' },
    { text: component("a") + removed('component.a["x"]', "", "./pet"), want: "Different sources for one component" },
  ])("reports $want: $text", async ({ text, files, want }) => {
    expect((await load(text, files)).diagnostics.map(({ summary }) => summary)).toEqual([want]);
  });
});
