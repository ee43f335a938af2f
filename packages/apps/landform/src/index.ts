// The public API, described in docs/guides/library.md. Start with `open`.

export type { Backend } from "@landform/backends";
export type { Diagnostic, Log } from "@landform/diagnostics";
export type { AdoptedObject, Adoption, Match, OpenCreations } from "@landform/edits/adopt";
export type { DriftChange, LeftDrift, LeftReason } from "@landform/edits/drift";
export type { AvailableUpgrade, HoldingConstraint } from "@landform/edits/releases";
export type { Upgrade, UpgradeVerdict } from "@landform/edits/upgrade";
export type { ApplyStanding, Timings } from "@landform/engine";
export type { PlanDocument } from "@landform/json-output";
export type { Rollout } from "@landform/plan";
export type { MarkdownOptions } from "@landform/plan-view/review";
export type {
  InProcessProvider,
  PendingObject,
  PendingRecovery,
  PlainObject,
  PlainValue,
  PlanningOptions,
  StateCopy,
  StateLock,
  Variables,
} from "@landform/project";
export type { LockInfo, StateDifference, StateStore } from "@landform/state";
export type { AdoptSettings } from "./api/adopt.js";
export { type DeclarationOptions, type Declarations, declarationsOf } from "./api/declarations.js";
export type { DriftOutcome, DriftSettings } from "./api/drift.js";
export { LandformError } from "./api/error.js";
export type { ProjectEvent } from "./api/events.js";
export { openAll } from "./api/lazy-roots.js";
export { memoryBackend } from "./api/memory-backend.js";
export { open } from "./api/open.js";
export type { LandformRoots } from "./api/open-all.js";
export type {
  ApplySettings,
  CallOptions,
  EvaluateOptions,
  InitSettings,
  OpenOptions,
  PlanSettings,
  PolicyOptions,
  Reviewer,
} from "./api/options.js";
export type { LandformPlan, PlannedChange, PlanSummary, TextOptions } from "./api/plan.js";
export type { ApplyOutcome } from "./api/plan-and-apply.js";
export type { LandformProject, PlanSource, TargetedSettings } from "./api/project.js";
export type { FoundObject, QueryOutcome, QuerySettings } from "./api/query.js";
export type {
  ApplyAllSettings,
  DriftAllSettings,
  OpenAllOptions,
  PlanAllSettings,
  RootEvent,
  RootsOutcome,
  RootsReviewer,
} from "./api/roots-options.js";
export type { LandformRootsPlan, PlannedRoot } from "./api/roots-plan.js";
export type { TestRunOutcome, TestSettings } from "./api/run-tests.js";
export type { SearchMatch, SearchOutcome, SearchSettings } from "./api/search.js";
export type { ProjectState } from "./api/state.js";
export type { StateResource } from "./api/stored-values.js";
export type { UpgradeSettings } from "./api/upgrade.js";
export type { ProjectWorkspaces } from "./api/workspaces.js";
