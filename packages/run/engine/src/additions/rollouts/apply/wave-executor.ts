import { hasErrors } from "@landform/diagnostics";
import type { ApplyVertex } from "../../../graph/vertex.js";
import { type Findings, nothingFound } from "../../../resource/findings.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import type { Executor } from "../../../walk/apply/apply-vertex.js";
import { isChange } from "../../../walk/apply/change-tally.js";
import { isRequired } from "../timetable/gates.js";
import type { GatePhase } from "../timetable/phases.js";
import type { Step } from "../timetable/steps.js";
import type { Timetable } from "../timetable/timetable.js";
import type { CutGraph } from "./cut-graph.js";
import type { EarlyArguments } from "./early-arguments.js";
import type { Gatekeeper, Probe } from "./gatekeeper.js";
import type { InstanceValues } from "./instance-values.js";
import { missingValue } from "./stop-errors.js";

/** What all phases of one rollout share. */
export interface Rolling {
  readonly timetable: Timetable;
  readonly run: ApplyRun;
  /** Runs a step as an ordinary apply does. */
  readonly execute: Executor;
  /**
   * Like `execute`, but also records the step's success or failure in its member's health records. It is used for the
   * final run of a step.
   */
  readonly executeFinally: Executor;
  readonly values: InstanceValues;
  readonly early: EarlyArguments;
  readonly gatekeeper: Gatekeeper;
}

/** Returns the function that runs each vertex in one phase of a rollout. */
export function waveExecutor({ places }: CutGraph, phase: number, rolling: Rolling): Executor {
  const current = rolling.timetable.phases[phase];
  const gate = current?.kind === "gate" ? current : undefined;
  return (vertex) => {
    const place = places.get(vertex);
    if (place === undefined || place.treatment === "pass") return nothingFound;
    const { step, treatment } = place;
    if (vertex.kind === "moduleCall") rolling.run.modules.forgetCall(vertex.module, vertex.call.name);
    if (treatment === "final") {
      return andThen(executeStep(step, phase, rolling.executeFinally, rolling), (findings) => {
        if (vertex.kind === "apply" || vertex.kind === "resource") rolling.values.keep(vertex, findings);
        return findings;
      });
    }
    const execute = () =>
      andThen(executeStep(step, phase, rolling.execute, rolling), (findings) =>
        vertex.kind === "apply" ? provisionalRead(findings, step.phase > phase) : provisionalValue(findings, gate),
      );
    if (gate === undefined) return execute();
    const probe = probeAt(step, gate, phase);
    return probe === undefined ? execute() : rolling.gatekeeper.probe(probe, gate, execute);
  };
}

function executeStep(step: Step, phase: number, execute: Executor, rolling: Rolling): Findings | Promise<Findings> {
  const { vertex, dependencies } = step;
  const seesPendingValues = () =>
    dependencies.some((other) => other.vertex.kind === "expansion" && other.phase > phase);
  if (vertex.kind === "apply" && isChange(vertex) && seesPendingValues()) return executeEarly(vertex, execute, rolling);
  if (vertex.kind !== "expansion") return execute(vertex);
  return andThen(execute(vertex), (findings) => ({
    ...findings,
    effects: [...findings.effects, ...rolling.values.afterExpansion(vertex.resource)],
  }));
}

async function executeEarly(vertex: ApplyVertex, execute: Executor, { early }: Rolling): Promise<Findings> {
  return (await early.record(vertex)) ? execute(vertex) : { diagnostics: [missingValue(vertex)], effects: [] };
}

/** Describe `step` as a health check. Returns undefined if the step only supplies a value to the health checks. */
function probeAt(step: Step, gate: GatePhase, phase: number): Probe | undefined {
  const { vertex, role } = step;
  if (vertex.kind !== "apply") return undefined;
  const member = role.kind === "member" || role.kind === "idle" ? role.member : undefined;
  if (member === undefined && !gate.fleet.checks.includes(vertex.change)) return undefined;
  const isEarly = role.kind === "member" && role.phase > phase && role.member.work !== "nothing";
  return { vertex, member, isEarly, isRequired: isRequired(step, gate) };
}

/**
 * Filter the findings of an evaluation that a later phase will repeat. Condition results, output changes and warnings
 * are left to that final evaluation. During health checks (`gate`), errors are dropped too, because the old objects may
 * not fit the new expressions.
 */
function provisionalValue({ diagnostics, effects }: Findings, gate: GatePhase | undefined): Findings {
  return {
    diagnostics: gate === undefined ? diagnostics.filter(({ severity }) => severity === "error") : [],
    effects: effects.filter(({ kind }) => kind !== "check" && kind !== "outputChange"),
  };
}

/**
 * Filter the findings of a data source read that is not the final one. A failure is reported in full, but the result is
 * never stored in the state.
 */
function provisionalRead({ diagnostics, effects }: Findings, isPending: boolean): Findings {
  if (hasErrors(diagnostics)) return { diagnostics, effects: effects.filter(({ kind }) => kind !== "object") };
  return { diagnostics: [], effects: effects.filter(({ kind }) => kind === "instanceValue" && isPending) };
}

/**
 * Pass the result of `step` to `next`, without turning a synchronous result into a promise. The walk can resolve a
 * step's calls of provider functions only if the step stays synchronous.
 */
function andThen(
  step: Findings | Promise<Findings>,
  next: (findings: Findings) => Findings,
): Findings | Promise<Findings> {
  return step instanceof Promise ? step.then(next) : next(step);
}
