import type { VariableOption } from "@landform/project";
import { realPath } from "@landform/system";
import type { ScratchDirectory } from "../../files/scratch-directory.js";
import type { Environment, VariableConflict } from "../run/environment.js";
import { namesSetBy } from "./file-contents.js";
import { filesNamedAfter, type NamedFile, nameFiles, namesOfWorkspace, stemOf } from "./file-names.js";
import type { VariableFile } from "./input-files.js";

/** What a root's variable files can be named after. Paths are those in the copy. */
export interface Pairing {
  readonly directory: string;
  readonly top: string;
  readonly scratch: ScratchDirectory;
  readonly files: readonly VariableFile[];
  /** The names of the environment's backend files. */
  readonly backendNames: readonly string[];
  /** Those of all backend files of the root. */
  readonly allBackendNames: readonly string[];
  /** Those that only the backend files have which the user has not selected. */
  readonly unselectedNames: readonly string[];
  /** All workspaces of the environment's backend. */
  readonly workspaces: readonly string[];
}

/**
 * An undeclared environment gets the variable files that are named after its backend file or its workspace, and none that
 * is named after another's. They override the given files, which override the shared ones, such as `common.tfvars`.
 */
export function withVariableFiles(environment: Environment, pairing: Pairing): Environment {
  const { directory, top, scratch, files, backendNames, allBackendNames, unselectedNames, workspaces } = pairing;
  const allNames = [...allBackendNames, ...workspaces.flatMap(namesOfWorkspace)];
  const pathsOf = (option: VariableOption): readonly string[] => filesOfOption(option, scratch);
  const found = files.map(({ file }) => file);
  const named = nameFiles(
    [...new Set([...found, ...environment.variables.flatMap(pathsOf)])],
    directory,
    top,
    allNames,
    workspaces,
  );
  const own = ownFiles(named, environment.workspace, allNames, pairing);
  const filesOf = (names: readonly string[]) => filesNamedAfter(named, names, []).filter((file) => !own.includes(file));
  const ofOthers = filesOf(allNames);
  // A passed file cannot be meant for an environment that is not selected.
  const passedForOthers = filesOf(allNames.filter((name) => !unselectedNames.includes(name)));
  const kept = environment.variables.filter((each) => !pathsOf(each).some((file) => passedForOthers.includes(file)));
  const given = kept.flatMap(pathsOf);

  const unreadable = files.flatMap(({ file, isUnreadable }) => (isUnreadable && !given.includes(file) ? file : []));
  const isNew = (file: string): boolean => !given.includes(file) && !unreadable.includes(file);
  const unnamed = named.flatMap(({ file, steps }) =>
    steps.length === 0 && !workspaces.includes(stemOf(file)) ? file : [],
  );
  const shared = unnamed.filter(isNew);
  const withCommon = own.flatMap((file) => [...(files.find((each) => each.file === file)?.common ?? []), file]);
  const paired = [...new Set(withCommon)].filter(isNew);
  const optionOf = (file: string): VariableOption => ({ kind: "file", path: file });
  const afterFiles = kept.findLastIndex((each) => pathsOf(each).length > 0) + 1;
  const hasOwnFile = given.length + paired.length > 0;
  const unread = found.filter((file) => !shared.includes(file));
  const unclaimed = unread.find((file) => !ofOthers.includes(file));
  // Where the others have a file each, only an environment without a name is expected to have none.
  const hasName = backendNames.length > 0 || environment.workspace !== "default";
  const missed = [...own, ...unnamed].find((file) => unreadable.includes(file));
  return {
    ...environment,
    variables: [...shared.map(optionOf), ...kept.toSpliced(afterFiles, 0, ...paired.map(optionOf))],
    inferredFiles: [...shared, ...paired],
    unreadFile: missed ?? (hasOwnFile ? undefined : (unclaimed ?? (hasName ? unread[0] : undefined))),
    conflict: firstConflict(
      own.filter((file) => !unreadable.includes(file)),
      given,
    ),
  };
}

/** The file in the copy that an option reads, if any. */
export function filesOfOption(option: VariableOption, scratch: ScratchDirectory): readonly string[] {
  return option.kind === "file" && !option.content ? [scratch.scratchPathOf(option.path)] : [];
}

/** A file with exactly a workspace's name belongs to that workspace, unless its folder is named after another backend file. */
function ownFiles(
  named: readonly NamedFile[],
  workspace: string,
  allNames: readonly string[],
  { backendNames, allBackendNames, workspaces }: Pairing,
): readonly string[] {
  const names = ownNames(backendNames, workspace);
  const isOfOtherBackend = (step: string): boolean => allBackendNames.includes(step) && !names.includes(step);
  const exact = named.filter(({ file, steps }) => stemOf(file) === workspace && !steps.some(isOfOtherBackend));
  const otherWorkspaces = workspaces.filter(
    (each) => each !== workspace && !namesOfWorkspace(each).some((name) => backendNames.includes(name)),
  );
  const unclaimed = named.filter(({ file }) => !otherWorkspaces.includes(stemOf(file)));
  return [...new Set([...filesNamedAfter(unclaimed, names, allNames), ...exact.map(({ file }) => file)])];
}

/** Names do not say which of two files wins, or whether one is left over. The order of two `given` files does. */
function firstConflict(files: readonly string[], given: readonly string[]): VariableConflict | undefined {
  const setters = new Map<string, string>();
  for (const file of [
    ...given.filter((each) => files.includes(each)),
    ...files.filter((each) => !given.includes(each)),
  ])
    for (const variable of namesSetBy(file)) {
      const earlier = setters.get(variable);
      const isRival = earlier !== undefined && !given.includes(file) && realPath(earlier) !== realPath(file);
      if (isRival) return { variable, files: [earlier, file] };
      setters.set(variable, file);
    }
  return undefined;
}

/** A file can be named after both, as `eu-prod.tfvars` is. */
function ownNames(backendNames: readonly string[], workspace: string): readonly string[] {
  const both = (name: string) => backendNames.slice(0, 1).flatMap((each) => [`${each}-${name}`, `${name}-${each}`]);
  return [...backendNames, ...namesOfWorkspace(workspace).flatMap((name) => [name, ...both(name)])];
}
