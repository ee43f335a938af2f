import { statSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import path from "node:path";
import { type DiagnosticSink, quoted } from "@landform/diagnostics";
import { GitFailure, gitChanges } from "@landform/multi-root/scratch";
import type { UnsavedFiles } from "@landform/project/watch";
import { readIfPresent } from "../files/draft.js";
import type { UpgradeRoot } from "./scratch/upgrade-root.js";

/** More paths than this may not fit on a command line, so the whole revision is checked out instead. */
const mostPatterns = 200;

/**
 * The earlier content of the files that the branch has changed since `revision`. Any file may hold a version. One that
 * did not exist is empty. Returns undefined after errors.
 */
export async function earlierFiles(
  revision: string,
  { directory, env }: Pick<UpgradeRoot, "directory" | "env">,
  temporary: string,
  diags: DiagnosticSink,
): Promise<UnsavedFiles | undefined> {
  try {
    const changes = await gitChanges(directory, revision.includes("..") ? revision : `${revision}...`, env);
    const files = changes.files.filter((file) => !isDirectory(file));
    const patterns = files.map((file) => `:(top,literal)${path.relative(changes.top, file).replaceAll(path.sep, "/")}`);
    if (files.length === 0) return new Map();
    const copy = await changes.checkOut(
      files.length > mostPatterns ? [":(top)"] : patterns,
      await mkdtemp(path.join(temporary, "earlier-")),
    );
    return new Map(
      files.map((file) => {
        const name = path.relative(changes.base, file);
        const earlier = path.resolve(copy, name);
        const empty = Buffer.from(file.endsWith(".json") ? "{}" : "");
        return [path.resolve(directory, name), (isDirectory(earlier) ? undefined : readIfPresent(earlier)) ?? empty];
      }),
    );
  } catch (error) {
    if (!(error instanceof GitFailure)) throw error;
    const detail = `The files of ${quoted(revision)} cannot be read: ${error.message}\n\nIn a pipeline, fetch that branch with its history.`;
    diags.add({ severity: "error", summary: "Failed to read the earlier revision", detail });
    return undefined;
  }
}

/** Git reports a submodule, or a link to a directory, as one file. */
function isDirectory(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isDirectory() === true;
}
