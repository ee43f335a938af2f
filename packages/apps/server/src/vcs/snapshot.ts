import { createHash } from "node:crypto";
import path from "node:path";
import { FileIndex, isLfsPointer } from "@landform/ci";
import type { Commit, Forge } from "@landform/forge";
import { type ArchiveEntry, ArchiveError, checkArchive, readArchiveEntries } from "../archive/read-archive.js";
import { type AddEntry, writeArchive } from "../archive/write-archive.js";
import { formatSize, limits } from "../limits.js";
import { isAffected, triggersOf } from "../runs/file-triggers.js";
import type { Workspace } from "../store/workspaces.js";

/** The files of one commit as an archive ready for a run, or the reason why they cannot be run. */
export type Snapshot = { readonly commit: Commit } & (Files | { readonly kind: "refused"; readonly reason: string });

export interface Files extends Packed {
  readonly kind: "files";
  /** The paths that the commit has and the forge's archive lacks. */
  readonly missing: readonly string[];
  /** The commit of each missing submodule, by its path. */
  readonly submodules: ReadonlyMap<string, string>;
  /** After `withSubmodules`: the repositories whose files it has added. */
  readonly submoduleRepositories?: readonly string[];
  /** After `withSubmodules`: the repository of each submodule that the connection does not list, by its path. */
  readonly unlistedSubmodules?: ReadonlyMap<string, string>;
  /** The files that a pull request and its base have changed in different ways. */
  readonly conflicts: readonly string[];
}

export interface Packed {
  readonly archive: Buffer;
  readonly index: FileIndex;
  /** A digest of each file and link, by its path. */
  readonly digests: ReadonlyMap<string, string>;
  /** The files that only point to their content in Git LFS. */
  readonly pointers: readonly string[];
}

export async function takeSnapshot(forge: Forge, id: string): Promise<Snapshot> {
  const commit = await forge.commit(id);
  const bytes = await forge.archive(id);
  const paths = await forge.files(id);
  return snapshotOrRefusal(commit, async () => {
    const packed = await stripTopDirectoryAndIndex(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
    const missing = paths.filter((name) => !packed.digests.has(name));
    const submodules = packed.digests.has(".gitmodules") ? await forge.submodules(id) : new Map<string, string>();
    return { ...packed, kind: "files", missing, submodules, conflicts: [] };
  });
}

/** What one side has changed since the merge base. Undefined if the forge cannot list it. */
type Changed = readonly string[] | undefined;

/** Approximate a merge: take the pull request's files, and replace those that only its base branch has changed. */
export async function mergeSnapshots(
  head: Snapshot,
  base: Snapshot,
  ofHead: Changed,
  ofBase: Changed,
): Promise<Snapshot> {
  const { commit } = head;
  if (head.kind === "refused") return head;
  if (base.kind === "refused") return { ...base, commit };
  const inHead = new Map([...head.digests, ...head.submodules]);
  const inBase = new Map([...base.digests, ...base.submodules]);
  const differing = [...new Set([...inHead.keys(), ...inBase.keys()])].filter(
    (name) => inHead.get(name) !== inBase.get(name),
  );
  const own = new Set(ofHead ?? differing);
  const others = new Set(ofBase ?? differing);
  const isOfBase = (name: string): boolean => others.has(name) && !own.has(name);
  async function* entries(archive: Buffer, fromBase: boolean): AsyncGenerator<ArchiveEntry> {
    for await (const entry of readArchiveEntries(archive))
      if (entry.kind !== "directory" && isOfBase(entry.name) === fromBase) yield entry;
  }
  return snapshotOrRefusal(commit, async () => ({
    ...(await pack(entries(head.archive, false), entries(base.archive, true))),
    kind: "files",
    missing: [...head.missing.filter((name) => !isOfBase(name)), ...base.missing.filter(isOfBase)],
    submodules: new Map([
      ...[...head.submodules].filter(([name]) => !isOfBase(name)),
      ...[...base.submodules].filter(([name]) => isOfBase(name)),
    ]),
    conflicts: differing.filter((name) => own.has(name) && others.has(name)),
  }));
}

/** Refuse the snapshot if the workspace may read a file that is missing, is only a Git LFS pointer, or has a merge conflict. */
export function refuseIfIncomplete(
  workspace: Pick<Workspace, "notes" | "workingDirectory">,
  snapshot: Snapshot,
): Snapshot {
  if (snapshot.kind === "refused") return snapshot;
  const { commit, index, missing, pointers, conflicts } = snapshot;
  const triggers = { ...triggersOf(workspace), "file-triggers-enabled": true };
  const reads = (file: string): boolean => isAffected(triggers, { files: [file], index, values: [] });
  const refuse = (reason: string): Snapshot => ({ commit, kind: "refused", reason });
  const absent = missing.find(reads);
  if (absent !== undefined) return refuse(missingFileReason(snapshot, absent));
  const pointer = pointers.find(reads);
  if (pointer !== undefined)
    return refuse(
      `the forge's archive has only a Git LFS pointer for ${JSON.stringify(pointer)}. Commit the file without LFS, or set trigger-patterns if the workspace does not read it`,
    );
  const conflict = conflicts.find(reads);
  return conflict === undefined
    ? snapshot
    : refuse(`the base branch may have changed ${JSON.stringify(conflict)} too. Update the branch of the pull request`);
}

function missingFileReason({ submodules, unlistedSubmodules }: Files, file: string): string {
  const name = JSON.stringify(file);
  const repository = unlistedSubmodules?.get(file);
  if (repository !== undefined)
    return `the submodule ${name} is the repository ${JSON.stringify(repository)}, which runs may not read. An administrator can add it to the connection's readable-repositories, on the organization's Forges tab`;
  if (submodules.has(file))
    return `the forge's archive lacks the submodule ${name}. It needs ingress-submodules, and must be a repository on the same forge that the connection can read`;
  return `the forge's archive lacks ${name}, which is marked export-ignore. Remove the mark, or set trigger-patterns if the workspace does not read it`;
}

/** Add all files below a changed `.gitattributes` to the changed files, because it decides what the forge's archive has of them. */
export function withAttributedFiles(files: Changed, snapshot: Snapshot): Changed {
  const prefixes = files?.flatMap((file) => /^(.*\/|)\.gitattributes$/s.exec(file)?.[1] ?? []) ?? [];
  if (files === undefined || prefixes.length === 0 || snapshot.kind === "refused") return files;
  const all = [...snapshot.digests.keys(), ...snapshot.missing];
  return [...files, ...all.filter((file) => prefixes.some((prefix) => file.startsWith(prefix)))];
}

export async function snapshotOrRefusal(commit: Commit, read: () => Promise<Files>): Promise<Snapshot> {
  try {
    return { commit, ...(await read()) };
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return { commit, kind: "refused", reason: error.message };
  }
}

/** Remove the top directory of a forge's archive, and index the files. Throws an `ArchiveError`. */
export async function stripTopDirectoryAndIndex(given: Buffer, directory = ""): Promise<Packed> {
  if (given.length > limits.uploadBytes) throw new ArchiveError(`it is larger than ${formatSize(limits.uploadBytes)}`);
  return pack(entriesWithoutPrefix(given, path.posix.join("/", directory, "/").slice(1)));
}

/** One directory of a forge's archive as an archive of its own, or why it is refused. */
export async function packBelow(
  bytes: Uint8Array,
  directory: string,
): Promise<{ readonly archive: Buffer } | { readonly problem: string }> {
  try {
    const { archive, digests } = await stripTopDirectoryAndIndex(
      Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length),
      directory,
    );
    return digests.size > 0 ? { archive } : { problem: `The commit has no files in ${directory || "its archive"}.` };
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return { problem: `The commit's files were refused: ${error.message}.` };
  }
}

