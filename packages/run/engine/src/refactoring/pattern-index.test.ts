import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type MovePattern, mayBeSame, mayBeWithin } from "./move-pattern.js";
import { PatternIndex } from "./pattern-index.js";

const step = fc.record({
  name: fc.constantFrom("a", "b"),
  key: fc.constantFrom(undefined, 0, "0"),
  anyKey: fc.boolean(),
});
const pattern = fc.array(step, { minLength: 1, maxLength: 3 });

it("finds what comparing with every pattern finds", async () => {
  const property = fc.property(fc.array(pattern, { minLength: 10 }), pattern, (patterns, asked) => {
    const index = new PatternIndex<MovePattern>();
    for (const each of patterns) index.add(each, each);
    expect(index.overlapping(asked)).toEqual(
      patterns.filter((each) => mayBeSame(each, asked) || mayBeWithin(each, asked) || mayBeWithin(asked, each)),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
