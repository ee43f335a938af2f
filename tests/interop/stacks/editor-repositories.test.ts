// @module-tag long
// Compares the editor's values with `terraform console`, which gets a unit's inputs from `terragrunt render`.
// By hand, for checkouts in DIR and without a network: `LANDFORM_EDITOR_REPOSITORIES=DIR LANDFORM_CASES=8`.
import { spawnSync } from "node:child_process";
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { contentOf, type Environment, sourceFile, textAt } from "@landform/analysis";
import { applyEdits, replaceRange, traversalsIn } from "@landform/hcl";
import { openRepository } from "@landform/repository";
import { describe, expect, it } from "vitest";
import type { Hover } from "vscode-languageserver";
import { openFolder, type TestEditor } from "../../../packages/apps/language-server/src/testdata/open-editor.js";
import { haveSameTerraform } from "../../conformance/differential/terraform.js";
import { createRandom } from "../../support/random.mjs";
import { cleanEnvironment, sandbox } from "../../support/sandbox.js";
import { notShown, shownIn } from "./hover-values.js";
import { randomDeployment } from "./random-environments.js";

const { LANDFORM_EDITOR_REPOSITORIES: checkouts, LANDFORM_TERRAGRUNT_1_0: terragrunt } = process.env;
const terraform = process.env.LANDFORM_TERRAFORM_1_15 ?? "terraform";
const mostEnvironments = Number(process.env.LANDFORM_CASES ?? 4);

const unit = (inputs: string): string =>
  `include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\nterraform {\n  source = "../../modules//app"\n}\ninputs = ${inputs}\n`;
const samples = {
  roots: randomDeployment(createRandom(1)).files,
  units: {
    "live/root.hcl": `generate "team" {\n  path = "team.tf"\n  if_exists = "overwrite"\n  contents = "variable \\"team\\" {}"\n}\ninputs = { team = "ops", size = 1 }\n`,
    "live/dev/terragrunt.hcl": unit('{ zones = ["a"], untyped = [1] }'),
    "live/prod/terragrunt.hcl": unit('{ zones = ["a", "b"], size = "3" }'),
    "live/prod/terraform.tfvars": 'zones = ["c"]\n',
    "modules/app/main.tf": `variable "size" { type = number }\nvariable "zones" { type = set(string) }\nvariable "untyped" { default = "" }\nlocals {\n  names = [for zone in var.zones : "\${var.team}-\${zone}-\${var.size}"]\n}\n`,
  },
};

describe.skipIf(!haveSameTerraform() || !terragrunt)("the editor's values (needs terraform and Terragrunt)", () => {
  it.for(checkouts ? readdirSync(checkouts) : Object.keys(samples))("equal the console's in %s", async (name) => {
    const { directory: folder } = sandbox(checkouts ? {} : samples[name]);
    if (checkouts) cpSync(path.join(checkouts, name), folder, { recursive: true, verbatimSymlinks: true });
    spawnSync("git", ["init", "-q"], { cwd: folder });
    const env = cleanEnvironment({ HOME: sandbox().directory });
    const all = await openRepository({ directory: folder, env }).environments();
    const editor = await openFolder(folder, env, { trusted: false });
    const totals = { all: all.length, compared: 0, units: 0, withoutValues: 0, unanswered: 0, values: 0, undecided: 0 };
    const differences: string[] = [];
    for (const environment of spread(all)) {
      const settings = { landform: { environment: environment.name } };
      await editor.connection.sendNotification("workspace/didChangeConfiguration", { settings });
      const shown = await shownValues(environment, editor);
      const answers = shown.size > 0 ? consoleValues(environment, [...shown.keys()], env) : undefined;
      if (answers === undefined) {
        totals[shown.size > 0 ? "unanswered" : "withoutValues"]++;
        continue;
      }
      totals.compared++;
      if (environment.definedBy === "unit") totals.units++;
      for (const [index, [address, value]] of [...shown].entries()) {
        const answer = answers[index];
        totals[answer === undefined ? "undecided" : "values"]++;
        if (answer !== undefined && JSON.stringify(JSON.parse(answer)) !== JSON.stringify(value))
          differences.push(`${environment.name} ${address}: ${JSON.stringify(value)}, but the console has ${answer}`);
      }
    }
    if (checkouts) console.log(name, JSON.stringify(totals));
    expect(differences).toEqual([]);
    expect(totals.values).toBeGreaterThan(0);
  });
});

