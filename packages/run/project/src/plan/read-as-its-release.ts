import { type Dialect, findRelease, markUnpinned } from "@landform/dialect";
import { isPlanFileError, type PlanFile, type PlanFileError, readPlanFile, versionOfPlanFile } from "@landform/plan";
import { toolOfRelease } from "../state/state-writer.js";

/** Only the release that made a plan can read it. Unless the caller named a release, that one replaces `given`. */
export async function readAsItsRelease(
  bytes: Uint8Array,
  given: Dialect,
): Promise<{ readonly read: PlanFile | PlanFileError; readonly dialect: Dialect }> {
  const asGiven = {
    read: await readPlanFile(bytes, given),
    dialect: { ...given, unconfirmed: undefined },
  };
  if (!isPlanFileError(asGiven.read) || given.followsSavedPlans !== true) return asGiven;
  const version = await versionOfPlanFile(bytes);
  if (version === undefined || version === given.version) return asGiven;
  // Up to landform 0.8, a link made its plans as the tool of its name, whatever landform.hcl said.
  const tool = toolOfRelease(version) ?? given.linkedTool ?? given.name;
  const mayBeTool = tool === given.name || tool === given.linkedTool || given.isInferred === true;
  const release = mayBeTool ? findRelease(tool, version) : undefined;
  if (release === undefined) return asGiven;
  // The run that made the plan may have accepted later syntax.
  const dialect = markUnpinned({ ...asGiven.dialect, ...release, isLowerBound: true }, given);
  return { read: await readPlanFile(bytes, dialect), dialect };
}
