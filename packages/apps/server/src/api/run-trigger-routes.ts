import { z } from "zod";
import { RequestError } from "../errors.js";
import { inWorkspace, withWorkspace } from "../http/finders.js";
import { validated } from "../http/input.js";
import { type AuthenticatedRequest, existing, param, type Route, route } from "../http/route.js";
import { triggerNames } from "../runs/words/knowledge.js";
import { may } from "../security/access.js";
import {
  createRunTrigger,
  deleteRunTrigger,
  findRunTrigger,
  listRunTriggers,
  type RunTrigger,
} from "../store/run-triggers.js";
import { linkedId, readResource } from "./read-document.js";
import { link, type Resource } from "./resource.js";
import { send, sendList, sendNothing } from "./send.js";

const filter = "filter[run-trigger][type]";
const query = z.object({ [filter]: z.enum(["inbound", "outbound"]) });

async function inTrigger(request: AuthenticatedRequest) {
  const trigger = await findRunTrigger(request.database, param(request, "trigger"));
  return trigger && withWorkspace(request, trigger.workspaceId, { trigger, label: trigger.sourceName });
}

export const runTriggerRoutes: readonly Route[] = [
  route(`GET /workspaces/:workspace/run-triggers?${filter}`, "read", inWorkspace, async (request) => {
    const column = validated(query, request.http.req.query())[filter] === "inbound" ? "workspaceId" : "sourceId";
    const triggers = await listRunTriggers(request.database, column, request.workspace.id);
    const names = await triggerNames(request.database, request.token, triggers);
    return sendList(request, triggers, (trigger) => triggerResource(trigger, names));
  }),
  route("POST /workspaces/:workspace/run-triggers", "admin", inWorkspace, async (request) => {
    const { database, token, workspace } = request;
    const { sourceable = "" } = await readResource(request, {
      attributes: {},
      relationships: { sourceable: linkedId },
    });
    const source = await withWorkspace(request, sourceable, {});
    if (source?.workspace.organization !== workspace.organization || !may(token, "read", source))
      throw new RequestError(422, "The organization has no such workspace, or your token may not read its runs.");
    const id = await createRunTrigger(database, workspace.id, sourceable);
    return send(request, await singleResource(request, existing(await findRunTrigger(database, id))), 201);
  }),
  route("GET /run-triggers/:trigger", "read", inTrigger, async (request) =>
    send(request, await singleResource(request, request.trigger)),
  ),
  route("DELETE /run-triggers/:trigger", "admin", inTrigger, (request) =>
    deleteRunTrigger(request.database, request.trigger).then(() => sendNothing(request)),
  ),
];

async function singleResource({ database, token }: AuthenticatedRequest, trigger: RunTrigger): Promise<Resource> {
  return triggerResource(trigger, await triggerNames(database, token, [trigger]));
}

function triggerResource(
  { id, workspaceId, sourceId, createdAt }: RunTrigger,
  names: ReadonlyMap<string, string>,
): Resource {
  const nameOf = (workspace: string): string => names.get(workspace) ?? "another workspace";
  return {
    type: "run-triggers",
    id,
    attributes: { "workspace-name": nameOf(workspaceId), "sourceable-name": nameOf(sourceId), "created-at": createdAt },
    relationships: { workspace: link("workspaces", workspaceId), sourceable: link("workspaces", sourceId) },
  };
}
