import type { ModuleNode } from "@landform/config";
import { findUnreadSecrets, type Project, type ProjectPlan } from "@landform/project";
import { isReadOnlyMode } from "@landform/system";

/** A root that reads other states conceals their sensitive outputs and keeps its record of them, as it does with `-all`. */
export async function followingSecrets(project: Project, saved?: ProjectPlan): Promise<Project> {
  if (project.otherStates === undefined && saved?.origin.rootRecord) return withSavedSecrets(project, saved);
  // An edit may have removed the last remote state, whose secrets are still in this root's state.
  const mayHaveSecrets = isReadOnlyMode(project.env) || readsState(project.root);
  if (project.otherStates !== undefined || !mayHaveSecrets) return project;
  const { withCrossRootSecretsMasked } = await import("@landform/multi-root/other-states");
  return withCrossRootSecretsMasked(project, []);
}

/** A plan that was made together with those of other roots knows which of their outputs are secret, even before those are stored. */
export async function withSavedSecrets(project: Project, plan: ProjectPlan): Promise<Project> {
  if (plan.origin.rootRecord === undefined) return project;
  return (await import("@landform/multi-root/other-states")).withSavedPlanSecretsMasked(project, plan);
}

/** In read-only mode, the views of a saved plan need to know what those of a new plan know about other roots' secrets. */
export async function forViewsOfSavedPlan(project: Project, plan: ProjectPlan): Promise<Project> {
  if (!isReadOnlyMode(project.env)) return project;
  const { withSavedPlanSecretsMasked } = await import("@landform/multi-root/other-states");
  const linked = project.otherStates === undefined ? withSavedPlanSecretsMasked(project, plan) : project;
  await findUnreadSecrets(linked, plan.previousRunState);
  return linked;
}

function readsState({ module, children }: ModuleNode): boolean {
  const isReader = ({ type }: { readonly type: string }): boolean => type === "terraform_remote_state";
  return [...module.dataResources.values()].some(isReader) || [...children.values()].some(readsState);
}
