import { setImmediate as nextTurn } from "node:timers/promises";

/**
 * Run `work` with a clock that jumps to the next timer whenever no promise is left to settle. It replaces the global
 * timers and `performance.now` meanwhile, so `work` must wait for nothing else. Its order of events is always the same.
 * With `usesFiles`, the clock also stands still while a file or a program is awaited, and that order can vary.
 */
export async function inVirtualTime(work, { usesFiles = false } = {}) {
  const { setTimeout, clearTimeout, setImmediate } = globalThis;
  let now = 0;
  /** The next is the last. */
  const timers = [];
  const schedule = (fire, ms = 0) => {
    const timer = { fire, at: now + ms, unref: () => timer };
    timers.splice(timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer);
    return timer;
  };
  const cancel = (timer) => timers.includes(timer) && timers.splice(timers.indexOf(timer), 1);
  Object.assign(globalThis, { setTimeout: schedule, clearTimeout: cancel, setImmediate: schedule });
  performance.now = () => now;
  try {
    const result = work();
    const ended = Promise.allSettled([result]);
    const progress = { hasEnded: false };
    void ended.then(() => Object.assign(progress, { hasEnded: true }));
    for (await nextTurn(); !progress.hasEnded; await nextTurn()) {
      if (usesFiles && process.getActiveResourcesInfo().some((kind) => /Req|Process/.test(kind))) {
        await new Promise((resolve) => setTimeout(resolve, 1));
        continue;
      }
      const timer = timers.pop();
      now = timer?.at ?? now;
      timer?.fire();
    }
    return await result;
  } finally {
    Object.assign(globalThis, { setTimeout, clearTimeout, setImmediate });
    delete performance.now;
  }
}

/** Unlike the function of `node:timers/promises`, it follows the virtual clock. */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
