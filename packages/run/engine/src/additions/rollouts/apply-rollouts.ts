import type { Graph } from "@landform/dag";
import { type Diagnostic, type DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { ProviderOperation, State } from "@landform/state";
import type { OrderingSteps } from "../../graph/apply-graph.js";
import type { BuiltApplyGraph } from "../../graph/build-apply-graph.js";
import type { Vertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { callsProvider, operationAt } from "../../walk/apply/planned-operations.js";
import type { Walk } from "../../walk/walk.js";
import { connectMemberChecks } from "./connect-member-checks.js";
import { cutGraph } from "./cut-graph.js";
import { withDroppedReads } from "./dropped-reads.js";
import { EarlyArguments } from "./early-arguments.js";
import { findFleets } from "./fleets.js";
import { InstanceValues } from "./instance-values.js";
import { dropRead, keepFailures, readsOf, storedReads, withFailedReadsDropped, withMarks } from "./marks.js";
import type { WavePhase } from "./phases.js";
import { failedGate, notStored, unmarkedFailure } from "./stop-errors.js";
import { makeTimetable, type Timetable } from "./timetable.js";
import { resultsDuringWave } from "./under-way.js";
import { type Rolling, waveExecutor } from "./wave-executor.js";
import { rollingFleets } from "./waves.js";

/** The apply of a plan whose rules have a `rollout`. */
export interface RolloutApply {
  /** The state before the first change. */
  readonly start: State;
  readonly orders: OrderingSteps;
  /** Takes the place of the one walk. */
  readonly walk: (walking: Walk<Vertex>, host: WaveHost, diags: DiagnosticList) => Promise<void>;
  /** The provider calls in the order of the waves. Undefined without waves. */
  readonly operations: (built: BuiltApplyGraph) => readonly ProviderOperation[] | undefined;
}

/** What the waves need from the apply around them. */
export interface WaveHost {
  readonly built: BuiltApplyGraph;
  readonly run: ApplyRun;
  readonly walk: (graph: Graph<Vertex>, walking: Walk<Vertex>) => Promise<void>;
  /** Store the state as it is now. */
  readonly store: () => Promise<readonly Diagnostic[]>;
  /** False once the apply has been asked to stop. */
  readonly mayGoOn: () => boolean;
}

export function prepareRollouts(plan: Plan, start: State): RolloutApply {
  const all = findFleets(plan.lifecycleRules ?? [], withDroppedReads(plan));
  const fleets = plan.rollouts === undefined ? [] : rollingFleets(all, plan);
  let timetable: Timetable | undefined;
  const timetableOf = (built: BuiltApplyGraph): Timetable => (timetable ??= makeTimetable(built, fleets, plan));
  return {
    start: withMarks(start, all, fleets, plan),
    orders: fleets.length === 0 ? {} : { connectMemberChecks },
    async walk(walking, host, diags) {
      const { built, run } = host;
      const marking = { ...walking, execute: withFailedReadsDropped(walking.execute, all, run) };
      if (fleets.length === 0) await host.walk(built.graph, marking);
      else await walkInWaves(timetableOf(built), marking, host, diags);
      keepFailures(all, run);
    },
    operations: (built) => (fleets.length === 0 ? undefined : operationsOf(timetableOf(built))),
  };
}

/** Walk a part of the graph for each phase, and stop at the first that fails. */
async function walkInWaves(
  timetable: Timetable,
  walking: Walk<Vertex>,
  host: WaveHost,
  diags: DiagnosticList,
): Promise<void> {
  const { run } = host;
  const values = new InstanceValues(timetable.graph.vertices, run);
  const early = new EarlyArguments(run);
  const rolling: Rolling = { timetable, run, execute: walking.execute, values, early, unmarked: new Set() };
  const lastWave = timetable.phases.findLastIndex(({ kind }) => kind === "wave");
  const { checkResults = [] } = run.working.snapshot();
  for (const [index, phase] of timetable.phases.entries()) {
    run.working.setCheckResults(resultsDuringWave(checkResults, phase.kind === "wave" ? phase.members : []));
    if (phase.kind === "wave" && !(await startWave(phase, host, diags))) return;
    const cut = cutGraph(timetable, index);
    values.show(phase.kind === "gate" ? "present" : "planned");
    // A later walk may need any provider again.
    await host.walk(cut.graph, { ...walking, execute: waveExecutor(cut, index, rolling), releasesProviders: false });
    if (diags.hasErrors) {
      const hasHeldWave = phase.kind === "gate" && index < lastWave && !run.isStopping();
      diags.addAll(hasHeldWave ? [failedGate(phase)] : unmarkedFailure(phase, rolling.unmarked));
    }
    if (diags.hasErrors || run.isStopping()) return;
  }
  diags.addAll(await early.findOutdated(host.built));
}

/** Mark the members as unfinished in the stored state, so that any later run finds them. False if the wave must not start. */
async function startWave(wave: WavePhase, { run, store, mayGoOn }: WaveHost, diags: DiagnosticList): Promise<boolean> {
  if (!mayGoOn()) return false;
  const reads = storedReads(readsOf(wave.members), run.plan);
  for (const read of reads) dropRead(read, run);
  const problems = await store();
  if (hasErrors(problems)) diags.add(notStored(wave, problems));
  if (hasErrors(problems) || !mayGoOn()) {
    for (const read of reads) run.record({ kind: "object", ...read });
    return false;
  }
  const { fleet, number } = wave;
  const members = wave.members.map(({ address }) => address);
  run.context.onEvent?.({
    kind: "waveStart",
    label: fleet.rule.pattern.text,
    number,
    count: fleet.waves.length,
    members,
  });
  return true;
}

function operationsOf({ graph, order, finalPhase }: Timetable): readonly ProviderOperation[] {
  const sorted = order.toSorted((a, b) => (finalPhase[a] ?? 0) - (finalPhase[b] ?? 0));
  return sorted
    .flatMap((index) => graph.vertices[index] ?? [])
    .filter(callsProvider)
    .map(operationAt);
}
