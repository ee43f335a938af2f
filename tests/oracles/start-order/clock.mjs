// Virtual time for the writes of one apply, so that the machine's load changes no duration.

/**
 * Returns a queue that holds a write for `durationOf(call)` ticks, and sets its `end`. The clock advances when no write has arrived for
 * `quietMs(count)`, where `count` is the number under way. Writes that end together take effect in the order of their starts.
 */
export function createClock(durationOf, { quietMs, isBusy = () => false }) {
  let now = 0;
  let running = [];
  let timer;
  const advanceSoon = () => {
    clearTimeout(timer);
    if (running.length > 0) timer = setTimeout(advance, quietMs(running.length));
  };
  const advance = () => {
    if (!isBusy()) {
      now = Math.min(...running.map(({ call }) => call.end));
      for (const { call, release } of running) if (call.end === now) release();
      running = running.filter(({ call }) => call.end > now);
    }
    advanceSoon();
  };
  return (call) =>
    new Promise((release) => {
      call.end = now + durationOf(call);
      running.push({ call, release });
      advanceSoon();
    });
}
