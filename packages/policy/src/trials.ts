import { type Diagnostic, hasErrors, quoted } from "@landform/diagnostics";
import type { NearMiss } from "./observe/near-misses.js";
import type { Policy } from "./policy.js";
import type { ObservedResult, Trial } from "./run-policy.js";
import type { PolicyCopy, SpareCopies } from "./spare-copies.js";

export interface Trials {
  /** Dry ones: a trial must not repeat what the policy does, or announce a finding that it has not made. */
  readonly copies: Pick<SpareCopies, "take">;
  /** Runs a copy on the same input as the original. */
  readonly run: (copy: PolicyCopy, trial: Trial) => Promise<ObservedResult>;
}

/** A diagnostic for each near miss of `result` that has cost the policy a finding. A lost warning is a warning. */
export async function costlyNearMisses(
  policy: Policy,
  result: ObservedResult,
  trials: Trials,
): Promise<readonly Diagnostic[]> {
  const found: Diagnostic[] = [];
  for (const miss of result.observation.nearMisses.found.values()) {
    found.push(...(await trial(policy, miss, result, trials, false)));
    if (hasErrors(found)) break;
  }
  return found;
}

/** What a used copy finds or skips may come from its earlier runs, so a fresh one confirms that. */
async function trial(
  policy: Policy,
  miss: NearMiss,
  original: ObservedResult,
  trials: Trials,
  mustBeFresh: boolean,
): Promise<readonly Diagnostic[]> {
  const { value: copy, diagnostics } = await trials.copies.take(policy, mustBeFresh);
  if (copy === undefined) return diagnostics.length > 0 ? diagnostics : [unexamined(policy, miss)];
  const result = await trials.run(copy, { site: miss.key });
  const { verdicts, observation, hasFailed } = result;
  if (hasFailed && verdicts.length === 1 && original.observation.nearMisses.shapeTests.has(miss.key)) return [];
  const lost = lostVerdict(original, result);
  const isDoubtful = lost !== undefined || !(observation.isCutShort || observation.nearMisses.found.has(miss.key));
  if (isDoubtful && !copy.isFresh) return trial(policy, miss, original, trials, true);
  if (lost === undefined) return observation.isCutShort ? [unexamined(policy, miss)] : [];
  const { severity, address } = lost;
  const outcome = `${severity === "error" ? "denied" : "warned about"} ${address ?? "the plan"}`;
  return [
    {
      severity,
      summary: "Mistaken test in a policy",
      detail: `The policy ${quoted(policy.name)} would have ${outcome}, but for a test that does not fit the form of the value. ${miss.advice}`,
      extra: { kind: "policy", policy: policy.name },
      ...(address !== undefined && { address }),
      ...(miss.range && { subject: miss.range }),
    },
  ];
}

/** What a trial reports beyond the original. */
export function lostVerdict(original: ObservedResult, { verdicts }: ObservedResult): Diagnostic | undefined {
  const denial = verdicts.find(({ severity }) => severity === "error");
  return denial ?? (verdicts.length > original.verdicts.length ? verdicts.find(isNewIn(original)) : undefined);
}

export function isNewIn({ verdicts }: ObservedResult): (verdict: Diagnostic) => boolean {
  return ({ address, detail }) => !verdicts.some((each) => each.address === address && each.detail === detail);
}

function unexamined({ name }: Policy, { advice, range }: NearMiss): Diagnostic {
  const place = range === undefined ? "" : ` at ${range.filename}:${range.start.line}`;
  return {
    severity: "warning",
    summary: "Doubtful test in a policy",
    detail: `The test${place} does not fit the form of the value. landform cannot tell whether that costs the policy ${quoted(name)} a finding, because it would have to repeat its effects. ${advice}`,
    extra: { kind: "policy", policy: name },
    ...(range && { subject: range }),
  };
}
