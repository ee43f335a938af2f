import { findUnreadSecrets, mayReceiveSecrets, type Project, type ProjectPlan } from "@landform/project";
import { isReadOnlyMode } from "@landform/system";

/** A root that reads other states conceals their sensitive outputs, as it does with `-all`. */
export async function followingSecrets(project: Project, { always = false } = {}): Promise<Project> {
  if (project.otherStates !== undefined || !(always || mayHaveSecrets(project))) return project;
  const { withCrossRootSecretsMasked } = await import("@landform/multi-root/other-states");
  return withCrossRootSecretsMasked(project, []);
}

/** Every view of a saved plan, and its apply, must use this project, which hides what the plan has hidden. */
export async function followingSavedSecrets(project: Project, plan: ProjectPlan): Promise<Project> {
  const { marks, rootRecord } = plan.metadata;
  const isNeeded =
    project.otherStates === undefined && ((marks ?? rootRecord) !== undefined || mayHaveSecrets(project));
  const linked = isNeeded
    ? (await import("@landform/multi-root/other-states")).withSavedPlanSecretsMasked(project, plan)
    : project;
  await findUnreadSecrets(linked, plan);
  return linked;
}

/** An edit may have removed the last remote state, whose secrets are still in this root's state. */
function mayHaveSecrets(project: Project): boolean {
  return isReadOnlyMode(project.env) || mayReceiveSecrets(project);
}
