export { contract } from "./contract.js";
export { findCycles, shortestLoop } from "./cycles.js";
export { GraphDraft } from "./draft.js";
export { depthFirstOrder, type Graph, longestPaths, reachable, topologicalOrder } from "./graph.js";
export { Limiter } from "./limiter.js";
export { RankedLimiter } from "./ranked-limiter.js";
export type { Precedence } from "./ready-vertices.js";
export { reduceTransitively } from "./reduce.js";
export { type Gate, type VisitOutcome, type WalkOptions, walkGraph } from "./walk.js";
