import { describe, expect, it } from "vitest";
import { decideAccess, isSharedWithRuns, may } from "./access.js";
import { accessLevels, permissions } from "./permissions.js";

// The expectations are those of docs/guides/server-access.md and docs/reference/server.md.

const workspace = (settings = {}) => ({
  id: "ws-network",
  name: "network",
  organization: "acme",
  projectId: "prj-platform",
  sharesState: false,
  sharesStateInProject: false,
  stateReaders: [],
  access: [],
  ...settings,
});
const project = (settings = {}) => ({
  name: "platform",
  organization: "acme",
  isDefault: false,
  access: [],
  ...settings,
});
const token = (role, place = {}) => ({
  role,
  organization: "acme",
  workspaceId: null,
  teams: [],
  reader: null,
  ...place,
});

/** All that `holder` may do in `scope`, or "hidden" if it must not learn that the subject exists. */
function permitted(holder, scope) {
  if (permissions.every((each) => decideAccess(holder, each, scope) === "hidden")) return "hidden";
  return new Set(permissions.filter((each) => may(holder, each, scope)));
}

const only = (...lists) => new Set(lists.flat());
const nothing = only();
const everything = only(permissions);
const readState = ["see", "read-outputs", "read-state"];
const readWorkspace = [...readState, "read", "read-state-history", "read-variables"];
const writeWorkspace = [...readWorkspace, "plan", "apply", "lock", "write-state", "write-variables"];
const manageWorkspace = [...writeWorkspace, "delete", "admin"];

describe("a token with a role", () => {
  const read = [...readWorkspace, "read-project", "read-variable-sets"];

  it.each([
    { role: "read", want: only(read) },
    { role: "plan", want: only(read, "plan") },
    { role: "apply", want: only(read, "plan", "apply", "lock", "write-state") },
    { role: "admin", want: everything },
  ])("$role has its own permissions and those of the lesser roles", ({ role, want }) => {
    expect(permitted(token(role), { workspace: workspace() })).toEqual(want);
  });

  const holders = [
    token("admin", { organization: null }),
    token("admin"),
    token("admin", { workspaceId: "ws-network" }),
  ];

  // The columns are the tokens for the whole server, for the organization acme, and for its workspace network.
  it.each([
    ["the workspace", { workspace: workspace() }, "allowed allowed allowed"],
    ["another workspace", { workspace: workspace({ id: "ws-app" }) }, "allowed allowed hidden"],
    ["a project", { project: project() }, "allowed allowed forbidden"],
    ["the organization", { organization: "acme" }, "allowed allowed forbidden"],
    ["the organization's lists", { organization: "acme", admitsMembers: true }, "allowed allowed allowed"],
    ["the server", {}, "allowed forbidden forbidden"],
    ["the server's lists", { admitsMembers: true }, "allowed allowed allowed"],
    ["another organization", { organization: "other" }, "allowed hidden hidden"],
    ["another organization's lists", { organization: "other", admitsMembers: true }, "allowed hidden hidden"],
    ["another organization's project", { project: project({ organization: "other" }) }, "allowed hidden hidden"],
    [
      "another organization's workspace, whatever organization the request names",
      { organization: "acme", workspace: workspace({ id: "ws-other", organization: "other" }) },
      "allowed hidden hidden",
    ],
  ])("holds only in its scope: %s", (_, scope, want) => {
    expect(holders.map((holder) => decideAccess(holder, "read", scope)).join(" ")).toBe(want);
  });
});

describe("a state is shared with the runs of", () => {
  const readers = {
    itself: workspace(),
    neighbour: workspace({ id: "ws-neighbour" }),
    outsider: workspace({ id: "ws-outsider", projectId: "prj-shop" }),
    stranger: workspace({ id: "ws-stranger", projectId: "prj-other", organization: "other" }),
  };
  const tokenOfRun = ({ id, projectId, organization }) =>
    token("state", { organization, reader: { id, project: projectId } });

  it.each([
    { title: "its own workspace by default", settings: {}, want: ["itself"] },
    {
      title: "its project alone with project-remote-state",
      settings: { sharesStateInProject: true },
      want: ["itself", "neighbour"],
    },
    {
      title: "its organization alone with global-remote-state",
      settings: { sharesState: true },
      want: ["itself", "neighbour", "outsider"],
    },
    {
      title: "the workspaces that it names in its organization",
      settings: { stateReaders: ["ws-outsider", "ws-stranger"] },
      want: ["itself", "outsider"],
    },
    {
      title: "both its project and the workspaces that it names",
      settings: { sharesStateInProject: true, stateReaders: ["ws-outsider"] },
      want: ["itself", "neighbour", "outsider"],
    },
  ])("$title", ({ settings, want }) => {
    const source = workspace(settings);
    for (const [name, reader] of Object.entries(readers)) {
      const isShared = want.includes(name);
      expect(isSharedWithRuns(source, reader), name).toBe(isShared);
      expect(permitted(tokenOfRun(reader), { workspace: source }), name).toEqual(isShared ? only(readState) : "hidden");
    }
  });

  it.each([
    { settings: { sharesStateInProject: true, stateReaders: ["ws-neighbour"] }, want: "hidden" },
    { settings: { sharesState: true }, want: only(readState) },
  ])("no known workspace only if all may read it: $settings", ({ settings, want }) => {
    expect(permitted(token("state"), { workspace: workspace(settings) })).toEqual(want);
  });
});

