import { dynamicNull, dynamicUnknown, typeToJson, type Value } from "@landform/cty";
import { type Diagnostic, type DiagnosticSink, quoted } from "@landform/diagnostics";
import { shellWord } from "@landform/dialect";
import type { InputValues } from "@landform/engine";
import { isApplyable } from "@landform/plan";
import type { ProjectPlan } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { type RootSettings, rootError } from "@landform/repository/roots";
import type { Outputs, StoredOutputs } from "../loaded-root.js";
import type { RootLink } from "../roots-plan.js";
import { nullOfEncodedType } from "../secrets/other-states.js";
import type { LinkedRoot } from "./link-roots.js";

/** The outputs that a root supplies to its dependents. */
export interface DependencyOutputs {
  /** The outputs as they will be when the dependents are applied. */
  readonly outputs: Outputs;
  /** Whether the outputs differ from the stored ones, so that dependents must read them again during their apply. */
  readonly isChanging: boolean;
  /** The outputs that are sensitive, or derived from a secret that the root has received. */
  readonly secretOutputs: readonly string[];
  /** The outputs that are null, or unknown and so possibly null. A deleted output is not among them. */
  readonly nullOutputs: readonly { readonly name: string; readonly type: unknown }[];
  /** The state could not be read, so nothing is known about its outputs. */
  readonly isUnread?: boolean;
  /** The name of the root's workspace, if there are no outputs because it does not exist. */
  readonly missingWorkspace?: string | undefined;
  /** Its state has neither resources nor outputs. */
  readonly isEmpty?: boolean;
  /** The root was planned in a workspace that only its apply will create, so there is no state to read yet. */
  readonly isOnlyPlanned?: boolean;
}

export const unreadOutputs: DependencyOutputs = { ...dependencyOutputsFromState(new Map()), isUnread: true };

export function dependencyOutputsFromPlan(plan: ProjectPlan): DependencyOutputs {
  const { mode, outputChanges, metadata } = plan;
  const outputs = plannedOutputs(plan);
  const createsState = metadata.lineage === "" && isApplyable(plan);
  return {
    outputs,
    isChanging: mode === "normal" && (createsState || outputChanges.some(({ action }) => action !== "no-op")),
    secretOutputs: secretNames(outputs),
    nullOutputs: outputChanges
      .filter(({ action, after }) => action !== "delete" && after.kind !== "known")
      .map(({ name, after }) => ({ name, type: typeToJson(after.type) })),
  };
}

/** The outputs as they will be after the apply. A targeted plan has changes for only some of them. */
export function plannedOutputs({ outputChanges, priorState }: ProjectPlan): Outputs {
  const outputs = new Map(priorState.outputs);
  for (const { name, after, sensitive, concealed = false } of outputChanges) {
    if (after.kind === "null") outputs.delete(name);
    else outputs.set(name, { value: after, sensitive, concealed });
  }
  return outputs;
}

export function isEmptyState({ value, hasResources }: StoredOutputs): boolean {
  return value?.size === 0 && !hasResources;
}

export function dependencyOutputsFromState(outputs: Outputs): DependencyOutputs {
  return { outputs, isChanging: false, secretOutputs: secretNames(outputs), nullOutputs: [] };
}

/**
 * The places where other roots' outputs enter this root, as far as its configuration shows. The plan may find more data
 * sources.
 */
export function crossRootLinksFromConfiguration(
  root: LinkedRoot,
  above: ReadonlyMap<string, DependencyOutputs>,
): RootLink[] {
  const reads = root.reads.map(
    (read): RootLink => ({ kind: "remoteState", ...read, ...secretOutputsField(above.get(read.root)) }),
  );
  return [...reads, ...crossRootVariableLinks(root, above)];
}

export function secretNames(outputs: Outputs): readonly string[] {
  return [...outputs].flatMap(([name, { sensitive, concealed }]) => (sensitive || concealed ? name : []));
}

