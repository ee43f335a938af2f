import { Readable } from "node:stream";
import type { Header } from "tar-stream";
import type { ArchiveEntry } from "./archive-entry.js";
import { ArchiveLimits } from "./archive-limits.js";

/** Latin-1 maps each byte to one character, so names in any encoding survive. The library's types omit both options. */
const extractOptions: object = { filenameEncoding: "latin1", allowUnknownFormat: true };

/** The entries of a tar archive. Throws where it is damaged, and before any entry that would exceed the limits. */
export async function* readTar(bytes: Readable): AsyncGenerator<ArchiveEntry> {
  const { default: tar } = await import("tar-stream");
  const entries = tar.extract(extractOptions);
  const limits = new ArchiveLimits();
  let failure: unknown;
  entries.on("error", (error) => {
    failure = error;
  });
  // The library's streams are not Node's: `pipeline` would wait forever for one that has already failed.
  async function* contentOf(entry: AsyncIterable<unknown>): AsyncGenerator<Buffer> {
    try {
      yield* Readable.from(entry);
    } catch (error) {
      throw failure ?? error;
    }
  }
  bytes.on("error", (error) => entries.destroy(error));
  bytes.pipe(entries);
  try {
    for await (const entry of entries) {
      const { type, mode, size } = entry.header;
      limits.add(size);
      const fileKind = type === "symlink" || type === "link" ? "link" : "file";
      const kind = type === "directory" ? type : fileKind;
      const link = type === "symlink" && { linkTarget: bytesOf(entry.header, "linkpath").toString("latin1") };
      yield { ...link, name: bytesOf(entry.header, "path"), kind, mode: mode & 0o777, read: () => contentOf(entry) };
      entry.resume();
    }
  } finally {
    bytes.destroy();
  }
}

/** A name from a pax header is always UTF-8. */
function bytesOf(header: Header, field: "path" | "linkpath"): Buffer {
  const text = field === "path" ? header.name : (header.linkname ?? "");
  const pax = "pax" in header ? header.pax : undefined;
  return Buffer.from(text, typeof pax === "object" && pax !== null && field in pax ? "utf8" : "latin1");
}
