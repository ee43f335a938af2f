import path from "node:path";

export interface LoadedFile {
  exports: unknown;
}

/** The modules of one module system by their ids, from the moment that their code starts. */
export class LoadedFiles {
  readonly #modules = new Map<string, LoadedFile>();
  readonly #kept = new Set<string>();

  /** What code gets as `require.cache`. A file that it deletes there is loaded again. */
  readonly requireCache: object = new Proxy(
    {},
    {
      get: (_, name) => this.#modules.get(idOf(name)),
      has: (_, name) => this.#modules.has(idOf(name)),
      set: (_, name, module) => Boolean(this.#modules.set(idOf(name), module)),
      deleteProperty: (_, name) => {
        if (!this.#kept.has(idOf(name))) this.delete(idOf(name));
        return true;
      },
      ownKeys: () => [...this.#modules.keys()].filter((id) => path.isAbsolute(id)).map((id) => path.normalize(id)),
      getOwnPropertyDescriptor: (_, name) => {
        const value = this.#modules.get(idOf(name));
        return value && { value, enumerable: true, configurable: true, writable: true };
      },
    },
  );

  get(id: string): LoadedFile | undefined {
    return this.#modules.get(id);
  }

  set(id: string, module: LoadedFile): void {
    this.#modules.set(id, module);
  }

  delete(id: string): void {
    this.#modules.delete(id);
  }

  /** This file runs once, also if code clears the cache. */
  keep(id: string): void {
    this.#kept.add(id);
  }
}

function idOf(name: PropertyKey): string {
  return String(name).replaceAll(path.sep, "/");
}
