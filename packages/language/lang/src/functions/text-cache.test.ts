import { expect, it } from "vitest";
import { createTextCache } from "./text-cache.js";

it("computes again only for another text or variant, or when it is full", () => {
  const cached = createTextCache(1000);
  let count = 0;
  const ask = (text, variant = "") => cached(text, variant, () => [++count])[0];
  expect([ask("a"), ask("a"), ask("b"), ask("a"), ask("a", "other")]).toEqual([1, 1, 2, 1, 3]);
  expect([ask("x".repeat(1000)), ask("c"), ask("b")]).toEqual([4, 5, 6]);
});
