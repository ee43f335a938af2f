import { it } from "vitest";
import { haveSuites } from "./suites.js";

/** Register the cases that a suite's files would define, so that they are counted as skipped where it is absent. */
export function countAbsentCases(count: number): void {
  if (haveSuites) return;
  for (let number = 1; number <= count; number++) {
    it(`case ${number} of ${count}`, ({ skip }) => skip("needs LANDFORM_SUITES"));
  }
}
