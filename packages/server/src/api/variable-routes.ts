import { z } from "zod";
import { inVariable, inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { createVariable, deleteVariable, listVariables, updateVariable, type Variable } from "../store/variables.js";
import { type Resource, readResource, send, sendList, sendNothing } from "./json-api.js";

export const variableAttributes = {
  key: z.string(),
  value: z.string().default(""),
  category: z.enum(["terraform", "env"]).default("terraform"),
  description: z.string().max(1000).default(""),
  hcl: z.boolean().default(false),
  sensitive: z.boolean().default(false),
};

const changedAttributes = {
  key: variableAttributes.key.optional(),
  value: variableAttributes.value.unwrap().optional(),
  category: variableAttributes.category.unwrap().optional(),
  description: variableAttributes.description.unwrap().optional(),
  hcl: variableAttributes.hcl.unwrap().optional(),
  sensitive: variableAttributes.sensitive.unwrap().optional(),
};

export const variableRoutes: readonly Route[] = [
  // `all-vars` adds those of variable sets, which this server does not have.
  ...(["vars", "all-vars"] as const).map((name) =>
    route(`GET /workspaces/:workspace/${name}`, "read", inWorkspace, async (call) =>
      sendList(call, await listVariables(call.database, call.workspace.id), variableResource),
    ),
  ),
  route("POST /workspaces/:workspace/vars", "admin", inWorkspace, async (call) => {
    const { hcl, sensitive, ...rest } = await readResource(call, { attributes: variableAttributes, relationships: {} });
    const variable = await createVariable(call.database, call.workspace.id, {
      ...rest,
      isHcl: hcl,
      isSensitive: sensitive,
    });
    return send(call, variableResource(variable), 201);
  }),
  route("GET /workspaces/:workspace/vars/:variable", "read", inVariable, (call) =>
    send(call, variableResource(call.variable)),
  ),
  route("PATCH /workspaces/:workspace/vars/:variable", "admin", inVariable, async (call) => {
    const { hcl, sensitive, ...rest } = await readResource(call, { attributes: changedAttributes, relationships: {} });
    const variable = await updateVariable(call.database, call.variable, {
      ...rest,
      isHcl: hcl,
      isSensitive: sensitive,
    });
    return send(call, variableResource(variable));
  }),
  route("DELETE /workspaces/:workspace/vars/:variable", "admin", inVariable, (call) =>
    deleteVariable(call.database, call.variable).then(() => sendNothing(call)),
  ),
];

function variableResource({ id, key, value, category, description, isHcl, isSensitive }: Variable): Resource {
  return {
    type: "vars",
    id,
    attributes: { key, value: isSensitive ? null : value, category, description, hcl: isHcl, sensitive: isSensitive },
  };
}
