import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { JournalCipher, JournalEncryption } from "@landform/encryption";
import {
  isLaterJournal,
  type JournalRecord,
  maxSideObjectBytes,
  readJournal,
  type SideObjects,
  type StoreResult,
} from "@landform/state";
import { decryptJournal, JournalWriter } from "./journal-text.js";

export type StartRecord = Extract<JournalRecord, { kind: "start" }>;

/**
 * A stretch of a run's journal in side objects named `journal-RUN-INDEX-PART-PARTS`. It is a journal of its own, whose
 * first records repeat the operations that were running. No name is written twice, so limits per name do not apply.
 */
export interface Batch {
  readonly index: number;
  readonly start: StartRecord;
  readonly records: readonly JournalRecord[];
}

/** What a run left in side objects. */
export interface StoredRun {
  readonly id: string;
  /** The complete batches, in order. */
  readonly batches: readonly Batch[];
  readonly names: readonly string[];
  readonly isDamaged: boolean;
  /** Why the batches cannot be decrypted. */
  readonly problem?: string;
  /** The batches have the format of a later release. */
  readonly isLater?: boolean;
}

const namePattern = /^journal-([0-9a-f]+)-(\d+)-(\d+)-(\d+)$/;
const requestsAtOnce = 16;

export type BatchList = StoreResult<readonly string[]>;

export async function listBatches(sideObjects: SideObjects | undefined): Promise<BatchList> {
  return batchesIn(await listSideObjects(sideObjects));
}

export async function listSideObjects(sideObjects: SideObjects | undefined): Promise<StoreResult<readonly string[]>> {
  return (await sideObjects?.list()) ?? { kind: "done", value: [] };
}

export function batchesIn(listed: StoreResult<readonly string[]>): BatchList {
  return listed.kind === "done"
    ? { kind: "done", value: listed.value.filter((name) => namePattern.test(name)) }
    : listed;
}

/** The side objects of a batch, by name. */
export function encodeBatch(
  { index, start, records }: Batch,
  cipher: JournalCipher | undefined,
): ReadonlyMap<string, Uint8Array> {
  const writer = new JournalWriter(cipher);
  const lines = [{ ...start, records: records.length }, ...records].map((record) => writer.format(record));
  const bytes = Buffer.from(lines.join(""));
  const parts = Math.ceil(bytes.length / maxSideObjectBytes);
  return new Map(
    Array.from({ length: parts }, (_, part) => [
      `journal-${start.run}-${index}-${part}-${parts}`,
      bytes.subarray(part * maxSideObjectBytes, (part + 1) * maxSideObjectBytes),
    ]),
  );
}

/** Read the batches with these names. */
export async function readRuns(
  objects: SideObjects,
  names: readonly string[],
  dialect: Dialect,
  encryption: JournalEncryption | undefined,
): Promise<StoreResult<readonly StoredRun[]>> {
  const contents = new Map<string, Uint8Array>();
  const failures: Exclude<StoreResult<never>, { kind: "done" }>[] = [];
  await inParallel(names, async (name) => {
    const result = failures.length > 0 ? undefined : await objects.get(name);
    if (result?.kind === "done") contents.set(name, result.value ?? new Uint8Array());
    else if (result !== undefined) failures.push(result);
  });
  if (failures[0] !== undefined) return failures[0];
  const runs: StoredRun[] = [];
  for (const id of new Set(names.map((name) => placeOf(name).run))) {
    const own = names.filter((name) => placeOf(name).run === id).sort(compareNames);
    runs.push({
      id,
      names: own,
      ...(await decodeBatches(own, contents, dialect, encryption && withKeyCache(encryption))),
    });
  }
  return { kind: "done", value: runs };
}

/** The last name goes last, so that what an interruption leaves still ends with the run's latest record. */
export async function deleteBatches(objects: SideObjects, names: readonly string[]): Promise<boolean> {
  let isDeleted = true;
  const remove = async (name: string) => {
    if (isDeleted && (await objects.delete(name)).kind !== "done") isDeleted = false;
  };
  await inParallel(names.slice(0, -1), remove);
  await inParallel(names.slice(-1), remove);
  return isDeleted;
}

export function journalNotRead(message: string): Diagnostic {
  const detail = `The journal beside the state may hold changes of an interrupted run, and could not be read: ${message}`;
  return { severity: "error", summary: "Failed to read the journal", detail, extra: { kind: "journalFailure" } };
}

async function decodeBatches(
  names: readonly string[],
  contents: ReadonlyMap<string, Uint8Array>,
  dialect: Dialect,
  encryption: JournalEncryption | undefined,
): Promise<Pick<StoredRun, "batches" | "isDamaged" | "problem" | "isLater">> {
  const batches: Batch[] = [];
  let isDamaged = false;
  for (const [at, name] of names.entries()) {
    const { index, part, parts } = placeOf(name);
    const own = names.slice(at, at + parts).filter((other) => placeOf(other).index === index);
    // The run was killed while it wrote a batch that lacks parts, and so started none of its operations.
    if (part !== 0 || own.length < parts) continue;
    const stored = Buffer.concat(own.flatMap((each) => contents.get(each) ?? [])).toString();
    if (isLaterJournal(stored)) return { batches: [], isDamaged, isLater: true };
    const text = await decryptJournal(stored, encryption);
    if (typeof text !== "string") return { batches: [], isDamaged, problem: text.message };
    if (text === stored && (await encryption?.acceptsPlain?.()) === false)
      return { batches: [], isDamaged, problem: "it is not encrypted, and the configuration requires encryption" };
    const [start, ...records] = readJournal(text, dialect);
    if (start?.kind === "start") batches.push({ index, start, records });
    isDamaged ||= start?.kind !== "start" || start.records !== records.length;
  }
  return { batches, isDamaged };
}

/** All batches of a run have one key, and unlocking it may call a key service. */
function withKeyCache(encryption: JournalEncryption): JournalEncryption {
  const ciphers = new Map<string, ReturnType<JournalEncryption["cipherFor"]>>();
  return {
    ...encryption,
    cipherFor(lockedKey) {
      const cipher = ciphers.get(lockedKey) ?? encryption.cipherFor(lockedKey);
      ciphers.set(lockedKey, cipher);
      return cipher;
    },
  };
}

function placeOf(name: string) {
  const [, run = "", index, part, parts] = namePattern.exec(name) ?? [];
  return { run, index: Number(index), part: Number(part), parts: Number(parts) };
}

function compareNames(a: string, b: string): number {
  return placeOf(a).index - placeOf(b).index || placeOf(a).part - placeOf(b).part;
}

async function inParallel(names: readonly string[], request: (name: string) => Promise<void>): Promise<void> {
  const remaining = names.values();
  const work = async () => {
    for (const name of remaining) await request(name);
  };
  await Promise.all(Array.from({ length: requestsAtOnce }, work));
}
