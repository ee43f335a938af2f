import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGzip, type ZlibOptions } from "node:zlib";
import tar from "tar-stream";

export type AddEntry = (header: Parameters<tar.Pack["entry"]>[0], content?: Buffer) => Promise<unknown>;

/** A gzipped tar archive of the entries that `fill` adds. */
export async function writeArchive(fill: (add: AddEntry) => Promise<void>, options?: ZlibOptions): Promise<Buffer> {
  const entries = tar.pack();
  const packed = pipeline(inLargeChunks(Readable.from(entries)), createGzip(options), buffer);
  try {
    await fill(
      (header, content = Buffer.alloc(0)) => new Promise((resolve) => entries.entry(header, content, resolve)),
    );
  } finally {
    entries.finalize();
  }
  return packed;
}

const chunkBytes = 256 * 1024;

/** zlib hands each chunk to another thread, which for a small file costs more than compressing it. */
async function* inLargeChunks(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of source) {
    chunks.push(chunk);
    size += chunk.length;
    if (size < chunkBytes) continue;
    yield Buffer.concat(chunks.splice(0));
    size = 0;
  }
  yield Buffer.concat(chunks);
}
