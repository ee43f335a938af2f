import path from "node:path";
import { settingsInUse } from "@landform/project";
import { hasChanges, type RootPlan, type RootsPlan, type StateLocation, stateLocation } from "@landform/stacks";
import { comparablePath } from "@landform/system";
import { CiFailure } from "./ci-failure.js";
import type { CiJob } from "./ci-job.js";

/** Undefined if the root has no plan. */
export async function locationOf({ content, shown }: RootPlan): Promise<StateLocation | undefined> {
  const { project } = content ?? shown ?? {};
  const backend = project && (await settingsInUse(project)).value;
  return project && backend && stateLocation({ ...project, type: backend.type.name, config: backend.config });
}

/** A state in the checkout is deleted with it, and the next job would create all its objects again. */
export async function checkStatesLast({ checkout }: CiJob, { roots }: RootsPlan): Promise<void> {
  for (const root of roots.filter(hasChanges)) {
    const file = (await locationOf(root))?.file;
    if (!file?.startsWith(comparablePath(checkout.top) + path.sep)) continue;
    const detail = `The state of "${root.name}" is ${path.relative(checkout.top, file)}, which does not outlast the job's checkout. Give the root a backend, or a path outside of the repository. If it is no root, exclude it in landform.roots.hcl.`;
    throw new CiFailure("State would be lost", detail);
  }
}
