import { expect, it } from "vitest";
import { formatMoveEndpoint, moveScope, parseMoveEndpoint } from "./move-endpoint.js";

it.each([
  ["t.a", "t.b", "resource"],
  ["module.m[0].t.a", "t.b", "resource"],
  ["t.a[0]", "t.b", "resourceInstance"],
  ["t.a", 't.b["k"]', "resourceInstance"],
  ["module.a", "module.b", "moduleCall"],
  ["module.a[0].module.b", "module.b", "moduleCall"],
  ["module.a.module.b[0]", "module.b", "moduleInstance"],
  ["module.a", "module.b[0]", "moduleInstance"],
  ["module.a", "t.b", undefined],
])("a move from %s to %s is of a %s", (from, to, want) => {
  const ends = [from, to].map((text) => parseMoveEndpoint(text));
  expect(ends.map(formatMoveEndpoint)).toEqual([from, to]);
  expect(moveScope(...ends)).toBe(want);
});

it.each(["a b", "module", "t"])("%s is no end of a move", (text) => {
  expect(parseMoveEndpoint(text)).toBeUndefined();
});
