export { checkPolicies } from "./check-policies.js";
export { loadPolicies } from "./load-policies.js";
export type { PlanToCheck } from "./policy-input.js";
