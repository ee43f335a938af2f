import { dialectNamed } from "@landform/dialect";
import { expect, it } from "vitest";
import { proposalRules } from "./proposal-rules.js";

it.each([
  ["terraform-1.14", false],
  ["terraform-1.15", true],
  ["tofu", false],
])("%s merges the new elements of a map: %s", (dialect, mergesNewMapElements) => {
  expect(proposalRules(dialectNamed(dialect))).toEqual({ mergesNewMapElements });
});
