/** Plans, and the edits that keep drift. */
export { drift } from "../commands/drift.js";
