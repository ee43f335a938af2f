// The engine calls a program's functions after the program has ended. These must not read a file that it changed meanwhile.
import { AsyncLocalStorage } from "node:async_hooks";
// oxlint-disable-next-line no-restricted-imports -- only to recognize its functions when a program calls them
import childProcess from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

/** A point in the run of a program. */
export interface Moment {
  /** How many changes came before. */
  readonly changes: number;
  readonly timeMs: number;
}

/** `mayBeRelative`: the path was relative, or the code has asked for the working directory. */
export type OnRead = (file: string, mayBeRelative: boolean) => void;

/** The code starts a process in the working directory, or writes to a relative path. */
export type OnCwdUse = (use: "process" | "write") => void;

interface Reading {
  readonly since: Moment;
  stale?: string;
}

/** File systems take their times from a clock that lags by up to one tick of the kernel. */
const clockLagMs = 20;

/** Records the files that a program changes. Its calls of Node give their exact order, and times cover other writers. */
export class FileChanges {
  /** The absolute paths that the code has read or looked for. */
  readonly read = new Set<string>();
  /** Absolute paths. `undefined` stands for a child process or a write to a descriptor, which may change any file. */
  readonly #changes: (string | undefined)[] = [];
  readonly #watchers = new Map<object, object>();
  readonly #readings = new AsyncLocalStorage<Reading>();
  #running = 0;
  #endMs = Number.POSITIVE_INFINITY;
  #knowsCwd = false;
  readonly #onRead: OnRead | undefined;
  readonly #onCwdUse: OnCwdUse | undefined;

  /** `onRead` gets the absolute path of each file that is read, and of each word that is passed to a process. */
  constructor(onRead?: OnRead, onCwdUse?: OnCwdUse) {
    this.#onCwdUse = onCwdUse;
    this.#onRead = onRead;
  }

