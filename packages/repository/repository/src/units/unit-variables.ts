import { parseInputs } from "@landform/config";
import { dynamicUnknown, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import { collectInputs, type Project, type VariableOption } from "@landform/project";
import { partlyKnownInput } from "@landform/terragrunt";

/**
 * The values of a unit's variables for a plan. Known inputs are already in the project's environment as `TF_VAR_`
 * variables. Unknown inputs cannot be written there, so they are added here with the same precedence.
 * `shared` names the variables that are set for all roots. A module that does not declare one of them ignores it.
 */
export async function variablesForPlan(
  inputs: ReadonlyMap<string, Value>,
  { directory, env, root }: Project,
  options: readonly VariableOption[],
  shared: ReadonlySet<string>,
): Promise<WithDiagnostics<InputValues>> {
  const collected = await collectInputs({ directory, env, options, sources: new Map() });
  const { variables } = root.module;
  const unknown = new Map([...inputs].filter(([name, value]) => !isWhollyKnown(value) && !collected.value.has(name)));
  const given = new Map([...collected.value].filter(([name]) => variables.has(name) || !shared.has(name)));
  const diags = new DiagnosticList();
  const value = new Map(parseInputs(given, new Map([...variables].filter(([name]) => !unknown.has(name))), diags));
  for (const [name, input] of unknown) {
    const parsing = variables.get(name)?.parsing;
    if (parsing)
      value.set(name, { value: parsing === "literal" ? dynamicUnknown : partlyKnownInput(input), source: "caller" });
  }
  return { value, diagnostics: [...collected.diagnostics, ...diags.items] };
}
