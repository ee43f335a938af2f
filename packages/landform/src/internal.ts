// For our packages above the library. The published package does not have this entry.

export { contentOf } from "./api/plan.js";
