import { outputsUsing } from "@landform/analysis";
import { hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { hasCurrentRecord } from "../other-states.js";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { concealOutputs } from "./conceal-outputs.js";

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
  schemas: SchemaCatalog,
): State["outputs"] {
  if (hasCurrentRecord(project)) return outputs;
  const { root, dialect, otherStates, env } = project;
  const unknown = [...state.resources.values()].filter(({ provider }) =>
    hasErrors(schemas.get(provider.provider)?.diagnostics ?? []),
  );
  const hasSecrets = schemas.all.length > 0 || otherStates?.secrets() !== undefined;
  const missingModules = lacksModules && (hasSecrets || hasFeature(dialect, "moduleOutputsLoseSensitivity"));
  const labelOf = outputsUsing(root, unknown, { label: uncheckedOutput, missingModules });
  // These are searched for the texts of copies, which are not known either.
  const isSearched = (name: string): boolean => isReadOnlyMode(env) || !root.module.outputs.has(name);
  return concealOutputs(outputs, (name) => (unknown.length > 0 && isSearched(name) ? uncheckedOutput : labelOf(name)));
}
