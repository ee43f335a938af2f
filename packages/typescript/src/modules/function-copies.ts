import path from "node:path";
import type { Loader } from "../loader.js";
import type { Callable, Origin } from "../operations.js";
import { closureOf } from "./closures.js";
import { dependsOnLandform, packageDirectory } from "./packages.js";

/** Compiles checked copies of the functions that Node has loaded: an inline program, and what it calls. */
export class FunctionCopies {
  readonly #loader: Loader;
  readonly #file: string;
  readonly #known = new Map<object, { readonly origin: Origin; readonly copy?: Callable }>();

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

  #examine(callee: Callable): { readonly origin: Origin; readonly copy?: Callable } {
    const isProgram = this.#known.size === 0;
    if (this.#loader.modules.originOf(callee) === "package" && !Object.hasOwn(callee, "caller"))
      return { origin: "package" };
    const { file, isBuiltIn, variables } = closureOf(callee);
    if (isBuiltIn) return { origin: "builtIn" };
    const installed = packageDirectory(file?.replaceAll(path.sep, "/") ?? "");
    if (!isProgram && installed !== undefined && !dependsOnLandform(installed)) return { origin: "package" };
    this.#known.set(callee, { origin: "checked" });
    const text = Function.prototype.toString.call(callee);
    const name = isProgram ? this.#file : `${this.#file} (${callee.name || "function"} ${this.#known.size})`;
    // Beside the original, so that relative imports and assets are found.
    const filename = `${file ?? path.resolve(this.#file)}.${this.#known.size}.cjs`.replaceAll(path.sep, "/");
    this.#loader.files.addEntry(filename, name, Buffer.from(text));
    const base = /^class\b[^{]*\bextends ([\w$]+)\s*\{/.exec(text)?.[1];
    const scope = new Map(variables);
    // The name after `extends` is read once, so it need not be among the captured variables.
    const parent: unknown = Object.getPrototypeOf(callee);
    if (base !== undefined && isCallable(parent)) scope.set(base, this.copyOf(parent) ?? parent);
    const copy = this.#compile(filename, text, [...scope.keys()], callee.name)(...scope.values());
    if (!isCallable(copy)) return { origin: "builtIn" };
    copyLaterMembers(callee.prototype, copy.prototype, text);
    return { origin: "checked", copy: Object.assign(copy, callee) };
  }

  /** Captured variables become constants, because an assignment to the copy would be lost. */
  #compile(filename: string, text: string, names: readonly string[], name: string): Callable {
    if (!text.startsWith("class") && /\bsuper\s*[.[]|\.#\w/.test(text)) {
      throw new Error(
        `An inline program cannot call the method ${name}, which uses "super" or a private member. Call it before open, or load its file inside of the program, with await import(...).`,
      );
    }
    const source = `module.exports = (...captured$) => { const [${names.join(", ")}] = captured$; return ${expressionOfFunction(text)}; };`;
    return Object(this.#loader.modules.requireSource(filename, source));
  }
}

/** What has been put on a prototype after its class was declared, as by a mixin, is not in the class's `text`. */
function copyLaterMembers(original: object | undefined, copy: object | undefined, text: string): void {
  if (!original || !copy) return;
  for (const key of Reflect.ownKeys(original)) {
    const member = Reflect.getOwnPropertyDescriptor(original, key) ?? {};
    const code: unknown = member.value ?? member.get ?? member.set;
    if (key === "constructor" || !isCallable(code) || !text.includes(Function.prototype.toString.call(code)))
      Reflect.defineProperty(copy, key, member);
  }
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