  now(): Moment {
    return { changes: this.#changes.length, timeMs: Date.now() + 1 };
  }

  /** Whether the code has learned the working directory. */
  get knowsCwd(): boolean {
    return this.#knowsCwd;
  }

  noteCwd(): void {
    this.#knowsCwd = true;
  }

  /** The code starts a worker, whose reads nobody sees, and may have told it the working directory. */
  noteWorker(): void {
    if (this.#knowsCwd) this.#onCwdUse?.("process");
  }

  /** The code calls `path.resolve`, which uses the working directory unless a part is absolute. */
  noteResolve(parts: readonly unknown[]): void {
    this.#knowsCwd ||= parts.every(isRelativePath);
  }

  /** The program has ended. What changes from now on, such as the file of a resource, is not its doing. */
  end(): void {
    this.#endMs = Date.now() + 1;
  }

  /** `callee`, reporting the files that it uses if it is a function of `node:fs` or `node:child_process`. */
  watched<Callee extends object>(callee: Callee): Callee;
  watched(callee: object): object {
    const name = fileFunctions().get(callee);
    if (name === undefined || typeof callee !== "function") return callee;
    const watcher =
      this.#watchers.get(callee) ??
      new Proxy(callee, {
        apply: (target, receiver, args: unknown[]): unknown => {
          this.note(name, args);
          return Reflect.apply(target, receiver, args);
        },
      });
    this.#watchers.set(callee, watcher);
    return watcher;
  }

  /** Report a call of the function of that name, without its `Sync`. */
  note(name: string, args: readonly unknown[]): void {
    const { reads, writes } = filesUsed(name, args);
    if (this.#endMs === Number.POSITIVE_INFINITY) this.#changes.push(...writes);
    if (this.#onRead && startsProcess.test(name)) for (const file of pathsPassed(args)) this.#onRead(file, false);
    if (startsProcess.test(name) && this.#startsInCwd(args)) this.#onCwdUse?.("process");
    const isRelative = isRelativePath(args[0]);
    if (writes[0] !== undefined && isRelativePath(writesSecond.test(name) ? args[1] : args[0]))
      this.#onCwdUse?.("write");
    for (const file of reads) this.read.add(file);
    for (const file of reads) this.#onRead?.(file, isRelative || this.#knowsCwd);
    const reading = this.#readings.getStore();
    if (reading === undefined) return;
    const stale = startsProcess.test(name)
      ? this.#namedBy(args, reading.since)
      : reads.find((file) => this.hasChanged(file, reading.since));
    if (stale !== undefined) reading.stale ??= stale;
  }

  /** Packages such as execa pass the working directory on if they get none. */
  #startsInCwd(args: readonly unknown[]): boolean {
    const cwd: unknown = args.map((each) => Object(each).cwd).find(Boolean);
    return cwd === undefined || isRelativePath(cwd) || (this.#knowsCwd && absolutePath(cwd) === path.resolve());
  }

  /** Await `action`, and give a file that it has read and that the program changed after `since`. */
  async staleReadOf(action: () => Promise<unknown>, since: Moment): Promise<string | undefined> {
    const reading: Reading = { since };
    this.#running++;
    try {
      await this.#readings.run(reading, action);
    } finally {
      // On Node 20, tracking the context slows down every promise of the process.
      if (--this.#running === 0) this.#readings.disable();
    }
    return reading.stale;
  }

  /** Whether the program may have changed `file`, or an entry of that directory, after `since`. */
  hasChanged(file: string, since: Moment): boolean {
    const later = this.#changes.slice(since.changes);
    const covers = (changed: string | undefined): boolean =>
      changed !== undefined && (`${file}${path.sep}`.startsWith(changed + path.sep) || path.dirname(changed) === file);
    if (later.some(covers)) return true;
    const hasOtherWriter = later.includes(undefined);
    const timeMs = changeTimeOf(file) ?? (hasOtherWriter ? changeTimeOf(path.dirname(file)) : undefined) ?? 0;
    return timeMs > since.timeMs - (hasOtherWriter ? clockLagMs : 0) && timeMs <= this.#endMs;
  }

  /** What a child process reads shows only in its arguments. */
  #namedBy(args: readonly unknown[], since: Moment): string | undefined {
    const words = args.flat().flatMap((each) => (typeof each === "string" ? each.split(/[\s"'<=/\\;|]+/) : []));
    return this.#changes.slice(since.changes).find((file) => file !== undefined && words.includes(path.basename(file)));
  }
}

const startsProcess = /^(?:exec|execFile|fork|spawn)$/;
const writesFirst = /^(?:appendFile|createWriteStream|rm|rmdir|truncate|unlink|writeFile)$/;
const writesSecond = /^(?:copyFile|cp|link|symlink)$/;
const readsFirst = /^(?:access|createReadStream|exists|l?stat|open|openAsBlob|opendir|readFile|readdir|readlink)$/;
const writesDescriptor = /^(?:ftruncate|writev?)$/;

function filesUsed(
  name: string,
  [first, second]: readonly unknown[],
): { readonly reads: readonly string[]; readonly writes: readonly (string | undefined)[] } {
  const file = absolutePath(first);
  const isWriting = name === "open" && /[wa+]|^[1-9]/.test(typeof second === "function" ? "" : String(second ?? ""));
  if (isWriting || writesFirst.test(name)) return { reads: [], writes: [file] };
  if (name === "rename") return { reads: [], writes: [file, absolutePath(second)] };
  const reads = file === undefined ? [] : [file];
  if (writesSecond.test(name)) return { reads, writes: [absolutePath(second)] };
  if (readsFirst.test(name)) return { reads, writes: [] };
  return { reads: [], writes: first === 1 || first === 2 ? [] : [undefined] };
}

function pathsPassed(args: readonly unknown[]): readonly string[] {
  const directory = args.map((each) => absolutePath(Object(each).cwd)).find(Boolean) ?? "";
  const words = args.flat().flatMap((each) => (typeof each === "string" ? [each, ...each.split(/[\s"'<=;|]+/)] : []));
  // A pattern stands for its directory.
  return words.map((word) => path.resolve(directory, word.replace(/[^/\\]*[*?].*/s, "")));
}

let functionNames: ReadonlyMap<unknown, string> | undefined;

function fileFunctions(): ReadonlyMap<unknown, string> {
  const kinds = [startsProcess, writesFirst, writesSecond, readsFirst, writesDescriptor, /^rename$/];
  functionNames ??= new Map(
    [fs, fs.promises, childProcess].flatMap((exports) =>
      Object.keys(exports).flatMap((key): [unknown, string][] => {
        const name = key.replace(/Sync$/, "");
        return kinds.some((kind) => kind.test(name)) ? [[Reflect.get(exports, key), name]] : [];
      }),
    ),
  );
  return functionNames;
}

function isRelativePath(given: unknown): boolean {
  return typeof given === "string" && !path.isAbsolute(given);
}

function absolutePath(given: unknown): string | undefined {
  if (given instanceof URL) return given.protocol === "file:" ? path.resolve(fileURLToPath(given)) : undefined;
  return typeof given === "string" || Buffer.isBuffer(given) ? path.resolve(String(given)) : undefined;
}

function changeTimeOf(file: string): number | undefined {
  try {
    return fs.statSync(file).ctimeMs;
  } catch {
    return undefined;
  }
}
