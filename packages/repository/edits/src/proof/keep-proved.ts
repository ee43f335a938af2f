export interface Proved<Candidate> {
  readonly kept: readonly Candidate[];
  readonly dropped: readonly Candidate[];
}

/** The result of trying a batch: true if it passed. A failure may name probable causes (`suspects`) or certain ones. */
export type Verdict<Candidate> =
  boolean | { readonly suspects: readonly Candidate[] } | { readonly culprits: readonly Candidate[] };

/**
 * Find the candidates that pass together, by bisection. All are tried at once, and a failing batch is split into its
 * suspects and the rest, or else into halves. `holds` tests a batch on top of the candidates kept so far.
 */
export async function bisectCandidates<Candidate>(
  candidates: readonly Candidate[],
  holds: (batch: readonly Candidate[], kept: readonly Candidate[]) => Promise<Verdict<Candidate>>,
): Promise<Proved<Candidate>> {
  let kept: readonly Candidate[] = [];
  const dropped: Candidate[] = [];
  const tryBatch = async (batch: readonly Candidate[]): Promise<void> => {
    if (batch.length === 0) return;
    const verdict = await holds(batch, kept);
    if (verdict === true) kept = [...kept, ...batch];
    else if (batch.length === 1) dropped.push(...batch);
    else if (verdict !== false && "culprits" in verdict) {
      dropped.push(...verdict.culprits);
      await tryBatch(batch.filter((candidate) => !verdict.culprits.includes(candidate)));
    } else for (const part of splitBatch(batch, verdict === false ? [] : verdict.suspects)) await tryBatch(part);
  };
  await tryBatch(candidates);
  return { kept, dropped };
}

function splitBatch<Candidate>(
  batch: readonly Candidate[],
  suspects: readonly Candidate[],
): readonly (readonly Candidate[])[] {
  const others = batch.filter((candidate) => !suspects.includes(candidate));
  const alone = batch.filter((candidate) => suspects.includes(candidate)).map((suspect) => [suspect]);
  if (others.length > 0 && alone.length > 0) return [others, ...alone];
  const middle = Math.ceil(batch.length / 2);
  return [batch.slice(0, middle), batch.slice(middle)];
}
