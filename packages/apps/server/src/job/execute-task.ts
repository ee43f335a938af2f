import path from "node:path";
import type { ApplySettings, LandformPlan, LandformProject, OpenOptions, PlanSettings } from "landform";
import { addressesLeftToReplace, contentOf, declaredOptions, findTiedChanges, openIgnoring } from "landform/internal";
import { withProgress } from "./apply-progress.js";
import { withCachedProviders } from "./cached-providers.js";
import { withCloudCredentials } from "./cloud-credentials.js";
import {
  brokenTies,
  exceedsRound,
  finishedObjects,
  openOperations,
  requestedReplacements,
  shownReason,
  unapprovedChanges,
  unknownOutcomes,
} from "./continuation.js";
import { debugLogs } from "./debug-logs.js";
import { withGitAccess } from "./git-access.js";
import { namesTool, packWork, prepareDirectory } from "./job-directory.js";
import { type LinkedPlan, linkedPlan } from "./linked-plan.js";
import { lossesAmong } from "./losses.js";
import { planJson } from "./plan-json.js";
import {
  type ArtifactName,
  mostChangedOutputs,
  type Outcome,
  type RunOptions,
  type StoredOutputs,
  type StoredReach,
  type Task,
} from "./protocol.js";
import { remainderOfPlan } from "./remainder.js";
import { keepFilesForNextRound } from "./round-files.js";
import { variableSourcesOf } from "./variable-sources.js";
import { keepWaves } from "./waves.js";
import { workerBackend } from "./worker-backend.js";
import type { WorkerChannel } from "./worker-channel.js";

interface Job {
  readonly root: string;
  readonly task: Task;
  readonly channel: WorkerChannel;
  readonly project: LandformProject;
  readonly signal: AbortSignal;
}

const mostAddresses = 100;

/** Plan or apply in the empty directory `root`. The library's errors are in the log when this rejects. */
export async function executeTask(root: string, task: Task, channel: WorkerChannel): Promise<Outcome> {
  const { generatedCode, ...prepared } = await prepareDirectory(root, task, channel);
  const choosesTool =
    task.action === "plan" && task.options.isToolOpen === true && (await namesTool(root, prepared.directory, task));
  // Even a recovery may need the credentials, for the key of an encrypted state.
  const outcome = await withCloudCredentials(root, task, channel, async (credentials): Promise<Outcome> => {
    const secrets = [...task.secrets, ...credentials.secrets];
    const options: OpenOptions = {
      ...prepared,
      ...debugLogs(task.env, secrets, channel.log),
      env: { ...prepared.env, ...credentials.env },
      backend: workerBackend(channel, { ...task, workspace: prepared.workspace }),
      secrets,
      secretVariables: task.secretVariables,
      secretOutputs: task.secretOutputs,
      onOutput: channel.log,
      outputFormat: task.outputFormat,
    };
    // Before anything is refused or installed.
    const recovery =
      task.action === "continue" || task.action === "recover" ? await recover(options, generatedCode) : [];
    if (task.action === "recover") return { kind: "stopped" };
    if (task.problems.length > 0) throw new Error(task.problems.join("\n\n"));
    const signal = channel.stopSignal;
    const project = await withCachedProviders(prepared.directory, task, channel, () =>
      withGitAccess(root, task, (added) =>
        openIgnoring(generatedCode, {
          ...options,
          env: { ...options.env, ...added },
          init: task.cliArguments.init ?? {},
          signal,
        }),
      ),
    );
    // The server asks which files affect the workspace when it compares commits, and uploads with a working directory.
    const needsReach = task.keepsReview || task.workingDirectory !== "";
    if (needsReach && task.action === "plan") await keepReach(prepared.directory, task, channel);
    return execute({ root, task: { ...task, secrets }, channel, signal, project }, options.variableFiles, recovery);
  });
  if (outcome.kind === "applied" && task.keepsFiles)
    return { ...outcome, omittedFiles: await keepFilesForNextRound(root, task.secrets, channel) };
  return choosesTool && outcome.kind === "planned" ? { ...outcome, namesTool: true } : outcome;
}

