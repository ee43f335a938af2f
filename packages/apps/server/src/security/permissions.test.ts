import { describe, expect, it } from "vitest";
import {
  accessLevels,
  leastValueThatPermits,
  organizationRights,
  permissionsOfAccess,
  permitsNothing,
  valuesOfRight,
} from "./permissions.js";

// The levels and rights are those of HCP Terraform's team access, as the `tfe` provider sets them.

const onWorkspace = (level, rights = accessLevels[level]) =>
  new Set(permissionsOfAccess({ team: "team-1", level, rights, project: null }));
const onProject = (level, rights = accessLevels[level]) =>
  new Set(permissionsOfAccess({ team: "team-1", level, rights, project: "prj-1" }));

describe("a level of access", () => {
  const read = ["see", "read", "read-variables", "read-outputs", "read-state", "read-state-history"];
  const write = [...read, "plan", "apply", "lock", "write-variables", "write-state"];
  const admin = [...write, "delete", "admin"];

  it.each([
    { level: "custom", want: ["see", "read"] },
    { level: "read", want: read },
    { level: "plan", want: [...read, "plan"] },
    { level: "write", want: write },
    { level: "admin", want: admin },
  ])("$level to a workspace permits nothing on its project", ({ level, want }) => {
    expect(onWorkspace(level)).toEqual(new Set(want));
  });

  it.each([
    { level: "custom", want: ["see", "read"] },
    { level: "read", want: read },
    { level: "write", want: write },
    { level: "maintain", want: [...admin, "create-workspaces"] },
    {
      level: "admin",
      want: [
        ...admin,
        ...["create-workspaces", "move-workspaces", "update-project", "delete-project"],
        ...["read-project-teams", "manage-project-teams", "read-variable-sets", "manage-variable-sets"],
      ],
    },
  ])("$level to a project also holds for its workspaces", ({ level, want }) => {
    expect(onProject(level)).toEqual(new Set(["read-project", ...want]));
  });
});

describe("custom access", () => {
  it.each([
    ["runs", "plan", ["plan"]],
    ["runs", "apply", ["plan", "apply"]],
    ["variables", "read", ["read-variables"]],
    ["variables", "write", ["read-variables", "write-variables"]],
    ["state-versions", "read-outputs", ["read-outputs"]],
    ["state-versions", "read", ["read-outputs", "read-state", "read-state-history"]],
    ["state-versions", "write", ["read-outputs", "read-state", "read-state-history", "write-state"]],
    ["locking", true, ["lock"]],
    ["create", true, ["create-workspaces"]],
    ["move", true, ["move-workspaces"]],
    ["delete", true, ["delete"]],
    ["settings", "update", ["update-project"]],
    ["settings", "delete", ["update-project", "delete-project"]],
    ["teams", "read", ["read-project-teams"]],
    ["teams", "manage", ["read-project-teams", "manage-project-teams"]],
    ["variable-sets", "read", ["read-variable-sets"]],
    ["variable-sets", "write", ["read-variable-sets", "manage-variable-sets"]],
  ])("with %s = %s adds only %j", (right, value, added) => {
    const rights = { ...accessLevels.custom, [right]: value };
    expect(onProject("custom", rights)).toEqual(new Set(["see", "read", "read-project", ...added]));
  });

  it("gets nothing from a stored right or value that this release does not know", () => {
    const rights = { ...accessLevels.custom, variables: "all", stacks: true };
    expect(onProject("custom", rights)).toEqual(onProject("custom"));
  });

  it.each([
    { right: "runs", want: ["read", "plan", "apply"] },
    { right: "locking", want: [false, true] },
    { right: "run-tasks", want: [false, true] },
    { right: "policy-overrides", want: [false, true] },
    { right: "sentinel-mocks", want: ["none", "read"] },
  ])("accepts $want for $right", ({ right, want }) => {
    expect(valuesOfRight(right)).toEqual(want);
  });

  it.each([
    ["runs", "plan", "plan"],
    ["state-versions", "read-state", "read"],
    ["locking", "lock", "true"],
    ["variables", "apply", undefined],
  ])("the least value of %s that permits %s is %s", (right, permission, want) => {
    expect(leastValueThatPermits(right, permission)).toBe(want);
  });
});

// See "Settings without effect" in docs/reference/server-api.md.
describe("the rights to features that the server lacks", () => {
  it("permit nothing on a workspace", () => {
    const rights = Object.keys(accessLevels.custom);
    expect(rights.filter(permitsNothing)).toEqual(["sentinel-mocks", "run-tasks", "policy-overrides"]);
  });

  it("permit nothing in an organization", () => {
    expect(Object.keys(organizationRights).filter((right) => organizationRights[right].length === 0)).toEqual([
      "manage-membership",
      "manage-policy-overrides",
      "delegate-policy-overrides",
      "manage-providers",
      "manage-run-tasks",
    ]);
  });

  it.each([
    { level: "custom", want: ["none", false, false] },
    { level: "write", want: ["read", false, false] },
    { level: "admin", want: ["read", true, false] },
  ])("have the values that clients expect of $level", ({ level, want }) => {
    const rights = accessLevels[level];
    expect([rights["sentinel-mocks"], rights["run-tasks"], rights["policy-overrides"]]).toEqual(want);
  });
});
