import type { Store, Transaction } from "../database/database.js";
import type { Phase } from "../database/schema.js";
import { newId } from "../ids.js";

export interface LogAddress {
  readonly runId: string;
  readonly phase: Phase;
}

/** The transaction must have locked the run's row. `length` is the log's, if the caller has read it. */
export async function appendLog(
  transaction: Transaction,
  log: LogAddress,
  text: string,
  length?: number,
): Promise<void> {
  if (text === "") return;
  const endOffset = (length ?? (await logLength(transaction, log))) + Buffer.byteLength(text);
  const sealed = await transaction.keys.seal(placeOf(log, endOffset), text);
  await transaction.query
    .insertInto("runLogs")
    .values({ ...log, endOffset, id: newId("log"), text: sealed })
    .execute();
}

export async function logLength(store: Store, log: LogAddress): Promise<number> {
  const last = chunksOf(store, log).select("endOffset").orderBy("endOffset", "desc").limit(1);
  return (await last.executeTakeFirst())?.endOffset ?? 0;
}

/** Up to `limit` bytes from `offset` on. */
export async function readLog(store: Store, log: LogAddress, offset: number, limit: number): Promise<Buffer> {
  const end = offset + limit;
  const lastEnd = chunksOf(store, log)
    .select((eb) => eb.fn.min("endOffset").as("endOffset"))
    .where("endOffset", ">=", end);
  const chunks = await chunksOf(store, log)
    .select(["endOffset", "text"])
    .where("endOffset", ">", offset)
    .where("endOffset", "<=", (eb) => eb.fn.coalesce(lastEnd, eb.val(end)))
    .orderBy("endOffset")
    .execute();
  const texts = Buffer.concat(
    await Promise.all(chunks.map((each) => store.keys.open(placeOf(log, each.endOffset), each.text))),
  );
  const start = (chunks.at(-1)?.endOffset ?? offset) - texts.length;
  return texts.subarray(offset - start, end - start);
}

function chunksOf(store: Store, { runId, phase }: LogAddress) {
  return store.query.selectFrom("runLogs").where("runId", "=", runId).where("phase", "=", phase);
}

function placeOf({ runId, phase }: LogAddress, endOffset: number): string {
  return `log ${runId} ${phase} ${endOffset}`;
}