async function execute(
  job: Job,
  variableFiles: OpenOptions["variableFiles"],
  recovery: LandformPlan["warnings"],
): Promise<Outcome> {
  const { task, channel } = job;
  if (task.action === "plan") {
    const linked =
      task.keepsReview || task.keepsPlan
        ? await linkedPlan(task, channel, planSettings(job, task.options), (settings) => job.project.plan(settings))
        : { plan: await createPlan(job, task.options) };
    if (linked === undefined) return { kind: "paused" };
    const unknown = openOperations(linked.plan.warnings, linked.plan);
    return keepPlan(job, linked, unknown.length > 0 ? unknownOutcomes(unknown, linked.plan.json()) : undefined);
  }
  const approved = await channel.request({ kind: "readArtifact", name: "plan" });
  if (task.action === "continue") return continueApply(job, await job.project.loadPlan(approved), recovery);
  const redacted = await channel.request({ kind: "readArtifact", name: "redacted-json" });
  const { summary, warnings } = await withProgress(channel, redacted.toString(), (onEvent) =>
    // The saved plan lacks the ephemeral variables. One with unknown creates was held until a person approved it.
    job.project.apply(approved, { onEvent, variableFiles, allowUnknownCreates: true, ...applyOptions(job) }),
  );
  return { kind: "applied", summary, losses: lossesAmong(warnings) };
}

export function applyOptions({ task, channel, signal }: Job): ApplySettings {
  return { ...declaredOptions(task.cliArguments, ["apply", "both"]), signal, drain: channel.drainSignal };
}

async function keepReach(directory: string, { workingDirectory }: Task, channel: WorkerChannel): Promise<void> {
  const { downloadsMayLeave } = await import("./downloaded-modules.js");
  // A file that cannot be read leaves the doubt, and must not fail the run.
  const mayLeave = await downloadsMayLeave(directory).catch(() => true);
  const reach: StoredReach = { version: 1, workingDirectory, downloadsMayLeave: mayLeave };
  await channel.request({ kind: "writeArtifact", name: "reach" }, Buffer.from(JSON.stringify(reach)));
}

async function recover(options: OpenOptions, generatedCode: readonly string[]): Promise<LandformPlan["warnings"]> {
  return (await openIgnoring(generatedCode, { ...options, init: false })).state.recover();
}

function createPlan(job: Job, options: RunOptions): Promise<LandformPlan> {
  return job.project.plan(planSettings(job, options));
}

export function planSettings({ signal, task }: Job, options: RunOptions): PlanSettings {
  return {
    ...declaredOptions(options),
    ...declaredOptions(task.cliArguments, ["both"]),
    followsRound: options.round?.previousRunId !== undefined,
    signal,
    targets: options.targets.length > 0 ? options.targets : undefined,
  };
}

