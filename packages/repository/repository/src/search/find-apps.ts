// Finds the apps of the CDK for Terraform, and decides which of them a command has to run.
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { isRecord } from "@landform/diagnostics";
import { ancestorsOf, isWithin, matchesGlob, withSlashes } from "@landform/system";
import { undefinedOnError } from "../file-reader.js";
import { noSettings } from "../find/expand-roots.js";
import { isSampleDirectory } from "../find/find-roots.js";
import type { Directory } from "../find/list-directories.js";
import { isAtOrBelow } from "../find/path-patterns.js";
import type { RootsDirectory } from "../find/roots-directory.js";
import { matchesPatternTypedIn } from "../find/working-directory.js";
import type { Evaluator, SearchRequest, StackSelection } from "./evaluator.js";

/** The paths are absolute. */
export interface FoundApp {
  readonly directory: string;
  /** Where the app writes one directory for each stack. */
  readonly stacksDirectory: string;
  /** Whether the command has to run it. */
  readonly isNeeded: boolean;
}

/** The apps among `directories`, each before those below it. Without a selection, only one in the base directory counts. */
export async function findApps(
  directories: readonly Directory[],
  roots: RootsDirectory,
  { directory: start, selection }: SearchRequest,
  evaluator: Evaluator,
): Promise<readonly FoundApp[]> {
  const names = directories.flatMap(({ name, entries }) => (entries.includes("cdktf.json") ? name : []));
  if (selection === undefined)
    return names.includes(".") ? [{ ...readApp(roots.path), directory: roots.path, isNeeded: true }] : [];
  if (names.length === 0) return [];
  const patterns = await evaluator.reachOfFilters();
  // Filters that only exclude do not keep `-root` within the working directory.
  const followsLinks = selection.followsLinks === true || patterns.every((pattern) => pattern.startsWith("!"));
  const selections = [selection, { patterns, followsLinks }];
  return names.flatMap((name) => {
    const directory = path.join(roots.path, name);
    const { stacksDirectory, hasCommand } = readApp(directory);
    const hasOutput = existsSync(path.join(stacksDirectory, "../manifest.json"));
    const isNamed = isInRootsFile(stacksDirectory, roots);
    // Such a file only configures `cdktf get`.
    if (name !== "." && !hasCommand && !hasOutput) return [];
    if (!isNamed && isSampleDirectory(name, names)) return [];
    const isSelectable =
      mayBeRoots(stacksDirectory, roots) && selections.every((each) => maySelect(each, stacksDirectory, start));
    // Without any output, the names in the roots file could not be resolved.
    return { directory, stacksDirectory, isNeeded: isSelectable || (isNamed && !hasOutput) };
  });
}

/** The directory of the app above `directory` that writes its stacks there. It is relative if `directory` is. */
export function appWritingTo(directory: string): string | undefined {
  const start = path.resolve(directory);
  const app = ancestorsOf(start).find(
    (each) => existsSync(path.join(each, "cdktf.json")) && isWithin(start, path.dirname(readApp(each).stacksDirectory)),
  );
  return app === undefined ? undefined : path.join(directory, path.relative(start, app));
}

/** A name that stands for every stack in `stacksDirectory`, as seen from `directory`. Only wildcards match its last part. */
export function anyStackIn(stacksDirectory: string, directory: string): string {
  return withSlashes(path.relative(directory, path.join(stacksDirectory, "?")));
}

/** A file with errors counts as an app with the defaults, so that running it reports them. */
function readApp(directory: string): { readonly stacksDirectory: string; readonly hasCommand: boolean } {
  const file = path.join(directory, "cdktf.json");
  const config: unknown = undefinedOnError(() => JSON.parse(readFileSync(file, "utf8").trimStart()));
  const output = isRecord(config) && typeof config.output === "string" ? config.output : "cdktf.out";
  return {
    stacksDirectory: path.resolve(directory, output, "stacks"),
    hasCommand: !isRecord(config) || "app" in config,
  };
}

function isInRootsFile(stacksDirectory: string, roots: RootsDirectory): boolean {
  const { file, path: base } = roots;
  const output = `${roots.nameOf(path.dirname(stacksDirectory))}/stacks/`;
  const isListed = file.roots?.some((pattern) => mayMatchStacks(pattern, base, stacksDirectory)) === true;
  return isListed || file.sources.values().some((source) => Buffer.from(source).includes(output));
}

/** Whether the roots file lets stacks be roots. */
function mayBeRoots(stacksDirectory: string, { file, path: base }: RootsDirectory): boolean {
  if (file.exclude.some((pattern) => isAtOrBelow(anyStackIn(stacksDirectory, base), pattern))) return false;
  return file.roots?.some((pattern) => mayMatchStacks(pattern, base, stacksDirectory)) ?? true;
}

function maySelect({ patterns, followsLinks }: StackSelection, stacksDirectory: string, start: string): boolean {
  const stack = { name: anyStackIn(stacksDirectory, start), settings: noSettings };
  const excludesAll = (pattern: string): boolean =>
    /^![^=]/.test(pattern) && matchesPatternTypedIn(start, stack, pattern.slice(1), isAtOrBelow);
  if (patterns.some(excludesAll)) return false;
  if (followsLinks) return true;
  const included = patterns.filter((pattern) => !pattern.startsWith("!")).map((pattern) => pattern.replace(/^=/, ""));
  // An `@` may start the name of an environment, or belong to that of a directory.
  const paths = included.length === 0 ? ["."] : included.flatMap((each) => [each, each.replace(/@[^@/]*$/, "")]);
  return paths.some((pattern) => mayMatchStacks(`${pattern || "."}/**`, start, stacksDirectory));
}

/** Whether a pattern that starts at `start` matches a stack, if that has a suitable name. */
function mayMatchStacks(pattern: string, start: string, stacksDirectory: string): boolean {
  const normal = path.posix
    .normalize(withSlashes(pattern))
    .split("/")
    .filter((step) => step !== "" && step !== ".");
  const wanted = normal.filter((step) => step !== "..");
  const top = path.resolve(start, ...normal.filter((step) => step === ".."));
  if (!isWithin(stacksDirectory, top)) return path.dirname(top) === stacksDirectory;
  const steps = path
    .relative(top, stacksDirectory)
    .split(path.sep)
    .filter((step) => step !== "");
  for (const [index, step] of steps.entries()) {
    if (wanted[index] === "**") return true;
    if (!matchesGlob(step, wanted[index] ?? "")) return false;
  }
  return wanted.length > steps.length;
}
