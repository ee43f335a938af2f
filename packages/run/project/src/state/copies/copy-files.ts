import { existsSync, statSync } from "node:fs";
import { chmod, mkdir, readdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import { fileProblem } from "@landform/diagnostics";
import type { SideObjects, StoreResult } from "@landform/state";
import { writeInPlace } from "@landform/system";

export interface CopyFiles extends SideObjects {
  pathOf(name: string): string;
}

export function copiesDirectory(stateFile: string): string {
  return `${stateFile}.copies`;
}

/** The files that hold the copies of a local state. */
export function copyFiles(stateFile: string): CopyFiles {
  const directory = copiesDirectory(stateFile);
  return filesIn(directory, "", async () => {
    await mkdir(directory, { recursive: true });
  });
}

/** The files that start with `prefix`, in a directory that only this user can read. */
export function privateCopyFiles(directory: string, prefix: string): CopyFiles {
  return filesIn(directory, prefix, async () => {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await chmod(directory, 0o700);
  });
}

/** Git ignores these files. */
function filesIn(directory: string, prefix: string, makeDirectory: () => Promise<void>): CopyFiles {
  const fileOf = (name: string) => path.join(directory, prefix + name);
  const ignoreFile = path.join(directory, ".gitignore");
  async function attempt<T>(work: () => Promise<T>): Promise<StoreResult<T>> {
    try {
      return { kind: "done", value: await work() };
    } catch (error) {
      return { kind: "failed", message: fileProblem(error, directory) };
    }
  }
  return {
    pathOf: fileOf,
    put: (name, data) =>
      attempt(async () => {
        await makeDirectory();
        // A full disk leaves the file empty.
        if (!statSync(ignoreFile, { throwIfNoEntry: false })?.size) await writeInPlace(ignoreFile, "*\n");
        await writeInPlace(fileOf(name), data, { mode: 0o600, isDurable: true });
      }),
    get: (name) => attempt(async () => (existsSync(fileOf(name)) ? readFile(fileOf(name)) : undefined)),
    list: () =>
      attempt(async () => {
        const files = existsSync(directory) ? await readdir(directory) : [];
        return files.filter((file) => file.startsWith(prefix)).map((file) => file.slice(prefix.length));
      }),
    delete: (name) => attempt(() => rm(fileOf(name), { force: true })),
  };
}