/** Plan what is left, and apply it if the approval covers it and no outcome is unknown. */
async function continueApply(
  job: Job,
  approvedPlan: LandformPlan,
  recovery: LandformPlan["warnings"],
): Promise<Outcome> {
  const approved = approvedPlan.json();
  const options = { ...job.task.options, refresh: true, minimalRefresh: false };
  let plan = await createPlan(job, options);
  const finished = finishedObjects(approved, plan.json());
  const requested = requestedReplacements(plan.json());
  const requestedLater = options.round?.remainder?.replace ?? [];
  if (requested.some((address) => finished.has(address))) {
    job.channel.log("\nSome of the requested replacements are done. Planning without them...\n\n");
    // Without them, the plan may reach requested objects that it has deferred so far.
    const replace = [...requested.filter((address) => !finished.has(address)), ...requestedLater];
    plan = await createPlan(job, { ...options, replace });
  }
  const rest = plan.json();
  const { comparablePlan } = await import("@landform/ci/commands");
  const compared = async (each: LandformPlan) => ({
    document: each.json(),
    changes: await comparablePlan(each, job.task.secrets),
  });
  const [before, after] = [await compared(approvedPlan), await compared(plan)];
  const shown = contentOf(approvedPlan);
  const tied = shown && findTiedChanges({ ...shown, config: shown.project.root, dialect: shown.project.dialect });
  const objection =
    (job.task.holdsOnlyDeferred ? undefined : job.task.holdReason) ??
    unknownOutcomes(openOperations([...recovery, ...plan.warnings], plan), rest) ??
    unapprovedChanges(before, after) ??
    (exceedsRound(before, after) ? job.task.holdReason : undefined);
  const holdReason = [objection, tied && brokenTies(tied, approved, rest)].filter(Boolean).join("\n\n");
  if (holdReason !== "") return keepPlan(job, { plan }, holdReason);
  job.channel.log(
    "\nThe approval covers everything that is left. The counts below leave out what was applied before the interruption. Continuing...\n\n",
  );
  await keepWaves(job.channel, plan);
  const { warnings } = await withProgress(
    job.channel,
    plan.redactedJsonText({ secrets: job.task.secrets }),
    (onEvent) => job.project.apply(plan, { onEvent, ...applyOptions(job) }),
  );
  const content = contentOf(plan);
  return {
    kind: "applied",
    leftToReplace: content && addressesLeftToReplace(requestedLater, content.plan),
    losses: lossesAmong(warnings),
  };
}

async function keepPlan(
  { root, task, channel }: Job,
  { plan, planned, notes }: LinkedPlan,
  holdReason: string | undefined,
): Promise<Outcome> {
  const { secrets } = task;
  const remainder = remainderOfPlan(plan, task.options);
  const keep = (name: ArtifactName, content: Uint8Array | string): Promise<unknown> =>
    channel.request({ kind: "writeArtifact", name }, typeof content === "string" ? Buffer.from(content) : content);
  await keep(
    "html",
    await plan.html({ secrets, findings: plan.warnings.filter(({ extra }) => extra?.kind === "policy") }),
  );
  await keep("json", planJson(plan, task));
  const redacted = plan.redactedJsonText({ secrets });
  await keep("redacted-json", redacted);
  // The plan after an interruption has the same variables.
  if (task.action === "plan") await keep("sources", JSON.stringify(variableSourcesOf(plan, task, root)));
  if (task.keepsReview) {
    const { storeChanges, storePlan } = await import("@landform/ci/commands");
    await keep("review", JSON.stringify(await storePlan(plan, secrets, redacted, notes)));
    const place = {
      top: path.join(root, "work", "configuration"),
      directory: path.posix.join(".", task.workingDirectory),
    };
    // The plan of what an interrupted apply has left always waits for a person.
    if (task.action === "plan") await keep("changes", JSON.stringify(await storeChanges(plan, secrets, place)));
  }
  if (planned && task.keepsReview)
    await keep("outputs", JSON.stringify({ version: 1, ...planned } satisfies StoredOutputs));
  if (task.keepsPlan) {
    await keepWaves(channel, plan);
    await keep("plan", await plan.bytes());
    await keep("directory", await packWork(root));
  }
  const changed = plan.changes.filter(({ action }) => action !== "read").slice(0, mostAddresses);
  const { summary } = plan;
  const hasChanges = plan.hasChanges || planned?.isUnfinished === true;
  const changedOutputs = planned?.changedOutputs.slice(0, mostChangedOutputs) ?? [];
  const failed = (contentOf(plan)?.plan.checkResults ?? []).filter(
    ({ status }) => status === "fail" || status === "error",
  );
  const changedAddresses = changed.map(({ address }) => address);
  const failedChecks = failed.slice(0, mostAddresses).map(({ configAddress }) => configAddress);
  return {
    kind: "planned",
    hasChanges,
    summary,
    changedAddresses,
    changedOutputs,
    failedChecks,
    holdReason: holdReason && shownReason(holdReason, plan),
    remainder,
  };
}
