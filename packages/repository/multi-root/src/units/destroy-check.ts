import path from "node:path";
import { allDependents } from "@landform/repository/search/units";
import { withSlashes } from "@landform/system";
import { isOptionOn, isOptionSet, pinsReleaseBefore, type ReaderOptions, UnitReader } from "@landform/terragrunt";

/**
 * The dependents to warn about before the unit `file` is destroyed, as paths relative to the unit. Terragrunt 0.33 to
 * 0.95 checks for them by default, and later releases only with `--destroy-dependencies-check`.
 */
export async function dependentsToWarnAbout(file: string, options: ReaderOptions): Promise<readonly string[]> {
  const directory = path.dirname(file);
  const isDefault = pinsReleaseBefore(directory, [0, 96]) === true && !pinsReleaseBefore(directory, [0, 33]);
  const isAsked = isOptionSet(options.env.TG_DESTROY_DEPENDENCIES_CHECK);
  if (!isAsked && (!isDefault || isOptionOn(options.env, "TG_NO_DESTROY_DEPENDENCIES_CHECK"))) return [];
  const dependents = await allDependents(file, new UnitReader(options));
  return dependents.map((each) => withSlashes(path.relative(directory, path.dirname(each))));
}
