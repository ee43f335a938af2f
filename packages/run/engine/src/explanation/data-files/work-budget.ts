/** A step is one comparison of two paths. Unlike time, steps are the same on every machine. */
const stepsPerPlan = 3_000_000;
const stepsPerSearch = 5000;

/** What it costs to visit a node of a file, and to compare the words of two texts. */
export const stepsPerNode = 5;
export const stepsPerText = 20;

/** Limits the work that the explanations of one plan spend on finding lines in data files. */
export class WorkBudget {
  #left = stepsPerPlan;

  /** Each search brings steps of its own, so that a large file cannot starve the small ones. */
  startSearch(): void {
    this.#left = Math.max(this.#left, 0) + stepsPerSearch;
  }

  /** Call this before the work. If it returns false, skip the work: the current search is incomplete. */
  spend(steps: number): boolean {
    this.#left -= steps;
    return !this.isExhausted;
  }

  get isExhausted(): boolean {
    return this.#left < 0;
  }
}
