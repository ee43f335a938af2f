import { z } from "zod";
import { inProject, organizationMember, wholeOrganization } from "../http/finders.js";
import { type AuthenticatedRequest, matchesSearch, queryList, type Route, route } from "../http/route.js";
import { decideAccess } from "../security/access.js";
import type { Changes } from "../store/changes.js";
import type { OrganizationSettings } from "../store/organizations.js";
import {
  createProject,
  deleteProject,
  listProjects,
  type Project,
  type ProjectSettings,
  passOnExecutionModes,
  updateProject,
} from "../store/projects.js";
import { checkPoolAllows, chosenPool, poolId } from "./chosen-pool.js";
import { projectResource } from "./organization-resources.js";
import { displayName, members, named, readDocument, readResource, switchable } from "./read-document.js";
import { send, sendList, sendNothing } from "./send.js";
import { bindingResources, effectiveBindingResources, tagBindings } from "./tags.js";
import { executionMode } from "./workspace-settings.js";

const shape = {
  attributes: {
    name: displayName.optional(),
    description: z.string().max(1000).optional(),
    "default-execution-mode": executionMode,
    "default-agent-pool-id": poolId,
    "setting-overwrites": members({
      "default-execution-mode": switchable,
      "default-agent-pool": switchable,
    }).optional(),
  },
  relationships: { "tag-bindings": tagBindings.optional() },
};

const path = "/projects/:project";

export const projectRoutes: readonly Route[] = [
  route("GET /organizations/:organization/projects?q&filter[names]", "see", organizationMember, async (request) => {
    const names = queryList(request, "filter[names]");
    const projects = (await listProjects(request.database, request.organization)).filter(
      (project) =>
        decideAccess(request.token, "see", { project }) !== "hidden" &&
        matchesSearch(request, project.name) &&
        (names.length === 0 || names.includes(project.name)),
    );
    return sendList(request, projects, projectResource);
  }),
  route("POST /organizations/:organization/projects", "create-projects", wholeOrganization, async (request) => {
    const settings = await readSettings(request, request.organization, request.record);
    const name = named(settings.name, "A project");
    const project = await createProject(request.database, request.organization, { ...settings, name });
    return send(request, projectResource(project), 201);
  }),
  route(`GET ${path}`, "read-project", inProject, (request) => send(request, projectResource(request.project))),
  route(`PATCH ${path}`, "update-project", inProject, async (request) => {
    const { organization, effectiveExecutionMode: executionMode, effectivePoolId: poolId } = request.project;
    const settings = await readSettings(request, organization, { executionMode, poolId }, request.project.id);
    const project = await request.database.transaction(async (transaction) => {
      const updated = await updateProject(transaction, request.project, settings);
      await passOnExecutionModes(transaction, updated.organization);
      return updated;
    });
    return send(request, projectResource(project));
  }),
  route(`DELETE ${path}`, "delete-project", inProject, (request) =>
    deleteProject(request.database, request.project).then(() => sendNothing(request)),
  ),
  route(`GET ${path}/tag-bindings`, "read-project", inProject, (request) => sendBindings(request, request.project)),
  route(`PATCH ${path}/tag-bindings`, "update-project", inProject, async (request) => {
    const tags = { ...request.project.tags, ...(await readDocument(request, tagBindings)) };
    return sendBindings(request, await updateProject(request.database, request.project, { tags }));
  }),
  route(`GET ${path}/effective-tag-bindings`, "read-project", inProject, (request) =>
    sendList(request, effectiveBindingResources(request.project.id, request.project.tags), (each) => each),
  ),
];

async function readSettings(
  request: AuthenticatedRequest,
  organization: string,
  present: Pick<OrganizationSettings, "executionMode" | "poolId">,
  projectId?: string,
): Promise<Changes<ProjectSettings>> {
  const given = await readResource(request, shape);
  const hasOwnMode = given["setting-overwrites"]?.["default-execution-mode"];
  const { name, description, "tag-bindings": tags, "default-agent-pool-id": id } = given;
  const own = given["default-execution-mode"] ?? (hasOwnMode === true || id ? present.executionMode : undefined);
  const mode = hasOwnMode === false ? null : own;
  const pool = await chosenPool(request.database, { organization, mode, id, present: present.poolId });
  if (pool && pool !== present.poolId)
    await checkPoolAllows(request.database, request.token, pool, { kind: "project", id: projectId });
  return { name, description, tags, executionMode: mode, poolId: pool };
}

function sendBindings(request: AuthenticatedRequest, { id, tags }: Project): Promise<Response> {
  return sendList(request, bindingResources(id, tags), (each) => each);
}
