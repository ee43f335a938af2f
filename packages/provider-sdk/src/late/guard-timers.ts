/** A timer that a hook has set. The callback is absent for those of `node:timers/promises`. */
export interface Timer {
  readonly callback: unknown;
  readonly delayMs: number;
  /** When it first fires, on the clock of `performance.now`. */
  readonly dueAt: number;
  readonly isInterval: boolean;
  /** It repeats for as long as the provider runs, so no call waits for it. */
  readonly isUpkeep: boolean;
  /** The provider's own code has set it, and so could have called `unref`. */
  readonly isOwn: boolean;
}

const givesUp = /\b(?:abort|cancel|destroy|rej|reject)\(|\(\s*new [\w.]*Error\b|Reject(?:ed)?\(/;
const closesIdle = /(?:close|evict|remove)\W?idle/i;
const onlySettles = /\[native code\]|^\(\)\s*=>\s*\{?\s*(?:r|res|resolve|done)\(/;
const failsByItself = /\b(?:await|throw)\b|\bPromise\.reject\(|\.(?:catch|then)\(/;

/**
 * Whether the timer is only the time limit of something else. Nothing but its callback says so: it gives up, closes
 * idle connections, or settles a promise that has lost a race. `wasOutrun`: the hook has awaited something else since it
 * set the timer. That is a guess, so it is made only for code that the provider's author cannot change.
 */
export function isGuard({ callback, isInterval, isOwn }: Timer, wasOutrun: boolean): boolean {
  if (isInterval || isOwn) return false;
  if (typeof callback !== "function") return wasOutrun;
  const source = Function.prototype.toString.call(callback);
  if (failsByItself.test(source)) return false;
  if (givesUp.test(source) || closesIdle.test(source)) return true;
  return callback.name === "bound abort" || (wasOutrun && onlySettles.test(source));
}
