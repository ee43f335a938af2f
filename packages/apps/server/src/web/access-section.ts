import { html } from "hono/html";
import { maySeeTeam } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { accessLevels, type Rights } from "../security/permissions.js";
import type { Place } from "../security/right-names.js";
import { listTeamAccess, type TeamAccess } from "../store/team-access.js";
import { listTeams } from "../store/teams.js";
import { apiForm, choiceField, deleteButton, fixedLink, hidden, linkField } from "./api-forms.js";
import { type Html, table } from "./layout.js";
import { describeRights, rightsFields } from "./rights-fields.js";

const levels = { workspace: ["read", "plan", "write", "admin"], project: ["read", "write", "maintain", "admin"] };
const levelHelp = "Every level can download states. Custom access can grant less.";

/** The teams that have access to a workspace or a project. */
export async function accessSection(
  request: AuthenticatedRequest,
  place: Place,
  { id, organization }: { readonly id: string; readonly organization: string },
): Promise<Html> {
  const { database, token } = request;
  const teams = (await listTeams(database, organization)).filter((team) => maySeeTeam(token, team));
  const rows = (await listTeamAccess(database, `${place}Id`, id)).map((access) =>
    accessRow(request, place, access, teams.find((team) => team.id === access.teamId)?.name ?? "A secret team"),
  );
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
  return html`<h2>Teams</h2>${table(["Team", "Access", ""], rows, `No team has access to this ${place} alone.`)}
    ${levelForm}${customForm}`;
}

function accessRow(request: AuthenticatedRequest, place: Place, access: TeamAccess, name: string): readonly unknown[] {
  const { id, level, rights } = access;
  const path = `/team-${place}s/${id}` as const;
  const form = { opener: "Customize", look: "quiet", heading: `Custom access of ${name}`, button: "Save" } as const;
  return [
    name,
    html`${level}${level === "custom" && html` <span class="help">${describeRights(place, rights)}</span>`}`,
    html`<div class="row end">${apiForm(request, `PATCH ${path}`, form, customFields(place, rights))}${deleteButton(request, path, `the access of ${name}`)}</div>`,
  ];
}

/** The API refuses rights beside another level, so custom access has forms of its own. */
function customFields(place: Place, rights: Rights): Html {
  return html`${hidden("text:attributes.access", "custom")}${rightsFields(place, rights)}`;
}
