import type { Configuration } from "../../store/configurations.js";
import type { RunChange } from "../change-run.js";
import { areSameInputs, inputsOfRun, type RunInputs, type StandingInputs, standingInputs } from "./standing-inputs.js";

/** Why the inputs of a run need a person although it has auto-apply. Undefined if they do not. */
export async function missingApproval({ transaction, workspace, run }: RunChange): Promise<string | undefined> {
  // A later round has the inputs with which the first was approved.
  if (run.options.round?.previousRunId !== undefined) return undefined;
  const inputs = await inputsOfRun(transaction, run);
  if (inputs === undefined) return undefined;
  // During an upgrade, an earlier release starts triggered runs without `follows`.
  const isChosenByServer = run.follows !== null || run.source === "tfe-run-trigger";
  return isChosenByServer
    ? objectionToInputs(inputs, await standingInputs(transaction, workspace))
    : objectionToUpload(inputs.configuration);
}

/** Of the inputs that the server chooses, only the approved ones and a staged upload need no person. */
export function objectionToInputs(inputs: RunInputs, standing: StandingInputs | undefined): string | undefined {
  const { id, ingress, trust } = inputs.configuration;
  const objection = objectionToUpload(inputs.configuration);
  if (objection !== undefined) return objection;
  if (standing?.isApproved === false)
    return `${standing.runId} has applied other files or variables than the last whole apply, and nobody has approved all of them.`;
  const name = ingress === null ? `upload ${id}` : `commit ${ingress.commit.slice(0, 7)}`;
  const hasApprovedValues = standing !== undefined || inputs.variables.length === 0;
  const isCovered = trust === "staged" ? hasApprovedValues : areSameInputs(inputs, standing);
  if (!isCovered) return `The ${name} has not been applied before.`;
  return trust === "declined" ? `An apply of the ${name} was stopped.` : undefined;
}

/** Why an upload needs an approver, whoever starts its run. Undefined for a commit. */
export function objectionToUpload({ id, ingress, trust, uploadedBy }: Configuration): string | undefined {
  if (ingress !== null) return undefined;
  const upload = uploadedBy === null ? `the upload ${id}` : `the upload ${id} by ${uploadedBy}`;
  if (trust === "declined") return `A run of ${upload} was discarded or canceled.`;
  return trust === "untrusted" ? `Nobody who may apply has approved ${upload}.` : undefined;
}
