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
  /** Called before the last walk, if no failure is left. */
  readonly onRecovery: () => void;
}

/**
 * Walk an apply's graph. If a deletion fails while the update of a former dependent waits for it, walk twice more: once to
 * make those updates, and once to try the deletion again and finish the rest. An exact plan gets only the advice.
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

/** A deletion that comes after an update may undo it, as with two grants that overlap. Its first error then counts. */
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

  /** Returns the diagnostics of the attempt that no longer counts. */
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
    // A later walk may need any provider again.
    return walk(this.#graph, { ...this.#walking, execute, onEnd, releasesProviders: false }, new DiagnosticList());
  }
}

const passed: Findings = { ...nothingFound };
const held: Findings = { ...nothingFound, isSkipped: true };
