import { type Author, isFreeze, jobInInfo, type LockInfo, noteInInfo } from "@landform/state";

/** A plan holds a lock, but writes nothing. What is written during a freeze is written without a lock, by anybody. */
export function mayWrite(lock: LockInfo): boolean {
  return lock.operation !== "OperationTypePlan" && !isFreeze(lock);
}

export function authorOfLock({ who, operation, info }: LockInfo): Author {
  const { url: jobUrl, actor, commit: commitOfJob } = jobInInfo(info);
  const note = noteInInfo(info);
  const { command = commandOfOperation(operation), isDirty } = note ?? {};
  return { source: "lock", user: who, command, commit: note ? note.commit : commitOfJob, isDirty, jobUrl, actor };
}

/** `apply` for `OperationTypeApply`, and `state mv` for `state-mv`. */
export function commandOfOperation(operation: string): string {
  return operation
    .replace(/^OperationType/, "")
    .replace(/^(state|workspace)-/, "$1 ")
    .toLowerCase();
}
