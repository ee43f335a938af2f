import {
  decodeStoredPlan,
  isPolicyResult,
  type ReportEntry,
  type ReportOutcome,
  type StoredReview,
  textWithoutInstanceKeys,
  withoutInstanceKeys,
} from "@landform/ci";
import { abridge } from "@landform/diagnostics";
import type { Store } from "../database/database.js";
import { readLosses } from "../runs/losses.js";
import { shownStatus } from "../runs/status.js";
import { withoutIds } from "../runs/words/phrase.js";
import { readArtifact } from "../store/run-artifacts.js";
import { listEvents, wasInterrupted } from "../store/run-events.js";
import { destroyedAddresses } from "../store/run-progress.js";
import { readStanding } from "../store/run-standing.js";
import type { Run } from "../store/runs.js";

type RunEntry = Omit<ReportEntry, "name" | "url">;

/** What a comment says about a run. The changes of one that is under way are not final, so it shows none. */
export async function runEntry(store: Store, run: Run): Promise<RunEntry> {
  const { id, kind, status, holdReason } = run;
  if (!hasResult(run)) return { outcome: "pending", diagnostics: [] };
  const review = await readReview(store, id);
  const plan = review?.plan && (await decodeStoredPlan(review.plan));
  const diagnostics = review?.plan ? review.findings : withoutInstanceKeys(review?.findings ?? []);
  const losses = run.hasStartedApply ? withoutInstanceKeys(await readLosses(store, id)) : [];
  const earlier = await interruptionNotes(store, run, plan);
  const entry = (outcome: ReportOutcome, ...notes: readonly string[]): RunEntry => ({
    outcome,
    plan,
    diagnostics: [...diagnostics, ...losses],
    notes: [...notes, ...earlier, ...(review?.plan?.notes ?? [])],
  });
  const hasStopped = run.hasStartedApply && (status === "canceled" || status === "errored");
  const standing = hasStopped ? (await readStanding(store, id)).map((line) => textWithoutInstanceKeys(line)) : [];
  if (status === "canceled" || status === "discarded")
    return entry("skipped", `The run has been ${shownStatus(run)}.`, ...standing);
  if (status === "errored") {
    const errors = diagnostics.filter(({ severity }) => severity === "error");
    const reason = (await listEvents(store, id)).findLast(({ action }) => action === "errored")?.comment;
    const note = failureNote(run, plan !== undefined);
    return entry(
      errors.length > 0 && errors.every(isPolicyResult) ? "denied" : "failed",
      reason ? `${reason}.` : note,
      ...standing,
    );
  }
  if (plan === undefined) return entry("failed", "The run has left no plan that can be shown.");
  if (status === "planned") return entry("pending", "This run waits for a person.", ...holdNotes(holdReason));
  const { remainder, nextRunId } = run.options.round ?? {};
  if (status === "applied" && remainder !== undefined && nextRunId === undefined)
    return {
      ...entry("skipped", "This round is applied, but the next was not started."),
      applied: run.summary?.applied,
    };
  if (kind !== "speculative") return { ...entry("applied"), applied: run.summary?.applied };
  return entry(plan.document.deferred_changes?.length ? "waiting" : "planned");
}

/** The plan of what an interrupted apply has left replaces the first plan, and lacks what was destroyed until then. */
async function interruptionNotes(store: Store, run: Run, plan: RunEntry["plan"]): Promise<readonly string[]> {
  if (!run.hasStartedApply || !(await wasInterrupted(store, run.id))) return [];
  const deletions = plan?.document.resource_changes?.filter(({ change }) =>
    change.actions.some((action) => action === "delete"),
  );
  const shown = new Set(deletions?.map(({ address }) => address));
  const missing = (await destroyedAddresses(store, run.id)).filter((address) => !shown.has(address));
  const blocks = [...new Set(missing.map((address) => textWithoutInstanceKeys(address)))];
  return blocks.length === 0
    ? []
    : [`The interrupted apply has destroyed or replaced ${abridge(blocks, 20).join(", ")}.`];
}

function failureNote({ hasStartedApply }: Run, hasPlan: boolean): string {
  if (hasStartedApply) return "The apply has failed, so only a part of this may be done.";
  return hasPlan ? "This plan cannot be applied." : "There is no plan. The run's log says why.";
}

async function readReview(store: Store, runId: string): Promise<StoredReview | undefined> {
  const stored = await readArtifact(store, runId, "review");
  return stored && JSON.parse(stored.toString());
}

export function hasResult({ endedAt, status }: Run): boolean {
  return endedAt !== null || status === "planned";
}

/** The reason why a run waits, on one line and without instance keys, which may be secret. */
function holdNotes(reason: string | null): readonly string[] {
  if (reason === null) return [];
  return [
    textWithoutInstanceKeys(withoutIds(reason))
      .replaceAll(/\s*\n\s*(?:- )?/g, " ")
      .trim(),
  ];
}
