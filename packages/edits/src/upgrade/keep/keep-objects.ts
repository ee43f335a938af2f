import { objectName } from "../plan-difference.js";
import { type Candidate, type CandidateSource, candidatesFor, keyOf } from "./candidates.js";
import { isBetter, losesOthers, type Trial, type TrialSetting, tryArguments, withMoves } from "./trials.js";

export interface KeptObjects {
  readonly trial: Trial;
  /** For each of the trial's arguments, the objects that are lost without it. */
  readonly keeps: ReadonlyMap<Candidate, readonly string[]>;
}

/** Its project and plan are those without further edits, which the ranges of candidates refer to. */
type Setting = TrialSetting & CandidateSource;

/**
 * Find the `moved` blocks and arguments that keep the objects which `first` loses. Arguments are added while they bring the plan
 * nearer to that. Then each one is dropped that keeps no object, so that a default which only updates is never undone.
 */
export async function keepObjects(first: Trial, setting: Setting): Promise<KeptObjects> {
  let best = await withMoves(first, setting);
  for (let isImproved = true; isImproved && best.losses.length > 0; ) {
    const next = await improve(best, setting);
    isImproved = next !== best;
    best = next;
  }
  return withoutNeedless(best, setting);
}

/** One round through the candidates. Returns `start` if none helps. */
async function improve(start: Trial, setting: Setting): Promise<Trial> {
  let best = start;
  const open = (): readonly Candidate[] => {
    const isSet = ({ block, name }: Candidate): boolean =>
      best.candidates.some((each) => each.block === block && each.name === name);
    return candidatesFor(best.losses, setting).filter((each) => !isSet(each));
  };
  const attempt = async (added: readonly Candidate[]): Promise<void> => {
    const trial = await tryArguments([...best.candidates, ...added], setting);
    if (trial !== undefined && isBetter(trial, best)) best = trial;
  };
  // Defaults that only help together, such as two parts of a name, are found by restoring them all.
  const oldDefaults = open().filter(({ isOldDefault }) => isOldDefault);
  if (oldDefaults.length > 1) await attempt(oldDefaults);
  const tried = new Set<string>();
  for (;;) {
    const candidate = setting.signal?.aborted ? undefined : open().find((each) => !tried.has(keyOf(each)));
    if (candidate === undefined) return best;
    tried.add(keyOf(candidate));
    await attempt([candidate]);
  }
}

async function withoutNeedless(found: Trial, setting: Setting): Promise<KeptObjects> {
  let trial = found;
  const keeps = new Map<Candidate, readonly string[]>();
  for (const candidate of found.candidates.toReversed()) {
    const without = await tryArguments(
      trial.candidates.filter((each) => each !== candidate),
      setting,
    );
    if (without !== undefined && !losesOthers(without, trial)) trial = without;
    else {
      const lost = new Set(trial.losses.map(objectName));
      keeps.set(candidate, without?.losses.map(objectName).filter((name) => !lost.has(name)) ?? []);
    }
  }
  return { trial, keeps };
}
