import { outputsUsing } from "@landform/analysis";
import { hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { ResourceState, State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { markedSinceRecord, withRecordedMarks } from "../other-states.js";
import type { Project } from "../project.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { concealOutputs } from "./conceal-outputs.js";
import { objectsOf } from "./stored-objects.js";

/** The label of an output in which only the providers and modules that `init` installs could rule out a secret. */
export const uncheckedOutput = "a provider or module that is not installed";

/** Conceal each of the `concealedOutputs` that an `init` could show to be a secret. `schemas` are the `schemasForCopies`. */
export function concealUnchecked(
  outputs: State["outputs"],
  {
    project,
    state,
    lacksModules,
  }: { readonly project: Project; readonly state: State; readonly lacksModules: boolean },
  schemas = new SchemaCatalog(),
): State["outputs"] {
  const { root, dialect, otherStates, env } = project;
  const unknown = [...state.resources.values()].filter(({ provider }) =>
    hasErrors(schemas.get(provider.provider)?.diagnostics ?? []),
  );
  const hasCopies = (): boolean =>
    [...withRecordedMarks(state, project).resources.values()]
      .flatMap(objectsOf)
      .some(({ concealed }) => concealed?.length);
  const losesMarks = otherStates?.secrets() !== undefined || hasFeature(dialect, "moduleOutputsLoseSensitivity");
  // Even with a record, a missing module may have marked a value since the last apply.
  const missingModules = lacksModules && (losesMarks || schemas.all.length > 0 || hasCopies());
  const labelOf = (objects: readonly ResourceState[]) =>
    outputsUsing(root, objects, { label: uncheckedOutput, missingModules });
  const byAll = labelOf(unknown);
  const isNewlyMarked = markedSinceRecord(project, state);
  if (isNewlyMarked !== undefined) {
    const byModules = labelOf([]);
    return concealOutputs(outputs, (name) => (isNewlyMarked(`output.${name}`) ? byAll(name) : byModules(name)));
  }
  // These are searched for the texts of copies, which are not known either.
  const isSearched = (name: string): boolean => isReadOnlyMode(env) || !root.module.outputs.has(name);
  return concealOutputs(outputs, (name) => (unknown.length > 0 && isSearched(name) ? uncheckedOutput : byAll(name)));
}
