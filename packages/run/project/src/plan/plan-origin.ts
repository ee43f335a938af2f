import type { Diagnostic } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import type { Plan, PlannedPlace, RootRecord } from "@landform/plan";
import type { Project } from "../project.js";
import type { StateSession } from "../state/state-session.js";

/** A plan that knows which state and configuration it can be applied to. */
export interface ProjectPlan extends Plan {
  readonly origin: PlanOrigin;
}

/** What a plan was created from. Without a stored state, the lineage is empty and the serial is 0. */
export interface PlanOrigin {
  readonly lineage: string;
  readonly serial: number;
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
  /** Set if the plan was made with rounds, and leaves changes to the next one. */
  readonly isRound?: boolean | undefined;
  /** Why a saved plan can be shown but not applied. */
  readonly problem?: Diagnostic;
}

export type StateVersion = Pick<PlanOrigin, "lineage" | "serial" | "recovery">;

export function storedVersion({ manager, recovery }: StateSession): StateVersion {
  const version = manager.exists ? { lineage: manager.lineage, serial: manager.serial } : { lineage: "", serial: 0 };
  return recovery?.isStored === false ? { ...version, recovery: recovery.mark } : version;
}

/** An error if the plan is stale or belongs to another state. Applying it would drop the objects that it does not know. */
export function stateMismatches(
  { origin }: { readonly origin: StateVersion },
  session: StateSession,
): readonly Diagnostic[] {
  const current = storedVersion(session);
  const isFirstPlan = origin.lineage === "" && origin.serial === 0;
  if (!isFirstPlan && origin.lineage !== current.lineage) return [otherLineage];
  if (origin.recovery === undefined)
    return origin.serial === current.serial && current.recovery === undefined ? [] : [stale];
  const serial = current.recovery === undefined ? origin.serial + 1 : origin.serial;
  return origin.recovery === session.recovery?.mark && serial === current.serial ? [] : [stale];
}

/** An error if the plan was created for another workspace or from other configuration files. */
export function projectMismatches({ origin, backend }: ProjectPlan, project: Project): readonly Diagnostic[] {
  if (origin.problem !== undefined) return [origin.problem];
  if (backend.workspace !== project.workspace) {
    const detail = `The plan describes changes to the "${backend.workspace}" workspace, not to "${project.workspace}". Open the project with that workspace, or create a new plan.`;
    return [{ severity: "error", summary: "Plan is for another workspace", detail }];
  }
  return sourcesEqual(origin.sources, project.sources) ? [] : [otherConfiguration];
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

const stale: Diagnostic = {
  severity: "error",
  summary: "Saved plan is stale",
  detail:
    "The state has changed since this plan was made, so its actions may be wrong now. Create a new plan and apply that one.",
};

const otherConfiguration: Diagnostic = {
  severity: "error",
  summary: "Plan is for another configuration",
  detail: "Apply the plan with the project that it was created or opened with, or create a new plan.",
};
