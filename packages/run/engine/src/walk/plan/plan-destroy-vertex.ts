import { isProgramCheck } from "../../graph/program-checks.js";
import { type ConfigVertex, isEphemeral, type OutputVertex } from "../../graph/vertex.js";
import { type Findings, nothingFound } from "../../resource/findings.js";
import { configureProvider } from "../configure-provider.js";
import { evaluateLocal } from "../evaluate-local.js";
import { evaluateOutput } from "../evaluate-output.js";
import { evaluateVariable } from "../evaluate-variable.js";
import { expandChecked } from "../expand-resource.js";
import { expandAction } from "../invocations/action-config.js";
import { planTrigger } from "../invocations/plan-trigger.js";
import { openEphemerals } from "../open-ephemerals.js";
import type { Run } from "../run.js";
import { expandAndClaim } from "./claim-stack-instances.js";
import type { PlanRun } from "./plan-run.js";
import { planToDestroy } from "./plan-to-destroy.js";

/** What planning to destroy everything does at each kind of vertex. */
export function planDestroyVertex(vertex: ConfigVertex, run: PlanRun): Findings | Promise<Findings> {
  switch (vertex.kind) {
    case "variable":
      return evaluateVariable(vertex, run);
    case "local": {
      const findings = evaluateLocal(vertex, run);
      if (!isProgramCheck(vertex)) return findings;
      // After a partial destroy, a program's check may lack an instance. Only a wrong assumption counts.
      return {
        ...findings,
        diagnostics: findings.diagnostics.filter(({ detail }) => detail.includes('"landform::fail"')),
      };
    }
    case "output":
      return evaluateUnchecked(vertex, run);
    case "moduleCall":
      return expandAndClaim(vertex, run);
    case "provider":
      return configureProvider(vertex, run);
    case "expansion":
      return isEphemeral(vertex.resource) ? expandChecked(vertex, run) : nothingFound;
    case "resource":
      return isEphemeral(vertex) ? openEphemerals(vertex, run, nothingPending) : planToDestroy(vertex, run);
    case "orphan":
      return planToDestroy(vertex, run);
    case "actionBlock":
      return expandAction(vertex, run, { allowUnknown: true });
    case "trigger":
      return planTrigger(vertex, run);
    case "check":
    case "directInvocation":
    case "moduleEnd":
      return nothingFound;
  }
}

const nothingPending = { conditionSeverity: "error", isPending: () => false } as const;

/** An output of a module that a provider's configuration needs; what it promises no longer counts. */
export function evaluateUnchecked(vertex: OutputVertex, run: Run): Findings {
  const unchecked = { ...vertex, config: { ...vertex.config, preconditions: [] } };
  return evaluateOutput(unchecked, run, { severity: "warning", before: new Map() });
}
