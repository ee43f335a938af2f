import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { chmod, mkdtemp, open, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { buildSync } from "esbuild";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { tryPosixLock } from "./posix-lock.js";

let directory: string;
let path: string;
const searchPath = process.env.PATH ?? "";
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "posix-lock-"));
  path = join(directory, "file");
  await writeFile(path, "");
});
afterEach(async () => {
  process.env.PATH = searchPath;
  await rm(directory, { recursive: true });
});

function find(program: string): string | undefined {
  return searchPath
    .split(delimiter)
    .map((each) => join(each, program))
    .find((each) => existsSync(each));
}

/** From now on programs are found only if they are among these. */
async function haveOnly(programs: readonly string[]): Promise<void> {
  for (const program of programs) await symlink(find(program) ?? "", join(directory, program));
  process.env.PATH = directory;
}

async function tryOnce(): Promise<string> {
  const file = await open(path, "r+");
  try {
    const result = await tryPosixLock(file.fd);
    if (result.kind === "locked") await result.lock.release();
    return result.kind;
  } finally {
    await file.close();
  }
}

describe("tryPosixLock", () => {
  it.skipIf(find("perl") === undefined)("lets Perl take the lock (needs Perl)", async () => {
    await haveOnly(["perl"]);
    await expectExclusion();
  });

  it.skipIf(find("perl") === undefined)(
    "uses a waiting helper where open files have no locks (needs Perl)",
    async () => {
      await withoutOpenFileLocks();
      await expectExclusion();
    },
  );

  it.skipIf(find("python3") === undefined)("lets Python hold the lock (needs python3)", async () => {
    await haveOnly(["python3", "bash", "sed"]);
    process.env.PATH = `${directory}${delimiter}/usr/bin${delimiter}/bin`;
    await writePerl("exit 0");
    await expectExclusion();
  });

  it.skipIf(find("perl") === undefined)("excludes a process's lock, as other tools take it (needs Perl)", async () => {
    const file = await open(path, "r+");
    const first = await tryPosixLock(file.fd);
    await withoutOpenFileLocks();
    expect([first.kind, await tryOnce()]).toEqual(["locked", "busy"]);
    if (first.kind === "locked") await first.lock.release();
    await file.close();
  });

  it.skipIf(find("perl") === undefined)("is excluded by a process's lock (needs Perl)", async () => {
    await withoutOpenFileLocks();
    const file = await open(path, "r+");
    const first = await tryPosixLock(file.fd);
    process.env.PATH = searchPath;
    expect([first.kind, await tryOnce()]).toEqual(["locked", "busy"]);
    if (first.kind === "locked") await first.lock.release();
    await file.close();
  });

  it.skipIf(find("perl") === undefined)("answers each of many requests for its own file (needs Perl)", async () => {
    const files = await Promise.all([..."abcabdef"].map((name) => open(join(directory, name), "a+")));
    const kinds = async (from: number, to: number) =>
      (await Promise.all(files.slice(from, to).map(({ fd }) => tryPosixLock(fd)))).map(({ kind }) => kind);
    expect(await kinds(0, 2)).toEqual(["locked", "locked"]);
    expect(await kinds(2, 8)).toEqual(["locked", "busy", "busy", "locked", "locked", "locked"]);
    path = join(directory, "f");
    expect(await tryOnce()).toBe("busy");
    await Promise.all(files.map((file) => file.close()));
  });

  async function writePerl(script: string): Promise<void> {
    await writeFile(join(directory, "perl"), `#!/bin/sh\n${script}\n`);
    await chmod(join(directory, "perl"), 0o755);
  }

  async function withoutOpenFileLocks(): Promise<void> {
    await haveOnly([]);
    await writePerl(`case "$2" in *", 37, "*) exit 1;; esac\nexec ${find("perl")} "$@"`);
  }

  async function expectExclusion(): Promise<void> {
    const [file, other] = [await open(path, "r+"), await open(path, "r+")];
    const first = await tryPosixLock(file.fd);
    expect(first.kind).toBe("locked");
    expect(await tryPosixLock(other.fd)).toEqual({ kind: "busy", message: "resource temporarily unavailable" });
    // Closing another descriptor of the file, as reading the state does, leaves the lock alone.
    await other.close();
    expect(await tryOnce()).toBe("busy");
    if (first.kind === "locked") await first.lock.release();
    await file.close();
    expect(await tryOnce()).toBe("locked");
  }

  it("is unsupported where there is neither", async () => {
    await haveOnly([]);
    expect(await tryOnce()).toBe("unsupported");
  });

  it("frees the lock of a process that is killed, and of no other", async () => {
    const holder = await startHolder();
    expect(await tryOnce()).toBe("busy");
    holder.kill("SIGKILL");
    await once(holder, "exit");
    await expect.poll(tryOnce).toBe("locked");
  });

  it("keeps the lock when the terminal interrupts the process group", async () => {
    const holder = await startHolder();
    if (holder.pid !== undefined) process.kill(-holder.pid, "SIGINT");
    await once(holder.stdout ?? holder, "data");
    expect(await tryOnce()).toBe("busy");
    holder.kill("SIGKILL");
    await once(holder, "exit");
  });

  /** A program of ours that takes the lock, survives an interrupt and stays. */
  async function startHolder(): Promise<ChildProcess> {
    const script = join(directory, "holder.mjs");
    const source = `
      import { open } from "node:fs/promises";
      import { tryPosixLock } from ${JSON.stringify(join(import.meta.dirname, "posix-lock.ts"))};
      process.on("SIGINT", () => console.log("interrupted"));
      const file = await open(${JSON.stringify(path)}, "r+");
      console.log((await tryPosixLock(file.fd)).kind);
      setInterval(() => file, 1000);`;
    const stdin = { contents: source, resolveDir: import.meta.dirname, loader: "ts" } as const;
    buildSync({
      stdin,
      bundle: true,
      conditions: ["landform-source"],
      platform: "node",
      format: "esm",
      outfile: script,
    });
    const holder = spawn(process.execPath, [script], { detached: true, stdio: ["ignore", "pipe", "inherit"] });
    const [answer] = await once(holder.stdout, "data");
    expect(String(answer)).toBe("locked\n");
    return holder;
  }
});
