import { concealedParts } from "@landform/config";
import { dynamicNull, dynamicUnknown, typeToJson } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import { isApplyable, type Plan, stateSecrets, textsIn } from "@landform/plan";
import { type PlanToReview, planSecrets } from "@landform/project";
import type { LinkedRoot } from "./link-roots.js";
import type { Outputs } from "./load-root.js";
import { nullOf } from "./other-states.js";
import { offeredSecrets, receivedSecrets } from "./received-secrets.js";
import { rootError } from "./root.js";
import { type RootLink, remoteStateSources } from "./roots-plan.js";
import { passedOn, type Secrets, secretsOf } from "./secrets.js";
import { decodeMarks } from "./stored-marks.js";
import { storedReads } from "./stored-reads.js";

/** The outputs and secrets that a root supplies to its dependents. */
export interface Upstream {
  /** The outputs as they will be when the dependents are applied. */
  readonly outputs: Outputs;
  /** The outputs differ from the stored ones, and dependents read them during their apply. */
  readonly isChanging: boolean;
  /** The outputs that are sensitive, or derived from a secret that the root has received. */
  readonly secretOutputs: readonly string[];
  /** The outputs that are null, or unknown and so possibly null. */
  readonly nullOutputs: readonly { readonly name: string; readonly type: unknown }[];
  /** The root's own secrets, old and new, and those that it has received from other roots. */
  readonly secrets: Secrets;
  /** Set for stored outputs: whether they may hold former secrets that no marks name. */
  readonly isInDoubt?: (() => boolean) | undefined;
}

/** `shown` is the plan as reviewers see it. */
export function plannedUpstream({ project, plan }: PlanToReview, shown: Plan, received: Secrets): Upstream {
  const { mode, outputChanges, priorState, origin } = plan;
  const marks = decodeMarks(origin.marks, origin);
  const wasSecret = (name: string): boolean => marks.outputs.has(name);
  const secret = [
    ...outputChanges.filter(({ sensitive, concealed }) => sensitive || concealed),
    // No expression is left to conceal an output that is removed, or stops using a secret.
    ...shown.outputChanges.filter(
      ({ name, action, sensitive }) => sensitive && (action === "delete" || wasSecret(name)),
    ),
  ];
  // A targeted plan has changes for only some outputs.
  const outputs = new Map(priorState.outputs);
  for (const { name, after, sensitive } of outputChanges) {
    if (after.kind === "null") outputs.delete(name);
    else outputs.set(name, { value: after, sensitive });
  }
  const ordinary = [
    ...outputChanges.flatMap(({ before, after, sensitive }) => (sensitive ? [] : [before, after])),
    ...[...outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? [] : [value])),
  ];
  const own = ordinary.length === 0 ? [] : [...planSecrets(plan, project.root), ...stateSecrets(priorState)];
  const createsState = origin.lineage === "" && isApplyable(plan);
  return {
    outputs,
    isChanging: mode === "normal" && (createsState || outputChanges.some(({ action }) => action !== "no-op")),
    secretOutputs: [...new Set([...secret.map(({ name }) => name), ...sensitiveNames(outputs)])],
    nullOutputs: outputChanges
      .filter(({ after }) => after.kind !== "known")
      .map(({ name, after }) => ({ name, type: typeToJson(after.type) })),
    secrets: new Set([
      ...received,
      ...passedOn(own, ordinary),
      ...secret.flatMap(({ before, after, sensitive }) => (sensitive ? [before, after] : [])).flatMap(textsIn),
    ]),
  };
}

