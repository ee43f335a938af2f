import { realpathSync } from "node:fs";
import path from "node:path";
import type { Diagnostic, DiagnosticList, SourceLookup, SourceRange } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { dataDirectoryOf, lockFileName, type ModuleLock, type SharedDownloads } from "@landform/installer";
import { withCrossRootSecretsMasked } from "@landform/multi-root/other-states";
import type { ScratchRoot } from "@landform/multi-root/scratch";
import { currentWorkspace, type Project, type ProjectOptions, type RequestOptions } from "@landform/project";
import type { UnsavedFiles } from "@landform/project/watch";
import { isWithin, mergeEnvironments } from "@landform/system";
import type { Unit } from "@landform/terragrunt";
import type { ScratchDirectory } from "../../files/scratch-directory.js";

/** What is upgraded: a root module, or a Terragrunt unit. */
export interface UpgradeRoot {
  /** The absolute directory in which the user runs the command. */
  readonly directory: string;
  /** The environment variables, used to run Git and to find the other environments that use a file. */
  readonly env: NonNullable<ProjectOptions["env"]>;
  /** Prepare the root as it would be with `files`. It writes only inside `scratch`. */
  readonly open: (
    files: UnsavedFiles,
    scratch: ScratchDirectory,
    diags: DiagnosticList,
    downloads: SharedDownloads,
  ) => Promise<OpenedRoot>;
}

interface OpenedRoot {
  /** The prepared root. Undefined after errors. */
  readonly value: ReadyRoot | undefined;
  /** The source texts of files outside the project, such as a unit's configuration. */
  readonly sources?: SourceLookup;
  readonly missing?: MissingSource | undefined;
}

/** The package of a unit, or of one of its dependencies, was fetched but lacks the directory after `//`. */
export interface MissingSource {
  readonly unit: Unit;
  readonly packageDirectory: string;
  readonly dialect: Dialect;
}

export interface ReadyRoot {
  readonly options: ProjectOptions & { readonly directory: string };
  /** The real directory in which the root is normally initialized and planned. */
  readonly usualDirectory: string;
  /** The lock file to write. Undefined if the root keeps none. */
  readonly lockFile: string | undefined;
  /** The file that gets the `moved` blocks for a unit's source. */
  readonly movedFile?: string;
  /** Maps a range in the project to where the user wrote it. Returns undefined for a downloaded file. */
  readonly originalOf: (range: SourceRange) => OriginalRange | undefined;
  /**
   * Maps one of the user's files to the path at which the project reads it, such as its copy in a unit's working copy.
   */
  readonly copyOf: (file: string) => string;
  readonly complete: (project: Project) => Project;
  readonly givenValues?: ScratchRoot["givenValues"];
  readonly optionalVariables?: readonly string[];
  readonly request?: RequestOptions;
  readonly secrets?: readonly string[];
  readonly unit?: Unit;
  readonly sourceLock?: ModuleLock | undefined;
  /** Whether the unit's existing working copy has a different release of its source. */
  readonly hasOtherSource?: boolean;
  readonly finish?: (diagnostics: readonly Diagnostic[]) => Promise<readonly Diagnostic[]>;
}

export interface OriginalRange {
  /** The range in the user's file, with an absolute file name. */
  readonly range: SourceRange;
  /** Whether the code is generated, in which case `range` is that of the `generate` block. */
  readonly isGenerated: boolean;
}

/**
 * An `UpgradeRoot` for a plain root module, whose backend must be initialized. It defaults to the selected workspace.
 */
export function upgradeRootForModule(given: ProjectOptions, secrets: readonly string[] = []): UpgradeRoot {
  const directory = path.resolve(given.directory ?? ".");
  const { env = {} } = given;
  const downloads = dataDirectoryOf(directory, env).path;
  const open: UpgradeRoot["open"] = async (_, scratch) => ({
    value: {
      options: {
        ...given,
        directory,
        env: mergeEnvironments(env, { TF_WORKSPACE: await workspaceVariableFor(given, directory) }),
      },
      usualDirectory: directory,
      lockFile: path.join(directory, lockFileName),
      originalOf({ filename, start, end }) {
        const file = scratch.realPathOf(filename);
        if (isWithin(file, downloads)) return undefined;
        return { range: { filename: linkTarget(file, directory), start, end }, isGenerated: false };
      },
      copyOf: (file) => file,
      complete: (project) => (project.otherStates ? project : withCrossRootSecretsMasked(project, [])),
      secrets,
    },
  });
  return { directory, env, open };
}

/**
 * Resolve a linked file to its target, so that roots sharing it edit the same path. Links above `directory` are kept.
 */
function linkTarget(file: string, directory: string): string {
  try {
    return path.resolve(directory, path.relative(realpathSync.native(directory), realpathSync.native(file)));
  } catch {
    return file;
  }
}

/** The value of `TF_WORKSPACE` that selects the caller's workspace. */
async function workspaceVariableFor(
  { env = {}, workspace }: ProjectOptions,
  directory: string,
): Promise<string | undefined> {
  const isSelected = workspace === undefined || workspace === (await currentWorkspace(env, directory));
  return isSelected ? env.TF_WORKSPACE : workspace;
}
