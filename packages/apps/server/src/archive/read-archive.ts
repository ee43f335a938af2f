import path from "node:path";
import { Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { messageOf } from "@landform/diagnostics";
import tar from "tar-stream";
import { formatSize, limits } from "../limits.js";

/** An archive that is damaged, too large, or reaches outside of its directory. */
export class ArchiveError extends Error {}

/** `name` is relative, normalized and inside the archive's directory. */
export type ArchiveEntry = { readonly name: string } & (
  | { readonly kind: "directory"; readonly permissions: number }
  | {
      readonly kind: "file";
      readonly permissions: number;
      readonly isExecutable: boolean;
      readonly size: number;
      readonly content: AsyncIterable<Buffer>;
    }
  | { readonly kind: "link"; readonly target: string }
);

export interface ArchiveOptions {
  /** A job has packed the archive for a later job. Its links may point anywhere, as that to a Python environment's interpreter does. */
  readonly isFromJob?: boolean;
}

/** The entries of a gzipped tar archive. Throws an `ArchiveError` before it yields one that is not allowed. */
export async function* readArchiveEntries(archive: Buffer, options: ArchiveOptions = {}): AsyncGenerator<ArchiveEntry> {
  const entries = tar.extract();
  const bytes = createGunzip().on("error", (error) => entries.destroy(error));
  let count = 0;
  let unpacked = 0;
  bytes.on("data", ({ length }: Buffer) => {
    unpacked += length;
    if (unpacked > limits.unpackedBytes)
      bytes.destroy(new ArchiveError(`it unpacks to more than ${formatSize(limits.unpackedBytes)}`));
  });
  bytes.end(archive).pipe(entries);
  try {
    for await (const entry of entries) {
      if (++count > limits.archiveEntries) throw new ArchiveError(`it has more than ${limits.archiveEntries} entries`);
      yield checked(entry.header, contentOf(entry), options);
      entry.resume();
    }
  } catch (error) {
    throw error instanceof ArchiveError
      ? error
      : new ArchiveError(`it is not a gzipped tar archive (${messageOf(error)})`);
  } finally {
    bytes.destroy();
  }
}

/** Read an archive to its end without unpacking it. */
export async function checkArchive(archive: Buffer, options?: ArchiveOptions): Promise<void> {
  for await (const _ of readArchiveEntries(archive, options));
}

/** The entry is not read until somebody asks for its content. */
async function* contentOf(entry: AsyncIterable<unknown>): AsyncGenerator<Buffer> {
  yield* Readable.from(entry);
}

function checked(
  { name: given, type, mode, size, linkname }: tar.Header,
  content: AsyncIterable<Buffer>,
  { isFromJob }: ArchiveOptions,
): ArchiveEntry {
  const name = path.posix.normalize(given);
  if (isOutside(name)) throw new ArchiveError(`${JSON.stringify(given)} is outside of the configuration's directory`);
  const permissions = mode & 0o777;
  if (type === "directory") return { kind: "directory", name, permissions };
  if (type === "file") return { kind: "file", name, permissions, isExecutable: (mode & 0o111) !== 0, size, content };
  if (type !== "symlink") throw new ArchiveError(`${JSON.stringify(given)} is no file, directory or symbolic link`);
  if (linkname && isFromJob) return { kind: "link", name, target: linkname };
  if (!linkname || !staysInside(name, linkname))
    throw new ArchiveError(`the link ${JSON.stringify(given)} points outside of the configuration's directory`);
  return { kind: "link", name, target: path.posix.normalize(linkname) };
}

/**
 * Once normalized, a target has `..` only at its start, where it climbs real directories. So links that each stay inside
 * cannot be chained to leave.
 */
function staysInside(link: string, target: string): boolean {
  return !path.posix.isAbsolute(target) && !isOutside(path.posix.join(path.posix.dirname(link), target));
}

function isOutside(name: string): boolean {
  return path.win32.isAbsolute(name) || name.includes("\0") || path.win32.normalize(name).split("\\")[0] === "..";
}
