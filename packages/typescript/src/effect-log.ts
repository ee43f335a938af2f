// A program that runs again only to confirm a result should not rebuild or rewrite what an apply may be reading.
import { promisify } from "node:util";
import { adapted } from "./modules/adapted-built-ins.js";

const fileEffects = "appendFile|chmod|copyFile|cp|link|mkdir|mkdtemp|rename|rm|rmdir|symlink|truncate|unlink|writeFile";

/** By module, the functions whose result is all that their caller learns of them. */
const effects = new Map([
  ["node:child_process", /^(?:exec|execFile|spawn)Sync$/],
  ["node:fs", new RegExp(`^(?:${fileEffects})Sync$`)],
  ["node:fs/promises", new RegExp(`^(?:${fileEffects})$`)],
]);

/** The results of the processes and file operations of one run. */
export class EffectLog {
  /** By the function, and the path or command. */
  readonly #results = new Map<string, unknown[]>();
  readonly #earlier: ReadonlyMap<string, readonly unknown[]> | undefined;

  /** A call that `earlier` has recorded gets that result, and has no effect. */
  constructor(earlier?: EffectLog) {
    this.#earlier = earlier === undefined ? undefined : earlier.#results;
  }

  builtIn(id: string, exports: object): object {
    const names = effects.get(id);
    if (names === undefined) return exports;
    const logged = adapted(exports, names, (original, name) => this.#logged(original, name));
    if (id === "node:fs")
      return Object.defineProperty(logged, "promises", {
        value: this.builtIn("node:fs/promises", Reflect.get(exports, "promises")),
      });
    return adapted(logged, /^exec(?:File)?$/, (original, name) =>
      Object.assign((...args: unknown[]) => original(...args), {
        [promisify.custom]: this.#logged(Reflect.get(original, promisify.custom), name),
      }),
    );
  }

  #logged(original: (...args: unknown[]) => unknown, name: string): object {
    return (...args: unknown[]): unknown => {
      const key = JSON.stringify([name, String(args[0]), args.find(Array.isArray)?.map(String)]);
      const results = this.#results.get(key) ?? [];
      const recorded = this.#earlier?.get(key) ?? [];
      const result = results.length < recorded.length ? recorded[results.length] : original(...args);
      this.#results.set(key, results);
      results.push(result);
      return result;
    };
  }
}
