import type { Store } from "../database/database.js";
import type { Task, TaskVariable } from "../job/protocol.js";
import type { Claim } from "../runs/claim.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import { listPolicies } from "../store/policies.js";
import { readRunVariables } from "../store/runs.js";
import { publishedUrl } from "../store/settings.js";
import { issueToken } from "../store/tokens.js";
import type { Variable } from "../store/variables.js";
import type { WorkerSettings } from "./settings.js";

/** Collect what a job needs. An apply gets the environment variables and policies of its own time, not of the plan's. */
export async function buildTask(store: Store, claim: Claim, settings: WorkerSettings): Promise<Task> {
  const { action, run, workspace } = claim;
  const own = await effectiveVariables(store, workspace);
  const stored = (source: "workspace" | "priority"): readonly TaskVariable[] =>
    own
      .filter(({ category, hasPriority }) => category === "terraform" && hasPriority === (source === "priority"))
      .map(({ key, value, isHcl }) => ({ source, key, value, isHcl }));
  const ofRun = (await readRunVariables(store, run.id)).map(
    (each): TaskVariable => ({ source: "run", ...each, isHcl: true }),
  );
  const variables = [...stored("workspace"), ...ofRun, ...stored("priority")];
  const env = own.filter(({ category }) => category === "env").map(({ key, value }) => [key, value] as const);
  const token = await issueRunToken(store, claim, settings);
  return {
    action,
    isUnlocked: workspace.lockRunId !== run.id,
    keepsPlan: run.kind === "apply" || run.kind === "saved",
    workspace: workspace.name,
    workingDirectory: workspace.workingDirectory,
    options: run.options,
    variables,
    env: { TFC_RUN_ID: run.id, TFC_WORKSPACE_NAME: workspace.name, ...Object.fromEntries(env) },
    secrets: [token, ...own.filter(({ isSensitive }) => isSensitive).flatMap(secretsIn)],
    policies: run.kind === "drift" ? [] : await listPolicies(store, workspace.organization),
    cliConfig: settings.cliConfig,
    credentials: { [new URL(await publishedUrl(store)).host]: { token } },
  };
}

/** A token with which `terraform_remote_state` reads shared states. It is deleted when the job ends. */
async function issueRunToken(
  store: Store,
  { run, workspace }: Claim,
  { jobTimeoutMs }: WorkerSettings,
): Promise<string> {
  const grant = { role: "state", organization: workspace.organization, workspaceId: null } as const;
  const expiresAt = new Date(Date.now() + jobTimeoutMs);
  const { secret } = await issueToken(store, { ...grant, name: run.id, runId: run.id, expiresAt });
  return secret;
}

/** A plan shows the strings of an expression one by one. */
function secretsIn({ value, isHcl }: Variable): readonly string[] {
  return [
    value,
    ...(isHcl ? Array.from(value.matchAll(/"((?:[^"\\]|\\.)*)"(?!\s*[:=])/g), ([, text = ""]) => text) : []),
  ];
}
