// @module-tag long
// Checkov and Trivy are slow, so in most cases a script prints the shapes of their output.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { checkov, conftest, trivy } from "@landform/policy";
import { open, openAll } from "landform";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";

useOwnFolders();

// For such small plans, the tools would spend much of their time on garbage collection, idle threads and subprocesses.
beforeAll(() => {
  vi.stubEnv("GOGC", "400");
  vi.stubEnv("GOMAXPROCS", "1");
  vi.stubEnv("CHECKOV_PARALLELIZATION_TYPE", "none");
});

const files = {
  "main.tf": `variable "secret" {\ndefault = "hunter\\"two"\nsensitive = true\n}
    resource "terraform_data" "a" { input = var.secret }
    resource "terraform_data" "n" { count = 2 }
    module "k" {\nsource = "./m"\nfor_each = toset(["y.z"])\n}`,
  "m/main.tf": 'resource "terraform_data" "a" {}\nresource "terraform_data" "only" { count = 1 }',
};

function write(contents) {
  for (const [name, text] of Object.entries(contents)) {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, text, { mode: 0o755 });
  }
}

const linesOf = (operation) =>
  operation
    .then(
      ({ warnings }) => warnings,
      (error) => error.diagnostics,
    )
    .then((found) =>
      found.map(({ severity, address, subject, detail }) =>
        [severity, address, address && `${subject.filename}:${subject.start.line}`, detail].filter(Boolean).join(" "),
      ),
    );

const findings = async (policy, options = {}) =>
  linesOf((await open({ files, policies: [policy], ...options })).plan());

it("gives a policy the JSON that the plan has", async () => {
  let text = "";
  const check = ({ planJson }) => {
    text = planJson();
  };
  const plan = await (await open({ files, policies: [{ name: "p", check }] })).plan();
  expect(JSON.parse(text)).toEqual(plan.json());
});

const hasConftest = spawnSync("conftest", ["--version"]).status === 0;

describe.skipIf(!hasConftest)("conftest (needs conftest)", () => {
  const oneLine = (options) => `import { conftest } from "landform/policy"; export default conftest(${options});`;
  const withRules = (rules, options = "") => {
    write({ "checks/p.ts": oneLine(options), "checks/policy/a.rego": `package main\n${rules}` });
    return findings("checks");
  };

  it("puts each result on the resource that it names, and masks secrets", async () => {
    const rules = `deny contains sprintf("'%s' is bad.", [c.address]) if { some c in input.resource_changes; c.name == "n"; c.index == 1 }
      deny contains {"msg": "By metadata.", "resource": "module.k[\\"y.z\\"].terraform_data.a"} if true
      deny contains "terraform_data.n.input is a block's." if true
      deny contains "terraform_data.only has one name." if true
      deny contains "terraform_data.ab is none." if true
      warn contains sprintf("terraform_data.a has %s in %v", [v.value, v]) if { v := input.variables.secret }`;
    expect((await withRules(rules)).sort()).toEqual([
      'error module.k["y.z"].terraform_data.a m/main.tf:1 By metadata.',
      'error module.k["y.z"].terraform_data.only m/main.tf:2 terraform_data.only has one name.',
      "error terraform_data.ab is none.",
      "error terraform_data.n main.tf:6 terraform_data.n.input is a block's.",
      "error terraform_data.n[1] main.tf:6 'terraform_data.n[1]' is bad.",
      'warning terraform_data.a main.tf:5 terraform_data.a has (sensitive value) in {"value": "(sensitive value)"}',
    ]);
  });

  it.each([
    ['deny contains "No." if false', "", /^$/],
    ['deny contains "No." if true', '{ args: ["--no-fail"] }', /^warning No\.$/],
    ['warn contains "No." if true', '{ args: ["--fail-on-warn"] }', /^error No\.$/],
    ['deny contains "No." if true', '{ policy: new URL("policy", import.meta.url) }', /^error No\.$/],
    ['deny contains "No." if input[0].contents.variables', '{ args: ["--combine"] }', /^error No\.$/],
    ["allow := true", "", /^error .*found no deny, violation or warn rule/],
    ["deny {{", "", /^error .*has not checked the plan.*a\.rego/s],
    ["", '{ policy: "missing" }', /^error .*has not checked the plan.*missing/s],
  ])("%s with conftest(%s)", async (rules, options, want) => {
    expect((await withRules(rules, options)).join("\n")).toMatch(want);
  });

  it("does not pass a plan that its settings have wrapped in a list", async () => {
    write({ "checks/conftest.toml": "combine = true" });
    const rules = 'deny contains "No." if input.variables';
    expect(await withRules(rules)).toEqual([expect.stringMatching(/^error .*has not checked the plan.*"combine"/)]);
    expect(await withRules(rules, '{ args: ["--combine=false"] }')).toEqual(["error No."]);
  });

  it("shortens a long failure, such as that of older Rego", async () => {
    const rules = Array.from({ length: 30 }, (_, index) => `deny[m] { m := "No ${index}."; false }`).join("\n");
    const [failure] = await withRules(rules);
    expect(failure).toMatch(/a\.rego:2: rego_parse_error.*\(\d+ lines are not shown\)/s);
    expect(failure.split("\n").length).toBeLessThan(25);
    expect(await withRules(rules, '{ args: ["--rego-version=v0"] }')).toEqual([]);
  });

  it("checks each root of -all", async () => {
    write({
      "a/main.tf": 'resource "terraform_data" "good" {}',
      "b/main.tf": 'resource "terraform_data" "bad" {}',
      "checks/p.ts": oneLine('{ policy: "rules" }'),
      "checks/rules/a.rego":
        'package main\ndeny contains c.address if { some c in input.resource_changes; c.name == "bad" }',
    });
    const roots = await openAll({ directory: ".", policies: ["checks"] });
    expect(await linesOf(roots.apply())).toEqual([expect.stringMatching(/^error terraform_data\.bad .*In b: /)]);
  });
});

