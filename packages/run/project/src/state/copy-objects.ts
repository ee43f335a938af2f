import { messageOf, shape } from "@landform/diagnostics";
import { maxSideObjectBytes, type SideObjects, type StateStore, type StoreResult } from "@landform/state";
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

export interface WrittenCopy {
  readonly copy: CopyObjects;
  readonly head: CopyHead;
}

export interface OwnCopy extends WrittenCopy {
  /** Whether the credentials that have written the copy may delete it. */
  readonly isDeletable: boolean;
}

/** Side objects that end with their state belong to a server, which keeps versions itself. */
export function sideObjectsForCopies({ sideObjects }: StateStore): SideObjects | undefined {
  return sideObjects?.endWithState === true ? undefined : sideObjects;
}

/** Newest first, with the incomplete ones. */
export async function findCopies(objects: SideObjects | undefined): Promise<StoreResult<readonly CopyObjects[]>> {
  const listed = (await objects?.list()) ?? { kind: "done", value: [] };
  return listed.kind === "done" ? { kind: "done", value: copiesIn(listed.value) } : listed;
}

/** Store `snapshot` as a new copy. One that could not be deleted again needs `mayStay`. After a failure, its parts are deleted. */
export async function writeCopy(
  objects: SideObjects,
  copy: CopyObjects,
  snapshot: Uint8Array,
  facts: Omit<CopyHead, "version" | "parts">,
  { mayStay }: { readonly mayStay: boolean },
): Promise<StoreResult<OwnCopy>> {
  const probe = await objects.delete(nameOf(copy, "head"));
  if (probe.kind === "failed" || (probe.kind === "denied" && !mayStay))
    return { ...probe, message: `a copy could not be deleted: ${probe.message}` };
  const packed = (await import("node:zlib")).gzipSync(snapshot);
  const head: CopyHead = { version: 2, ...facts, parts: Math.ceil(packed.length / maxSideObjectBytes) };
  const contents = new Map<string, Uint8Array>();
  for (let part = 0; part < head.parts; part++)
    contents.set(nameOf(copy, part), packed.subarray(part * maxSideObjectBytes, (part + 1) * maxSideObjectBytes));
  contents.set(nameOf(copy, "head"), Buffer.from(JSON.stringify(head)));
  const names: string[] = [];
  for (const [name, data] of contents) {
    const written = await objects.put(name, data);
    // A request that failed may only have lost its answer.
    if (written.kind !== "denied") names.push(name);
    if (written.kind === "done") continue;
    const deleted = await deleteCopies(objects, [{ ...copy, names }]);
    const rest = deleted.kind === "done" ? "" : `; parts of copy ${copy.id} may remain until the next edit`;
    return { ...written, message: written.message + rest };
  }
  return { kind: "done", value: { copy: { ...copy, names }, head, isDeletable: probe.kind === "done" } };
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

/** A head goes before its parts, so an interruption leaves no copy that looks complete. */
export async function deleteCopies(objects: SideObjects, copies: readonly CopyObjects[]): Promise<StoreResult<void>> {
  const names = copies.flatMap((copy) => copy.names);
  for (const name of [...names.filter(isHead), ...names.filter((each) => !isHead(each))]) {
    const deleted = await objects.delete(name);
    if (deleted.kind !== "done") return deleted;
  }
  return { kind: "done", value: undefined };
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
