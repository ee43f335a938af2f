// Every route asks for one permission. A token has its permissions from its own role, or from its teams.

const ofRun = ["see", "read-outputs", "read-state"] as const;
const ofReader = [...ofRun, "read", "read-state-history", "read-variables"] as const;
const ofPlanner = [...ofReader, "plan"] as const;
const ofApplier = [...ofPlanner, "apply", "lock", "write-state"] as const;
const onWorkspace = [...ofApplier, "write-variables", "delete", "admin"] as const;
const onProject = [
  "read-project",
  "update-project",
  "delete-project",
  "create-workspaces",
  "move-workspaces",
  "read-project-teams",
  "manage-project-teams",
  "read-variable-sets",
  "manage-variable-sets",
] as const;
const onOrganization = [
  "create-projects",
  "manage-policies",
  "manage-vcs",
  "manage-modules",
  "manage-pools",
  "manage-teams",
  "manage-organization-access",
  "see-secret-teams",
  "own",
] as const;

export const permissions = [...onWorkspace, ...onProject, ...onOrganization] as const;
export type Permission = (typeof permissions)[number];

/** Only a run has `state`, to read the states that are shared with it. A `member` has what its teams have. */
export type Role = "member" | "state" | "read" | "plan" | "apply" | "admin";

const ofProjectReader = ["read-project", "read-variable-sets"] as const;

export const permissionsOfRole: Readonly<Record<Role, readonly Permission[]>> = {
  member: [],
  state: ofRun,
  read: [...ofReader, ...ofProjectReader],
  plan: [...ofPlanner, ...ofProjectReader],
  apply: [...ofApplier, ...ofProjectReader],
  admin: permissions,
};

/** What a team may do throughout its organization, by the API's names. Some rights concern features that this server lacks. */
export const organizationRights = {
  "read-workspaces": ofReader,
  "manage-workspaces": [...onWorkspace, "read-variable-sets", "manage-variable-sets"],
  "read-projects": [...ofReader, "read-project"],
  "manage-projects": [...onWorkspace, ...onProject, "create-projects"],
  "manage-policies": ["manage-policies"],
  "manage-membership": [],
  "manage-teams": ["manage-teams"],
  "manage-organization-access": ["manage-organization-access"],
  "access-secret-teams": ["see-secret-teams"],
  "manage-policy-overrides": [],
  "delegate-policy-overrides": [],
  "manage-vcs-settings": ["manage-vcs"],
  "manage-providers": [],
  "manage-modules": ["manage-modules"],
  "manage-run-tasks": [],
  "manage-agent-pools": ["manage-pools"],
} as const satisfies Record<string, readonly Permission[]>;
export type OrganizationRight = keyof typeof organizationRights;

/** The team that may do everything in its organization. */
export const owners = "owners";

/** What each value of a team's right on a workspace or a project permits. A switch is `true` or `false`. */
const rightValues = {
  runs: { read: ["see", "read"], plan: ["see", "read", "plan"], apply: ["see", "read", "plan", "apply"] },
  variables: { none: [], read: ["read-variables"], write: ["read-variables", "write-variables"] },
  "state-versions": {
    none: [],
    "read-outputs": ["read-outputs"],
    read: ["read-outputs", "read-state", "read-state-history"],
    write: ["read-outputs", "read-state", "read-state-history", "write-state"],
  },
  locking: { false: [], true: ["lock"] },
  "sentinel-mocks": { none: [], read: [] },
  "run-tasks": { false: [], true: [] },
  "policy-overrides": { false: [], true: [] },
  create: { false: [], true: ["create-workspaces"] },
  move: { false: [], true: ["move-workspaces"] },
  delete: { false: [], true: ["delete"] },
  settings: {
    read: ["read-project"],
    update: ["read-project", "update-project"],
    delete: ["read-project", "update-project", "delete-project"],
  },
  teams: { none: [], read: ["read-project-teams"], manage: ["read-project-teams", "manage-project-teams"] },
  "variable-sets": { none: [], read: ["read-variable-sets"], write: ["read-variable-sets", "manage-variable-sets"] },
} as const satisfies Record<string, Record<string, readonly Permission[]>>;

export type Right = keyof typeof rightValues;
export type Rights = Readonly<Record<Right, string | boolean>>;

export function valuesOfRight(right: Right): readonly (string | boolean)[] {
  return Object.keys(rightValues[right]).map((value) =>
    value === "true" || value === "false" ? value === "true" : value,
  );
}

/** Undefined if no value of `right` gives `permission`. A switch has the value "true". */
export function leastValueThatPermits(right: Right, permission: Permission): string | undefined {
  const values: Readonly<Record<string, readonly Permission[]>> = rightValues[right];
  return Object.keys(values).find((value) => values[value]?.includes(permission));
}

/** Whether a right concerns a feature that this server lacks. */
export function permitsNothing(right: Right): boolean {
  return Object.values(rightValues[right]).every((granted) => granted.length === 0);
}

const least: Rights = {
  runs: "read",
  variables: "none",
  "state-versions": "none",
  locking: false,
  "sentinel-mocks": "none",
  "run-tasks": false,
  "policy-overrides": false,
  create: false,
  move: false,
  delete: false,
  settings: "read",
  teams: "none",
  "variable-sets": "none",
};
const read: Rights = { ...least, variables: "read", "state-versions": "read" };
const write: Rights = {
  ...least,
  runs: "apply",
  variables: "write",
  "state-versions": "write",
  locking: true,
  "sentinel-mocks": "read",
};
const maintain: Rights = { ...write, "run-tasks": true, create: true, delete: true };

/** The rights of each level of access. Those of `custom` are its defaults. */
export const accessLevels = {
  custom: least,
  read,
  plan: { ...read, runs: "plan" },
  write,
  maintain,
  admin: { ...maintain, move: true, settings: "delete", teams: "manage", "variable-sets": "write" },
} as const satisfies Record<string, Rights>;
export type AccessLevel = keyof typeof accessLevels;

/** A team's access to one workspace or project. */
export interface Access {
  readonly team: string;
  readonly level: AccessLevel;
  readonly rights: Rights;
  /** Access to a workspace says nothing about its project. */
  readonly project: string | null;
}

export function permissionsOfAccess({ level, rights, project }: Access): readonly Permission[] {
  const table: Readonly<Record<string, Readonly<Record<string, readonly Permission[]>>>> = rightValues;
  const granted = Object.entries(rights).flatMap(([right, value]) => table[right]?.[String(value)] ?? []);
  const all: readonly Permission[] = level === "admin" || level === "maintain" ? [...granted, "admin"] : granted;
  return project === null ? all.filter((each) => onWorkspace.some((own) => own === each)) : all;
}
