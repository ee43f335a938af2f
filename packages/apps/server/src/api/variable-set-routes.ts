import { z } from "zod";
import type { Store } from "../database/database.js";
import { RequestError } from "../errors.js";
import { inProject, inVariableSet, inWorkspace, organizationMember } from "../http/finders.js";
import { type AuthenticatedRequest, demand, existing, matchesSearch, param, type Route, route } from "../http/route.js";
import { rememberSet } from "../runs/secrets/remember-secrets.js";
import { may } from "../security/access.js";
import { refuseGlobalConflict } from "../store/global-variables.js";
import { listProjects } from "../store/projects.js";
import {
  addUses,
  appliedVariableSets,
  createVariableSet,
  deleteVariableSet,
  findVariableSet,
  listVariableSets,
  removeUses,
  type UseColumn,
  updateVariableSet,
  type VariableSet,
} from "../store/variable-sets.js";
import { deleteVariable, findVariable, listSetVariables } from "../store/variables.js";
import { findWorkspaces } from "../store/workspaces.js";
import { displayName, linkedIds, named, readDocument, readResource, switchable } from "./read-document.js";
import { link, links, type Resource } from "./resource.js";
import { send, sendList, sendNothing } from "./send.js";
import { createRequestedVariable, updateRequestedVariable, variableResource } from "./variable-resources.js";

const attributes = {
  name: displayName.optional(),
  description: z.string().max(1000).optional(),
  global: switchable,
  priority: switchable,
};
const uses = { workspaces: linkedIds.optional(), projects: linkedIds.optional() };
const parent = z.object({ data: z.object({ type: z.enum(["organizations", "projects"]), id: z.string() }).nullable() });

const useColumns = [
  ["workspaces", "workspaceId"],
  ["projects", "projectId"],
] as const;

const [path, toRead, toChange] = ["/varsets/:set", "read-variable-sets", "manage-variable-sets"] as const;

async function inSetVariable(request: AuthenticatedRequest) {
  const found = await inVariableSet(request);
  const variable = await findVariable(request.database, param(request, "variable"));
  return found && variable?.setId === found.set.id
    ? { ...found, variable, label: `${found.label} ${variable.key}` }
    : undefined;
}

/** The owner of a new set is in the request's body. */
async function inRequestedOwner(request: AuthenticatedRequest) {
  const found = await organizationMember(request);
  if (found === undefined) return undefined;
  const given = await readResource(request, { attributes, relationships: { ...uses, parent: parent.optional() } });
  const { organization } = found;
  const owner = given.parent?.data ?? { type: "organizations", id: organization };
  if (owner.type === "organizations")
    return owner.id === organization ? { organization, given, project: undefined } : undefined;
  const { project } = (await inProject(request, owner.id)) ?? {};
  return project?.organization === organization ? { organization, given, project } : undefined;
}

export const variableSetRoutes: readonly Route[] = [
  route("GET /organizations/:organization/varsets?q", "read", organizationMember, async (request) =>
    sendSets(request, await readableSets(request, request.organization)),
  ),
  route("GET /workspaces/:workspace/varsets?q", "read-variables", inWorkspace, async (request) =>
    sendSets(request, await appliedVariableSets(request.database, request.workspace)),
  ),
  route("GET /projects/:project/varsets?q", toRead, inProject, async (request) => {
    const { id: projectId, organization } = request.project;
    return sendSets(request, await appliedVariableSets(request.database, { organization, projectId, id: null }));
  }),
  route("POST /organizations/:organization/varsets", toChange, inRequestedOwner, async (request) => {
    const { given, organization, project } = request;
    const owned = { name: named(given.name, "A variable set"), organization, projectId: project?.id ?? null };
    return send(request, await save(request, given, (store) => createVariableSet(store, owned)), 201);
  }),
  route(`GET ${path}`, toRead, inVariableSet, (request) => send(request, setResource(request, request.set))),
  route(`PATCH ${path}?include`, toChange, inVariableSet, async (request) => {
    const given = await readResource(request, { attributes, relationships: uses });
    await rememberSet(request.database, request.set.id);
    return send(request, await save(request, given, async () => request.set));
  }),
  route(`DELETE ${path}`, toChange, inVariableSet, async (request) => {
    await rememberSet(request.database, request.set.id);
    await deleteVariableSet(request.database, request.set);
    return sendNothing(request);
  }),
  ...useColumns.flatMap(([name, column]) => [
    route(`POST ${path}/relationships/${name}`, toChange, inVariableSet, async (request) => {
      await use(request, request.database, request.set, column, await readDocument(request, linkedIds));
      return sendNothing(request);
    }),
    route(`DELETE ${path}/relationships/${name}`, toChange, inVariableSet, async (request) => {
      if (request.set.isGlobal)
        throw new RequestError(
          422,
          `${request.set.name} is global, so it applies to all ${name}. Turn that off first.`,
        );
      const ids = await readDocument(request, linkedIds);
      await rememberSet(request.database, request.set.id, column === "workspaceId" ? ids : undefined);
      await removeUses(request.database, request.set, column, ids);
      return sendNothing(request);
    }),
  ]),
  route(`GET ${path}/relationships/vars`, toRead, inVariableSet, async (request) =>
    sendList(request, await listSetVariables(request.database, [request.set.id]), variableResource),
  ),
  route(`POST ${path}/relationships/vars`, toChange, inVariableSet, (request) =>
    send(request, createRequestedVariable(request, { workspaceId: null, setId: request.set.id }), 201),
  ),
  route(`GET ${path}/relationships/vars/:variable`, toRead, inSetVariable, (request) =>
    send(request, variableResource(request.variable)),
  ),
  route(`PATCH ${path}/relationships/vars/:variable`, toChange, inSetVariable, async (request) => {
    if (request.variable.isSensitive) await rememberSet(request.database, request.set.id);
    return send(request, updateRequestedVariable(request, request.variable));
  }),
  route(`DELETE ${path}/relationships/vars/:variable`, toChange, inSetVariable, async (request) => {
    if (request.variable.isSensitive) await rememberSet(request.database, request.set.id);
    await deleteVariable(request.database, request.variable);
    return sendNothing(request);
  }),
];

