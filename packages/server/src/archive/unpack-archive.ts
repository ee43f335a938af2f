import { createWriteStream } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { readArchiveEntries } from "./read-archive.js";

/** Unpack into a new directory. Links are created last, so nothing is ever written through one. */
export async function unpackArchive(archive: Buffer, directory: string): Promise<void> {
  const links = new Map<string, string>();
  await mkdir(directory, { recursive: true });
  for await (const entry of readArchiveEntries(archive)) {
    const file = path.join(directory, entry.name);
    await mkdir(entry.kind === "directory" ? file : path.dirname(file), { recursive: true });
    if (entry.kind === "link") links.set(file, entry.target);
    if (entry.kind === "file")
      await pipeline(entry.content, createWriteStream(file, { mode: entry.isExecutable ? 0o755 : 0o644 }));
  }
  for (const [file, target] of links) await symlink(target, file);
}
