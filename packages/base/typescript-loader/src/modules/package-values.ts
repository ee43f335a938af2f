import { type CodeKind, codeKindMark } from "../operations.js";

/** Tells which functions and objects come from the packages that one module system has loaded. */
export class PackageValues {
  /** The texts of the files that have run without being compiled. */
  readonly #scripts: string[] = [];
  readonly #exported = new WeakSet<object>();

  addScript(source: string): void {
    this.#scripts.push(source);
  }

  /** Settings are looked for three levels deep, as in `client.defaults.headers.common`. */
  addExports(value: unknown, depth = 3): void {
    if (Object(value) !== value || this.#exported.has(Object(value))) return;
    this.#exported.add(Object(value));
    if (depth === 0) return;
    for (const member of Object.values(Object.getOwnPropertyDescriptors(value)))
      if (member.enumerable === true) this.addExports(member.value, depth - 1);
  }

  isExported(object: object): boolean {
    return this.#exported.has(object);
  }

  codeKindOf(value: object): CodeKind {
    const text = Function.prototype.toString.call(value);
    if (text.includes(codeKindMark("checked"))) return "checked";
    if (text.endsWith("[native code] }")) return "builtIn";
    // Node's own functions are strict. Others that no file contains were made by `new Function`.
    const isPackage = Object.hasOwn(value, "caller") || text.includes(codeKindMark("package"));
    return isPackage || this.#scripts.some((source) => source.includes(text)) ? "package" : "builtIn";
  }
}
