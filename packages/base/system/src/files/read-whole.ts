import { fstatSync, readFile, readSync } from "node:fs";
import { exclusiveDescriptor } from "./exclusive-file.js";

/**
 * Read a file without blocking. For the small files that each root has, this is faster than `node:fs/promises`,
 * which creates a `FileHandle` for each. Rejects with what `node:fs` throws.
 */
export async function readWhole(file: string): Promise<Buffer> {
  const held = exclusiveDescriptor(file);
  if (held !== undefined) return readFromStart(held);
  return new Promise((resolve, reject) => readFile(file, (error, bytes) => (error ? reject(error) : resolve(bytes))));
}

function readFromStart(descriptor: number): Buffer {
  const bytes = Buffer.alloc(fstatSync(descriptor).size);
  for (let length = 0; length < bytes.length;) {
    const count = readSync(descriptor, bytes, length, bytes.length - length, length);
    if (count === 0) return bytes.subarray(0, length);
    length += count;
  }
  return bytes;
}
