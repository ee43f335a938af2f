import { invariant } from "@landform/diagnostics";
import { declaredOptions } from "landform/internal";
import type { Store } from "../database/database.js";
import { dialectConflict } from "../dialect-names.js";
import { type CliArguments, readCliArguments } from "../environment/cli-arguments.js";
import { runVariables, variableProblem } from "../environment/special-variables.js";
import { secretsIn } from "../environment/variable-secrets.js";
import type { RunOptions, Task, TaskVariable } from "../job/protocol.js";
import { hasAutoApply, objectionToAutoApply } from "../runs/auto-apply.js";
import type { Claim } from "../runs/claim.js";
import { variablesOfRun } from "../runs/frozen-variables.js";
import { recordFetch } from "../store/audit-events.js";
import { findConfiguration } from "../store/configurations.js";
import { listKnownHosts } from "../store/known-hosts.js";
import { listPolicies } from "../store/policies.js";
import { findProject } from "../store/projects.js";
import { findLink } from "../store/repository-links.js";
import { memberOfRun } from "../store/run-groups.js";
import { readRunVariables } from "../store/runs.js";
import { publishedUrl } from "../store/settings.js";
import { readSshKey } from "../store/ssh-keys.js";
import { issueToken } from "../store/tokens.js";
import type { Variable } from "../store/variables.js";
import { settingOf } from "../store/workspace-settings.js";
import { issueIdentities } from "./issue-identities.js";
import { sharedSecretOutputs } from "./shared-secrets.js";

/** Collect what a job needs. An apply gets the policies of its own time, not of the plan's. */
export async function buildTask(store: Store, claim: Claim, jobTimeoutMs: number): Promise<Task> {
  const { action, run, workspace } = claim;
  const { frozen: own, present } = await variablesOfRun(store, run.id, workspace);
  const stored = (source: "workspace" | "priority"): readonly TaskVariable[] =>
    own
      .filter(({ category, hasPriority }) => category === "terraform" && hasPriority === (source === "priority"))
      .map(({ key, value, isHcl }) => ({ source, key, value, isHcl }));
  const ofRun = (await readRunVariables(store, run.id)).map(
    (each): TaskVariable => ({ source: "run", ...each, isHcl: true }),
  );
  const variables = [...stored("workspace"), ...ofRun, ...stored("priority")];
  const env = Object.fromEntries(
    own.filter(({ category }) => category === "env").map(({ key, value }) => [key, value]),
  );
  const token = await issueRunToken(store, claim, jobTimeoutMs);
  const { host, origin } = new URL(await publishedUrl(store));
  const { forgeUrl } = (await findLink(store, workspace.id)) ?? {};
  const sshKey = await readSshKey(store, workspace.sshKeyId ?? "");
  const project = await findProject(store, workspace.projectId);
  invariant(project !== undefined, "a workspace has a project");
  const { identities, problems } = await issueIdentities(store, { ...claim, project }, env, jobTimeoutMs);
  const { ingress } = (await findConfiguration(store, run.configurationId)) ?? {};
  for (const repository of ingress?.submoduleRepositories ?? [])
    await recordFetch(store, { runId: run.id, workspace }, repository, "fetched");
  const refused = [
    ...Object.entries(env).map(([key, value]) => variableProblem(key, value)),
    dialectConflict(run.options, env.LANDFORM_DIALECT),
  ].filter((problem) => problem !== undefined);
  const planArguments = readCliArguments(env, "plan");
  // A client could not render the second plan that the log of an interrupted apply has.
  const isStructured = workspace.hasStructuredLogs && !run.options.needsTextLog && ["plan", "apply"].includes(action);
  // A variable may have been marked as sensitive since the run was created.
  const sensitive = [...own, ...present].filter(({ isSensitive }) => isSensitive);
  const isCompared = Boolean(ingress) || (await memberOfRun(store, run.id)) !== undefined;
  return {
    action,
    ...(await holdOf(store, claim)),
    keepsFiles: run.kind === "apply" && run.options.round?.remainder !== undefined,
    isUnlocked: workspace.lockRunId !== run.id,
    keepsPlan: run.kind === "apply" || run.kind === "saved",
    keepsReview: isCompared && run.kind !== "drift",
    host,
    organization: workspace.organization,
    workspace: workspace.name,
    workingDirectory: workspace.workingDirectory,
    options: withArguments(claim, planArguments),
    cliArguments: action === "plan" ? planArguments : readCliArguments(env, "apply"),
    problems: refused.length > 0 ? refused : problems,
    identities,
    outputFormat: isStructured ? "json" : "text",
    variables,
    env: { TFE_HOSTNAME: host, ...env, ...runVariables({ run, workspace, project, ingress }) },
    secrets: [
      token,
      ...(sshKey === undefined ? [] : [sshKey]),
      ...identities.map((each) => each.token),
      ...new Set(sensitive.flatMap(secretsIn)),
    ],
    secretVariables: sensitive.flatMap(inputsSetBy),
    secretOutputs: await sharedSecretOutputs(store, workspace),
    policies: run.kind === "drift" ? [] : await listPolicies(store, workspace.organization),
    workspaceTags: {
      ...Object.fromEntries(workspace.tagNames.map((name) => [name, ""])),
      ...project.tags,
      ...workspace.tags,
    },
    sshKey,
    knownHosts: (await listKnownHosts(store, workspace.organization)).map(({ value }) => value),
    gitRelay: forgeUrl === undefined ? undefined : { forgeUrl, url: `${origin}/git/`, token },
    credentials: { [host]: { token } },
  };
}

