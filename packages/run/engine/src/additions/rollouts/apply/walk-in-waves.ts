import type { Graph } from "@landform/dag";
import { type Diagnostic, type DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { BuiltApplyGraph } from "../../../graph/build-apply-graph.js";
import type { Vertex } from "../../../graph/vertex.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import type { Walk } from "../../../walk/walk.js";
import type { WavePhase } from "../timetable/phases.js";
import type { Timetable } from "../timetable/timetable.js";
import { cutGraph } from "./cut-graph.js";
import { EarlyArguments } from "./early-arguments.js";
import { Gatekeeper } from "./gatekeeper.js";
import type { HealthLog } from "./health-log.js";
import { InstanceValues } from "./instance-values.js";
import { failedGate, failedWave, notStored } from "./stop-errors.js";
import { dropUndeclaredReads } from "./stored-reads.js";
import { type Rolling, waveExecutor } from "./wave-executor.js";

/** What a rollout needs from the apply that runs it. */
export interface WaveHost {
  readonly built: BuiltApplyGraph;
  readonly run: ApplyRun;
  readonly walk: (graph: Graph<Vertex>, walking: Walk<Vertex>) => Promise<void>;
  /** Write the current state to the backend. */
  readonly store: () => Promise<readonly Diagnostic[]>;
  /** False once the apply has been asked to stop. */
  readonly mayGoOn: () => boolean;
}

export interface WaveWalk {
  readonly timetable: Timetable;
  readonly walking: Walk<Vertex>;
  readonly host: WaveHost;
  readonly log: HealthLog;
  /** Called with the index of each phase when it starts, before the state is written for that phase. */
  readonly onPhase: (phase: number) => void;
}

/**
 * Run the phases of a rollout in order, each as a walk of a part of the apply graph. Stops at the first phase that
 * fails. Returns true if all phases have finished.
 */
export async function walkInWaves(
  { timetable, walking, host, log, onPhase }: WaveWalk,
  diags: DiagnosticList,
): Promise<boolean> {
  const { run, built } = host;
  const { execute } = walking;
  const values = new InstanceValues(built.graph.vertices, run);
  const early = new EarlyArguments(run);
  const gatekeeper = new Gatekeeper(run, values, log);
  const executeFinally = log.watch(execute, built.graph.vertices, run, timetable.earlyCreations);
  const rolling: Rolling = { timetable, run, execute, executeFinally, values, early, gatekeeper };
  for (const [index, phase] of timetable.phases.entries()) {
    if (phase.kind === "wave" && !host.mayGoOn()) return false;
    onPhase(index);
    run.working.setHealthRecords(log.results(phase.kind === "wave" ? phase.members : []));
    if (phase.kind === "wave" && !(await startWave(phase, host, diags))) return false;
    const cut = cutGraph(timetable, index);
    values.show(phase.kind === "gate" ? "present" : "planned");
    // Keep the providers running, because a later phase may need any of them again.
    await host.walk(cut.graph, { ...walking, execute: waveExecutor(cut, index, rolling), releasesProviders: false });
    const following = timetable.phases[index + 1];
    const hasFollowUp = following?.kind === "gate" && following.isFollowUp && following.fleet === phase.fleet;
    if (phase.kind === "gate" && !hasFollowUp) {
      const verdict = gatekeeper.judge(phase);
      diags.addAll(verdict?.diagnostics ?? []);
      if (verdict !== undefined && phase.next.length > 0) diags.add(failedGate(phase, verdict));
    } else if (phase.kind === "wave" && diags.hasErrors && !run.isStopping()) {
      diags.addAll(failedWave(phase, log.failedChanges));
    }
    if (diags.hasErrors || run.isStopping()) return false;
  }
  diags.addAll(await early.findOutdated(built));
  return true;
}

/**
 * Write the state before a wave, so that even after a crash the next run knows which members may be half changed.
 * Returns false if the wave must not start.
 */
async function startWave(wave: WavePhase, { run, store, mayGoOn }: WaveHost, diags: DiagnosticList): Promise<boolean> {
  const problems = await store();
  if (hasErrors(problems)) diags.add(notStored(wave, problems));
  if (hasErrors(problems) || !mayGoOn()) return false;
  const { fleet, number, members } = wave;
  dropUndeclaredReads(members, run);
  run.context.onEvent?.({
    kind: "waveStart",
    label: fleet.rule.pattern.text,
    number,
    count: fleet.waves.length,
    members: members.map(({ address }) => address),
  });
  return true;
}
