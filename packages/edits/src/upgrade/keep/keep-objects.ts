import { formatMoveEndpoint } from "@landform/addrs";
import { groupBy } from "@landform/diagnostics";
import { objectName } from "../plan-difference.js";
import { type Candidate, type CandidateSource, candidatesFor, keyOf } from "./candidates.js";
import {
  isBetter,
  isNearer,
  losesOthers,
  planTrial,
  type Trial,
  type TrialSetting,
  tryArguments,
  withMoves,
} from "./trials.js";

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
  const search = new Search(await withMoves(first, setting), setting);
  await search.run();
  return withoutNeedless(search.best, setting);
}

/** A candidate, and the objects that it may keep. */
interface Guess {
  readonly candidate: Candidate;
  readonly losses: Trial["losses"];
}

/** Each plan tries one guess for every block, so that the number of plans does not grow with the number of modules. */
class Search {
  best: Trial;
  readonly #setting: Setting;
  readonly #tried = new Set<string>();

  constructor(start: Trial, setting: Setting) {
    this.best = start;
    this.#setting = setting;
  }

  async run(): Promise<void> {
    // Defaults that only help together, such as two parts of a name, are found by restoring them all.
    const oldDefaults = this.#open().filter(({ candidate }) => candidate.isOldDefault);
    if (groupBy(oldDefaults, blockOf).size < oldDefaults.length) await this.#attempt(oldDefaults);
    while (this.#setting.signal?.aborted !== true) {
      const batch = [...groupBy(this.#open(), blockOf).values()].flatMap((guesses) => guesses.slice(0, 1));
      if (batch.length === 0) return;
      for (const guess of batch) this.#tried.add(guessKey(guess));
      await this.#attempt(batch);
    }
  }

  /** Old defaults first. A guess that has failed is open again when its objects are lost for other reasons. */
  #open(): readonly Guess[] {
    const isSet = ({ block, name }: Candidate): boolean =>
      this.best.candidates.some((each) => each.block === block && each.name === name);
    const created = this.best.plan.changes.filter(({ change }) => change.action === "create");
    const pairs = this.best.losses.flatMap((loss) =>
      candidatesFor(loss, created, this.#setting).map((candidate) => ({ candidate, loss })),
    );
    return [...groupBy(pairs, ({ candidate }) => keyOf(candidate)).values()]
      .flatMap((alike) =>
        alike.slice(0, 1).map(({ candidate }) => ({ candidate, losses: [...new Set(alike.map(({ loss }) => loss))] })),
      )
      .filter((guess) => !isSet(guess.candidate) && !this.#tried.has(guessKey(guess)))
      .sort((a, b) => Number(b.candidate.isOldDefault) - Number(a.candidate.isOldDefault));
  }

  /** Keep those of the guesses that help. A batch that fails, or does harm, is tried in parts. */
  async #attempt(guesses: readonly Guess[]): Promise<void> {
    const { best } = this;
    const trial = await tryArguments(
      [...best.candidates, ...guesses.map(({ candidate }) => candidate)],
      best,
      this.#setting,
    );
    const promising = trial ? guesses.filter((guess) => helps(guess, trial)) : guesses;
    if (promising.length === 0) return;
    if (promising.length < guesses.length) return this.#attempt(promising);
    if (trial !== undefined && isBetter(trial, best)) this.best = trial;
    else if (guesses.length > 1) {
      const middle = Math.ceil(guesses.length / 2);
      await this.#attempt(guesses.slice(0, middle));
      await this.#attempt(guesses.slice(middle));
    }
  }
}

const blockOf = ({ candidate }: Guess): string => candidate.block;

function guessKey({ candidate, losses }: Guess): string {
  const reasons = losses.map((loss) => `${objectName(loss)} ${loss.change.action} ${loss.requiredReplace.length}`);
  return `${keyOf(candidate)} ${reasons.sort().join()}`;
}

function helps({ losses }: Guess, trial: Trial): boolean {
  const names = new Set(losses.map(objectName));
  return isNearer(
    trial.losses.filter((loss) => names.has(objectName(loss))),
    losses,
  );
}

async function withoutNeedless(found: Trial, setting: Setting): Promise<KeptObjects> {
  let trial = found;
  const keeps = new Map<Candidate, readonly string[]>();
  for (const candidate of found.candidates.toReversed()) {
    const candidates = trial.candidates.filter((each) => each !== candidate);
    // The moves of its module may only be valid with the argument.
    const isOfOthers = ({ from }: Trial["moved"][number]): boolean =>
      candidate.header !== undefined && !formatMoveEndpoint(from).startsWith(`${candidate.block}.`);
    const without =
      (await planTrial({ ...trial, candidates }, setting)) ??
      (await planTrial({ ...trial, candidates, moved: trial.moved.filter(isOfOthers) }, setting));
    if (without !== undefined && !losesOthers(without, trial)) trial = without;
    else {
      const lost = new Set(trial.losses.map(objectName));
      keeps.set(candidate, without?.losses.map(objectName).filter((name) => !lost.has(name)) ?? []);
    }
  }
  return { trial, keeps };
}
