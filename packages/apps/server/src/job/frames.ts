import type { Readable, Writable } from "node:stream";
import { limits } from "../limits.js";

/** On the wire: the two lengths as 32-bit integers, the header as JSON, and the body. */
export interface Frame {
  readonly header: string;
  readonly body: Buffer;
}

const prefixBytes = 8;

export function encodeFrame(message: object, body: Uint8Array = new Uint8Array()): Buffer {
  return Buffer.concat([frameStart(message, body), body]);
}

/** Unlike `encodeFrame`, this does not copy the body, which may be a whole state. */
export function writeFrame(output: Writable, message: object, body: Uint8Array = new Uint8Array()): void {
  output.cork();
  output.write(frameStart(message, body));
  output.write(body);
  output.uncork();
}

function frameStart(message: object, body: Uint8Array): Buffer {
  const header = Buffer.from(JSON.stringify(message));
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(header.length);
  prefix.writeUInt32BE(body.length, 4);
  return Buffer.concat([prefix, header]);
}

/** Up to `limits.batchMessages` whole frames from the start of `bytes`, and the rest. Throws at a frame that is too large. */
export function decodeFrames(bytes: Buffer): { readonly frames: readonly Frame[]; readonly rest: Buffer } {
  const frames: Frame[] = [];
  let rest = bytes;
  while (frames.length < limits.batchMessages && rest.length >= frameLength(rest)) {
    const bodyStart = prefixBytes + rest.readUInt32BE();
    const end = frameLength(rest);
    frames.push({ header: rest.toString("utf8", prefixBytes, bodyStart), body: rest.subarray(bodyStart, end) });
    rest = rest.subarray(end);
  }
  return { frames, rest };
}

/** Each batch has the frames that have arrived since the last. Reads only as fast as the batches are taken. */
export async function* readFrames(input: Readable): AsyncGenerator<readonly Frame[]> {
  let chunks: Buffer[] = [];
  let available = 0;
  let needed = prefixBytes;
  for await (const chunk of input) {
    chunks.push(chunk);
    available += chunk.length;
    if (available < needed) continue;
    let batch = decodeFrames(Buffer.concat(chunks));
    for (; batch.frames.length > 0; batch = decodeFrames(batch.rest)) yield batch.frames;
    chunks = [batch.rest];
    available = batch.rest.length;
    needed = frameLength(batch.rest);
  }
}

/** The length of the first frame, or of its prefix while that is incomplete. */
function frameLength(bytes: Buffer): number {
  if (bytes.length < prefixBytes) return prefixBytes;
  const length = bytes.readUInt32BE() + bytes.readUInt32BE(4);
  if (length > limits.stateBytes + limits.bodyBytes) throw new Error("the message is too large");
  return prefixBytes + length;
}
