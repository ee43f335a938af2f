import { html } from "hono/html";
import { maySeeTeam } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { permissionsOfTeams, type Scope } from "../security/access.js";
import { accessLevels, organizationRights, owners, type Rights } from "../security/permissions.js";
import type { Place } from "../security/right-names.js";
import type { Project } from "../store/projects.js";
import { listTeamAccess, type TeamAccess } from "../store/team-access.js";
import { listTeams, type Team } from "../store/teams.js";
import type { Workspace } from "../store/workspaces.js";
import { apiForm, choiceField, deleteButton, fixedLink, hidden, linkField } from "./api-forms.js";
import { type Html, table } from "./layout.js";
import { describeStateAccess } from "./permission-words.js";
import { describeRights, rightsFields } from "./rights-fields.js";

const levels = { workspace: ["read", "plan", "write", "admin"], project: ["read", "write", "maintain", "admin"] };
const levelHelp = "Every level can download states. Custom access can grant less.";

/** The teams that have access to a workspace or a project. */
export async function accessSection(
  request: AuthenticatedRequest,
  scope: { readonly workspace: Workspace } | { readonly project: Project },
): Promise<Html> {
  const { database, token } = request;
  const [place, subject] =
    "workspace" in scope ? (["workspace", scope.workspace] as const) : (["project", scope.project] as const);
  const { id, organization } = subject;
  const all = await listTeams(database, organization);
  const teams = all.filter((team) => maySeeTeam(token, team));
  const own = await listTeamAccess(database, `${place}Id`, id);
  const rows = all.flatMap((team) => {
    const granted = permissionsOfTeams([{ ...team, rights: team.organizationAccess }], subject.access);
    if (!granted.includes("see")) return [];
    const name = teams.includes(team) ? team.name : "A secret team";
    const access = own.find(({ teamId }) => teamId === team.id);
    const sources = [access && describeAccess(place, access), ...inheritedAccess(team, scope)];
    const lines = sources.map((source) => source && html`<div>${source}</div>`);
    return [[name, lines, describeStateAccess(granted), access && buttons(request, place, access, name)]];
  });
  const subjects = html`${fixedLink(id, place)}${linkField("Team", teams, "team")}`;
  const customForm = apiForm(
    request,
    `POST /team-${place}s`,
    { opener: "Give custom access", heading: "Give custom access", button: "Add" },
    html`${subjects}${customFields(place, accessLevels.custom)}`,
  );
  const levelForm = apiForm(
    request,
    `POST /team-${place}s`,
    { heading: "Give a team access", button: "Add" },
    html`<div class="row">${subjects}${choiceField("Access", "access", levels[place], undefined, levelHelp)}</div>`,
  );
  return html`<h2>Teams</h2>${table(["Team", "Access", "State", ""], rows, `No team has access to this ${place}.`)}
    <p class="help">A token that has a role instead of a team also reads the states in its scope, with their secrets.</p>
    ${levelForm}${customForm}`;
}

function describeAccess(place: Place, { level, rights }: Pick<TeamAccess, "level" | "rights">): Html {
  return html`${level}${level === "custom" && html` <span class="help">${describeRights(place, rights)}</span>`}`;
}

/** What gives a team access here, apart from an access of its own to this workspace or project. */
function inheritedAccess(team: Team, scope: Scope): readonly Html[] {
  const { id, name, organization, organizationAccess } = team;
  if (name === owners) return [html`Everything`];
  const ofProject = (scope.workspace?.access ?? []).filter((access) => access.team === id && access.project !== null);
  const rights = organizationAccess.filter((right) => organizationRights[right].some((each) => each === "see"));
  return [
    ...ofProject.map((access) => html`${describeAccess("project", access)} <span class="muted">in the project</span>`),
    ...rights.map((right) => html`${right} <span class="muted">in all of ${organization}</span>`),
  ];
}

function buttons(request: AuthenticatedRequest, place: Place, { id, level, rights }: TeamAccess, name: string): Html {
  const path = `/team-${place}s/${id}` as const;
  const form = { opener: "Customize", look: "quiet", heading: `Custom access of ${name}`, button: "Save" } as const;
  const loss = html`<p>Saving a change replaces the level ${level}. Custom access cannot change the settings of a workspace.</p>`;
  const fields = html`${(level === "admin" || level === "maintain") && loss}${customFields(place, rights)}`;
  return html`<div class="row end">${apiForm(request, `PATCH ${path}`, form, fields)}${deleteButton(request, path, `the access of ${name}`)}</div>`;
}

/** The API refuses rights beside another level, so custom access has forms of its own. */
function customFields(place: Place, rights: Rights): Html {
  return html`${hidden("along:attributes.access", "custom")}${rightsFields(place, rights)}`;
}