/** The plan after an interruption may include deferred changes. Only an approval in advance covers those. */
async function holdOf(
  store: Store,
  { action, run, workspace }: Claim,
): Promise<Pick<Task, "holdReason" | "holdsOnlyDeferred">> {
  if (run.holdReason !== null) return { holdReason: run.holdReason };
  if (action !== "continue" || run.options.round?.remainder === undefined) return {};
  const coversAllRounds =
    hasAutoApply(run, workspace, await memberOfRun(store, run.id)) &&
    !workspace.isRestored &&
    !settingOf(workspace, "hold-destructive-plans") &&
    run.options.round.omittedFiles === undefined &&
    (await objectionToAutoApply(store, run, workspace)) === undefined;
  if (coversAllRounds) return {};
  const holdReason =
    "The apply was interrupted, and its approval does not cover the changes that were deferred. Review the new plan and its warnings.";
  return { holdReason, holdsOnlyDeferred: true };
}

/** The run's own options win. A drift check must refresh, and a requested replacement is no drift. */
export function withArguments({ run: { kind, options } }: Claim, added: CliArguments): RunOptions {
  const { replace: requested = [], minimalRefresh, ...planning } = declaredOptions(added, ["plan"]);
  const { targets = [], excludes = [], refresh = true, rounds } = planning;
  // A later round has those replacements that are left among its own.
  const replace = options.round?.previousRunId === undefined ? requested : [];
  // Such a client gets the plan that it would make alone, which leaves nothing to another round.
  const isSingleRound = options.round?.mustBeLast === true && kind !== "speculative";
  return {
    ...planning,
    ...options,
    rounds: isSingleRound ? false : (options.rounds ?? rounds),
    targets: [...options.targets, ...targets],
    ...(excludes.length > 0 && { excludes: [...(options.excludes ?? []), ...excludes] }),
    ...(kind !== "drift" && { replace: [...options.replace, ...replace], refresh: options.refresh && refresh }),
    ...(kind !== "drift" && minimalRefresh && { minimalRefresh }),
  };
}

/** A token with which `terraform_remote_state` reads shared states. It is deleted when the job ends. */
async function issueRunToken(store: Store, { run, workspace }: Claim, jobTimeoutMs: number): Promise<string> {
  const grant = { role: "state", organization: workspace.organization, workspaceId: null } as const;
  const expiresAt = new Date(Date.now() + jobTimeoutMs);
  const { secret } = await issueToken(store, { ...grant, name: run.id, runId: run.id, expiresAt });
  return secret;
}

function inputsSetBy({ category, key, value }: Variable): readonly string[] {
  if (category === "terraform") return [key];
  if (key.startsWith("TF_VAR_")) return [key.slice("TF_VAR_".length)];
  const { variables = [] } = readCliArguments({ [key]: value }, "plan");
  return variables.flatMap((each) => (typeof each === "string" ? [] : [each.name]));
}
