import { existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { callsFileFunction, isConfigurationFile } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { withTemporaryDirectory } from "@landform/installer";
import {
  expandRoots,
  findRoots,
  labelledPaths,
  listDirectories,
  ModuleScanner,
  pathOf,
  type RootInstance,
  readRootsFile,
  rootsFileName,
  textOfFile,
} from "@landform/repository";
import { isWithin } from "@landform/system";
import type { RootSet } from "../root.js";
import { directoriesWithStacks, type SearchedDirectories, usableDirectories } from "../units/find-stacks.js";
import type { GenerateOptions } from "../units/generate-stacks.js";
import type { GitChanges } from "./git-changes.js";

const definitions = ["*.tf", "*.tofu", "*.tf.json", "*.tofu.json", "*.tf.*ts", "*.hcl", "*.hcl.json"];
const localStates = ["terraform.tfstate", "terraform.tfstate.d"];
const unitFiles = /^[^.].*\.hcl(?:\.json)?$/;

/** Whether a file is part of what defines a root: a configuration file, a Terragrunt file or a lock file. */
export function definesRoot(file: string): boolean {
  return isConfigurationFile(file) || /(?:terragrunt|\.terraform\.lock)\.hcl(?:\.json)?$/.test(file);
}

/** The names of the roots that the revision had and the working tree lacks. Rejects with a `GitFailure`. */
export async function removedRoots(
  set: Pick<RootSet, "roots" | "stacks">,
  changes: GitChanges,
): Promise<readonly string[]> {
  const { base, files, deleted } = changes;
  const readsFiles = (directory: string): boolean => callsFileFunction(textOfFile(path.join(directory, rootsFileName)));
  const ofStacks = [...new Set([...(set.stacks?.components.values() ?? [])].flatMap(({ madeFrom }) => madeFrom))];
  const isStackChanged = files.some(
    (file) => path.basename(file) === "terragrunt.stack.hcl" || ofStacks.some((each) => isWithin(file, each)),
  );
  const mayHaveRemoved =
    deleted.some((file) => isWithin(file, base) && definesRoot(file)) ||
    files.includes(path.join(base, rootsFileName)) ||
    readsFiles(base) ||
    isStackChanged;
  if (!mayHaveRemoved) return [];
  const stackUnits = new Set<string>();
  const before = await withTemporaryDirectory(async (directory) => {
    const earlier = await changes.checkOut(definitions, directory);
    if (readsFiles(earlier)) await changes.checkOut([":/"], directory);
    const listOptions = async (): Promise<GenerateOptions> => {
      await changes.checkOut([":/"], directory);
      // For `get_repo_root()`.
      mkdirSync(path.resolve(earlier, path.relative(base, changes.top), ".git"));
      const { env = {}, cliConfig } = [...set.roots.values()][0]?.options ?? {};
      return { env, cliConfig, dialect: dialects.tofu, command: "plan", args: [], listsOnly: true };
    };
    const ignored = new DiagnosticList();
    const searched = await directoriesWithStacks(earlier, readRootsFile(earlier, ignored), listOptions, ignored);
    if (isStackChanged)
      for (const each of searched.stacks?.components.keys() ?? [])
        stackUnits.add(path.join(base, path.relative(earlier, each)));
    const scanner = new ModuleScanner();
    return rootsIn(earlier, searched, (name, mayBeSource) => {
      const states = localStates.map((each) => path.join(base, name, each));
      const hadState = states.some((state) => existsSync(state) || deleted.some((file) => isWithin(file, state)));
      // Git may never have seen its local state.
      return !scanner.scan(path.join(base, name)).hasConfiguration && (hadState || !mayBeSource());
    });
  });
  const ignored = new DiagnosticList();
  const directories = usableDirectories(base, listDirectories(base, readRootsFile(base, ignored), ignored), set.stacks);
  const now = rootsIn(base, { directories }, () => false);
  const kept = [...set.roots.values()].flatMap(({ name, former }) => (former ? [] : name));
  const present = new Set([...kept, ...now.flatMap((root) => [root.name, pathOf(root)])]);
  // A sparse checkout lacks directories that have not changed.
  const isCheckedOut = (directory: string): boolean =>
    existsSync(directory) || files.some((file) => isWithin(file, directory));
  const failed = [...(set.stacks?.failures.keys() ?? [])];
  const isGone = (directory: string): boolean =>
    // The copy of a stack's unit may never have been made here.
    (isCheckedOut(directory) || stackUnits.has(directory)) && !failed.some((each) => isWithin(directory, each));
  return before
    .filter((root) => !present.has(root.name) && isGone(path.join(base, pathOf(root))))
    .map(({ name }) => name);
}

/**
 * The roots in a directory. Units are not evaluated, because that would start the programs of an earlier revision. In a
 * repository with units, a module without a backend may be a unit's source, so `counts` decides whether it is a root.
 */
function rootsIn(
  base: string,
  { directories }: SearchedDirectories,
  counts: (name: string, mayBeSource: () => boolean) => boolean,
): readonly RootInstance[] {
  const [ignored, scanner] = [new DiagnosticList(), new ModuleScanner()];
  const file = readRootsFile(base, ignored);
  const { paths } = findRoots(base, directories, file, scanner, ignored);
  const found = paths.map((name) => ({
    name,
    ...scanner.scan(path.join(base, name)),
  }));
  const hasUnits = found.some(({ hasTerragruntFile }) => hasTerragruntFile);
  const labelled = labelledPaths(
    file,
    found.map(({ name }) => name),
  );
  const mayBeSource = (name: string): boolean => {
    const own = path.posix.basename(name);
    return directories.some(({ name: other, entries }) => {
      const texts = entries
        .filter((each) => unitFiles.test(each))
        .map((each) => textOfFile(path.join(base, other, each)));
      return texts.some((text) => isInPath(own, text) || (other !== name && path.posix.basename(other) === own));
    });
  };
  const roots = found.filter(
    ({ name, hasTerragruntFile, hasBackend }) =>
      !hasUnits ||
      hasTerragruntFile ||
      file.roots !== undefined ||
      labelled.has(name) ||
      hasBackend() ||
      counts(name, () => mayBeSource(name)),
  );
  return expandRoots(
    base,
    roots.map(({ name }) => name),
    file,
    ignored,
  );
}

/** Whether a path in `text` has a step with this name. */
function isInPath(name: string, text: string): boolean {
  return ["/", '"', "?"].some((end) => text.includes(`/${name}${end}`));
}
