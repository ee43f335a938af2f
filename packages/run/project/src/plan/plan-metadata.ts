import type { Diagnostic } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import type { BuiltFiles, Checkout, Plan, PlannedPlace, RootRecord } from "@landform/plan";
import {
  differencesBetween,
  type Fingerprints,
  fingerprintsOf,
  normalizedFingerprintsOf,
  type State,
  type StateDifference,
} from "@landform/state";
import type { Project } from "../project.js";
import type { StateSession } from "../state/state-session.js";
import { stalePlan } from "./stale-plan.js";

/** A plan that knows which state and configuration it can be applied to. */
export interface ProjectPlan extends Plan {
  readonly metadata: PlanMetadata;
}

/** What a plan was created from. Without a stored state, the lineage is empty and the serial is 0. */
export interface PlanMetadata {
  readonly lineage: string;
  readonly serial: number;
  /** The content of that state. A saved plan has its fingerprints instead, unless another tool or an earlier release saved it. */
  readonly state?: State | undefined;
  readonly fingerprints?: Fingerprints | undefined;
  /** Set if the plan recovered an interrupted run in memory. It fits the state in which the same has been recovered. */
  readonly recovery?: string | undefined;
  /** The text of that state's `StateMarks`. */
  readonly marks?: string | undefined;
  readonly sources: Project["sources"];
  /** The variables that the plan was created with, ephemeral ones included. A saved plan has none. */
  readonly inputs?: InputValues;
  /** Set in the plan that one root of many has saved by itself. */
  readonly rootRecord?: RootRecord | undefined;
  /** The root that a saved plan was made for, if it says so. */
  readonly place?: PlannedPlace | undefined;
  /** Where the plan was made. Set only if its apply will note that beside the state. */
  readonly checkout?: Checkout | undefined;
  /** Set if the plan was made with rounds, and leaves changes to the next one. */
  readonly isRound?: boolean | undefined;
  /** The plan of an environment was made with the usual `path.module` of downloaded modules. */
  readonly hasUsualPaths?: boolean | undefined;
  /** What the environment had built there when the plan ended. */
  readonly builtFiles?: BuiltFiles | undefined;
  /** The addresses that the plan creates although an interrupted run may have, without secret keys. A saved plan lacks this list. */
  readonly repeatedCreates?: readonly string[] | undefined;
  /** Why a saved plan can be shown but not applied. */
  readonly problem?: Diagnostic;
}

/** Can be stored as JSON. */
export type StateVersion = Pick<PlanMetadata, "lineage" | "serial" | "recovery" | "fingerprints">;

export function storedVersion(session: StateSession): StateVersion {
  return { ...placeInHistory(session), fingerprints: fingerprintsOf(session.manager.state) };
}

/** Like `storedVersion`, for a plan. Its fingerprints are computed only if it is saved, or meets another state. */
export function stateMetadata(session: StateSession): Pick<PlanMetadata, keyof StateVersion | "state" | "checkout"> {
  const checkout = session.writer?.checkout;
  return { ...placeInHistory(session), state: session.manager.state, ...(checkout && { checkout }) };
}

export function plannedFingerprints(metadata: Pick<PlanMetadata, "fingerprints" | "state">): Fingerprints | undefined {
  return metadata.fingerprints ?? (metadata.state && fingerprintsOf(metadata.state));
}

function placeInHistory({ manager, recovery }: StateSession): StateVersion {
  const version = manager.exists ? { lineage: manager.lineage, serial: manager.serial } : { lineage: "", serial: 0 };
  return recovery?.isStored === false ? { ...version, recovery: recovery.mark } : version;
}

interface PlannedFrom {
  readonly metadata: StateVersion & Pick<PlanMetadata, "state">;
  readonly previousRunState?: State;
}

/**
 * An error if the plan is stale or belongs to another state. Applying it would drop the objects that it does not know.
 * The serial alone does not tell: after a state has been restored, its serials are used a second time.
 */
export function stateMismatches(
  { metadata, previousRunState }: PlannedFrom,
  session: StateSession,
): readonly Diagnostic[] {
  const current = placeInHistory(session);
  const { state } = session.manager;
  const isFirstPlan = metadata.lineage === "" && metadata.serial === 0;
  if (!isFirstPlan && metadata.lineage !== current.lineage) return [otherLineage];
  const isSamePlace = hasPlannedSerial(metadata, current, session);
  // The mark of a recovery identifies its content.
  if (isSamePlace && (metadata.state === state || metadata.recovery !== undefined)) return [];
  const planned = plannedFingerprints(metadata);
  // The state in another tool's plan is upgraded, so it can name changes but not prove any.
  if (isSamePlace && planned === undefined) return [];
  const differences = changesSince(planned, metadata.state ?? previousRunState, state);
  if (isSamePlace && differences?.length === 0) return [];
  return [stalePlan({ planned: metadata.serial, stored: current.serial }, differences)];
}

/** An object whose JSON is only written in another way than in `earlier`, the plan's own state, has not changed. */
function changesSince(
  planned: Fingerprints | undefined,
  earlier: State | undefined,
  state: State,
): readonly StateDifference[] | undefined {
  const suspected = planned && differencesBetween(planned, fingerprintsOf(state));
  if (earlier === undefined || suspected?.length === 0) return suspected;
  const found = differencesBetween(normalizedFingerprintsOf(earlier), normalizedFingerprintsOf(state));
  const confirmed = new Set(found.map(({ address }) => address));
  return suspected?.filter(({ address, change }) => change !== "changed" || confirmed.has(address)) ?? found;
}

function hasPlannedSerial(metadata: StateVersion, current: StateVersion, { recovery }: StateSession): boolean {
  if (metadata.recovery === undefined) return metadata.serial === current.serial && current.recovery === undefined;
  const serial = current.recovery === undefined ? metadata.serial + 1 : metadata.serial;
  return metadata.recovery === recovery?.mark && serial === current.serial;
}

/** An error if the plan was created for another workspace or from other configuration files. */
export function projectMismatches({ metadata, backend }: ProjectPlan, project: Project): readonly Diagnostic[] {
  if (metadata.problem !== undefined) return [metadata.problem];
  if (backend.workspace !== project.workspace) {
    const detail = `The plan describes changes to the "${backend.workspace}" workspace, not to "${project.workspace}". Open the project with that workspace, or create a new plan.`;
    return [{ severity: "error", summary: "Plan is for another workspace", detail }];
  }
  return sourcesEqual(metadata.sources, project.sources) ? [] : [otherConfiguration];
}

function sourcesEqual(a: Project["sources"], b: Project["sources"]): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  return [...a].every(([file, bytes]) => {
    const other = b.get(file);
    return other !== undefined && Buffer.compare(bytes, other) === 0;
  });
}

const otherLineage: Diagnostic = {
  severity: "error",
  summary: "Saved plan does not match the given state",
  detail:
    "This plan was made for a state with another lineage. Check the workspace and the backend, or create a new plan.",
};

const otherConfiguration: Diagnostic = {
  severity: "error",
  summary: "Plan is for another configuration",
  detail: "Apply the plan with the project that it was created or opened with, or create a new plan.",
};
