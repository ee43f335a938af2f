import { createHash, randomUUID } from "node:crypto";
import { readlinkSync } from "node:fs";
import { lstat, mkdir, readdir, rm } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { codeOf } from "@landform/diagnostics";
import { removingAtExit } from "./temporary-directory.js";

/** `.TARGET.MACHINE-PID-RANDOM`, or `.TARGET.RANDOM` from releases before 0.5. A replaced package has `.old` after that. */
const stagingName = /^\..+\.(?:(?<machine>[0-9a-f]{8})-(?<pid>\d+)-)?[0-9a-f]{8}(?:\.old)?$/;
const downloadName = "landform-download";
/** Far longer than a request may go without data. */
const idleLimitMs = 60 * 60 * 1000;

/** A new hidden name beside `target`, on the same file system. It identifies this process, for `clearAbandoned`. */
export function stagingFor(target: string): string {
  const owner = `${thisMachine()}-${process.pid}`;
  return path.join(path.dirname(target), `.${path.basename(target)}.${owner}-${randomUUID().slice(0, 8)}`);
}

/** Do `work` with a private temporary directory. Those of killed processes are deleted first. */
export async function withDownloadDirectory<T>(work: (directory: string) => Promise<T>): Promise<T> {
  await clearAbandoned(tmpdir(), `.${downloadName}.`);
  const directory = stagingFor(path.join(tmpdir(), downloadName));
  await mkdir(directory, { mode: 0o700 });
  try {
    return await removingAtExit(directory, () => work(directory));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/**
 * Delete the staging directories in `directory` whose process has ended. A process of another machine or container cannot
 * be seen, so it counts as ended after an hour without a write. What cannot be deleted stays.
 */
export async function clearAbandoned(directory: string, prefix = "."): Promise<void> {
  for (const name of await readdir(directory).catch(() => [])) {
    const match = name.startsWith(prefix) ? stagingName.exec(name) : null;
    if (match === null) continue;
    const place = path.join(directory, name);
    const { machine, pid } = match.groups ?? {};
    try {
      const hasEnded = machine === thisMachine() ? !isRunning(Number(pid)) : await isIdle(place);
      if (hasEnded) await rm(place, { recursive: true, force: true });
    } catch {
      // It belongs to another user, or another process has just removed it.
    }
  }
}

/** Whether a process that this one can see has made a name with `stagingFor`. */
export function isFromThisMachine(name: string): boolean {
  const { machine } = stagingName.exec(name)?.groups ?? {};
  return machine === thisMachine();
}

/** The same for processes that see each other's IDs. Containers may share a host name, but not a PID namespace. */
function thisMachine(): string {
  return createHash("sha256").update(`${hostname()} ${pidNamespace()}`).digest("hex").slice(0, 8);
}

function pidNamespace(): string {
  try {
    return readlinkSync("/proc/self/ns/pid");
  } catch {
    return "";
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== "ESRCH";
  }
}

async function isIdle(place: string): Promise<boolean> {
  const found = await lstat(place);
  if (Date.now() - found.mtimeMs < idleLimitMs) return false;
  for (const name of found.isDirectory() ? await readdir(place) : []) {
    if (!(await isIdle(path.join(place, name)))) return false;
  }
  return true;
}
