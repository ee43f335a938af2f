import type { Diagnostic } from "@landform/diagnostics";
import type { PlanMode } from "@landform/plan";
import { openRepository, topOfSearch } from "@landform/repository";
import { Picture } from "@landform/repository/picture";
import { environmentsNamedBy } from "@landform/repository/roots";
import { leftDependentWarnings } from "../select/left-out-roots.js";
import { dependentsOfRoots } from "../select/related-roots.js";
import type { SelectedEnvironment } from "./open-environment.js";

/** If a plan in `mode` destroys the environment, name the roots that depend on it, as `destroy -all` does. */
export async function survivingDependentWarnings(
  { name, roots, commonEnv: env, deployment }: SelectedEnvironment,
  mode: PlanMode = "normal",
): Promise<readonly Diagnostic[]> {
  const destroys = mode === "destroy" || (mode === "normal" && deployment?.destroys);
  if (!destroys) return [];
  const stages = environmentsNamedBy([name]);
  const repository = openRepository({ directory: topOfSearch(roots.path), env, evaluator: "full", stages });
  const picture = new Picture(await repository.rootsOfAll(roots.path), { scanner: repository.scanner });
  const dependents = picture.roots.has(name) ? await dependentsOfRoots(picture, [name], { withIgnoring: true }) : [];
  return leftDependentWarnings(name, dependents);
}
