import type { Reporter, TestCase, TestModule, Vitest } from "vitest/node";
import { leftOutFiles, runsLongTests } from "./long-tests.js";

/** Vitest only counts the skipped tests. This prints their number for each reason, after its summary. */
export class SkipReasons implements Reporter {
  #vitest: Vitest | undefined;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    // With `-t`, every other test counts as skipped.
    if (this.#vitest === undefined || this.#vitest.config.testNamePattern !== undefined) return;
    const skipped = modules.flatMap((module) => [...module.children.allTests("skipped")]);
    if (skipped.length > 0) this.#vitest.logger.log(describeSkips(skipped.map(reasonOf)));
    if (leftOutFiles.length > 0)
      this.#vitest.logger.log(
        `${leftOutFiles.length} files with the tag "long" or "release" were not loaded. CI=1 runs them.`,
      );
  }
}

function reasonOf(test: TestCase): string {
  const result = test.result();
  if (result.state === "skipped" && result.note) return result.note;
  const leavesOutRelease = !runsLongTests || test.project.config.tagsFilter?.includes("!release");
  if (leavesOutRelease && test.tags.includes("release")) return 'has the tag "release"; .ci/run --release runs it';
  if (!runsLongTests && test.tags.includes("long")) return 'has the tag "long"; CI=1 runs it';
  return reasonInTitle(test.fullName);
}

/** A test that can be skipped has `(needs ...)` in its title, or in that of a group around it. */
function reasonInTitle(fullName: string): string {
  const needs = Array.from(fullName.matchAll(/\(needs ([^()]+)\)/g), ([, what]) => what);
  return needs.length > 0 ? `needs ${[...new Set(needs)].join(", and ")}` : "follows a failed hook, or gives no reason";
}

/** One line for each reason, the most frequent first. */
function describeSkips(reasons: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const lines = [...counts]
    .sort(([one, ofOne], [other, ofOther]) => ofOther - ofOne || one.localeCompare(other))
    .map(([reason, count]) => `${String(count).padStart(7)}  ${reason}`);
  return ["Skipped, by reason:", ...lines].join("\n");
}
