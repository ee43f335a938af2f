import path from "node:path";
import { lockFileName, moduleLocksName } from "@landform/installer";
import { openRepository, repositoryTop } from "@landform/repository";
import type { UpgradeRoot } from "../scratch/upgrade-root.js";

/** The environments that read one of `files`, unless the root is the only one. */
export async function otherReaders(
  files: readonly string[],
  { directory, env }: UpgradeRoot,
): Promise<readonly string[]> {
  const configuration = files.filter((file) => ![lockFileName, moduleLocksName].includes(path.basename(file)));
  if (configuration.length === 0) return [];
  const repository = openRepository({ directory: repositoryTop(directory), env });
  const readers = new Set((await Promise.all(configuration.map((file) => repository.readersOf(file)))).flat());
  const own = [...readers].filter((each) => path.resolve(each.directory) === directory);
  // Nothing says which of a root's several environments this run is.
  return [...readers].flatMap((each) => (own.length === 1 && own[0] === each ? [] : each.name)).sort();
}
