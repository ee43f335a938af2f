import type { Environment } from "@landform/analysis";

/**
 * Those of a module's environments that the editor follows: the one named `chosen`, or else those whose names share the
 * most words with it, so that `prod/app` leads to `prod/db`. Of several with one root module, it follows the one without
 * a variable file, or else the first.
 */
export function followed(environments: readonly Environment[], chosen: string): readonly Environment[] {
  const exact = environments.find(({ name }) => name === chosen);
  if (exact !== undefined) return [exact];
  const words = wordsOf(chosen);
  const likeness = environments.map(({ name }) => [...wordsOf(name)].filter((word) => words.has(word)).length);
  const best = Math.max(...likeness);
  const nearest = environments.filter((_, index) => likeness[index] === best);
  return [...Map.groupBy(nearest, ({ moduleDirectory }) => moduleDirectory).values()].flatMap(
    (own) => own.find(({ definedBy }) => definedBy === "default") ?? own.slice(0, 1),
  );
}

/** The ending of a variable file says nothing about the environment. */
function wordsOf(name: string): ReadonlySet<string> {
  return new Set(name.replace(/\.tfvars(?:\.json)?\)$/, "").match(/[\p{L}\p{N}]+/gu));
}
