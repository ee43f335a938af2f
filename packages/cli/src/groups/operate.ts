/** Commands that plan and apply. */
export { apply, destroy, refresh } from "../commands/apply.js";
export { plan } from "../commands/plan.js";
