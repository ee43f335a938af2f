// Node's modules as users' code gets them, where the originals would escape its environment, its output or its end.
import { existsSync } from "node:fs";
import nodeModule, { createRequire } from "node:module";
import path from "node:path";
import { Duplex } from "node:stream";
import { fileURLToPath } from "node:url";
import { isRecord } from "@landform/diagnostics";
import type { BackgroundWork } from "../background-work.js";
import { hostEnvironment, scopedFormOf } from "../isolation/environment.js";
import type { Isolation } from "../isolation/isolation.js";
import type { OwnDirectory } from "../isolation/own-directory.js";
import type { Callable } from "../operations.js";
import { type ChildOptions, childOptionsIn, withChildOptions } from "./child-arguments.js";
import { type Around, withMembers, wrapped } from "./wrapped-functions.js";

export interface BuiltInOptions {
  readonly isolation: Isolation;
  /** The code's own. */
  readonly process: NodeJS.Process;
  readonly work: BackgroundWork | undefined;
  readonly directory: OwnDirectory | undefined;
  readonly onRead: ((file: string) => void) | undefined;
}

const nativeRequire = createRequire(import.meta.url);

const readsFile =
  /^(?:access|copyFile|cp|createReadStream|exists|l?stat|open(?:AsBlob|dir)?|promises|read(?:File|dir|link))(?:Sync)?$/;

/** Async hooks do not report when the requests of these functions end. */
const untrackedRequests: Readonly<Record<string, RegExp>> = {
  "node:crypto":
    /^(?:checkPrime|generate(?:Key|KeyPair|Prime)|hkdf|pbkdf2|random(?:Bytes|Fill|Int)|scrypt|sign|verify)$/,
  "node:dns": /^(?:lookupService|resolve|reverse)/,
  "node:zlib": /^(?:create)?(?:brotli|deflate|gunzip|gzip|inflate|unzip|zstd)(?:raw|compress|decompress)?$/i,
};

export class BuiltInModules {
  readonly #options: BuiltInOptions;
  readonly #requireFor: (file: string) => object;
  readonly #loaded = new Map<string, unknown>();

  constructor(options: BuiltInOptions, requireFor: (file: string) => object) {
    this.#options = options;
    this.#requireFor = requireFor;
  }

  /** `id` starts with `node:`. */
  load(id: string): unknown {
    const { isolation, directory } = this.#options;
    if (isolation.kind === "host") return nativeRequire(id);
    if (!this.#loaded.has(id)) {
      const form = this.#formOf(id, nativeRequire(id));
      this.#loaded.set(id, directory?.builtIn(id, form) ?? form);
    }
    return this.#loaded.get(id);
  }

  /** What an inline program calls in place of a function of Node that it has imported before it ran. */
  adapt(callee: Callable): Callable | undefined {
    return scopedFormOf(callee);
  }

  /** What an inline program gets for a variable around it: its own `process` and `env` in place of Node's. */
  ownForm(value: unknown): unknown {
    const { process } = this.#options;
    return value === globalThis.process ? process : value === hostEnvironment() ? process.env : value;
  }

  #formOf(id: string, exports: object): object {
    const { process, work, onRead } = this.#options;
    if (id === "node:process") return process;
    if (id === "node:os" || id === "node:worker_threads")
      return withMembers(exports, /^(?:homedir|tmpdir|Worker)$/, (original) => scopedFormOf(original) ?? original);
    if (id === "node:child_process")
      return withMembers(exports, /^(?:exec|fork|spawn)/, (original, name) => wrapped(original, this.#child(name)));
    if (id === "node:module") {
      const create = (file: string | URL): object =>
        this.#requireFor(String(file).startsWith("file:") ? fileURLToPath(file) : String(file));
      return new Proxy(nodeModule, {
        get: (all, name) => (name === "createRequire" ? create : Reflect.get(all, name)),
      });
    }
    if (onRead !== undefined && id.startsWith("node:fs")) return reportingReads(exports, onRead);
    const names = untrackedRequests[id];
    if (work === undefined || names === undefined) return exports;
    return withMembers(exports, names, (original) => wrapped(original, countingAs(work)));
  }

  #child(name: string): Around {
    const { process, work, directory, onRead } = this.#options;
    return (call, args) => {
      const [command, ...rest] = args;
      const options = childOptionsIn(args);
      const lists = rest.filter(Array.isArray);
      const program = name === "fork" ? (options.execPath ?? process.execPath) : command;
      if (String(program).includes(process.execPath) && !existsSync(process.execPath)) {
        const error = new Error("This starts Node, which the landform executable cannot do. Put node on the PATH.");
        work?.fail(error);
        throw error;
      }
      const cwd = path.resolve(directory?.path ?? "", pathOf(options.cwd) ?? "");
      // What a child reads shows only in its arguments. A pattern stands for its directory.
      for (const text of onRead ? [command, ...lists.flat()].map(String) : [])
        for (const word of [text, ...text.split(/[\s"'<=;|]+/)])
          onRead?.(path.resolve(cwd, word.replace(/[^/\\]*[*?].*/s, "")));
      const own = {
        env: options.env ?? process.env,
        ...(directory && { cwd }),
        ...(name === "fork" && { execPath: program }),
      };
      return call(withChildOptions(args, { ...options, ...own, ...redirectedOutput(options, name) }));
    };
  }
}

/** Standard output belongs to the command, whose JSON a child would break. It gets standard error in its place. */
function redirectedOutput({ stdio, silent }: ChildOptions, name: string): ChildOptions {
  const inheritsAll = stdio === "inherit" || (name === "fork" && !stdio && !silent);
  if (inheritsAll) return { stdio: ["inherit", 2, "inherit", ...(name === "fork" ? ["ipc"] : [])] };
  if (!Array.isArray(stdio)) return {};
  const isOutput = (target: unknown, index: number): boolean =>
    (target === "inherit" ? index : isRecord(target) ? target.fd : target) === 1;
  return { stdio: stdio.map((target: unknown, index) => (isOutput(target, index) ? 2 : target)) };
}

function reportingReads(exports: object, onRead: (file: string) => void): object {
  return withMembers(exports, readsFile, (original, name) =>
    name === "promises"
      ? reportingReads(original, onRead)
      : wrapped(original, (call, args) => {
          const file = pathOf(args[0]);
          const isWriting = name.startsWith("open") && /^[wa]/.test(String(args[1]));
          if (file !== undefined && !isWriting) onRead(path.resolve(file));
          return call(args);
        }),
  );
}

function pathOf(given: unknown): string | undefined {
  if (given instanceof URL) return fileURLToPath(given);
  return typeof given === "string" || Buffer.isBuffer(given) ? String(given) : undefined;
}

/** Makes `work` wait for the callback of a call, or for the stream that it returns. */
function countingAs(work: BackgroundWork): Around {
  return (call, args) => {
    const callback = args.at(-1);
    if (typeof callback !== "function") {
      const result = call(args);
      if (result instanceof Duplex) work.waitWhile(() => isTransforming(result));
      return result;
    }
    const finish = (...results: unknown[]): void => {
      work.end();
      callback(...results);
    };
    const result = call(args.with(-1, finish));
    work.begin();
    return result;
  };
}

/** A stream that nothing reads stops when its buffer is full, and never ends. */
function isTransforming(stream: Duplex): boolean {
  if (stream.destroyed) return false;
  if (stream.readableFlowing === null)
    return stream.writableLength > 0 && stream.readableLength < stream.readableHighWaterMark;
  return stream.writableLength > 0 || (stream.writableEnded && !stream.readableEnded);
}
