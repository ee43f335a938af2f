import { buffer } from "node:stream/consumers";
import { inflateRawSync } from "node:zlib";
import type { Entry } from "yauzl";

export interface ArchiveEntry {
  readonly name: string;
  readonly content: Uint8Array;
}

/** A ZIP file with these entries, compressed, in this order. */
export async function writeArchive(entries: readonly ArchiveEntry[], modified: Date): Promise<Uint8Array> {
  const { ZipFile } = await import("yazl");
  const archive = new ZipFile();
  for (const { name, content } of entries) {
    archive.addBuffer(Buffer.from(content), name, { mtime: modified, mode: 0o100644, compress: true });
  }
  archive.end();
  return buffer(archive.outputStream);
}

/** The entries by name; undefined when `bytes` are no intact ZIP file. */
export async function readArchive(bytes: Uint8Array): Promise<ReadonlyMap<string, Uint8Array> | undefined> {
  const { fromBufferPromise } = await import("yauzl");
  const entries = new Map<string, Uint8Array>();
  try {
    const archive = await fromBufferPromise(Buffer.from(bytes), { lazyEntries: true });
    for await (const entry of archive.eachEntry()) {
      if (entry.fileName.endsWith("/")) continue;
      const { fileDataStart } = await archive.readLocalFileHeaderPromise(entry, { minimal: true });
      const content = contentOf(entry, bytes.subarray(fileDataStart, fileDataStart + entry.compressedSize));
      if (content?.length !== entry.uncompressedSize) return undefined;
      entries.set(entry.fileName, content);
    }
    return entries;
  } catch {
    return undefined;
  }
}

/** A plan has an entry for each file of each module call, and a stream for each costs more than inflating it. */
function contentOf(entry: Entry, stored: Uint8Array): Uint8Array | undefined {
  if (!entry.canDecodeFileData()) return undefined;
  if (entry.compressionMethod === 0) return Buffer.from(stored);
  return inflateRawSync(stored, { maxOutputLength: entry.uncompressedSize + 1 });
}

/** Whether `bytes` are a ZIP file that lists this entry. Nothing is decompressed. */
export async function hasEntry(bytes: Uint8Array, name: string): Promise<boolean> {
  const { fromBufferPromise } = await import("yauzl");
  try {
    const archive = await fromBufferPromise(Buffer.from(bytes), { lazyEntries: true });
    for await (const { fileName } of archive.eachEntry()) if (fileName === name) return true;
    return false;
  } catch {
    return false;
  }
}
