import { Limiter } from "@landform/dag";
import { type Diagnostic, DiagnosticList, type SourceLookup } from "@landform/diagnostics";
import { collectInputs, openProject } from "@landform/project";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import { missingDependencies } from "@landform/repository/search/units";
import { unitOptions } from "@landform/repository/units";
import type { Unit } from "@landform/terragrunt";
import { defaultRootParallelism } from "../root.js";
import type { RootsOptions } from "../roots-options.js";
import { runnerOptions } from "../units/tree-options.js";
import { UnitOutputs } from "../units/unit-outputs.js";
import { UnitRunner } from "../units/unit-runner.js";
import type { Component, Components } from "./find-components.js";

export interface InputChecks {
  /** Compare each unit's inputs with the variables of its module, which is fetched for that. */
  readonly inputs: boolean;
  /** An input without a variable is an error, and not a warning. */
  readonly isStrict: boolean;
}

export interface ValidatedFile {
  readonly file: string;
  readonly name: string;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup;
}

/**
 * Evaluate the files of the selected units and stacks, with unknown outputs. A file that a unit includes has a meaning
 * only there, so it is not evaluated by itself.
 */
export async function validateComponents(
  { all, selected }: Pick<Components, "all" | "selected">,
  checks: InputChecks,
  options: RootsOptions,
): Promise<readonly ValidatedFile[]> {
  const { startDirectory: _, ...ofOneUnit } = await runnerOptions(options);
  const runner = new UnitRunner(ofOneUnit);
  const outputs = new UnitOutputs(runner);
  const included = new Set<string>();
  for (const { type, file } of all) {
    if (type === "stack" || file === undefined) continue;
    for (const each of await runner.reader.includedBy(file, { isOffline: true })) included.add(each);
  }
  const validate = async ({ name, type }: Component, file: string): Promise<ValidatedFile> => {
    const diags = new DiagnosticList();
    let ofModule: SourceLookup | undefined;
    if (type === "stack") diags.addAll((await runner.reader.readStack(file)).diagnostics);
    else {
      const { value: unit, diagnostics } = await runner.reader.read(file);
      diags.addAll([...diagnostics, ...(unit ? missingDependencies(unit) : [])]);
      if (unit && checks.inputs && !diags.hasErrors) {
        const resolved = unit.inputs && unit.settings ? unit : await outputs.resolveForRender(file, diags);
        ofModule = resolved && (await checkInputs(resolved, checks, runner, diags));
      }
    }
    return { file, name, diagnostics: diags.items, sources: runner.sources(ofModule) };
  };
  const limiter = new Limiter(defaultRootParallelism);
  return Promise.all(
    selected.flatMap((each) => {
      const { file } = each;
      return file === undefined || included.has(file) ? [] : limiter.run(() => validate(each, file));
    }),
  );
}

/** Compare a unit's inputs with its module's variables. Resolves to the module's source texts, for diagnostics. */
async function checkInputs(
  unit: Unit,
  { isStrict }: InputChecks,
  runner: UnitRunner,
  diags: DiagnosticList,
): Promise<SourceLookup | undefined> {
  const { inputs, settings } = unit;
  if (inputs === undefined || settings === undefined) {
    const detail = "Some inputs need outputs that a dependency does not have yet. Apply it, or give it mock_outputs.";
    diags.add({ severity: "warning", summary: "Inputs are not checked", detail });
    return undefined;
  }
  const prepared = await runner.prepare(unit, settings, "plan", diags);
  if (prepared === undefined) return undefined;
  const { value: project } = await openProject(prepared.options);
  diags.addAll(project.rootErrors);
  if (diags.hasErrors) return project.lookup;
  const { directory, env, root } = project;
  const { variables: options } = unitOptions(unit, settings, "plan", new DiagnosticList());
  const collected = await collectInputs({ directory, env, options, sources: new Map() });
  diags.addAll(collected.diagnostics);
  const { variables } = root.module;
  for (const { name, default: fallback, range } of variables.values()) {
    if (fallback !== undefined || inputs.has(name) || collected.value.has(name)) continue;
    const detail = `Nothing sets var.${name} in ${unit.file}. Add it to inputs.`;
    diags.add(rootError("No value for required variable", detail, range));
  }
  const unused = [...new Set([...inputs.keys(), ...collected.value.keys()])].filter((name) => !variables.has(name));
  if (unused.length > 0) {
    const detail = `The module of ${unit.file} has no variables for these: ${abbreviatedNameList(unused.sort())}. Remove them, or declare them.`;
    diags.add({ severity: isStrict ? "error" : "warning", summary: "Inputs are not used", detail });
  }
  return project.lookup;
}
