import path from "node:path";
import { type ProcessEnvironment, realPath, runGit } from "@landform/system";

/** The real paths of those `files` that Git ignores. Tracked files, and files outside a checkout, are not ignored. */
export async function ignoredFiles(files: readonly string[], env: ProcessEnvironment): Promise<ReadonlySet<string>> {
  const ignored = new Set<string>();
  for (const file of new Set(files.flatMap((each) => realPath(each) ?? []))) {
    const args = ["check-ignore", "--quiet", "--", `./${path.basename(file)}`];
    const result = await runGit(args, { env, directory: path.dirname(file) });
    if (result.kind === "finished" && result.exitCode === 0) ignored.add(file);
  }
  return ignored;
}
