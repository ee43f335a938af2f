import { spawnSync } from "node:child_process";
import type { TestProject } from "vitest/node";
import { allCases } from "./all-cases.js";

declare module "vitest" {
  interface ProvidedContext {
    sampleSeed: string;
  }
}

/** Choose the sample by the commit, and say at the end which tests were left out, since Vitest only counts them. */
export default function setup({ provide }: TestProject): () => void {
  const commit = spawnSync("git", ["rev-parse", "HEAD"], { encoding: "utf8" }).stdout?.slice(0, 8);
  const seed = process.env.LANDFORM_SAMPLE || commit || "0";
  provide("sampleSeed", seed);
  return () => {
    if (!process.env.CI) console.log('Tests with the tag "long" were skipped. Set CI=1 to run them.');
    if (!allCases)
      console.log(
        `A third of the tests with the tag "sampled" ran, with seed ${seed}. LANDFORM_SAMPLE=${seed} repeats that choice.`,
      );
  };
}
