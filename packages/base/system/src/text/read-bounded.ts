import { closeSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { storedPath } from "./stored-path.js";

const chunkBytes = 2 ** 16;

/**
 * Read a file, pipe or device, but stop soon after `limit` bytes: a result that is longer than `limit` is incomplete,
 * and the caller must refuse it. Throws as `readFileSync` does.
 */
export function readBounded(file: string | number, limit: number): Uint8Array {
  const descriptor = typeof file === "number" ? file : openSync(storedPath(file), "r");
  try {
    const status = fstatSync(descriptor);
    const isSmall = status.isFile() && status.size <= limit;
    return isSmall ? readFileSync(descriptor) : readChunks(descriptor, limit);
  } finally {
    if (descriptor !== file) closeSync(descriptor);
  }
}

function readChunks(descriptor: number, limit: number): Uint8Array {
  const buffer = Buffer.allocUnsafe(chunkBytes);
  const chunks: Uint8Array[] = [];
  for (let total = 0; total <= limit;) {
    const length = readSync(descriptor, buffer);
    if (length === 0) break;
    chunks.push(Buffer.from(buffer.subarray(0, length)));
    total += length;
  }
  return Buffer.concat(chunks);
}
