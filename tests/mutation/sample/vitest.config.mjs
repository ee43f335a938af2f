// The tests that import the source, with the drawn mutants in place of the files on disk.
import { readFileSync } from "node:fs";
import path from "node:path";
import repository from "../../../vitest.config.ts";
import { root } from "../areas.mjs";

const { sources } = JSON.parse(readFileSync(process.env.LANDFORM_MUTATION_SAMPLE, "utf8"));
const sourceOf = (file) => sources[path.relative(root, file)];

const mutatedSources = {
  name: "mutated-sources",
  enforce: "pre",
  load: sourceOf,
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ id }) => sourceOf(id));
  },
};

const { plugins, ssr, test } = repository.test.projects.find((project) => project.test.name === "source");

export default {
  root,
  plugins: [mutatedSources, ...plugins],
  ssr,
  test: {
    ...test,
    include: ["packages/*/*/src/**/*.test.ts"],
    typecheck: { enabled: false },
    setupFiles: ["tests/reset-process.ts", "tests/mutation/sample/switch-mutant.mjs"],
    fsModuleCache: true,
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
};
