import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { runPath } from "../runs/notify.js";
import { findRuns, type Run } from "../store/runs.js";
import { needsAttention } from "../store/workspace-list.js";
import { staysBehind, type Workspace } from "../store/workspaces.js";
import { statusBadge, workspacePath } from "./describe.js";
import { badge, type Html } from "./layout.js";

/** A workspace's current run is the one that holds its lock, or else its latest. */
export async function withCurrentRuns(
  store: Store,
  workspaces: readonly Workspace[],
): Promise<readonly (readonly [Workspace, Run | undefined])[]> {
  const ids = workspaces.flatMap(({ lockRunId, latestRunId }) => lockRunId ?? latestRunId ?? []);
  const runs = new Map((await findRuns(store, ids)).map((run) => [run.workspaceId, run]));
  return workspaces.map((workspace) => [workspace, runs.get(workspace.id)]);
}

/** Each badge leads to the page with the details. */
export function statusBadges(workspace: Workspace, run: Run | undefined, isHalfApplied = false): Html {
  const { drift, failedChecks, lockTokenId } = workspace;
  const link = (runId: string | undefined, content: Html): Html =>
    html`<a href="${runId === undefined ? workspacePath(workspace) : runPath(workspace, runId)}">${content}</a> `;
  const waitsInGroup = workspace.behind?.isCatchingUp === true && run?.endedAt !== null;
  // A green or grey badge would distract from the problem beside it.
  const isOverruled =
    (needsAttention(workspace) || isHalfApplied || waitsInGroup) &&
    ["applied", "planned_and_finished", "canceled", "discarded"].includes(run?.status ?? "");
  const checks = failedChecks.length === 1 ? "1 failed check" : `${failedChecks.length} failed checks`;
  return html`${[
    run && !isOverruled && link(run.id, statusBadge(run)),
    isHalfApplied && run?.status !== "errored" && link(undefined, badge("bad", "Half applied")),
    staysBehind(workspace) && link(undefined, badge("attention", "Behind")),
    workspace.isRestored && link(undefined, badge("attention", "Held")),
    waitsInGroup && link(undefined, badge("busy", "Catching up")),
    drift?.status === "drifted" &&
      link(drift.runId, badge("attention", drift.isFromApply ? "Drifted in its apply" : "Drifted")),
    drift?.status === "failed" && link(drift.runId, badge("bad", "Drift check failed")),
    failedChecks.length > 0 && link(undefined, badge("bad", checks)),
    lockTokenId !== null && link(undefined, badge("neutral", "Locked")),
  ]}`;
}
