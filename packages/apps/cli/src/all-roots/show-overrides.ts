// Before a command acts, it says if TF_WORKSPACE or TF_CLI_ARGS redirects one of its environments.

import { escapeLine } from "@landform/diagnostics";
import {
  findOverrides,
  formatOverrides,
  matchNames,
  type Override,
  type Overrides,
  type RootSelection,
  type RootSet,
  type RootsRun,
  rootNamesInWorkingDirectory,
  rootOfEnvironment,
  type SelectedEnvironment,
} from "@landform/multi-root";
import { type ProcessEnvironment, splitWords, takeFlags } from "@landform/system";
import type { CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";
import { projectOptions } from "../project-options.js";

/** For a command in the environment of `-root`. */
export async function showOverridesOfEnvironment(
  context: CommandContext,
  environment: SelectedEnvironment,
  command: string,
): Promise<void> {
  const overrides = overridesIn(environment.commonEnv, [command]);
  if (overrides === undefined) return;
  const root = rootOfEnvironment(environment, await projectOptions(context));
  const naming = { base: environment.roots.path, directory: environment.roots.path };
  show(context, await findOverrides([root], naming, { ...overrides, overridesBackendConfig: true }));
}

/**
 * For a command on many roots, which takes the preset options of `commands`. The first `presetsInRoots` entries of each
 * root's `backendConfig` come from those options.
 */
export async function showOverridesOfRoots(
  context: CommandContext,
  commands: readonly string[],
  { set, selection, run }: { readonly set: RootSet; readonly selection: RootSelection; readonly run: RootsRun },
  presetsInRoots = 0,
): Promise<void> {
  const overrides = overridesIn(context.env, commands);
  if (overrides === undefined || set.past === undefined) return;
  const names = await possiblySelected(set, selection, run);
  const roots = names
    .flatMap((name) => set.roots.get(name) ?? [])
    .map((root) => ({ ...root, backendConfig: root.backendConfig?.slice(presetsInRoots) ?? [] }));
  show(context, await findOverrides(roots, set.past.naming, { ...overrides, overridesBackendConfig: false }));
}

/** The selection as far as it follows from names, because the rest would load the roots a second time. */
async function possiblySelected(set: RootSet, selection: RootSelection, run: RootsRun): Promise<readonly string[]> {
  if (selection.withDependencies || selection.withDependents) return rootNamesInWorkingDirectory(set);
  const { onLeftOut: _, onStage: __, onSelected: ___, ...quiet } = run;
  const byName = { roots: selection.roots ?? [], filters: selection.changedSince ? [] : (selection.filters ?? []) };
  return (await matchNames(set, byName, { ...quiet, report() {} })) ?? [];
}

/** Undefined if the environment sets nothing that could matter. */
function overridesIn(
  env: ProcessEnvironment,
  commands: readonly string[],
): Pick<Overrides, "workspace" | "flags"> | undefined {
  if (commands.every((name) => hasTrait(name, "noState") || hasTrait(name, "quietOverrides"))) return undefined;
  const variables = [...commands.map((name) => `TF_CLI_ARGS_${name.replaceAll("-", "_")}`), "TF_CLI_ARGS"];
  const flags = variables.flatMap((variable) => {
    const { taken } = takeFlags(splitWords(env[variable] ?? "") ?? [], [
      "var-file",
      "backend-config",
      "state",
      "state-out",
    ]);
    return taken.map((flag) => ({ ...flag, variable }));
  });
  return env.TF_WORKSPACE || flags.length > 0 ? { workspace: env.TF_WORKSPACE, flags } : undefined;
}

/** The sentences go to standard error, which programs do not parse. They are no warnings, because pipelines mean them. */
function show({ terminal }: CommandContext, overrides: readonly Override[]): void {
  for (const sentence of formatOverrides(overrides)) terminal.err(`${escapeLine(sentence)}\n`);
}
