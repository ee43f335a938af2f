import { z } from "zod";
import { anyToken, organizationMember, wholeOrganization, wholeServer } from "../http/finders.js";
import { matchesSearch, type Route, route } from "../http/route.js";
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
import { organizationResource } from "./organization-resources.js";
import { named, only, pick, readResource, switchable } from "./read-document.js";
import { send, sendList, sendNothing } from "./send.js";
import { executionMode } from "./workspace-settings.js";

/** This server sends no mail. */
const notes = { email: z.string().max(255).optional() };

const attributes = {
  ...notes,
  name: z.string().optional(),
  "default-execution-mode": executionMode,
  "allow-force-delete-workspaces": switchable,
  // A pull request gets one status for all its workspaces, and a new commit cancels the plans of the last.
  "aggregated-commit-status-enabled": only(true),
  "send-passing-statuses-for-untriggered-speculative-plans": only(false),
  "speculative-plan-management-enabled": only(true),
  "cost-estimation-enabled": only(false),
  "stacks-enabled": only(false),
  "collaborator-auth-policy": only("password"),
  "user-tokens-enabled": only(true),
  "assessments-enforced": only(false),
  "enforce-hyok": only(false),
  "max-ttl-enabled": only(false),
  "registry-monorepo-support-enabled": only(false),
};

/**
 * Nearly all of go-tfe's tests create an organization with these features, so that request gets a warning and not a 422.
 * The `tfe` provider sets them in an update, which is refused.
 */
const missingFeatures = { "cost-estimation-enabled": switchable, "stacks-enabled": switchable };

const newAttributes = { ...attributes, ...missingFeatures };

const path = "/organizations/:organization";

export const organizationRoutes: readonly Route[] = [
  route("GET /organizations?q", "read", anyToken, async (request) => {
    const all = await listOrganizations(request.database, request.token);
    const found = all.filter(({ name, notes: { email } }) => matchesSearch(request, name, `${email ?? ""}`));
    return sendList(request, found, (record) => organizationResource(record, request.token));
  }),
  route("POST /organizations", "own", wholeServer, async (request) => {
    const given = await readResource(request, { attributes: newAttributes, relationships: {} });
    const record = await createOrganization(request.database, named(given.name, "An organization"), settingsOf(given));
    request.trail.organization = record.name;
    for (const [attribute, isAsked] of Object.entries(pick(given, missingFeatures)))
      if (isAsked)
        request.trail.warnings.push({ attribute, outcome: "not turned on", reason: "this server lacks that feature" });
    return send(request, organizationResource(record, request.token), 201);
  }),
  route(`GET ${path}`, "read", organizationMember, (request) =>
    send(request, organizationResource(request.record, request.token)),
  ),
  route(`PATCH ${path}`, "own", wholeOrganization, async (request) => {
    const given = await readResource(request, { attributes, relationships: {} });
    const record = await request.database.transaction(async (transaction) => {
      const updated = await updateOrganization(transaction, request.record, settingsOf(given, request.record));
      await passOnExecutionModes(transaction, updated.name);
      return updated;
    });
    return send(request, organizationResource(record, request.token));
  }),
  route(`DELETE ${path}`, "own", wholeOrganization, (request) =>
    deleteOrganization(request.database, request.record).then(() => sendNothing(request)),
  ),
  route(`GET ${path}/entitlement-set`, "see", organizationMember, (request) =>
    send(request, {
      type: "entitlement-sets",
      id: request.organization,
      attributes: {
        operations: true,
        "state-storage": true,
        teams: true,
        "vcs-integrations": true,
        sso: request.identityProvider !== undefined,
      },
    }),
  ),
];

function settingsOf(
  given: z.infer<z.ZodObject<typeof newAttributes>>,
  before?: Organization,
): Changes<OrganizationSettings> {
  return {
    name: given.name,
    executionMode: given["default-execution-mode"],
    allowsForceDelete: given["allow-force-delete-workspaces"],
    notes: { ...before?.notes, ...pick(given, notes) },
  };
}
