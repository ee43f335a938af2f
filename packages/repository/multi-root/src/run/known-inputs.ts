// A TypeScript program runs when its root is loaded, before the values from other roots are known. If it reads one of
// those with `known`, the root must be loaded again.
import { isDeepStrictEqual } from "node:util";
import { isWhollyKnown } from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { rootError } from "@landform/repository/roots";
import type { LinkedRoot } from "../link/link-roots.js";
import { loadRoot, readOutputs } from "../link/load-root.js";
import { crossRootVariableLinks, type DependencyOutputs, inputsWithDependencyOutputs } from "../link/upstream.js";
import type { RootsRun } from "../root.js";

interface Inputs {
  readonly upstreams: ReadonlyMap<string, DependencyOutputs>;
  readonly isPlanned: (root: string) => boolean;
  readonly isDestroy: boolean;
}

/**
 * Reload a TypeScript root with the values from other roots. The result is undefined if its program calls `known` on a
 * value that is unknown until they are applied.
 */
export async function withKnownInputs(
  root: LinkedRoot,
  { upstreams, isPlanned, isDestroy }: Inputs,
  run: RootsRun,
): Promise<WithDiagnostics<LinkedRoot | undefined>> {
  if (variablesNeededAtLoad(root).size === 0) return { value: root, diagnostics: [] };
  const diags = new DiagnosticList();
  const values = inputsWithDependencyOutputs(root, upstreams, { isPlanned, mayBeMissing: isDestroy }, diags);
  const knownVariables = new Map(
    root.settings.inputs.flatMap(({ variable }) => {
      const value = values.get(variable)?.value;
      return value !== undefined && isWhollyKnown(value) ? [[variable, value] as const] : [];
    }),
  );
  // Withhold all secret inputs, because with the other real values the program may now call `known` on one of them.
  const secret = crossRootVariableLinks(root, upstreams).flatMap((link) =>
    link.kind === "variable" && link.secretOutputs?.includes(link.output) ? link.variable : [],
  );
  for (const variable of secret) knownVariables.delete(variable);
  const isStale = [...variablesNeededAtLoad(root)].some((name) => knownVariables.has(name));
  const loaded = isStale ? await reloadWithKnownInputs(root, knownVariables, diags) : root;
  const read = variablesNeededAtLoad(loaded);
  diags.addAll(secret.filter((variable) => read.has(variable)).map(secretInputError));
  const unknown = [...values].find(([name, { value }]) => read.has(name) && !isWhollyKnown(value))?.[0];
  if (unknown === undefined || diags.hasErrors) return { value: loaded, diagnostics: diags.items };
  return isDestroy ? allowDestroyIfEmpty(loaded, unknown, run) : { value: undefined, diagnostics: [] };
}

function variablesNeededAtLoad({ project }: LinkedRoot): ReadonlySet<string> {
  return project.root.module.program?.knownVariables ?? new Set();
}

async function reloadWithKnownInputs(
  root: LinkedRoot,
  knownVariables: NonNullable<LinkedRoot["options"]["knownVariables"]>,
  diags: DiagnosticList,
): Promise<LinkedRoot> {
  const options = { ...root.options, knownVariables };
  const { project, location, diagnostics } = await loadRoot({ ...root, options }, new Set());
  diags.addAll(diagnostics.filter(({ severity }) => severity === "error"));
  if (!diags.hasErrors && !isDeepStrictEqual(location, root.location)) {
    const detail = `The backend of ${root.name} depends on known of a variable that another root sets, but states are found before any root is planned. Use backend_config in the roots file.`;
    diags.add(rootError("State location depends on an input", detail));
  }
  return { ...root, project };
}

function secretInputError(variable: string): Diagnostic {
  const detail = `var.${variable} gets an input which is secret, and known would return it as a plain value. Use compute.`;
  return rootError("Secret input is read by known", detail);
}

/**
 * Handle a destroy whose program calls `known` on a missing value. Its configuration may be wrong, so this fails unless
 * the state is empty.
 */
async function allowDestroyIfEmpty(
  root: LinkedRoot,
  variable: string,
  run: RootsRun,
): Promise<WithDiagnostics<LinkedRoot>> {
  const { hasResources, diagnostics } = await readOutputs(root, run);
  if (hasErrors(diagnostics)) return { value: root, diagnostics };
  // A stage's code must not be applied to a root that it shares.
  const advice = root.settings.isStage ? "Destroy" : "Apply that root first, or destroy";
  const detail = `The program of ${root.name} reads var.${variable} with known, but the root that sets it has no such output in its state. ${advice} ${root.name} alone with -var.`;
  if (hasResources) return { value: root, diagnostics: [rootError("Missing output", detail)] };
  const { project } = root;
  const { invalidReferences: _, ...module } = project.root.module;
  return { value: { ...root, project: { ...project, root: { ...project.root, module } } }, diagnostics: [] };
}