/** A state does not record which outputs are derived from the secrets of `above`, so the configuration's references tell. */
export function storedUpstream(
  root: LinkedRoot,
  outputs: Outputs,
  above: ReadonlyMap<string, Upstream>,
  copied: readonly string[] = [],
): Upstream {
  const received = receivedSecrets(linksBeforePlan(root, above));
  const parts = received && concealedParts(root.project.root, root.project.dialect, { received });
  const variables = [...root.project.root.module.variables]
    .flatMap(([name, each]) => (each.sensitive ? (root.inputs.value.get(name)?.value ?? each.default ?? []) : []))
    .flatMap(textsIn);
  const values = [...outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? [] : [value]));
  const derived = [...outputs].flatMap(([name, { concealed }]) => (concealed || parts?.hasOutput(name) ? name : []));
  return {
    outputs,
    isChanging: false,
    secretOutputs: [...new Set([...sensitiveNames(outputs), ...derived])],
    nullOutputs: [],
    secrets: new Set([
      ...secretsFrom(above.values()),
      ...secretsOf(outputs),
      ...copied,
      ...passedOn(variables, values),
    ]),
  };
}

/** The links that the configuration shows. A plan may find more. */
export function linksBeforePlan(root: LinkedRoot, above: ReadonlyMap<string, Upstream>): readonly RootLink[] {
  const reads = root.reads.map(
    (read): RootLink => ({ kind: "remoteState", ...read, ...secretsIn(above.get(read.root)) }),
  );
  return [...reads, ...variableLinks(root, above)];
}

function sensitiveNames(outputs: Outputs): readonly string[] {
  return [...outputs].flatMap(([name, { sensitive }]) => (sensitive ? name : []));
}

/** The member of a link that names the secrets among the outputs. */
export function secretsIn(upstream: Upstream | undefined): Pick<RootLink, "secretOutputs"> {
  return upstream?.secretOutputs.length ? { secretOutputs: upstream.secretOutputs } : {};
}

export function variableLinks({ settings, unit }: LinkedRoot, upstreams: ReadonlyMap<string, Upstream>): RootLink[] {
  if (unit?.links) return [...unit.links];
  const wired = settings.inputs.map(
    ({ variable, root, output }): RootLink => ({
      kind: "variable",
      variable,
      root,
      output,
      ...secretsIn(upstreams.get(root)),
    }),
  );
  const isOffered = wired.some(({ secretOutputs }) => secretOutputs !== undefined);
  return isOffered && receivedSecrets(wired) === undefined ? [...wired, offeredSecrets] : wired;
}

/** The secrets of all these roots. */
export function secretsFrom(upstreams: Iterable<Upstream | undefined>): Secrets {
  return new Set([...upstreams].flatMap((upstream) => [...(upstream?.secrets ?? [])]));
}

/** The values that a root last read from outputs that are sensitive. After a rotation, only its own state has them. */
export function previousSecrets(
  { previousRunState }: Plan,
  links: readonly RootLink[],
  isSensitive: (root: string, output: string) => boolean,
): readonly string[] {
  const sources = remoteStateSources(links);
  return storedReads(previousRunState).flatMap(({ address, outputs }) => {
    const root = sources.get(address);
    if (root === undefined) return [];
    return [...outputs()].flatMap(([name, value]) => (isSensitive(root, name) ? textsIn(value) : []));
  });
}

/** The root's variables, with the wired ones taken from `upstreams`. */
export function wiredInputs(
  { name, inputs, settings }: LinkedRoot,
  upstreams: ReadonlyMap<string, Upstream>,
  { isPlanned, mayBeMissing }: { readonly isPlanned: (root: string) => boolean; readonly mayBeMissing: boolean },
  diags: DiagnosticSink,
): InputValues {
  const values = new Map(inputs.value);
  for (const { variable, root, output } of settings.inputs) {
    // States do not store null outputs.
    const planned = upstreams.get(root)?.nullOutputs.find((each) => each.name === output);
    const absent = isPlanned(root)
      ? planned
        ? nullOf(planned.type)
        : dynamicNull
      : mayBeMissing
        ? dynamicUnknown
        : undefined;
    const value = upstreams.get(root)?.outputs.get(output)?.value ?? absent;
    const detail = `var.${variable} of ${name} needs the output "${output}" of ${root}, whose state does not have it. Apply ${root} first, or add -with-dependencies.`;
    if (value === undefined) diags.add(rootError("Missing output", detail));
    else values.set(variable, { value, source: "caller" });
  }
  return values;
}
