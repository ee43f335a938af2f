import { lstatSync, readdirSync, readFileSync, readlinkSync, type Stats } from "node:fs";
import path from "node:path";
import { type AddEntry, writeArchive } from "./write-archive.js";

export interface DirectoryEntry {
  /** Relative, with forward slashes. */
  readonly name: string;
  readonly stats: Stats;
}

/** A gzipped tar archive that `unpackArchive` accepts with `isFromJob`. It lacks sockets and devices. */
export function packDirectory(directory: string, isExcluded: (name: string) => boolean): Promise<Buffer> {
  const addAll = async (add: AddEntry): Promise<void> => {
    for (const { name, stats } of walkDirectory(directory, isExcluded)) {
      const file = path.join(directory, name);
      if (stats.isFile()) await add({ name, mode: stats.mode }, readFileSync(file));
      if (stats.isDirectory()) await add({ name, type: "directory", mode: stats.mode });
      if (stats.isSymbolicLink()) await add({ name, type: "symlink", linkname: readlinkSync(file) });
    }
  };
  return writeArchive(addAll, { level: 1 });
}

/** Everything below `directory`. The contents of a directory come right after it, and links are not followed. */
export function* walkDirectory(
  directory: string,
  isExcluded: (name: string) => boolean,
  parent = "",
): Generator<DirectoryEntry> {
  for (const name of readdirSync(path.join(directory, parent)).map((each) => path.posix.join(parent, each))) {
    if (isExcluded(name)) continue;
    const stats = lstatSync(path.join(directory, name));
    yield { name, stats };
    if (stats.isDirectory()) yield* walkDirectory(directory, isExcluded, name);
  }
}
