import { createHash } from "node:crypto";
import { shape } from "@landform/diagnostics";
import { isEncryptedState, isEncryptionProblem, type SideObjects, type StateEncryption } from "@landform/state";
import { type CopyLabel, type CopyObjects, isComplete } from "./copy-names.js";
import type { CopyHead, WrittenCopy } from "./copy-objects.js";

export const mostCopies = 5;
export const lifetimeDays = 30;
const hourMs = 3_600_000;
export const lifetimeMs = lifetimeDays * 24 * hourMs;

/** How a state is encrypted. */
export interface Protection {
  /** By an `encryption` block. */
  readonly isEncrypted: boolean;
  /** Six hexadecimal digits that change with the backend's encryption and with the names of the block's key providers. */
  readonly keys: string;
}

/** The protection of what is written now. Undefined if encrypting fails. */
export async function currentProtection(
  objects: SideObjects,
  encryption: StateEncryption | undefined,
): Promise<Protection | undefined> {
  const sample = Buffer.from('{"serial":0,"lineage":""}');
  const stored = (await encryption?.encrypt(sample, "compact")) ?? sample;
  if (isEncryptionProblem(stored)) return undefined;
  const envelope: unknown = JSON.parse(new TextDecoder().decode(stored));
  const keyProviders = shape.object({ meta: shape.object({}) })(envelope) ? Object.keys(envelope.meta).sort() : [];
  const hash = createHash("sha256").update(JSON.stringify([objects.encryption ?? "", keyProviders]));
  return { isEncrypted: isEncryptedState(stored), keys: hash.digest("hex").slice(0, 6) };
}

/** The copies that have expired or have another protection. One of version 1 has the keys of the next newer copy. */
export function outdatedCopies(copies: readonly CopyObjects[], current: Protection): readonly CopyObjects[] {
  let { keys } = current;
  return copies.filter((copy) => {
    keys = copy.label?.keys ?? keys;
    return hasExpired(copy) || keys !== current.keys || copy.isEncrypted !== current.isEncrypted;
  });
}

export function hasExpired({ label }: CopyObjects): boolean {
  return label !== undefined && Date.now() - label.time * 1000 > lifetimeMs;
}

/** All but the newest copies, those that start the newest series, and the one after the last pause. */
export function surplusCopies(copies: readonly CopyObjects[]): readonly CopyObjects[] {
  const complete = copies.filter(isComplete);
  const kept = [
    ...complete.slice(0, mostCopies),
    ...complete.filter(startsSeries).slice(0, mostCopies),
    // A script that also imports or applies is many series.
    complete.find(({ label }) => label?.follows === "pause"),
  ];
  return copies.filter((copy) => !kept.includes(copy));
}

/** What an edit by `who` follows, given the head of the newest copy and the digest of the state that it has found. */
export function predecessorOf(newest: CopyHead | undefined, digest: string, who: string): CopyLabel["follows"] {
  if (newest === undefined || Date.now() - Date.parse(newest.created) > hourMs) return "pause";
  // A script may run each command in a new container, so the host does not count.
  const isSameUser = newest.who.split("@")[0] === who.split("@")[0];
  return isSameUser && leadsTo(newest, digest) && !isRestore(newest) ? "edit" : "write";
}

/** Whether a copy's command has left the state with this digest. A command that failed left what it had found. */
export function leadsTo({ before, after }: CopyHead, digest: string): boolean {
  return digest === after || digest === before;
}

/** Tell the user how long a new copy stays. */
export function describeLifetime({ copy, head }: WrittenCopy, earlier: readonly CopyObjects[]): string {
  const lifetime = startsSeries(copy)
    ? `This copy is deleted after ${lifetimeDays} days. Later edits can delete it sooner.`
    : `This copy is deleted after ${lifetimeDays} days, or after ${mostCopies} more edits.`;
  const first = startsSeries(copy) || isRestore(head) ? undefined : earlier.filter(isComplete).find(startsSeries);
  return first === undefined ? lifetime : `${lifetime} Copy ${first.id} undoes this whole series of edits.`;
}

function isRestore({ operation }: CopyHead): boolean {
  return operation.includes("restore");
}

function startsSeries({ label }: CopyObjects): boolean {
  return label !== undefined && label.follows !== "edit";
}
