// @module-tag release
// The first set of `tests/bench/random-states.mjs` under quotas, in virtual time.
import { expect, it } from "vitest";
import { measureState, seedSets } from "../../bench/random-states/measure-state.mjs";
import recorded from "../../bench/random-states/recorded.json" with { type: "json" };
import { median } from "../../support/median.mjs";

it.each([
  ["300 ms, quotas", 0.6, 6],
  ["100 ms, quotas", 0.75, 10],
])(
  "at %s, the median is at most %f, and at most %i plans are slower than the release's",
  async (cloud, most, mostSlower) => {
    const results = [];
    for (const seed of seedSets.first) {
      const [inOrder, release] = recorded[cloud][seed];
      results.push({ inOrder, release, own: await measureState(seed, cloud) });
    }
    expect(median(results.map(({ own, inOrder }) => own / inOrder))).toBeLessThanOrEqual(most);
    expect(results.filter(({ own, release }) => own > 1.1 * release).length).toBeLessThanOrEqual(mostSlower);
  },
);
