import type { Graph } from "@landform/dag";
import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { Vertex } from "../../graph/vertex.js";
import { type Findings, nothingFound } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { isChange } from "../../walk/apply/change-tally.js";
import { type Walk, walk } from "../../walk/walk.js";
import { findBlockedDeletions, isPlainDeletion, waitingUpdateWarning } from "./blocked-deletions.js";

export interface ApplyWalk extends Walk<Vertex> {
  readonly run: ApplyRun;
  /** Called before the last walk, if no failure is left. */
  readonly onRecovery: () => void;
}

/**
 * Walk an apply's graph. If a deletion fails while the update of a former dependent waits for it, walk twice more: once to
 * make those updates, and once to try the deletion again and finish the rest.
 */
export async function walkWithRetry(graph: Graph<Vertex>, walking: ApplyWalk, diags: DiagnosticList): Promise<void> {
  const { run } = walking;
  if (findBlockedDeletions(graph.vertices, run).updates.length === 0) return walk(graph, walking, diags);
  const walks = new RepeatedWalks(graph, walking);
  /** Among the failed deletions, and the updates that `accepts`. */
  const findBlocked = (accepts: (update: Vertex) => boolean) =>
    findBlockedDeletions(
      graph.vertices.filter((vertex) => (vertex.kind === "destroy" ? walks.hasFailed(vertex) : accepts(vertex))),
      run,
    );
  await walks.goOn(() => "execute");
  const updates = new Set<Vertex>(run.isStopping() ? [] : findBlocked((each) => walks.isOpen(each)).updates);
  if (updates.size > 0) {
    await walks.goOn((vertex) => treatmentBeforeRetry(vertex, updates, run));
    const { deletions } = findBlocked((each) => updates.has(each) && walks.isDone(each));
    if (deletions.length > 0 && !run.isStopping()) {
      for (const vertex of deletions) walks.reopen(vertex);
      if (!diags.hasErrors && !hasErrors(walks.diagnostics)) walking.onRecovery();
      await walks.goOn(() => "execute");
    }
  }
  diags.addAll(walks.diagnostics);
  if (!run.isStopping())
    diags.addAll(
      waitingUpdateWarning(
        findBlocked((each) => walks.isOpen(each)),
        run,
      ),
    );
}

/** To `pass` a vertex lets its dependents start, and to `hold` it skips them. Either leaves it to a later walk. */
type Treatment = "execute" | "pass" | "hold";

/** Only the updates overtake the deletions. A creation may need a name that those free, and a read must not find their objects. */
function treatmentBeforeRetry(vertex: Vertex, updates: ReadonlySet<Vertex>, run: ApplyRun): Treatment {
  if (isPlainDeletion(vertex, run)) return "pass";
  return isChange(vertex) && !updates.has(vertex) ? "hold" : "execute";
}

/** Walks one graph several times, and executes no vertex again that is done or has failed. */
class RepeatedWalks {
  readonly #graph: Graph<Vertex>;
  readonly #walking: ApplyWalk;
  /** In the order in which the vertices have ended. */
  readonly #results = new Map<Vertex, readonly Diagnostic[]>();

  constructor(graph: Graph<Vertex>, walking: ApplyWalk) {
    this.#graph = graph;
    this.#walking = walking;
  }

  get diagnostics(): readonly Diagnostic[] {
    return [...this.#results.values()].flat();
  }

  isOpen(vertex: Vertex): boolean {
    return !this.#results.has(vertex);
  }

  hasFailed(vertex: Vertex): boolean {
    return hasErrors(this.#results.get(vertex) ?? []);
  }

  isDone(vertex: Vertex): boolean {
    return !this.isOpen(vertex) && !this.hasFailed(vertex);
  }

  reopen(vertex: Vertex): void {
    this.#results.delete(vertex);
  }

  goOn(treat: (vertex: Vertex) => Treatment): Promise<void> {
    const execute = (vertex: Vertex): Findings | Promise<Findings> => {
      if (this.isDone(vertex)) return passed;
      const treatment = treat(vertex);
      if (treatment === "pass") return passed;
      return treatment === "hold" || this.hasFailed(vertex) ? held : this.#walking.execute(vertex);
    };
    const onEnd = (vertex: Vertex, findings: Findings): void => {
      if (findings !== passed && findings.isSkipped !== true) this.#results.set(vertex, findings.diagnostics);
    };
    // A later walk may need any provider again.
    return walk(this.#graph, { ...this.#walking, execute, onEnd, releasesProviders: false }, new DiagnosticList());
  }
}

const passed: Findings = { ...nothingFound };
const held: Findings = { ...nothingFound, isSkipped: true };
