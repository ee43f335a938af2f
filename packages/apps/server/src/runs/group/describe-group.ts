import { createHash } from "node:crypto";
import type { PlanSummary } from "landform";
import type { Store } from "../../database/database.js";
import type { MemberOutcome } from "../../database/schema.js";
import { type Holder, may } from "../../security/access.js";
import { findGroup, type RunGroup, unstartedMembers } from "../../store/run-groups.js";
import type { Run } from "../../store/runs.js";
import type { Workspace } from "../../store/workspaces.js";
import { appliedWithEarlierRounds, countsWithEarlierRounds } from "../counts.js";
import { groupPath, runPath } from "../notify.js";
import { type Wait, waitOfRun } from "../waits.js";
import { type LoadedGroup, loadGroup } from "./load-group.js";
import { awaitsApproval, changedInputsFrom, isDone, type Progress } from "./progress.js";

/** A run group as shown to one API token, without the workspaces that it may not read. */
export interface GroupView {
  /** `message` and `createdBy` are empty if they could come from a run that is hidden from the token. */
  readonly group: RunGroup;
  readonly status: "running" | "needs_approval" | "finished" | "failed";
  /** The members whose runs the token may read. Each comes after its dependencies. */
  readonly members: readonly MemberView[];
  readonly hiddenCount: number;
  /** A digest of the plans that wait for approval. An approval with an older version is refused. */
  readonly version: string;
  /** The token may apply in every workspace that an approval would cover. */
  readonly mayApprove: boolean;
}

export interface MemberView {
  readonly workspace: Workspace;
  /** The member's state. "waiting": for its dependencies or an earlier group. "started": see the status of `shown`. */
  readonly state: "waiting" | "started" | MemberOutcome;
  /** A sentence for the states `held` and `refused`. */
  readonly reason: string | undefined;
  readonly wait: Wait | undefined;
  readonly run: Run | undefined;
  /** The member's plan with the planned outputs of its dependencies. Undefined if that plan is outdated. */
  readonly preview: Run | undefined;
  /** Either `run` or `preview`: the one whose status and changes the page shows. */
  readonly shown: Run | undefined;
  /** The counts of `shown` and its earlier rounds. */
  readonly counts: PlanSummary | null;
  /** The part of `counts` that has been applied. Null until an apply has ended. */
  readonly applied: PlanSummary | null;
  /** Who has approved the preview. */
  readonly approvedBy: string | undefined;
  /** The workspace IDs of this member's dependencies within the group. */
  readonly reads: readonly string[];
  /** The dependencies that change an output which this member uses. */
  readonly causes: readonly MemberCause[];
}

interface MemberCause {
  readonly workspace: Workspace;
  readonly runId: string;
  readonly outputs: readonly string[];
}

/**
 * Describe a run group as `holder` may see it. Undefined if it does not exist, or none of its workspaces is readable.
 */
export async function describeGroup(store: Store, id: string, holder: Holder): Promise<GroupView | undefined> {
  const group = await findGroup(store, id);
  if (group === undefined) return undefined;
  const loaded = await loadGroup(store, group);
  const visible = new Map([...loaded.workspaces].filter(([, workspace]) => may(holder, "read", { workspace })));
  const waits = group.endedAt === null ? await waitReasonsByWorkspace(store, loaded, visible) : undefined;
  const members: MemberView[] = [];
  for (const view of loaded.members.flatMap((each) => memberViewOf(each, loaded, visible) ?? [])) {
    const counts = view.shown ? await countsWithEarlierRounds(store, view.shown) : null;
    const applied = view.shown ? await appliedWithEarlierRounds(store, view.shown) : null;
    members.push({ ...view, counts, applied, wait: waits?.get(view.workspace.id) });
  }
  if (members.length === 0) return undefined;
  const hiddenCount = loaded.members.length - members.length;
  const ifVisible = (text: "message" | "createdBy"): string =>
    hiddenCount === 0 || members.some(({ shown }) => shown?.[text] === group[text]) ? group[text] : "";
  return {
    group: { ...group, message: ifVisible("message"), createdBy: ifVisible("createdBy") },
    status: statusOf(loaded),
    members,
    hiddenCount,
    version: groupVersionOf(loaded),
    mayApprove: mayApprove(holder, loaded),
  };
}

