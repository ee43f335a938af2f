import { buffer } from "node:stream/consumers";
import { FileIndex } from "@landform/ci";
import { compareArchives } from "../../archive/compare-archives.js";
import { ArchiveError, readArchiveEntries } from "../../archive/read-archive.js";
import { limits } from "../../limits.js";
import type { Workspace } from "../../store/workspaces.js";
import { type Change, isAffected, triggersOf, withoutFilter } from "../file-triggers.js";

/** Whether two configurations differ in a file that affects a workspace. "unknown" if the server cannot tell. */
export type FileComparison = "same" | "other" | "unknown";

/** Trigger patterns and prefixes are ignored, because they can leave out a file that the workspace reads. */
export async function compareFilesOfWorkspace(
  workspace: Pick<Workspace, "notes" | "workingDirectory">,
  [one, other]: readonly [Buffer | undefined, Buffer | undefined],
  reads: Pick<Change, "values" | "downloadsStayInside">,
): Promise<FileComparison> {
  if (one === undefined || other === undefined) return "unknown";
  const triggers = triggersOf(withoutFilter(workspace));
  try {
    const files = (await compareArchives(one, other)).map(({ name }) => name);
    if (files.length === 0) return "same";
    // If the code of the two differs in what it reads, a file of that code differs too. So one index is enough.
    const change = { ...reads, files, index: await indexOf(one) };
    if (isAffected({ ...triggers, "file-triggers-enabled": true }, change)) return "other";
    // Without file triggers any file may matter, but that is no evidence that this one does.
    return triggers["file-triggers-enabled"] ? "same" : "unknown";
  } catch (error) {
    if (error instanceof ArchiveError) return "unknown";
    throw error;
  }
}

async function indexOf(archive: Buffer): Promise<FileIndex> {
  const index = new FileIndex();
  for await (const entry of readArchiveEntries(archive)) {
    // A client uploads its installed modules and their manifest, whose paths would look like reads of outside files.
    if (entry.name.split("/").includes(".terraform")) continue;
    if (entry.kind === "link") index.addLink(entry.name, entry.target);
    if (entry.kind !== "file") continue;
    if (entry.size > limits.stateBytes) throw new ArchiveError(`${JSON.stringify(entry.name)} is too large to index`);
    index.addFile(entry.name, await buffer(entry.content));
  }
  return index;
}
