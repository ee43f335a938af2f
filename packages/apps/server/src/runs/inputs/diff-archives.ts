import { isUtf8 } from "node:buffer";
import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { createSecretMasker } from "@landform/plan";
import { type ArchiveEntry, ArchiveError, readArchiveEntries } from "../../archive/read-archive.js";
import { diffFile, type Hunk } from "./diff-file.js";

/** Why a file has no diff. `beyond-limit`: the files before it have used up the limits of one request. */
export type NoDiff = "binary" | "link" | "large-file" | "large-change" | "beyond-limit";

export type FileDiff =
  { readonly kind: "lines"; readonly hunks: readonly Hunk[] } | { readonly kind: "none"; readonly reason: NoDiff };

/** Diffs are never stored, so these bound the work of each request. */
const most = { unpackedBytes: 256 * 2 ** 20, files: 30, fileBytes: 256 * 2 ** 10, fileLines: 1000, lines: 3000 };

/** Other files, such as `.tfvars`, are where people keep secrets. */
export function hasDiff(name: string): boolean {
  return /\.(?:tf|tofu|tf\.ts)$/.test(name);
}

/** The diffs of the files `names`, of which the first have priority. Undefined if an archive is too large or damaged. */
export async function diffArchives(
  archives: Readonly<Record<"before" | "after", Buffer>>,
  names: readonly string[],
  secrets: readonly string[],
): Promise<ReadonlyMap<string, FileDiff> | undefined> {
  const wanted = new Set(names.slice(0, most.files));
  const old = await readFiles(archives.before, wanted);
  const present = old && (await readFiles(archives.after, wanted));
  if (old === undefined || present === undefined) return undefined;
  const known = createSecretMasker(secrets);
  let linesLeft = most.lines;
  const diffOf = (name: string): FileDiff => {
    if (!wanted.has(name) || linesLeft <= 0) return { kind: "none", reason: "beyond-limit" };
    const [before, after] = [old.get(name) ?? absent, present.get(name) ?? absent];
    if (after.kind === "none") return after;
    if (before.kind === "none") return before;
    const hunks = diffFile({ name, before: before.text, after: after.text }, known, most.fileLines);
    linesLeft -= hunks?.flat().length ?? most.fileLines;
    return hunks === undefined ? { kind: "none", reason: "large-change" } : { kind: "lines", hunks };
  };
  const diffs = new Map<string, FileDiff>();
  for (const name of names) {
    diffs.set(name, diffOf(name));
    // Let the server answer other requests.
    await setImmediate();
  }
  return diffs;
}

type Content = { readonly kind: "text"; readonly text: string } | Extract<FileDiff, { kind: "none" }>;

const absent: Content = { kind: "text", text: "" };

/** It reads to the end, because the last of two entries with one name is the one that is compared. */
async function readFiles(archive: Buffer, names: ReadonlySet<string>): Promise<Map<string, Content> | undefined> {
  const contents = new Map<string, Content>();
  let unpackedBytes = 0;
  try {
    for await (const entry of readArchiveEntries(archive)) {
      if (entry.kind === "file") unpackedBytes += entry.size;
      if (unpackedBytes > most.unpackedBytes) return undefined;
      if (entry.kind !== "directory" && names.has(entry.name)) contents.set(entry.name, await contentOf(entry));
    }
  } catch (error) {
    if (error instanceof ArchiveError) return undefined;
    throw error;
  }
  return contents;
}

async function contentOf(entry: ArchiveEntry): Promise<Content> {
  if (entry.kind !== "file") return { kind: "none", reason: "link" };
  if (entry.size > most.fileBytes) return { kind: "none", reason: "large-file" };
  const bytes = await buffer(entry.content);
  if (bytes.includes(0) || !isUtf8(bytes)) return { kind: "none", reason: "binary" };
  return { kind: "text", text: new TextDecoder().decode(bytes) };
}
