import path from "node:path";
import { defineConfig } from "vitest/config";
import { areaNamed } from "./areas.mjs";
import { testTimeoutMs, warmPool } from "./warm-pool.mjs";

export default defineConfig({
  root: process.cwd(),
  plugins: [warmPool],
  test: {
    include: areaNamed(process.env.LANDFORM_MUTATION_AREA).tests,
    server: { deps: { external: [/\/bundles\//] } },
    isolate: false,
    setupFiles: [path.join(import.meta.dirname, "reset-worker.mjs")],
    strictTags: false,
    testTimeout: testTimeoutMs,
  },
});
