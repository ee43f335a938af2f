// Checks that a saved plan is applied to the environment that it was made for.
import path from "node:path";
import { isSameLocation } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import type { PlannedPlace } from "@landform/plan";
import { ownBackend, type PlanToReview, type Project, placeOfRoot } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { loadUninitializedRoot } from "@landform/repository/states";
import { comparablePath, findGitTop, isWithin } from "@landform/system";
import type { Root } from "../root.js";
import { stateLocationOf } from "../state-location-of.js";

/**
 * An error if a saved plan was made for another root or environment than `root`, or for another state. Both checks are
 * needed: two roots can have the same relative path to their states, and not every plan records its root.
 */
export async function otherEnvironmentErrors(
  { project, plan }: PlanToReview,
  root: Root,
): Promise<readonly Diagnostic[]> {
  const [planned, own] = [plan.metadata.place, placeOfRoot(root.options)];
  const isComparable = planned !== undefined && planned.from === own?.from;
  if (isComparable && !isSamePlace(planned, own))
    return [otherEnvironment(`This plan was made for ${nameOf(planned)}, but would be applied in ${nameOf(own)}.`)];
  // A backend can depend on variables, which an apply takes from the plan. But those of the roots file tell its
  // environments apart, so they count unless the plan has named its environment.
  const { instance, variableFiles, variables } = root.settings;
  const hasOwnVariables = variableFiles.length > 0 || variables !== undefined;
  const isNamed = isComparable && planned.instance === instance;
  const options = isNamed || !hasOwnVariables ? { ...root.options, plannedVariables: plan.variables } : root.options;
  if (await mayShareState(project, { ...root, options })) return [];
  return [otherEnvironment(`This plan was made for another state than that of ${own ? nameOf(own) : root.name}.`)];
}

/** A run without `-root` can use an environment's data directory without knowing the environment. */
function isSamePlace(a: PlannedPlace, b: PlannedPlace): boolean {
  const isSameEnvironment = a.instance === undefined || b.instance === undefined || a.instance === b.instance;
  return comparablePath(a.path) === comparablePath(b.path) && isSameEnvironment;
}

async function mayShareState(project: Project, root: Root): Promise<boolean> {
  const planned = ownBackend(project) === undefined ? await stateLocationOf(project) : undefined;
  const own = planned && (await loadUninitializedRoot(root)).location;
  if (planned === undefined || own === undefined || isSameLocation(planned, own)) return true;
  return isSameFileOfOtherCheckout(planned.file, own.file);
}

/** A function such as `get_terragrunt_dir()` gives one local state another absolute path in each checkout. */
function isSameFileOfOtherCheckout(planned: string | undefined, own: string | undefined): boolean {
  const top = own && findGitTop(path.dirname(own));
  if (!planned || !own || !top || isWithin(planned, top)) return false;
  return planned.endsWith(path.sep + path.relative(top, own));
}

function nameOf({ path: directory, instance }: PlannedPlace): string {
  return instance === undefined ? directory : `${directory}@${instance}`;
}

function otherEnvironment(reason: string): Diagnostic {
  const detail = `${reason} Select the plan's environment, or create a new plan.`;
  return rootError("Plan file is for another environment", detail);
}
