import { type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import type { ProjectOptions, VariableOption } from "@landform/project";
import { readOutputs } from "../link/load-root.js";
import { isEmptyState, missingOutputError, secretNames } from "../link/upstream.js";
import type { StoredOutputs } from "../loaded-root.js";
import { openProjectForState } from "../moves/read-state.js";
import { openRootsNamed } from "../open-roots.js";
import type { RootsOptions } from "../roots-options.js";
import type { RootLink } from "../roots-plan.js";
import { optionsMaskingLinkedSecrets } from "../secrets/other-states.js";
import type { SelectedEnvironment } from "./open-environment.js";

export interface EnvironmentInputs {
  /** The values of the `input` blocks, which override all other variable values. Check them with `missingOutputErrors`. */
  readonly variables: readonly VariableOption[];
  /** The project options that mask the inputs which are secrets of other roots. */
  readonly project: Pick<ProjectOptions, "otherStates" | "stateReads" | "secretVariables">;
}

/** The values of an environment's `input` blocks, from the stored outputs of the other roots. */
export async function environmentInputs(
  { name, roots, root, commonEnv }: SelectedEnvironment,
  given: Pick<RootsOptions, "dialect" | "program" | "launchDirectory" | "project">,
): Promise<WithDiagnostics<EnvironmentInputs>> {
  if (root.settings.inputs.length === 0) return { value: { variables: [], project: {} }, diagnostics: [] };
  const diags = new DiagnosticList();
  const options: RootsOptions = {
    ...given,
    directory: roots.path,
    env: commonEnv,
    variables: [],
    units: { command: "output", args: [], print() {} },
  };
  const opened = await openRootsNamed({ ...options, offline: true }, name);
  diags.addAll(onlyErrors(opened.diagnostics));
  const read = new Map<string, StoredOutputs | undefined>();
  const values = new Map<string, Value>();
  const links: RootLink[] = [];
  const missing = new Map<string, Diagnostic>();
  for (const input of opened.value.roots.get(name)?.settings.inputs ?? []) {
    const { variable, root: source, output } = input;
    if (!read.has(source)) read.set(source, await storedOutputs(source, options, diags));
    const stored = read.get(source);
    const { value: outputs, missingWorkspace } = stored ?? {};
    const isEmpty = stored !== undefined && isEmptyState(stored);
    const value = outputs?.get(output)?.value;
    if (value === undefined) missing.set(variable, missingOutputError(root, input, { missingWorkspace, isEmpty }));
    if (outputs === undefined || value === undefined) continue;
    values.set(variable, withoutMarksDeep(value).value);
    links.push({ kind: "variable", variable, root: source, output, secretOutputs: secretNames(outputs) });
  }
  const secrets = links.flatMap((link) =>
    link.kind === "variable" && link.secretOutputs?.includes(link.output) ? link.variable : [],
  );
  const text = [...values].map(([variable, value]) => `${variable} = ${formatValue(value)}\n`).join("");
  const file = { kind: "file", path: "<outputs of other roots>", content: Buffer.from(text), missing } as const;
  const project = { ...optionsMaskingLinkedSecrets(links), secretVariables: new Set(secrets) };
  return { value: { variables: [file], project }, diagnostics: diags.items };
}

async function storedOutputs(
  name: string,
  options: RootsOptions,
  diags: DiagnosticList,
): Promise<StoredOutputs | undefined> {
  const report = (found: readonly Diagnostic[]): void =>
    diags.addAll(onlyErrors(found).map((each) => ({ ...each, note: `This is about the root ${name}.` })));
  const opened = await openRootsNamed(options, name);
  report(opened.diagnostics);
  const root = opened.value.roots.get(name);
  const { value: project, diagnostics = [] } = root ? await openProjectForState(root) : {};
  report(diagnostics);
  const stored = project && (await readOutputs({ name, project }, { report() {} }));
  report(stored?.diagnostics ?? []);
  return stored;
}

function onlyErrors(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity === "error");
}
