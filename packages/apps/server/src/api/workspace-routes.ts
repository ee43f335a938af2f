import { z } from "zod";
import type { Store, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type InWorkspace, inProject, inWorkspace, organizationMember } from "../http/finders.js";
import { pageRequest, validated } from "../http/input.js";
import { type AuthenticatedRequest, demand, queryList, type Route, route } from "../http/route.js";
import { deleteWorkspace } from "../runs/delete-workspace.js";
import { recoverWorkspace } from "../runs/interrupted-apply.js";
import { lockWorkspace, unlockWorkspace } from "../runs/locks.js";
import type { Changes } from "../store/changes.js";
import { findOrganization } from "../store/organizations.js";
import type { Project } from "../store/projects.js";
import { listWorkspaces, type WorkspaceFilter, workspaceOrders } from "../store/workspace-list.js";
import {
  configureWorkspace,
  createWorkspace,
  type Workspace,
  type WorkspaceSettings,
  workspaceForUpdate,
} from "../store/workspaces.js";
import { saveWithLink } from "../vcs/connect-workspace.js";
import { checkPoolAllows, chosenPool } from "./chosen-pool.js";
import { vcsRepo } from "./forge-resources.js";
import { linkedId, named, readDocument, readResource } from "./read-document.js";
import { send, sendNothing, sendPage } from "./send.js";
import { tagBindings, tagNames } from "./tags.js";
import { workspaceResource, workspaceResources } from "./workspace-resources.js";
import { settingsOf, workspaceAttributes } from "./workspace-settings.js";

type WorkspaceCall = AuthenticatedRequest & InWorkspace;

const workspaceShape = {
  attributes: { ...workspaceAttributes, "vcs-repo": vcsRepo },
  relationships: { project: linkedId.optional(), tags: tagNames.optional(), "tag-bindings": tagBindings.optional() },
};

const filters = [
  "search[name]&search[wildcard-name]&search[tags]&search[exclude-tags]&sort",
  "filter[tagged]*&filter[project][id]&filter[current-run][status]&filter[drifted]&filter[behind]",
  // By mistake, go-tfe sends a Go value under this name next to `filter[tagged]`.
  "TagBindings",
].join("&");

/** The project of a new workspace is in the request's body. */
async function inRequestedProject(request: AuthenticatedRequest) {
  const found = await organizationMember(request);
  if (found === undefined) return undefined;
  demand(request, "see", found);
  const given = await readResource(request, workspaceShape);
  const project = await projectOf(request, found.organization, given.project ?? found.record.defaultProjectId);
  return { project, given };
}

export const workspaceRoutes: readonly Route[] = [
  route(`GET /organizations/:organization/workspaces?${filters}`, "see", organizationMember, async (request) => {
    const { database, organization, token: holder } = request;
    const page = await listWorkspaces(database, { organization, holder }, filterOf(request), pageRequest(request));
    return sendPage(request, page, (items) => workspaceResources(request, items));
  }),
  route("POST /organizations/:organization/workspaces", "create-workspaces", inRequestedProject, async (request) => {
    const { database, given, project } = request;
    const settings = await readSettings(
      database,
      request,
      { organization: project.organization, projectId: project.id },
      given,
    );
    const name = named(given.name, "A workspace");
    const workspace = await saveWithLink(database, { organization: project.organization }, given["vcs-repo"], (each) =>
      createWorkspace(each, project, { ...settings, name }),
    );
    database.restoreWatch.noteWorkspace();
    return send(request, workspaceResource(request, workspace), 201);
  }),
  ...(["/organizations/:organization/workspaces/:workspace", "/workspaces/:workspace"] as const).flatMap((path) => [
    route(`GET ${path}`, "see", inWorkspace, (request) => sendWorkspace(request, request.workspace)),
    route(`PATCH ${path}`, "admin", inWorkspace, update),
    route(`DELETE ${path}`, "delete", inWorkspace, (request) => remove(request, true)),
    route(`POST ${path}/actions/safe-delete`, "delete", inWorkspace, (request) => remove(request, false)),
  ]),
  route("POST /workspaces/:workspace/actions/lock", "lock", inWorkspace, async (request) => {
    const reason = await readReason(request);
    // The client is about to read and replace the state, so that must have all that a run has journaled.
    const locked = await request.database.transaction(async (each) =>
      recoverWorkspace(each, await lockWorkspace(each, request.workspace.id, request.token, reason)),
    );
    return sendWorkspace(request, locked);
  }),
  route("POST /workspaces/:workspace/actions/unlock", "lock", inWorkspace, (request) => unlock(request, false)),
  route("POST /workspaces/:workspace/actions/force-unlock", "admin", inWorkspace, (request) => unlock(request, true)),
];

function sendWorkspace(request: AuthenticatedRequest, workspace: Workspace): Promise<Response> {
  return send(request, workspaceResource(request, workspace));
}

const choices = z.object({
  sort: z.enum(workspaceOrders).optional(),
  "filter[drifted]": z.literal("true").optional(),
  "filter[behind]": z.literal("true").optional(),
});

