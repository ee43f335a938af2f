// Copies of builds, named by their digests. They are beside the packages, so that no module archives or hashes them.
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { lstat, mkdir, readdir, rename, rm, utimes } from "node:fs/promises";
import path from "node:path";
import { writeInPlace } from "@landform/system";
import { type Content, contentOf, isLink, linkPrefix } from "./built-file.js";

interface CopyLimits {
  readonly totalBytes: number;
  /** How long a copy that is no environment's latest build stays after its last use. A saved plan may need it. */
  readonly spareMs: number;
}

const copyLimits: CopyLimits = { totalBytes: 2 * 1024 ** 3, spareMs: 7 * 24 * 60 * 60 * 1000 };
const copyName = /^(?:link-)?[0-9a-f]{64}$/;
const stagingPrefix = "staged-";
/** An empty file `DIGEST.used-by.ENVIRONMENT` records a use. Plans overlap, so they could not share one list. */
const useInfix = ".used-by.";

export function copiesFolder(usual: string): string {
  return path.join(usual, ".landform-builds.v1");
}

/** Whether a directory entry is the folder of the copies, or the log with their digests. */
export function isKeptBuildsName(name: string): boolean {
  return name.startsWith(".landform-builds.");
}

/** Keep a copy of `content`, or mark the existing one as used. `environment` is the one that may need it again. */
export async function keepCopy(usual: string, { digest, bytes, mode }: Content, environment?: string): Promise<void> {
  const staged = await stagingFile(usual);
  const copy = path.join(copiesFolder(usual), digest);
  const use = environment === undefined ? undefined : copy + useInfix + environment;
  if (use !== undefined && !existsSync(use)) await writeInPlace(use, "");
  if ((await readCopy(usual, digest)) !== undefined) {
    // Only the owner may set the time.
    return utimes(copy, new Date(), new Date()).catch(() => undefined);
  }
  await writeInPlace(staged, bytes, { mode });
  await rename(staged, copy);
}

/** Undefined if the copy is gone or damaged. */
export async function readCopy(usual: string, digest: string): Promise<Content | undefined> {
  const copy = copyName.test(digest) ? await contentOf(copiesFolder(usual), digest) : undefined;
  return copy?.digest === digest.replace(linkPrefix, "") ? { ...copy, digest } : undefined;
}

/** A free name among the copies, from which a complete file can be renamed into its place. */
export async function stagingFile(usual: string): Promise<string> {
  const folder = copiesFolder(usual);
  // In a scratch copy of the root, this is a link to the user's copies.
  if (isLink(folder)) await rm(folder);
  await mkdir(folder, { recursive: true });
  return path.join(folder, stagingPrefix + randomUUID());
}

/** Delete the copies that exceed the limits. Those with a digest in `latest` go last, and otherwise the oldest go first. */
export async function pruneCopies(usual: string, latest: ReadonlySet<string>, limits = copyLimits): Promise<void> {
  const folder = copiesFolder(usual);
  const names = await namesIn(usual);
  const copies = [];
  for (const name of names) {
    const isCopy = copyName.test(name) || name.startsWith(stagingPrefix);
    const found = isCopy ? await lstat(path.join(folder, name)).catch(() => undefined) : undefined;
    if (found) copies.push({ name, size: found.size, usedMs: found.mtimeMs, isLatest: latest.has(name) });
  }
  copies.sort((a, b) => Number(b.isLatest) - Number(a.isLatest) || b.usedMs - a.usedMs);
  let keptBytes = 0;
  const surplus = new Set<string>();
  for (const { name, size, usedMs, isLatest } of copies) {
    const isWanted = isLatest || Date.now() - usedMs < limits.spareMs;
    if (isWanted && keptBytes + size <= limits.totalBytes) keptBytes += size;
    else surplus.add(name);
  }
  await deleteKept(
    usual,
    names.filter((name) => surplus.has(name) || surplus.has(useIn(name)?.digest ?? "")),
  );
}

/**
 * The names in the folder of the copies that go when `environment` is destroyed: its uses, and every copy that no other
 * environment has used. `latest` has the digests of the others' latest builds.
 */
export async function keptOnlyFor(
  usual: string,
  environment: string,
  latest: ReadonlySet<string>,
): Promise<readonly string[]> {
  const names = await namesIn(usual);
  const uses = names.flatMap((name) => useIn(name) ?? []);
  const usedByOthers = new Set(uses.flatMap((use) => (use.environment === environment ? [] : use.digest)));
  const isUnused = (name: string): boolean => copyName.test(name) && !latest.has(name) && !usedByOthers.has(name);
  return names.filter(
    (name) => isUnused(name) || name.startsWith(stagingPrefix) || useIn(name)?.environment === environment,
  );
}

export async function deleteKept(usual: string, names: readonly string[]): Promise<void> {
  for (const name of names) await rm(path.join(copiesFolder(usual), name), { force: true });
}

/** Empty in a scratch copy of the root, which must leave the user's copies alone. */
async function namesIn(usual: string): Promise<readonly string[]> {
  return isLink(copiesFolder(usual)) ? [] : readdir(copiesFolder(usual)).catch(() => []);
}

function useIn(name: string): { readonly digest: string; readonly environment: string } | undefined {
  const at = name.indexOf(useInfix);
  return at < 0 ? undefined : { digest: name.slice(0, at), environment: name.slice(at + useInfix.length) };
}
