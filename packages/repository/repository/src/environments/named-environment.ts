import { existsSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceLookup } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { isWithin } from "@landform/system";
import type { DeclaredRoot } from "../find/expand-roots.js";
import { mayBeRoot } from "../find/find-roots.js";
import { isAtOrBelow, matchesPattern, pathOf } from "../find/path-patterns.js";
import { RootsDirectory } from "../find/roots-directory.js";
import { environmentsNamedBy, mixedPatternError, reachOfPattern, stageAdvice } from "../find/stages.js";
import {
  findRootsFile,
  isOutside,
  matchesPatternTypedIn,
  RootNaming,
  repositoryTop,
} from "../find/working-directory.js";
import { abbreviatedNameList, rootError } from "../root.js";

/** A root or one of its environments. `root.name` is its path from `roots`. */
export interface NamedEnvironment {
  readonly roots: RootsDirectory;
  readonly root: DeclaredRoot;
}

export interface EnvironmentSearch {
  /** The environment that was found. Undefined after errors. */
  readonly value: NamedEnvironment | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup;
}

/** What matters about the command for which a name is resolved. */
export interface EnvironmentUse {
  readonly takesAll?: boolean;
  readonly destroys?: boolean;
  /** The name may be one that `-all` has printed, so a root at that path from the working directory wins. */
  readonly isListedName?: boolean;
}

/**
 * Resolve an environment's name as typed in `directory`. Its path may be relative to there, to the roots file or to the
 * checkout. `@NAME` alone means that environment of the root in or below `directory`.
 */
export function findEnvironment(
  name: string,
  directory: string,
  { takesAll = true, destroys, isListedName }: EnvironmentUse = {},
): EnvironmentSearch {
  const diags = new DiagnosticList();
  const sources = new Map<string, Uint8Array>();
  const [, typedPath = name, environment] = /^(.*)@([^/@]+)$/s.exec(name) ?? [];
  const isDirectory = environment === undefined || directoriesMeantByPath(name, directory).some(existsSync);
  const stages = isDirectory ? [] : environmentsNamedBy([name]);
  const candidates = directoriesMeantByPath(isDirectory ? name : typedPath, directory).flatMap((each) => {
    const found = environmentsIn(each, diags, directory, stages);
    for (const [file, text] of found.roots.sources) sources.set(file, text);
    return found.environments.map((root) => ({ roots: found.roots, root }));
  });
  const finish = (value: NamedEnvironment | undefined): EnvironmentSearch => ({
    value: hasErrors(diags.items) ? undefined : value,
    diagnostics: diags.items,
    sources: sourceLookup(sources),
  });
  if (diags.hasErrors) return finish(undefined);
  const isSearch = name.includes("*") || (typedPath === "" && !candidates.some(({ root }) => root.settings.instance));
  const together = isSearch && takesAll ? " To run in all of them, add -all after the command." : "";
  const searched = isSearch ? environmentsNameableFrom(directory, stages) : [];
  const searchedRoots = searched.map(({ root }) => root);
  const reach = reachOfPattern(name, searchedRoots);
  const fitting = isSearch
    ? searched.filter((each) => matchesPatternTypedIn(directory, withNameRelativeTo(each, directory), name))
    : candidates.filter(({ root }) => isDirectory || root.settings.instance === environment);
  if (reach === "stages" && (destroys || fitting.length === 0))
    diags.add(rootError("Ambiguous root", `"${name}" is a pattern for stages. Name one.${together}`));
  if (reach === "mixed" && destroys) diags.add(mixedPatternError(name, searchedRoots));
  if (diags.hasErrors) return finish(undefined);
  const [first] = fitting;
  if (first !== undefined && fitting.length === 1) {
    // The search has ignored mistakes, such as a stage without a state of its own.
    const { stages: patterns, deployment } = first.root.settings;
    if (isSearch && (patterns ?? deployment)) first.roots.expand([pathOf(first.root)], diags, stages);
    return finish(first);
  }
  const namesOf = (list: readonly NamedEnvironment[]): readonly string[] =>
    list.map((each) => withNameRelativeTo(each, directory).name.replace(/^\.@/, "@"));
  if (fitting.length > 1) {
    const listed = isListedName && fitting.find((each) => withNameRelativeTo(each, directory).name === name);
    if (listed) return finish(listed);
    // Suggest a leading `./` for a path that is ambiguous, which makes it relative to the working directory.
    const names = namesOf(fitting).map((each) => (each === name ? `./${name}` : each));
    const detail = `"${name}" fits several environments. Name one: ${abbreviatedNameList(names)}.${together}`;
    diags.add(rootError("Ambiguous root", detail));
    return finish(undefined);
  }
  const choices = candidates.length > 0 ? candidates : environmentsToSuggest(name, directory);
  // A mistake in the roots file may be why the search has not found the name.
  for (const { roots, root } of isSearch ? choices : []) {
    roots.expand([pathOf(root)], diags);
    if (diags.hasErrors) return finish(undefined);
  }
  const advice =
    choices.length > 0
      ? `Name one of these: ${abbreviatedNameList(namesOf(choices))}.${stageAdvice(choices.map(({ root }) => root))}`
      : "There is no root here or below.";
  diags.add(rootError("Root not found", `"${name}" is not the name of an environment. ${advice}`));
  return finish(undefined);
}

