import { chmodSync, closeSync, mkdirSync, openSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { type ArchiveOptions, readArchiveEntries } from "./read-archive.js";

const ownerAccess = { file: 0o400, directory: 0o700 } as const;

/**
 * Unpack into a new directory. Links are created last, so nothing is ever written through one. The calls are synchronous,
 * because a repository has thousands of small files, and the job has nothing else to do.
 */
export async function unpackArchive(archive: Buffer, directory: string, options: ArchiveOptions = {}): Promise<void> {
  const links = new Map<string, string>();
  const directories = new Set<string>();
  const makeDirectory = (name: string): void => {
    if (!directories.has(name)) mkdirSync(name, { recursive: true });
    directories.add(name);
  };
  makeDirectory(directory);
  for await (const entry of readArchiveEntries(archive, options)) {
    const file = path.join(directory, entry.name);
    makeDirectory(entry.kind === "directory" ? file : path.dirname(file));
    if (entry.kind === "link") links.set(file, entry.target);
    if (entry.kind === "file") await writeContent(file, entry.content, entry.isExecutable ? 0o755 : 0o644);
    // `ssh`, for one, refuses a key that others can read. The owner always keeps access.
    if (options.isFromJob && entry.kind !== "link") chmodSync(file, entry.permissions | ownerAccess[entry.kind]);
  }
  for (const [file, target] of links) symlinkSync(target, file);
}

async function writeContent(file: string, content: AsyncIterable<Buffer>, mode: number): Promise<void> {
  const descriptor = openSync(file, "w", mode);
  try {
    for await (const chunk of content) writeFileSync(descriptor, chunk);
  } finally {
    closeSync(descriptor);
  }
}
