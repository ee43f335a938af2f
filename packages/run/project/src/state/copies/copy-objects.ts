import { messageOf, shape } from "@landform/diagnostics";
import type { SideObjects, StateStore, StoreResult } from "@landform/state";
import { type CopyObjects, copiesIn, nameOf } from "./copy-names.js";

/** The head has no addresses or values, so it is not encrypted. */
export interface CopyHead {
  /** Since version 2, the snapshot is compressed with gzip. */
  readonly version: 1 | 2;
  readonly who: string;
  readonly operation: string;
  readonly created: string;
  readonly parts: number;
  /** The `contentDigest` of the copy, and that of the state which replaced it. */
  readonly before: string;
  readonly after: string;
  /** The number of the earliest copy since which only commands that keep copies have changed the state. */
  readonly unbrokenSince?: number | undefined;
}

/** In place of `before`: the copy holds the bytes of a damaged state. It is not compressed, so that a person can read it. */
export const damagedDigest = "damaged";

export interface WrittenCopy {
  readonly copy: CopyObjects;
  readonly head: CopyHead;
}

/** Where releases up to 0.10.0 stored copies. Side objects that end with their state belong to a server, which keeps versions. */
export function sideObjectsForCopies({ sideObjects }: StateStore): SideObjects | undefined {
  return sideObjects?.endWithState === true ? undefined : sideObjects;
}

/** Newest first, with the incomplete ones. */
export async function findCopies(objects: SideObjects | undefined): Promise<StoreResult<readonly CopyObjects[]>> {
  const listed = (await objects?.list()) ?? { kind: "done", value: [] };
  return listed.kind === "done" ? { kind: "done", value: copiesIn(listed.value) } : listed;
}

/** Store `snapshot` as a new copy. After a failure, its files are deleted. */
export async function writeCopy(
  files: SideObjects,
  copy: CopyObjects,
  snapshot: Uint8Array,
  facts: Omit<CopyHead, "version" | "parts">,
): Promise<StoreResult<WrittenCopy>> {
  const head: CopyHead = { version: facts.before === damagedDigest ? 1 : 2, ...facts, parts: 1 };
  const contents = new Map<string, Uint8Array>([
    [nameOf(copy, 0), head.version === 1 ? snapshot : (await import("node:zlib")).gzipSync(snapshot)],
    [nameOf(copy, "head"), Buffer.from(JSON.stringify(head))],
  ]);
  const complete = { ...copy, names: [...contents.keys()] };
  for (const [name, data] of contents) {
    const written = await files.put(name, data);
    if (written.kind === "done") continue;
    await deleteCopies(files, [complete]);
    return written;
  }
  return { kind: "done", value: { copy: complete, head } };
}

/** Record the digest of the state that has replaced a copy, if it is not the one that was foreseen. */
export async function correctHead(objects: SideObjects, { copy, head }: WrittenCopy, after: string): Promise<void> {
  if (head.after !== after) await objects.put(nameOf(copy, "head"), Buffer.from(JSON.stringify({ ...head, after })));
}

/** The value is undefined if the head is missing, damaged or of a later version. */
export async function readHead(objects: SideObjects, copy: CopyObjects): Promise<StoreResult<CopyHead | undefined>> {
  const read = await objects.get(nameOf(copy, "head"));
  return read.kind === "done" ? { kind: "done", value: read.value && parseHead(read.value) } : read;
}

export async function readSnapshot(
  objects: SideObjects,
  copy: CopyObjects,
  { version, parts }: CopyHead,
): Promise<StoreResult<Uint8Array>> {
  const pieces: Uint8Array[] = [];
  for (let part = 0; part < parts; part++) {
    const read = await objects.get(nameOf(copy, part));
    if (read.kind !== "done") return read;
    if (read.value === undefined) return { kind: "failed", message: `${nameOf(copy, part)} is missing` };
    pieces.push(read.value);
  }
  const stored = Buffer.concat(pieces);
  try {
    return { kind: "done", value: version === 1 ? stored : (await import("node:zlib")).gunzipSync(stored) };
  } catch (error) {
    return { kind: "failed", message: `it is damaged (${messageOf(error)})` };
  }
}

/**
 * A head goes before its parts, so an interruption leaves no copy that looks complete. A copy that these credentials
 * may not delete does not keep the others.
 */
export async function deleteCopies(objects: SideObjects, copies: readonly CopyObjects[]): Promise<StoreResult<void>> {
  let result: StoreResult<void> = { kind: "done", value: undefined };
  for (const { names } of copies) {
    for (const name of [...names.filter(isHead), ...names.filter((each) => !isHead(each))]) {
      const deleted = await objects.delete(name);
      if (deleted.kind === "failed") return deleted;
      if (deleted.kind === "done") continue;
      result = deleted;
      break;
    }
  }
  return result;
}

function parseHead(bytes: Uint8Array): CopyHead | undefined {
  const { object, oneOf, optional, text, integer } = shape;
  const facts = { who: text, operation: text, created: text, before: text, after: text };
  const isCopyHead = object({ version: oneOf(1, 2), parts: integer, unbrokenSince: optional(integer), ...facts });
  try {
    const head: unknown = JSON.parse(new TextDecoder().decode(bytes));
    return isCopyHead(head) ? head : undefined;
  } catch {
    return undefined;
  }
}

function isHead(name: string): boolean {
  return name.endsWith("-head");
}
