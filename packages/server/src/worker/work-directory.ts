import { chmod, chown, lstat, mkdir, open, readdir, realpath, rm } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { messageOf } from "@landform/diagnostics";
import type { ProcessUser } from "@landform/system";
import type { Store } from "../database/database.js";
import { SetupError } from "../errors.js";
import { findRuns } from "../store/runs.js";

/** Create the parent of the jobs' directories, which jobs may pass through but not list. Returns its real path. */
export async function openWorkDirectory(directory: string): Promise<string> {
  try {
    if (await mkdir(directory, { recursive: true })) await chmod(directory, 0o711);
    const { uid } = await lstat(directory);
    if (uid !== (process.getuid?.() ?? uid)) throw new Error("it belongs to another user");
    return await realpath(directory);
  } catch (error) {
    throw new SetupError("Invalid -work-dir", `${directory} cannot be used: ${messageOf(error)}.`);
  }
}

/** Call `use` with an empty directory that only `user` can enter, and remove it afterwards. */
export async function withJobDirectory<T>(
  directory: string,
  user: ProcessUser | undefined,
  use: () => Promise<T>,
): Promise<T> {
  await remove(directory);
  await mkdir(directory, { mode: 0o700 });
  if (user !== undefined) await chown(directory, user.uid, user.gid);
  // A worker on this machine that takes the run over replaces the directory. While it is open, its inode is not reused.
  const own = await open(directory);
  try {
    return await use();
  } finally {
    const [current, created] = [await lstat(directory).catch(() => undefined), await own.stat()];
    await own.close();
    if (current?.ino === created.ino) await remove(directory).catch(() => undefined);
  }
}

/** Remove what killed workers have left. Directories of other servers' runs stay. */
export async function removeAbandonedDirectories(store: Store, parent: string): Promise<void> {
  for (const run of await findRuns(store, await readdir(parent)))
    if (run.endedAt !== null) await remove(path.join(parent, run.id));
}

function remove(directory: string): Promise<void> {
  return rm(directory, { recursive: true, force: true, maxRetries: 3 });
}
