// Node and compilers disagree on what an ES module gets from CommonJS, and programs are written for either.
import type { ImportedName } from "../instrument/imports.js";
import { isDeclaredModule } from "./packages.js";

export interface CommonJsImport {
  readonly importer: string;
  readonly specifier: string;
  readonly exports: object;
  /** As compilers make it. It is not changed. */
  readonly namespace: object;
  /** What the importer takes from it by name. */
  readonly names: readonly ImportedName[];
  /** False if it is the CommonJS build of a package whose ES module Node would load. */
  readonly isNodesFile: () => boolean;
  /** `undefined` for a package. */
  readonly warn: ((detail: string) => void) | undefined;
}

/** JavaScript gets what Node gives it. TypeScript gets what `tsc` gives it. */
export class CommonJsImports {
  /** Node copies the exports once, at the first import. */
  readonly #copies = new WeakMap<object, object>();

  namespace(link: CommonJsImport): object {
    if (!/\.[cm]?js$/.test(link.importer)) return withChangesReported(link);
    if (!link.isNodesFile()) return link.namespace;
    const copy = this.#copies.get(link.exports) ?? copyOf(link.exports);
    this.#copies.set(link.exports, copy);
    for (const { name } of link.names) Reflect.get(copy, name);
    const compiled = compiledDefault(link);
    if (compiled === undefined) return copy;
    const members = { ...Object.getOwnPropertyDescriptors(copy), default: { get: compiled, enumerable: true } };
    return Object.defineProperties({}, members);
  }
}

/** A getter is called when its name is first imported or read, because it may load code. */
function copyOf(exports: object): object {
  const isMarked = Reflect.get(exports, "__esModule") === true;
  const names = Array.isArray(exports) ? [] : isMarked ? Object.getOwnPropertyNames(exports) : Object.keys(exports);
  const copy = {};
  for (const name of [...new Set(["default", ...names])].sort()) {
    let member = name === "default" ? { value: exports } : Object.getOwnPropertyDescriptor(exports, name);
    const get = (): unknown => {
      if (member?.get !== undefined) member = { value: Reflect.get(exports, name) };
      return member?.value;
    };
    Object.defineProperty(copy, name, { get, enumerable: true });
  }
  return copy;
}

/** Reads `exports.default`, if the importer is written for a compiler. In Node the default is `module.exports`. */
function compiledDefault(link: CommonJsImport): (() => unknown) | undefined {
  const { importer, specifier, exports, namespace, names, warn } = link;
  const compiled = (): unknown => Reflect.get(namespace, "default");
  if (Reflect.get(exports, "__esModule") !== true || !("default" in exports)) return undefined;
  const { members, isCalled } = names.find(({ name }) => name === "default") ?? {};
  if (members?.includes("default") === true) return undefined;
  // Node would throw.
  if (isCalled === true && typeof exports !== "function") return compiled;
  if (warn === undefined || isDeclaredModule(importer) || members?.every((name) => name in exports)) return undefined;
  return () => {
    if (compiled() !== exports)
      warn(
        `The default import of "${specifier}" is its exports.default here, but all of module.exports in Node. Name this file *.mjs to get Node's, and write .default where you mean that.`,
      );
    return compiled();
  };
}

function withChangesReported({ specifier, exports, namespace, names, isNodesFile, warn }: CommonJsImport): object {
  const first = new Map<PropertyKey, unknown>();
  for (const { name } of names) {
    const member = Object.getOwnPropertyDescriptor(exports, name);
    if (name !== "default" && member?.writable === true) first.set(name, member.value);
  }
  if (warn === undefined || first.size === 0) return namespace;
  return new Proxy(namespace, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (first.has(name) && !Object.is(value, first.get(name)) && isNodesFile())
        warn(
          `"${String(name)}" of "${specifier}" has changed since it was imported. This code gets the new value, but in Node an import from CommonJS keeps the first. Export a function that returns the value.`,
        );
      return value;
    },
  });
}
