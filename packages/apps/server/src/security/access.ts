import {
  type Access,
  type OrganizationRight,
  organizationRights,
  owners,
  type Permission,
  permissions,
  permissionsOfAccess,
  permissionsOfRole,
  type Role,
} from "./permissions.js";

/** A token's own role, and where it holds. */
export interface Grant {
  readonly role: Role;
  /** Null: the whole server. */
  readonly organization: string | null;
  /** Null: the whole organization. */
  readonly workspaceId: string | null;
}

interface Membership {
  readonly id: string;
  readonly name: string;
  readonly organization: string;
  readonly rights: readonly OrganizationRight[];
}

/** Everything about a token that decides what it may do. */
export interface Holder extends Grant {
  readonly teams: readonly Membership[];
  /** For a run's token, the workspace of that run. */
  readonly reader: { readonly id: string; readonly project: string } | null;
}

interface WorkspaceScope {
  readonly id: string;
  readonly name: string;
  readonly organization: string;
  readonly projectId: string;
  readonly sharesState: boolean;
  readonly sharesStateInProject: boolean;
  readonly stateReaders: readonly string[];
  /** Also that to its project. */
  readonly access: readonly Access[];
}

interface ProjectScope {
  readonly name: string;
  readonly organization: string;
  readonly isDefault: boolean;
  readonly access: readonly Access[];
}

/** What a request is about. Without `organization`, `project` and `workspace`, that is the whole server. */
export interface Scope {
  readonly organization?: string;
  readonly project?: ProjectScope | undefined;
  readonly workspace?: WorkspaceScope | undefined;
  /** A token for a part of the scope is enough. The route shows only what that token may see. */
  readonly admitsMembers?: boolean;
}

export function organizationOf({ workspace, project, organization }: Scope): string | undefined {
  return workspace?.organization ?? project?.organization ?? organization;
}

/** `hidden`: the token must not learn whether the subject exists. */
export function decideAccess(holder: Holder, permission: Permission, scope: Scope): "allowed" | "forbidden" | "hidden" {
  const granted = holder.role === "member" ? grantedByTeams(holder, scope) : grantedByRole(holder, scope);
  if (granted === undefined) return "hidden";
  return granted.includes(permission) ? "allowed" : "forbidden";
}

export function may(holder: Holder, permission: Permission, scope: Scope): boolean {
  return decideAccess(holder, permission, scope) === "allowed";
}

/** Whether the runs of `reader` may read the state of `workspace`. */
export function isSharedWithRuns(workspace: WorkspaceScope, { id, projectId, organization }: WorkspaceScope): boolean {
  const holder: Holder = {
    role: "state",
    organization,
    workspaceId: null,
    teams: [],
    reader: { id, project: projectId },
  };
  return may(holder, "read-state", { workspace });
}

/** What these teams may do by their rights in the organization, and by their part of a workspace's or project's `access`. */
export function permissionsOfTeams(teams: readonly Membership[], access: readonly Access[]): readonly Permission[] {
  const own = access.filter(({ team }) => teams.some(({ id }) => id === team));
  return [...teams.flatMap(permissionsOfTeam), ...own.flatMap(permissionsOfAccess)];
}

function grantedByRole(holder: Holder, scope: Scope): readonly Permission[] | undefined {
  const { workspace, admitsMembers = false } = scope;
  const organization = organizationOf(scope);
  if (organization !== undefined && (holder.organization ?? organization) !== organization) return undefined;
  if (workspace !== undefined) {
    if ((holder.workspaceId ?? workspace.id) !== workspace.id) return undefined;
    if (holder.role === "state" && !isSharedWith(workspace, holder)) return undefined;
  } else if (!admitsMembers && (organization === undefined ? holder.organization : holder.workspaceId) !== null) {
    return [];
  }
  return permissionsOfRole[holder.role];
}

function isSharedWith(workspace: WorkspaceScope, { reader }: Holder): boolean {
  if (workspace.sharesState || reader === null) return workspace.sharesState;
  const isNeighbour = workspace.sharesStateInProject && workspace.projectId === reader.project;
  return isNeighbour || reader.id === workspace.id || workspace.stateReaders.includes(reader.id);
}

function grantedByTeams(holder: Holder, scope: Scope): readonly Permission[] | undefined {
  const { workspace, project, admitsMembers = false } = scope;
  const organization = organizationOf(scope);
  const ofMember: readonly Permission[] = admitsMembers ? ["see", "read"] : [];
  if (organization === undefined) return ofMember;
  const teams = holder.teams.filter((team) => team.organization === organization);
  if (teams.length === 0) return undefined;
  const granted = permissionsOfTeams(teams, (workspace ?? project)?.access ?? []);
  if (workspace !== undefined) return granted.includes("see") ? granted : undefined;
  if (project === undefined) return [...granted, ...ofMember];
  if (project.isDefault && teams.some(({ rights }) => rights.includes("manage-workspaces")))
    return [...granted, "read-project", "create-workspaces"];
  return granted.includes("read-project") ? granted : undefined;
}

function permissionsOfTeam({ name, rights }: Membership): readonly Permission[] {
  return name === owners ? permissions : rights.flatMap((right) => organizationRights[right]);
}
