/** Each role includes those before it. Only a run has `state`, to read the states that other workspaces share. */
export const roles = ["state", "read", "plan", "apply", "admin"] as const;
export type Role = (typeof roles)[number];

/** What a token may do, and where. */
export interface Grant {
  readonly role: Role;
  /** Null: the whole server. */
  readonly organization: string | null;
  /** Null: the whole organization. */
  readonly workspaceId: string | null;
}

/** What a request is about. Without `organization` and `workspace`, that is the whole server. */
export interface Scope {
  readonly organization?: string;
  readonly workspace?: { readonly id: string; readonly organization: string; readonly sharesState: boolean };
  /** A token for a part of the scope is enough. The route shows only what that token may see. */
  readonly admitsMembers?: boolean;
}

/** `hidden`: the token must not learn whether the subject exists. */
export function decideAccess(grant: Grant, role: Role, scope: Scope): "allowed" | "forbidden" | "hidden" {
  const { workspace, admitsMembers = false } = scope;
  const organization = workspace?.organization ?? scope.organization;
  if (organization !== undefined && (grant.organization ?? organization) !== organization) return "hidden";
  if (workspace !== undefined) {
    if ((grant.workspaceId ?? workspace.id) !== workspace.id) return "hidden";
    if (grant.role === "state" && !workspace.sharesState) return "hidden";
  } else if (!admitsMembers && (organization === undefined ? grant.organization : grant.workspaceId) !== null) {
    return "forbidden";
  }
  return roles.indexOf(grant.role) >= roles.indexOf(role) ? "allowed" : "forbidden";
}

export function may(grant: Grant, role: Role, scope: Scope): boolean {
  return decideAccess(grant, role, scope) === "allowed";
}
