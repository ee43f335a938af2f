import { statSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { compareStrings } from "@landform/cty";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { realPath } from "@landform/system";
import { rootError } from "../root.js";
import { splitLabel } from "./expand-roots.js";
import type { Directory } from "./list-directories.js";
import type { ModuleScanner, ScannedModule } from "./module-scanner.js";
import { matchesPattern } from "./path-patterns.js";
import { type RootsFile, rootsFileName } from "./roots-file.js";
import { stackComponents } from "./stack-components.js";

const inSample = /(?:^|\/)(?:examples?|tests?|testdata|(?:test[-_])?fixtures?)(?:\/|$)/;
const environments = /^(?:prod(?:uction)?|stag(?:e|ing)|dev(?:elopment)?|qa|uat)\//;
const inLibrary = /(?:^|\/)_?modules?(?:\/|$)/;

export interface FoundRoots {
  /** The paths of the root modules from the base directory, sorted. */
  readonly paths: readonly string[];
  /** By path, an error for each directory that could be either a root or a module. */
  readonly doubts: ReadonlyMap<string, Diagnostic>;
}

/** Find the root modules among `directories`, which are at or below the absolute path `base`. */
export function findRoots(
  base: string,
  directories: readonly Directory[],
  file: RootsFile,
  scanner: ModuleScanner,
  diags: DiagnosticSink,
): FoundRoots {
  const modules = directories
    .map(({ name, entries, links }): FoundModule => {
      const directory = path.join(base, name);
      return { name, entries, links, directory, scanned: scanner.scan(directory, entries) };
    })
    .filter(({ name, scanned }) => mayBeRoot(name, scanned, file));
  const names = modules.map(({ name }) => name);
  if (file.roots !== undefined) return { paths: rootsMatchingPatterns(file.roots, names, diags), doubts: new Map() };
  const real = modules.filter(({ name }) => !inSample.test(name));
  const isCalled = createDirectoryMatcher([
    ...real.flatMap(({ directory }) => scanner.modulesOf(directory)),
    ...stackComponents(
      base,
      directories.filter(({ name }) => !inSample.test(name)),
      scanner,
    ),
  ]);
  const onlySharesFiles = sharedFilesDirectoryTest(base, real, scanner);
  const labelled = pathsNamedByRootBlocks(file, names);
  // A component's backend block is ignored, so it says nothing of one that is inside its Stack's directory.
  const ownComponents = new Set(
    real
      .filter(({ scanned }) => scanned.isStack)
      .flatMap(({ directory }) => scanner.modulesOf(directory).filter((each) => each.startsWith(directory + path.sep))),
  );
  const doubts = new Map(
    real
      .filter(({ name, scanned }) => !labelled.has(name) && !scanned.hasTerragruntFile && !scanned.isStack)
      .filter(({ directory, scanned }) => isCalled(directory) && scanned.hasOwnState())
      .filter(({ directory, scanned }) => !(ownComponents.has(directory) && scanned.hasBackend()))
      .map(({ name }) => [name, rootOrModuleError(name)]),
  );
  const hasTestEnvironment = hasTopLevelTestEnvironment(modules);
  const isRoot = (module: FoundModule): boolean => {
    const { name, directory, scanned } = module;
    if (labelled.has(name) || scanned.hasTerragruntFile || scanned.isStack || doubts.has(name)) return true;
    if (isCalled(directory) || onlySharesFiles(module)) return false;
    if (!inSample.test(name) && !inLibrary.test(name)) return true;
    return !isSampleDespiteBackend(name, hasTestEnvironment) && scanned.hasBackend();
  };
  const paths = modules.filter(isRoot).map(({ name }) => name);
  return { paths: paths.sort(compareStrings), doubts };
}

/**
 * Whether a directory has something to run. A Terraform Stack counts only once the roots file gives it a backend, because
 * HashiCorp's service may have its state.
 */
export function mayBeRoot(name: string, scanned: ScannedModule, { blocks }: RootsFile): boolean {
  if (!scanned.isStack) return scanned.hasConfiguration || scanned.hasTerragruntFile;
  return blocks.some(
    ({ label, attributes }) => attributes.has("backend") && matchesPattern(name, splitLabel(label, new Set([name]))[0]),
  );
}

/** Whether the directory `name` is an example or a fixture. Like all of `names`, it has a backend. */
export function isSampleDirectory(name: string, names: readonly string[]): boolean {
  const isTestOf = (other: string): boolean =>
    environments.test(other) && other.replace(environments, "test/") === name;
  return isSampleDespiteBackend(name, names.some(isTestOf));
}

/** A directory such as `envs/test` is an environment, not a sample, if it has a backend. */
function isSampleDespiteBackend(name: string, hasTestEnvironment: boolean): boolean {
  const testEnvironment = hasTestEnvironment ? /(?:^|\/)test(?=\/|$)/ : /\/test(?=\/|$)|^test$/;
  return inSample.test(name.replace(testEnvironment, ""));
}

interface FoundModule extends Directory {
  /** The absolute path of the module's directory. */
  readonly directory: string;
  readonly scanned: ScannedModule;
}

/** `test/network` beside `prod/network` shows that a top-level `test` holds an environment, not fixtures. */
function hasTopLevelTestEnvironment(modules: readonly FoundModule[]): boolean {
  const inTest = new Set(
    modules.filter(({ name, scanned }) => name.startsWith("test/") && scanned.hasBackend()).map(({ name }) => name),
  );
  return modules.some(
    ({ name, scanned }) =>
      environments.test(name) && inTest.has(name.replace(environments, "test/")) && scanned.hasBackend(),
  );
}

/**
 * The error for a directory that could be a root or a module. Guessing wrong would skip a state, or create objects
 * twice.
 */
function rootOrModuleError(name: string): Diagnostic {
  const detail = `${name} has a backend or a state, but another directory calls it as a module. If it is a root too, write root "${name}" {} in ${rootsFileName}. Otherwise add it to exclude there.`;
  return rootError("Directory may be a root or a module", detail);
}

/** A test for whether a path is one of `directories`. It ignores letter case where the file system does. */
function createDirectoryMatcher(directories: readonly string[]): (directory: string) => boolean {
  const spellings = Map.groupBy(new Set(directories), (each) => each.toLowerCase());
  const idOf = (each: string) => statSync(each, { bigint: true, throwIfNoEntry: false })?.ino;
  return (directory) =>
    (spellings.get(directory.toLowerCase()) ?? []).some((each) => each === directory || idOf(each) === idOf(directory));
}

/** The directories that a `root` block names literally, without a pattern. */
export function pathsNamedByRootBlocks({ blocks }: RootsFile, names: readonly string[]): ReadonlySet<string> {
  const known = new Set(names);
  return new Set(blocks.map(({ label }) => splitLabel(label, known)[0]));
}

/** The real paths of the configuration files that a directory links to. */
function linkTargets(base: string, { name, links }: Directory): readonly string[] {
  return links.flatMap((link) => realPath(path.join(base, name, link)) ?? []);
}

/**
 * Returns a test for a directory that only holds shared files: it has no backend or state, and roots in `others` link
 * to all of its configuration files.
 */
export function sharedFilesDirectoryTest(
  base: string,
  others: readonly Directory[],
  scanner: ModuleScanner,
): (directory: Directory) => boolean {
  const scan = ({ name }: Directory) => scanner.scan(path.join(base, name));
  const linked = new Set(
    others.flatMap((each) => (each.links.length > 0 && scan(each).hasBackend() ? linkTargets(base, each) : [])),
  );
  return (directory) => {
    const { name, entries } = directory;
    if (linked.size === 0 || entries.some((entry) => entry.startsWith("terraform.tfstate"))) return false;
    const isLinked = (entry: string): boolean => linked.has(realPath(path.join(base, name, entry)) ?? "");
    return entries.filter(isConfigurationFile).every(isLinked) && !scan(directory).hasBackend();
  };
}

function rootsMatchingPatterns(patterns: readonly string[], names: readonly string[], diags: DiagnosticSink): string[] {
  // A pattern that matches a stack file's directory also matches its generated units.
  const matches = (name: string, pattern: string): boolean =>
    matchesPattern(name, pattern) || matchesPattern(name.replace(/(?:^|\/)\.terragrunt-stack\/.*/, "") || ".", pattern);
  for (const pattern of patterns.filter((each) => !names.some((name) => matches(name, each)))) {
    const detail = `"${pattern}" in ${rootsFileName} matches no directory with configuration files. Correct or remove it.`;
    diags.add(rootError("Root not found", detail));
  }
  return names.filter((name) => patterns.some((pattern) => matches(name, pattern))).sort(compareStrings);
}
