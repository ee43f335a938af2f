import { z } from "zod";
import { RequestError } from "../errors.js";
import { type InWorkspace, inWorkspace, organizationMember, wholeOrganization } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { type Call, type Route, route } from "../http/route.js";
import { lockWorkspace, unlockWorkspace } from "../runs/locks.js";
import { may } from "../security/access.js";
import type { Token } from "../store/tokens.js";
import {
  configureWorkspace,
  createWorkspace,
  deleteWorkspace,
  listWorkspaces,
  type Workspace,
  type WorkspaceFilter,
  workspaceForUpdate,
} from "../store/workspaces.js";
import {
  link,
  linkedId,
  type Resource,
  readDocument,
  readResource,
  send,
  sendList,
  sendNothing,
  sendPage,
} from "./json-api.js";
import { settingsOf, tagList, workspaceAttributes } from "./workspace-settings.js";

type WorkspaceCall = Call & InWorkspace;

const workspaceShape = {
  attributes: workspaceAttributes,
  relationships: { project: linkedId.optional(), tags: tagList.optional(), "tag-bindings": tagList.optional() },
};

export const workspaceRoutes: readonly Route[] = [
  route("GET /organizations/:organization/workspaces", "state", organizationMember, async (call) => {
    const { database, organization, token } = call;
    const page = await listWorkspaces(database, { organization, grant: token }, filterOf(call), pageRequest(call));
    return sendPage(call, page, (workspace) => workspaceResource(workspace, token));
  }),
  route("POST /organizations/:organization/workspaces", "admin", wholeOrganization, async (call) => {
    const given = await readResource(call, workspaceShape);
    if (given.name === undefined) throw new RequestError(422, "A workspace needs a name.");
    const settings = {
      ...settingsOf(given),
      name: given.name,
      projectId: given.project,
      tags: { ...given.tags, ...given["tag-bindings"] },
    };
    return send(
      call,
      workspaceResource(await createWorkspace(call.database, call.organization, settings), call.token),
      201,
    );
  }),
  ...(["/organizations/:organization/workspaces/:workspace", "/workspaces/:workspace"] as const).flatMap((path) => [
    route(`GET ${path}`, "state", inWorkspace, (call) => sendWorkspace(call, call.workspace)),
    route(`PATCH ${path}`, "admin", inWorkspace, update),
    route(`DELETE ${path}`, "admin", inWorkspace, (call) => remove(call, true)),
    route(`POST ${path}/actions/safe-delete`, "admin", inWorkspace, (call) => remove(call, false)),
  ]),
  route("POST /workspaces/:workspace/actions/lock", "apply", inWorkspace, async (call) => {
    const reason = await readReason(call);
    return sendWorkspace(
      call,
      await call.database.transaction((each) => lockWorkspace(each, call.workspace.id, call.token, reason)),
    );
  }),
  route("POST /workspaces/:workspace/actions/unlock", "apply", inWorkspace, (call) => unlock(call, false)),
  route("POST /workspaces/:workspace/actions/force-unlock", "admin", inWorkspace, (call) => unlock(call, true)),
  route("GET /workspaces/:workspace/tag-bindings", "state", inWorkspace, (call) => sendTags(call, call.workspace)),
  route("PATCH /workspaces/:workspace/tag-bindings", "admin", inWorkspace, async (call) =>
    sendTags(call, await editTags(call, (tags, given) => ({ ...tags, ...given }))),
  ),
  route("POST /workspaces/:workspace/relationships/tags", "admin", inWorkspace, (call) =>
    editTags(call, (tags, given) => ({ ...given, ...tags })).then(() => sendNothing(call)),
  ),
  route("DELETE /workspaces/:workspace/relationships/tags", "admin", inWorkspace, (call) =>
    editTags(call, (tags, given) =>
      Object.fromEntries(Object.entries(tags).filter(([key]) => !Object.hasOwn(given, key))),
    ).then(() => sendNothing(call)),
  ),
];

