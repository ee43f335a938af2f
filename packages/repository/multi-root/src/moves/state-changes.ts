// Finds the commits before which a root may have had another state. Only evaluating such a commit can tell.
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { isSameLocation, type StateLocation } from "@landform/backends";
import { isScriptFile } from "@landform/hcl";
import { rootsFileName } from "@landform/repository";
import { Picture } from "@landform/repository/picture";
import { ChangeIndex, textOfFile } from "@landform/repository/reads";
import { type NamedRoot, outlineOfFile, pathOf, rootsAffectedByFileChange } from "@landform/repository/roots";
import { haveSameBackend } from "@landform/repository/states";
import { realPath } from "@landform/system";
import type { Change, RootHistory } from "../changes/root-history.js";
import { loadRoot } from "../link/load-root.js";
import type { Root, RootsPast } from "../root.js";

interface IndexedChange {
  readonly index: ChangeIndex;
  /** The changed configuration files, by their directories. */
  readonly configurations: ReadonlyMap<string, readonly string[]>;
}

/** The recent changes of one repository, asked about one root at a time. */
export class StateChanges {
  readonly #changes: readonly Change[];
  readonly #history: RootHistory;
  readonly #naming: RootsPast["naming"];
  readonly #picture: Picture<Root>;
  readonly #tree: Picture["tree"];
  readonly #indexes = new Map<Change, IndexedChange>();
  readonly #redefined = new Map<Change, Promise<readonly NamedRoot[]>>();
  readonly #roots: readonly Root[];

  /** `changes` are ordered from the newest. */
  constructor(changes: readonly Change[], roots: readonly Root[], history: RootHistory, { naming }: RootsPast) {
    this.#changes = changes.filter(({ files }) => files.size > 0);
    this.#roots = roots;
    this.#picture = new Picture(roots);
    this.#tree = this.#picture.tree;
    this.#history = history;
    this.#naming = naming;
  }

