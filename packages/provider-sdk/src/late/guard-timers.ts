/** A timeout that a hook has set. The callback is absent for those of `node:timers/promises`. */
export interface Timer {
  readonly callback: unknown;
  readonly delayMs: number;
  /** On the clock of `performance.now`. */
  readonly dueAt: number;
}

const givesUp = /\b(?:abort|cancel|destroy|rej|reject)\(|\(\s*new [\w.]*Error\b|Reject(?:ed)?\(/;
const onlySettles = /\[native code\]|^\(\)\s*=>\s*\{?\s*(?:r|res|resolve|done)\(/;
const failsByItself = /\b(?:await|throw)\b|\bPromise\.reject\(|\.(?:catch|then)\(/;
/** Waiting for a shorter timer costs little. */
const shortestLimitMs = 1000;

/**
 * Whether the timer is only the time limit of something else. Nothing but its callback says so: it gives up, or it
 * settles a promise that has lost a race. `wasOutrun`: the hook has awaited something else since it set the timer.
 */
export function isGuard({ callback, delayMs }: Timer, wasOutrun: boolean): boolean {
  if (delayMs < shortestLimitMs) return false;
  if (typeof callback !== "function") return wasOutrun;
  const source = Function.prototype.toString.call(callback);
  if (failsByItself.test(source)) return false;
  return givesUp.test(source) || callback.name === "bound abort" || (wasOutrun && onlySettles.test(source));
}
