// Finds the roots that one command follows. Start with search-roots.ts.

export type { Evaluator, GeneratedDirectories, StackSelection, UnitEvaluator } from "./evaluator.js";
export type { FoundUnit } from "./read-units.js";
export { type FoundRoots, searchRoots } from "./search-roots.js";