/** The names of the environments at or below the absolute path `directory`, as they are typed there. */
export function environmentNames(directory: string): readonly string[] {
  const names = environmentsNameableFrom(directory).map((each) => withNameRelativeTo(each, directory).name);
  return names.filter((name) => !isOutside(name)).map((name) => name.replace(/^\.@/, "@"));
}

/**
 * The environments of the root in the absolute path `directory`. Empty if that is no root. Without a roots file, roots are
 * found as by a command that runs in `from`.
 */
export function environmentsIn(
  directory: string,
  diags: DiagnosticList,
  from = directory,
  stages: readonly string[] = [],
): { readonly roots: RootsDirectory; readonly environments: readonly DeclaredRoot[] } {
  const fallback = isWithin(directory, from) ? from : repositoryTop(directory);
  const roots = new RootsDirectory(findRootsFile(directory) ?? fallback, diags);
  const name = roots.nameOf(directory);
  return { roots, environments: isRoot(roots, name) ? roots.expand([name], diags, stages) : [] };
}

/** The directories that a typed path can mean. One that starts with a dot is relative only to `directory`. */
function directoriesMeantByPath(typed: string, directory: string): readonly string[] {
  const isExplicit = typed === "" || /^\.\.?(?:[\\/]|$)/.test(typed);
  const starts = isExplicit
    ? [directory]
    : [directory, findRootsFile(directory) ?? directory, repositoryTop(directory)];
  return [...new Set(starts.map((start) => path.resolve(start, typed)))];
}

/** Whether a directory is a root. All directories are searched only if it has no backend, and so could be a module. */
function isRoot(roots: RootsDirectory, name: string): boolean {
  const module = roots.scanner.scan(path.join(roots.path, name));
  if (!mayBeRoot(name, module, roots.file)) return false;
  if (roots.file.roots?.some((pattern) => matchesPattern(name, pattern))) return true;
  const isEvident = module.hasTerragruntFile || module.hasOwnState() || roots.labelled([name]).has(name);
  if (isEvident && roots.file.roots === undefined) return true;
  const ignored = new DiagnosticList();
  return roots.search(roots.list(ignored), ignored).paths.includes(name);
}

/** All environments that a command in `directory` can name. Units are not evaluated. */
function environmentsNameableFrom(directory: string, stages: readonly string[] = []): readonly NamedEnvironment[] {
  const ignored = new DiagnosticList();
  const outer = new RootsDirectory(findRootsFile(directory) ?? directory, ignored);
  const { paths } = outer.search(outer.list(ignored), ignored);
  const scan = (name: string) => outer.scanner.scan(path.join(outer.path, name));
  const hasUnits = paths.some((name) => scan(name).hasTerragruntFile);
  const labelled = outer.labelled(paths);
  // In a repository with units, a module without its own state is a unit's source, not an environment.
  const isRun = (name: string): boolean =>
    !hasUnits ||
    scan(name).hasTerragruntFile ||
    scan(name).hasPrograms ||
    scan(name).isStack ||
    scan(name).hasOwnState() ||
    labelled.has(name);
  const byFile = new Map([[outer.path, outer]]);
  return paths.filter(isRun).flatMap((name) => {
    const own = path.join(outer.path, name);
    const base = findRootsFile(own) ?? outer.path;
    const roots = byFile.get(base) ?? new RootsDirectory(base, ignored);
    byFile.set(base, roots);
    return roots.expand([roots.nameOf(own)], ignored, stages).map((root) => ({ roots, root }));
  });
}

/** The environments to suggest for a wrong name: those below the path `name`, or else all. */
function environmentsToSuggest(name: string, directory: string): readonly NamedEnvironment[] {
  const all = environmentsNameableFrom(directory);
  const below = all.filter((each) =>
    matchesPatternTypedIn(directory, withNameRelativeTo(each, directory), name, isAtOrBelow),
  );
  return below.length > 0 ? below : all;
}

function withNameRelativeTo({ roots, root }: NamedEnvironment, directory: string): DeclaredRoot {
  const suffix = root.name.slice(pathOf(root).length);
  return { ...root, name: new RootNaming(roots.path, directory).shown(pathOf(root)) + suffix };
}