/** A sample that is spread evenly over the environments with a local module. Those with inputs come first. */
function spread(all: readonly Environment[]): readonly Environment[] {
  const local = all.filter(({ moduleDirectory }) => configurationIn(moduleDirectory).length > 0);
  const evenly = (some: readonly Environment[]) => {
    const step = Math.max(1, some.length / mostEnvironments);
    return some.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step));
  };
  const [plain, given] = [true, false].map((isPlain) =>
    local.filter(({ definedBy }) => (definedBy === "default") === isPlain),
  );
  return [...evenly(given), ...evenly(plain)].slice(0, mostEnvironments);
}

function configurationIn(directory: string): readonly string[] {
  return existsSync(directory) ? readdirSync(directory).filter((name) => name.endsWith(".tf")) : [];
}

/** Each part of a variable or local value that a hover shows, by an expression for it. */
async function shownValues({ moduleDirectory }: Environment, { connection, uri, folder }: TestEditor) {
  const shown = new Map<string, unknown>();
  const add = (address: string, value: unknown): void => {
    if (!JSON.stringify(value).includes(`"${notShown}"`)) shown.set(address, value);
    else if (typeof value === "object" && !Array.isArray(value))
      for (const [key, part] of Object.entries(value ?? {})) add(`${address}[${JSON.stringify(key)}]`, part);
  };
  for (const name of configurationIn(moduleDirectory)) {
    const file = path.join(moduleDirectory, name);
    const places = contentOf(sourceFile(file, readFileSync(file)).body).blocks.flatMap(
      ({ type, labels, typeRange, body }) => {
        if (type === "variable") return [[`var.${labels[0]}`, typeRange] as const];
        return type === "locals"
          ? contentOf(body).attributes.map((each) => [`local.${each.name}`, each.nameRange] as const)
          : [];
      },
    );
    for (const [address, { start }] of places) {
      const request = {
        textDocument: { uri: uri(path.relative(folder, file)) },
        position: { line: start.line - 1, character: start.column },
      };
      for (const { value } of shownIn(await connection.sendRequest<Hover | null>("textDocument/hover", request)))
        add(address, value);
    }
  }
  return shown;
}

/** The JSON of each expression, or undefined where the console has no value. Undefined if a reference program fails. */
function consoleValues(environment: Environment, expressions: readonly string[], env: NodeJS.ProcessEnv) {
  const { moduleDirectory, directory, workspace, definedBy } = environment;
  const rendered = definedBy === "unit" ? render(directory, env) : { env: {}, files: {}, args: [] };
  if (rendered === undefined) return undefined;
  const { directory: cwd } = sandbox();
  for (const source of new Set([moduleDirectory, directory]))
    cpSync(source, cwd, {
      recursive: true,
      dereference: true,
      filter: (file) => !/\/\.(?:git|terraform)\b/.test(file) && existsSync(file),
    });
  for (const [name, text] of Object.entries<string>(rendered.files))
    writeFileSync(path.join(cwd, path.basename(name)), text);
  for (const name of configurationIn(cwd)) writeFileSync(path.join(cwd, name), onlyValues(path.join(cwd, name)));
  writeFileSync(path.join(cwd, "unknown.tf"), 'resource "terraform_data" "unknown" {\n  input = timestamp()\n}\n');
  const isAutomatic = (file: string): boolean =>
    path.dirname(file) === directory && /(?:\/terraform|\.auto)\.tfvars/.test(file);
  const files = definedBy === "unit" ? [] : environment.variableFiles.filter((file) => !isAutomatic(file.path));
  const input = `[${expressions.map((each) => `try(base64encode(jsonencode(${each})), "")`).join(", ")}]\n`;
  const args = ["console", ...rendered.args, ...files.map((file) => `-var-file=${file.path}`)];
  const { stdout, stderr } = spawnSync(terraform, args, {
    cwd,
    input,
    encoding: "utf8",
    env: { ...rendered.env, ...env, TF_WORKSPACE: workspace ?? "default" },
    maxBuffer: 2 ** 28,
  });
  const lines = /^\[\n(.*)\n\]$/ms.exec(stdout)?.[1]?.split("\n");
  if (lines?.length !== expressions.length) return unanswered(environment.name, stderr);
  return lines.map((line) => Buffer.from(/"(.*)"/.exec(line)?.[1] ?? "", "base64").toString() || undefined);
}

