import type { FoundMoves } from "@landform/engine";
import type { Draft } from "../../files/draft.js";
import { objectName } from "../plan-difference.js";
import type { PlannedEnvironment } from "../planned-environment.js";
import { argumentsThatMayPreventLoss, type Candidate } from "./candidates.js";
import { dropUnneededArguments, type NeededEdits } from "./drop-needless.js";
import {
  type BatchPlans,
  isLostObjectInEditedBlock,
  type NewLoss,
  type SearchSetting,
  verifyRoundByPlan,
} from "./edit-search.js";
import {
  type AddedArgument,
  applyEditsToDraft,
  blockLocationKey,
  isArgument,
  type KeepingEdit,
} from "./keeping-edit.js";
import { distanceFromKeepingObjects, isCloserToKeepingObjects, newlyLostObjects } from "./losses.js";
import { movableObjectsKey, movedBlocksForUpgradedModules, placeMovesInCallingModules } from "./moved-blocks.js";

export interface KeptObjects extends NeededEdits {
  readonly draft: Draft;
  /** Arguments that would prevent a replacement, but are not written because each object needs a different value. */
  readonly differing: readonly Candidate[];
  /**
   * Arguments that would keep these objects, but are not written because they would change an unchecked environment.
   */
  readonly withheld: ReadonlyMap<AddedArgument, readonly NewLoss[]>;
  /** `moved` blocks that would fit, but are not written because the old and new object may not be the same. */
  readonly undecided: ReadonlyMap<PlannedEnvironment, FoundMoves["blocks"]>;
}

/**
 * Find `moved` blocks and arguments that stop the upgrade from destroying or replacing objects, in all environments. An
 * edit is kept if it makes progress and loses no other object. Each environment ends with its final plan.
 */
export async function findEditsPreventingDestruction(setting: SearchSetting): Promise<KeptObjects> {
  const search = new EditSearch(setting);
  await search.run();
  const found = await dropUnneededArguments(search.edits, setting);
  const allowed = await allowedEdits(found.edits, setting);
  const needed = allowed.length === found.edits.length ? found : await dropUnneededArguments(allowed, setting);
  const isLost = ({ environment, change }: NewLoss): boolean =>
    environment.current.losses.some((each) => objectName(each) === objectName(change));
  return {
    ...needed,
    draft: applyEditsToDraft(setting.draft, needed.edits) ?? setting.draft,
    differing: search.differing.filter(({ losses }) => losses.some(isLost)).flatMap(({ candidate }) => candidate ?? []),
    withheld: new Map([...found.keeps].filter(([argument]) => !allowed.includes(argument))),
    undecided: new Map(
      Array.from(search.undecided, ([each, blocks]) => [each, movedBlocksForUpgradedModules(blocks, each)]),
    ),
  };
}

/** Drop the edits that could harm an unchecked environment. Old defaults and `moved` blocks are safe everywhere. */
async function allowedEdits(edits: readonly KeepingEdit[], setting: SearchSetting): Promise<readonly KeepingEdit[]> {
  const restores = (edit: KeepingEdit): boolean => !isArgument(edit) || edit.isOldDefault;
  const { kept, planned } = await verifyRoundByPlan(
    {
      steps: edits,
      editOf: (edit) => edit,
      editsWith: (steps) => edits.filter((edit) => steps.includes(edit)),
      judge: (_, { after }) =>
        setting.environments.some((each) => newlyLostObjects(after(each), each.initial).length > 0) ? {} : undefined,
      mayChangeOthers: restores,
    },
    setting,
  );
  for (const environment of setting.environments)
    if (!planned.includes(environment)) environment.current = environment.initial;
  return edits.filter((edit) => kept.includes(edit));
}

/** An edit to try, and the objects whose destruction or replacement it may prevent. */
interface Guess {
  readonly edit: KeepingEdit;
  readonly losses: readonly NewLoss[];
  readonly candidate?: Candidate;
}

/**
 * Searches for edits that keep objects. Each plan tries one guess for every block, to keep the number of plans small.
 */
class EditSearch {
  edits: readonly KeepingEdit[] = [];
  readonly differing: Guess[] = [];
  readonly undecided = new Map<PlannedEnvironment, FoundMoves["blocks"]>();
  readonly #setting: SearchSetting;
  readonly #tried = new Set<string>();
  /** Each environment's `movableObjectsKey` at its last search for moves, to avoid repeating that search. */
  readonly #searched = new Map<PlannedEnvironment, string>();

  constructor(setting: SearchSetting) {
    this.#setting = setting;
  }

