import type { Right } from "./permissions.js";

/** Rights by their names in the API. */
export type RightNames = Readonly<Record<string, Right>>;

/** What a team's access is to. */
export type Place = "workspace" | "project";

export interface RightAttributes {
  /** The attributes that are rights. */
  readonly rights: RightNames;
  /** The attributes that are objects of rights. */
  readonly groups: Readonly<Record<string, RightNames>>;
}

const same = (...rights: readonly Right[]): RightNames => Object.fromEntries(rights.map((right) => [right, right]));
const common = same("runs", "variables", "state-versions", "sentinel-mocks", "run-tasks", "policy-overrides");

export const rightAttributes: Readonly<Record<Place, RightAttributes>> = {
  workspace: { rights: { ...common, "workspace-locking": "locking" }, groups: {} },
  project: {
    rights: {},
    groups: {
      "workspace-access": { ...common, ...same("locking", "create", "move", "delete") },
      "project-access": same("settings", "teams", "variable-sets"),
    },
  },
};

/** Each right that an access to `place` has, with its path among the attributes, such as `project-access.teams`. */
export function rightsAt(place: Place): readonly (readonly [path: string, right: Right])[] {
  const { rights, groups } = rightAttributes[place];
  const grouped = Object.entries(groups).flatMap(([group, names]) =>
    Object.entries(names).map(([name, right]) => [`${group}.${name}`, right] as const),
  );
  return [...Object.entries(rights), ...grouped];
}
