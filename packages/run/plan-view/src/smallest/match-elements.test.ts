import { expect, it } from "vitest";
import { matchElements } from "./match-elements.js";
import { diffData } from "./smallest-diff.js";

const block = (before, after) => ({ ...diffData(before, after), kind: "block", blocks: new Map() });

it("pairs a shifted block with itself, although an inserted block has inherited its zeros", () => {
  const zeros = { iops: 0, throughput: 0, rate: 0, encrypted: false };
  const before = [block({ device: "c", size: 9, ...zeros }, undefined)];
  const after = [block(undefined, { device: "b", size: 8, ...zeros }), block(undefined, { device: "c", size: 9 })];
  expect([...matchElements(before, after, true)]).toEqual([[1, 0]]);
});
