import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Policies, type RunResult, runPlan } from "@landform/project";
import type { RootsRun } from "../root.js";
import { isUnplanned, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { rootHooks, rootSettings } from "./run-root.js";

/**
 * Check the roots of an earlier plan against `policies`, unless they have passed already. A denied root gets the status
 * `failed`.
 */
export async function checkPolicies(
  plan: RootsPlan,
  policies: Policies,
  run: RootsRun,
): Promise<{ readonly plan: RootsPlan }> {
  const roots: RootPlan[] = [];
  for (const root of plan.roots) roots.push(await checkRoot(root, policies, run));
  return { plan: { ...plan, roots } };
}

async function checkRoot(root: RootPlan, policies: Policies, run: RootsRun): Promise<RootPlan> {
  const { name, content, paused } = root;
  if (content === undefined || isUnplanned(root) || paused?.policies === policies) return root;
  const { project, plan: earlierPlan } = content;
  const variables = earlierPlan.metadata.inputs ?? new Map();
  const findings = new DiagnosticList();
  const result = await runPlan(
    { ...rootSettings(name, run), goal: "plan", project, variables, policies, earlierPlan },
    rootHooks(name, run, (found) => findings.addAll(found)),
  );
  return withPolicyResult(root, { result, findings: findings.items }, policies, run);
}

/** Report the policies' findings, and record them and the paused run in the root's plan. */
export function withPolicyResult<Root extends Omit<RootPlan, "dependsOn">>(
  root: Root,
  checked: { readonly result: RunResult; readonly findings: readonly Diagnostic[] },
  policies: Policies,
  run: RootsRun,
): Root {
  const { findings } = checked;
  (run.reportFindings ?? run.report)(root.name, findings, policies.withSources(root.content?.project.lookup));
  const paused = checked.result.kind === "paused" ? checked.result : undefined;
  return { ...root, status: paused ? root.status : "failed", paused, findings: [...root.findings, ...findings] };
}
