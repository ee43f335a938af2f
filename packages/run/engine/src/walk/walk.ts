import { type Graph, type WalkOptions, walkGraph } from "@landform/dag";
import { type Diagnostic, type DiagnosticSink, hasErrors, traced } from "@landform/diagnostics";
import { LiveResource } from "../evaluate/live-resource.js";
import type { Vertex } from "../graph/vertex.js";
import type { Effect, Findings } from "../resource/findings.js";
import { precedencesIn } from "./apply/deletions-first.js";
import { openWalkLog } from "./log-walk.js";
import { ProviderGate } from "./provider-gate.js";
import { releaseProviders } from "./release-providers.js";
import type { Run } from "./run.js";
import { traceVertices } from "./trace-vertex.js";

export interface Walk<V extends Vertex> {
  /** The name of the walk in Terraform's logs. */
  readonly name: string;
  /** Execute one vertex and return its findings. A vertex that only evaluates expressions may be executed again. */
  readonly execute: (vertex: V) => Findings | Promise<Findings>;
  readonly run: Run;
  /** Record one effect of an executed vertex. */
  readonly record: (effect: Effect) => void;
  /** Nothing needs the providers after this walk, so each is closed after its last use. */
  readonly releasesProviders?: boolean;
  /** With `releasesProviders`: start a provider only when there is room for it. This changes the order of the walk. */
  readonly limitsProviders?: boolean;
  /** `execute` may wait for vertices that have not started, so any number must be able to start. */
  readonly holdsVerticesBack?: boolean;
  /** How many further vertices may be under way, because they wait for work that is done beside the walk. */
  readonly waitingVertices?: number;
  /** Called with the findings of each executed vertex. */
  readonly onEnd?: (vertex: V, findings: Findings) => void;
  /** Called when a vertex has failed, before its dependents are skipped. */
  readonly onFailure?: (() => void) | undefined;
  /** Ends the walk early in place of the context's signal. */
  readonly signal?: AbortSignal;
}

/**
 * How many vertices are under way for each provider operation that may be: enough that the operations never wait for
 * work, few enough that what vertices hold in the meantime stays small on a graph of any size.
 */
const verticesPerOperation = 4;

/** Vertices that wait for the lower limit of their resource must not keep the others from starting. */
function verticesAtOnce({ parallelism, limits = [] }: Run["context"]): number {
  const mayQueue = limits.some((limit) => limit.parallelism !== undefined);
  return mayQueue ? Number.POSITIVE_INFINITY : verticesPerOperation * parallelism;
}

/** Walk a graph in dependency order, skipping the dependents of a vertex with errors. */
export async function walk<V extends Vertex>(graph: Graph<V>, walking: Walk<V>, diags: DiagnosticSink): Promise<void> {
  const log = openWalkLog(walking.name, graph, walking.run.context);
  const report = (diagnostic: Diagnostic) => diags.add(diagnostic);
  const conclude = (vertex: V, findings: Findings) => {
    const { diagnostics, effects, isSkipped } = findings;
    walking.onEnd?.(vertex, findings);
    diagnostics.forEach(report);
    effects.forEach(walking.record);
    log?.end(vertex, diagnostics);
    if (!hasErrors(diagnostics) && isSkipped !== true) return "done";
    walking.onFailure?.();
    return "failed";
  };
  const { providerFunctions, context, timeline } = walking.run;
  const signal = walking.signal ?? context.signal;
  const tracer = context.log?.tracer;
  const settled = (vertex: V) => providerFunctions.settle(() => walking.execute(vertex));
  const execute = tracer === undefined ? settled : traceVertices(settled, tracer);
  const holdsVerticesBack = walking.holdsVerticesBack === true;
  const lifetimes = walking.releasesProviders === true ? providerLifetimes(graph, walking) : {};
  const recordSettled = timeline?.follow(graph, { holdsVerticesBack, signal });
  const options: WalkOptions<V> = {
    visit: (vertex) => {
      log?.start(vertex);
      timeline?.visit(vertex);
      const findings = execute(vertex);
      if (findings instanceof Promise) return findings.then((found) => conclude(vertex, found));
      return conclude(vertex, findings);
    },
    ...(log && { onSkip: log.skip }),
    gate: lifetimes.gate,
    onSettled: (index) => {
      recordSettled?.(index);
      lifetimes.onSettled?.(index);
    },
    atOnce: holdsVerticesBack ? Number.POSITIVE_INFINITY : verticesAtOnce(context) + (walking.waitingVertices ?? 0),
    rankOf: walking.run.rankOf,
    precedences: walking.run.deletionsFirst && precedencesIn(graph),
    ...(signal && { signal }),
  };
  const name = walking.name.replace(/^walk/, "Walk ");
  const attributes = { "landform.vertices": graph.vertices.length, "landform.parallelism": context.parallelism };
  await traced(
    tracer,
    name,
    attributes,
    () => walkGraph(graph, options),
    ({ failed }) => failed > 0,
  );
}

function providerLifetimes<V extends Vertex>(
  graph: Graph<V>,
  { run, limitsProviders }: Walk<V>,
): Pick<WalkOptions<V>, "gate" | "onSettled"> {
  const gate = limitsProviders === true ? ProviderGate.for(graph, run.context.parallelism) : undefined;
  if (gate === undefined) return { onSettled: releaseProviders(graph, run) };
  const release = releaseProviders(
    graph,
    run,
    (address) => void gate.release(address, run.providers.hasExited(address)),
  );
  const onSettled = (index: number): void => {
    gate.settle(index);
    release(index);
  };
  return { gate, onSettled };
}

/** Record a value for later expressions, or an opened ephemeral resource. Returns false for other effects. */
export function recordValue(effect: Effect, run: Run): boolean {
  switch (effect.kind) {
    case "namedValue":
      effect.module.setValue(effect.of, effect.name, effect.value);
      return true;
    case "moduleExpanded":
      for (const instance of run.modules.expand(effect.module, effect.call, effect.repetition)) {
        if (instance.node.call !== undefined) run.recorderIn(instance)?.reach("module", instance.node.call.range);
      }
      return true;
    case "resourceExpanded":
      effect.module.setResource(effect.resource, new LiveResource(effect.repetition, effect.type));
      return true;
    case "instanceValue":
      effect.module.resource(effect.resource)?.setInstance(effect.key, effect.value);
      return true;
    case "actionExpanded":
      effect.module.setAction(effect.action, effect.instances);
      return true;
    case "ephemeralOpened":
      run.openObjects.add(effect.opened);
      return true;
    case "providerConfigured":
      run.providers.setConfigured(effect.provider);
      return true;
    default:
      return false;
  }
}