describe("a member of teams", () => {
  const team = (name, rights = [], organization = "acme") => ({ id: `team-${name}`, name, organization, rights });
  const member = (...teams) => token("member", { organization: null, teams });
  const access = (name, level, projectId = null) => ({
    team: `team-${name}`,
    level,
    rights: accessLevels[level],
    project: projectId,
  });
  const inOrganization = [{ organization: "acme" }, { project: project() }, { workspace: workspace() }];

  it("may do everything in an organization as its owner, and nothing on the server", () => {
    for (const scope of inOrganization) expect(permitted(member(team("owners")), scope)).toEqual(everything);
    expect(permitted(member(team("owners")), {})).toEqual(nothing);
  });

  it("sees nothing of an organization as the owner of another", () => {
    for (const scope of [...inOrganization, { organization: "acme", admitsMembers: true }])
      expect(permitted(member(team("owners", [], "other")), scope)).toBe("hidden");
  });

  it("has no right in an organization from a team of another", () => {
    const holder = member(team("dev"), team("owners", [], "other"));
    expect(inOrganization.map((scope) => permitted(holder, scope))).toEqual([nothing, "hidden", "hidden"]);
  });

  it("may read the lists of the server and of its organization, which show only what it may see", () => {
    for (const scope of [{}, { organization: "acme" }])
      expect(permitted(member(team("dev")), { ...scope, admitsMembers: true })).toEqual(only("see", "read"));
  });

  it.each([
    { title: "no access", given: [], want: "hidden" },
    { title: "another team's access", given: [access("security", "admin")], want: "hidden" },
    {
      title: "its team's access beside another's",
      given: [access("security", "admin"), access("dev", "read")],
      want: only(readWorkspace),
    },
    {
      title: "the access of all its teams",
      given: [access("dev", "read"), access("ops", "write")],
      want: only(writeWorkspace),
    },
    {
      title: "its team's access to the project",
      given: [access("dev", "read", "prj-platform")],
      want: only(readWorkspace, "read-project"),
    },
  ])("on a workspace: $title", ({ given, want }) => {
    expect(permitted(member(team("dev"), team("ops")), { workspace: workspace({ access: given }) })).toEqual(want);
  });

  it.each([
    { name: "dev", want: only(readWorkspace, "read-project") },
    { name: "security", want: "hidden" },
  ])("of dev sees a project only by its own access, which is given to $name", ({ name, want }) => {
    const scope = { project: project({ access: [access(name, "read", "prj-platform")] }) };
    expect(permitted(member(team("dev")), scope)).toEqual(want);
  });

  const managesWorkspaces = [...manageWorkspace, "read-variable-sets", "manage-variable-sets"];
  const managesProjects = [
    ...managesWorkspaces,
    ...["create-projects", "read-project", "update-project", "delete-project"],
    ...["create-workspaces", "move-workspaces", "read-project-teams", "manage-project-teams"],
  ];

  it.each([
    { right: "read-workspaces", want: only(readWorkspace) },
    { right: "manage-workspaces", want: only(managesWorkspaces) },
    { right: "read-projects", want: only(readWorkspace, "read-project") },
    { right: "manage-projects", want: only(managesProjects) },
  ])("has $right on every workspace", ({ right, want }) => {
    expect(permitted(member(team("dev", [right])), { workspace: workspace() })).toEqual(want);
  });

  it.each([
    { right: "manage-policies", want: "manage-policies" },
    { right: "manage-teams", want: "manage-teams" },
    { right: "manage-organization-access", want: "manage-organization-access" },
    { right: "access-secret-teams", want: "see-secret-teams" },
    { right: "manage-vcs-settings", want: "manage-vcs" },
    { right: "manage-modules", want: "manage-modules" },
    { right: "manage-agent-pools", want: "manage-pools" },
  ])("with $right may do only that, and sees no project or workspace", ({ right, want }) => {
    const holder = member(team("dev", [right]));
    expect(inOrganization.map((scope) => permitted(holder, scope))).toEqual([only(want), "hidden", "hidden"]);
  });

  it.each([
    {
      title: "manage-workspaces creates workspaces in the default project",
      right: "manage-workspaces",
      isDefault: true,
      want: only(managesWorkspaces, "read-project", "create-workspaces"),
    },
    { title: "manage-workspaces sees no other project", right: "manage-workspaces", isDefault: false, want: "hidden" },
    {
      title: "read-workspaces sees not even the default one",
      right: "read-workspaces",
      isDefault: true,
      want: "hidden",
    },
    { title: "manage-projects manages any", right: "manage-projects", isDefault: false, want: only(managesProjects) },
  ])("on a project: $title", ({ right, isDefault, want }) => {
    expect(permitted(member(team("dev"), team("ops", [right])), { project: project({ isDefault }) })).toEqual(want);
  });
});
