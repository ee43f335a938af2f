import { existsSync, realpathSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { createJiti, Jiti } from "jiti";
import { type Condition, isEntry, isOwnTypeScript, packageDirectory } from "./packages.js";
import { tsconfigCandidates } from "./tsconfig.js";

/** Finds modules with jiti, which also tries TypeScript's endings and a package's other build. */
export class Resolver {
  readonly #createJiti: typeof createJiti;
  readonly #onRead: ((file: string) => void) | undefined;
  readonly #byDirectory = new Map<string, Jiti>();

  constructor(create: typeof createJiti, onRead: ((file: string) => void) | undefined) {
    this.#createJiti = create;
    this.#onRead = onRead;
  }

  /** A real path with forward slashes, or the name of a module of Node or of `landform`. Throws if there is none. */
  resolve(specifier: string, importer: string, condition: Condition): string {
    if (isBuiltin(specifier)) return `node:${specifier.replace(/^node:/, "")}`;
    if (isEntry(specifier)) return specifier;
    const name = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
    // An optional file that is missing has been looked for all the same.
    if (path.isAbsolute(name)) this.#onRead?.(path.resolve(name));
    const found = withLongTraces(() => this.#find(name, importer, condition));
    const file = (isOwnTypeScript(importer) ? sourceOf(found) : undefined) ?? found;
    this.#onRead?.(path.resolve(file));
    return file.replaceAll(path.sep, "/");
  }

  /** Load through Node, which keeps the module for the life of the process. */
  importShared(specifier: string, parentUrl: string): Promise<unknown> {
    return this.#createJiti(parentUrl, { fsCache: false, interopDefault: false }).import(specifier);
  }

  #find(name: string, importer: string, condition: Condition): string {
    const directory = path.dirname(importer);
    const url = pathToFileURL(path.join(directory, "index.ts")).href;
    const jiti = this.#byDirectory.get(directory) ?? this.#createJiti(url, { fsCache: false, moduleCache: false });
    this.#byDirectory.set(directory, jiti);
    if (name.startsWith(".") || path.isAbsolute(name)) {
      const found = jiti.resolve(name);
      // Node prefers `name.json` and the `main` of a directory to its index.
      return /(?<!index(?:\.\w+)?)$/.test(name) && /[/\\]index\.\w+$/.test(found)
        ? (inNode(name, importer).file ?? found)
        : found;
    }
    for (const candidate of packageDirectory(importer) === undefined ? tsconfigCandidates(name, directory) : []) {
      const found = jiti.esmResolve(candidate, { try: true });
      if (found !== undefined) return fileURLToPath(found);
    }
    // The `imports` of package.json name what tsc would write, which need not exist.
    const source = name.startsWith("#") ? sourceOf(inNode(name, importer).missing ?? "") : undefined;
    return (
      source ?? fileURLToPath(jiti.esmResolve(name, { conditions: ["node", "node-addons", "module-sync", condition] }))
    );
  }
}

/** The resolvers' own frames would push the line of a failed import out of its stack trace. */
function withLongTraces<T>(action: () => T): T {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = Math.max(limit, 50);
  try {
    return action();
  } finally {
    Error.stackTraceLimit = limit;
  }
}

/** The file that Node's `require` finds, or the one that it misses. */
function inNode(name: string, importer: string): { readonly file?: string; readonly missing?: string | undefined } {
  try {
    return { file: createRequire(importer).resolve(name) };
  } catch (error) {
    return { missing: /Cannot find module '(.+)'/.exec(String(error))?.[1] };
  }
}

/** What `tsc` has written beside a file is outdated after each edit, so the source comes first. */
function sourceOf(file: string): string | undefined {
  if (packageDirectory(file.replaceAll(path.sep, "/")) !== undefined || !/\.[cm]?js$/.test(file)) return undefined;
  const source = [file.replace(/js$/, "ts"), file.replace(/js$/, "tsx")].find((each) => existsSync(each));
  return source && realpathSync(source);
}
