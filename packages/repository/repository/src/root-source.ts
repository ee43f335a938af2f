import type { ModuleRequest, ResolvedModule } from "@landform/config";
import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import type { ServiceHostsOptions } from "@landform/installer";
import { collectInputs, type ProjectOptions, type VariableOption } from "@landform/project";
import type { ProcessEnvironment } from "@landform/system";
import type { UnitDraft, UnitSource } from "@landform/terragrunt";
import type { RootSettings } from "./root.js";

/** One environment of any kind of root, with all that is needed to load it without `init`. */
export interface RootSource {
  /** The root's path, with forward slashes, followed by `@NAME` for an environment. */
  readonly name: string;
  readonly options: ProjectOptions & { readonly directory: string; readonly workspace: string };
  /**
   * Chooses the root's dialect and completes `options` and `problems`, which may read its remote state. If it is set,
   * call it before reading `options.dialect`.
   */
  readonly chooseDialect?: (() => Promise<void>) | undefined;
  /** The absolute paths of the local modules that the root's HCL files call, directly or not. */
  readonly modules: readonly string[];
  readonly settings: RootSettings;
  /** The `-backend-config` options from the root's settings. Files have absolute paths. */
  readonly backendConfig?: readonly string[];
  /** Errors that stop a run only if it selects this root. */
  readonly problems?: readonly Diagnostic[];
  /** Whether `settings` lack an input or a dependency that names no root. A run reports that by itself. */
  readonly hasUnresolvedNames?: boolean;
  /** Set if the root is a Terragrunt unit. */
  readonly unit?: UnitDefinition;
  /** Set for a removed root, which is loaded from a copy of this commit. */
  readonly former?: { readonly commit: string };
  /** Set if the root must not be loaded, to the reason. Every answer about it is then unknown. */
  readonly whyNotLoaded?: string | undefined;
}

/** What a Terragrunt unit's working copy would be made from. */
export interface UnitDefinition {
  /** The directory of the unit's configuration file. */
  readonly directory: string;
  /** What the unit's files say. It starts no program, but has the results of those that the command has run. */
  readonly draft: () => Promise<UnitDraft>;
  /** The environment variables and variable options of the command, without those that the unit adds. */
  readonly given: { readonly env: ProcessEnvironment; readonly variables: readonly VariableOption[] };
  /** The absolute paths of the files and directories that the unit is made from, and of its missing dependencies. */
  readonly paths: readonly string[];
  /** Whether `skip` or an `exclude` block keeps the unit out of this command. */
  readonly isExcluded: boolean;
  /** The directory of a remote source that has been fetched. With `remote`, a missing one is fetched now. */
  readonly fetchedSource?: (source: UnitSource, remote?: ModuleFetcher) => Promise<string | undefined>;
  /** Looks up the source text for diagnostics: first in the unit's Terragrunt files, and then in `others`. */
  readonly sources?: (others?: SourceLookup) => SourceLookup;
}

/** Fetches the remote modules of a root that has not been initialized. */
export interface ModuleFetcher {
  /** Fetches a module. Returns "unrelated" if it reads no state and so adds no dependency, and undefined on failure. */
  resolve(request: ModuleRequest, options: RootSource["options"]): Promise<ResolvedModule | "unrelated" | undefined>;
  /**
   * Fetches a unit's source and returns its directory. If this is absent, the source is fetched into the unit's cache.
   */
  fetchSource?(source: UnitSource, hosts: ServiceHostsOptions): Promise<string | undefined>;
}

/** The dependencies that are known without loading a root. */
export function declaredDependencies({ former, settings }: Pick<RootSource, "former" | "settings">): readonly string[] {
  const { dependsOn, ignored, inputs } = settings;
  // The inputs of a removed root may come from roots that are gone too.
  if (former) return dependsOn;
  return [...dependsOn.filter((other) => !ignored?.includes(other)), ...inputs.map((input) => input.root)];
}

/** The variables that have been given for all roots. */
export async function sharedVariableNames({
  variables,
}: Pick<UnitDefinition["given"], "variables">): Promise<ReadonlySet<string>> {
  const { value } = await collectInputs({ directory: "", env: {}, options: variables, sources: new Map() });
  return new Set(value.keys());
}
