import path from "node:path";
import { parseInputs } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { textsIn } from "@landform/plan";
import { collectInputs, type Project, type VariableOption } from "@landform/project";
import { writeInPlace } from "@landform/system";

/** The other tool's arguments for these variables. Files that exist only in memory are written to `temporary`. */
export function variableArguments(variables: readonly VariableOption[], temporary: string): Promise<readonly string[]> {
  const argumentOf = async (option: VariableOption, index: number): Promise<string> => {
    if (option.kind === "value") return `-var=${option.name}=${option.text}`;
    if (option.content === undefined) return `-var-file=${path.resolve(option.path)}`;
    const file = path.join(temporary, `${index}.tfvars${option.path.endsWith(".json") ? ".json" : ""}`);
    await writeInPlace(file, option.content);
    return `-var-file=${file}`;
  };
  return Promise.all(variables.map(argumentOf));
}

/** The texts in the root's sensitive and ephemeral variables, and in those that get a sensitive value. */
export async function secretsInVariables(
  { directory, env, root, sensitiveInputs }: Project,
  options: readonly VariableOption[],
): Promise<readonly string[]> {
  const declared = new Map(
    [...root.module.variables].filter(([name, each]) => each.sensitive || each.ephemeral || sensitiveInputs?.has(name)),
  );
  if (declared.size === 0) return [];
  const { value: given } = await collectInputs({ directory, env, options, sources: new Map() });
  const values = parseInputs(given, declared, new DiagnosticList());
  return [...declared]
    .flatMap(([name, variable]) => [values.get(name)?.value, variable.default])
    .flatMap((value) => (value ? textsIn(value) : []));
}
