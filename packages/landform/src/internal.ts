// For our packages above the library. The published package does not have this entry.

export { failedPlans } from "./api/failed-plan.js";
export { contentOf, LandformPlan } from "./api/plan.js";
