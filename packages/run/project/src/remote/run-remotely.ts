import path from "node:path";
import { isPattern } from "@landform/addrs";
import {
  formatBookmark,
  type PlanControl,
  type RemoteOptions,
  type RemoteWorkspace,
  type RunControl,
  type RunRequest,
  type RunResult,
  startRun,
} from "@landform/backends/remote-runs";
import { landformFileName, onlyStatesDuration } from "@landform/config";
import { type Diagnostic, DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { componentAddress } from "@landform/engine";
import { isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { misplacedRules } from "../dialect-choice/misplaced-rules.js";
import { writeGeneratedBlocks } from "../plan/generated-config.js";
import { writePlanBytes } from "../plan/plan-files.js";
import { usesRounds } from "../plan/uses-rounds.js";
import { writeGeneratedFiles } from "../programs/generated-files.js";
import type { Project } from "../project.js";
import type { PlanningOptions } from "../request-options.js";
import { deleteExpiredCopies } from "../state/copies/machine-copies.js";
import type { VariableOption } from "../variable-option.js";
import { packConfiguration, uploadRoot } from "./pack-configuration.js";
import { decodeRedactedPlan, type RedactedPlan } from "./redacted-plan.js";
import { runVariables } from "./remote-variables.js";
import { uploadedSettings } from "./uploaded-settings.js";

export interface RemoteRunOptions extends Pick<PlanningOptions, keyof RemoteOptions>, RunControl {
  /** False: only plan. */
  readonly applies: boolean;
  readonly variables: readonly VariableOption[];
  /** Where to save a reference to the plan, which can then be applied later. */
  readonly planPath?: string | undefined;
  readonly generateConfigPath?: string | undefined;
  /** Receives the variable files that diagnostics point into. */
  readonly sources: Map<string, Uint8Array>;
  /** Called before anything is sent, with the warnings so far. `parent` is set if more than the project is uploaded. */
  onUpload(warnings: readonly Diagnostic[], parent: string | undefined): void;
  /** Called with a plan that the log does not describe. */
  onPlan(plan: RedactedPlan): void;
}

export interface RemoteRunResult extends RunResult {
  /** Whether a file was written at `generateConfigPath`. */
  readonly hasGenerated: boolean;
}

/** Plan or apply the project on the server of its workspace. */
export async function runRemotely(
  project: Project,
  workspace: RemoteWorkspace,
  options: RemoteRunOptions,
): Promise<WithDiagnostics<RemoteRunResult | undefined>> {
  const { value: request, diagnostics } = await prepareRequest(project, workspace, options);
  if (request === undefined) return { value: undefined, diagnostics };
  const { generateConfigPath, planPath } = options;
  let hasGenerated = false;
  const onPlan: PlanControl["onPlan"] = async (json, needsShowing) => {
    const plan = decodeRedactedPlan(json);
    if (plan === undefined) return unreadablePlan;
    if (needsShowing) options.onPlan(plan);
    if (generateConfigPath === undefined) return undefined;
    const blocks = (plan.document.resource_changes ?? []).flatMap(({ change }) =>
      change.generated_config === undefined ? [] : [{ text: change.generated_config, id: change.importing?.id ?? "" }],
    );
    const written = await writeGeneratedBlocks(blocks, request, generateConfigPath, project.dialect);
    hasGenerated = written.isWritten;
    return written.diagnostics[0];
  };
  if (options.applies) await deleteExpiredCopies(project.env);
  const run = await startRun(workspace, request, { ...options, onPlan });
  if (run.value === undefined) return { value: undefined, diagnostics: run.diagnostics };
  const bookmark = formatBookmark({ runId: run.value.id, hostname: workspace.hostname });
  const problems = planPath === undefined ? [] : await writePlanBytes(Buffer.from(bookmark), planPath);
  return { value: hasErrors(problems) ? undefined : { ...run.value, hasGenerated }, diagnostics: problems };
}

async function prepareRequest(
  project: Project,
  workspace: RemoteWorkspace,
  options: RemoteRunOptions,
): Promise<WithDiagnostics<RunRequest | undefined>> {
  const { planPath, generateConfigPath, sources } = options;
  const diags = new DiagnosticList();
  if (workspace.type === "remote" && planPath !== undefined)
    diags.add(needsCloudBlock("Saving a generated plan", "-out"));
  if (workspace.type === "remote" && generateConfigPath !== undefined)
    diags.add(needsCloudBlock("Generating configuration", "-generate-config-out"));
  if (isReadOnlyMode(project.env) && (options.applies || planPath !== undefined))
    diags.add(readOnlyRefusal("start a remote run that can be applied", 'Run "plan" without -out.'));
  const variables = await runVariables(project, workspace, options.variables, sources, diags);
  // Without these files, a server that cannot run TypeScript would plan to destroy what it declares.
  diags.addAll((await writeGeneratedFiles(project, "refresh", { isRequired: true })).diagnostics);
  diags.addAll(misplacedRules(project));
  if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
  const root = uploadRoot(project.directory, String(workspace.resource.attributes["working-directory"] ?? ""));
  options.onUpload(diags.items, root === path.resolve(project.directory) ? undefined : root);
  const hasRules = !(project.root.module.lifecycleRules ?? []).every(onlyStatesDuration);
  const name = path.relative(root, path.resolve(project.directory, landformFileName)).replaceAll(path.sep, "/");
  const content = await uploadedSettings(project);
  const needed = hasRules || content !== undefined ? name : undefined;
  const { value: archive, diagnostics } = await packConfiguration(root, options.signal, needed, content);
  const purpose = options.applies ? "apply" : planPath === undefined ? "plan" : "save";
  const generatesConfig = generateConfigPath !== undefined;
  const { mode = "normal", refresh = true, targets = [], replace = [] } = options;
  const hasRounds = await usesRounds(project, options);
  const extensions = [
    ...(hasRounds ? (["rounds"] as const) : []),
    ...([...targets, ...replace].some(isPattern) ? (["address-patterns"] as const) : []),
    ...(targets.some((text) => componentAddress(text, project.root)) ? (["components"] as const) : []),
    ...(replace.some((text) => componentAddress(text, project.root)) ? (["replaced-components"] as const) : []),
    ...(hasRules ? (["lifecycle-rules"] as const) : []),
  ];
  const request = {
    ...options,
    mode,
    refresh,
    targets,
    replace,
    // The file with the setting may not be among those that are uploaded.
    rounds: hasRounds || options.rounds,
    purpose,
    variables,
    generatesConfig,
    extensions,
  } as const;
  return { value: archive && { ...request, archive }, diagnostics };
}

function needsCloudBlock(feature: string, option: string): Diagnostic {
  const detail = `The "remote" backend cannot start a run with ${option}. Remove the option, or use a cloud block.`;
  return { severity: "error", summary: `${feature} is currently not supported`, detail };
}

export const unreadablePlan: Diagnostic = {
  severity: "error",
  summary: "Failed to decode JSON plan",
  detail: "The server's plan is in a format that this release cannot show. Review it in a browser.",
};
