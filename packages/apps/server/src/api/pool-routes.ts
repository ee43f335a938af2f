import { z } from "zod";
import { organizationMember, wholeOrganization } from "../http/finders.js";
import { validated } from "../http/input.js";
import { type AuthenticatedRequest, matchesSearch, param, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import type { Changes } from "../store/changes.js";
import {
  allowsProject,
  allowsWorkspace,
  createPool,
  deletePool,
  findPool,
  listPools,
  type Pool,
  type PoolSettings,
  updatePool,
  type WorkerScope,
} from "../store/pools.js";
import { listProjects } from "../store/projects.js";
import { findSharedScope, updateSharedScope } from "../store/shared-scopes.js";
import { findWorkspaceByName, selectWorkspaces } from "../store/workspaces.js";
import { displayName, linkedIds, named, readResource, switchable } from "./read-document.js";
import { link, links, type Relationship, type Resource } from "./resource.js";
import { send, sendList, sendNothing } from "./send.js";
import { workspaceResources } from "./workspace-resources.js";

const scopeShape = {
  attributes: { "organization-scoped": switchable },
  relationships: {
    "allowed-workspaces": linkedIds.optional(),
    "allowed-projects": linkedIds.optional(),
    "excluded-workspaces": linkedIds.optional(),
  },
};

const shape = { ...scopeShape, attributes: { ...scopeShape.attributes, name: displayName.optional() } };

const listParameters = "q&sort&filter[allowed_workspaces][name]&filter[allowed_projects][name]";

const sorting = z.object({ sort: z.enum(["name", "-name", "created-at", "-created-at"]).default("name") });

export async function ofPool(request: AuthenticatedRequest) {
  const pool = await findPool(request.database, param(request, "pool"));
  return pool && { pool, organization: pool.organization, label: pool.name };
}

/** Every member may see a pool: whoever administers a workspace needs its ID. */
export async function withPool(request: AuthenticatedRequest) {
  const found = await ofPool(request);
  return found && { ...found, admitsMembers: true };
}

export const poolRoutes: readonly Route[] = [
  route(`GET /organizations/:organization/agent-pools?${listParameters}`, "read", organizationMember, async (request) =>
    sendList(request, await selectedPools(request), (pool) => poolResource(request, pool)),
  ),
  route("POST /organizations/:organization/agent-pools", "manage-pools", wholeOrganization, async (request) => {
    const settings = await readSettings(request);
    const hasList = (settings.allowedWorkspaces ?? settings.allowedProjects) !== undefined;
    const pool = await createPool(request.database, request.organization, {
      ...settings,
      allowsAll: settings.allowsAll ?? !hasList,
      name: named(settings.name, "A pool"),
    });
    return send(request, poolResource(request, pool), 201);
  }),
  route("GET /agent-pools/:pool", "read", withPool, (request) => send(request, poolResource(request, request.pool))),
  route("PATCH /agent-pools/:pool", "manage-pools", ofPool, async (request) =>
    send(
      request,
      poolResource(request, await updatePool(request.database, request.pool.id, await readSettings(request))),
    ),
  ),
  route("DELETE /agent-pools/:pool", "manage-pools", ofPool, (request) =>
    deletePool(request.database, request.pool).then(() => sendNothing(request)),
  ),
  // Not in HCP Terraform.
  route("GET /organizations/:organization/shared-workers", "read", organizationMember, async (request) => {
    const { database, organization } = request;
    return send(request, sharedResource(organization, await findSharedScope(database, organization)));
  }),
  route("PATCH /organizations/:organization/shared-workers", "manage-pools", wholeOrganization, async (request) => {
    const { database, organization } = request;
    const changes = scopeChanges(await readResource(request, scopeShape));
    return send(request, sharedResource(organization, await updateSharedScope(database, organization, changes)));
  }),
];

/** A filter that names a workspace or a project which the token may not see selects nothing. */
async function selectedPools(request: AuthenticatedRequest & { readonly organization: string }): Promise<Pool[]> {
  const { database, http, organization, token } = request;
  let pools = (await listPools(database, organization)).filter(({ name }) => matchesSearch(request, name));
  const workspaceName = http.req.query("filter[allowed_workspaces][name]");
  if (workspaceName) {
    const workspace = await findWorkspaceByName(database, organization, workspaceName);
    pools = pools.filter((pool) => workspace && may(token, "see", { workspace }) && allowsWorkspace(pool, workspace));
  }
  const projectName = http.req.query("filter[allowed_projects][name]");
  if (projectName) {
    const project = (await listProjects(database, organization)).find(({ name }) => name === projectName);
    const isVisible = project !== undefined && may(token, "read-project", { project });
    pools = pools.filter((pool) => isVisible && allowsProject(pool, project.id));
  }
  const { sort } = validated(sorting, http.req.query());
  if (sort.endsWith("created-at")) pools.sort((a, b) => a.createdAt.getTime() - b.createdAt.getTime());
  return sort.startsWith("-") ? pools.reverse() : pools;
}

async function readSettings(request: AuthenticatedRequest): Promise<Changes<PoolSettings>> {
  const given = await readResource(request, shape);
  return { name: given.name, ...scopeChanges(given) };
}

function scopeChanges(
  given: z.infer<z.ZodObject<typeof scopeShape.attributes & typeof scopeShape.relationships>>,
): Changes<WorkerScope> {
  return {
    allowsAll: given["organization-scoped"],
    allowedWorkspaces: given["allowed-workspaces"],
    allowedProjects: given["allowed-projects"],
    excludedWorkspaces: given["excluded-workspaces"],
  };
}

function poolResource(request: AuthenticatedRequest, pool: Pool): Resource {
  const { id, name, allowsAll, workerCount, createdAt } = pool;
  return {
    type: "agent-pools",
    id,
    attributes: { name, "organization-scoped": allowsAll, "agent-count": workerCount, "created-at": createdAt },
    relationships: {
      organization: link("organizations", pool.organization),
      ...scopeRelationships(pool),
    },
    onRequest: {
      async workspaces() {
        const all = await selectWorkspaces(request.database).where("poolId", "=", id).orderBy("name").execute();
        return workspaceResources(
          request,
          all.filter((workspace) => may(request.token, "see", { workspace })),
        );
      },
    },
  };
}

function sharedResource(organization: string, scope: WorkerScope): Resource {
  const attributes = { "organization-scoped": scope.allowsAll };
  return { type: "shared-workers", id: organization, attributes, relationships: scopeRelationships(scope) };
}

function scopeRelationships(scope: WorkerScope): Readonly<Record<string, Relationship>> {
  return {
    "allowed-workspaces": links("workspaces", scope.allowedWorkspaces),
    "allowed-projects": links("projects", scope.allowedProjects),
    "excluded-workspaces": links("workspaces", scope.excludedWorkspaces),
  };
}
