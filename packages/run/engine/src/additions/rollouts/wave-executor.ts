import { hasErrors } from "@landform/diagnostics";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";
import { type Findings, nothingFound } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { isChange } from "../../walk/apply/change-tally.js";
import type { CutGraph } from "./cut-graph.js";
import type { EarlyArguments } from "./early-arguments.js";
import type { Member } from "./fleets.js";
import type { InstanceValues } from "./instance-values.js";
import { leavesNoMark, missingValue } from "./stop-errors.js";
import type { Timetable } from "./timetable.js";

/** What the walks of one apply share. */
export interface Rolling {
  readonly timetable: Timetable;
  readonly run: ApplyRun;
  /** Takes a step as an ordinary apply does. */
  readonly execute: Executor;
  readonly values: InstanceValues;
  readonly early: EarlyArguments;
  /** The members with a failed step that the state does not show. */
  readonly unmarked: Set<Member>;
}

/** The executor for the walk of one phase. */
export function waveExecutor({ places }: CutGraph, phase: number, rolling: Rolling): Executor {
  const { timetable, run, values } = rolling;
  const isGate = timetable.phases[phase]?.kind === "gate";
  return (vertex) => {
    const place = places.get(vertex);
    if (place === undefined || place.treatment === "pass") return nothingFound;
    const { index, treatment } = place;
    if (vertex.kind === "moduleCall") run.modules.forgetCall(vertex.module, vertex.call.name);
    const isEarly = vertex.kind === "apply" && isChange(vertex) && seesPendingValues(index, phase, timetable);
    return andThen(isEarly ? executeEarly(vertex, rolling) : rolling.execute(vertex), (findings) => {
      if (vertex.kind === "expansion")
        findings = { ...findings, effects: [...findings.effects, ...values.afterExpansion(vertex.resource)] };
      if (treatment === "final") return finalFindings(vertex, index, findings, rolling);
      if (vertex.kind !== "apply") return provisionalValue(findings, isGate);
      return provisionalRead(findings, (timetable.finalPhase[index] ?? 0) > phase);
    });
  };
}

function seesPendingValues(index: number, phase: number, { graph, finalPhase }: Timetable): boolean {
  const isPendingExpansion = (other: number) =>
    graph.vertices[other]?.kind === "expansion" && (finalPhase[other] ?? 0) > phase;
  return graph.dependencies[index]?.some(isPendingExpansion) === true;
}

async function executeEarly(step: ApplyVertex, { early, execute }: Rolling): Promise<Findings> {
  return (await early.record(step)) ? execute(step) : { diagnostics: [missingValue(step)], effects: [] };
}

function finalFindings(vertex: Vertex, index: number, findings: Findings, rolling: Rolling): Findings {
  const role = rolling.timetable.roles[index];
  if (vertex.kind === "apply" || vertex.kind === "resource") rolling.values.keep(vertex, findings);
  if (role?.kind === "member" && leavesNoMark(vertex) && hasErrors(findings.diagnostics))
    rolling.unmarked.add(role.member);
  return findings;
}

/** The final evaluation reports conditions and warnings. In a gate, old objects may not fit the new expressions. */
function provisionalValue({ diagnostics, effects }: Findings, isGate: boolean): Findings {
  return {
    diagnostics: isGate ? [] : diagnostics.filter(({ severity }) => severity === "error"),
    effects: effects.filter(({ kind }) => kind !== "check" && kind !== "outputChange"),
  };
}

/** A failure is reported in full, but no result is stored. */
function provisionalRead({ diagnostics, effects }: Findings, isPending: boolean): Findings {
  if (hasErrors(diagnostics)) return { diagnostics, effects: effects.filter(({ kind }) => kind !== "object") };
  return { diagnostics: [], effects: effects.filter(({ kind }) => kind === "instanceValue" && isPending) };
}

/** A synchronous step stays synchronous, so that the walk can resolve its provider functions. */
function andThen(
  step: Findings | Promise<Findings>,
  next: (findings: Findings) => Findings,
): Findings | Promise<Findings> {
  return step instanceof Promise ? step.then(next) : next(step);
}
