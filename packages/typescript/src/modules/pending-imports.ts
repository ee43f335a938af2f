import type { LoadedFiles } from "./loaded-files.js";

/** The imports that have not succeeded yet. Another import of such a file must not get its incomplete exports. */
export class PendingImports {
  /** One that has failed stays, so that each import of it fails. */
  readonly #results = new Map<string, Promise<unknown>>();
  /** For each file that is loading, the files that it has waited for. */
  readonly #imported = new Map<string, Set<string>>();
  readonly #loaded: LoadedFiles;

  constructor(loaded: LoadedFiles) {
    this.#loaded = loaded;
  }

  /** Returns `result`, the file's exports or a promise of them. */
  add(id: string, result: unknown): unknown {
    if (!(result instanceof Promise)) return result;
    this.#results.set(id, result);
    const finish = (): void => {
      this.#results.delete(id);
      this.#imported.delete(id);
    };
    result.then(finish, () => this.#imported.delete(id));
    return result;
  }

  /** What an import of `id` has to wait for. As in Node, an import declaration that closes a cycle does not wait. */
  awaitedBy(importer: string, id: string, isStatic: boolean): Promise<unknown> | undefined {
    const result = this.#results.get(id);
    const isAtHand =
      result === undefined ? this.#loaded.get(id) !== undefined : isStatic && this.#reaches(id, importer);
    if (isAtHand) return undefined;
    this.#imported.set(importer, (this.#imported.get(importer) ?? new Set()).add(id));
    return result;
  }

  #reaches(start: string, end: string): boolean {
    const reached = new Set([start]);
    for (const id of reached) for (const next of this.#imported.get(id) ?? []) reached.add(next);
    return reached.has(end);
  }
}
