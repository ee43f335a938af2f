import { type FSWatcher, readdirSync, realpathSync, type Stats, statSync, watch } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** Events do not arrive from network disks, from some mounts of containers, or for a directory that does not exist yet. */
const pollMs = 1000;
/** A burst of changes has ended when nothing has changed for this long. */
const quietMs = 10;
/** Some editors remove a file before they write it anew. */
const replacingMs = 100;
const longestBurstMs = 2000;
const mostTreeEntries = 5000;
const missing = "missing";

interface Watched {
  readonly kind: "file" | "existence" | "names" | "tree";
  readonly path: string;
  /** Returns a text that differs after every change of interest. */
  readonly stamp: () => string;
  readonly first: string;
  /** Where events about it arrive. */
  readonly directories: () => readonly string[];
}

/**
 * The files that one run of a command has read. Add each before reading it, then wait for `changes`. Files are compared
 * with what they were when added, so a change during the run counts, and it does not matter how an editor saves.
 */
export class WatchedFiles {
  readonly #watched = new Map<string, Watched>();
  #originalsOf: (file: string) => readonly string[] = () => [];

  /** From now on, also watch the paths that each added path may be a copy of. */
  followCopies(originalsOf: (file: string) => readonly string[]): void {
    this.#originalsOf = originalsOf;
  }

  /** Watch the content of a file, which need not exist. */
  file(file: string): void {
    this.#add("file", file, fileStamp, parentsOf);
  }

  /** Watch only whether there is a file, a directory or nothing at a path. */
  existence(file: string): void {
    this.#add("existence", file, (at) => String(statOf(at)?.isDirectory() ?? missing), parentsOf);
  }

  /** Watch the names in a directory: all of them, or those that match `pattern`. */
  names(directory: string, pattern = /^/): void {
    const stamp = (at: string): string =>
      namesIn(at)
        ?.filter((name) => pattern.test(name))
        .join("/") ?? missing;
    this.#add("names", directory, stamp, (at) => [at], pattern.source);
  }

  /**
   * Watch a file, or a directory with all that is below it, from now on: an earlier change no longer counts. Returns a
   * text that differs after each change.
   */
  tree(root: string): string {
    const stamp = (at: string): string => Array.from(treeOf(at), ([file, stats]) => file + stampOf(stats)).join();
    const directories = (at: string): readonly string[] => [
      ...parentsOf(at),
      ...[...treeOf(at)].flatMap(([file, stats]) => (stats.isDirectory() ? [file] : [])),
    ];
    this.#watched.delete(`tree ${path.resolve(root)}`);
    return this.#add("tree", root, stamp, directories).first;
  }

  /** Wait until something has changed and is at rest, and return the absolute paths. There are none after `signal` aborts. */
  async changes(signal: AbortSignal): Promise<readonly string[]> {
    let wake = (): void => {};
    const directories = new Set([...this.#watched.values()].flatMap((each) => each.directories()));
    const watchers = [...directories].flatMap((directory) => listenTo(directory, () => wake()));
    const timer = setInterval(() => wake(), pollMs);
    const onAbort = (): void => wake();
    signal.addEventListener("abort", onAbort);
    try {
      for (let changed = this.#changed(); !signal.aborted; changed = this.#changed()) {
        if (changed.size > 0) {
          changed = await this.#atRest(changed);
          if (changed.size > 0) return [...new Set([...changed].flatMap(([each, stamp]) => changedPaths(each, stamp)))];
        } else {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
          // A log file beside the watched ones can cause thousands of events.
          await sleep(quietMs / 2);
        }
      }
      return [];
    } finally {
      signal.removeEventListener("abort", onAbort);
      clearInterval(timer);
      for (const watcher of watchers) watcher.close();
    }
  }

  #add(
    kind: Watched["kind"],
    given: string,
    stamp: typeof fileStamp,
    directories: typeof parentsOf,
    variant = "",
  ): Watched {
    const at = path.resolve(given);
    for (const original of this.#originalsOf(at)) this.#add(kind, original, stamp, directories, variant);
    const key = `${kind}${variant} ${at}`;
    const watched = this.#watched.get(key) ?? {
      kind,
      path: at,
      stamp: () => stamp(at),
      first: stamp(at),
      directories: () => directories(at),
    };
    this.#watched.set(key, watched);
    return watched;
  }

  /** What differs from its first stamp, with its present one. */
  #changed(): ReadonlyMap<Watched, string> {
    const stamps = Array.from(this.#watched.values(), (each) => [each, each.stamp()] as const);
    return new Map(stamps.filter(([{ first }, stamp]) => stamp !== first));
  }

  async #atRest(first: ReadonlyMap<Watched, string>): Promise<ReadonlyMap<Watched, string>> {
    const deadline = Date.now() + longestBurstMs;
    for (let before = first; ;) {
      const isBeingReplaced = [...before.values()].some((stamp) => stamp === missing || stamp.startsWith("0 bytes"));
      await sleep(isBeingReplaced ? replacingMs : quietMs);
      const now = this.#changed();
      const isSame = now.size === before.size && [...now].every(([each, stamp]) => before.get(each) === stamp);
      if (isSame || Date.now() > deadline) return now;
      before = now;
    }
  }
}

/** For the names in a directory, those that have come or gone. */
function changedPaths({ kind, path: at, first }: Watched, stamp: string): readonly string[] {
  if (kind !== "names" || first === missing || stamp === missing) return [at];
  const [before, now] = [new Set(first.split("/")), new Set(stamp.split("/"))];
  const names = [...before, ...now].filter((name) => name !== "" && before.has(name) !== now.has(name));
  return names.map((name) => path.join(at, name));
}

function listenTo(directory: string, listener: () => void): readonly FSWatcher[] {
  try {
    return [watch(directory, listener).on("error", listener)];
  } catch {
    // The directory is missing, or the system's limit of watches is reached. Polling covers both.
    return [];
  }
}

/** The directory of a file, and that of its target if it is a link. */
function parentsOf(file: string): readonly string[] {
  try {
    return [path.dirname(file), path.dirname(realpathSync.native(file))];
  } catch {
    return [path.dirname(file)];
  }
}

function fileStamp(file: string): string {
  const stats = statOf(file);
  return stats === undefined ? missing : stampOf(stats);
}

/** The times of a directory change with each swap file of an editor, and those of a device with each use. */
function stampOf(stats: Stats): string {
  return stats.isFile() ? `${stats.size} bytes ${stats.ino} ${stats.mtimeMs} ${stats.ctimeMs}` : "not a file";
}

/** `root` and what is below it, nearest first, without hidden files, backups and the contents of `node_modules`. */
function treeOf(root: string): ReadonlyMap<string, Stats> {
  const found = new Map<string, Stats>();
  const waiting = [root];
  for (const file of waiting) {
    const stats = statOf(file);
    if (stats !== undefined) found.set(file, stats);
    if (stats?.isDirectory() !== true || path.basename(file) === "node_modules") continue;
    const names = namesIn(file)?.filter((name) => !/^[.#]|~$/.test(name)) ?? [];
    waiting.push(...names.slice(0, mostTreeEntries - waiting.length).map((name) => path.join(file, name)));
  }
  return found;
}

function statOf(file: string): Stats | undefined {
  try {
    return statSync(file, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

function namesIn(directory: string): readonly string[] | undefined {
  try {
    return readdirSync(directory).sort();
  } catch {
    return undefined;
  }
}
