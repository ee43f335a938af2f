// A process has one working directory. Code that needs another gets forms of Node's modules that start there.
import { EventEmitter } from "node:events";
import { realpathSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import type { Scope } from "./isolation/scope.js";
import { withAwaitedCallbacks } from "./modules/adapted-built-ins.js";
import { fileFunctionsIn } from "./modules/files-in-directory.js";
import { withMembers, wrapped } from "./modules/wrapped-functions.js";
import type { UnawaitedWork } from "./unawaited-work.js";

/** The working directory of one loader's code. */
export class OwnDirectory {
  readonly #scope: Scope;
  readonly #work: UnawaitedWork;
  #path: string;

  constructor(directory: string, scope: Scope, work: UnawaitedWork) {
    this.#work = work;
    this.#path = realpathSync(directory);
    this.#scope = scope;
  }

  /** Absolute, without symbolic links. */
  get path(): string {
    return this.#path;
  }

  /** What to put before a relative path. Empty if the process is in this directory too. */
  get prefix(): string {
    return this.#path === process.cwd() ? "" : path.join(this.#path, path.sep);
  }

  /** In place of `process.chdir`. */
  change(directory: string): void {
    const target = realpathSync(path.resolve(this.#path, directory));
    // The final separator makes this throw for a file.
    statSync(target + path.sep);
    this.#path = target;
  }

  /** The form of Node's module `id` for this directory. */
  builtIn(id: string, exports: object): object {
    switch (id) {
      case "node:fs":
      case "node:fs/promises":
        return fileFunctionsIn(this, exports);
      case "node:path":
      case `node:path/${nativePaths}`:
        return this.#paths();
      case "node:url":
        return withMembers(exports, /^pathToFileURL$/, (original) =>
          wrapped(original, (call, [file, ...rest]) =>
            call([typeof file === "string" && !path.isAbsolute(file) ? this.prefix + file : file, ...rest]),
          ),
        );
      case "node:child_process":
        return withMembers(exports, /^(?:exec|fork|spawn)/, (original) =>
          wrapped(original, (call, args) => this.#awaited(call(this.#childArguments(args)), "close")),
        );
      case "node:worker_threads":
        return withMembers(exports, /^Worker$/, (original) => this.#worker(original));
      case "node:cluster":
      case "node:sqlite":
      case "node:wasi":
        this.warnOfEscape(`The module ${id}`);
        return exports;
      default:
        return withAwaitedCallbacks(id, exports, this.#work);
    }
  }

  /** Report code that has the directory of the process all the same. `what` starts the sentence. */
  warnOfEscape(what: string): void {
    if (this.prefix === "") return;
    this.#scope.warn(
      "Provider code runs in another directory",
      `${what} resolves relative paths in ${process.cwd()}, not in the provider's working directory, ${this.#path}. Give it absolute paths from path.resolve, run landform in that directory, or use the packed provider.`,
    );
  }

  /** `started` is a process or a Worker, or the result of a call that has waited for one. */
  #awaited<T>(started: T, end: string): T {
    const emitter: unknown = started instanceof Promise ? Reflect.get(started, "child") : started;
    if (emitter instanceof EventEmitter) this.#work.untilEvent(emitter, [end]);
    return started;
  }

  #paths(): object {
    const resolve = (...parts: readonly string[]): string => path.resolve(this.#path, ...parts);
    const relative = (from: string, to: string): string => path.relative(resolve(from), resolve(to));
    const own = { ...path, resolve, relative };
    return Object.assign(own, { [nativePaths]: own });
  }

  /** For `(command, arguments?, options?, callback?)`. */
  #childArguments([command, ...rest]: readonly unknown[]): readonly unknown[] {
    const options = Object(rest.find((each) => typeof each === "object" && each !== null && !Array.isArray(each)));
    const given = options.cwd instanceof URL ? fileURLToPath(options.cwd) : String(options.cwd ?? "");
    return [
      command,
      ...rest.filter(Array.isArray),
      { ...options, cwd: path.resolve(this.#path, given), env: options.env ?? this.#scope.env },
      ...rest.filter((each) => typeof each === "function"),
    ];
  }

  #worker(original: object): object {
    return new Proxy(Object(original), {
      construct: (target, [file, options], type) => {
        this.warnOfEscape("A Worker");
        const isRelative = typeof file === "string" && options?.eval !== true && /^\.\.?[/\\]/.test(file);
        const args = [isRelative ? path.resolve(this.#path, file) : file, options];
        return this.#awaited(withOwnErrors(Reflect.construct(target, args, type)), "exit");
      },
    });
  }
}

/** Node raises the exception of a listener for "exit" outside of its async context, which says whose it is. */
function withOwnErrors(worker: EventEmitter): EventEmitter {
  const emit = worker.emit.bind(worker);
  worker.emit = (event, ...args) => {
    if (event !== "exit") return emit(event, ...args);
    try {
      return emit(event, ...args);
    } catch (error) {
      void Promise.reject(error);
      return true;
    }
  };
  return worker;
}

const nativePaths = process.platform === "win32" ? "win32" : "posix";