export function workspaceResource(workspace: Workspace, token: Token): Resource {
  const { id, organization, lockHolder, lockRunId, latestRunId, drift } = workspace;
  const [canRead, canPlan, canApply, isAdmin] = (["read", "plan", "apply", "admin"] as const).map((role) =>
    may(token, role, { workspace }),
  );
  const permissions = {
    "can-read-settings": canRead,
    "can-read-variable": canRead,
    "can-read-state-versions": true,
    "can-queue-run": canPlan,
    "can-queue-apply": canApply,
    "can-queue-destroy": canApply,
    "can-lock": canApply,
    "can-unlock": canApply,
    "can-update": isAdmin,
    "can-update-variable": isAdmin,
    "can-force-unlock": isAdmin,
    "can-destroy": isAdmin,
    "can-force-delete": isAdmin,
  };
  const attributes = {
    name: workspace.name,
    description: workspace.description,
    "execution-mode": workspace.executionMode,
    operations: workspace.executionMode === "remote",
    "auto-apply": workspace.autoApply,
    "working-directory": workspace.workingDirectory,
    "terraform-version": workspace.terraformVersion,
    dialect: workspace.dialect,
    "global-remote-state": workspace.sharesState,
    "assessments-enabled": workspace.driftIntervalSeconds > 0,
    "drift-interval-seconds": workspace.driftIntervalSeconds,
    drift: drift && {
      status: drift.status,
      "checked-at": drift.checkedAt,
      "run-id": drift.runId,
      addresses: drift.addresses,
    },
    "tag-names": Object.keys(workspace.tags),
    "resource-count": workspace.resourceCount,
    "structured-run-output-enabled": false,
    locked: lockHolder !== null,
    "locked-by": lockHolder,
    "locked-reason": workspace.lockReason,
    "created-at": workspace.createdAt,
    permissions,
  };
  const relationships = {
    organization: link("organizations", organization),
    project: link("projects", workspace.projectId),
    // Clients report a manual lock when the workspace is locked and its current run is pending.
    "current-run": link("runs", lockRunId ?? latestRunId),
    "current-state-version": link("state-versions", workspace.stateVersionId),
  };
  return { type: "workspaces", id, attributes, relationships };
}

function sendWorkspace(call: Call, workspace: Workspace): Response {
  return send(call, workspaceResource(workspace, call.token));
}

function filterOf({ http: { req } }: Call): WorkspaceFilter {
  const tagged = Object.entries(req.query())
    .filter(([name]) => /^filter\[tagged]\[\d+]\[key]$/.test(name))
    .map(([name, key]) => [key, req.query(name.replace(/\[key]$/, "[value]")) ?? ""] as const);
  return {
    namePart: req.query("search[name]"),
    projectId: req.query("filter[project][id]"),
    tagNames: [...(req.query("search[tags]")?.match(/[^,]+/g) ?? []), ...tagged.map(([key]) => key)],
    tagValues: Object.fromEntries(tagged.filter(([, value]) => value !== "")),
    isDrifted: req.query("filter[drifted]") === "true",
  };
}

async function update(call: WorkspaceCall): Promise<Response> {
  const { database, workspace } = call;
  const given = await readResource(call, workspaceShape);
  const settings = {
    ...settingsOf(given, workspace),
    projectId: given.project,
    tags: given["tag-bindings"] ?? given.tags,
  };
  return sendWorkspace(call, await configureWorkspace(database, workspace, settings));
}

async function remove(call: WorkspaceCall, force: boolean): Promise<Response> {
  await call.database.transaction((transaction) => deleteWorkspace(transaction, call.workspace.id, force));
  return sendNothing(call);
}

async function unlock(call: WorkspaceCall, force: boolean): Promise<Response> {
  const { database, workspace, token } = call;
  return sendWorkspace(call, await database.transaction((each) => unlockWorkspace(each, workspace.id, token, force)));
}

/** Some clients wrap the reason in a resource. */
async function readReason(call: Call): Promise<string> {
  const holder = z.object({ reason: z.string().max(1000).nullish() });
  const { reason, data } = await readDocument(
    call,
    holder.extend({ data: z.object({ attributes: holder.optional() }).optional() }),
  );
  return reason ?? data?.attributes?.reason ?? "";
}

type Tags = Workspace["tags"];

async function editTags(call: WorkspaceCall, edit: (tags: Tags, given: Tags) => Tags): Promise<Workspace> {
  const given = await readDocument(call, tagList);
  return call.database.transaction(async (transaction) => {
    const workspace = await workspaceForUpdate(transaction, call.workspace.id);
    return configureWorkspace(transaction, workspace, { tags: edit(workspace.tags, given) });
  });
}

function sendTags(call: Call, { id, tags }: Workspace): Response {
  return sendList(call, Object.entries(tags), ([key, value]) => ({
    type: "tag-bindings",
    id: `${id}-${key}`,
    attributes: { key, value },
  }));
}
