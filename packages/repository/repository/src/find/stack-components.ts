import path from "node:path";
import { isStacksFile } from "@landform/config";
import { undefinedOnError } from "../file-reader.js";
import type { Directory } from "./list-directories.js";
import { isLocalSource, outlineOfStackFile } from "./module-outline.js";
import type { ModuleScanner } from "./module-scanner.js";

/**
 * The absolute paths of the local modules that the Terraform Stacks files in `directories` use, directly or not. Their
 * objects are in the Stack's states, so applying one as a root would create its objects a second time.
 */
export function stackComponents(
  base: string,
  directories: readonly Directory[],
  scanner: ModuleScanner,
): readonly string[] {
  const files = directories.flatMap(({ name, entries }) =>
    entries.filter(isStacksFile).map((entry) => path.join(base, name, entry)),
  );
  return files.flatMap((file) => componentsIn(file, scanner)).flatMap((each) => [each, ...scanner.modulesOf(each)]);
}

function componentsIn(file: string, { files }: ModuleScanner): readonly string[] {
  const bytes = undefinedOnError(() => files.read(file));
  if (bytes === undefined) return [];
  return outlineOfStackFile(bytes, file)
    .calls.map(({ source = "" }) => source)
    .filter(isLocalSource)
    .map((source) => path.resolve(path.dirname(file), source));
}
