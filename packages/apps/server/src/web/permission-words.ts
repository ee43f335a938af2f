import type { Permission } from "../security/permissions.js";

/** What each permission lets a team do. The gravest come first. One without words is implied by another's. */
const phrases: Readonly<Record<Permission, string>> = {
  "read-state": "download states with their secrets",
  own: "do everything",
  admin: "change workspaces' settings and access",
  apply: "approve runs",
  plan: "run code with workspaces' credentials",
  "write-state": "write states",
  "write-variables": "change variables",
  lock: "",
  delete: "delete workspaces",
  see: "",
  read: "see runs",
  "read-outputs": "",
  "read-state-history": "",
  "read-variables": "see variables that are not sensitive",
  "read-project": "see projects",
  "create-projects": "create projects",
  "update-project": "change projects",
  "delete-project": "delete projects",
  "create-workspaces": "create workspaces",
  "move-workspaces": "move workspaces",
  "read-project-teams": "",
  "manage-project-teams": "give teams access to projects",
  "read-variable-sets": "",
  "manage-variable-sets": "change variable sets",
  "manage-policies": "change the policies that check runs",
  "manage-vcs": "change forge connections and SSH keys",
  "manage-modules": "publish and delete the registry's modules",
  "manage-pools": "change pools and issue their tokens, which receive the variables and states of their runs",
  "manage-teams": "change teams and issue their tokens, and so gain their access",
  "manage-organization-access": "give and take these rights, if it also manages teams",
  "see-secret-teams": "see secret teams",
};

const list = new Intl.ListFormat("en-GB");

/** A sentence such as "May approve runs and write states." */
export function describePermissions(granted: readonly Permission[]): string {
  const given = Object.entries(phrases).filter(
    ([name, words]) => words !== "" && granted.some((each) => each === name),
  );
  return `May ${list.format(given.map(([, words]) => words))}.`;
}

/** How much of a workspace's state these permissions reveal. */
export function describeStateAccess(granted: readonly Permission[]): string {
  if (granted.includes("read-state")) return "Reads all, with secrets";
  if (granted.includes("plan")) return "Reads all, through a plan";
  return granted.includes("read-outputs") ? "Reads outputs, with secrets" : "No access";
}
