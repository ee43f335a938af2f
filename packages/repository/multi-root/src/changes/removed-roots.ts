import { existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { callsFileFunction } from "@landform/analysis";
import { isStacksFile } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { withTemporaryDirectory } from "@landform/installer";
import { rootsFileName } from "@landform/repository";
import { definesRoot, textOfFile } from "@landform/repository/reads";
import { type DeclaredRoot, pathOf, RootNaming, RootsDirectory } from "@landform/repository/roots";
import { isWithin } from "@landform/system";
import type { RootSet } from "../root.js";
import { directoriesWithStacks, type SearchedDirectories, usableDirectories } from "../units/find-stacks.js";
import type { GenerateOptions } from "../units/generate-stacks.js";
import { type GitChanges, gitChanges } from "./git-changes.js";

const definitions = [
  "*.tf",
  "*.tofu",
  "*.tf.json",
  "*.tofu.json",
  "*.tf.*ts",
  "*.hcl",
  "*.hcl.json",
  "*.tfcomponent.json",
  "*.tfdeploy.json",
];
const localStates = ["terraform.tfstate", "terraform.tfstate.d"];
const unitFiles = /^[^.].*\.hcl(?:\.json)?$/;

/** What differs from a revision, as seen from the directory of the roots file. Rejects with a `GitFailure`. */
export function gitChangesSince(
  set: Pick<RootSet, "directory" | "roots" | "past">,
  revision: string,
): Promise<GitChanges> {
  const [first] = set.roots.values();
  return gitChanges(set.past?.naming.base ?? set.directory, revision, first?.options.env ?? set.past?.env ?? {});
}

/** The names of the roots that the revision had and the working tree lacks. Rejects with a `GitFailure`. */
export async function removedRoots(
  set: Pick<RootSet, "roots" | "stacks" | "past">,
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
    files.some((file) => isStacksFile(path.basename(file))) ||
    readsFiles(base) ||
    isStackChanged;
  if (!mayHaveRemoved) return [];
  const ignored = new DiagnosticList();
  const current = new RootsDirectory(base, ignored);
  const stackUnits = new Set<string>();
  const before = await withTemporaryDirectory(async (directory) => {
    const earlier = await changes.checkOut(definitions, directory);
    if (readsFiles(earlier)) await changes.checkOut([":/"], directory);
    const listOptions = async (): Promise<GenerateOptions> => {
      await changes.checkOut([":/"], directory);
      // Create an empty `.git`, so that `get_repo_root()` finds the top of the copy.
      mkdirSync(path.resolve(earlier, path.relative(base, changes.top), ".git"));
      const { env = {}, cliConfig } = [...set.roots.values()][0]?.options ?? {};
      return { env, cliConfig, dialect: dialects.tofu, command: "plan", args: [], listsOnly: true };
    };
    const old = new RootsDirectory(earlier, ignored);
    const searched = await directoriesWithStacks(old, listOptions, ignored);
    if (isStackChanged)
      for (const each of searched.stacks?.components.keys() ?? [])
        stackUnits.add(path.join(base, path.relative(earlier, each)));
    return listRootsInCopy(old, searched, (name, mayBeSource) => {
      const states = localStates.map((each) => path.join(base, name, each));
      const hadState = states.some((state) => existsSync(state) || deleted.some((file) => isWithin(file, state)));
      // A directory that has lost its configuration counts as a removed root if it had a state, or cannot have been a
      // Terragrunt source.
      return !current.scanner.scan(path.join(base, name)).hasConfiguration && (hadState || !mayBeSource());
    });
  });
  const directories = usableDirectories(base, current.list(ignored), set.stacks);
  const now = listRootsInCopy(current, { directories }, () => false);
  const { shown, inFile } = set.past?.naming ?? new RootNaming(base, base);
  const kept = [...set.roots.values()].flatMap(({ name, former }) => (former ? [] : inFile(name)));
  const present = new Set([...kept, ...now.flatMap((root) => [root.name, pathOf(root)])]);
  // A directory missing from a sparse checkout has not been removed, so check that it is checked out.
  const isCheckedOut = (directory: string): boolean =>
    existsSync(directory) || files.some((file) => isWithin(file, directory));
  const failed = [...(set.stacks?.failures.keys() ?? [])];
  const isGone = (directory: string): boolean =>
    // A stack's unit counts even if it was never generated in this checkout.
    (isCheckedOut(directory) || stackUnits.has(directory)) && !failed.some((each) => isWithin(directory, each));
  return before
    .filter((root) => !present.has(root.name) && isGone(path.join(base, pathOf(root))))
    .map(({ name }) => shown(name));
}

/**
 * List the roots in a copy of an earlier revision, without evaluating units, which could start its programs. `counts`
 * decides whether a module without a backend is a root or a unit's source.
 */
function listRootsInCopy(
  directory: RootsDirectory,
  { directories }: SearchedDirectories,
  counts: (name: string, mayBeSource: () => boolean) => boolean,
): readonly DeclaredRoot[] {
  const { path: base, file, scanner } = directory;
  const ignored = new DiagnosticList();
  const { paths } = directory.search(directories, ignored);
  const found = paths.map((name) => ({ name, module: scanner.scan(path.join(base, name)) }));
  const hasUnits = found.some(({ module }) => module.hasTerragruntFile);
  const labelled = directory.labelled(paths);
  const mayBeSource = (name: string): boolean => {
    const own = path.posix.basename(name);
    return directories.some(({ name: other, entries }) => {
      const texts = entries
        .filter((each) => unitFiles.test(each))
        .map((each) => textOfFile(path.join(base, other, each)));
      return texts.some(
        (text) => mentionsPathSegment(own, text) || (other !== name && path.posix.basename(other) === own),
      );
    });
  };
  const roots = found.filter(
    ({ name, module }) =>
      !hasUnits ||
      module.hasTerragruntFile ||
      file.roots !== undefined ||
      labelled.has(name) ||
      module.isStack ||
      module.hasBackend() ||
      counts(name, () => mayBeSource(name)),
  );
  return directory.expand(
    roots.map(({ name }) => name),
    ignored,
  );
}

/** Whether `text` contains a path with a directory called `name`. */
function mentionsPathSegment(name: string, text: string): boolean {
  return ["/", '"', "?"].some((end) => text.includes(`/${name}${end}`));
}
