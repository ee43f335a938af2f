import { type Dirent, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { limits, type SourceRange } from "@landform/diagnostics";
import { readBounded } from "@landform/system";

export type Entry = Pick<Dirent, "name" | "isDirectory" | "isSymbolicLink">;

/** Where a repository's files come from. Paths are absolute. `read` and `list` throw what `node:fs` throws. */
export interface FileReader {
  read(file: string): Uint8Array;
  list(directory: string): readonly Entry[];
  /** Format an absolute path as it appears in source ranges and results. */
  spell(file: string): string;
}

export const disk: FileReader = {
  read: (file) => readBounded(file, limits.sourceFileBytes),
  list: (directory) => readdirSync(directory, { withFileTypes: true }),
  spell: (file) => file,
};

/** The names of the entries in a directory. Empty if it cannot be read. */
export function namesIn(directory: string, files: FileReader): readonly string[] {
  return undefinedOnError(() => files.list(directory).map(({ name }) => name)) ?? [];
}

/** The text of a file. Empty if it cannot be read. */
export function textOfFile(file: string): string {
  try {
    return statSync(file).isFile() ? Buffer.from(readBounded(file, limits.sourceFileBytes)).toString() : "";
  } catch {
    return "";
  }
}

export function undefinedOnError<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** A file reader that returns an editor's unsaved content for a file if there is any, and otherwise reads the disk. */
export function readerWithUnsavedFiles(unsaved: {
  readonly get: (file: string) => Uint8Array | undefined;
}): FileReader {
  return { ...disk, read: (file) => unsaved.get(file) ?? disk.read(file) };
}

export function rangeWithCanonicalPath({ filename, start, end }: SourceRange, files: FileReader): SourceRange {
  return { filename: files.spell(path.resolve(filename)), start, end };
}
