import type { Graph } from "@landform/dag";
import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import type { Vertex } from "../../graph/vertex.js";
import { type Findings, nothingFound } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { isChange } from "../../walk/apply/change-tally.js";
import { type Walk, walk } from "../../walk/walk.js";
import { checkUpdates } from "../common/check-updates.js";
import { findDamage } from "../common/find-damage.js";
import {
  type BlockedDeletions,
  findBlockedDeletions,
  isPlainDeletion,
  waitingUpdateWarning,
} from "./blocked-deletions.js";

export interface ApplyWalk extends Walk<Vertex> {
  readonly run: ApplyRun;
  /** Called just before the failed deletions are retried, if nothing else has failed. */
  readonly onRecovery: () => void;
}

/**
 * Walk the apply graph, and retry deletions that may have failed because their objects were still in use.
 *
 * If a deletion fails while the update of an object that used it is still waiting, the graph is walked twice more: once
 * to make those updates, and once to retry the deletion and finish the rest. With `exact = true` there is no retry,
 * only a warning with advice.
 */
export async function walkWithRetry(graph: Graph<Vertex>, walking: ApplyWalk, diags: DiagnosticList): Promise<void> {
  const { run } = walking;
  if (findBlockedDeletions(graph.vertices, run).updates.length === 0) return walk(graph, walking, diags);
  const walks = new RepeatedWalks(graph, walking);
  /** Find the failed deletions, paired with the updates of their former dependents for which `accepts` is true. */
  const findBlocked = (accepts: (update: Vertex) => boolean) =>
    findBlockedDeletions(
      graph.vertices.filter((vertex) => (vertex.kind === "destroy" ? walks.hasFailed(vertex) : accepts(vertex))),
      run,
    );
  await walks.goOn(() => "execute");
  const retries = run.plan.exact !== true && !run.isStopping();
  const updates = new Set<Vertex>(retries ? findBlocked((each) => walks.isOpen(each)).updates : []);
  if (updates.size > 0) {
    await walks.goOn((vertex) => treatmentBeforeRetry(vertex, updates, run));
    const overtaken = findBlocked((each) => updates.has(each) && walks.isDone(each));
    if (overtaken.deletions.length > 0 && !run.isStopping()) await retry(overtaken, walks, walking, diags);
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

/**
 * Retry the failed deletions, and then check that they have not undone the updates, as revoking one of two overlapping
 * grants would. If they have, the errors of the first attempts are reported too.
 */
async function retry(
  { deletions, updates }: BlockedDeletions,
  walks: RepeatedWalks,
  { run, onRecovery }: ApplyWalk,
  diags: DiagnosticList,
): Promise<void> {
  const attempts = deletions.map((vertex) => ({ vertex, first: walks.reopen(vertex) }));
  if (!diags.hasErrors && !hasErrors(walks.diagnostics)) onRecovery();
  await walks.goOn(() => "execute");
  const advice = `A deletion failed, and was tried again after this update, which it may have undone. To repeat the update, run:\n\n  ${commandFor(run.context.dialect.target)} apply`;
  const error = await checkUpdates(
    updates,
    { cause: "undoneUpdate", read: (update) => findDamage(update, run), explain: () => advice },
    run,
  );
  if (error === undefined) return;
  diags.addAll([error, ...attempts.flatMap(({ vertex, first }) => (walks.hasFailed(vertex) ? [] : first))]);
}

/**
 * What one walk does with a vertex. `pass` leaves the vertex to a later walk but lets its dependents run. `hold` leaves
 * both the vertex and its dependents to a later walk.
 */
type Treatment = "execute" | "pass" | "hold";

/**
 * In the walk before the retry, only `updates` run ahead of the failed deletions. Other changes wait: a creation may
 * need a name that a deletion frees, and a data source must not find an object that is about to be deleted.
 */
function treatmentBeforeRetry(vertex: Vertex, updates: ReadonlySet<Vertex>, run: ApplyRun): Treatment {
  if (isPlainDeletion(vertex, run)) return "pass";
  return isChange(vertex) && !updates.has(vertex) ? "hold" : "execute";
}

/**
 * Walks one graph several times. A vertex that has succeeded or failed is not run again, unless `reopen` is called for
 * it.
 */
class RepeatedWalks {
  readonly #graph: Graph<Vertex>;
  readonly #walking: ApplyWalk;
  /** The diagnostics of each vertex that has run, in the order in which the vertices finished. */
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

  /**
   * Forget the result of `vertex`, so that the next walk runs it again. Returns the diagnostics of the forgotten
   * attempt.
   */
  reopen(vertex: Vertex): readonly Diagnostic[] {
    const diagnostics = this.#results.get(vertex) ?? [];
    this.#results.delete(vertex);
    return diagnostics;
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
    // Keep the providers running, because a later walk may need any of them again.
    return walk(this.#graph, { ...this.#walking, execute, onEnd, releasesProviders: false }, new DiagnosticList());
  }
}

const passed: Findings = { ...nothingFound };
const held: Findings = { ...nothingFound, isSkipped: true };
