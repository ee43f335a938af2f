// JavaScript would call a function at its line, and the engine calls it after the program. Where state that cannot be
// compared may have changed in between, a replay of the program makes the same calls at their lines.
import { setImmediate } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { DeferredCall, Place, Program, ProgramWarning } from "./program.js";

/** A call that the engine has made. */
export interface Answer {
  readonly id: number;
  /** Makes the same call of a computation of another run, and gives the digest of its result. */
  readonly repeat: (computation: DeferredCall) => Promise<string>;
  readonly digest: string;
  /** `hidden`: it uses state that cannot be compared. `changed`: it has changed a variable, which any function may read. */
  readonly doubt: "hidden" | "changed" | undefined;
}

export interface ReplayOptions {
  /** Receives each computation when the program declares it. The run waits for the result. */
  readonly onDefer: (id: number, computation: DeferredCall) => Promise<unknown>;
  /** Start processes, write files and send requests again, in place of using the first run's results. */
  readonly hasEffects: boolean;
  /** Receives each effect that the run has for real. */
  readonly onEffect: (effect: string) => void;
}

/** Runs the program afresh. Gives `undefined` if it fails. */
export type Replay = (options: ReplayOptions) => Promise<Program | undefined>;

export interface Discrepancy extends Place {
  readonly detail: string;
}

/** A walk waits for at most this many replays, and for fewer if they would declare more than `maxReplayed` things in all. */
const maxReplays = 8;
const maxReplayed = 1000;

/** Confirms the engine's calls of one program's functions. Calls that wait together share a replay. */
export class Confirmations {
  readonly #program: Program;
  readonly #replay: Replay;
  readonly #answers = new Map<string, Answer>();
  readonly #unconfirmed = new Set<Answer>();
  /** By the number of the computation. */
  readonly #discrepancies = new Map<number, Discrepancy>();
  readonly #unreported = new Set<number>();
  /** The effects that replays have repeated, and the first call for which one has. */
  readonly #repeated = new Set<string>();
  #repeatedFor: DeferredCall | undefined;
  #hasChangedVariable = false;
  #hasEffects = false;
  #replays = 0;
  #last: Promise<void> = Promise.resolve();
  #isNextWaiting = false;

  constructor(program: Program, replay: Replay) {
    this.#program = program;
    this.#replay = replay;
  }

