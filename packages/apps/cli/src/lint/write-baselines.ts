import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { nodeConfigFiles } from "@landform/config";
import { type DiagnosticSink, fileProblem } from "@landform/diagnostics";
import { type Accepted, baselineFileName, baselineKey, decodeBaseline, encodeBaseline } from "@landform/lint";
import { findGitTop, isWithin, replaceFile, withSlashes } from "@landform/system";

export interface AcceptedModule {
  readonly directory: string;
  /** The baseline that applies to the module already. */
  readonly baselineFile: string | undefined;
  readonly accepted: Accepted;
}

export interface WrittenBaseline {
  readonly file: string;
  /** The number of findings that it accepts in the modules of this run. */
  readonly count: number;
}

/** Replace the entries of `modules` in their baseline files. Those of other modules stay, as long as these exist. */
export async function writeBaselines(
  modules: readonly AcceptedModule[],
  diags: DiagnosticSink,
): Promise<readonly WrittenBaseline[]> {
  const written: WrittenBaseline[] = [];
  const byFile = Map.groupBy(modules, ({ directory, baselineFile }) =>
    withSlashes(path.relative(".", baselineFile ?? path.join(homeOfBaseline(directory), baselineFileName))),
  );
  for (const [file, own] of byFile) {
    const baseline = await remainingEntries(file);
    for (const { directory, accepted } of own)
      baseline.set(await baselineKey(file, directory, nodeConfigFiles), accepted);
    try {
      await replaceFile(file, encodeBaseline(baseline));
      const counts = own.flatMap(({ accepted }) => [...accepted.values()]).flatMap((places) => [...places.values()]);
      written.push({ file, count: counts.reduce((sum, count) => sum + count, 0) });
    } catch (error) {
      diags.add({ severity: "error", summary: `Failed to write ${file}`, detail: fileProblem(error, file) });
    }
  }
  return written;
}

/** The directory for a new baseline. A module finds only one that is in its own directory or above it. */
function homeOfBaseline(directory: string): string {
  return findGitTop(directory) ?? (isWithin(path.resolve(directory), path.resolve(".")) ? "." : directory);
}

async function remainingEntries(file: string): Promise<Map<string, Accepted>> {
  const bytes = await nodeConfigFiles.read(file);
  const entries = new Map(bytes && decodeBaseline(bytes, file).value);
  for (const key of entries.keys()) {
    const names = await nodeConfigFiles.list(path.join(path.dirname(file), key));
    if (!names?.some(isConfigurationFile)) entries.delete(key);
  }
  return entries;
}
