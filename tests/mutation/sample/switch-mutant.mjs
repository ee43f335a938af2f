// Runs before each test file. It switches on the mutant that is being tried, and notes which mutants each test reaches.
import { afterAll, afterEach, beforeEach, inject } from "vitest";

globalThis.__stryker__ ??= {};
const stryker = globalThis.__stryker__;
// Code that a mutant sends into an endless loop throws after so many turns.
Object.assign(stryker, { activeMutant: inject("mutant"), hitCount: 0, hitLimit: 50_000_000 });

function takeReached() {
  const counts = stryker.mutantCoverage?.static ?? {};
  if (stryker.mutantCoverage) stryker.mutantCoverage.static = {};
  return Object.keys(counts);
}

const outsideTests = [];
beforeEach(() => {
  outsideTests.push(...takeReached());
});
afterEach(({ task }) => {
  task.meta.reached = takeReached();
});
// oxlint-disable no-empty-pattern
// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures from the first parameter.
afterAll(({}, file) => {
  file.meta.reached = [...outsideTests, ...takeReached()];
});
