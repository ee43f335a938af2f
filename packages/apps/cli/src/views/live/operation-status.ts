import { formatAbsResourceInstance } from "@landform/addrs";
import { escapeLine } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { OperationProgress, type RunningCall, stepsOf, timedLine } from "./operation-progress.js";

/** What a status counts: the objects that a plan refreshes, or the steps of an apply. */
export type Operation =
  /** `state` is given if all of its objects will be refreshed. */
  { readonly kind: "plan"; readonly state: State | undefined } | { readonly kind: "apply"; readonly plan: Plan };

export interface OperationStatus {
  readonly onEvent: (event: EngineEvent) => void;
  readonly lines: () => readonly string[];
}

const mostListed = 5;

/** How much is done, and what has been running longest. For a plan, and for an apply that prints all of its lines. */
export function operationStatus(operation: Operation, now: () => number = Date.now): OperationStatus {
  const total = operation.kind === "plan" ? objectsIn(operation.state) : stepsOf(operation.plan);
  const progress = new OperationProgress(operation.kind, total, now);
  const lineOf = ({ verb, address, since }: RunningCall): string =>
    timedLine(now() - since, `${verb} ${escapeLine(formatAbsResourceInstance(address))}`);
  return {
    onEvent: (event) => progress.record(event),
    lines() {
      if (!progress.hasEvents || progress.runsLocalCommand) return [];
      return ["", progress.totals(), ...progress.running.slice(0, mostListed).map(lineOf)];
    },
  };
}

function objectsIn(state: State | undefined): number {
  return [...(state?.resources.values() ?? [])]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ instances }) => [...instances.values()])
    .reduce((sum, { current, deposed }) => sum + Number(current !== undefined) + deposed.size, 0);
}
