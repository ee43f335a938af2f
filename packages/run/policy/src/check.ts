export { type ApplyCheck, combinedChecks } from "./apply-check.js";
export { Definitions } from "./definitions.js";
export { type LoadedPolicies, loadPolicies, type PolicyTexts } from "./load-policies.js";
export { PlanCheck } from "./plan-check.js";
export type { PlanToCheck } from "./plan-to-check.js";
