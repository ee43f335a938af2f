import path from "node:path";
import type { ConfigFiles } from "@landform/config";
import type { FileAccess } from "@landform/lang";
import { realPath } from "@landform/system";

/** Contents that a plan reads in place of those on disk, by absolute path. A file need not exist, but its directory must. */
export type UnsavedFiles = ReadonlyMap<string, Uint8Array>;

export const nothingUnsaved: UnsavedFiles = new Map();

/** Finds the unsaved content of a file by any of its names: its own, that of a link to it, or that of a copy. */
export class UnsavedContents {
  /** The paths that a path in a working copy may be a copy of, in falling precedence. */
  originalsOf: (copy: string) => readonly string[] = () => [];
  readonly #files: UnsavedFiles;

  constructor(files: UnsavedFiles) {
    this.#files = files;
  }

  get size(): number {
    return this.#files.size;
  }

  get(file: string): Uint8Array | undefined {
    if (this.#files.size === 0) return undefined;
    const own = path.resolve(file);
    const original = this.originalsOf(own).find((each) => this.#files.has(each) || realPath(each) !== undefined) ?? own;
    return this.#files.get(own) ?? this.#files.get(original) ?? this.#files.get(realPath(original) ?? original);
  }

  /** The names of the unsaved files in a directory. */
  namesIn(directory: string): readonly string[] {
    const places = [path.resolve(directory), ...this.originalsOf(path.resolve(directory))];
    return [...this.#files.keys()].flatMap((file) => (places.includes(path.dirname(file)) ? path.basename(file) : []));
  }
}

export function unsavedConfigFiles(disk: ConfigFiles, files: UnsavedContents | UnsavedFiles): ConfigFiles {
  const unsaved = files instanceof UnsavedContents ? files : new UnsavedContents(files);
  if (unsaved.size === 0) return disk;
  return {
    ...disk,
    async list(directory) {
      const names = await disk.list(directory);
      return names && [...new Set([...names, ...unsaved.namesIn(directory)])];
    },
    read: async (file) => unsaved.get(file) ?? disk.read(file),
  };
}

/** For functions such as `file`. Only files that exist on disk can be replaced for them. */
export function unsavedFileAccess(disk: FileAccess, unsaved: UnsavedContents): FileAccess {
  if (unsaved.size === 0) return disk;
  return { ...disk, read: (file, options) => unsaved.get(file) ?? disk.read(file, options) };
}
