// @module-tag long
import { expect, it, vi } from "vitest";
import { recordsOf } from "../../../../../../tests/support/journal-notation.js";
import { startApply } from "../../../../../../tests/support/journaled-apply.js";

/** On `http`, an upload follows a check of the lock and a download. */
const requestsPerWrite = 3;
const requestMs = 100;

const range = (count) => Array.from({ length: count }, (_, index) => index);

/**
 * Apply `count` creates without side objects, on a fake clock. They are expected in the order of their numbers. Each of
 * `workers` runs the creates that it lists, one after another.
 */
async function apply(count, workers, durationMs) {
  const planned = range(count)
    .map((index) => `create n${index}`)
    .join(", ");
  const store = { sideObjects: undefined, isRateLimited: true };
  const { journal, faults, manager, carried } = await startApply({ store, planned, parallelism: 10, isLocked: false });
  faults.writeDelayMs = requestMs * requestsPerWrite;
  const persist = manager.persist.bind(manager);
  const writeTimes = [];
  vi.spyOn(manager, "persist").mockImplementation((options) => {
    writeTimes.push(Date.now());
    return persist(options);
  });
  const operations = recordsOf(planned).map(({ kind: _, ...operation }) => operation);
  let mostAnnounced = 0;
  async function work(indexes) {
    for (const index of indexes) {
      await journal.begin(operations[index]);
      const { running, next } = carried().run;
      expect([...running, ...next].map(({ address }) => address.resource.name)).toContain(`n${index}`);
      mostAnnounced = Math.max(mostAnnounced, next.length);
      await new Promise((resolve) => setTimeout(resolve, durationMs));
      journal.end(operations[index]);
    }
  }
  const onEnd = vi.fn();
  const working = Promise.all(workers.map(work)).finally(onEnd);
  while (onEnd.mock.calls.length === 0) await vi.advanceTimersByTimeAsync(5000);
  await working;
  const inMinuteFrom = (start) => writeTimes.filter((time) => time >= start && time < start + 60_000).length;
  return { mostAnnounced, mostRequests: requestsPerWrite * Math.max(...writeTimes.map(inMinuteFrom)) };
}

/** Workers that take the creates in their expected order. */
const sharing = (count, parallelism) => Array(parallelism).fill(range(count).values());
/** One worker for every `step`th create from `first` on. The others wait for something slow. */
const chain = (length, first, step) => [range(length).map((index) => first + index * step)];

it.each([
  { name: "steady creates", count: 200, workers: sharing(200, 3), ms: 1000, mostAnnounced: 27 },
  { name: "slow creates", count: 30, workers: sharing(30, 10), ms: 30_000, mostAnnounced: 19 },
  { name: "a chain", count: 130, workers: chain(130, 0, 1), ms: 500, mostAnnounced: 15 },
  { name: "a chain behind creates that wait", count: 330, workers: chain(130, 200, 1), ms: 500, mostAnnounced: 15 },
  { name: "a chain among chains that wait", count: 700, workers: chain(70, 0, 10), ms: 1000, mostAnnounced: 160 },
])("$name: fewer than 100 requests a minute", async ({ count, workers, ms, mostAnnounced }) => {
  const result = await apply(count, workers, ms);
  expect(result.mostRequests).toBeLessThan(100);
  expect(result.mostAnnounced).toBeLessThanOrEqual(mostAnnounced);
});
