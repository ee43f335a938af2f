// What the server shares with `landform ci`: reports, stored plans and their comparison. The commands are in commands.ts.

export { isConfigurationFile } from "@landform/analysis";
export { markdownProse } from "@landform/plan-view/review";
export { changesBeyondReview, type PlannedRoot, toRecordedRoot } from "./compare/compare-changes.js";
export { ignoredAttributeTestFromSources } from "./compare/ignored-attributes.js";
export { FileIndex, isSettingsFile, outsideReadPattern, pathAndParents, versionFilesOf } from "./file-index.js";
export { isLfsPointer } from "./git/lfs-pointer.js";
export { markdownLink } from "./report/link.js";
export { formatLinkList, formatNameList, notPlannedNote } from "./report/not-planned.js";
export { commentBytesAvailable, ownComments, upsertComment } from "./report/publish-report.js";
export { type RenderedReport, renderReport } from "./report/render-report.js";
export type { Report, ReportEntry, ReportOutcome } from "./report/report.js";
export { textWithoutInstanceKeys, withoutInstanceKeys } from "./report/without-keys.js";
export {
  decodeStoredPlan,
  isPolicyResult,
  parseStoredChanges,
  type StoredChanges,
  type StoredReview,
} from "./stored/stored-plan.js";
