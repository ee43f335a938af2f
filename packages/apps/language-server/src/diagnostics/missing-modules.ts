import { posix } from "node:path";
import type { AnalyzedModule } from "@landform/analysis";
import { fewCalls, type Workspace } from "../workspace/workspace.js";
import type { Problem } from "./check-document.js";

/** The calls of remote modules that neither this directory nor a root that calls it has installed. */
export async function missingModules({ root, directory }: AnalyzedModule, workspace: Workspace): Promise<Problem[]> {
  const missing = [...root.module.moduleCalls].filter(
    ([name, { sourceAddress }]) => sourceAddress && sourceAddress.kind !== "local" && !root.children.has(name),
  );
  const callers = missing.length > 0 ? await workspace.callers(directory, fewCalls + 1) : [];
  // With more callers than were asked for, one of the rest may have installed it.
  if (callers.length > fewCalls) return [];
  if (missing.length === 0) return [];
  const { definedBy, directory: runsIn } = callers[0]?.environment ?? (await workspace.ownEnvironment(directory));
  const other = `${definedBy === "unit" ? "the unit" : "the root module"} "${posix.relative(directory, runsIn)}"`;
  const place = runsIn === directory ? "this directory" : other;
  return missing
    .filter(([name]) => !callers.some(({ node }) => node.children.has(name)))
    .map(([, { sourceRange }]) => ({
      severity: "warning",
      isInformation: true,
      summary: "Module not installed",
      detail: `To complete and check its inputs and outputs, run "landform init" in ${place}.`,
      subject: sourceRange,
    }));
}
