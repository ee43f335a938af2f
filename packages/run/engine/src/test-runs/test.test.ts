import { loadTestFiles } from "@landform/config";
import { asString, getAttribute } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { contextFor, filesIn, loadFiles } from "../testing/engine-fixture.js";
import { TestCloud, testProvider } from "../testing/test-provider.js";
import { test } from "./test.js";

const main = `
variable "name" { default = "a" }
resource "test_object" "a" { name = var.name }
resource "test_disk" "unused" {
  count = 0
  name  = "unused"
}
`;
const mock = 'mock_provider "test" {}\n';
const run = (name, ...lines) => `${[`run "${name}" {`, ...lines, "}"].join("\n")}\n`;
const planRun = (name, ...lines) => run(name, "command = plan", ...lines);

/**
 * Run test files with a provider that counts its instances. Only validation asks about `test_disk.unused`, and `answer`
 * gives the diagnostics for each time that it does.
 */
async function tested(given, { answer = () => [], dialect = dialects.terraform } = {}) {
  const files = { "main.tf": main, ...given };
  const cloud = new TestCloud();
  const instances = [];
  let validations = 0;
  const start = async () => {
    const provider = await testProvider(cloud)();
    const seen = { regions: [], closed: 0 };
    instances.push(seen);
    const replaced = {
      configure(request) {
        const region = getAttribute(request.config, "region");
        seen.regions.push(region.kind === "null" ? "" : asString(region));
        return provider.configure(request);
      },
      async validateResourceConfig({ typeName }) {
        expect(seen.closed).toBe(0);
        return { diagnostics: typeName === "test_disk" ? answer(++validations) : [] };
      },
      close: async () => void seen.closed++,
    };
    return new Proxy(provider, { get: (_, name) => replaced[name] ?? provider[name]?.bind?.(provider) });
  };
  const context = { ...(await contextFor(files, cloud, dialect)), providers: { get: () => start } };
  const loaded = await loadTestFiles(".", { dialect, files: filesIn(files) });
  expect(loaded.diagnostics).toEqual([]);
  const result = await test(context, { files: loaded.value.files, modules: new Map(), givenTo: () => new Map() });
  expect(instances.map(({ closed }) => closed)).toEqual(instances.map(() => 1));
  const runs = result.files
    .flatMap((file) => file.runs)
    .map(({ status, diagnostics }) => [status, ...diagnostics.map(({ summary }) => summary)].join(": "));
  return { runs, validations, instances: instances.map(({ regions }) => regions.join()), log: cloud.log };
}

describe("what the runs of a test share", () => {
  it("starts a mocked provider once, and validates once for each file", async () => {
    const source = mock + planRun("a") + run("b", 'variables { name = "b" }') + run("c");
    expect(await tested({ "a.tftest.hcl": source, "b.tftest.hcl": source })).toEqual({
      runs: Array(6).fill("pass"),
      validations: 2,
      instances: [""],
      log: [],
    });
  });

  it("gives parallel runs one instance and one validation", async () => {
    const runs = ["a", "b", "c"].map((name) => planRun(name, `state_key = "${name}"`, "parallel = true"));
    const dialect = { ...dialects.terraform, version: "1.15.0" };
    expect(await tested({ "a.tftest.hcl": mock + runs.join("") }, { dialect })).toMatchObject({
      runs: ["pass", "pass", "pass"],
      validations: 1,
      instances: [""],
    });
  });

  it("repeats the warnings of validation for each run", async () => {
    const answer = () => [{ severity: "warning", summary: "Old", detail: "" }];
    const { runs } = await tested({ "a.tftest.hcl": mock + planRun("a") + planRun("b") }, { answer });
    expect(runs).toEqual(["pass: Old", "pass: Old"]);
  });

  it("starts another instance after an error", async () => {
    const answer = (count) => (count === 1 ? [{ severity: "error", summary: "Crashed", detail: "" }] : []);
    const source = mock + planRun("a") + planRun("b");
    expect(await tested({ "a.tftest.hcl": source, "b.tftest.hcl": source }, { answer })).toMatchObject({
      runs: ["error: Crashed", "skip", "pass", "pass"],
      instances: ["", ""],
    });
  });

  it("validates again where a provider block sees the run's variables, and configures it once for all plans", async () => {
    const provider = 'variables { name = "x" }\nprovider "test" { region = var.name }\n';
    expect(await tested({ "a.tftest.hcl": provider + planRun("a") + planRun("b") })).toMatchObject({
      runs: ["pass", "pass"],
      validations: 2,
      instances: ["x"],
    });
  });

  it("starts a real provider anew for an apply, after it, and for the next file", async () => {
    const provider = 'provider "test" { region = "x" }\n';
    const { runs, log } = await tested({
      "a.tftest.hcl": provider + planRun("a") + planRun("b"),
      "b.tftest.hcl": provider + planRun("a") + run("b") + planRun("c") + planRun("d"),
    });
    expect(runs).toEqual(Array(6).fill("pass"));
    const steps = log
      .map((line) => line.split(" ")[0])
      .filter((step) => ["configure", "create", "destroy"].includes(step));
    expect(steps.join(" ")).toBe("configure configure configure create configure configure destroy");
  });

  it("configures another instance when a run gives the provider other values", async () => {
    const runs = ["x", "x", "y"].map((name, at) => planRun(`r${at}`, `variables { name = "${name}" }`));
    const files = { "other.tf": 'provider "test" { region = var.name }', "a.tftest.hcl": runs.join("") };
    expect((await tested(files)).instances).toEqual(["x", "y"]);
  });

  it("gives each configuration an instance of its own", async () => {
    const files = {
      "other.tf": 'provider "test" { alias = "b" }\nresource "test_object" "b" { provider = test.b }\n',
      "a.tftest.hcl": `provider "test" { region = "x" }\nprovider "test" {\nalias = "b"\nregion = "y"\n}\n${planRun("a")}${planRun("b")}`,
    };
    const { runs, instances } = await tested(files);
    expect([runs, new Set(instances)]).toEqual([["pass", "pass"], new Set(["x", "y"])]);
  });

  it("follows the providers that each run chooses", async () => {
    const providers = 'mock_provider "test" { alias = "fake" }\nprovider "test" {\nalias = "real"\nregion = "x"\n}\n';
    const runs = ["fake", "real", "fake"].map((alias, at) => planRun(`r${at}`, `providers = { test = test.${alias} }`));
    expect(await tested({ "a.tftest.hcl": providers + runs.join("") })).toMatchObject({
      runs: ["pass", "pass", "pass"],
      validations: 2,
      log: ["configure x"],
    });
  });

  it("keeps a run's override of a module from the other runs", async () => {
    const expects = (text) => `assert {\ncondition = module.m.word == "${text}"\nerror_message = "No."\n}`;
    const override = (text) => `override_module {\ntarget = module.m\noutputs = { word = "${text}" }\n}`;
    const runs = [
      planRun("a", expects("own")),
      planRun("b", override("b"), expects("b")),
      planRun("c", override("c"), expects("c")),
      planRun("d", expects("own")),
    ];
    const files = {
      "call.tf": 'module "m" { source = "./m" }',
      "m/main.tf": 'output "word" { value = "own" }',
      "a.tftest.hcl": mock + runs.join(""),
    };
    expect((await tested(files)).runs).toEqual(Array(4).fill("pass"));
  });
});

describe("a null output of an earlier run", () => {
  it.each([
    { tool: "terraform", command: "apply", want: "pass" },
    { tool: "terraform", command: "plan", want: "pass" },
    { tool: "tofu", command: "apply", want: "error: Unsupported attribute" },
  ])("$tool, after $command: $want", async ({ tool, command, want }) => {
    const assertion = 'assert {\ncondition = var.name == null && run.a.key == null\nerror_message = "No."\n}';
    const files = {
      "outputs.tf": 'output "key" { value = one(test_disk.unused[*].name) }\noutput "other" { value = 1 }',
      "a.tftest.hcl": run("a", `command = ${command}`) + planRun("b", "variables { name = run.a.key }", assertion),
    };
    expect((await tested(files, { dialect: dialects[tool] })).runs).toEqual(["pass", want]);
  });
});

describe("a provider outside the hashicorp namespace", () => {
  const requires = (name) => `terraform {\nrequired_providers {\n${name} = { source = "acme/test" }\n}\n}\n`;
  const configured = (name) => `provider "${name}" { region = "x" }\n`;
  const mocked = (name) => `mock_provider "${name}" {}\n`;

  it.each([
    { inMain: "test", inLeaf: "test", block: mocked("test"), log: [] },
    { inMain: "test", inLeaf: "test", block: configured("test"), log: ["configure x"] },
    { inMain: "acme", inLeaf: "test", block: mocked("acme"), log: [] },
    { inMain: undefined, inLeaf: "acme", block: configured("acme"), log: ["configure x"] },
    { inMain: undefined, inLeaf: "acme", block: mocked("test"), log: [] },
  ])("reaches a module through one that does not name it: $block", async ({ inMain, inLeaf, block, log }) => {
    const dialect = dialects.terraform;
    const host = {
      "main.tf": 'module "leaf" { source = "./leaf" }',
      "leaf/main.tf": `${requires(inLeaf)}resource "test_object" "a" {\nprovider = ${inLeaf}\nname = "a"\n}`,
    };
    const tests = filesIn({ "a.tftest.hcl": block + planRun("host", 'module { source = "./host" }') });
    const { files } = (await loadTestFiles(".", { dialect, files: tests })).value;
    const modules = new Map([[files.get("a.tftest.hcl").runs[0], await loadFiles(host, dialect)]]);
    const cloud = new TestCloud();
    const start = testProvider(cloud);
    const context = {
      ...(await contextFor({ "main.tf": inMain ? requires(inMain) : "" }, cloud, dialect)),
      providers: { get: ({ namespace }) => (namespace === "acme" ? start : undefined) },
    };
    const result = await test(context, { files, modules, givenTo: () => new Map() });
    expect(result.files[0].runs).toMatchObject([{ status: "pass", diagnostics: [] }]);
    expect(cloud.log).toEqual(log);
  });
});