function filterOf(request: AuthenticatedRequest): WorkspaceFilter {
  const { req } = request.http;
  const { sort: order, "filter[drifted]": drifted, "filter[behind]": behind } = validated(choices, req.query());
  const tagged = taggedIn(req.query());
  if (tagged.length === 0 && req.query("TagBindings"))
    throw new RequestError(422, "TagBindings filters nothing. Give filter[tagged][N][key].");
  return {
    namePart: req.query("search[name]"),
    namePattern: req.query("search[wildcard-name]"),
    projectId: req.query("filter[project][id]"),
    tagNames: [...queryList(request, "search[tags]"), ...tagged.map(([key]) => key)],
    excludedTagNames: queryList(request, "search[exclude-tags]"),
    tagValues: tagged.filter(([, value]) => value !== ""),
    runStatuses: queryList(request, "filter[current-run][status]"),
    isDrifted: drifted !== undefined,
    status: behind && "behind",
    order,
  };
}

/** The keys and values of `filter[tagged]`. An empty value stands for any. */
function taggedIn(
  query: Readonly<Record<string, string | undefined>>,
): readonly (readonly [key: string, value: string])[] {
  return Object.keys(query)
    .filter((name) => name.startsWith("filter[tagged]"))
    .flatMap((name) => {
      const [, entry, member] = /^(filter\[tagged]\[\d+])\[(key|value)]$/.exec(name) ?? [];
      const key = query[`${entry}[key]`];
      if (entry === undefined || !key)
        throw new RequestError(422, `${name}: Give filter[tagged][N][key], and optionally filter[tagged][N][value].`);
      return member === "key" ? [[key, query[`${entry}[value]`] ?? ""] as const] : [];
    });
}

async function projectOf(request: AuthenticatedRequest, organization: string, id: string): Promise<Project> {
  const { project } = (await inProject(request, id)) ?? {};
  if (project?.organization === organization) return project;
  throw new RequestError(422, `${organization} has no project with the ID ${id}.`);
}

async function readSettings(
  store: Store,
  { token }: AuthenticatedRequest,
  { organization, projectId }: Pick<Workspace, "organization" | "projectId">,
  given: z.infer<z.ZodObject<typeof workspaceShape.attributes & typeof workspaceShape.relationships>>,
  before?: Workspace,
): Promise<Changes<WorkspaceSettings>> {
  const settings = settingsOf(given, before);
  const mode = settings.inheritsExecutionMode ? null : settings.executionMode;
  const poolId = await chosenPool(store, {
    organization,
    mode,
    id: mode === null ? null : given["agent-pool-id"],
    present: before?.poolId ?? null,
  });
  if (poolId && poolId !== before?.poolId)
    await checkPoolAllows(store, token, poolId, { kind: "workspace", id: before?.id, projectId });
  return { ...settings, poolId, tagNames: given.tags, tags: given["tag-bindings"] };
}

async function update(request: WorkspaceCall): Promise<Response> {
  const { database, workspace } = request;
  const given = await readResource(request, workspaceShape);
  const movedTo = given.project === workspace.projectId ? undefined : given.project;
  // Another project brings its variable sets, and with them its credentials.
  for (const id of movedTo === undefined ? [] : [workspace.projectId, movedTo])
    demand(request, "move-workspaces", { project: await projectOf(request, workspace.organization, id) });
  const configure = async (transaction: Transaction): Promise<Workspace> => {
    // Another request may have changed the workspace since this one read it, and its changes must stay.
    const present = await workspaceForUpdate(transaction, workspace.id);
    if (movedTo !== undefined && ![workspace.projectId, movedTo].includes(present.projectId))
      throw new RequestError(409, "The workspace has just been moved to another project. Check it, and try again.");
    const projectId = movedTo ?? present.projectId;
    const settings = await readSettings(transaction, request, { ...present, projectId }, given, present);
    return configureWorkspace(transaction, present, { ...settings, projectId });
  };
  const saved = await saveWithLink(database, workspace, given["vcs-repo"], configure);
  if (saved.name !== workspace.name) database.restoreWatch.noteWorkspace();
  return sendWorkspace(request, saved);
}

async function remove(request: WorkspaceCall, force: boolean): Promise<Response> {
  const { database, token, workspace } = request;
  const { organization, resourceCount } = workspace;
  if (force && resourceCount > 0 && token.role === "member")
    if (!(await findOrganization(database, organization))?.allowsForceDelete) demand(request, "own", { organization });
  await database.transaction((transaction) => deleteWorkspace(transaction, workspace.id, force));
  return sendNothing(request);
}

async function unlock(request: WorkspaceCall, force: boolean): Promise<Response> {
  const { database, workspace, token } = request;
  return sendWorkspace(
    request,
    await database.transaction((each) => unlockWorkspace(each, workspace.id, token, force)),
  );
}

/** Some clients wrap the reason in a resource. */
async function readReason(request: AuthenticatedRequest): Promise<string> {
  const holder = z.object({ reason: z.string().max(1000).nullish() });
  const { reason, data } = await readDocument(
    request,
    holder.extend({ data: z.object({ attributes: holder.optional() }).optional() }),
  );
  return reason ?? data?.attributes?.reason ?? "";
}
