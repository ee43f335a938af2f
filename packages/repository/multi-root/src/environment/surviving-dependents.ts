import type { Diagnostic } from "@landform/diagnostics";
import type { PlanMode } from "@landform/plan";
import { openRepository, topOfSearch } from "@landform/repository";
import { Picture } from "@landform/repository/picture";
import { environmentsNamedBy } from "@landform/repository/roots";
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
  if (dependents.length === 0) return [];
  const detail = `${name} is destroyed, but these dependents are not selected: ${dependents.toSorted().join(", ")}.`;
  return [{ severity: "warning", summary: "Other roots depend on this one", detail }];
}