const isInstalled = (name) => process.env.PATH.split(path.delimiter).some((each) => existsSync(path.join(each, name)));
const withSettings = (tool, args, settings, options = {}) => {
  write({
    "checks/p.ts": `import { ${tool} } from "landform/policy"; export default ${tool}({ args: ${JSON.stringify(args)} });`,
  });
  write(settings);
  return findings("checks", options);
};
const slow = { timeout: 240_000 };

describe.skipIf(!isInstalled("trivy"))("Trivy (needs Trivy)", () => {
  const settings = {
    "checks/trivy.yaml": `quiet: true
misconfiguration: { scanners: [terraform] }
scan: { skip-files: ["**/*.json"] }`,
  };
  const offline = ["--skip-check-update", "--cache-dir=cache"];
  const script = { "main.tf": 'resource "terraform_data" "a" { input = "cat <<EOF\\nx\\nEOF\\necho done\\n" }' };
  const unknownElements = { ...files, "b.tf": 'resource "terraform_data" "b" { input = [terraform_data.a.id, "x"] }' };

  it.each([
    {
      what: "passes a plan with unknown elements in lists, to which no check applies",
      args: ["--quiet"],
      options: { files: unknownElements },
      want: /^$/,
    },
    { what: "denies a plan that it cannot parse", options: { files: script }, want: /^error .*skipped all resources/ },
    { what: "denies a plan that it has skipped", args: ["--skip-files=*.json"], want: /^error .*does not say/ },
  ])("$what, whatever its settings say", slow, async ({ args = [], options, want }) => {
    expect((await withSettings("trivy", [...offline, ...args], settings, options)).join("\n")).toMatch(want);
  });
});

describe.skipIf(!isInstalled("checkov"))("Checkov (needs Checkov)", () => {
  const settings = {
    "checks/.checkov.yaml": "skip-download: true\nskip-path: [plan]",
    "checks/rules/a.yaml": `metadata: { id: CKV2_OWN_1, name: Give an input, category: GENERAL_SECURITY }
definition: { cond_type: attribute, resource_types: [terraform_data], attribute: input, operator: equals, value: x }`,
  };
  const options = { files: { "main.tf": 'resource "terraform_data" "a" { input = "y" }' } };

  it.each([
    { what: "passes a plan to which no check applies", args: [], want: /^$/ },
    {
      what: "runs a team's check",
      args: ["--external-checks-dir=rules"],
      want: /^error terraform_data\.a .*CKV2_OWN_1/,
    },
  ])("$what, whatever its settings say", slow, async ({ args, want }) => {
    expect((await withSettings("checkov", args, settings, options)).join("\n")).toMatch(want);
  });
});

