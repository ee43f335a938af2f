import nodeModule, { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { hostEnvironment } from "../isolation/environment.js";
import { watchModule } from "../isolation/watched-objects.js";
import type { Callable } from "../operations.js";
import { adaptBuiltIn, withOwnEnvironment, withScopedForms, withWatchedFiles } from "./adapted-built-ins.js";
import type { ModuleSystemOptions } from "./module-options.js";

const nativeRequire = createRequire(import.meta.url);

/** The forms of Node's modules, functions and objects that the code of one module system gets. */
export class BuiltInModules {
  readonly #options: ModuleSystemOptions;
  readonly #requireFor: (file: string) => object;

  constructor(options: ModuleSystemOptions, requireFor: (file: string) => object) {
    this.#options = options;
    this.#requireFor = requireFor;
  }

  /** `id` starts with `node:`. Each call makes a new form. */
  load(id: string): unknown {
    const { dryRun, effects, fileChanges, isolation, ownDirectory, runtime, sharesPackages, work } = this.#options;
    if (id === "node:process") return runtime.process;
    watchModule(id, nativeRequire(id));
    const scoped = withScopedForms(id, nativeRequire(id), isolation);
    if (sharesPackages) return isolation.ownsProcess ? nativeRequire(id) : scoped;
    if (id === "node:module") return this.#withOwnRequire();
    if (work === undefined) return ownDirectory?.builtIn(id, scoped) ?? scoped;
    const adapted = adaptBuiltIn(id, withWatchedFiles(id, scoped, fileChanges), work, runtime.process);
    return (dryRun ?? effects)?.builtIn(id, adapted) ?? adapted;
  }

  /** What an inline program calls in place of a function that has no checked copy. */
  adapt(callee: Callable): Callable {
    const { fileChanges, isolation, runtime, work } = this.#options;
    const scoped = isolation.formOf(callee);
    if (scoped !== undefined) return Object(scoped);
    const watched = fileChanges?.watched(callee) ?? callee;
    return work === undefined ? watched : withOwnEnvironment(callee, watched, work, runtime.process);
  }

  /** What an inline program gets for a variable around it: its own `process` and `env` in place of Node's. */
  ownForm(value: unknown): unknown {
    const { process } = this.#options.runtime;
    if (value === globalThis.process) return process;
    return value === hostEnvironment() ? process.env : value;
  }

  #withOwnRequire(): object {
    const ownRequire = (file: string | URL): object =>
      this.#requireFor(String(file).startsWith("file:") ? fileURLToPath(file) : String(file));
    return new Proxy(nodeModule, {
      get: (target, name) => (name === "createRequire" ? ownRequire : Reflect.get(target, name)),
    });
  }
}
