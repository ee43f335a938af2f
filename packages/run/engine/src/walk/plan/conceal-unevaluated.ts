import type { Provider, Resource } from "@landform/addrs";
import { concealedParts, type SensitiveNames, secretArguments } from "@landform/analysis";
import {
  applyPath,
  concealedPaths,
  containsMarked,
  isWhollyKnown,
  markAtPaths,
  type Path,
  type PathMarks,
  type Value,
  walkValue,
} from "@landform/cty";
import { concealCopies, type OutputChange, type ResourceInstanceChange, secretArgumentMarks } from "@landform/plan";
import { type BlockSchema, sensitiveNames } from "@landform/schema";
import type { State } from "@landform/state";
import type { OperationContext } from "../../operation.js";
import type { Schemas } from "../../providers/schemas.js";
import { droppedCopies } from "./dropped-copies.js";

interface PlanChanges {
  readonly changes: readonly ResourceInstanceChange[];
  readonly drift: readonly ResourceInstanceChange[];
  readonly outputChanges: readonly OutputChange[];
}

/**
 * An old value is normally hidden with the new one. Deletions and drift have no new value, and an unknown one may not have
 * its marks yet, so for these the secrets are found by following references. With a record of marks, that is needed only
 * for what the code has marked since.
 */
export function concealUnevaluated(
  planned: PlanChanges,
  { config, dialect, otherStates, isNewlyMarked }: OperationContext,
  schemas: Schemas,
  priorState: State,
): PlanChanges {
  const schemaOf = (provider: Provider, { mode, type }: Pick<Resource, "mode" | "type">): BlockSchema | undefined => {
    const found = schemas.get(provider);
    return (mode === "data" ? found?.dataSources : found?.resourceTypes)?.get(type)?.block;
  };
  const { changes, drift, outputChanges } = planned;
  const namesOf: SensitiveNames = (resource) => sensitiveNames(schemaOf(resource.provider, resource));
  const secretArgumentsOf = secretArguments(config, namesOf);
  const parts = concealedParts(config, dialect, {
    received: otherStates?.secrets(),
    sensitiveNames: namesOf,
    isNewlyMarked,
    copies: changes.map(({ address, change }) => ({ address, paths: concealedPaths(change.before) })),
  });
  const concealBefore = (
    resource: ResourceInstanceChange,
    paths: readonly PathMarks[] = [],
  ): ResourceInstanceChange => {
    const { address, change, provider } = resource;
    const schema = paths.length === 0 ? undefined : schemaOf(provider.provider, address.resource);
    if (schema === undefined) return resource;
    const before = concealCopies(markAtPaths(change.before, paths), { address, schema });
    return { ...resource, change: { ...change, before } };
  };
  /** An object that is concealed somewhere has been searched with the help of its configuration, which is more exact. */
  const givenSecrets = (
    { address, change: { before, after } }: ResourceInstanceChange,
    isDrift = false,
  ): readonly PathMarks[] => {
    if (!containsMarked(before) || (!isDrift && concealedPaths(before).length > 0)) return [];
    const isUnevaluated = ({ path }: PathMarks): boolean => isDrift || applyPath(after, path).kind !== "known";
    return secretArgumentMarks(address, secretArgumentsOf(address)).filter(isUnevaluated);
  };
  const concealChange = (resource: ResourceInstanceChange): ResourceInstanceChange => {
    const { address, change } = resource;
    if (change.action === "no-op" || change.before.kind === "null") return resource;
    const isRemoval = change.after.kind === "null";
    const lost = isRemoval ? parts?.argumentsOf(address) : parts?.among(address, unknownPaths(change.after));
    return concealBefore(resource, [...(lost ?? []), ...givenSecrets(resource)]);
  };
  const droppedBy = droppedCopies(changes);
  const concealOutput = (output: OutputChange): OutputChange => {
    const { name, action, after, before } = output;
    if (output.concealed || output.sensitive || action === "no-op" || before.kind === "null") return output;
    const secretLabel = after.kind === "null" || !isWhollyKnown(after) ? parts?.outputLabel(name) : undefined;
    const dropped = action === "update" && isNewlyMarked === undefined ? droppedBy(output) : undefined;
    const secretLabels =
      priorState.outputs.get(name)?.secretLabels ?? (secretLabel === undefined ? dropped : [secretLabel]);
    return secretLabels === undefined ? output : { ...output, secretLabels };
  };
  return {
    changes: changes.map(concealChange),
    drift: drift.map((each) =>
      concealBefore(each, [...(parts?.argumentsOf(each.address) ?? []), ...givenSecrets(each, true)]),
    ),
    outputChanges: outputChanges.map(concealOutput),
  };
}

function unknownPaths(value: Value): readonly Path[] {
  const paths: Path[] = [];
  walkValue(value, (path, part) => {
    if (part.kind === "unknown") paths.push(path);
    return !isWhollyKnown(part);
  });
  return paths;
}
