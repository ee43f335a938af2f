// A workspace's lock has only one text, its reason. landform describes its locks there.
import { freezeInfo, freezeReason, infoWithJob, jobInInfo, type LockInfo } from "@landform/state";
import { memberAt } from "../json-document.js";
import { type ApiResource, textOf } from "./json-api.js";

/** Unique to a run, and the only part of a lock that tells two runs of one user apart. */
export function startOfReason({ who, operation, id }: LockInfo): string {
  return `Locked by landform (${who}, ${operation}, ${id})`;
}

/** The reason with the lock's job, and then without, for a server that takes less. A lease is left out: nobody may take this lock over. */
export function reasonsFor(lock: LockInfo): readonly [string, string] {
  const frozenFor = freezeReason(lock);
  const start = `${startOfReason(lock)} at ${lock.created}`;
  const job = jobInInfo(lock.info);
  return frozenFor === undefined
    ? [infoWithJob(start, job), start]
    : [`${start} ${freezeInfo(frozenFor, job)}`, `${start} ${freezeInfo(frozenFor, undefined)}`];
}

const ownReason =
  /^Locked by landform \((?<who>.*?), (?<operation>[^,]*), [\w-]+\)(?: at (?<created>\S+))? ?(?<info>.*)$/s;

/** The lock of a workspace, under the ID `id`. Undefined if it is not locked. */
export function lockOfWorkspace(workspace: ApiResource, id: string): LockInfo | undefined {
  if (memberAt(workspace.attributes, "locked") !== true) return undefined;
  const reason = textOf(workspace, "locked-reason");
  const unknown = { id, operation: "", info: "", who: "", version: "", created: "", path: id };
  const described = ownReason.exec(reason)?.groups;
  if (described !== undefined) return { ...unknown, ...described, created: described.created ?? "" };
  const holderId = memberAt(workspace.relationships, "locked-by", "data", "id");
  const who = textOf(workspace, "locked-by") || (typeof holderId === "string" ? holderId : "");
  // OTF and Terrakube have no such attribute. On other servers, it is null or empty for a lock without a reason.
  const keepsReasons = memberAt(workspace.attributes, "locked-reason") !== undefined;
  const isHeldByRun = typeof holderId === "string" && holderId.startsWith("run-");
  return {
    ...unknown,
    who,
    info: reason && `reason: ${reason}`,
    ...(!keepsReasons && !isHeldByRun && { mayBeFreeze: true }),
  };
}