/** A file's variables and local values, so that the console needs no provider, module or backend. Their uses are unknown. */
function onlyValues(file: string): string {
  const parsed = sourceFile(file, readFileSync(file));
  const kept = contentOf(parsed.body).blocks.filter(({ type }) => type === "variable" || type === "locals");
  const texts = kept.map(({ type, labels, body }) => {
    const lines = contentOf(body).attributes.map(({ name, expression, range }) => {
      const others = type === "locals" ? traversalsIn(expression).filter(({ root }) => !knownRoots.includes(root)) : [];
      const edits = others.map((each) => replaceRange(each.range, "terraform_data.unknown.output"));
      const added = edits.reduce((sum, { start, end, text }) => sum + text.length - (end - start), 0);
      const end = { line: 0, column: 0, byte: range.end.byte + added };
      return name === "description" && type === "variable"
        ? ""
        : textAt({ source: applyEdits(parsed.source, edits) }, { filename: file, start: range.start, end });
    });
    return `${[type, ...labels.map((label) => `"${label}"`)].join(" ")} {\n${lines.join("\n")}\n}\n`;
  });
  return texts.join("");
}

const knownRoots = ["var", "local", "path", "terraform"];

/** What Terragrunt passes to a unit's module. Its dependencies have no outputs, so their mocks count. */
function render(cwd: string, env: NodeJS.ProcessEnv) {
  const box = sandbox({ tofu: '#!/bin/sh\ncase "$1" in output) echo {};; *version) echo "OpenTofu v1.11.0";; esac\n' });
  chmodSync(path.join(box.directory, "tofu"), 0o755);
  const options = {
    cwd,
    env: { ...env, TG_TF_PATH: path.join(box.directory, "tofu") },
    encoding: "utf8",
    timeout: 60_000,
    maxBuffer: 2 ** 28,
  } as const;
  const { status, stdout, stderr } = spawnSync(terragrunt, ["render", "--json", "--non-interactive"], options);
  if (status !== 0) return unanswered(cwd, stderr.slice(Math.max(0, stderr.indexOf("ERROR"))));
  const { inputs, generate, terraform: settings } = JSON.parse(stdout);
  const passed = Object.entries(inputs ?? {}).filter(([, value]) => value !== null);
  const extra = Object.values(settings?.extra_arguments ?? {}).filter(({ commands }) => commands?.includes("plan"));
  return {
    env: Object.fromEntries(
      passed.map(([name, value]) => [`TF_VAR_${name}`, typeof value === "string" ? value : JSON.stringify(value)]),
    ),
    files: Object.fromEntries(
      Object.values(generate ?? {}).flatMap(({ path: name, contents, disable }) => (disable ? [] : [[name, contents]])),
    ),
    args: extra.flatMap(({ arguments: words, required_var_files: required, optional_var_files: optional }) => [
      ...(words ?? []).filter((word: string) => /^-var(?:-file)?=/.test(word)),
      ...[...(required ?? []), ...(optional ?? []).filter(existsSync)].map((file) => `-var-file=${file}`),
    ]),
  };
}

function unanswered(name: string, reason: string): undefined {
  console.log(`No reference for ${name}: ${reason.replace(/\s+/g, " ").slice(0, 400)}`);
  return undefined;
}
