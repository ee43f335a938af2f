import { decodeText, encodingProblem } from "@landform/system";
import { organizationMember, wholeOrganization } from "../http/finders.js";
import { readBody } from "../http/input.js";
import { notFound, param, type Route, route } from "../http/route.js";
import { deletePolicy, listPolicies, savePolicy } from "../store/policies.js";
import { checkedPolicy, refusal } from "./check-policy.js";
import { sendList, sendNothing } from "./send.js";

const path = "/organizations/:organization/policies";

export const policyRoutes: readonly Route[] = [
  route(`GET ${path}`, "read", organizationMember, async (request) =>
    sendList(
      request,
      await listPolicies(request.database, request.organization),
      ({ name, kind, source, inputs, updatedBy, updatedAt }) => ({
        type: "policies",
        id: name,
        attributes: { name, kind, source, inputs, "updated-by": updatedBy, "updated-at": updatedAt },
      }),
    ),
  ),
  route(`PUT ${path}/:name?input.*`, "manage-policies", wholeOrganization, async (request) => {
    const body = await readBody(request);
    const problem = encodingProblem(body);
    if (problem !== undefined) throw refusal(problem);
    const { database, organization, token, http } = request;
    const name = param(request, "name");
    const earlier = (await listPolicies(database, organization)).find((each) => each.name === name);
    const given = Object.entries(http.req.query())
      .filter(([key]) => key.startsWith("input."))
      .map(([key, value = ""]) => [key.slice("input.".length), value] as const);
    const policy = await checkedPolicy({ name, source: decodeText(body), given, kept: earlier?.inputs ?? {} });
    await savePolicy(database, organization, { ...policy, updatedBy: token.name });
    return sendNothing(request);
  }),
  route(`DELETE ${path}/:name`, "manage-policies", wholeOrganization, async (request) => {
    if (!(await deletePolicy(request.database, request.organization, param(request, "name")))) throw notFound();
    return sendNothing(request);
  }),
];
