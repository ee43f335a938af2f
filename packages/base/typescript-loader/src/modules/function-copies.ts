import { existsSync, readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { copyDirective, type Original, originalName } from "../instrument/function-copy.js";
import { ownDirectory } from "../isolation/own-frames.js";
import type { Loader } from "../loader.js";
import type { Callable, CodeKind } from "../operations.js";
import { type Closure, closureOf, hiddenMembersOf } from "./closures.js";
import { copyMembers } from "./copied-members.js";
import { dependsOnLandform, isDeclaredModule, packageDirectory } from "./packages.js";

/** Compiles checked copies of the functions that Node has loaded: an inline program, and what it calls. */
export class FunctionCopies {
  readonly #loader: Loader;
  readonly #file: string;
  readonly #known = new Map<object, { readonly codeKind: CodeKind; readonly copy?: Callable }>();
  readonly #originals = new Map<unknown, Callable>();
  readonly #proxies = new WeakMap<object, object>();
  readonly #forLandform = new Map<string, boolean>();
  #ownDirectory: string | undefined;

  /** `file` is the name that diagnostics give the first function, which is the program. */
  constructor(loader: Loader, file: string) {
    this.#loader = loader;
    this.#file = file;
  }

  /** `undefined` for a function of Node or of a package. Where a copy would not behave alike, it stops the program. */
  copyOf(callee: Callable): Callable | undefined {
    const known = this.#known.get(callee) ?? this.#examine(callee);
    this.#known.set(callee, known);
    return known.copy;
  }

  codeKindOf(callee: object): CodeKind {
    return this.#known.get(callee)?.codeKind ?? "builtIn";
  }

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

  #examine(callee: Callable): { readonly codeKind: CodeKind; readonly copy?: Callable } {
    const isProgram = this.#known.size === 0;
    if (this.#loader.modules.packages.codeKindOf(callee) === "package" && !Object.hasOwn(callee, "caller"))
      return { codeKind: "package" };
    const { file, isBuiltIn, variables } = closureOf(callee);
    if (isBuiltIn) return { codeKind: "builtIn" };
    if (isProgram) this.#ownDirectory = (file ?? "").startsWith(ownDirectory()) ? undefined : ownDirectory();
    else if (!this.isUsersFile(file ?? "")) {
      const isInstalled = packageDirectory(file?.replaceAll(path.sep, "/") ?? "") !== undefined;
      return { codeKind: isInstalled ? "package" : "builtIn" };
    }
    const text = Function.prototype.toString.call(callee);
    this.#known.set(callee, { codeKind: "checked" });
    const name = isProgram ? this.#file : `${this.#file} (${callee.name || "function"} ${this.#known.size})`;
    const originalFile = file ?? path.resolve(this.#file);
    // Beside the original, so that relative imports and assets are found.
    const filename = `${originalFile}.${this.#known.size}.cjs`.replaceAll(path.sep, "/");
    this.#loader.files.addEntry(filename, name, Buffer.from(text));
    const original = this.#original(callee, text, originalFile, variables);
    const copy = this.#compile(filename, text, variables, original, isNonStrict(originalFile));
    if (!isCallable(copy)) return { codeKind: "builtIn" };
    this.#originals.set(copy, callee);
    copyMembers(callee, copy, text);
    return { codeKind: "checked", copy };
  }

  #original(callee: Callable, text: string, file: string, variables: Closure["variables"]): Original {
    // The name of a declared function is a variable, which may hold a wrapper by now.
    const name = /^(?:async\s+)?function[\s*]+([\w$]+)/.exec(text)?.[1] ?? "";
    return {
      self: variables.get(name) ?? callee,
      base: Object.getPrototypeOf(callee),
      meta: importMetaOf(file),
      privateFields: /\bstatic\s*#/.test(text) ? hiddenMembersOf(callee, "privateProperties") : {},
      of: (copy) => this.#originals.get(copy) ?? copy,
      refuse: (reason) => {
        const error = new Error(`An inline program cannot ${reason}`);
        this.#loader.fail(error);
        throw error;
      },
    };
  }

  /** A function that cannot be compiled by itself gets a copy that stops the program when it is called. */
  #compile(
    filename: string,
    text: string,
    variables: Closure["variables"],
    original: Original,
    isScript: boolean,
  ): unknown {
    const compile = (code: string, scope: Closure["variables"]): unknown => {
      const source = `"${copyDirective}"; module.exports = (${originalName}, ...captured$) => { const [${[...scope.keys()].join(", ")}] = captured$; return ${code}; };`;
      const { modules } = this.#loader;
      const values = Array.from(scope.values(), (value) => modules.builtIns.ownForm(value));
      return Object(modules.requireSource(filename, source, isScript))(original, ...values);
    };
    const refusing = (problem: string): unknown => {
      const reason = `call ${Object(original.self).name || "this function"}, which ${problem}. Call it before open, create its object inside of the program, or load its file there with await import(...).`;
      return compile(`function () { ${originalName}.refuse(${JSON.stringify(reason)}); }`, new Map());
    };
    // As a method of another object, it would compile and find another base.
    if (!text.startsWith("class") && /\bsuper\s*[.[]/.test(text)) return refusing('uses "super"');
    try {
      return compile(expressionOfFunction(text), new Map([...absentNames(text), ...variables]));
    } catch {
      return refusing(/#\w/.test(text) ? "uses a private member" : "does not compile apart from the code around it");
    }
  }
}

function isNonStrict(file: string): boolean {
  const isScript = /\.c?js$/.test(file) && !isDeclaredModule(file) && existsSync(file);
  return isScript && !/^["']use strict["']/m.test(readFileSync(file, "utf8"));
}

/** The copy is CommonJS. An original that is CommonJS too has captured the names that it tests for. */
function absentNames(text: string): readonly (readonly [string, undefined])[] {
  const tests = text.matchAll(/\btypeof[\s(]+(__dirname|__filename|exports|module|require)\b(?!\.)/g);
  return Array.from(tests, ([, name = ""]) => [name, undefined]);
}

function importMetaOf(filename: string): object {
  const [, script = ""] = process.argv;
  return {
    url: pathToFileURL(filename).href,
    filename,
    dirname: path.dirname(filename),
    main: existsSync(script) && realpathSync(script) === filename,
  };
}

/** The text of a method is not an expression. */
function expressionOfFunction(text: string): string {
  const isExpression = /^(?:class\b|(?:async\s*)?(?:function\b|\(|[\w$]+\s*=>))/.test(text);
  if (isExpression) return `(${text}\n)`;
  if (/^get\s+[^\s(]/.test(text)) return `Object.values(Object.getOwnPropertyDescriptors({ ${text}\n}))[0].get`;
  return `Object.values({ ${text}\n})[0]`;
}

function isCallable(value: unknown): value is Callable {
  return typeof value === "function";
}
