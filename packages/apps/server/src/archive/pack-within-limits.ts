import path from "node:path";
import { limits } from "../limits.js";
import { type DirectoryEntry, packDirectory, walkDirectory } from "./pack-directory.js";
import { readArchiveEntries } from "./read-archive.js";

interface PackRequest {
  readonly directory: string;
  readonly isExcluded: (name: string) => boolean;
  /** The archive that the directory was unpacked from. It is read only if something must be left out. */
  readonly readOriginal: () => Promise<Buffer>;
}

export interface Packed {
  readonly archive: Buffer;
  /** The names of the files and directories that did not fit. */
  readonly omitted: readonly string[];
}

/** A file that is new or has another size, or a new directory with its contents. */
interface Addition {
  readonly name: string;
  readonly entries: DirectoryEntry[];
}

type Limits = Readonly<Record<"stateBytes" | "unpackedBytes" | "archiveEntries", number>>;

/** Covers an entry's headers and padding. */
const entryOverheadBytes = 2048;

/**
 * Pack a directory, if necessary without the largest additions to it. A new directory is left out whole, because a script
 * would take a part of it for a finished build. The result exceeds a limit only if the original files do.
 */
export async function packWithinLimits(
  { directory, isExcluded, readOriginal }: PackRequest,
  most: Limits = limits,
): Promise<Packed> {
  const omitted = new Set<string>();
  const isLeftOut = (name: string): boolean => isExcluded(name) || omitted.has(name);
  const listKept = (): readonly DirectoryEntry[] => [...walkDirectory(directory, isLeftOut)];
  /** False if that has changed nothing. */
  const omitLargest = async (excess: number, measure: typeof unpackedSize): Promise<boolean> => {
    if (excess <= 0) return false;
    const additions = findAdditions(listKept(), await listSizes(await readOriginal()));
    const measured = additions.map(({ name, entries }) => ({ name, amount: measure(entries) }));
    let removed = 0;
    for (const { name, amount } of measured.sort((a, b) => b.amount - a.amount)) {
      if (removed >= excess) break;
      omitted.add(name);
      removed += amount;
    }
    return removed > 0;
  };
  await omitLargest(listKept().length - most.archiveEntries, (entries) => entries.length);
  await omitLargest(unpackedSize(listKept()) - most.unpackedBytes, unpackedSize);
  let archive = await packDirectory(directory, isLeftOut);
  while (await omitLargest(archive.length - most.stateBytes + reserveBytes(most), unpackedSize))
    archive = await packDirectory(directory, isLeftOut);
  return { archive, omitted: [...omitted] };
}

/** The next plan packs the same files again, together with its variables and whatever it generates. */
function reserveBytes({ stateBytes }: Limits): number {
  return stateBytes / 16;
}

function unpackedSize(entries: readonly DirectoryEntry[]): number {
  return entries.reduce((sum, { stats }) => sum + entryOverheadBytes + (stats.isFile() ? stats.size : 0), 0);
}

function findAdditions(
  entries: readonly DirectoryEntry[],
  originalSizes: ReadonlyMap<string, number>,
): readonly Addition[] {
  const additions: Addition[] = [];
  for (const entry of entries) {
    const { name, stats } = entry;
    const last = additions.at(-1);
    if (last !== undefined && name.startsWith(`${last.name}/`)) last.entries.push(entry);
    else if (originalSizes.get(name) !== (stats.isFile() ? stats.size : 0)) additions.push({ name, entries: [entry] });
  }
  return additions;
}

/** By name. Links and directories have the size 0, including the directories that the archive only implies. */
async function listSizes(archive: Buffer): Promise<ReadonlyMap<string, number>> {
  const sizes = new Map<string, number>();
  for await (const entry of readArchiveEntries(archive, { isFromJob: true })) {
    const name = entry.name.replace(/\/$/, "");
    sizes.set(name, entry.kind === "file" ? entry.size : 0);
    for (let parent = path.posix.dirname(name); parent !== "."; parent = path.posix.dirname(parent))
      sizes.set(parent, 0);
  }
  return sizes;
}
