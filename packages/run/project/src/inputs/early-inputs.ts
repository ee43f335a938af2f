import {
  type AskForInputs,
  type LoadOptions,
  missingInput,
  parseInput,
  prepareInputValue,
  type VariableConfig,
} from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { type Dialect, hasFeature, hasOwnFeature } from "@landform/dialect";
import type { ProjectOptions } from "../project-options.js";
import { collectInputs } from "./collect-inputs.js";
import { VariableQuestions } from "./variable-questions.js";

/** The root variables that are available while the configuration is loaded. */
export interface EarlyInputs {
  readonly rootInputs: NonNullable<LoadOptions["rootInputs"]>;
  readonly askForInputs: AskForInputs;
  readonly diagnostics: readonly Diagnostic[];
  /** Texts of the variables files, for snippets. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

/**
 * Read the values of the root variables, in dialects where module sources or backends may depend on them. For a
 * configuration that is not on disk, no variables files are read unless the options name them.
 */
export async function earlyInputs(options: ProjectOptions, names?: readonly string[]): Promise<EarlyInputs> {
  const { dialect } = options;
  if (!hasFeature(dialect, "earlyVariables")) return nothingGiven;
  const inputs = await givenInputs(options, names);
  return defersInputErrors(dialect) ? withDeferredErrors(inputs) : inputs;
}

/** Whether the team may run a release that loads a configuration without reading variable files. */
export function defersInputErrors(dialect: Dialect): boolean {
  return dialect.isLowerBound === true && !hasOwnFeature(dialect, "earlyVariables");
}

/**
 * Report the errors of variable files only when a variable is read. A default is no way out, since the broken file may
 * override it. For the same reason the errors are refusals, which `try` and `can` do not catch.
 */
function withDeferredErrors(inputs: EarlyInputs): EarlyInputs {
  const refusals = inputs.diagnostics
    .filter(({ severity }) => severity === "error")
    .map((error): Diagnostic => ({ ...error, extra: { kind: "refusedCall" } }));
  const refuse: EarlyInputs["rootInputs"] = (_variable, diags) => {
    for (const refusal of refusals) diags.add(refusal);
    return undefined;
  };
  return { ...inputs, rootInputs: refusals.length > 0 ? refuse : inputs.rootInputs, diagnostics: [] };
}

/** Read the values of the root variables in any dialect. */
export async function givenInputs(
  options: ProjectOptions,
  names?: readonly string[],
): Promise<EarlyInputs & { isGiven(name: string): boolean }> {
  const { dialect, directory = ".", env = {}, variables = [], files, plannedVariables } = options;
  const sources = new Map<string, Uint8Array>();
  const collected = await collectInputs({
    directory: files === undefined ? directory : "",
    names,
    env,
    options: variables,
    unsaved: options.unsaved,
    sources,
  });
  const questions = new VariableQuestions(options.askVariable);
  const rootInputs: EarlyInputs["rootInputs"] = (variable, diags) => {
    const { name } = variable;
    const context = { address: `var.${name}`, dialect };
    if (plannedVariables !== undefined && !variable.ephemeral) {
      const value = plannedVariables.get(name);
      return prepareInputValue(variable, value && { value, source: "plan" }, context, diags);
    }
    const raw = collected.value.get(name) ?? questions.answerFor(name);
    if (raw === undefined && variable.default === undefined) {
      questions.add(variable);
      diags.add(dialect.name === "tofu" ? notGiven(variable) : missingInput(variable));
    }
    const input = raw && parseInput(raw, variable, diags);
    return input === undefined ? variable.default : prepareInputValue(variable, input, context, diags);
  };
  const isGiven = (name: string): boolean => collected.value.has(name);
  return { rootInputs, isGiven, askForInputs: () => questions.askAll(), diagnostics: collected.diagnostics, sources };
}

function notGiven({ name, range }: VariableConfig): Diagnostic {
  return {
    severity: "error",
    summary: `Failed to request input from user for variable var.${name}`,
    detail: "",
    note: "Its value is needed before anything is planned, and there is no default. Use -var, -var-file or an environment variable to provide one.",
    subject: range,
    extra: { kind: "missingInput" },
  };
}

const nothingGiven: EarlyInputs = {
  rootInputs: (variable) => variable.default,
  askForInputs: async () => 0,
  diagnostics: [],
  sources: new Map(),
};
