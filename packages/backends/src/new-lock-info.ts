import { randomUUID } from "node:crypto";
import { hostname, userInfo } from "node:os";
import type { Dialect } from "@landform/dialect";
import type { LockInfo } from "@landform/state";

/** Describe a new lock of this process. */
export function newLockInfo(operation: string, { version }: Dialect): LockInfo {
  return {
    id: randomUUID(),
    operation,
    info: "",
    who: `${userName()}@${hostname()}`,
    version,
    // OpenTofu unlocks a DynamoDB item only if it equals Go's encoding of it, which has no trailing zeros.
    created: new Date().toISOString().replace(/\.?0*Z$/, "Z"),
    path: "",
  };
}

/** A user id without an entry in the system's list of users has no name. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.() ?? "unknown");
  }
}
