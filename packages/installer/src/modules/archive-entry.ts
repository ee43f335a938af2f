/** An entry of an archive. Archives come from others, so nothing in it is trusted. */
export interface ArchiveEntry {
  /** The stored bytes, which need not be UTF-8, with slashes between directories. */
  readonly name: Buffer;
  readonly kind: "file" | "directory" | "link";
  /** Permission bits; 0 where the archive has none. */
  readonly mode: number;
  /** The content, or whatever the format stores for a link. Valid only until the next entry is requested. */
  read(): AsyncIterable<Buffer>;
}