describe.skipIf(process.platform === "win32")("a script in place of the tool (needs Linux or macOS)", () => {
  /** It notes the file of the plan and its content in `seen`. */
  function script(output, exitCode, more = "", log = "T\tDEBUG\tRead block(s) and ignore(s)\tblocks=5") {
    write({
      tool: `#!${process.execPath}
        const fs = require("node:fs"), file = process.argv.find((each) => each.endsWith("plan")).replace("--directory=", "") + "/plan.json";
        fs.appendFileSync("seen", JSON.stringify({ file, changes: JSON.parse(fs.readFileSync(file)).resource_changes.length }));
        console.error(${JSON.stringify(log)});
        console.log(${JSON.stringify(JSON.stringify(output))}); process.exitCode = ${exitCode}; ${more}`,
    });
    return { command: path.resolve("tool") };
  }
  const seen = () => JSON.parse(readFileSync("seen", "utf8"));

  const summary = { passed: 0, failed: 0, skipped: 0, parsing_errors: 1, resource_count: 5 };
  const failed = (resource) => ({
    check_id: "CKV_1",
    check_name: "Encrypt",
    resource,
    resource_address: resource,
    guideline: null,
  });
  const report = (...failed_checks) => ({ check_type: "terraform_plan", results: { failed_checks }, summary });
  const trivyReport = (...names) => ({
    SchemaVersion: 2,
    Results: [
      { Target: ".", Type: "terraformplan", MisconfSummary: { Successes: 51, Failures: 0 } },
      {
        Target: "main.tf",
        Type: "terraformplan",
        Misconfigurations: names.map((Resource) => ({
          ID: "AWS-1",
          Message: "Open.",
          Resolution: "Close it",
          Severity: "HIGH",
          Status: "FAIL",
          CauseMetadata: { Resource },
        })),
      },
    ],
  });
  const inModule = "terraform_data.only_822f1ddc6b9dec89c04ae265efc0f639";

  it.each([
    { make: checkov, output: report(), exitCode: 0, want: [] },
    {
      make: checkov,
      output: report(failed('module.k["y.z"].terraform_data.a'), failed("terraform_data.n[1]")),
      exitCode: 1,
      want: [
        'error module.k["y.z"].terraform_data.a m/main.tf:1 CKV_1: Encrypt',
        "error terraform_data.n[1] main.tf:6 CKV_1: Encrypt",
      ],
    },
    {
      make: checkov,
      output: [report(failed("terraform_data.a"))],
      exitCode: 0,
      want: ["warning terraform_data.a main.tf:5 CKV_1: Encrypt"],
    },
    { make: trivy, output: trivyReport(), exitCode: 0, want: [] },
    {
      make: trivy,
      output: trivyReport("terraform_data.a", "terraform_data.n", "terraform_data.n", inModule),
      exitCode: 1,
      want: [
        'error module.k["y.z"].terraform_data.only[0] m/main.tf:2 AWS-1 (HIGH): Open.\nClose it',
        "error terraform_data.a main.tf:5 AWS-1 (HIGH): Open.\nClose it",
        "error terraform_data.n main.tf:6 AWS-1 (HIGH): Open.\nClose it",
      ],
    },
  ])("turns output %# into findings, and removes the plan's file", async ({ make, output, exitCode, want }) => {
    expect((await findings(make(script(output, exitCode)))).sort()).toEqual(want);
    expect([seen().changes, existsSync(path.dirname(seen().file))]).toEqual([5, false]);
  });

  it.each([
    { make: checkov, output: { ...report(), summary: { ...summary, parsing_errors: 2 } }, want: /could not read/ },
    { make: checkov, output: { ...summary, parsing_errors: 0, resource_count: 0 }, want: /does not count/ },
    { make: trivy, output: trivyReport(), log: "", want: /does not say/ },
    { make: trivy, output: trivyReport(), log: "Read block(s) and ignore(s) blocks=0", want: /does not say/ },
    { make: checkov, output: report(), more: "process.exitCode = 2", want: /exit status 2/ },
    { make: trivy, output: {}, want: /schema version/ },
    { make: trivy, output: trivyReport(), more: 'console.error("ERROR Error parsing file")', want: /skipped all/ },
    {
      make: trivy,
      output: {},
      more: 'console.log(); console.log(1); console.error(`at hunter"two`)',
      want: /no JSON, and ended with exit status 0\.\s+at \(sensitive value\)/,
    },
    {
      make: trivy,
      output: {},
      more: "setInterval(() => {}, 1000)",
      timeoutSeconds: 3,
      want: /did not finish within 3 s/,
    },
  ])("denies if the tool fails: $want", async ({ make, output, more, log, timeoutSeconds = 60, want }) => {
    const found = await findings(make({ ...script(output, 0, more, log), timeoutSeconds }));
    expect(found).toEqual([expect.stringMatching(want)]);
    expect([found[0].startsWith("error"), existsSync(seen().file)]).toEqual([true, false]);
  });

  it("runs once in an apply, from the run's PATH and outside of the usual time limit", async () => {
    script(report(), 0, "setTimeout(() => {}, 700)");
    const env = { PATH: process.cwd(), LANDFORM_TYPESCRIPT_TIMEOUT: "0.5" };
    const project = await open({ files, env, policies: [checkov({ command: "tool" })] });
    expect([await linesOf(project.apply()), seen().changes]).toEqual([[], 5]);
  });
});

it("says how to get a tool that is missing", async () => {
  expect(await findings(trivy({ command: "no-such-tool" }))).toEqual([expect.stringMatching(/^error .*Install trivy/)]);
});

it.each([
  [{ policies: "rules" }, "these options: policy, args"],
  ["rules", "takes an object"],
  [{ args: "--all-namespaces" }, "list of strings"],
])("refuses the options %j", (options, want) => {
  expect(() => conftest(options)).toThrow(want);
});
