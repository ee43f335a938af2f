// Draws mutants at random. Every mutant of the source is equally likely, so a large file gets more than a small one.
import { globSync, readFileSync } from "node:fs";
import { Instrumenter } from "@stryker-mutator/instrumenter";
import { createRandom } from "../../support/random.mjs";

const silent = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false };
const options = { plugins: null, excludedMutations: ["StringLiteral"], ignorers: [] };
const instrument = (files) => new Instrumenter(silent).instrument(files, options);

const isTestCode = (file) => /\.test(?:-d)?\.ts$|\/testdata\/|\/testing(?:\/|\.ts$)/.test(file);
const keyOf = ({ fileName, location, replacement }) => JSON.stringify([fileName, location, replacement]);

async function mutantsIn(folders) {
  const patterns = folders.map((folder) => `${folder}/*/src/**/*.ts`);
  const mutants = [];
  for (const name of globSync(patterns, { exclude: isTestCode }).sort()) {
    const result = await instrument([{ name, content: readFileSync(name, "utf8"), mutate: true }]);
    mutants.push(...result.mutants.filter(({ status }) => status !== "Ignored"));
  }
  return mutants;
}

/**
 * Returns `mutants`, the `population` that they are drawn from as a number, and the `sources` of their files by name.
 * In those sources, a variable switches each mutant on by its `id`.
 */
export async function drawMutants({ folders, seed, count }) {
  const all = await mutantsIn(folders);
  const { below } = createRandom(seed);
  const drawn = new Set();
  while (drawn.size < Math.min(count, all.length)) drawn.add(all[below(all.length)]);

  const inputs = [...Map.groupBy(drawn, ({ fileName }) => fileName)].map(([name, mutants]) => ({
    name,
    content: readFileSync(name, "utf8"),
    mutate: mutants.map(({ location }) => location),
  }));
  // The place of a drawn mutant may contain others, which stay switched off.
  const { files, mutants } = await instrument(inputs);
  const byKey = new Map(mutants.map((mutant) => [keyOf(mutant), mutant]));
  return {
    population: all.length,
    mutants: [...drawn].map((mutant) => byKey.get(keyOf(mutant))),
    sources: Object.fromEntries(files.map(({ name, content }) => [name, content])),
  };
}
