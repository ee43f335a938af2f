import { isDeepStrictEqual } from "node:util";
import { DiagnosticList } from "@landform/diagnostics";
import type { Unit } from "@landform/terragrunt";
import type { OutputsOfRoot } from "../root-unit.js";
import type { OutputSources, OutputsOfFile } from "./unit-outputs.js";
import { outputsByFile, type UnitProgress } from "./unit-tree.js";

/** Implements `RootUnit.isOutdated`: whether the unit must be planned again now that its dependencies are applied. */
export async function isPlanOutdated(
  progress: UnitProgress,
  applied: OutputsOfRoot,
  planned: OutputsOfRoot,
): Promise<boolean> {
  const { tree, described, lastPlanned } = progress;
  if (lastPlanned === undefined && progress.canReuseDescription) return false;
  progress.canReuseDescription = false;
  tree.runner.reader.forgetReads(described.file);
  const sources = lastPlanned?.sources ?? { current: outputsByFile(tree, planned), allowsMocks: false };
  const current = withoutNullOutputs(sources, outputsByFile(tree, applied));
  if (lastPlanned === undefined) return isSavedPlanOutdated(progress, sources, current);
  if (progress.plannedFiles?.haveChanged()) return true;
  const now = await tree.outputs.resolve(described.file, { ...sources, current }, new DiagnosticList());
  const compared = (unit: Unit | undefined) => [unit?.source.text, unit?.inputs, unit?.settings];
  return !isDeepStrictEqual(compared(lastPlanned.unit), compared(now));
}

/** The planned outputs, except those that turned out to be null. A state does not store null outputs. */
function withoutNullOutputs(planned: OutputSources, applied: OutputsOfFile): OutputsOfFile {
  return (file) => {
    const expected = planned.current?.(file);
    const stored = applied(file);
    return expected && stored ? new Map([...expected].filter(([name]) => stored.has(name))) : expected;
  };
}

/**
 * A saved plan does not record the evaluated unit. So evaluate it twice, with the `planned` outputs and with the
 * `remaining` ones, and compare. Inputs that were unknown in the plan are not compared, because the apply fills them in.
 */
async function isSavedPlanOutdated(
  { tree, described }: UnitProgress,
  planned: OutputSources,
  remaining: OutputsOfFile,
): Promise<boolean> {
  let isAnyOutputGone = false;
  const current: OutputsOfFile = (file) => {
    const outputs = remaining(file);
    isAnyOutputGone ||= outputs?.size !== planned.current?.(file)?.size;
    return outputs;
  };
  const after = await tree.outputs.resolve(described.file, { ...planned, current }, new DiagnosticList());
  if (!isAnyOutputGone) return false;
  const before = await tree.outputs.resolve(described.file, planned, new DiagnosticList());
  const knownInputs = (unit: Unit | undefined) =>
    [...(unit?.inputs ?? [])].filter(([name]) => before?.inputs?.get(name)?.kind !== "unknown");
  return !isDeepStrictEqual([knownInputs(before), before?.settings], [knownInputs(after), after?.settings]);
}
