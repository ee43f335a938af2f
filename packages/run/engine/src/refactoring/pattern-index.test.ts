import { parseAbsResourceInstance } from "@landform/addrs";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type MovePattern, mayBeSame, mayBeWithin, patternOfInstance } from "./move-pattern.js";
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

it("finds an instance only under its own address", () => {
  const addresses = ["t.a[0]", "t.a[1]", "t.b[0]", "module.m.t.a[0]"];
  const index = new PatternIndex();
  for (const text of addresses) index.add(patternOfInstance(parseAbsResourceInstance(text)), { text });
  expect(index.overlapping(patternOfInstance(parseAbsResourceInstance("t.a[0]")))).toEqual([{ text: "t.a[0]" }]);
});
