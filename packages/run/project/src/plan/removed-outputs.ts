// A state does not record where an output's value came from, and a removed output has no expression left to follow.

import type { OutputChange, Plan } from "@landform/plan";
import { holdsSecret } from "../marks/holds-secret.js";
import { type MarkedProject, withRecordedMarks } from "../other-states.js";
import type { Project } from "../project.js";

type OutputsProject = MarkedProject & Partial<Pick<Project, "root">>;

const secretLabels = ["a removed output, which may hold a secret"];

/** Conceal the outputs that the configuration has lost, if the state holds anything sensitive. For a state without a record. */
export function concealRemovedOutputs<P extends Plan>(plan: P, project: OutputsProject): P {
  const isDeclared = (name: string): boolean => project.root?.module.outputs.has(name) ?? plan.mode === "destroy";
  const isExposed = (output: OutputChange): boolean =>
    output.action === "delete" && !output.sensitive && output.secretLabels === undefined && !isDeclared(output.name);
  const mayHoldSecret = (): boolean =>
    project.otherStates?.secrets() !== undefined ||
    holdsSecret(withRecordedMarks(plan.previousRunState, project), plan.changes, "before");
  if (!plan.outputChanges.some(isExposed) || !mayHoldSecret()) return plan;
  return {
    ...plan,
    outputChanges: plan.outputChanges.map((each) => (isExposed(each) ? { ...each, secretLabels } : each)),
  };
}
