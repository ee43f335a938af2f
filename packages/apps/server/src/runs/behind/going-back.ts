import type { Store } from "../../database/database.js";
import { type Configuration, precedes } from "../../store/configurations.js";
import type { Workspace } from "../../store/workspaces.js";
import { deployedInputs } from "../approved/deployed-inputs.js";

/** The warning for a run whose configuration is older than the one that its workspace has applied. Undefined for other runs. */
export async function goingBackWarning(
  store: Store,
  workspace: Workspace,
  own: Configuration,
): Promise<string | undefined> {
  const applied = (await deployedInputs(store, workspace))?.configuration;
  if (applied === undefined || !precedes(own, applied.ingress?.commit ?? null, applied.createdAt)) return undefined;
  return `This run goes back to ${configurationName(own)}, which is older than ${configurationName(applied)} that has been applied. It undoes what has changed since.`;
}

function configurationName({ id, ingress }: Configuration): string {
  if (ingress === null) return `the upload ${id}`;
  return ingress.tag === undefined ? `the commit ${ingress.commit.slice(0, 7)}` : `the tag ${ingress.tag}`;
}
