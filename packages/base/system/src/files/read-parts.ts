import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { formatMebibytes, limits } from "@landform/diagnostics";
import { storedPath } from "../text/stored-path.js";

const partBytes = 2 ** 16;

/**
 * Give the content of a file of any size to `consume`, in order. Each part is valid only during its call. Throws as
 * `readFileSync` does, and for a device without an end, such as `/dev/urandom`.
 */
export function readParts(file: string, consume: (part: Uint8Array) => void): void {
  const descriptor = openSync(storedPath(file), "r");
  try {
    const limit = fstatSync(descriptor).isCharacterDevice() ? limits.sourceFileBytes : Number.POSITIVE_INFINITY;
    const buffer = Buffer.allocUnsafe(partBytes);
    for (let total = 0; total <= limit;) {
      const length = readSync(descriptor, buffer);
      if (length === 0) return;
      consume(buffer.subarray(0, length));
      total += length;
    }
    throw new Error(`the device has not ended after ${formatMebibytes(limit)}`);
  } finally {
    closeSync(descriptor);
  }
}
