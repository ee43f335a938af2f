import { createHash } from "node:crypto";
import { on } from "node:events";
import { type FileHandle, open } from "node:fs/promises";
import { crc32, createInflateRaw, type InflateRaw } from "node:zlib";

export interface InflatedFile {
  readonly path: string;
  /** The length of the deflate stream. */
  readonly packedBytes: number;
  readonly sizeBytes: number;
  readonly crc32: number;
  /** In hex. */
  readonly sha256: string;
}

const chunkBytes = 1024 * 1024;
/**
 * How much is written and hashed at a time. Between two pieces zlib gets its next task. Linux also maps a file in parts as
 * large as the writes that made it, so whole chunks would double the resident size of the running provider.
 */
const pieceBytes = 128 * 1024;
/** Inflating pauses when more chunks than this wait to be written. */
const queuedChunks = 1;

/**
 * Write the content of the deflate stream that `packed` starts with to the new file `path`. Node's thread pool inflates and
 * writes while this thread hashes. Rejects if the stream is damaged or exceeds `limitBytes`.
 */
export async function inflateToFile(
  packed: AsyncIterable<Buffer>,
  path: string,
  limitBytes: number,
): Promise<InflatedFile> {
  const file = await open(path, "wx");
  const inflate = createInflateRaw({ chunkSize: chunkBytes });
  const digest = createHash("sha256");
  let checksum = 0;
  let sizeBytes = 0;
  try {
    // Iterating over the stream itself would copy the waiting chunks into one.
    const chunks: AsyncIterable<Buffer[]> = on(inflate, "data", { close: ["end"], highWaterMark: queuedChunks });
    // An error can still arrive after the loop has ended.
    inflate.on("error", () => {});
    feed(packed, inflate).catch((error: Error) => inflate.destroy(error));
    for await (const [chunk = Buffer.alloc(0)] of chunks) {
      sizeBytes += chunk.length;
      if (sizeBytes > limitBytes) throw new Error(`the content is larger than ${limitBytes} bytes`);
      for (let start = 0; start < chunk.length; start += pieceBytes) {
        const piece = chunk.subarray(start, start + pieceBytes);
        const writing = writeAll(file, piece);
        digest.update(piece);
        checksum = crc32(piece, checksum);
        await writing;
      }
      freeIfFull(chunk);
    }
    return { path, packedBytes: inflate.bytesWritten, sizeBytes, crc32: checksum, sha256: digest.digest("hex") };
  } finally {
    inflate.destroy();
    await file.close();
  }
}

/** Stops at the end of the deflate stream, which zlib shows by leaving input unused. */
async function feed(packed: AsyncIterable<Buffer>, inflate: InflateRaw): Promise<void> {
  let fedBytes = 0;
  for await (const chunk of packed) {
    await new Promise((resolve) => inflate.write(chunk, resolve));
    fedBytes += chunk.length;
    if (inflate.destroyed || inflate.bytesWritten < fedBytes) return;
  }
  inflate.end();
}

/** A write stops short, without an error, when it fills the disk. */
async function writeAll(file: FileHandle, bytes: Buffer): Promise<void> {
  let written = 0;
  while (written < bytes.length) written += (await file.write(bytes, written)).bytesWritten;
}

/**
 * The chunks are slices of buffers that zlib allocates, and a buffer is unused after its last slice. The garbage collector
 * would let 60 MB of them gather.
 */
function freeIfFull({ buffer, byteOffset, length }: Buffer): void {
  const isLastSlice = buffer.byteLength === chunkBytes && byteOffset + length === chunkBytes;
  if (isLastSlice && buffer instanceof ArrayBuffer) buffer.transfer(0);
}
