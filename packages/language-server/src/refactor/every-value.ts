import { type AnalyzedModule, automaticFiles, fileInputs, ModuleValues, type SourceFile } from "@landform/analysis";
import { dynamicUnknown, type Value } from "@landform/cty";
import type { Expression } from "@landform/hcl";
import { instancesAt } from "../values/module-instances.js";
import type { Document } from "../workspace/document.js";
import { ownerOf } from "../workspace/owners.js";
import type { Workspace } from "../workspace/workspace.js";
import { mentionsIn, scriptsIn } from "./mentions.js";

/** The value of an expression in every instance of its module, for every root that calls it and each variable file. */
export async function everyValueOf(
  expression: Expression,
  document: Document,
  files: readonly string[],
  workspace: Workspace,
): Promise<readonly Value[]> {
  const own = await workspace.module(document.directory);
  const callers = await workspace.callers(document.directory);
  const values: Value[] = [];
  const isRoot = callers.length === 0 || own.variableFiles.length > 0 || own.root.module.backend !== undefined;
  for (const { module, node } of isRoot ? [{ module: own, node: own.root }, ...callers] : callers) {
    for (const input of await inputsOf(module, files, workspace)) {
      const root = { values: new ModuleValues(module.root, module.surroundings, input), label: "" };
      for (const instance of instancesAt(node, root)) values.push(instance.values.evaluate(expression));
    }
  }
  return values;
}

type Input = (name: string) => Value | undefined;

/** The automatic variable files alone, and with each other one. A variable that something else may set is unknown. */
async function inputsOf(
  module: AnalyzedModule,
  files: readonly string[],
  workspace: Workspace,
): Promise<readonly Input[]> {
  const automatic = automaticFiles(module);
  const chosen: SourceFile[] = [];
  const others = [...(await scriptsIn(workspace))];
  for (const file of files.filter((each) => /\.(?:tfvars(?:\.json)?|hcl)$/.test(each))) {
    const document = file.endsWith(".hcl") ? undefined : await workspace.document(file);
    const owner = document && (await ownerOf(document, workspace));
    if (document === undefined || owner === undefined) others.push(file);
    else if (owner === module.directory) chosen.push(document.file);
  }
  const variables = [...module.root.module.variables.values()];
  const unknown = new Set<string>();
  for (const { name } of variables) {
    const mentions = await mentionsIn(others, `var.${name}`, [], workspace);
    if (mentions.length > 0 || workspace.env[`TF_VAR_${name}`] !== undefined) unknown.add(name);
  }
  const inputWith = (...more: readonly SourceFile[]): Input => {
    const input = fileInputs([...automatic, ...more]);
    return (name) => (unknown.has(name) ? dynamicUnknown : input(name));
  };
  const alone = inputWith();
  const combined = chosen.map((file) => inputWith(file));
  // Nobody plans without a file that has the values of required variables.
  const isComplete = (input: Input): boolean => variables.every((variable) => variable.default ?? input(variable.name));
  return !isComplete(alone) && combined.some(isComplete) ? combined.filter(isComplete) : [alone, ...combined];
}
