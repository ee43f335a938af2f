import { decodeText } from "@landform/system";
import { organizationMember, wholeOrganization } from "../http/finders.js";
import { readBody } from "../http/input.js";
import { notFound, param, type Route, route } from "../http/route.js";
import { deletePolicy, listPolicies, savePolicy } from "../store/policies.js";
import { sendList, sendNothing } from "./send.js";

const path = "/organizations/:organization/policies";

export const policyRoutes: readonly Route[] = [
  route(`GET ${path}`, "read", organizationMember, async (request) =>
    sendList(
      request,
      await listPolicies(request.database, request.organization),
      ({ name, source, updatedBy, updatedAt }) => ({
        type: "policies",
        id: name,
        attributes: { name, source, "updated-by": updatedBy, "updated-at": updatedAt },
      }),
    ),
  ),
  route(`PUT ${path}/:name`, "manage-policies", wholeOrganization, async (request) => {
    const policy = {
      name: param(request, "name"),
      source: decodeText(await readBody(request)),
      updatedBy: request.token.name,
    };
    await savePolicy(request.database, request.organization, policy);
    return sendNothing(request);
  }),
  route(`DELETE ${path}/:name`, "manage-policies", wholeOrganization, async (request) => {
    if (!(await deletePolicy(request.database, request.organization, param(request, "name")))) throw notFound();
    return sendNothing(request);
  }),
];
