import { html } from "hono/html";
import { inTeam, maySeeTeam, organizationMember } from "../http/finders.js";
import { type AuthenticatedRequest, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { organizationRights, owners } from "../security/permissions.js";
import { listMembers } from "../store/team-members.js";
import { listTeams, type Team } from "../store/teams.js";
import { listSharedTokens, mayIssueTeamTokens } from "../store/tokens.js";
import { apiForm, choiceField, deleteButton, switchField, textField } from "./api-forms.js";
import { ago, type Html, table, time } from "./layout.js";
import { sendOrganizationTab, tabHeading, tabPath } from "./organization-frame.js";
import { describePermissions } from "./permission-words.js";

const base = "/app/:organization/@teams";
const groupLabel = "Group of the identity provider";

export const teamPages: readonly Route[] = [
  route(`GET ${base}`, "read", organizationMember, async (request) => {
    const { database, organization, token } = request;
    const isManager = may(token, "manage-teams", { organization });
    const rows = (await listTeams(database, organization))
      .filter((team) => maySeeTeam(token, team))
      .map(({ id, name, ssoGroup, organizationAccess }) => [
        html`<a class="name" href="${tabPath(organization, "Teams")}/${id}">${name}</a>`,
        ssoGroup,
        name === owners ? "Everything" : organizationAccess.join(", "),
        isManager && name !== owners && deleteButton(request, `/teams/${id}`, name),
      ]);
    const fields = html`${textField("Name", "name")}${textField(groupLabel, "sso-team-id")}${visibilityField(true)}${tokenSwitch(false)}`;
    const form = apiForm(
      request,
      `POST /organizations/${organization}/teams`,
      { opener: "New team", look: "primary", heading: "New team", button: "Create" },
      fields,
    );
    const list = table(["Name", "Group", "In the whole organization", ""], rows, "You can see no team.");
    const heading = tabHeading(
      "Teams",
      "A team's members are the people in its group of the identity provider.",
      isManager && form,
    );
    return sendOrganizationTab(request, "Teams", html`${heading}${list}`);
  }),
  route(`GET ${base}/:team`, "read", inTeam, async (request) => {
    const { team, token, organization } = request;
    const isManager = may(token, "manage-teams", { organization });
    const hasTokens = isManager || (team.membersManageTokens && token.teams.some(({ id }) => id === team.id));
    const body = html`<h1>${team.name}</h1>${await memberSection(request, team)}${isManager && settingsForm(request, team)}${hasTokens && (await tokenSection(request, team))}`;
    return sendOrganizationTab(request, "Teams", body);
  }),
];

async function memberSection({ database }: AuthenticatedRequest, team: Team): Promise<Html> {
  const rows = (await listMembers(database, team)).map(({ name, checkedAt }) => [name, ago(checkedAt)]);
  const empty =
    team.ssoGroup === null
      ? "The team has no group of the identity provider, so only its tokens act for it."
      : `Nobody in the group ${team.ssoGroup} has signed in yet.`;
  return html`<h2>Members</h2>${table(["Name", "Confirmed by the identity provider"], rows, empty, "even")}`;
}

function visibilityField(isSecret: boolean): Html {
  const choices = [
    ["secret", "Its members, and those who manage teams"],
    ["organization", "The whole organization"],
  ] as const;
  const help = "The administrators of a project or a workspace can give access only to teams that they see.";
  return choiceField("Visible to", "visibility", choices, isSecret ? "secret" : "organization", help);
}

/** With this on, a member can create a token, which outlives their membership. */
function tokenSwitch(isOn: boolean): Html {
  return switchField(
    "Its members may create and revoke the team's tokens, and its tokens may revoke them",
    "allow-member-token-management",
    isOn,
  );
}

function settingsForm(request: AuthenticatedRequest, team: Team): Html {
  const { id, name, ssoGroup, organizationAccess, membersManageTokens } = team;
  const rights = Object.entries(organizationRights)
    .filter(([, permissions]) => permissions.length > 0 && name !== owners)
    .map(([right, permissions]) =>
      switchField(
        right,
        `organization-access.${right}`,
        organizationAccess.some((each) => each === right),
        describePermissions(permissions),
      ),
    );
  const fields = html`${textField(groupLabel, "sso-team-id", ssoGroup ?? "")}${visibilityField(team.isSecret)}${rights.length > 0 && html`<fieldset><legend>In the whole organization</legend>${rights}</fieldset>`}
    ${name !== owners && tokenSwitch(membersManageTokens)}`;
  return apiForm(request, `PATCH /teams/${id}`, { heading: "Members and rights", button: "Save" }, fields);
}

async function tokenSection(request: AuthenticatedRequest, { id, organization }: Team): Promise<Html> {
  const rows = (await listSharedTokens(request.database, organization))
    .filter(({ teamId }) => teamId === id)
    .map((each) => [
      html`${each.description} <code class="muted">${each.id}</code>`,
      time(each.expiresAt),
      deleteButton(request, `/authentication-tokens/${each.id}`, "this token"),
    ]);
  const form = { heading: "New token", button: "Create" };
  const description = textField("Description", "description");
  return html`<h2>Tokens</h2>${table(["Token", "Expires", ""], rows, "The team has no token.")}
    ${mayIssueTeamTokens(request.token, organization) && apiForm(request, `POST /teams/${id}/authentication-tokens`, form, description)}`;
}
