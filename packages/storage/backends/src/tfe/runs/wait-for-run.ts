import { isRecord } from "@landform/diagnostics";
import { type ApiResource, textOf } from "../json-api.js";
import { decodeRun, hasEnded, type Run, readRun } from "./run.js";
import { apiPath, isSet, type RunApi, RunFailure, relatedIds, withoutThrowing } from "./run-api.js";
import { type FollowedRun, type Phase, type Wait, waitNotices } from "./run-control.js";

const queuedStatuses: Readonly<Record<Phase, readonly string[]>> = {
  plan: ["fetching", "fetching_completed", "pre_plan_completed", "queuing", "plan_queued"],
  apply: ["confirmed", "pre_apply_completed", "queuing_apply", "apply_queued"],
};

/** Wait until it is the run's turn in its workspace. Undefined if the lock timeout ends first. */
export async function waitForWorkspace(followed: FollowedRun): Promise<Run | undefined> {
  const { lockTimeoutMs } = followed.control;
  const isPending = ({ status }: Run) => status === "pending";
  const run = await waitWhile(
    followed,
    "plan",
    (each, elapsedMs) => isPending(each) && (lockTimeoutMs <= 0 || elapsedMs < lockTimeoutMs),
  );
  return isPending(run) ? undefined : run;
}

/** Wait until a worker has taken the plan or the apply. */
export function waitForWorker(followed: FollowedRun, phase: Phase): Promise<Run> {
  return waitWhile(followed, phase, ({ status }) => queuedStatuses[phase].includes(status));
}

function waitWhile(
  followed: FollowedRun,
  phase: Phase,
  isWaiting: (run: Run, elapsedMs: number) => boolean,
): Promise<Run> {
  const { api, id } = followed;
  const notify = waitNotices(followed);
  return api.poll(async (elapsedMs) => {
    const run = await readRun(api, id);
    if (!isWaiting(run, elapsedMs)) return run;
    // The reason is only a courtesy, and the token may not be allowed to see it.
    await notify(
      elapsedMs,
      async () => (await withoutThrowing(() => findObstacle(api, run))).value ?? { kind: "start", phase },
    );
    return undefined;
  });
}

/** A function for each round in which a log stays silent. It reports if the server says that the run's worker is gone. */
export function lostWorkerNotices(followed: FollowedRun): (run: Run, elapsedMs: number) => Promise<void> {
  const notify = waitNotices(followed);
  return async (run, elapsedMs) => {
    const wait = waitForWorkersOf(run);
    if (wait !== undefined) await notify(elapsedMs, () => wait);
  };
}

function waitForWorkersOf({ attributes }: Run): Wait | undefined {
  const stated = attributes["waiting-for"];
  if (!isRecord(stated) || stated.kind !== "workers" || typeof stated.reason !== "string") return undefined;
  return { kind: "workers", reason: stated.reason };
}

async function findObstacle(api: RunApi, run: Run): Promise<Wait | undefined> {
  const stated = waitForWorkersOf(run);
  if (stated !== undefined) return stated;
  return (run.status === "pending" ? await obstacleInWorkspace(api, run) : undefined) ?? obstacleInQueue(api, run);
}

async function obstacleInWorkspace(api: RunApi, { id }: Run): Promise<Wait | undefined> {
  const { organization, name } = api.workspace;
  const workspace = await api.read("retrieve workspace", apiPath`organizations/${organization}/workspaces/${name}`);
  const isCurrent = relatedIds(workspace, "current-run").includes(id);
  const newestFirst = isCurrent ? [] : await api.page("retrieve run list", apiPath`workspaces/${workspace.id}/runs`);
  const earlier = newestFirst.slice(newestFirst.findIndex((each) => each.id === id) + 1).filter(holdsWorkspace);
  const heldRunId = earlier.find((each) => textOf(each, "status") === "planned" && textOf(each, "hold-reason"))?.id;
  if (earlier.length > 0) return { kind: "workspace", count: earlier.length, ...(heldRunId && { heldRunId }) };
  return isSet(workspace, "locked") ? { kind: "lock" } : undefined;
}

function holdsWorkspace(run: ApiResource): boolean {
  const isAside = isSet(run, "plan-only") || textOf(run, "status") === "planned_and_saved";
  return !isAside && !hasEnded(decodeRun({ ...run, included: [] }));
}

async function obstacleInQueue(api: RunApi, { id }: Run): Promise<Wait | undefined> {
  const path = apiPath`organizations/${api.workspace.organization}`;
  const queue = await api.page("retrieve queue", `${path}/runs/queue`);
  const position = Number(queue.find((each) => each.id === id)?.attributes["position-in-queue"] ?? 0);
  if (position <= 0) return undefined;
  const count = position - Number((await api.read("retrieve capacity", `${path}/capacity`)).attributes.running ?? 0);
  return count > 0 ? { kind: "organization", count } : undefined;
}

export function lockTimeoutExceeded(): RunFailure {
  return new RunFailure(
    "Lock timeout exceeded",
    "The workspace was still busy when -lock-timeout ended. Try again later, or allow more time.",
  );
}