/** The names of a dependency's secret outputs, as a field to spread into a `RootLink`. */
export function secretOutputsField(
  upstream: DependencyOutputs | undefined,
): Pick<RootLink, "secretOutputs" | "isUnread"> {
  if (upstream?.isUnread) return { isUnread: true };
  return upstream?.secretOutputs.length ? { secretOutputs: upstream.secretOutputs } : {};
}

export function crossRootVariableLinks(
  { settings, unit }: LinkedRoot,
  upstreams: ReadonlyMap<string, DependencyOutputs>,
): RootLink[] {
  if (unit?.links) return [...unit.links];
  return settings.inputs.map(
    ({ variable, root, output }): RootLink => ({
      kind: "variable",
      variable,
      root,
      output,
      ...secretOutputsField(upstreams.get(root)),
    }),
  );
}

/** The root's variable values, including those that `input` blocks take from the outputs in `upstreams`. */
export function inputsWithDependencyOutputs(
  { name, inputs, settings }: LinkedRoot,
  upstreams: ReadonlyMap<string, DependencyOutputs>,
  { isPlanned, mayBeMissing }: { readonly isPlanned: (root: string) => boolean; readonly mayBeMissing: boolean },
  diags: DiagnosticSink,
): InputValues {
  const values = new Map(inputs.value);
  for (const { variable, root, output } of settings.inputs) {
    // The output may be null, in which case the state does not store it.
    const planned = upstreams.get(root)?.nullOutputs.find((each) => each.name === output);
    let absent: Value | undefined;
    if (isPlanned(root)) absent = planned ? nullOfEncodedType(planned.type) : dynamicNull;
    else if (mayBeMissing) absent = dynamicUnknown;
    const value = upstreams.get(root)?.outputs.get(output)?.value ?? absent;
    const upstream = { ...upstreams.get(root), alternative: ", or add -with-dependencies" };
    if (value === undefined) diags.add(missingOutputError({ name, settings }, { variable, root, output }, upstream));
    else values.set(variable, { value, source: "caller" });
  }
  return values;
}

/** The error for an `input` block whose output is not stored. `alternative` is a further way out. */
export function missingOutputError(
  { name, settings }: Pick<LinkedRoot, "name" | "settings">,
  { variable, root, output }: Record<"variable" | "root" | "output", string>,
  {
    missingWorkspace,
    isEmpty = false,
    alternative = "",
  }: Pick<DependencyOutputs, "missingWorkspace" | "isEmpty"> & { readonly alternative?: string },
): Diagnostic {
  const detail = `var.${variable} of ${name} needs the output "${output}" of ${root}, whose state does not have it. ${missingOutputAdvice(settings, root, { isEmpty, alternative })}`;
  return rootError("Missing output", detail + missingWorkspaceNote(missingWorkspace));
}

/** A stage runs a branch's code, so its advice must not lead to an apply of a declared environment, as `alternative` may. */
function missingOutputAdvice(
  { isStage, instance }: RootSettings,
  source: string,
  { isEmpty, alternative }: { readonly isEmpty: boolean; readonly alternative: string },
): string {
  if (!isStage) return `Apply ${source} first${alternative}.`;
  if (source.endsWith(`@${instance}`)) return `Apply ${source} first.`;
  if (isEmpty) return `${source} is shared and not deployed. Apply it first, from the branch that it is deployed from.`;
  return `${source} is shared, so do not deploy this branch there. Merge the change that adds the output, and wait until it is deployed. Or give each stage its own copy of that root, with on_demand in ${rootsFileName}.`;
}

/** A paragraph for the error about another root's missing outputs. Empty if that root's workspace exists. */
export function missingWorkspaceNote(workspace: string | undefined): string {
  if (workspace === undefined) return "";
  return `\n\nIts workspace ${quoted(workspace)} does not exist. Check the name, or create it there with "workspace new ${shellWord(workspace)}".`;
}
