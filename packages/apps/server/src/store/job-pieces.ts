import type { Store } from "../database/database.js";
import type { Job } from "./jobs.js";

// The pieces of a large request may reach different servers, so they meet here. A job numbers its uploads in rising order,
// and sends one at a time. Each overwrites the last, and the rows end with the job.

export interface PieceAddress {
  readonly upload: number;
  /** From 0. */
  readonly position: number;
}

/** A delayed copy from an earlier upload changes nothing. */
export async function savePiece(store: Store, job: Job, address: PieceAddress, bytes: Buffer): Promise<void> {
  const content = await store.keys.seal(placeOf(job, address), bytes);
  await store.query
    .insertInto("jobPieces")
    .values({ jobId: job.id, ...address, content })
    .onConflict((conflict) =>
      conflict
        .columns(["jobId", "position"])
        .doUpdateSet((eb) => ({ upload: address.upload, content: eb.ref("excluded.content") }))
        .where("jobPieces.upload", "<", address.upload),
    )
    .execute();
}

/** The pieces that precede the one at `address`, in order. Undefined if any is missing. */
export async function piecesBefore(store: Store, job: Job, address: PieceAddress): Promise<Buffer[] | undefined> {
  const rows = await store.query
    .selectFrom("jobPieces")
    .selectAll()
    .where("jobId", "=", job.id)
    .where("upload", "=", address.upload)
    .where("position", "<", address.position)
    .orderBy("position")
    .execute();
  if (rows.length < address.position) return undefined;
  return Promise.all(rows.map((row) => store.keys.open(placeOf(job, row), row.content)));
}

function placeOf({ id }: Job, { upload, position }: PieceAddress): string {
  return `piece ${id} ${upload} ${position}`;
}
