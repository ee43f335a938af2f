import { spawnSync } from "node:child_process";
import { cpSync, readdirSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { dialects } from "@landform/dialect";
import { fixModule, type LintSettings, lintModule, readLintSettings } from "@landform/lint";
import { analyzeDirectory } from "@landform/project";
import { describe, expect, it } from "vitest";
import { cleanEnvironment, haveTerraform, type Sandbox, sandbox } from "../../support/sandbox.js";

// For the long form, LANDFORM_PUBLIC_MODULES names a folder with one repository in each subfolder.
const { LANDFORM_PUBLIC_MODULES: corpus } = process.env;
const env = cleanEnvironment({ TFLINT_DISABLE_VERSION_CHECK: "1" });
const haveTflint = spawnSync("tflint", ["--version"], { env }).status === 0;

const everyRule = `
plugin "terraform" {
  enabled = true
  preset  = "all"
}
rule "terraform_module_shallow_clone" { enabled = true }
`;

const withOptions = `
config { disabled_by_default = true }
rule "terraform_module_version" {
  enabled = true
  exact   = true
}
rule "terraform_module_pinned_source" {
  enabled = true
  style   = "semver"
}
rule "terraform_required_providers" {
  enabled = true
  version = false
}
rule "terraform_naming_convention" {
  enabled        = true
  format         = "mixed_snake_case"
  custom_formats = { short = { regex = "^.{1,5}$", description = "Short" } }
  module { format = "short" }
  locals { custom = "(?i)^K" }
}
`;

const withOwnBranches = `
plugin "terraform" { enabled = true }
rule "terraform_comment_syntax" { enabled = false }
rule "terraform_module_pinned_source" {
  enabled          = true
  default_branches = ["release"]
}
`;

interface Found {
  readonly rule: string;
  readonly file: string;
  readonly line: number;
}

interface TflintOutput {
  readonly issues: readonly { rule: { name: string }; range: { filename: string; start: { line: number } } }[];
  readonly errors: readonly { message: string }[];
}

interface Verdict {
  readonly found: readonly Found[];
  /** The modules in which tflint stops at an error. landform reports the error and its findings. */
  readonly refused: readonly string[];
}

function byTflint(cwd: string, config: string, ...args: readonly string[]): Verdict {
  const all = ["--format=json", "--call-module-type=none", `--config=${config}`, ...args];
  const { stdout } = spawnSync("tflint", all, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 28 });
  const { issues, errors }: TflintOutput = JSON.parse(stdout);
  return {
    found: issues.map(({ rule, range }) => ({ rule: rule.name, file: range.filename, line: range.start.line })),
    refused: errors.flatMap(({ message }) => /^Failed to run in (.*?);/.exec(message)?.[1] ?? []),
  };
}

function analyze(directory: string, files: ConfigFiles = nodeConfigFiles) {
  return analyzeDirectory(directory, { dialect: dialects.terraform, files, env: {} });
}

async function byLandform(top: string, settings: LintSettings): Promise<readonly Found[]> {
  const names = readdirSync(top, { recursive: true, encoding: "utf8" }).filter((name) => !/(^|\/)\./.test(name));
  const found: Found[] = [];
  for (const directory of new Set(names.filter(isConfigurationFile).map((name) => path.join(top, name, "..")))) {
    for (const { code = "", subject } of lintModule(await analyze(directory), settings))
      if (subject) found.push({ rule: code, file: path.relative(top, subject.filename), line: subject.start.line });
  }
  return found.filter(({ rule }) => rule.startsWith("terraform_"));
}

/** tflint puts these findings in a file that does not exist, or in any one of several. */
const anywhereInModule = /required_version|required_providers|standard_module_structure/;

function places(found: readonly Found[]): readonly string[] {
  const place = ({ rule, file, line }: Found) => (anywhereInModule.test(rule) ? path.dirname(file) : `${file}:${line}`);
  return found.map((each) => `${place(each)} ${each.rule}`).sort();
}

function copyOf(name: string, config: string): Sandbox {
  const box = sandbox({ ".tflint.hcl": config });
  cpSync(path.join(import.meta.dirname, "testdata", name), box.directory, { recursive: true });
  return box;
}

async function settingsIn({ directory }: Sandbox): Promise<LintSettings> {
  const { value, diagnostics } = await readLintSettings(directory, nodeConfigFiles);
  expect(diagnostics).toEqual([]);
  return value;
}

describe.skipIf(!haveTflint)("lint finds what tflint finds (needs tflint)", () => {
  it.each(Object.entries({ defaults: "", everyRule, withOptions, withOwnBranches }))("%s", async (_, config) => {
    const box = copyOf("mistakes", config);
    const expected = places(byTflint(box.directory, ".tflint.hcl").found);
    expect(expected.length).toBeGreaterThan(10);
    expect(places(await byLandform(box.directory, await settingsIn(box)))).toEqual(expected);
  });

  it.for(corpus ? readdirSync(corpus) : [])("in the public repository %s", { timeout: 600_000 }, async (name) => {
    const box = sandbox({ ".tflint.hcl": everyRule });
    const top = path.resolve(corpus ?? "", name);
    const { found, refused } = byTflint(top, path.join(box.directory, ".tflint.hcl"), "--recursive");
    const ours = await byLandform(top, await settingsIn(box));
    expect(places(ours.filter(({ file }) => !refused.includes(path.dirname(file))))).toEqual(places(found));
  });
});

it.skipIf(!haveTerraform)("the fixes leave Terraform's plan as it is (needs terraform)", async () => {
  const box = copyOf("fixable", 'rule "terraform_comment_syntax" { enabled = true }');
  const settings = await settingsIn(box);
  const before = box.terraform(["plan", "-no-color"]);
  const fixed = await fixModule({
    files: nodeConfigFiles,
    settings,
    analyze: (files) => analyze(box.directory, files),
    isShared: () => false,
  });
  for (const [file, text] of fixed) box.write({ [path.basename(file)]: new TextDecoder().decode(text) });
  expect(await byLandform(box.directory, settings)).toEqual([]);
  expect(before.code, before.stderr).toBe(0);
  expect(box.terraform(["plan", "-no-color"])).toEqual(before);
});