export async function readableSets(
  { database, token }: AuthenticatedRequest,
  organization: string,
): Promise<readonly VariableSet[]> {
  const projects = new Map((await listProjects(database, organization)).map((project) => [project.id, project]));
  return (await listVariableSets(database, organization)).filter(({ projectId }) =>
    may(token, toRead, { organization, project: projects.get(projectId ?? "") }),
  );
}

function save(
  request: AuthenticatedRequest,
  given: z.infer<z.ZodObject<typeof attributes & typeof uses>>,
  obtain: (store: Store) => Promise<VariableSet>,
): Promise<Resource> {
  const { name, description, global: isGlobal, priority: hasPriority } = given;
  return request.database.transaction(async (store) => {
    const before = await obtain(store);
    const set = await updateVariableSet(store, before, { name, description, isGlobal, hasPriority });
    if (set.isGlobal && set.projectId !== null)
      throw new RequestError(422, "A set that a project owns cannot be global. Apply it to that project instead.");
    for (const [relationship, column] of useColumns) {
      const ids = given[relationship];
      if (ids === undefined) continue;
      await removeUses(store, set, column, set[`${column}s`]);
      await use(request, store, set, column, ids);
    }
    if (set.isGlobal && (!before.isGlobal || set.hasPriority !== before.hasPriority))
      await refuseGlobalConflict(store, set);
    return setResource(request, existing(await findVariableSet(store, set.id)));
  });
}

/** A set stays within its owner. Applying it changes a workspace's variables, so that must be allowed too. */
async function use(
  request: AuthenticatedRequest,
  store: Store,
  set: VariableSet,
  column: UseColumn,
  ids: readonly string[],
): Promise<void> {
  const workspaces = column === "workspaceId" ? await findWorkspaces(store, ids) : [];
  const projects = column === "projectId" ? await listProjects(store, set.organization) : [];
  const inside = [...workspaces, ...projects.map((project) => ({ ...project, projectId: project.id }))].filter(
    ({ organization, projectId }) => organization === set.organization && (set.projectId ?? projectId) === projectId,
  );
  const outside = ids.find((id) => !inside.some((each) => each.id === id));
  const owner = set.projectId === null ? set.organization : `The project that owns ${set.name}`;
  if (outside !== undefined)
    throw new RequestError(422, `${owner} has no ${column === "workspaceId" ? "workspace" : "project"} ${outside}.`);
  for (const workspace of workspaces) demand(request, "write-variables", { workspace });
  await addUses(store, set, column, ids);
}

function sendSets(request: AuthenticatedRequest, sets: readonly VariableSet[]): Promise<Response> {
  const found = sets.filter(({ name }) => matchesSearch(request, name));
  return sendList(request, found, (set) => setResource(request, set));
}

function setResource({ database }: AuthenticatedRequest, set: VariableSet): Resource {
  const { id, name, description, organization, projectId } = set;
  return {
    type: "varsets",
    id,
    attributes: { name, description, global: set.isGlobal, priority: set.hasPriority },
    relationships: {
      organization: link("organizations", organization),
      parent: projectId === null ? link("organizations", organization) : link("projects", projectId),
      workspaces: links("workspaces", set.workspaceIds),
      projects: links("projects", set.projectIds),
      stacks: links("stacks", []),
      vars: links("vars", set.variableIds),
    },
    onRequest: { vars: async () => (await listSetVariables(database, [id])).map(variableResource) },
  };
}
