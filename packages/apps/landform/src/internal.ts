// For our packages above the library. The published package does not have this entry.

export { type DialectName, dialectNamed, dialects, nameOf as nameOfDialect, usualReleases } from "@landform/dialect";
export { findTiedChanges, noProgressErrors, siblingsOfMembers, type TiedChanges } from "@landform/engine";
export { formatJson, planDocument } from "@landform/json-output";
export type { OtherWorkspaces, PlannedWorkspace, WorkspaceDependency } from "@landform/multi-root";
export {
  acceptInKept,
  addressesLeftToReplace,
  chooseDialect,
  declaredOptions,
  discardInKept,
  type ExtraFlags,
  type FlagCommand,
  hideKeys,
  isSafeToRepeat,
  type KeptState,
  lackedObjects,
  type PendingRecovery,
  pendingInKept,
  readExtraFlags,
  recoverKept,
  releaseMeeting,
  remainderOf,
  repeatRiskAt,
  standingLines,
  unconfirmedInKept,
  withUnresolvedOf,
  writerExcerptOf,
} from "@landform/project";
export {
  compareVersions,
  ObjectTrail,
  type ReadVersion,
  type Step,
  type VersionSource,
  walkHistory,
} from "@landform/project/history";
export { failedPlans } from "./api/failed-plan.js";
export { openIgnoring } from "./api/open.js";
export { otherWorkspaces } from "./api/other-workspaces.js";
export { contentOf, LandformPlan } from "./api/plan.js";
