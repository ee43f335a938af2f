import { type Dirent, readdirSync, readlinkSync } from "node:fs";
import path from "node:path";
import { storedName } from "@landform/system";

/** The result of resolving the symbolic links in a path. */
export interface FollowedPath {
  /** The real path, which need not exist. */
  readonly target: string;
  /** The real paths of the symbolic links on the way. */
  readonly links: readonly string[];
}

const mostLinks = 40;
const neverSearched = /^(?:\.git|\.terraform|\.terragrunt-cache|node_modules)$/;

/** The directories and links on the disk. Each directory is listed once, however many roots ask. */
export class FileTree {
  readonly #listings = new Map<string, ReadonlyMap<string, Dirent>>();
  readonly #parents = new Map<string, FollowedPath>();
  readonly #links = new Map<string, readonly string[]>();

  /** Follow an absolute path as the system would, which resolves `..` after the link before it. */
  follow(file: string): FollowedPath {
    const parent = path.dirname(file);
    const last = path.basename(file);
    if (parent === file) return { target: fileSystemRootOf(file), links: [] };
    // Cache the resolved parent directory, because each root asks for many files in the same directories.
    const start = this.#parents.get(parent) ?? this.follow(parent);
    this.#parents.set(parent, start);
    const links = [...start.links];
    let { target } = start;
    const steps = [last];
    for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
      // Use the name's letter case on disk, because that is how Git reports it.
      const name = this.entriesOf(target).has(step) ? step : storedName(target, step);
      const next = path.join(target, name);
      const named =
        this.entriesOf(target).get(name)?.isSymbolicLink() && links.length < mostLinks && symlinkTarget(next);
      if (named) {
        links.push(next);
        steps.push(...reversedPathSegments(named));
      }
      target = named ? fileSystemRootOf(named) || target : next;
    }
    return { target, links };
  }

  /** The entries of a directory, given by its real path. Empty if it cannot be read. */
  entriesOf(directory: string): ReadonlyMap<string, Dirent> {
    const known = this.#listings.get(directory);
    if (known !== undefined) return known;
    const parent = path.dirname(directory);
    const siblings = parent === directory ? undefined : this.entriesOf(parent);
    // A parent that cannot be listed may still be entered.
    const mayExist = !siblings?.size || siblings.get(path.basename(directory))?.isDirectory() === true;
    const entries = new Map(mayExist ? list(directory).map((entry) => [entry.name, entry]) : []);
    this.#listings.set(directory, entries);
    return entries;
  }

  /** The symbolic links anywhere below a real path. */
  linksBelow(directory: string): readonly string[] {
    const links =
      this.#links.get(directory) ??
      [...this.entriesOf(directory)].flatMap(([name, entry]) => {
        if (neverSearched.test(name)) return [];
        if (entry.isSymbolicLink()) return path.join(directory, name);
        return entry.isDirectory() ? this.linksBelow(path.join(directory, name)) : [];
      });
    this.#links.set(directory, links);
    return links;
  }
}

/** The start of an absolute path, such as `/` or `C:\`, spelled as `realpath` would. Empty for a relative path. */
function fileSystemRootOf(file: string): string {
  const { root } = path.parse(file);
  return root && path.normalize(root).replace(/^[a-z]:/, (drive) => drive.toUpperCase());
}

/** The names in a path, in reverse order. */
function reversedPathSegments(file: string): string[] {
  return file
    .slice(path.parse(file).root.length)
    .split(path.sep === "/" ? "/" : /[\\/]/)
    .reverse();
}

function list(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

function symlinkTarget(link: string): string | undefined {
  try {
    return readlinkSync(link);
  } catch {
    return undefined;
  }
}
