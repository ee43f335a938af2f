import { setTimeout } from "node:timers/promises";
import type { ReadOptions } from "@landform/state";

/**
 * Another run may have written a state, and not yet its digest. The returned function waits before the next read, or
 * returns false once the mismatch counts as damage. A caller that can go on without the state waits only for a moment.
 */
export function digestWait(options: ReadOptions | undefined): () => Promise<boolean> {
  const isBrief = options?.acceptsDamage === true || options?.onlyForWriter === true;
  const [waitMs, longestWaitMs] = isBrief ? [200, 200] : [2_000, 10_000];
  const end = Date.now() + longestWaitMs;
  return async () => Date.now() < end && setTimeout(waitMs, true);
}
