import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { type RootSettings, rootError } from "../root.js";
import type { RootMove, RootRemoval, RootRename, StateRemoval } from "../root-move.js";
import type { DeclaredRoot } from "./expand-roots.js";
import type { Directory } from "./list-directories.js";
import { pathOf } from "./path-patterns.js";
import { resolveMoves } from "./resolve-moves.js";
import { RootNames } from "./resolve-names.js";
import { type FormerName, pathRefersToRoot, resolveRelocations, resolveRenames } from "./resolve-renames.js";
import type { RootsDirectory } from "./roots-directory.js";
import { terramateOrder, unsetTerramateInputErrors } from "./terramate-order.js";
import type { RootNaming } from "./working-directory.js";

/** The roots that a search has found, named relative to the roots file's directory. */
export interface SearchResult {
  readonly directories: readonly Directory[];
  /** The plain roots with their environments, and the units. */
  readonly roots: readonly DeclaredRoot[];
  /** The directories of the roots, including those without an environment. */
  readonly paths: readonly string[];
  /**
   * An error for each directory that may not be a root, by path. It stops only a command that selects that directory.
   */
  readonly doubts: ReadonlyMap<string, Diagnostic>;
  /** The stacks of CDK for Terraform apps, by path. */
  readonly appStacks?: ReadonlyMap<string, AppStack> | undefined;
}

export interface AppStack {
  /** The absolute path of the app's directory. */
  readonly app: string;
  /** The paths of the stacks that it depends on. */
  readonly dependencies: readonly string[];
}

export interface ConnectedRoot extends DeclaredRoot {
  /** Errors that stop a command only if it selects this root. */
  readonly problems: readonly Diagnostic[];
}

/** The blocks of a roots file that rename, remove and move. */
export interface RootBlocks {
  readonly moves: readonly RootMove[];
  readonly renames: readonly RootRename[];
  readonly formerNames: readonly FormerName[];
  readonly removals: readonly RootRemoval[];
  readonly stateRemovals: readonly StateRemoval[];
}

/**
 * Resolves the references between roots in the roots file and Terramate's files, to names relative to the working
 * directory.
 */
export class RootConnections {
  /** The texts of the files that have been read, for diagnostics. */
  readonly sources: Map<string, Uint8Array>;
  readonly #directory: RootsDirectory;
  readonly #found: SearchResult;
  readonly #naming: RootNaming;
  readonly #names: RootNames;
  readonly #terramate: ReturnType<typeof terramateOrder>;

  constructor(directory: RootsDirectory, found: SearchResult, naming: RootNaming) {
    this.sources = new Map(directory.sources);
    this.#directory = directory;
    this.#found = found;
    this.#naming = naming;
    this.#names = new RootNames(found.roots, found.paths);
    this.#terramate = terramateOrder(directory.spelled, found.directories, new Set(found.paths), this.sources);
  }

  /** Resolve the paths and patterns in a root's dependencies to root names. */
  connect(root: DeclaredRoot, diags: DiagnosticSink): ConnectedRoot {
    const { appStacks, doubts } = this.#found;
    const stack = this.#terramate.get(pathOf(root));
    const inApp = appStacks?.get(pathOf(root));
    let settings = this.#names.resolve(root, inApp?.dependencies ?? stack?.after ?? [], diags);
    const problems = [
      doubts.get(pathOf(root)) ?? [],
      root.settings.problems ?? [],
      removedRootExistsErrors(root.name, this.#directory.file.removals),
    ].flat();
    if (inApp !== undefined) {
      // A CDKTF stack may be generated from any file in the app's directory.
      settings = { ...settings, isAppStack: true, filesRead: [...(settings.filesRead ?? []), inApp.app] };
    } else if (stack !== undefined) {
      const filesRead = [...(settings.filesRead ?? []), ...stack.watched];
      settings = { ...settings, filesRead, wants: this.#names.dependenciesInDirectories(stack.wants, root) };
      problems.push(...stack.problems, ...unsetTerramateInputErrors(stack.inputs, root.settings));
    }
    return { name: this.#naming.shown(root.name), settings: this.#withShownNames(settings), problems };
  }

  /** The `moved` and `removed` blocks as they are written, for a search that has not covered all roots. */
  uncheckedBlocks(): RootBlocks {
    const { renames, removals, stateRemovals } = this.#directory.file;
    const { shown } = this.#naming;
    return {
      moves: [],
      formerNames: [],
      renames: renames.map((block) => this.#shownRename(block)),
      removals: removals.map((block) => ({ ...block, from: shown(block.from) })),
      stateRemovals: stateRemovals.map((block) => ({ ...block, root: shown(block.root) })),
    };
  }

  /** The `moved` and `removed` blocks with their roots resolved. Reports each block that names no root. */
  checkedBlocks(diags: DiagnosticSink): RootBlocks {
    const { file } = this.#directory;
    const { roots } = this.#found;
    const { shown } = this.#naming;
    this.#names.checkLabels(file.blocks, diags);
    const moves = resolveMoves(file, roots, diags).map((move) => ({
      ...move,
      from: { ...move.from, root: shown(move.from.root) },
      to: { ...move.to, root: shown(move.to.root) },
    }));
    const formerNames = [...resolveRelocations(file, roots, diags), ...resolveRenames(file, roots, diags)].map(
      ({ from, to, block, ...rest }) => ({
        ...rest,
        from: shown(from),
        to: shown(to),
        block: this.#shownRename(block),
      }),
    );
    return { ...this.uncheckedBlocks(), moves, formerNames };
  }

  #shownRename(block: RootRename): RootRename {
    return { ...block, from: this.#naming.shown(block.from), to: this.#naming.shown(block.to) };
  }

  #withShownNames(settings: RootSettings): RootSettings {
    const { shown, base, directory } = this.#naming;
    if (base === directory) return settings;
    const { dependsOn, inputs, ignored, wants } = settings;
    return {
      ...settings,
      dependsOn: dependsOn.map(shown),
      inputs: inputs.map((input) => ({ ...input, root: shown(input.root) })),
      ...(ignored && { ignored: ignored.map(shown) }),
      ...(wants && { wants: wants.map(shown) }),
    };
  }
}

/**
 * An error if a `removed` block names a root that exists, so that an old block cannot destroy a new root of that name.
 */
function removedRootExistsErrors(name: string, removals: readonly RootRemoval[]): readonly Diagnostic[] {
  const detail = `${name} is still a root. Delete it, or delete this block if the name belongs to a new root.`;
  return removals.flatMap(({ from, range }) =>
    pathRefersToRoot(from, name) ? rootError("Removed root still exists", detail, range) : [],
  );
}