  async run(): Promise<void> {
    await this.#addMoves();
    // Try all old defaults at once first, because some only help together, such as two parts of a name.
    const oldDefaults = this.#untriedGuesses().filter(({ candidate }) => candidate?.argument.isOldDefault);
    if (Map.groupBy(oldDefaults, targetBlockKey).size < oldDefaults.length) await this.#tryGuesses(oldDefaults);
    while (this.#setting.signal?.aborted !== true) {
      const batch = [...Map.groupBy(this.#untriedGuesses(), targetBlockKey).values()].flatMap((guesses) =>
        guesses.slice(0, 1),
      );
      for (const guess of batch) this.#tried.add(guessKey(guess));
      if (batch.length > 0) await this.#tryGuesses(batch);
      // Search for moves last: that takes several plans, and works best once arguments have made the objects alike.
      else if (!(await this.#addMoves())) return;
    }
  }

  /** Search for `moved` blocks and add those that help. Returns whether any were added. */
  async #addMoves(): Promise<boolean> {
    const count = this.edits.length;
    for (const environment of this.#setting.environments) {
      const movable = movableObjectsKey(environment);
      if (movable === (this.#searched.get(environment) ?? "") || this.#setting.signal?.aborted) continue;
      const found = movable === "" ? undefined : await environment.findMoves(this.#setting.signal);
      this.undecided.set(environment, found?.undecided ?? []);
      const moves = placeMovesInCallingModules(found?.blocks ?? [], environment);
      await this.#tryGuesses(
        moves.map(({ edit, losses }) => ({ edit, losses: losses.map((change) => ({ environment, change })) })),
      );
      this.#searched.set(environment, movableObjectsKey(environment));
    }
    return this.edits.length > count;
  }

  /**
   * The guesses not tried yet, old defaults first. A failed guess returns if its objects are now lost for other
   * reasons.
   */
  #untriedGuesses(): readonly Guess[] {
    const { environments } = this.#setting;
    const isSet = (argument: AddedArgument): boolean =>
      this.edits.some(
        (each) =>
          isArgument(each) && blockLocationKey(each) === blockLocationKey(argument) && each.name === argument.name,
      );
    const pairs = environments.flatMap((environment) =>
      environment.current.losses.flatMap((change) => {
        const loss = { environment, change };
        return argumentsThatMayPreventLoss({ ...loss, environments }).map((candidate) => ({ candidate, loss }));
      }),
    );
    const guesses = [...Map.groupBy(pairs, ({ candidate }) => candidateKey(candidate)).values()].flatMap((alike) =>
      alike.slice(0, 1).map(({ candidate, loss }) => ({
        candidate,
        edit: candidate.argument,
        losses: candidate.differing ? [loss] : [...new Set(alike.map((each) => each.loss))],
      })),
    );
    return guesses
      .filter((guess) => !isSet(guess.edit) && !this.#tried.has(guessKey(guess)))
      .sort((a, b) => Number(b.edit.isOldDefault) - Number(a.edit.isOldDefault));
  }

  /** Plan with `guesses`, and keep those that help their own objects and harm no others. */
  async #tryGuesses(guesses: readonly Guess[]): Promise<void> {
    const start = this.edits;
    const editsWith = (steps: readonly Guess[]) => [...start, ...steps.map(({ edit }) => edit)];
    const { kept, rejected } = await verifyRoundByPlan(
      {
        steps: guesses,
        editOf: ({ edit }) => edit,
        editsWith,
        judge(batch, plans) {
          const helpful = batch.filter((guess) => guessMakesProgress(guess, plans));
          const culprits = batch.filter((guess) => guess.candidate?.differing || !helpful.includes(guess));
          if (culprits.length === 0 && plans.harms.length === 0) return undefined;
          return {
            helpful,
            culprits,
            suspects: batch.filter(({ edit }) => plans.harms.some((harm) => isLostObjectInEditedBlock(edit, harm))),
          };
        },
      },
      this.#setting,
    );
    this.edits = editsWith(kept);
    for (const { step, reason } of rejected)
      if (step.candidate?.differing && reason?.helpful.includes(step)) this.differing.push(step);
  }
}

function targetBlockKey({ edit }: Guess): string {
  return isArgument(edit) ? blockLocationKey(edit) : edit.file;
}

function candidateKey({ argument, differing }: Candidate): string {
  return `${blockLocationKey(argument)} ${argument.name} ${differing ? "" : argument.text}`;
}

function guessKey({ candidate, losses }: Guess): string {
  const reasons = losses.map(
    ({ environment, change }) =>
      `${environment.name} ${objectName(change)} ${change.change.action} ${change.requiredReplace.length}`,
  );
  return `${candidate && candidateKey(candidate)} ${reasons.sort().join()}`;
}

function guessMakesProgress({ losses }: Guess, { before, after }: BatchPlans): boolean {
  const byEnvironment = [...Map.groupBy(losses, ({ environment }) => environment)];
  const distancesIn = (planOf: BatchPlans["after"]) =>
    byEnvironment.map(([environment, own]) =>
      distanceFromKeepingObjects(
        planOf(environment),
        new Set(own.map(({ change }) => objectName(change))),
        environment.modules,
      ),
    );
  return isCloserToKeepingObjects(distancesIn(after), distancesIn(before));
}