function memberViewOf(
  progress: Progress,
  { group }: LoadedGroup,
  visible: ReadonlyMap<string, Workspace>,
): Omit<MemberView, "wait" | "counts" | "applied"> | undefined {
  const { member, run, currentPreview: preview, dependencies } = progress;
  const workspace = visible.get(member.workspaceId);
  if (workspace === undefined) return undefined;
  const causes = dependencies.flatMap((each) => {
    const source = visible.get(each.member.workspaceId);
    const outputs = changedInputsFrom(progress, each);
    return source && each.planned && outputs.length > 0 ? { workspace: source, runId: each.planned.id, outputs } : [];
  });
  // Hide the reason if a dependency is not visible, because it names the workspace that failed.
  const hidesReason = member.outcome === "held" && dependencies.some((each) => !visible.has(each.member.workspaceId));
  const prefersRun = progress.kind !== "waiting" && group.kind === "apply";
  return {
    workspace,
    state: member.outcome ?? (progress.kind === "waiting" ? "waiting" : "started"),
    reason: hidesReason ? "A workspace before it did not finish." : (member.reason ?? undefined),
    run,
    preview,
    shown: prefersRun ? (run ?? preview) : (preview ?? run),
    approvedBy: (preview && member.approvedBy) ?? undefined,
    reads: member.waitsFor.filter((each) => visible.has(each)),
    causes,
  };
}

/** What each visible member waits for, by its workspace's ID. */
async function waitReasonsByWorkspace(
  store: Store,
  { group, members }: LoadedGroup,
  visible: ReadonlyMap<string, Workspace>,
): Promise<ReadonlyMap<string, Wait | undefined>> {
  const unstarted = group.kind === "apply" ? await unstartedMembers(store, [...visible.keys()]) : [];
  const waitOf = async (progress: Progress, workspace: Workspace): Promise<Wait | undefined> => {
    if (progress.kind === "running") return waitOfRun(store, progress.main, workspace);
    if (progress.kind !== "waiting") return undefined;
    const ofPreview = progress.currentPreview && (await waitOfRun(store, progress.currentPreview, workspace));
    if (ofPreview !== undefined) return ofPreview;
    const source = progress.dependencies.find((each) => !isDone(each) || each.upstream.kind !== "done");
    if (source !== undefined) {
      const seen = visible.get(source.member.workspaceId);
      if (seen === undefined) return { kind: "workspace", subject: "a workspace before it", path: undefined };
      const path = "main" in source ? runPath(seen, source.main.id) : `/app/${seen.organization}/${seen.name}`;
      return { kind: "workspace", subject: seen.name, path };
    }
    const earlier = unstarted.find(
      ({ workspaceId, position }) => workspaceId === workspace.id && position < group.position,
    );
    return (
      earlier && { kind: "group", subject: "an earlier group", path: groupPath({ ...group, id: earlier.groupId }) }
    );
  };
  const waits = new Map<string, Wait | undefined>();
  for (const progress of members) {
    const workspace = visible.get(progress.member.workspaceId);
    if (workspace !== undefined) waits.set(workspace.id, await waitOf(progress, workspace));
  }
  return waits;
}

function statusOf({ group, members }: LoadedGroup): GroupView["status"] {
  if (group.endedAt !== null) return members.every(isDone) ? "finished" : "failed";
  return awaitsApproval(members) ? "needs_approval" : "running";
}

/** The members with a plan that is still to be approved. */
export function membersAwaitingApproval({ members }: LoadedGroup): readonly Progress[] {
  return members.filter(({ kind, run, planned }) =>
    kind === "waiting" ? planned !== undefined : run?.status === "planned",
  );
}

export function mayApprove(holder: Holder, loaded: LoadedGroup): boolean {
  return membersAwaitingApproval(loaded).every(({ member }) => {
    const workspace = loaded.workspaces.get(member.workspaceId);
    return workspace !== undefined && may(holder, "apply", { workspace });
  });
}

export function groupVersionOf(loaded: LoadedGroup): string {
  const plans = membersAwaitingApproval(loaded).map(({ planned }) => `${planned?.id} ${planned?.attempt}`);
  return createHash("sha256").update(plans.sort().join()).digest("hex").slice(0, 16);
}
