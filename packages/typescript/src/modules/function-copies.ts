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
    const base = /^class\b[^{]*\bextends ([\w$]+)/.exec(text)?.[1];
    const values = Array.from(variables, ([key, value]) =>
      key === base && isCallable(value) ? (this.copyOf(value) ?? value) : value,
    );
    const copy = this.#compile(filename, text, [...variables.keys()], callee.name)(...values);
    return isCallable(copy) ? { origin: "checked", copy: Object.assign(copy, callee) } : { origin: "builtIn" };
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

/** The text of a method is not an expression. */
export function expressionOfFunction(text: string): string {
  const isExpression = /^(?:class\b|(?:async\s*)?(?:function\b|\(|[\w$]+\s*=>))/.test(text);
  return isExpression ? `(${text}\n)` : `Object.values({ ${text}\n})[0]`;
}

function isCallable(value: unknown): value is Callable {
  return typeof value === "function";
}
