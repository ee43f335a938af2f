export interface Proved<Candidate> {
  readonly kept: readonly Candidate[];
  readonly dropped: readonly Candidate[];
}

/**
 * Keep the candidates that hold together. All are tried at once, and a batch that fails is halved, so the number of trials
 * follows the number of bad candidates. `holds` gets the batch on trial, and those that are kept so far.
 */
export async function keepProved<Candidate>(
  candidates: readonly Candidate[],
  holds: (batch: readonly Candidate[], kept: readonly Candidate[]) => Promise<boolean>,
): Promise<Proved<Candidate>> {
  let kept: readonly Candidate[] = [];
  const dropped: Candidate[] = [];
  const tryBatch = async (batch: readonly Candidate[]): Promise<void> => {
    if (await holds(batch, kept)) kept = [...kept, ...batch];
    else if (batch.length === 1) dropped.push(...batch);
    else {
      const middle = Math.ceil(batch.length / 2);
      await tryBatch(batch.slice(0, middle));
      await tryBatch(batch.slice(middle));
    }
  };
  if (candidates.length > 0) await tryBatch(candidates);
  return { kept, dropped };
}