  /** The commits in which `root` may have had another state, newest first. Those with today's state are skipped. */
  async commitsWithOtherState(root: Root): Promise<readonly string[]> {
    if (this.#changes.length === 0) return [];
    const mayMove = await this.#testFor(root);
    const commits: string[] = [];
    for (const change of this.#changes) {
      const isCandidate = (await this.#isRedefined(root, change)) || (await mayMove(change));
      if (isCandidate && (await this.#history.hadRoot(change.before, pathOf(root)))) commits.push(change.before);
    }
    const location = commits.length > 0 ? (await loadRoot(root, new Set(), "graph")).location : undefined;
    if (location === undefined) return commits;
    // Each commit must be checked out and evaluated, so bisect. The two ends settle most cases.
    const hasSameState = (index: number) => this.#hadState(root, location, commits[index] ?? "");
    if (!(await hasSameState(0))) return commits;
    let [same, other] = [0, commits.length - 1];
    if (other === 0 || (await hasSameState(other))) return [];
    while (other - same > 1) {
      const middle = Math.floor((same + other) / 2);
      if (await hasSameState(middle)) same = middle;
      else other = middle;
    }
    return commits.slice(other);
  }

  async #hadState(root: Root, location: StateLocation, commit: string): Promise<boolean> {
    const found = await this.#history.at(commit, pathOf(root));
    const old = found.kind === "found" ? found.roots.find(({ name }) => name === root.name) : undefined;
    const earlier = old && (await loadRoot(old, new Set(), "graph")).location;
    if (found.kind !== "found" || earlier === undefined) return false;
    if (isSameLocation(location, earlier)) return true;
    // A relative path to a local state leads into the commit's copy.
    const { file } = location;
    return (
      !!file &&
      !!earlier.file &&
      path.relative(found.directory, earlier.file) === path.relative(this.#naming.base, file)
    );
  }

  /** A test of whether a change may have moved the root's state, other than through the roots file. */
  async #testFor(root: Root): Promise<(change: Change) => Promise<boolean> | boolean> {
    const literal = root.unit ? undefined : literalFilesOf(root, this.#tree);
    if (literal !== undefined) return (change) => this.#changesLiteralBackend(root, literal, change);
    // A program, a local value or a function can compute the backend from anything that the root reads.
    const files = await this.#picture.filesOf(root);
    return (change) => files.doubt !== undefined || this.#indexOf(change).index.readBy(files, []).length > 0;
  }

  async #changesLiteralBackend(root: Root, own: ReadonlySet<string>, change: Change): Promise<boolean> {
    const { settings, backendConfig = [], options } = root;
    const { index, configurations } = this.#indexOf(change);
    const named = [...(settings.filesRead ?? []), ...backendConfig.filter((each) => path.isAbsolute(each))];
    if (named.some((file) => index.hasChangeIn(file))) return true;
    const linked = [...own].map((file) => this.#spelledPathOf(file)).filter((file) => change.files.has(file));
    const changed = new Set([...(configurations.get(path.resolve(options.directory)) ?? []), ...linked]);
    if (changed.size === 0 || !(await this.#history.hadRoot(change.before, pathOf(root)))) return false;
    for (const file of changed) {
      const texts = [(await this.#history.fileAt(change.before, file)) ?? "", textOfFile(file)] as const;
      if (!texts.every((text) => hasNoBackend(text, file)) && !haveSameBackend(...texts, file)) return true;
    }
    return false;
  }

  async #isRedefined(root: Root, change: Change): Promise<boolean> {
    const file = path.join(this.#naming.base, rootsFileName);
    if (!change.files.has(file)) return false;
    const finding =
      this.#redefined.get(change) ??
      this.#history
        .rootsFileAt(change.before)
        .then((text) => rootsAffectedByFileChange(text, textOfFile(file), this.#naming, this.#roots));
    this.#redefined.set(change, finding);
    return (await finding).includes(root);
  }

  #indexOf(change: Change): IndexedChange {
    const known = this.#indexes.get(change);
    if (known !== undefined) return known;
    const files = [...change.files].map((file) => this.#realPathOf(file));
    const modules = this.#roots.flatMap(({ unit, options, modules }) => [
      unit?.directory ?? path.resolve(options.directory),
      ...modules,
    ]);
    const index = new ChangeIndex({ top: this.#realPathOf(change.top), files }, modules, this.#tree);
    const configurations = Map.groupBy([...change.files].filter(isConfigurationFile), (file) => path.dirname(file));
    this.#indexes.set(change, { index, configurations });
    return { index, configurations };
  }

  /** Resolve the links above the roots file. Git reports no path that leads through another. */
  #realPathOf(file: string): string {
    const { base } = this.#naming;
    return path.resolve(this.#tree.follow(base).target, path.relative(base, file));
  }

  #spelledPathOf(real: string): string {
    const { base } = this.#naming;
    return path.resolve(base, path.relative(this.#tree.follow(base).target, real));
  }
}

/** The real paths of a root's configuration files, if its backend has only literal arguments. */
function literalFilesOf(root: Root, tree: Picture["tree"]): ReadonlySet<string> | undefined {
  const directory = tree.follow(path.resolve(root.options.directory)).target;
  const files = [...tree.entriesOf(directory).keys()]
    .filter(isConfigurationFile)
    .map((name) => path.join(directory, name));
  const isLiteral = (file: string): boolean => {
    const text = textOfFile(file);
    // A backend with an unknown argument is not even equal to itself.
    return hasNoBackend(text, file) || haveSameBackend(text, text, file);
  };
  return files.every(isLiteral) ? new Set(files.map((file) => realPath(file) ?? file)) : undefined;
}

/** False if only loading the file can tell: for a program, and for the relative path that Git stores for a link. */
function hasNoBackend(text: string, file: string): boolean {
  if (text === "") return true;
  if (isScriptFile(file) || /^[\w./-]+$/.test(text)) return false;
  const { backends, isComplete } = outlineOfFile(Buffer.from(text), file);
  return isComplete && backends.length === 0;
}
