import { withPrefix } from "../ids.js";
import { findConfiguration } from "../store/configurations.js";
import { findOrganization } from "../store/organizations.js";
import { findRun } from "../store/runs.js";
import { findStateVersion } from "../store/state-versions.js";
import { listVariables } from "../store/variables.js";
import { findWorkspace, findWorkspaceByName, type Workspace } from "../store/workspaces.js";
import { type Call, type Finder, param } from "./route.js";

// The subjects of routes, by the parameters of their paths.

export interface InWorkspace {
  readonly workspace: Workspace;
}

/** For routes about the token itself. */
export const anyToken: Finder<{ admitsMembers: true }> = async () => ({ admitsMembers: true });

export const wholeServer: Finder<object> = async () => ({});

export async function wholeOrganization(call: Call) {
  const record = await findOrganization(call.database, param(call, "organization"));
  return record && { organization: record.name, record };
}

export async function organizationMember(call: Call) {
  const found = await wholeOrganization(call);
  return found && { ...found, admitsMembers: true };
}

/** By `:workspace`, which is a name if the path has an `:organization`, and an ID otherwise. */
export async function inWorkspace(call: Call): Promise<InWorkspace | undefined> {
  const [organization, key] = [param(call, "organization"), param(call, "workspace")];
  const workspace = await (organization === ""
    ? findWorkspace(call.database, key)
    : findWorkspaceByName(call.database, organization, key));
  return workspace && { workspace };
}

/** By `:run`, which may also be the ID of its plan or apply. */
export async function inRun(call: Call) {
  const run = await findRun(call.database, withPrefix("run", param(call, "run")));
  return run && withWorkspace(call, run.workspaceId, { run });
}

export async function inConfiguration(call: Call) {
  const configuration = await findConfiguration(call.database, param(call, "configuration"));
  return configuration && withWorkspace(call, configuration.workspaceId, { configuration });
}

export async function inStateVersion(call: Call, id = param(call, "version")) {
  const version = await findStateVersion(call.database, id);
  return version && withWorkspace(call, version.workspaceId, { version });
}

export async function inVariable(call: Call) {
  const found = await inWorkspace(call);
  const variables = found ? await listVariables(call.database, found.workspace.id) : [];
  const variable = variables.find(({ id }) => id === param(call, "variable"));
  return found && variable && { ...found, variable };
}

export async function withWorkspace<Rest extends object>(
  { database }: Call,
  id: string,
  rest: Rest,
): Promise<(Rest & InWorkspace) | undefined> {
  const workspace = await findWorkspace(database, id);
  return workspace && { ...rest, workspace };
}
