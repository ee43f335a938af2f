import { type InputValue, parseInputs, type VariableConfig, withoutRequired } from "@landform/config";
import { convert, friendlyName, isConversionError, isWhollyKnown, rawEquals, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { InputValues } from "@landform/engine";
import { describeValue } from "@landform/hcl";
import { collectInputs } from "../inputs/collect-inputs.js";
import type { Project } from "../project.js";
import { missingOutputErrors, type VariableOption } from "../variable-option.js";
import type { ProjectPlan } from "./plan-metadata.js";

/**
 * Read the variables for applying a saved plan: its own values, and the current values of ephemeral variables, which no
 * plan stores. `sources` has the variables files, for snippets. A plan that was made together with those of other roots
 * can have unknown variables, which get their current values in `plan`. The values of the `checked` options must match the plan.
 */
export async function readSavedPlanInputs(
  project: Project,
  plan: ProjectPlan,
  options: readonly VariableOption[],
  checked = options,
): Promise<WithDiagnostics<InputValues> & { readonly sources: Project["sources"]; readonly plan: ProjectPlan }> {
  const sources = new Map(project.sources);
  const diags = new DiagnosticList();
  const collected = await collectInputs({ directory: project.directory, env: project.env, options, sources });
  const { value: explicit } = await collectInputs({ directory: "", env: {}, options: checked, sources: new Map() });
  diags.addAll([...collected.diagnostics, ...missingOutputErrors(options, project, plan.mode)]);
  const declared = project.root.module.variables;
  // The plan's values override those in automatically loaded files without comment.
  const given = [...parseInputs(collected.value, withoutRequired(declared), diags)].filter(
    ([name, { source }]) => declared.get(name)?.ephemeral === true || explicit.has(name) || source === "environment",
  );
  const completed = withLateVariables(plan, new Map(given), diags);
  const { value, diagnostics } = checkPlanInputs(project, completed, new Map(given));
  return { value, diagnostics: [...diags.items, ...diagnostics], sources, plan: completed };
}

/** The apply checks that each change still fits the plan with these values. A destroy needs none of them. */
function withLateVariables(plan: ProjectPlan, given: InputValues, diags: DiagnosticSink): ProjectPlan {
  const unknown = [...plan.variables].filter(([, value]) => !isWhollyKnown(value));
  if (unknown.length === 0) return plan;
  const variables = new Map(plan.variables);
  for (const [name] of unknown) {
    const input = given.get(name);
    const detail = `var.${name} comes from another root, and was not known when the plan was made. Give it with -var, or apply the plans of both roots with -all.`;
    if (input !== undefined) variables.set(name, input.value);
    else if (plan.mode !== "destroy")
      diags.add({ severity: "error", summary: "No value for required variable", detail });
  }
  return { ...plan, variables, hadUnknownVariables: true };
}

/** The variables to apply a plan with. Reports `given` values that would change the plan, and missing ephemeral ones. */
export function checkPlanInputs(
  { root, dialect }: Pick<Project, "root" | "dialect">,
  plan: ProjectPlan,
  given: InputValues,
): WithDiagnostics<InputValues> {
  const { inputs } = plan.metadata;
  if (given === inputs) return { value: given, diagnostics: [] };
  const diags = new DiagnosticList();
  const all = new Map<string, InputValue>(
    [...plan.variables].map(([name, value]) => [name, { value, source: "plan" }]),
  );
  for (const variable of root.module.variables.values()) {
    const { name } = variable;
    const input = given.get(name) ?? inputs?.get(name);
    const planned = plan.variables.get(name);
    if (variable.ephemeral) {
      if (hasFeature(dialect, "independentEphemeralInputs")) checkRequired(variable, input, diags);
      else checkEphemeral(variable, plan.ephemeralVariables.includes(name), input, diags);
      if (input !== undefined) all.set(name, input);
    } else if (input !== undefined && input.value !== planned) {
      if (planned !== undefined && hasFeature(dialect, "savedInputsMustMatch"))
        checkMatches(variable, planned, input, diags);
      else checkUnchanged(variable, planned, input, diags);
    }
  }
  return { value: all, diagnostics: diags.items };
}

/** The library gives this warning in every dialect, because a server applies an approved plan with the environment of its own time. */
export const ignoredEnvironment: Diagnostic = {
  severity: "warning",
  summary: "Ignoring variable when applying a saved plan",
  detail: "A TF_VAR_ variable of the environment differs from the plan, which is applied with its own values.",
};

function checkRequired(variable: VariableConfig, input: InputValue | undefined, diags: DiagnosticSink): void {
  if (input !== undefined || variable.default !== undefined) return;
  const detail = `var.${variable.name} is ephemeral, so the saved plan does not contain its value. Give it again with -var, -var-file or TF_VAR_${variable.name}.`;
  diags.add({ severity: "error", summary: "No value for required variable", detail, subject: variable.range });
}

function checkEphemeral(
  { name }: VariableConfig,
  isPlanned: boolean,
  input: InputValue | undefined,
  diags: DiagnosticSink,
): void {
  if (isPlanned && input === undefined) {
    const detail = `var.${name} is ephemeral, so the saved plan does not contain its value. Give it again with -var, -var-file or TF_VAR_${name}.`;
    diags.add({ severity: "error", summary: "No value for required variable", detail });
  }
  if (!isPlanned && input !== undefined && input.value.kind !== "null") {
    const detail = `The plan was made without a value for the ephemeral var.${name}. Apply it without one, or create a new plan.`;
    diags.add({ severity: "error", summary: "Ephemeral variable was not set during planning", detail });
  }
}

/** This keeps Terragrunt from applying a plan that was made with the mock outputs of a dependency. */
function checkMatches(variable: VariableConfig, planned: Value, { value }: InputValue, diags: DiagnosticSink): void {
  if (rawEquals(asDeclared(planned, variable), asDeclared(value, variable))) return;
  const detail = `The plan was made with another value for var.${variable.name}. Apply it without setting the variable, or create a new plan.`;
  diags.add({ severity: "error", summary: "Mismatch between input and plan variable value", detail });
}

/** A different value in the environment, which many commands share, is only a warning. */
function checkUnchanged(
  variable: VariableConfig,
  planned: Value | undefined,
  { value, source, range }: InputValue,
  diags: DiagnosticSink,
): void {
  const { name } = variable;
  const isFromEnvironment = source === "environment";
  const before = planned ?? variable.default;
  if (planned === undefined && isFromEnvironment) return;
  if (before !== undefined && rawEquals(asDeclared(before, variable), asDeclared(value, variable))) return;
  const ephemeralHint =
    "Leave the variable out, or create a new plan. A value that must differ between plan and apply needs ephemeral = true.";
  const because = "because the plan already contains its value.";
  const values = variable.sensitive ? "" : ` ${valuesText(planned, value, source)}`;
  const diagnostic: Diagnostic = isFromEnvironment
    ? {
        severity: "warning",
        summary: "Ignoring variable when applying a saved plan",
        detail: `The variable ${name} cannot be overridden when applying a saved plan file, ${because}${values} ${ephemeralHint}`,
      }
    : {
        severity: "error",
        summary: "Can't change variable when applying a saved plan",
        detail: `var.${name} cannot be changed now, ${because}${values} ${ephemeralHint}`,
        ...(range && { subject: range }),
      };
  diags.add(diagnostic);
}

/** Options give text where files give a number or bool. */
function asDeclared(value: Value, { constraint }: VariableConfig): Value {
  const converted = convert(value, constraint);
  return isConversionError(converted) ? value : converted;
}

const sourceTexts: Readonly<Partial<Record<InputValue["source"], string>>> = {
  environment: "an environment variable",
  file: "a .tfvars file passed through -var-file argument",
};

function valuesText(planned: Value | undefined, now: Value, source: InputValue["source"]): string {
  const before = planned === undefined ? "leaves it to its default" : `specifies ${shortText(planned)} as the value`;
  const by = sourceTexts[source] ?? "a CLI argument";
  return `The saved plan ${before} whereas during apply the value ${shortText(now)} was set by ${by}.`;
}

function shortText(value: Value): string {
  return value.kind === "unknown" ? friendlyName(value.type) : describeValue(value);
}
