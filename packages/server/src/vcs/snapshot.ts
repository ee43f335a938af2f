import { buffer } from "node:stream/consumers";
import { createGzip } from "node:zlib";
import { type Commit, FileIndex, type Forge } from "@landform/forge";
import tar from "tar-stream";
import { ArchiveError, checkArchive, readArchiveEntries } from "../archive/read-archive.js";
import { formatSize, limits } from "../limits.js";

/** The files of one commit, in the form of an upload, or why an upload of them would be refused. */
export type Snapshot = { readonly commit: Commit } & (
  | { readonly kind: "files"; readonly archive: Buffer; readonly index: FileIndex }
  | { readonly kind: "refused"; readonly reason: string }
);

export async function takeSnapshot(forge: Forge, id: string): Promise<Snapshot> {
  const commit = await forge.commit(id);
  const bytes = await forge.archive(id);
  try {
    return { commit, kind: "files", ...(await repack(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))) };
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return { commit, kind: "refused", reason: error.message };
  }
}

/** Remove the top directory of a forge's archive, and index the files. Throws an `ArchiveError`. */
export async function repack(given: Buffer): Promise<{ readonly archive: Buffer; readonly index: FileIndex }> {
  if (given.length > limits.uploadBytes) throw new ArchiveError(`it is larger than ${formatSize(limits.uploadBytes)}`);
  const index = new FileIndex();
  const pack = tar.pack();
  const packed = buffer(pack.pipe(createGzip()));
  const add = (header: tar.Headers, content: Buffer = Buffer.alloc(0)): Promise<unknown> =>
    new Promise((resolve) => pack.entry(header, content, resolve));
  try {
    for await (const entry of readArchiveEntries(given)) {
      const name = entry.name.replace(/^[^/]*\/?/, "").replace(/\/$/, "");
      if (name === "") continue;
      if (entry.kind === "directory") await add({ name, type: "directory" });
      else if (entry.kind === "link") {
        index.addLink(name);
        await add({ name, type: "symlink", linkname: entry.target });
      } else {
        const content = await contentOf(name, entry.content);
        index.addFile(name, content);
        await add({ name, mode: entry.isExecutable ? 0o755 : 0o644 }, content);
      }
    }
  } finally {
    pack.finalize();
  }
  const archive = await packed;
  // A link that stayed inside the forge's archive may still leave its top directory.
  await checkArchive(archive);
  return { archive, index };
}

/** Each file is in memory for a moment. */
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
