export interface RetryOptions<T> {
  /** How many attempts may follow the first. */
  readonly retries: number;
  /** Whether a later attempt may pass, and is safe to make. */
  readonly isTemporary: (outcome: T) => boolean;
  /** Runs between two attempts, and gets the number of those made so far. */
  readonly wait?: (outcome: T, attempts: number) => Promise<unknown>;
  /** If it is aborted when a wait ends, no attempt follows. */
  readonly signal?: AbortSignal | undefined;
}

/** Repeat `attempt` while its outcome is temporary, and return the last outcome. An exception is never retried. */
export async function retry<T>(
  attempt: (attempts: number) => Promise<T>,
  { retries, isTemporary, wait, signal }: RetryOptions<T>,
): Promise<T> {
  for (let attempts = 1; ; attempts++) {
    const outcome = await attempt(attempts);
    const mayRetry = isTemporary(outcome) && attempts <= retries;
    if (!mayRetry) return outcome;
    await wait?.(outcome, attempts);
    if (signal?.aborted) return outcome;
  }
}
