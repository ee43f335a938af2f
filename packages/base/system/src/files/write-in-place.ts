import { fsyncSync, ftruncateSync, writeSync } from "node:fs";
import { open, writeFile } from "node:fs/promises";
import { refuseUnusualName } from "../normalize-names.js";
import { exclusiveDescriptor } from "./exclusive-file.js";
import { writeToDescriptor } from "./open-output.js";
import { isWindowsNull, sharedDescriptor, writeTargetOf } from "./write-target.js";

export interface InPlaceOptions {
  /** The permissions of a new file, before the umask. */
  readonly mode?: number;
  /** Fail with `EEXIST` if the file exists. */
  readonly mustBeNew?: boolean;
  /** Wait until a regular file's content is on disk. */
  readonly isDurable?: boolean;
}

/**
 * Create or truncate a file and write to it, so that it stays the same file for those who have it open. A pipe or a
 * device is written to. Throws what `node:fs` throws.
 */
export async function writeInPlace(
  file: string,
  content: string | Uint8Array | AsyncIterable<Uint8Array>,
  { mode = 0o666, mustBeNew = false, isDurable = false }: InPlaceOptions = {},
): Promise<void> {
  refuseUnusualName(file);
  if (isWindowsNull(file)) return;
  const shared = mustBeNew ? undefined : sharedDescriptor(writeTargetOf(file));
  if (shared !== undefined) return writeToDescriptor(shared, await whole(content));
  const held = mustBeNew ? undefined : exclusiveDescriptor(file);
  if (held !== undefined) return rewrite(held, Buffer.from(await whole(content)));
  const flag = mustBeNew ? "wx" : "w";
  if (!isDurable) return writeFile(file, content, { flag, mode });
  const handle = await open(file, flag, mode);
  try {
    await writeFile(handle, content);
    if ((await handle.stat()).isFile()) await handle.sync();
  } finally {
    await handle.close();
  }
}

async function whole(content: string | Uint8Array | AsyncIterable<Uint8Array>): Promise<string | Uint8Array> {
  if (typeof content === "string" || !(Symbol.asyncIterator in content)) return content;
  const parts: Uint8Array[] = [];
  for await (const part of content) parts.push(part);
  return Buffer.concat(parts);
}

function rewrite(descriptor: number, bytes: Buffer): void {
  ftruncateSync(descriptor);
  for (let length = 0; length < bytes.length;) {
    length += writeSync(descriptor, bytes, length, bytes.length - length, length);
  }
  fsyncSync(descriptor);
}
