import { commentBytesAvailable, type RenderedReport, type Report, type ReportEntry, renderReport } from "@landform/ci";
import { abridge } from "@landform/diagnostics";
import type { Store } from "../database/database.js";
import { runPath } from "../runs/notify.js";
import { earlierRounds } from "../runs/rounds.js";
import { waitOfRun } from "../runs/waits.js";
import { earlierApplies } from "../store/commit-runs.js";
import type { Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import type { Check } from "./check.js";
import { hasResult, runEntry } from "./run-entry.js";

/** What a comment or a status reports for one workspace. Without a run and a refusal, the workspace is reported as pending. */
export interface WorkspaceResult {
  readonly workspace: Workspace;
  readonly run?: Run;
  /** Without a run: the finished plan that an approval of its group would cover. */
  readonly preview?: Run;
  readonly refusal?: string;
  /** The refusal is that a workspace which it depends on has failed. */
  readonly isHeldBack?: boolean;
  /** What its run waits for, other than an approval or other runs. */
  readonly waitsFor?: "a lock" | "a worker";
  /** The IDs of the members of its group that it depends on, directly or indirectly. */
  readonly upstreamIds?: readonly string[];
  /** It is in a group, and the commit changes none of its own files. */
  readonly isOnlyDependent?: boolean;
}

export function areAllFinal(results: readonly WorkspaceResult[]): boolean {
  return results.every(({ run, refusal }) => (run ? hasResult(run) : refusal !== undefined));
}

/** Add `waitsFor`. A lock's holder and reason stay on the run's page, which not everybody on the forge may see. */
export async function withWaits(
  { database }: Check,
  results: readonly WorkspaceResult[],
): Promise<readonly WorkspaceResult[]> {
  const completed: WorkspaceResult[] = [];
  for (const result of results) {
    const { workspace, run } = result;
    const mayWait = workspace.lockTokenId !== null || workspace.poolId !== null;
    const wait = run && mayWait ? await waitOfRun(database, run, workspace) : undefined;
    if (wait?.kind === "lock") completed.push({ ...result, waitsFor: "a lock" });
    else if (wait?.kind === "workers") completed.push({ ...result, waitsFor: "a worker" });
    else completed.push(result);
  }
  return completed;
}

/** Build the report for a commit, with one entry for each of `results`, in the same order. */
export async function reportOf(
  { database }: Check,
  commit: string,
  results: readonly WorkspaceResult[],
  serverUrl: string,
  paragraphs: readonly string[] = [],
): Promise<Report> {
  const entries: ReportEntry[] = [];
  for (const { workspace, run, preview, refusal, isHeldBack } of results) {
    const { name } = workspace;
    const shown = run ?? preview;
    const url = shown && serverUrl + runPath(workspace, shown.id);
    const omitted = isHeldBack ? "held back" : "skipped";
    if (refusal !== undefined) entries.push({ name, url, outcome: omitted, notes: [refusal], diagnostics: [] });
    else if (run !== undefined) entries.push(await entryWithAttempts(database, workspace, run, commit, serverUrl));
    else if (preview !== undefined)
      entries.push({ name, url, ...(await runEntry(database, preview)), outcome: "pending" });
    else entries.push({ name, outcome: "pending", diagnostics: [] });
  }
  const report = { commit, entries, noun: "Workspace", paragraphs: [...waitParagraphs(results), ...paragraphs] };
  if (entries.some(({ outcome }) => outcome === "failed" || outcome === "denied")) return report;
  if (results.some(({ run }) => run?.status === "planned")) {
    const advice = results.some(({ upstreamIds = [] }) => upstreamIds.length > 0)
      ? "Approve or discard all plans at once on the page of their group."
      : "Follow the link of each pending workspace, and approve or discard its plan there.";
    const verdict = { state: "pending", title: "Waiting for a person" } as const;
    return { ...report, verdict, paragraphs: [advice, ...report.paragraphs] };
  }
  const { waitsFor } = results.find((result) => result.waitsFor !== undefined) ?? {};
  if (waitsFor === undefined) return report;
  return { ...report, verdict: { state: "pending", title: `Waiting for ${waitsFor}` } };
}

/** A retry plans only what is left, so the entry keeps what the attempts before it have done. */
async function entryWithAttempts(
  store: Store,
  workspace: Workspace,
  run: Run,
  commit: string,
  serverUrl: string,
): Promise<ReportEntry> {
  const entryOf = (attempt: Run) => entryWithRounds(store, workspace, attempt, serverUrl);
  const earlier = run.kind === "speculative" ? [] : await earlierApplies(store, run, commit);
  const continued = new Set([...earlier, run].map(({ options }) => options.round?.previousRunId));
  const earlierAttempts: ReportEntry[] = [];
  for (const lastRound of earlier.filter(({ id }) => !continued.has(id)))
    earlierAttempts.push({ ...(await entryOf(lastRound)), applied: lastRound.summary?.applied });
  return { ...(await entryOf(run)), earlierAttempts };
}

async function entryWithRounds(store: Store, workspace: Workspace, run: Run, serverUrl: string): Promise<ReportEntry> {
  const entryOf = async (round: Run): Promise<ReportEntry> => ({
    name: workspace.name,
    url: serverUrl + runPath(workspace, round.id),
    ...(await runEntry(store, round)),
  });
  const earlier = await earlierRounds(store, run);
  return { ...(await entryOf(run)), earlierRounds: await Promise.all(earlier.map(entryOf)) };
}

function waitParagraphs(results: readonly WorkspaceResult[]): readonly string[] {
  return results.flatMap(({ workspace: { name }, waitsFor }) => {
    if (waitsFor === "a lock") return `\`${name}\` is locked. Its run's page says by whom.`;
    return waitsFor === "a worker" ? `The pool of \`${name}\` has no worker.` : [];
  });
}

/** The comment and the status of a report. After a failure, the status names the workspaces in place of the totals. */
export function renderForForge({ forge }: Check, report: Report, context: string): RenderedReport {
  const rendered = renderReport(report, commentBytesAvailable(forge, context));
  const failed = report.entries.filter(({ outcome }) => outcome === "failed").map(({ name }) => name);
  return failed.length === 0 ? rendered : { ...rendered, description: `Failed in ${abridge(failed, 2).join(", ")}.` };
}
