import { expect, it } from "vitest";
import { hiddenValue } from "../diff/diff-node.js";
import { importance } from "./importance.js";
import { lineChanges } from "./line-changes.js";

it("ranks a hidden line below one that can be read", () => {
  const changes = lineChanges([
    ["delete", hiddenValue],
    ["delete", "run app:1"],
    ["create", hiddenValue],
    ["create", "run app:2"],
  ]);
  expect(changes.map(({ rank }) => rank)).toEqual([importance.hidden, importance.changed]);
});
