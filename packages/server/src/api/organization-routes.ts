import { decodeText } from "@landform/system";
import { z } from "zod";
import { anyToken, organizationMember, wholeOrganization, wholeServer } from "../http/finders.js";
import { readBody } from "../http/input.js";
import { notFound, param, type Route, route } from "../http/route.js";
import {
  createOrganization,
  createProject,
  deleteOrganization,
  listOrganizations,
  listProjects,
  type Organization,
  type Project,
} from "../store/organizations.js";
import { deletePolicy, listPolicies, savePolicy } from "../store/policies.js";
import { type Resource, readResource, send, sendList, sendNothing } from "./json-api.js";

export const organizationRoutes: readonly Route[] = [
  route("GET /organizations", "read", anyToken, async (call) =>
    sendList(call, await listOrganizations(call.database, call.token), organizationResource),
  ),
  route("POST /organizations", "admin", wholeServer, async (call) => {
    // Clients insist on sending an address, although this server sends no mail.
    const { name } = await readResource(call, {
      attributes: { name: z.string(), email: z.string().optional() },
      relationships: {},
    });
    return send(call, organizationResource(await createOrganization(call.database, name)), 201);
  }),
  route("GET /organizations/:organization", "read", organizationMember, (call) =>
    send(call, organizationResource(call.record)),
  ),
  route("DELETE /organizations/:organization", "admin", wholeOrganization, (call) =>
    deleteOrganization(call.database, call.record).then(() => sendNothing(call)),
  ),
  route("GET /organizations/:organization/entitlement-set", "state", organizationMember, (call) =>
    send(call, {
      type: "entitlement-sets",
      id: call.organization,
      attributes: { operations: true, "state-storage": true },
    }),
  ),
  route("GET /organizations/:organization/projects", "state", organizationMember, async (call) => {
    const names = call.http.req.query("filter[names]")?.split(",");
    const projects = await listProjects(call.database, call.organization);
    return sendList(
      call,
      projects.filter(({ name }) => names?.includes(name) ?? true),
      projectResource,
    );
  }),
  route("POST /organizations/:organization/projects", "admin", wholeOrganization, async (call) => {
    const { name } = await readResource(call, { attributes: { name: z.string().min(1).max(90) }, relationships: {} });
    return send(call, projectResource(await createProject(call.database, call.organization, name)), 201);
  }),
  route("GET /organizations/:organization/policies", "read", organizationMember, async (call) =>
    sendList(call, await listPolicies(call.database, call.organization), ({ name, source, updatedBy, updatedAt }) => ({
      type: "policies",
      id: name,
      attributes: { name, source, "updated-by": updatedBy, "updated-at": updatedAt },
    })),
  ),
  route("PUT /organizations/:organization/policies/:name", "admin", wholeOrganization, async (call) => {
    const policy = { name: param(call, "name"), source: decodeText(await readBody(call)), updatedBy: call.token.name };
    await savePolicy(call.database, call.organization, policy);
    return sendNothing(call);
  }),
  route("DELETE /organizations/:organization/policies/:name", "admin", wholeOrganization, async (call) => {
    if (!(await deletePolicy(call.database, call.organization, param(call, "name")))) throw notFound();
    return sendNothing(call);
  }),
];

function organizationResource({ name, createdAt }: Organization): Resource {
  return { type: "organizations", id: name, attributes: { name, "created-at": createdAt } };
}

function projectResource({ id, name }: Project): Resource {
  return { type: "projects", id, attributes: { name } };
}
