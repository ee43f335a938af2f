import path from "node:path";
import { hole, isConfigurationFile } from "@landform/analysis";
import { ancestorsOf, isWithin, withSlashes } from "@landform/system";
import type { FileTree } from "./file-tree.js";
import type { Reads } from "./reads.js";

/** A list of changed files, as real paths. */
interface ChangedFiles {
  /** The top of the repository. */
  readonly top: string;
  readonly files: readonly string[];
}

/** An index of changed files, for finding those that a root reads, also through symbolic links. */
export class ChangeIndex {
  readonly #tree: FileTree;
  readonly #top: string;
  readonly #files: ReadonlySet<string>;
  /** For each directory, the changed files at any depth below it. */
  readonly #below = new Map<string, string[]>();
  /** The real paths of all roots and of the modules that they call. */
  readonly #modules: ReadonlySet<string>;
  readonly #found = new Map<string, readonly string[]>();

  constructor({ files, top }: ChangedFiles, modules: readonly string[], tree: FileTree) {
    this.#tree = tree;
    this.#top = top;
    this.#files = new Set(files);
    this.#modules = new Set(modules.map((module) => tree.follow(module).target));
    for (const file of files) {
      for (const directory of ancestorsOf(path.dirname(file))) {
        const below = this.#below.get(directory) ?? [];
        below.push(file);
        this.#below.set(directory, below);
      }
    }
  }

  /** The changed files that a root reads. A file in `others` counts only if the root names it explicitly. */
  readBy(
    { modules, paths, mentions }: Pick<Reads, "modules" | "paths" | "mentions">,
    others: readonly string[],
  ): readonly string[] {
    const foreign = new Set(others);
    const isInside = (text: string): boolean => isWithin(this.#tree.follow(knownPathPrefix(text)).target, this.#top);
    return [
      ...[...modules].flatMap((module) => this.#changesInModule(module, foreign)),
      ...[...paths, ...[...mentions].filter(isInside)].flatMap((text) => this.#changesMatchingPath(text)),
    ];
  }

  /** Like `readBy`, but of the files in a module's directory only its configuration counts. */
  namedBy({ modules, paths, mentions }: Pick<Reads, "modules" | "paths" | "mentions">): readonly string[] {
    const configuration = [...modules].flatMap((module) => {
      const { target } = this.#tree.follow(module);
      const names = [...this.#tree.entriesOf(target).keys()].filter(isConfigurationFile);
      const added = (this.#below.get(target) ?? []).filter((file) => path.dirname(file) === target);
      return [...names.map((name) => path.join(target, name)), ...added.filter(isConfigurationFile)];
    });
    const named = {
      modules: new Set<string>(),
      paths: new Set([...paths, ...configuration]),
      mentions: new Set<string>(),
    };
    return [...this.readBy(named, []), ...this.passedOnBy({ modules, mentions })];
  }

  /** The changed files whose paths a root gives to a provider or a program. A module's own directory does not count. */
  passedOnBy({ modules, mentions }: Pick<Reads, "modules" | "mentions">): readonly string[] {
    const others = new Set([...mentions].filter((text) => !modules.has(path.resolve(text))));
    return this.readBy({ modules: new Set(), paths: new Set(), mentions: others }, []);
  }

  /** The nearest directory of a root or a module above a real path. */
  moduleWith(file: string): string | undefined {
    return ancestorsOf(path.dirname(file)).find((each) => this.#modules.has(each));
  }

  /** Whether a changed file is at or below an absolute path, or behind a link there. */
  hasChangeIn(file: string): boolean {
    return this.#changesMatchingPath(file).length > 0;
  }

  #changesInModule(module: string, foreign: ReadonlySet<string>): readonly string[] {
    const { target, links } = this.#tree.follow(module);
    const isOwn = (file: string): boolean => !foreign.has(file) && this.moduleWith(file) === target;
    return [
      ...this.#changedLinksOnPaths([target, ...links]),
      ...(this.#below.get(target) ?? []).filter(isOwn),
      ...this.#linksBelow(target)
        .filter(isOwn)
        .flatMap((link) => this.#changesMatchingPath(link)),
    ];
  }

  /** The changed files at or below a path, which may contain holes: placeholders for its unknown parts. */
  #changesMatchingPath(text: string): readonly string[] {
    const found = this.#found.get(text) ?? this.#search(text, new Set());
    this.#found.set(text, found);
    return found;
  }

  #search(text: string, visited: Set<string>): readonly string[] {
    const known = knownPathPrefix(text);
    const { target, links } = this.#tree.follow(known);
    const way = this.#changedLinksOnPaths([target, ...links]);
    if (visited.has(target)) return way;
    if (known === text) visited.add(target);
    const pattern = regExpForPartlyKnownPath(text.slice(known.length));
    // Git does not list what is behind a link or in a submodule, so assume that something there matches.
    const fits = (file: string): boolean =>
      pattern.test(withSlashes(path.relative(target, file))) || this.#mayBeDirectory(file);
    return [
      ...way,
      ...(this.#below.get(target) ?? []).filter(fits),
      ...this.#linksBelow(target)
        .filter(fits)
        .flatMap((link) => this.#search(link, visited)),
    ];
  }

  #mayBeDirectory(file: string): boolean {
    return this.#tree.entriesOf(this.#tree.follow(file).target).size > 0;
  }

  /** The changed links and submodules on the way to `files`. Git reports each as one file, without its contents. */
  #changedLinksOnPaths(files: readonly string[]): readonly string[] {
    return files.flatMap(ancestorsOf).filter((each) => this.#files.has(each));
  }

  #linksBelow(directory: string): readonly string[] {
    return isWithin(directory, this.#top) ? this.#tree.linksBelow(directory) : [];
  }
}

/** The directories of a path before its first unknown part. */
function knownPathPrefix(text: string): string {
  const first = text.indexOf(hole);
  return first < 0 ? text : text.slice(0, withSlashes(text).lastIndexOf("/", first) + 1);
}

/**
 * A pattern for a relative path with unknown parts, and everything below it. It compares only both ends, in linear
 * time.
 */
function regExpForPartlyKnownPath(rest: string): RegExp {
  const parts = withSlashes(rest)
    .replace(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .split(hole);
  return parts.length === 1 ? /^/ : new RegExp(`^${parts[0]}.*${parts.at(-1)}(?:/|$)`, "s");
}
