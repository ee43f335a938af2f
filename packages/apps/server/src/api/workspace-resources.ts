import { type AuthenticatedRequest, demand, existing } from "../http/route.js";
import { behindReasons } from "../runs/behind/reasons.js";
import { may } from "../security/access.js";
import type { Permission } from "../security/permissions.js";
import { findProject } from "../store/projects.js";
import { findLinks } from "../store/repository-links.js";
import { type WorkspaceDetails, workspaceDetails } from "../store/workspace-details.js";
import { settingOf, settingValues } from "../store/workspace-settings.js";
import { effectiveDriftSeconds, type Workspace } from "../store/workspaces.js";
import { vcsRepoAttribute } from "./forge-resources.js";
import { link, links, type Resource } from "./resource.js";
import { outputResources } from "./state-resources.js";
import { effectiveBindingResources } from "./tags.js";

export async function workspaceResource(request: AuthenticatedRequest, workspace: Workspace): Promise<Resource> {
  return existing((await workspaceResources(request, [workspace]))[0]);
}

export async function workspaceResources(
  request: AuthenticatedRequest,
  workspaces: readonly Workspace[],
): Promise<readonly Resource[]> {
  const details = await workspaceDetails(request.database, workspaces);
  const linked = new Map(
    (await findLinks(request.database, [...details.keys()])).map((each) => [each.workspaceId, each]),
  );
  const readable = workspaces.filter((workspace) => may(request.token, "read", { workspace }));
  const reasons = await behindReasons(request.database, readable, request.token);
  return workspaces.map((workspace) => {
    const [resource, found] = [resourceOf(request, workspace, details.get(workspace.id)), linked.get(workspace.id)];
    const repository = { "vcs-repo": found ? vcsRepoAttribute(found, request.url) : null };
    // Unless it has been turned off, merges start runs.
    const defaults = { "queue-all-runs": settingOf(workspace, "queue-all-runs") ?? found !== undefined };
    const behind = workspace.behind && {
      reason: reasons.get(workspace.id) ?? null,
      "commit-sha": workspace.behind.commit,
      "has-changed-inputs": workspace.behind.outputs.length > 0,
      "is-catching-up": workspace.behind.isCatchingUp,
    };
    return { ...resource, attributes: { ...resource.attributes, ...defaults, ...repository, behind } };
  });
}

export async function effectiveBindings(
  { database }: AuthenticatedRequest,
  { id, tags, projectId }: Workspace,
): Promise<readonly Resource[]> {
  return effectiveBindingResources(id, tags, await findProject(database, projectId));
}

function resourceOf(request: AuthenticatedRequest, workspace: Workspace, details?: WorkspaceDetails): Resource {
  const { id, name, organization, lockRunId, lockTokenId, latestRunId, stateVersionId } = workspace;
  const can = (permission: Permission): boolean => may(request.token, permission, { workspace });
  return {
    type: "workspaces",
    id,
    attributes: {
      ...attributesOf(workspace),
      "has-journal": details?.hasJournal ?? false,
      "records-moves": true,
      permissions: permissionsOf(can),
      actions: { "is-destroyable": true },
    },
    relationships: {
      organization: link("organizations", organization),
      project: link("projects", workspace.projectId),
      "agent-pool": link("agent-pools", workspace.poolId),
      "ssh-key": link("ssh-keys", workspace.sshKeyId),
      // Clients report a manual lock when the workspace is locked and its current run is pending.
      "current-run": link("runs", lockRunId ?? latestRunId),
      "current-state-version": link("state-versions", stateVersionId),
      "current-configuration-version": link("configuration-versions", details?.configurationId),
      "locked-by": lockRunId === null ? link("users", lockTokenId) : link("runs", lockRunId),
      vars: links("vars", can("read-variables") ? (details?.variableIds ?? []) : []),
    },
    links: {
      self: `/api/v2/organizations/${organization}/workspaces/${name}`,
      "self-html": `/app/${organization}/workspaces/${name}`,
    },
    onRequest: {
      "effective-tag-bindings": () => effectiveBindings(request, workspace),
      outputs() {
        demand(request, "read-outputs", { workspace });
        return outputResources(request, stateVersionId, { hidesSecrets: true, type: "workspace-outputs" });
      },
    },
  };
}

function attributesOf(workspace: Workspace): object {
  const { drift, lockHolder } = workspace;
  const hasOwnMode = !workspace.inheritsExecutionMode;
  return {
    ...settingValues(workspace),
    source: "tfe-api",
    "execution-mode": workspace.executionMode,
    "setting-overwrites": { "execution-mode": hasOwnMode, "agent-pool": hasOwnMode },
    operations: workspace.executionMode !== "local",
    // This one ignores `assessments-enforced`, so that a client that manages it plans no change.
    "assessments-enabled": workspace.driftIntervalSeconds > 0,
    "drift-interval-seconds": effectiveDriftSeconds(workspace),
    drift: drift && {
      status: drift.status,
      "checked-at": drift.checkedAt,
      "run-id": drift.runId,
      addresses: drift.addresses,
    },
    "tag-names": workspace.tagNames,
    "resource-count": workspace.resourceCount,
    "workspace-kpis-runs-count": workspace.runCount,
    locked: lockHolder !== null,
    "locked-by": lockHolder,
    "locked-reason": workspace.lockReason,
    "created-at": workspace.createdAt,
  };
}

function permissionsOf(can: (permission: Permission) => boolean): object {
  return {
    "can-read-settings": can("read"),
    "can-read-variable": can("read-variables"),
    "can-read-state-versions": can("read-state"),
    "can-read-state-outputs": can("read-outputs"),
    "can-queue-run": can("plan"),
    "can-queue-apply": can("apply"),
    "can-queue-destroy": can("apply"),
    "can-lock": can("lock"),
    "can-unlock": can("lock"),
    "can-update": can("admin"),
    "can-update-variable": can("write-variables"),
    "can-force-unlock": can("admin"),
    "can-destroy": can("delete"),
    "can-force-delete": can("delete"),
  };
}
