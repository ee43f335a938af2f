import { closeSync, openSync, writeSync } from "node:fs";
import { codeOf } from "@landform/diagnostics";
import { refuseUnusualName } from "../normalize-names.js";
import { isWindowsNull, sharedDescriptor, writeTargetOf } from "./write-target.js";

/** A file that is written bit by bit, such as a log. The methods throw what `node:fs` throws. */
export interface OutputFile {
  /** Writes all of `content` before it returns. */
  write(content: string | Uint8Array): void;
  close(): void;
}

export interface OutputOptions {
  /** Keep what the file holds. */
  readonly append?: boolean;
  /** The permissions of a new file, before the umask. */
  readonly mode?: number;
}

/** Open a file, pipe or device for writing. Throws what `node:fs` throws. */
export function openOutput(file: string, { append = false, mode = 0o666 }: OutputOptions = {}): OutputFile {
  refuseUnusualName(file);
  if (isWindowsNull(file)) return { write() {}, close() {} };
  const shared = sharedDescriptor(writeTargetOf(file));
  const descriptor = shared ?? openSync(file, append ? "a" : "w", mode);
  return {
    write: (content) => writeToDescriptor(descriptor, content),
    close: () => (shared === undefined ? closeSync(descriptor) : undefined),
  };
}

/** Write all of `content`, waiting for the reader of a full pipe even if someone made the pipe non-blocking. */
export function writeToDescriptor(descriptor: number, content: string | Uint8Array): void {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(descriptor, bytes, written);
    } catch (error) {
      if (codeOf(error) !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}
