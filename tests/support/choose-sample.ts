import { spawnSync } from "node:child_process";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    sampleSeed: string;
  }
}

/** The commit chooses which of the tests with the tag "sampled" run. */
export default function setup({ provide }: TestProject): void {
  const commit = spawnSync("git", ["rev-parse", "HEAD"], { encoding: "utf8" }).stdout?.slice(0, 8);
  provide("sampleSeed", process.env.LANDFORM_SAMPLE || commit || "0");
}
