// When the statements of an ES module run. As ECMAScript demands, a file with a top-level `await` holds up only the files that
// depend on it, and all others run one after another with no microtask between them.

/** `linking`: its imports are starting. `waiting`: for the top-level `await` of one of them. */
type State = "linking" | "waiting" | "released" | "running" | "done" | "failed";

interface Signal {
  readonly promise: Promise<void>;
  readonly send: () => void;
}

function signal(): Signal {
  let send = (): void => {};
  const promise = new Promise<void>((resolve) => {
    send = resolve;
  });
  return { promise, send };
}

/** One evaluation of a file. */
export class Evaluation {
  state: State = "linking";
  hasAwait = false;
  failure: { readonly error: unknown } | undefined;
  /** Its place among the files that end after their importer has gone on. */
  rank: number | undefined;
  /** The first file of its import cycle, or itself, once all of the cycle has started. */
  root: Evaluation | undefined;
  /** The lowest place on the stack of open cycles that it reaches. */
  reach: number;
  readonly place: number;
  readonly waitsFor = new Set<Evaluation>();
  readonly dependents: Evaluation[] = [];
  /** Its importer may go on to the next import. */
  readonly passed = signal();
  readonly turn = signal();
  readonly ended = signal();

  constructor(place: number) {
    this.place = place;
    this.reach = place;
  }

  /** It depends on a top-level `await` that has not ended. */
  get isPending(): boolean {
    return this.rank !== undefined && this.state !== "done" && this.state !== "failed";
  }

  throwIfFailed(): void {
    const failure = this.failure ?? this.root?.failure;
    if (failure !== undefined) throw failure.error;
  }

  /** Waits for the file, and for the rest of its cycle. */
  async result(): Promise<void> {
    await this.ended.promise;
    await this.root?.ended.promise;
    this.throwIfFailed();
  }
}

export class EvaluationOrder {
  /** One that has failed stays, so that each import of it fails. */
  readonly #byKey = new Map<string, Evaluation>();
  readonly #open: Evaluation[] = [];
  #ranks = 0;

  get(key: string): Evaluation | undefined {
    return this.#byKey.get(key);
  }

  /** The evaluation that has stopped between two imports, while landform loads an entry or Node a package. No other may start. */
  get interrupted(): Evaluation | undefined {
    return this.#open[0];
  }

  begin(key: string): Evaluation {
    const file = new Evaluation(this.#open.length);
    this.#open.push(file);
    this.#byKey.set(key, file);
    return file;
  }

  /** `file` has an import declaration for `target`, which has started. One that closes a cycle does not wait. */
  depend(file: Evaluation, target: Evaluation): void {
    target.throwIfFailed();
    if (target.root === undefined) file.reach = Math.min(file.reach, target.reach);
    const awaited = target.root ?? target;
    if (!awaited.isPending || awaited === file) return;
    file.waitsFor.add(awaited);
    awaited.dependents.push(file);
  }

  /** All imports of `file` have started. False if its statements can run now. */
  mustWait(file: Evaluation, hasAwait: boolean): boolean {
    file.throwIfFailed();
    const mustWait = file.waitsFor.size > 0;
    file.hasAwait = hasAwait;
    file.state = mustWait ? "waiting" : "running";
    if (!mustWait && !hasAwait) return false;
    file.rank = this.#ranks++;
    this.#pass(file);
    return mustWait;
  }

  finish(file: Evaluation): void {
    if (file.state === "failed" || file.state === "done") return;
    file.state = "done";
    for (const dependent of file.dependents) dependent.waitsFor.delete(file);
    // Their continuations follow each other in the queue, so nothing that they start runs between them.
    for (const next of releasedBy(file).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))) next.turn.send();
    this.#pass(file);
    file.ended.send();
  }

  fail(file: Evaluation, error: unknown): void {
    if (file.state === "failed" || file.state === "done") return;
    file.state = "failed";
    file.failure = { error };
    for (const dependent of file.dependents) {
      // One that is still linking has to leave the stack in its own time.
      if (dependent.state === "linking") dependent.failure ??= { error };
      else this.fail(dependent, error);
    }
    file.turn.send();
    this.#pass(file);
    file.ended.send();
  }

  #pass(file: Evaluation): void {
    if (file.root === undefined && file.reach === file.place)
      for (const member of this.#open.splice(file.place)) member.root = file;
    file.passed.send();
  }
}

/** The files that can run once `file` has ended, and those that wait only for such a file without an `await`. */
function releasedBy(file: Evaluation): Evaluation[] {
  return file.dependents.flatMap((dependent) => {
    if (dependent.state !== "waiting") return [];
    dependent.waitsFor.delete(file);
    if (dependent.waitsFor.size > 0) return [];
    dependent.state = "released";
    return [dependent, ...(dependent.hasAwait ? [] : releasedBy(dependent))];
  });
}
