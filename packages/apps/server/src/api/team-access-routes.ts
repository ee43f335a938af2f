import { z } from "zod";
import { RequestError } from "../errors.js";
import { noteUnused } from "../http/audit-trail.js";
import { inProject, inTeam, withWorkspace } from "../http/finders.js";
import { type AuthenticatedRequest, param, type Route, route } from "../http/route.js";
import { organizationOf, type Scope } from "../security/access.js";
import {
  type AccessLevel,
  accessLevels,
  type Permission,
  permitsNothing,
  valuesOfRight,
} from "../security/permissions.js";
import {
  type Place,
  type RightAttributes,
  type RightNames,
  rightAttributes,
  rightsAt,
} from "../security/right-names.js";
import {
  createTeamAccess,
  deleteTeamAccess,
  findTeamAccess,
  listTeamAccess,
  type TeamAccess,
  updateTeamAccess,
} from "../store/team-access.js";
import { linkedId, members, readResource } from "./read-document.js";
import { link, type Resource } from "./resource.js";
import { send, sendList, sendNothing } from "./send.js";

/** Access to a workspace and to a project differ only in this. */
interface Kind extends RightAttributes {
  readonly type: "team-workspaces" | "team-projects";
  readonly place: Place;
  readonly levels: readonly AccessLevel[];
  readonly toRead: Permission;
  readonly toChange: Permission;
  readonly find: (request: AuthenticatedRequest, id: string) => Promise<Scope | undefined>;
}

const kinds: readonly Kind[] = [
  {
    type: "team-workspaces",
    place: "workspace",
    levels: ["read", "plan", "write", "admin", "custom"],
    ...rightAttributes.workspace,
    toRead: "admin",
    toChange: "admin",
    find: (request, id) => withWorkspace(request, id, {}),
  },
  {
    type: "team-projects",
    place: "project",
    levels: ["read", "write", "maintain", "admin", "custom"],
    ...rightAttributes.project,
    toRead: "read-project-teams",
    toChange: "manage-project-teams",
    find: inProject,
  },
];

export const teamAccessRoutes: readonly Route[] = kinds.flatMap((kind) => {
  const { type, place, toRead, toChange } = kind;
  const [column, filter] = [`${place}Id`, `filter[${place}][id]`] as const;
  const byFilter = (request: AuthenticatedRequest) => kind.find(request, request.http.req.query(filter) ?? "");
  const byBody = async (request: AuthenticatedRequest) => {
    const given = await readAccess(request, kind);
    const scope = await kind.find(request, given.placeId);
    return scope && { ...scope, given };
  };
  const byId = async (request: AuthenticatedRequest) => {
    const found = await findTeamAccess(request.database, param(request, "access"));
    const scope = await kind.find(request, found?.[column] ?? "");
    return found && scope && { ...scope, found, label: found.teamId };
  };
  return [
    route(`GET /${type}?${filter}`, toRead, byFilter, async (request) => {
      const all = await listTeamAccess(request.database, column, request.http.req.query(filter) ?? "");
      return sendList(request, all, (each) => accessResource(kind, each));
    }),
    route(`POST /${type}`, toChange, byBody, async (request) => {
      const { teamId, placeId } = request.given;
      if ((await inTeam(request, teamId))?.organization !== organizationOf(request))
        throw new RequestError(422, "The organization has no such team, or your token may not see it.");
      const subjects = { teamId, workspaceId: null, projectId: null, [column]: placeId };
      const created = await createTeamAccess(request.database, { ...subjects, ...accessOf(place, request.given) });
      return send(request, accessResource(kind, created), 201);
    }),
    route(`GET /${type}/:access`, toRead, byId, (request) => send(request, accessResource(kind, request.found))),
    route(`PATCH /${type}/:access`, toChange, byId, async (request) => {
      const [given, { found }] = [await readAccess(request, kind), request];
      if ((given.teamId || found.teamId) !== found.teamId || (given.placeId || found[column]) !== found[column])
        throw new RequestError(422, `The team and the ${place} of an access cannot be changed. Create another.`);
      const changes = accessOf(place, given, found);
      return send(request, accessResource(kind, await updateTeamAccess(request.database, request.found, changes)));
    }),
    route(`DELETE /${type}/:access`, toChange, byId, (request) =>
      deleteTeamAccess(request.database, request.found).then(() => sendNothing(request)),
    ),
  ];
});

interface Given {
  readonly level: AccessLevel | undefined;
  readonly rights: Partial<TeamAccess["rights"]>;
  /** This and `placeId` are empty if the request has no such relationship. */
  readonly teamId: string;
  readonly placeId: string;
}

function mapValues<From, To>(record: Readonly<Record<string, From>>, map: (from: From) => To): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, map(value)]));
}

async function readAccess(request: AuthenticatedRequest, { levels, rights, groups, place }: Kind): Promise<Given> {
  const shapeOf = (names: RightNames) => mapValues(names, (right) => z.literal(valuesOfRight(right)).optional());
  const given: Readonly<Record<string, unknown>> = await readResource(request, {
    attributes: {
      access: z.enum(levels).optional(),
      ...shapeOf(rights),
      ...mapValues(groups, (names) => members(shapeOf(names)).optional()),
    },
    relationships: { team: linkedId.optional(), [place]: linkedId.optional() },
  });
  const valuesIn = (names: RightNames, holder: unknown) =>
    Object.entries(holder ?? {}).flatMap(([name, value]) => (names[name] === undefined ? [] : [[names[name], value]]));
  const grouped = Object.entries(groups).flatMap(([group, names]) => valuesIn(names, given[group]));
  const asked: Given["rights"] = Object.fromEntries([...valuesIn(rights, given), ...grouped]);
  noteUnused(
    request.trail,
    rightsAt(place)
      .map(([, right]) => right)
      .filter((right) => permitsNothing(right) && asked[right] && asked[right] !== "none"),
  );
  return {
    level: levels.find((level) => level === given.access),
    rights: asked,
    teamId: `${given.team ?? ""}`,
    placeId: `${given[place] ?? ""}`,
  };
}

/** A custom access keeps the rights that a request does not name, if a request could name them: `admin` has others too. */
function accessOf(place: Place, given: Given, before?: TeamAccess): Pick<TeamAccess, "level" | "rights"> {
  const level = given.level ?? before?.level;
  if (level === undefined) throw new RequestError(422, "Give the attribute access.");
  if (level === "custom") {
    const kept = before && Object.fromEntries(rightsAt(place).map(([, right]) => [right, before.rights[right]]));
    return { level, rights: { ...accessLevels.custom, ...kept, ...given.rights } };
  }
  const fixed: Readonly<Record<string, unknown>> = accessLevels[level];
  const [other] = Object.entries(given.rights).find(([right, value]) => fixed[right] !== value) ?? [];
  if (other !== undefined)
    throw new RequestError(422, `The access "${level}" decides ${other}. To choose that, use the access "custom".`);
  return { level, rights: accessLevels[level] };
}

function accessResource({ type, place, rights, groups }: Kind, access: TeamAccess): Resource {
  const valuesOf = (names: RightNames) => mapValues(names, (right) => access.rights[right]);
  return {
    type,
    id: access.id,
    attributes: { access: access.level, ...valuesOf(rights), ...mapValues(groups, valuesOf) },
    relationships: { team: link("teams", access.teamId), [place]: link(`${place}s`, access[`${place}Id`]) },
  };
}
