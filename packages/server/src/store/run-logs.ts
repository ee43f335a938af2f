import type { Store, Transaction } from "../database/database.js";
import { insertion, sql } from "../database/sql.js";
import { newId } from "../ids.js";

export type Phase = "plan" | "apply";

export interface LogAddress {
  readonly runId: string;
  readonly phase: Phase;
}

/** The transaction must have locked the run's row. Repeating the last call with the same `id` adds nothing. */
export async function appendLog(
  transaction: Transaction,
  log: LogAddress,
  text: string,
  id = newId("log"),
): Promise<void> {
  const last = await lastChunk(transaction, log);
  if (text === "" || last?.id === id) return;
  const endOffset = (last?.end ?? 0) + Buffer.byteLength(text);
  const sealed = await transaction.keys.seal(placeOf(log, endOffset), text);
  await transaction.rows(sql`INSERT INTO run_logs ${insertion({ ...log, endOffset, id, text: sealed })}`);
}

export async function logLength(store: Store, log: LogAddress): Promise<number> {
  return (await lastChunk(store, log))?.end ?? 0;
}

/** Up to `limit` bytes from `offset` on. */
export async function readLog(store: Store, log: LogAddress, offset: number, limit: number): Promise<Buffer> {
  const ofLog = sql`run_logs WHERE run_id = ${log.runId} AND phase = ${log.phase}`;
  const end = offset + limit;
  const chunks = await store.rows<{ end: number; text: Buffer }>(sql`
    SELECT end_offset AS end, text FROM ${ofLog} AND end_offset > ${offset}
      AND end_offset <= coalesce((SELECT min(end_offset) FROM ${ofLog} AND end_offset >= ${end}), ${end})
    ORDER BY end_offset`);
  const texts = Buffer.concat(
    await Promise.all(chunks.map((each) => store.keys.open(placeOf(log, each.end), each.text))),
  );
  const start = (chunks.at(-1)?.end ?? offset) - texts.length;
  return texts.subarray(offset - start, end - start);
}

function lastChunk(store: Store, { runId, phase }: LogAddress): Promise<{ id: string; end: number } | undefined> {
  return store.row(sql`
    SELECT id, end_offset AS end FROM run_logs WHERE run_id = ${runId} AND phase = ${phase} ORDER BY end_offset DESC LIMIT 1`);
}

function placeOf({ runId, phase }: LogAddress, endOffset: number): string {
  return `log ${runId} ${phase} ${endOffset}`;
}
