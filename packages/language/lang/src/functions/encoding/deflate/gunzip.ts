// This entry has no worker threads, so it imports nothing from Node.
import { Gunzip } from "fflate/browser";
import { checkEncodedLength } from "../../result-size.js";
import { gzipHeader, gzipTrailer } from "./gzip.js";

/** fflate has room for 128 KiB of literals in each push, and drops the rest. A slice of this size holds fewer. */
const sliceBytes = 8192;

/** One of the compressed parts of a gzip file. */
interface Member {
  readonly content: Uint8Array;
  /** The offset in the file after its trailer. */
  readonly end: number;
}

/**
 * The content of a gzip file, which may have several members. Undefined if it is damaged or incomplete.
 * Throws a `RangeError` as soon as the content is too long.
 */
export function gunzip(file: Uint8Array): Uint8Array | undefined {
  const members = readMembers(file);
  // fflate checks neither checksums nor lengths.
  const isIntact = ({ content, end }: Member): boolean =>
    gzipTrailer(content).every((byte, index, { length }) => byte === file[end - length + index]);
  if (members.at(-1)?.end !== file.length || !members.every(isIntact)) return undefined;
  return concatenate(members.map(({ content }) => content));
}

/** The complete members at the start of a file, up to the first error. */
function readMembers(file: Uint8Array): readonly Member[] {
  const members: Member[] = [];
  const chunks: Uint8Array[] = [];
  let length = 0;
  const stream = new Gunzip((chunk) => {
    length += chunk.length;
    checkEncodedLength(length);
    chunks.push(chunk);
  });
  stream.onmember = (end) => members.push({ content: concatenate(chunks.splice(0)), end });
  try {
    for (let start = 0; start < file.length; start += sliceBytes) stream.push(file.subarray(start, start + sliceBytes));
    // fflate reports the end of a member only when the next one starts.
    stream.push(gzipHeader);
  } catch {
    // The members then end before the file does.
  }
  checkEncodedLength(length);
  return members;
}

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let position = 0;
  for (const part of parts) {
    whole.set(part, position);
    position += part.length;
  }
  return whole;
}