async function* entriesWithoutPrefix(archive: Buffer, prefix: string): AsyncGenerator<ArchiveEntry> {
  for await (const entry of readArchiveEntries(archive)) {
    const name = entry.name.replace(/^[^/]*\/?/, "").replace(/\/$/, "");
    if (name !== "" && name.startsWith(prefix)) yield { ...entry, name: name.slice(prefix.length) };
  }
}

export async function pack(...sources: readonly AsyncIterable<ArchiveEntry>[]): Promise<Packed> {
  const index = new FileIndex();
  const digests = new Map<string, string>();
  const pointers: string[] = [];
  const addEntry = async (entry: ArchiveEntry, add: AddEntry): Promise<unknown> => {
    const { name } = entry;
    if (entry.kind === "directory") return add({ name, type: "directory" });
    if (entry.kind === "link") {
      index.addLink(name, entry.target);
      digests.set(name, `link ${entry.target}`);
      return add({ name, type: "symlink", linkname: entry.target });
    }
    const content = await contentOf(name, entry.content);
    const mode = entry.isExecutable ? 0o755 : 0o644;
    index.addFile(name, content);
    if (isLfsPointer(content)) pointers.push(name);
    digests.set(name, `${mode} ${createHash("sha256").update(content).digest("base64")}`);
    return add({ name, mode }, content);
  };
  const archive = await writeArchive(async (add) => {
    for (const source of sources) for await (const entry of source) await addEntry(entry, add);
  });
  // A link that stayed inside the forge's archive may still leave its top directory.
  await checkArchive(archive);
  return { archive, index, digests, pointers };
}

/** Read a whole file into memory. Throws an `ArchiveError` if it is too large. */
async function contentOf(name: string, content: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    for await (const chunk of content) {
      size += chunk.length;
      if (size > limits.stateBytes)
        throw new ArchiveError(`${JSON.stringify(name)} is larger than ${formatSize(limits.stateBytes)}`);
      chunks.push(chunk);
    }
  } catch (error) {
    throw error instanceof ArchiveError ? error : new ArchiveError("it is damaged or unpacks to too much");
  }
  return Buffer.concat(chunks);
}
