export { judgeSubjects } from "./findings.js";
export { HclCheck } from "./hcl-check.js";
export { type HclPolicies, loadHclPolicies } from "./load-sets.js";
export { unmetRequirements } from "./required-providers.js";
export { moduleMeta, providerMeta, resourceSubject } from "./subjects.js";
