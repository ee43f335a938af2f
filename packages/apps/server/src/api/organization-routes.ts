import { z } from "zod";
import { noteUnused } from "../http/audit-trail.js";
import { anyToken, organizationMember, wholeOrganization, wholeServer } from "../http/finders.js";
import { type AuthenticatedRequest, matchesSearch, type Route, route } from "../http/route.js";
import { endRestoreHold } from "../runs/end-restore-hold.js";
import type { Changes } from "../store/changes.js";
import {
  createOrganization,
  deleteOrganization,
  listOrganizations,
  type Organization,
  type OrganizationSettings,
  updateOrganization,
} from "../store/organizations.js";
import { passOnExecutionModes } from "../store/projects.js";
import { chosenPool } from "./chosen-pool.js";
import { fixedSwitches, organizationResource, organizationSwitches } from "./organization-resources.js";
import { linkedId, named, only, pick, readResource, switchable } from "./read-document.js";
import { send, sendList, sendNothing } from "./send.js";
import { executionMode } from "./workspace-settings.js";

/** Minutes. Sessions end after twelve hours, which meets any longer limit. */
const sessionLimit = z.number().min(720, "Sessions on this server last 720 minutes").optional();

/** These are stored and shown again, so that a client that manages them plans no change. */
const notes = {
  email: z.string().max(255).optional(),
  "session-timeout": sessionLimit,
  "session-remember": sessionLimit,
  ...Object.fromEntries(Object.keys(organizationSwitches).map((name) => [name, switchable])),
};

const attributes = {
  ...notes,
  name: z.string().optional(),
  "default-execution-mode": executionMode,
  "allow-force-delete-workspaces": switchable,
  "collaborator-auth-policy": only("password", "Require a second factor at your identity provider"),
  "user-tokens-enabled": only(true),
  "enforce-hyok": only(false),
  "max-ttl-enabled": only(false),
};

const path = "/organizations/:organization";

export const organizationRoutes: readonly Route[] = [
  route("GET /organizations?q", "read", anyToken, async (request) => {
    const all = await listOrganizations(request.database, request.token);
    const found = all.filter(({ name, notes: { email } }) => matchesSearch(request, name, `${email ?? ""}`));
    return sendList(request, found, (record) => organizationResource(record, request.token));
  }),
  route("POST /organizations", "own", wholeServer, async (request) => {
    const settings = await readSettings(request);
    const record = await createOrganization(request.database, named(settings.name, "An organization"), settings);
    request.trail.organization = record.name;
    return send(request, organizationResource(record, request.token), 201);
  }),
  route(`GET ${path}`, "read", organizationMember, (request) =>
    send(request, organizationResource(request.record, request.token)),
  ),
  route(`PATCH ${path}`, "own", wholeOrganization, async (request) => {
    const settings = await readSettings(request, request.record);
    const record = await request.database.transaction(async (transaction) => {
      const updated = await updateOrganization(transaction, request.record, settings);
      await passOnExecutionModes(transaction, updated.name);
      return updated;
    });
    return send(request, organizationResource(record, request.token));
  }),
  route(`DELETE ${path}`, "own", wholeOrganization, (request) =>
    deleteOrganization(request.database, request.record).then(() => sendNothing(request)),
  ),
  route(`POST ${path}/actions/end-restore`, "own", wholeOrganization, async (request) => {
    await request.database.transaction((transaction) => endRestoreHold(transaction, request.organization));
    return sendNothing(request);
  }),
  route(`GET ${path}/entitlement-set`, "see", organizationMember, (request) =>
    send(request, {
      type: "entitlement-sets",
      id: request.organization,
      attributes: {
        operations: true,
        "state-storage": true,
        teams: true,
        agents: true,
        "private-module-registry": true,
        "vcs-integrations": true,
        sso: request.identityProvider !== undefined,
      },
    }),
  ),
];

async function readSettings(
  request: AuthenticatedRequest,
  before?: Organization,
): Promise<Changes<OrganizationSettings>> {
  const given = await readResource(request, {
    attributes,
    relationships: { "default-agent-pool": linkedId.optional() },
  });
  const asked = pick(given, notes);
  noteUnused(
    request.trail,
    fixedSwitches.filter((name) => asked[name] === !organizationSwitches[name]),
  );
  const { "default-agent-pool": id, "default-execution-mode": mode = id ? before?.executionMode : undefined } = given;
  return {
    name: given.name,
    executionMode: mode,
    poolId: await chosenPool(request.database, {
      organization: before?.name ?? "",
      mode,
      id,
      present: before?.poolId ?? null,
    }),
    allowsForceDelete: given["allow-force-delete-workspaces"],
    notes: { ...before?.notes, ...asked },
  };
}
