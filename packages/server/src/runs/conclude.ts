import { unreachable } from "@landform/diagnostics";
import type { Outcome } from "../job/protocol.js";
import { may } from "../security/access.js";
import { findConfiguration } from "../store/configurations.js";
import { isOverdue } from "../store/people.js";
import { type SealedArtifact, saveArtifact } from "../store/run-artifacts.js";
import { publishedSetting, publishedUrl } from "../store/settings.js";
import { deleteRunTokens, findToken } from "../store/tokens.js";
import type { RunChange } from "./change-run.js";
import { endCanceled } from "./decisions.js";
import { recordDrift } from "./drift.js";
import { variablesAddedSince } from "./frozen-variables.js";
import { runPath } from "./notify.js";
import { missingChanges, unreviewedChanges } from "./reviewed-changes.js";
import { isStartedByCommit } from "./status.js";
import { triggerRuns } from "./trigger-runs.js";

export interface JobResult {
  /** Undefined if the process died. */
  readonly outcome: Outcome | undefined;
  readonly artifacts: readonly SealedArtifact[];
  /** The state version that the job last read or wrote. */
  readonly stateId: string | null;
}

/** Only servers ask the identity provider. A client that follows its run makes one do so within this time. */
const pollingGraceSeconds = 30;

type Planned = Extract<Outcome, { kind: "planned" }>;

/** Record how a job ended. Without a result the status stays, and the run's workflow starts another job. */
export async function concludeJob(change: RunChange, result: JobResult): Promise<void> {
  const { outcome } = result;
  const { id, kind, status, cancellation } = change.run;
  await change.update({ workerId: null });
  await deleteRunTokens(change.transaction, id);
  if (outcome === undefined) return;
  if (outcome.kind === "applied" && status === "applying") {
    await triggerRuns(change);
    return change.end("applied");
  }
  if (cancellation !== null) return endCanceled(change);
  switch (outcome.kind) {
    case "stopped":
      return;
    case "planned":
      return concludePlan(change, outcome, result);
    case "applied":
    case "failed":
      for (const artifact of result.artifacts.filter(({ name }) => name === "review" && status === "planning"))
        await saveArtifact(change.transaction, artifact);
      await change.end("errored");
      return kind === "drift" ? recordDrift(change, undefined) : undefined;
    default:
      return unreachable(outcome);
  }
}

async function concludePlan(change: RunChange, outcome: Planned, { artifacts, stateId }: JobResult): Promise<void> {
  const { hasChanges, summary, changedAddresses, failedChecks } = outcome;
  const { kind, autoApply, createdBy, creatorTokenId, hasStartedApply, options } = change.run;
  for (const artifact of artifacts) await saveArtifact(change.transaction, artifact);
  await change.update({ hasChanges, summary, plannedStateId: stateId, interruptions: 0 });
  if (outcome.namesTool) await change.update({ options: { ...options, isToolOpen: false } });
  if (hasStartedApply) return hold(change, outcome.holdReason ?? "The apply was interrupted.");
  if (kind === "speculative" || kind === "drift" || !(hasChanges || options.allowsEmptyApply)) {
    const missing = kind === "apply" ? await missingChanges(change) : undefined;
    if (missing !== undefined) return hold(change, missing);
    // An apply that changes something leaves its results in the state.
    if (kind === "drift" || kind === "apply") await change.updateWorkspace({ failedChecks });
    await change.end("planned_and_finished");
    return kind === "drift" ? recordDrift(change, changedAddresses) : undefined;
  }
  if (kind === "saved") return change.moveTo("planned_and_saved");
  const holdReason = outcome.holdReason ?? (await unreviewedChanges(change));
  if (holdReason !== undefined) return hold(change, holdReason);
  if (!autoApply || (isStartedByCommit(change.run) && !change.workspace.autoApply)) return change.moveTo("planned");
  const objection = await objectionToAutoApply(change);
  if (objection !== undefined) return hold(change, objection);
  const { tag } = (await findConfiguration(change.transaction, change.run.configurationId))?.ingress ?? {};
  return change.moveTo("confirmed", {
    actor: { id: creatorTokenId ?? "", name: createdBy },
    comment:
      isStartedByCommit(change.run) && tag === undefined
        ? "The changes are those that the pull request showed."
        : "Approved in advance.",
  });
}

/** A run can wait in line for days, and what allowed its approval in advance may have been withdrawn by then. */
async function objectionToAutoApply({ transaction, workspace, run }: RunChange): Promise<string | undefined> {
  if (run.options.mode === "destroy" && !workspace.allowsDestroy)
    return `${workspace.name} no longer allows destroy plans.`;
  const added = await variablesAddedSince(transaction, run.id, workspace);
  if (added.length > 0)
    return `It was planned without ${added.join(", ")}, which ${workspace.name} got after the run was created.`;
  if (run.creatorTokenId === null) return undefined;
  const token = await findToken(transaction, run.creatorTokenId);
  if (token === undefined || !may(token, "apply", { workspace }))
    return `${run.createdBy} approved it in advance, with a token that has since ended or lost the right to apply.`;
  if (token.personId === null) return undefined;
  const recheckSeconds = Number(await publishedSetting(transaction, "recheck-seconds"));
  if (!(await isOverdue(transaction, token.personId, recheckSeconds + pollingGraceSeconds))) return undefined;
  return `${run.createdBy} approved it in advance, and the identity provider has not confirmed their groups lately.`;
}

/** A client that has approved the run is following the apply's log, so the reason goes there. */
async function hold(change: RunChange, holdReason: string): Promise<void> {
  const url = (await publishedUrl(change.transaction)) + runPath(change.workspace, change.run.id);
  await change.log(`\nThis run waits for a person.\n\n${holdReason}\n\nApprove or discard its plan at\n${url}\n\n`);
  await change.moveTo("planned", { comment: holdReason }, { holdReason });
}
