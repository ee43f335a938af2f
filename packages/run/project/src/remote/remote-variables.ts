import { type RemoteWorkspace, readWorkspaceVariables, type WorkspaceVariable } from "@landform/backends/remote-runs";
import {
  type InputValue,
  parseInput,
  parseInputs,
  type RawInput,
  type VariableConfig,
  withoutRequired,
} from "@landform/config";
import { stringValue, unknownValue } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import { collectInputs } from "../inputs/collect-inputs.js";
import type { Project } from "../project.js";
import type { VariableOption } from "../variable-option.js";

/**
 * The values that go with a run, as HCL expressions: those of `-var`, `-var-file` and the environment. The server reads
 * the automatic variable files from the upload, and may have values for the required variables that are left.
 * `sources` receives the files that are read.
 */
export async function runVariables(
  project: Project,
  { type }: RemoteWorkspace,
  options: readonly VariableOption[],
  sources: Map<string, Uint8Array>,
  diags: DiagnosticSink,
): Promise<ReadonlyMap<string, string>> {
  const { directory, env, root } = project;
  const { value: given, diagnostics } = await collectInputs({ directory, env, options, sources });
  for (const diagnostic of diagnostics) diags.add(diagnostic);
  const namedFiles = new Set(options.flatMap((option) => (option.kind === "file" ? [option.path] : [])));
  const isExplicit = (raw: RawInput | undefined) =>
    raw?.kind !== "expression" || namedFiles.has(raw.expression.range.filename);
  const values = [...parseInputs(given, withoutRequired(root.module.variables), diags)].filter(([name]) =>
    isExplicit(given.get(name)),
  );
  if (type === "cloud") reportUnmarkedSecrets(project, diags);
  if (type === "cloud") return new Map(values.map(([name, { value }]) => [name, formatValue(value)]));
  const names = values.map(([name]) => name).join(", ");
  if (names !== "")
    diags.add({
      severity: values.every(([, { source }]) => source === "environment") ? "warning" : "error",
      summary: "Run variables are currently not supported",
      detail: `The "remote" backend cannot send the values for ${names} with a run. Set them in the workspace or in a *.auto.tfvars file, or use a cloud block.`,
    });
  return new Map();
}

/** A value reaches the server without its marks, so only the declaration can keep it out of the server's plan. */
function reportUnmarkedSecrets({ root, sensitiveInputs, otherStates }: Project, diags: DiagnosticSink): void {
  const received = otherStates?.secrets();
  for (const { name, sensitive, ephemeral, range } of root.module.variables.values()) {
    if (sensitive || ephemeral || !(sensitiveInputs?.has(name) || received?.variables.has(name))) continue;
    const cause = sensitiveInputs?.has(name)
      ? `landform.roots.hcl gives var.${name} a sensitive value`
      : `var.${name} gets a secret from outside this root`;
    diags.add({
      severity: "error",
      summary: "Sensitive input for a variable that is not sensitive",
      detail: `${cause}, which the plan of a remote run would show. Add sensitive = true to the variable, or wrap a value that is no secret in nonsensitive().`,
      subject: range,
    });
  }
}

/**
 * Read the workspace's values of the declared variables that are not in `given`, for an operation that runs locally. A
 * sensitive one is unknown.
 */
export async function workspaceInputs(
  { root }: Pick<Project, "root">,
  workspace: RemoteWorkspace,
  given: ReadonlyMap<string, unknown>,
): Promise<WithDiagnostics<ReadonlyMap<string, InputValue>>> {
  const { value: stored = [], diagnostics } = await readWorkspaceVariables(workspace);
  const diags = new DiagnosticList();
  diags.addAll(diagnostics);
  const values = new Map<string, InputValue>();
  for (const each of stored) {
    const variable = given.has(each.name) ? undefined : root.module.variables.get(each.name);
    const value = variable && decodeVariable(each, variable, diags);
    if (value !== undefined) values.set(each.name, value);
  }
  return { value: values, diagnostics: diags.items };
}

function decodeVariable(
  { name, text, isHcl }: WorkspaceVariable,
  variable: VariableConfig,
  diags: DiagnosticSink,
): InputValue | undefined {
  if (text === undefined) {
    const detail =
      "The variable is sensitive in the workspace, so the server does not return its value, and it is unknown here. If this command needs it, set it with -var.";
    diags.add({ severity: "warning", summary: `Value for var.${name} unavailable`, detail });
    return { value: unknownValue(variable.type), source: "prompt" };
  }
  if (!isHcl) return { value: stringValue(text), source: "prompt" };
  const value = parseInput(
    { kind: "text", text, source: "prompt" },
    { ...variable, parsing: "expression" },
    new DiagnosticList(),
  );
  const detail =
    "The workspace marks this variable as HCL, but its value is not a constant expression. Correct it there.";
  if (value === undefined) diags.add({ severity: "error", summary: `Invalid expression for var.${name}`, detail });
  return value;
}
