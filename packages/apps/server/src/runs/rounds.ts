import type { Store } from "../database/database.js";
import { findRun, type Run } from "../store/runs.js";

export const roundsRefusal = {
  summary: "This client cannot apply in rounds",
  detail:
    'The plan defers changes to another round, and this client would report success after the first. Use "landform apply", or start the run on the workspace\'s page. With this client, first apply the sources of the unknown values with -target.',
} as const;

/** Counts from 1. */
export function roundNumber({ options }: Run): number {
  return (options.round?.earlierDigests?.length ?? 0) + 1;
}

/** The run's message without the number that a later round appends to it. */
export function messageWithoutRound(run: Run): string {
  return roundNumber(run) === 1 ? run.message : run.message.replace(/ ?\(round \d+\)$/, "");
}

/** The rounds of the same apply before `run`, oldest first. Those that have expired are left out. */
export async function earlierRounds(store: Store, run: Run): Promise<readonly Run[]> {
  const id = run.options.round?.previousRunId;
  const previous = id === undefined ? undefined : await findRun(store, id);
  return previous === undefined ? [] : [...(await earlierRounds(store, previous)), previous];
}

/** The rounds of the same apply after `run`, oldest first. */
export async function laterRounds(store: Store, run: Run): Promise<readonly Run[]> {
  const id = run.options.round?.nextRunId;
  const next = id === undefined ? undefined : await findRun(store, id);
  return next === undefined ? [] : [next, ...(await laterRounds(store, next))];
}

/** Why a round that lacks files needs a person, even if its plan has no changes. Undefined if it lacks none. */
export function omittedFilesReason({ options: { round } }: Run): string | undefined {
  if (round?.omittedFiles === undefined) return undefined;
  return `This round was planned without ${round.omittedFiles}, which an earlier round has written and could not pass on because of its size. Check that the plan does not destroy or leave out objects that come from those files.`;
}
