import type { LockInfo } from "@landform/state";
import { done } from "../object-storage/storage.js";
import type { BucketResult, VersionedObject } from "../object-storage/versioned-bucket.js";

/** What a ranged read tells about a version. */
export interface Head {
  readonly serial?: number | undefined;
  readonly lineage?: string | undefined;
  readonly note?: string | undefined;
  readonly lock?: LockInfo | undefined;
  /** So it may have a note. */
  readonly isUnreadable?: boolean;
}

/** A state begins with its serial and lineage, also when it is encrypted. */
const headBytes = 512;

export async function readHead(state: VersionedObject, id: string): Promise<BucketResult<Head>> {
  const content = await state.read(id, headBytes);
  if (content.kind === "unreadable") return done({ isUnreadable: true });
  if (content.kind !== "done") return content;
  if (content.value === undefined) return done({});
  const { data, note, lock } = content.value;
  const text = Buffer.from(data.subarray(0, headBytes)).toString();
  const serial = /"serial"\s*:\s*(\d+)\s*[,}]/.exec(text)?.[1];
  const lineage = /"lineage"\s*:\s*"([^"]*)"/.exec(text)?.[1];
  return done({ serial: serial === undefined ? undefined : Number(serial), lineage, note, lock });
}
