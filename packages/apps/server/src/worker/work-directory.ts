import { chmod, lstat, mkdir, open, readdir, realpath, rename, rm } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { codeOf, messageOf } from "@landform/diagnostics";
import type { ProcessUser } from "@landform/system";
import { SetupError } from "../errors.js";
import { isId, newId } from "../ids.js";
import { removeShortLink } from "./short-path.js";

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

/**
 * Call `use` with an empty directory that only `user` can enter, and remove it afterwards. Two workers on one machine can
 * have the same run for a moment, and the one that has lost it may come last. `isIntact` is false if it took the directory.
 * A short link to the directory is removed with it.
 */
export async function withJobDirectory<T>(
  directory: string,
  user: ProcessUser | undefined,
  use: (isIntact: () => Promise<boolean>) => Promise<T>,
): Promise<T> {
  await remove(directory);
  await mkdir(directory, { mode: 0o700 });
  // While the directory is open, its inode is not reused.
  const own = await open(directory);
  const isIntact = async (): Promise<boolean> =>
    (await lstat(directory).catch(() => undefined))?.ino === (await own.stat()).ino;
  try {
    if (user !== undefined) await own.chown(user.uid, user.gid);
    return await use(isIntact);
  } finally {
    if (await isIntact()) await remove(directory).catch(() => undefined);
    await own.close();
  }
}

const removedPrefix = "removed";

/** Remove what killed workers have left. Directories of other servers' runs stay. */
export async function removeAbandonedDirectories(
  parent: string,
  endedAmong: (runIds: readonly string[]) => Promise<readonly string[]>,
): Promise<void> {
  const names = await readdir(parent);
  const runIds = names.filter((name) => isId(name) && name.startsWith("run-"));
  const ended = runIds.length > 0 ? await endedAmong(runIds) : [];
  for (const name of [...ended, ...names.filter((each) => each.startsWith(`${removedPrefix}-`))])
    await remove(path.join(parent, name));
}

/** Renames first, so that a slow removal cannot reach into a new directory of the same name. */
async function remove(directory: string): Promise<void> {
  await removeShortLink(directory);
  const removed = path.join(path.dirname(directory), newId(removedPrefix));
  await rename(directory, removed).catch((error: unknown) => {
    if (codeOf(error) !== "ENOENT") throw error;
  });
  await rm(removed, { recursive: true, force: true, maxRetries: 3 });
}
