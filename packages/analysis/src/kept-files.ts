import type { ConfigFiles } from "@landform/config";

/** Remembers what `files` returned until it is told of a change, so that unchanged files are read and parsed once. */
export class KeptFiles implements ConfigFiles {
  readonly #files: ConfigFiles;
  readonly #lists = new Map<string, ReturnType<ConfigFiles["list"]>>();
  readonly #contents = new Map<string, ReturnType<ConfigFiles["read"]>>();

  constructor(files: ConfigFiles) {
    this.#files = files;
  }

  list(directory: string): Promise<readonly string[] | undefined> {
    const names = this.#lists.get(directory) ?? this.#files.list(directory);
    this.#lists.set(directory, names);
    return names;
  }

  read(path: string): Promise<Uint8Array | undefined> {
    const content = this.#contents.get(path) ?? this.#files.read(path);
    this.#contents.set(path, content);
    return content;
  }

  async realPath(directory: string): Promise<string | undefined> {
    return this.#files.realPath?.(directory);
  }

  /** The file at `path` was written, created or deleted. */
  forget(path: string): void {
    this.#contents.delete(path);
    this.#lists.clear();
  }
}

/** `files`, with other contents for the paths in `sources`. */
export function withSources(files: ConfigFiles, sources: ReadonlyMap<string, Uint8Array>): ConfigFiles {
  return {
    list: (directory) => files.list(directory),
    read: async (path) => sources.get(path) ?? files.read(path),
    realPath: async (directory) => files.realPath?.(directory),
  };
}
