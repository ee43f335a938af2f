import path from "node:path";
import { compareStrings } from "@landform/cty";
import { type Diagnostic, DiagnosticList, once, type WithDiagnostics } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { environmentsNamedBy, type RootNaming, rootError } from "@landform/repository/roots";
import { type FoundRoots, searchRoots } from "@landform/repository/search";
import { RunEvaluator } from "./evaluator.js";
import { openDeclaredRoots } from "./open-declared-roots.js";
import { rootsOutsideSet } from "./outer-roots.js";
import type { Root, RootSet, RootsPast } from "./root.js";
import { chdirOf, type RootsOptions } from "./roots-options.js";

/**
 * Open the roots of the nearest roots file, or without one those below `options.directory`. No configuration is loaded.
 * The set is empty after errors.
 */
export function openRoots(options: RootsOptions): Promise<WithDiagnostics<RootSet>> {
  return openRootsNamed(options, undefined);
}

/** Like `openRoots`. With `only`, the set has just that root or the environments of that directory, and no other unit is evaluated. */
export async function openRootsNamed(
  options: RootsOptions,
  only: string | undefined,
): Promise<WithDiagnostics<RootSet>> {
  const diags = new DiagnosticList();
  const sources = new Map<string, Uint8Array>();
  const evaluator = new RunEvaluator(options);
  const { directory, base, onDemand, selection } = options;
  const stages = environmentsNamedBy(options.named ?? []);
  const request = { directory, base, only, stages, selection, patterns: onDemand?.patterns };
  const found = await searchRoots(request, evaluator, { diags, sources });
  if (found && only === undefined && path.isAbsolute(options.env.TF_DATA_DIR ?? "")) diags.add(sharedDataDirectory);
  const opened = found && !diags.hasErrors && (await assembleRootSet(found, { options, evaluator, sources }, diags));
  return {
    value: { ...commonSetMembers(options), roots: new Map(), ...opened, sources: sourceLookup(sources) },
    diagnostics: distinctDiagnostics(diags.items),
  };
}

interface Opening {
  readonly options: RootsOptions;
  readonly evaluator: RunEvaluator;
  /** Receives the files that diagnostics refer to. */
  readonly sources: Map<string, Uint8Array>;
}

/** Give each root that has been found what it needs to run. Undefined after errors. */
async function assembleRootSet(
  found: FoundRoots,
  { options, evaluator, sources }: Opening,
  diags: DiagnosticList,
): Promise<Partial<RootSet> | undefined> {
  const { naming, stacks, unknownStacks } = found;
  const { scanner } = found.directory;
  const { moves, ...blocks } = found.blocks;
  const opened = await openDeclaredRoots(found.plainRoots, options, { scanner, sources }, diags);
  if (diags.hasErrors) return undefined;

  const { units = [], unevaluated, storedFilters } = (await evaluator.unitRoots(found)) ?? {};
  const sorted = [...opened.map(({ root }) => root), ...units].sort((a, b) => compareStrings(a.name, b.name));
  const roots = new Map<string, Root>(sorted.map((root) => [root.name, root]));
  const chooseAgain = async (root: Root): Promise<Root | undefined> => {
    const dialect = await opened.find((each) => each.root.name === root.name)?.chooseAgain();
    if (dialect === undefined || dialect.version === root.options.dialect.version) return undefined;
    const changed = { ...root, options: { ...root.options, ...options.project(dialect), dialect } };
    roots.set(root.name, changed);
    return changed;
  };
  const past = { ...blocks, naming, env: options.env, openCopy: createCommitCopyOpener(options, naming) };
  const outer = once(() => rootsOutsideSet(found, options, evaluator.unitReader));
  const openWithStages = (names: readonly string[]) =>
    openRoots({ ...options, named: names.map((name) => `@${name}`) });
  return {
    openWithStages,
    roots,
    unevaluated,
    outer,
    moves,
    past,
    stacks,
    unknownStacks,
    storedFilters,
    chooseAgain,
    scanner,
  };
}

/** Options with which opening reads no state, and starts only the programs that the paths of dependencies need. */
function asGraph(options: RootsOptions): RootsOptions {
  return { ...options, offline: true, units: { ...options.units, command: "graph" } };
}

function commonSetMembers(options: RootsOptions) {
  const { directory, variables, downloads, offline } = options;
  return { directory, chdir: chdirOf(options), variables, downloads, isOffline: offline };
}

/** Opens the roots in the copy of an earlier commit with the options of this command. */
function createCommitCopyOpener(options: RootsOptions, naming: RootNaming): RootsPast["openCopy"] {
  const launchDirectory = options.launchDirectory ?? naming.directory;
  return (base, only) => {
    const directory = path.join(base, naming.inFile("."));
    // An app's output there is a link into the working tree, whose stacks the earlier code must not overwrite.
    const units = { ...options.units, reusesStacks: true };
    const inCopy = { ...options, base, directory, launchDirectory, units, onDemand: undefined, selection: undefined };
    return openRootsNamed(only === undefined ? asGraph(inCopy) : inCopy, only);
  };
}

/** Drop repeats. A mistake in a block with a pattern is found once for each root that the pattern matches. */
function distinctDiagnostics(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const keyOf = ({ summary, detail, subject, note }: Diagnostic) => JSON.stringify([summary, detail, subject, note]);
  return [...new Map(diagnostics.map((each) => [keyOf(each), each])).values()];
}

const sharedDataDirectory = rootError(
  "Shared data directory",
  "TF_DATA_DIR is absolute, so all roots would share one backend setting. Make it relative or unset it.",
);
