// How the modules of a repository are run, as far as its files say. Start with environments/open-repository.ts.

export {
  type BackendFacts,
  type EnvironmentsBeside,
  type EnvironmentVariant,
  environmentsBeside,
  type Invocation,
  namedVariableFiles,
} from "./environments/environments-beside.js";
export {
  openRepository,
  type Repository,
  type RepositoryOptions,
  repositoryTop,
} from "./environments/open-repository.js";

// The parts, for `@landform/stacks`.

export {
  environmentNames,
  environmentsIn,
  findEnvironment,
  type NamedEnvironment,
} from "./environments/named-environment.js";
export { unsavedReader } from "./file-reader.js";
export { type ConnectedRoot, type RootBlocks, RootConnections, type SearchResult } from "./find/connect-roots.js";
export { type Directory, listDirectories } from "./find/list-directories.js";
export { ModuleScanner } from "./find/module-scanner.js";
export { isAtOrBelow, matchesPattern, matchesRoot, type NamedRoot, pathOf } from "./find/path-patterns.js";
export { coversRoot, type FormerName, latestName, nameAtCommit, splitCommit } from "./find/resolve-renames.js";
export { expandRoots, noSettings, type RootInstance } from "./find/root-instances.js";
export { declaredWorkspaceMark, placeOf, type RootPlace, splitDataDirectory } from "./find/root-place.js";
export { RootsDirectory } from "./find/roots-directory.js";
export { parseRootsFile, type RootsFile, readRootsFile, rootName, rootsFileName, scopesIn } from "./find/roots-file.js";
export { rootsWithOtherParts } from "./find/roots-file-parts.js";
export { findRootsFile, isOutside, matchesFrom, RootNaming } from "./find/working-directory.js";
export { ChangeIndex } from "./reads/change-index.js";
export { FileTree, textOfFile } from "./reads/file-tree.js";
export type { Reads } from "./reads/reads.js";
export { readsOf, settingsFiles } from "./reads/root-reads.js";
export { rootValues } from "./reads/root-values.js";
export { type RootSettings, rootError, someNames, type WiredInput } from "./root.js";
export type { MoveEnd, RootMove, RootRemoval, RootRename } from "./root-move.js";
export { copyFilter } from "./units/copy-filter.js";
export { inputPlaces, membersWritten } from "./units/input-places.js";
export {
  ambiguousFiles,
  extraArguments,
  type UnitOptions,
  unitEnvironment,
  unitOptions,
} from "./units/unit-arguments.js";
export { localModuleOf, unitFileNames } from "./units/unit-file.js";
