import type { ReportEntry } from "./report.js";

/** One entry for each round of each attempt of `entry`. */
export function entriesOfAttempts(entry: ReportEntry): readonly ReportEntry[] {
  const { name, earlierAttempts = [] } = entry;
  if (earlierAttempts.length === 0) return entriesOfRounds(entry);
  const attempts = [...earlierAttempts.map(withoutDeferredChanges), entry];
  return attempts.flatMap((attempt, index) => entriesOfRounds({ ...attempt, name: `${name}, attempt ${index + 1}` }));
}

/** One entry for each round of `entry`. Only the last lists deferred changes, because later rounds have those of the others. */
function entriesOfRounds(entry: ReportEntry): readonly ReportEntry[] {
  const { name, earlierRounds = [] } = entry;
  if (earlierRounds.length === 0) return [entry];
  const rounds = [...earlierRounds.map(withoutDeferredChanges), entry];
  return rounds.map((round, index) => ({ ...round, name: `${name} (round ${index + 1})` }));
}

function withoutDeferredChanges({ plan, ...entry }: ReportEntry): ReportEntry {
  return { ...entry, plan: plan && { ...plan, document: { ...plan.document, deferred_changes: [] } } };
}