  /** Why the answer must not be used. If the walk has had its replays, `finish` confirms the answer. */
  async check(key: string, answer: Answer): Promise<string | undefined> {
    this.#hasChangedVariable ||= answer.doubt === "changed";
    const known = this.#answers.get(key) ?? answer;
    this.#answers.set(key, known);
    if (known === answer && this.#isDoubtful(answer)) this.#unconfirmed.add(answer);
    const size = this.#program.declarations.length + this.#program.computations.length;
    const mayReplay = this.#replays < Math.min(maxReplays, Math.floor(maxReplayed / size));
    if (this.#unconfirmed.has(known) && (mayReplay || this.#isNextWaiting)) await this.#next();
    this.#unreported.delete(answer.id);
    return this.#discrepancies.get(answer.id)?.detail;
  }

  /** At the end of a walk: the discrepancies of answers that it has already used. */
  async finish(): Promise<readonly Discrepancy[]> {
    if (this.#unconfirmed.size > 0) await this.#next();
    const found = [...this.#unreported].slice(0, 1).flatMap((id) => this.#discrepancies.get(id) ?? []);
    this.#unreported.clear();
    this.#replays = 0;
    return found;
  }

  /** At the end of a walk: a warning if its replays have repeated effects. */
  takeWarnings(): readonly ProgramWarning[] {
    const call = this.#repeatedFor;
    if (call === undefined) return [];
    const { what, file, line } = call;
    const detail = `The program ran again to confirm the result of ${what.replace(/^The /, "the ")} at ${file}:${line}, and repeated ${new Intl.ListFormat("en").format([...this.#repeated].sort())}. If that is not safe, move it out of the program, or let the function use no package and change no variable.`;
    this.#repeatedFor = undefined;
    this.#repeated.clear();
    return [{ summary: "The program's effects were repeated", detail, file, line }];
  }

  #isDoubtful({ doubt }: Answer): boolean {
    return doubt !== undefined || this.#hasChangedVariable;
  }

  /** Resolves when a replay that starts after this call has ended. */
  #next(): Promise<void> {
    if (this.#isNextWaiting) return this.#last;
    this.#isNextWaiting = true;
    this.#replays++;
    this.#last = this.#last.then(async () => {
      await setImmediate();
      this.#isNextWaiting = false;
      if (this.#unconfirmed.size > 0) await this.#confirm();
    });
    return this.#last;
  }

  /** The confirmed calls are made too, because a function may depend on what another has changed. */
  async #confirm(): Promise<void> {
    const answers = [...this.#answers.values()].filter((answer) => this.#isDoubtful(answer));
    let found = await this.#compare(answers);
    // The program may read a file that it writes and deletes.
    if (found.size > 0 && !this.#hasEffects) {
      this.#hasEffects = true;
      found = await this.#compare(answers);
    }
    for (const answer of answers) this.#unconfirmed.delete(answer);
    for (const [id, problem] of found) {
      const call = this.#program.computations[id];
      if (call === undefined || this.#discrepancies.has(id)) continue;
      const { what, file, line } = call;
      this.#discrepancies.set(id, { file, line, detail: `${what} at ${file}:${line} ${problem}` });
      this.#unreported.add(id);
    }
  }

  /** What is wrong, by the number of the computation. */
  async #compare(answers: readonly Answer[]): Promise<ReadonlyMap<number, string>> {
    const byId = new Map<number, Answer[]>();
    for (const answer of answers)
      byId
        .set(answer.id, byId.get(answer.id) ?? [])
        .get(answer.id)
        ?.push(answer);
    const digests = new Map<Answer, string>();
    const repeat = async (answer: Answer, computation: DeferredCall): Promise<void> =>
      void digests.set(answer, await answer.repeat(computation));
    const suspects = answers.filter(({ doubt }) => doubt !== undefined);
    const onEffect = (effect: string): void => {
      this.#repeated.add(effect);
      this.#repeatedFor ??= this.#program.computations[suspects[0]?.id ?? 0];
    };
    const options = { hasEffects: this.#hasEffects, onEffect };
    const replayed = await this.#replay({
      ...options,
      onDefer: (id, computation) => Promise.allSettled((byId.get(id) ?? []).map((each) => repeat(each, computation))),
    });
    const each = (culprits: readonly Answer[], problem: string): ReadonlyMap<number, string> =>
      new Map(culprits.map(({ id }) => [id, problem]));
    if (replayed === undefined) return each(suspects, problems.failed);
    const own = this.#program.declarations;
    const indexes = [...(own.length > replayed.declarations.length ? own : replayed.declarations).keys()];
    const changed = indexes.filter((index) => !isDeepStrictEqual(own[index], replayed.declarations[index]));
    const differing = answers.filter((answer) => digests.get(answer) !== answer.digest);
    if (differing.length + changed.length === 0) return new Map();
    // What has the clock in it also differs in a run that makes no calls at their lines.
    const control = (await this.#replay({ ...options, onDefer: async () => {} })) ?? this.#program;
    const wrong: Answer[] = [];
    for (const answer of differing) {
      const isVolatile = !this.#hasChangedVariable && (await lateDigest(answer, control)) !== answer.digest;
      if (!isVolatile || (await lateDigest(answer, replayed)) !== (digests.get(answer) ?? "")) wrong.push(answer);
    }
    if (wrong.length > 0) return each(wrong, problems.result);
    const index = changed.find((at) => isDeepStrictEqual(own[at], control.declarations[at]));
    const declaration = index === undefined ? undefined : (own[index] ?? replayed.declarations[index]);
    return declaration === undefined ? new Map() : each(suspects, problems.declaration(declaration));
  }
}

/** The result of the same call after `program` has ended. `undefined` if it fails. */
async function lateDigest({ id, repeat }: Answer, { computations }: Program): Promise<string | undefined> {
  const computation = computations[id];
  return computation && repeat(computation).catch(() => undefined);
}

const problems = {
  result:
    "gives another result at its line than after the program, when the engine calls it. Configure packages and change objects before that line, or pass the value as an input",
  failed:
    "cannot be confirmed: the program fails when it runs again and calls the function at its line. Make the program repeatable, and let the function change nothing outside of itself",
  declaration: ({ file, line }: Place): string =>
    `or another such function changes what ${file}:${line} declares, but the program has ended when the engine calls it. Return the value, and declare its variables inside of it`,
};
