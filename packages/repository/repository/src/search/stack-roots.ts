import path from "node:path";
import { compareStrings } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { isWithin } from "@landform/system";
import type { AppStack } from "../find/connect-roots.js";
import type { FoundRoots } from "../find/find-roots.js";
import { isAtOrBelow, matchesPattern } from "../find/path-patterns.js";
import type { RootsDirectory } from "../find/roots-directory.js";
import { rootError } from "../root.js";
import type { CdktfApp } from "../root-stacks.js";
import type { FoundApp } from "./find-apps.js";

/** An app with the result of its run. That is undefined if the command has not needed it. */
export interface SearchedApp extends FoundApp {
  readonly result: CdktfApp | undefined;
}

/**
 * `found` with the stacks of `apps`. The stacks of an app that has not run stay as they were last written, so that other
 * roots can name them, but selecting one is an error.
 */
export function withAppStacks(
  found: FoundRoots,
  apps: readonly SearchedApp[],
  roots: RootsDirectory,
): FoundRoots & { readonly appStacks: ReadonlyMap<string, AppStack> } {
  const appStacks = new Map<string, AppStack>();
  const doubts = new Map(found.doubts);
  for (const { directory, stacksDirectory, result } of apps) {
    for (const [stack, others] of result?.stacks ?? [])
      appStacks.set(roots.nameOf(stack), { app: directory, dependencies: others.map((each) => roots.nameOf(each)) });
    if (result !== undefined) continue;
    for (const name of found.paths.filter((each) => path.dirname(path.join(roots.path, each)) === stacksDirectory)) {
      appStacks.set(name, { app: directory, dependencies: [] });
      doubts.set(name, outdatedStackError(name));
    }
  }
  if (apps.length === 0) return { ...found, appStacks };
  const labelled = roots.labelled(found.paths);
  const others = found.paths.filter((name) => isRootBesideStacks(name, apps, roots, labelled));
  const stacks = [...appStacks.keys()].filter((name) => isAllowed(name, roots));
  return { paths: [...others, ...stacks].sort(compareStrings), doubts, appStacks };
}

/** In an app's directory, a root needs a state or a place in the roots file. Other directories hold modules or outdated stacks. */
function isRootBesideStacks(
  name: string,
  apps: readonly FoundApp[],
  { path: base, file, scanner }: RootsDirectory,
  labelled: ReadonlySet<string>,
): boolean {
  const directory = path.join(base, name);
  if (apps.some(({ stacksDirectory }) => isWithin(directory, stacksDirectory))) return false;
  if (!apps.some((app) => isWithin(directory, app.directory))) return true;
  const module = scanner.scan(directory);
  return file.roots !== undefined || labelled.has(name) || module.hasTerragruntFile || module.hasOwnState();
}

function isAllowed(name: string, { file }: RootsDirectory): boolean {
  const isListed = file.roots?.some((pattern) => matchesPattern(name, pattern)) ?? true;
  return isListed && !file.exclude.some((pattern) => isAtOrBelow(name, pattern));
}

function outdatedStackError(name: string): Diagnostic {
  const detail = `${name} is a stack of a CDK for Terraform app that this command has not run. Name the stack with -root, or run the command in a directory above it.`;
  return rootError("Stack may be outdated", detail);
}
