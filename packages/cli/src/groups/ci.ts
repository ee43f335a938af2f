/** The commands for pull requests. */
export { ciApply, ciDrift, ciPlan } from "../commands/ci.js";
