import { readFile, rm, stat } from "node:fs/promises";
import { hostname } from "node:os";
import { codeOf } from "@landform/diagnostics";
import { formatLockInfoJson, type LockInfo, parseLockInfoJson } from "@landform/state";
import { writeInPlace } from "@landform/system";
import { lockInfoPath } from "./lock-info-file.js";

/**
 * The lock for systems without a helper for the POSIX lock: whoever creates the lock info file holds it. Our own runs
 * exclude each other by it, and on Linux we see (but are not seen by) the locks of other tools. A file left behind by
 * a run that was killed is taken over. Throws what `node:fs` throws.
 */
export async function tryExclusiveLock(statePath: string, info: LockInfo): Promise<"locked" | "busy"> {
  if (await isLockedByOthers(statePath)) return "busy";
  const path = lockInfoPath(statePath);
  for (let attempt = 0; attempt < 2; attempt++) {
    if (await createExclusively(path, withProcessId(info))) return "locked";
    if (await isHolderAlive(path)) return "busy";
    await rm(path, { force: true });
  }
  return "busy";
}

function withProcessId(info: LockInfo): string {
  return formatLockInfoJson(info).replace(/\}$/, `,"Pid":${process.pid}}`);
}

async function createExclusively(path: string, content: string): Promise<boolean> {
  try {
    await writeInPlace(path, content, { mustBeNew: true, mode: 0o600 });
    return true;
  } catch (error) {
    if (codeOf(error) === "EEXIST") return false;
    throw error;
  }
}

/** Whether the run that the info file names still has the lock. A killed run leaves that file behind. */
export async function isLockInUse(statePath: string): Promise<boolean> {
  return (await isHolderAlive(lockInfoPath(statePath))) || isLockedByOthers(statePath).catch(() => false);
}

/** When that can't be told, such as for a run on another machine, the holder counts as alive. */
async function isHolderAlive(path: string): Promise<boolean> {
  const text = await readFile(path, "utf8").catch(() => "");
  const holder = parseLockInfoJson(text);
  const processId = Number(/"Pid":(\d+)\}$/.exec(text)?.[1]);
  if (holder === undefined) return false;
  if (!holder.who.endsWith(`@${hostname()}`)) return true;
  // Without a process id it is another tool's file, which means nothing without that tool's lock.
  if (!Number.isInteger(processId)) return process.platform !== "linux";
  return isProcessAlive(processId);
}

function isProcessAlive(processId: number): boolean {
  try {
    process.kill(processId, 0);
    return true;
  } catch (error) {
    return codeOf(error) === "EPERM";
  }
}

/**
 * Linux lists who holds POSIX locks: `1: POSIX ADVISORY WRITE 4711 08:01:131 0 EOF`, by device and inode. The lock of
 * an open file is `OFDLCK`, with the process -1.
 */
async function isLockedByOthers(statePath: string): Promise<boolean> {
  const locks = await readFile("/proc/locks", "latin1").catch(() => "");
  if (!/POSIX|OFDLCK/.test(locks)) return false;
  const { ino } = await stat(statePath, { bigint: true });
  return new RegExp(`(?:POSIX|OFDLCK) .* WRITE -?\\d+ \\w+:\\w+:${ino} `).test(locks);
}
