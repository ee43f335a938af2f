import { escapeLine } from "@landform/diagnostics";
import { formatPlainJson } from "@landform/json-output";
import type { WorkspaceLock } from "@landform/multi-root";
import { heartbeatSeconds, type LockAction, type LockChange, type StateLock, type TakenLock } from "@landform/project";

export function locksDocument(locks: readonly WorkspaceLock[], now: number): string {
  const entries = locks.map(({ root, workspace, change }) => ({
    root,
    workspace: workspace ?? null,
    status: change?.lock.kind ?? "failed",
    changed: change?.isChanged ?? false,
    ...(change && isTaken(change.lock) && lockDocument(change.lock, now)),
  }));
  return `${formatPlainJson({ format_version: "1.0", locks: entries }, "indented")}\n`;
}

function lockDocument({ id, who, operation, job, created, lastHeartbeat, reason, info }: TakenLock, now: number) {
  const beat = lastHeartbeat === "unknown" ? undefined : lastHeartbeat;
  return {
    id,
    holder: who,
    operation,
    reason: reason ?? null,
    job: { url: job.url ?? null, actor: job.actor ?? null, commit: job.commit ?? null },
    created: created?.toISOString() ?? null,
    age_seconds: created ? secondsSince(created, now) : null,
    has_lease: lastHeartbeat !== undefined,
    last_heartbeat: beat?.toISOString() ?? null,
    heartbeat_age_seconds: beat ? secondsSince(beat, now) : null,
    info,
  };
}

/** Leaves out the workspaces about which there is nothing to say, and ends with a count of all. */
export function locksText(locks: readonly WorkspaceLock[], action: LockAction, now: number): string {
  const listed = locks.filter(({ workspace }) => workspace !== undefined);
  const byRoot = Map.groupBy(listed, ({ root }) => root);
  const labelOf = ({ root, workspace, name }: WorkspaceLock): string =>
    escapeLine(workspace !== undefined && byRoot.get(root)?.length !== 1 ? `${root} (${workspace})` : name);
  const entries = locks.flatMap((entry) => {
    const { change } = entry;
    const isQuiet = change === undefined || (change.lock.kind === "unlocked" && !change.isChanged);
    return isQuiet ? [] : `${labelOf(entry)}: ${changeText(change, action, now)}`;
  });
  const groups = Map.groupBy(locks, ({ change }) => change?.lock.kind);
  const counts = [...groups].flatMap(([kind, { length }]) => (kind ? `${length} ${countedAs[kind]}` : []));
  const failed = (groups.get(undefined) ?? []).map(labelOf);
  const counted = listed.every(({ root, name }) => name === root) ? "Roots" : "Workspaces";
  const summary = [
    ...(counts.length === 0 ? [] : [`${counted}: ${counts.join(", ")}.\n`]),
    ...(failed.length === 0 ? [] : [`${failureLabels[action.kind]}: ${failed.join(", ")}\n`]),
  ];
  const changes = locks.flatMap(({ change }) => change ?? []);
  return [...entries, ...summary, lockAdvice(changes, action)].join("");
}

/** What to do about the locks and freezes that are held, or nothing. */
export function lockAdvice(changes: readonly LockChange[], action: LockAction): string {
  // A lock with a heartbeat is a run's, and outlives it. Others may be a person's, or end with their process.
  const unlocking = changes.some(({ lock }) => lock.kind === "locked" && lock.lastHeartbeat !== undefined)
    ? 'If you are sure that the run which holds a lock has ended, release it with "force-unlock ID" in that root module and workspace.\n'
    : "";
  return unlocking + freezeNote(changes, action);
}

function freezeNote(changes: readonly LockChange[], action: LockAction): string {
  if (action.kind === "thaw" || !changes.some(({ lock }) => lock.kind === "frozen")) return "";
  const option = action.kind === "freeze" ? "-thaw instead of -freeze" : "-thaw";
  return `A freeze is a lock that someone has set on purpose, to stop all applies. Plans work with -lock=false. It does not expire. Once its reason is gone, run this command with ${option}.\n`;
}

const countedAs: Readonly<Record<StateLock["kind"], string>> = {
  locked: "locked",
  frozen: "frozen",
  unlocked: "not locked",
  unknown: "unknown",
  disabled: "without locking",
};

const failureLabels = { read: "Not read", freeze: "Not frozen", thaw: "Not thawed" } as const;

export function changeText({ lock, isChanged }: LockChange, action: LockAction, now: number): string {
  if (isChanged) return action.kind === "freeze" ? "frozen\n" : "thawed\n";
  return (action.kind === "freeze" ? "already " : "") + lockText(lock, now);
}

/** Starts in lower case, and ends with a line break. */
export function lockText(lock: StateLock, now: number): string {
  if (!isTaken(lock)) return `${untakenTexts[lock.kind]}\n`;
  const { kind, id, who, operation, job, created, lastHeartbeat, reason, info } = lock;
  const purpose = kind === "locked" && operation !== "" ? ` (${operation})` : "";
  const isDescribed = reason !== undefined || lastHeartbeat !== undefined || Object.keys(job).length > 0;
  const facts = {
    Reason: reason,
    ID: id,
    Job: job.url,
    Actor: job.actor,
    Commit: job.commit,
    Age: created
      ? `${ageText(created, now)}, since ${created.toISOString().slice(0, 19).replace("T", " ")} UTC`
      : "unknown",
    Heartbeat: kind === "frozen" ? undefined : heartbeatText(lock, now),
    Info: isDescribed ? undefined : info,
  };
  const lines = Object.entries(facts).flatMap(([name, value]) => (value ? `  ${`${name}:`.padEnd(11)}${value}` : []));
  return [`${kind} by ${who || "another run"}${purpose}`, ...lines].map((line) => `${escapeLine(line)}\n`).join("");
}

const untakenTexts = {
  unlocked: "not locked",
  unknown: "unknown, because this backend cannot show its lock",
  disabled: "not locked, because this backend is configured without locking",
} as const;

function isTaken(lock: StateLock): lock is TakenLock {
  return lock.kind === "locked" || lock.kind === "frozen";
}

function heartbeatText({ lastHeartbeat, info }: TakenLock, now: number): string {
  if (lastHeartbeat === undefined) return "none (this holder sends none, even while it runs)";
  if (lastHeartbeat === "unknown") return lastHeartbeat;
  const seconds = heartbeatSeconds(info);
  const usual = seconds === undefined ? "" : ` (a live run sends one every ${Math.ceil(seconds)}s)`;
  return `${ageText(lastHeartbeat, now)} ago${usual}`;
}

/** The two largest units, such as `3h 20m`. */
function ageText(time: Date, now: number): string {
  const seconds = secondsSince(time, now);
  const parts = [
    `${Math.floor(seconds / 86_400)}d`,
    `${Math.floor(seconds / 3600) % 24}h`,
    `${Math.floor(seconds / 60) % 60}m`,
    `${seconds % 60}s`,
  ];
  const first = parts.findIndex((part) => !part.startsWith("0"));
  return first === -1 ? "0s" : parts.slice(first, first + 2).join(" ");
}

/** The holder's clock may be ahead. */
function secondsSince(time: Date, now: number): number {
  return Math.max(0, Math.floor((now - time.getTime()) / 1000));
}
