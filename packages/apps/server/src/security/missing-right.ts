import { organizationOf, type Scope } from "./access.js";
import {
  leastValueThatPermits,
  organizationRights,
  owners,
  type Permission,
  permissionsOfRole,
} from "./permissions.js";
import { type Place, rightsAt } from "./right-names.js";

/** From the least to the greatest. Nobody can issue a token with another role. */
const issuableRoles = ["read", "plan", "apply", "admin"] as const;

/** The least that gives a token `permission` in `scope`, as a phrase that can follow "needs". */
export function describeMissingRight(permission: Permission, scope: Scope): string {
  const role = issuableRoles.find((each) => permissionsOfRole[each].includes(permission));
  if (organizationOf(scope) === undefined) return `the role "${role}" for the whole server`;
  const place = scope.workspace ? "workspace" : "organization";
  return `the role "${role}" for the ${place}, or ${describeTeam(permission, scope)}`;
}

function describeTeam(permission: Permission, { workspace, project }: Scope): string {
  if (workspace) return `a team with ${rightAt("workspace", permission) ?? 'the access "admin"'} there`;
  const inProject = project && rightAt("project", permission);
  if (inProject) return `a team with ${inProject} in the project`;
  const [right] = Object.entries(organizationRights).find(([, all]) => all.some((each) => each === permission)) ?? [];
  return right === undefined ? `the team "${owners}"` : `a team with the right "${right}"`;
}

/** By its name in the API. Undefined if no custom access to `place` has `permission`. */
function rightAt(place: Place, permission: Permission): string | undefined {
  for (const [path, right] of rightsAt(place)) {
    const value = leastValueThatPermits(right, permission);
    if (value !== undefined) return `the right "${value === "true" ? path : `${path}: ${value}`}"`;
  }
  return undefined;
}
