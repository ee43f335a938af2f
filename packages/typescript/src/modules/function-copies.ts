import { realpathSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { copyDirective, type Original, originalName } from "../instrument/function-copy.js";
import type { Loader } from "../loader.js";
import type { Callable, Origin } from "../operations.js";
import { closureOf, hiddenMembersOf } from "./closures.js";
import { copyMembers } from "./copied-members.js";
import { dependsOnLandform, packageDirectory } from "./packages.js";

/** Compiles checked copies of the functions that Node has loaded: an inline program, and what it calls. */
export class FunctionCopies {
  readonly #loader: Loader;
  readonly #file: string;
  readonly #known = new Map<object, { readonly origin: Origin; readonly copy?: Callable }>();
  readonly #originals = new Map<unknown, Callable>();
  readonly #proxies = new WeakMap<object, object>();
  readonly #forLandform = new Map<string, boolean>();
  #ownDirectory: string | undefined;

  /** `file` is the name that diagnostics give the first function, which is the program. */
  constructor(loader: Loader, file: string) {
    this.#loader = loader;
    this.#file = file;
  }

  /** `undefined` for a function of Node or of a package. Throws if a copy would not behave alike. */
  copyOf(callee: Callable): Callable | undefined {
    const known = this.#known.get(callee) ?? this.#examine(callee);
    this.#known.set(callee, known);
    return known.copy;
  }

  originOf(callee: object): Origin {
    return this.#known.get(callee)?.origin ?? "builtIn";
  }

  /** The function that `copy` was made from, or `copy` itself. */
  readonly originalOf = (copy: unknown): unknown => this.#originals.get(copy) ?? copy;

  /** Whether landform's own code is in other files than the program, as it is unless the two are bundled together. */
  get isApart(): boolean {
    return this.#ownDirectory !== undefined;
  }

  /** Whether a file is the user's own, or in a package of components. */
  isUsersFile(file: string): boolean {
    if (this.#ownDirectory !== undefined && file.startsWith(this.#ownDirectory)) return false;
    const installed = packageDirectory(file.replaceAll(path.sep, "/"));
    if (installed === undefined) return true;
    const isOurs = this.#forLandform.get(installed) ?? dependsOnLandform(installed);
    this.#forLandform.set(installed, isOurs);
    return isOurs;
  }

  /** A proxy of the same target whose traps are their `checkedForm`, or `proxy` if those are the same. */
  proxyLike(proxy: object, checkedForm: (trap: unknown) => unknown): object {
    const known = this.#proxies.get(proxy);
    if (known !== undefined) return known;
    const { "[[Target]]": target, "[[Handler]]": given } = hiddenMembersOf(proxy, "internalProperties");
    const handler: object = Object(given);
    const traps = Object.getOwnPropertyNames(Reflect).flatMap((name) => {
      const trap: unknown = Reflect.get(handler, name);
      const copy = checkedForm(trap);
      return isCallable(copy) ? [{ name, isCopy: copy !== trap, bound: copy.bind(handler) }] : [];
    });
    const result = traps.some(({ isCopy }) => isCopy)
      ? new Proxy(Object(target), Object.fromEntries(traps.map(({ name, bound }) => [name, bound])))
      : proxy;
    this.#proxies.set(proxy, result);
    return result;
  }

  #examine(callee: Callable): { readonly origin: Origin; readonly copy?: Callable } {
    const isProgram = this.#known.size === 0;
    if (this.#loader.modules.originOf(callee) === "package" && !Object.hasOwn(callee, "caller"))
      return { origin: "package" };
    const { file, isBuiltIn, variables } = closureOf(callee);
    if (isBuiltIn) return { origin: "builtIn" };
    if (isProgram) this.#ownDirectory = ownDirectoryApartFrom(file ?? "");
    else if (!this.isUsersFile(file ?? "")) {
      const isInstalled = packageDirectory(file?.replaceAll(path.sep, "/") ?? "") !== undefined;
      return { origin: isInstalled ? "package" : "builtIn" };
    }
    const text = Function.prototype.toString.call(callee);
    if (!text.startsWith("class") && /\bsuper\s*[.[]|\.#\w/.test(text)) {
      throw new Error(
        `An inline program cannot call the method ${callee.name}, which uses "super" or a private member. Call it before open, or load its file inside of the program, with await import(...).`,
      );
    }
    this.#known.set(callee, { origin: "checked" });
    const name = isProgram ? this.#file : `${this.#file} (${callee.name || "function"} ${this.#known.size})`;
    const originalFile = file ?? path.resolve(this.#file);
    // Beside the original, so that relative imports and assets are found.
    const filename = `${originalFile}.${this.#known.size}.cjs`.replaceAll(path.sep, "/");
    this.#loader.files.addEntry(filename, name, Buffer.from(text));
    const original: Original = {
      self: callee,
      base: Object.getPrototypeOf(callee),
      meta: importMetaOf(originalFile),
      privateFields: /\bstatic\s*#/.test(text) ? hiddenMembersOf(callee, "privateProperties") : {},
      of: this.originalOf,
    };
    const copy = this.#compile(filename, text, [...variables.keys()])(original, ...variables.values());
    if (!isCallable(copy)) return { origin: "builtIn" };
    this.#originals.set(copy, callee);
    copyMembers(callee, copy, text);
    return { origin: "checked", copy };
  }

  /** Captured variables become constants, because an assignment to the copy would be lost. */
  #compile(filename: string, text: string, names: readonly string[]): Callable {
    const source = `"${copyDirective}"; module.exports = (${originalName}, ...captured$) => { const [${names.join(", ")}] = captured$; return ${expressionOfFunction(text)}; };`;
    return Object(this.#loader.modules.requireSource(filename, source));
  }
}

/** landform runs from its packages, or from one directory of bundles. */
function ownDirectoryApartFrom(programFile: string): string | undefined {
  const own = closureOf(ownDirectoryApartFrom).file ?? "";
  const directory = own.replace(/(?:typescript[/\\](?:src|lib)[/\\]modules[/\\])?[^/\\]*$/, "");
  return programFile.startsWith(directory) ? undefined : directory;
}

function importMetaOf(filename: string): object {
  const isMain = (): boolean => process.argv[1] !== undefined && realpathSync(process.argv[1]) === filename;
  return {
    url: pathToFileURL(filename).href,
    filename,
    dirname: path.dirname(filename),
    get main(): boolean | undefined {
      return "main" in import.meta ? isMain() : undefined;
    },
  };
}

/** The text of a method is not an expression. */
export function expressionOfFunction(text: string): string {
  const isExpression = /^(?:class\b|(?:async\s*)?(?:function\b|\(|[\w$]+\s*=>))/.test(text);
  if (isExpression) return `(${text}\n)`;
  if (/^get\s+[^\s(]/.test(text)) return `Object.values(Object.getOwnPropertyDescriptors({ ${text}\n}))[0].get`;
  return `Object.values({ ${text}\n})[0]`;
}

function isCallable(value: unknown): value is Callable {
  return typeof value === "function";
}
