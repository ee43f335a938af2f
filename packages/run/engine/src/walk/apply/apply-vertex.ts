import { formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import { unknownAsNull } from "@landform/state";
import type { ApplyGuard } from "../../apply-guard.js";
import { isProgramCheck } from "../../graph/program-checks.js";
import { isEphemeral, type Vertex } from "../../graph/vertex.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { configureProvider } from "../configure-provider.js";
import { evaluateCheck } from "../evaluate-check.js";
import { evaluateLocal } from "../evaluate-local.js";
import { evaluateOutput } from "../evaluate-output.js";
import { evaluateProgramCheck } from "../evaluate-program-check.js";
import { evaluateVariable } from "../evaluate-variable.js";
import { expandModuleCall } from "../expand-module-call.js";
import { expandAction } from "../invocations/action-config.js";
import { invokeActions } from "../invocations/invoke-actions.js";
import { invokeAfterChange } from "../invocations/invoke-instance-actions.js";
import { openEphemerals } from "../open-ephemerals.js";
import { evaluateUnchecked } from "../plan/plan-destroy-vertex.js";
import { recordValue } from "../walk.js";
import { applyInstance } from "./apply-instance.js";
import type { ApplyRun } from "./apply-run.js";
import { destroyInstance } from "./destroy-instance.js";
import { expandPlanned } from "./expand-planned.js";
import { forgetInstance } from "./forget-instance.js";
import { onlyIfStorable } from "./storable-outputs.js";

/** Takes one step of an apply. */
export type Executor = (vertex: Vertex) => Findings | Promise<Findings>;

/** What carrying out a plan does at each kind of vertex. */
export function applyVertex(vertex: Vertex, run: ApplyRun): Findings | Promise<Findings> {
  switch (vertex.kind) {
    case "variable":
      return evaluateVariable(vertex, run);
    case "local":
      return isProgramCheck(vertex) ? evaluateProgramCheck(vertex, run) : evaluateLocal(vertex, run);
    case "output": {
      if (run.plan.mode === "destroy") return evaluateUnchecked(vertex, run);
      const options = { severity: "error", before: run.plan.priorState.outputs, planned: run.plannedOutputs } as const;
      const evaluate = (): Findings => onlyIfStorable(evaluateOutput(vertex, run, options), vertex.config.range);
      const { guard } = run.context;
      // The walk settles the functions of a vertex only if that does not wait for anything.
      return guard === undefined ? evaluate() : guardOutput(run.providerFunctions.settle(evaluate), guard);
    }
    case "moduleCall":
      return expandModuleCall(vertex, run);
    case "provider":
      return configureProvider(vertex, run);
    case "expansion":
      return expandPlanned(vertex, run);
    case "actionBlock":
      return run.plan.mode === "destroy" ? nothingFound : expandAction(vertex, run, { allowUnknown: true });
    case "trigger":
    case "directInvocation":
      return invokeActions(vertex, run);
    case "afterActions":
      return invokeAfterChange(vertex, run);
    case "check":
      return evaluateCheck(vertex, run, { hasFailed: (config, address) => run.checks.hasFailed(config, address) });
    case "apply":
      return applyInstance(vertex, run);
    case "destroy":
      return destroyInstance(vertex, run);
    case "forget":
      return forgetInstance(vertex, run);
    case "resource":
      return isEphemeral(vertex)
        ? openEphemerals(vertex, run, {
            conditionSeverity: "error",
            isPending: () => false,
            mustWait: (address) => run.deferred.has(formatAbsResourceInstance(address)),
            isSelected: (address) => run.isSelected(vertex.address, address),
          })
        : nothingFound;
    case "orphan":
    case "moduleEnd":
    case "barrier":
      return nothingFound;
  }
}

/** An output that the guard denies does not reach the state. */
async function guardOutput(evaluated: Findings | Promise<Findings>, guard: ApplyGuard): Promise<Findings> {
  const findings = await evaluated;
  const change = findings.effects.find((effect) => effect.kind === "outputChange")?.change;
  if (change === undefined) return findings;
  const found = await guard.before({ kind: "output", name: change.name }, change.after);
  const effects = findings.effects.filter(({ kind }) => kind !== "outputChange" || !hasErrors(found));
  return { diagnostics: [...findings.diagnostics, ...found], effects };
}

export function recordApplyEffect(effect: Effect, run: ApplyRun): void {
  if (recordValue(effect, run)) return;
  switch (effect.kind) {
    case "object":
    case "unchangedObject": {
      const { address, object, provider, providerKey, deposedKey } = effect;
      if (object === undefined) run.working.removeObject(address, deposedKey);
      else
        run.working.setObject(
          address,
          object,
          { config: provider, ...(providerKey !== undefined && { key: providerKey }) },
          deposedKey,
        );
      break;
    }
    case "outputChange": {
      const { name, after, concealed, secretLabels = [] } = effect.change;
      const sensitive = effect.isSensitive;
      if (after.kind === "unknown" && run.plan.deferred.length > 0) break;
      if (after.kind === "null") run.working.removeOutput(name);
      else
        run.working.setOutput(name, {
          value: unknownAsNull(after),
          sensitive,
          ...(concealed && { concealed, secretLabels }),
        });
      break;
    }
    case "checkable":
      run.checks.expect(effect.objects);
      break;
    case "check":
      run.checks.add(effect.check);
      break;
  }
}
