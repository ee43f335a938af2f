/** An oracle's seeds as two tests: every CI run has the first few, and only the run for a release has the others. */
export function seedGroups<Seed>(first: readonly Seed[], further: readonly Seed[]) {
  return [
    { seeds: first, tags: [] },
    { seeds: further, tags: ["release"] },
  ];
}
