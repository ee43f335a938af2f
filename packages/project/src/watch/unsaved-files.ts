import path from "node:path";
import type { ConfigFiles } from "@landform/config";
import type { FileAccess } from "@landform/lang";

/** Contents that a plan reads in place of those on disk, by absolute path. A file need not exist, but its directory must. */
export type UnsavedFiles = ReadonlyMap<string, Uint8Array>;

export const nothingUnsaved: UnsavedFiles = new Map();

export function unsavedConfigFiles(disk: ConfigFiles, unsaved: UnsavedFiles): ConfigFiles {
  if (unsaved.size === 0) return disk;
  return {
    ...disk,
    async list(directory) {
      const names = await disk.list(directory);
      const added = [...unsaved.keys()].filter((file) => path.dirname(file) === path.resolve(directory));
      return names && [...new Set([...names, ...added.map((file) => path.basename(file))])];
    },
    read: async (file) => unsaved.get(path.resolve(file)) ?? disk.read(file),
  };
}

/** For functions such as `file`. Only files that exist on disk can be replaced for them. */
export function unsavedFileAccess(disk: FileAccess, unsaved: UnsavedFiles): FileAccess {
  if (unsaved.size === 0) return disk;
  return { ...disk, read: (file, limit) => unsaved.get(path.resolve(file)) ?? disk.read(file, limit) };
}
