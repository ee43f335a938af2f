// Operations on many root modules, described in docs/many-states.md. Start with plan-roots.ts and apply-roots.ts.

export { writePlanBytes } from "../plan/plan-files.js";
export { planSchemas } from "../plan/plan-schemas.js";
export { applyRoots, checkPolicies } from "./apply-roots.js";
export { initRoots, outputsOfRoots, validateRoots } from "./each-root.js";
export { openRoots } from "./open-roots.js";
export { planRoots } from "./plan-roots.js";
export { explainRoots, reviewedRoots, rootsDocument } from "./review-roots.js";
export { defaultRootParallelism } from "./root.js";
export { hasChanges, isUnfinished, isUnplanned } from "./roots-plan.js";
export { encodeRootsPlan, openRootsPlan } from "./saved-roots-plan.js";
export { selectRoots } from "./select-roots.js";
export { hideCopiedOutputs } from "./shown-plan.js";
