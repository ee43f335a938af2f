import { openRepository, topOfSearch } from "@landform/repository";
import type { RootSource } from "@landform/repository/picture";
import type { FoundRoots } from "@landform/repository/search";
import { mergeEnvironments } from "@landform/system";
import type { UnitReader } from "@landform/terragrunt";
import type { RootsOptions } from "./roots-options.js";

/**
 * The other roots of the checkout, for a command in a subdirectory. It never runs them, but they take part in its checks. A
 * roots file has all roots that concern its own, so there are then none.
 */
export async function rootsOutsideSet(
  { directory, naming }: FoundRoots,
  options: RootsOptions,
  unitReader: UnitReader | undefined,
): Promise<readonly RootSource[]> {
  const top = topOfSearch(directory.path);
  if (top === directory.path) return [];
  // Another command runs those roots, with a workspace of its own.
  const env = mergeEnvironments(options.env, { TF_WORKSPACE: undefined });
  const repository = openRepository({ directory: top, env, evaluator: "full", unitReader });
  return repository.rootsOfAll(naming.directory, directory.path);
}
