import { expect, it } from "vitest";
import { describeMissingRight } from "./missing-right.js";
import { permissions } from "./permissions.js";

const scopes = {
  workspace: { workspace: { organization: "acme" } },
  project: { project: { organization: "acme" } },
  organization: { organization: "acme" },
  server: {},
};

it.each([
  ["read-state", "workspace", '"read" for the workspace, or a team with the right "state-versions: read" there'],
  [
    "read-outputs",
    "workspace",
    '"read" for the workspace, or a team with the right "state-versions: read-outputs" there',
  ],
  ["apply", "workspace", '"apply" for the workspace, or a team with the right "runs: apply" there'],
  ["lock", "workspace", '"apply" for the workspace, or a team with the right "workspace-locking" there'],
  ["delete", "workspace", '"admin" for the workspace, or a team with the access "admin" there'],
  [
    "create-workspaces",
    "project",
    '"admin" for the organization, or a team with the right "workspace-access.create" in the project',
  ],
  ["manage-pools", "organization", '"admin" for the organization, or a team with the right "manage-agent-pools"'],
  ["own", "organization", '"admin" for the organization, or the team "owners"'],
  ["own", "server", '"admin" for the whole server'],
])("%s in the %s", (permission, scope, want) => {
  expect(describeMissingRight(permission, scopes[scope])).toBe(`the role ${want}`);
});

it("names only roles that a token can get", () => {
  const texts = permissions.flatMap((each) => Object.values(scopes).map((scope) => describeMissingRight(each, scope)));
  expect(new Set(texts.map((text) => text.split('"')[1]))).toEqual(new Set(["read", "plan", "apply", "admin"]));
});
