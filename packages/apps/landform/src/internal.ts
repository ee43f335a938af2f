// For our packages above the library. The published package does not have this entry.

export { noProgressErrors } from "@landform/engine";
export type { OtherWorkspaces, PlannedWorkspace, WorkspaceDependency } from "@landform/multi-root";
export {
  addressesLeftToReplace,
  type ExtraFlags,
  type FlagCommand,
  readExtraFlags,
  remainderOf,
  standingLines,
} from "@landform/project";
export { failedPlans } from "./api/failed-plan.js";
export { otherWorkspaces } from "./api/other-workspaces.js";
export { contentOf, LandformPlan } from "./api/plan.js";
