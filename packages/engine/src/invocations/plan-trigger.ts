import type { AbsActionInstance, AbsResourceInstance, TriggerEvent } from "@landform/addrs";
import type { TriggeredAction } from "@landform/config";
import type { Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, withoutRepeats } from "@landform/diagnostics";
import { errorAt } from "../diagnostics.js";
import { orUndefined } from "../evaluate/evaluate-value.js";
import type { LiveModule } from "../evaluate/live-module.js";
import { hasInstance, type InstanceData, instanceData } from "../evaluate/repetition.js";
import { settled } from "../evaluate/settled.js";
import type { TriggerVertex } from "../graph/vertex.js";
import { combineFindings, type Effect, type Findings } from "../walk/findings.js";
import type { PlanRun } from "../walk/plan/plan-run.js";
import { withoutEphemeral } from "./action-config.js";
import { actionProvider, reportAsOne, requestFor } from "./action-provider.js";
import { conditionHolds, evaluateActionKey } from "./evaluate-trigger.js";
import { eventsOf } from "./trigger-events.js";

/** Plan the invocations of one action for the planned changes of the resource that triggers it. */
export async function planTrigger(vertex: TriggerVertex, run: PlanRun): Promise<Findings> {
  const diags = new DiagnosticList();
  const firings = await settled(
    run.providerFunctions,
    (found) => run.modules.instancesOf(vertex.module).flatMap((module) => firingsIn(module, vertex, run, found)),
    diags,
  );
  const planned = await run.limiter.map(firings, (firing) => planFiring(firing, vertex, run));
  return combineFindings([{ diagnostics: withoutRepeats(diags.items), effects: [] }, ...planned]);
}

/** A resource instance whose change sets off the trigger, with the action instance that this invokes. */
interface Firing {
  readonly resource: AbsResourceInstance;
  readonly events: readonly TriggerEvent[];
  readonly address: AbsActionInstance;
  readonly config: Value;
}

function firingsIn(module: LiveModule, vertex: TriggerVertex, run: PlanRun, diags: DiagnosticSink): readonly Firing[] {
  const repetition = module.resource(vertex.resource.localName)?.repetition;
  const changes = run.results.changesOf({ module: module.address, resource: vertex.resource.address.resource });
  return [...changes.values()].flatMap(({ address: resource, change }) => {
    if (repetition === undefined || !hasInstance(repetition, resource.key)) return [];
    const data = instanceData(repetition, resource.key);
    const instance = actionInstance(module, vertex.element, data, diags);
    const events = vertex.config.events.filter((event) => eventsOf(change.action).includes(event));
    if (instance === undefined || events.length === 0) return [];
    return conditionHolds(vertex.config, run.scopes.in(module, data), diags) ? [{ ...instance, resource, events }] : [];
  });
}

function actionInstance(
  module: LiveModule,
  element: TriggeredAction,
  data: InstanceData,
  diags: DiagnosticSink,
): Pick<Firing, "address" | "config"> | undefined {
  const { action, expression } = element;
  const address = orUndefined(diags, (found) => ({
    module: module.address,
    action,
    key: evaluateActionKey(element, data, found),
  }));
  if (address === undefined) return undefined;
  const config = module.action(action)?.get(address.key);
  if (config !== undefined) return { address, config };
  const detail = "Action instance was not found in the current context.";
  diags.add(errorAt(expression.range, "Reference to non-existent action instance", detail));
  return undefined;
}

const summaries = { error: "Failed to plan action", warning: "Warnings when planning action" };

async function planFiring(
  { resource, events, address, config }: Firing,
  { action, element, blockIndex, listIndex }: TriggerVertex,
  run: PlanRun,
): Promise<Findings> {
  const diags = new DiagnosticList();
  const response = await actionProvider(action, run).planAction(requestFor(action, config));
  reportAsOne(response.diagnostics, summaries, element.expression.range, diags);
  if (diags.hasErrors) return { diagnostics: diags.items, effects: [] };
  const planned = { address, provider: action.provider, config: withoutEphemeral(config) };
  const effects = events.map(
    (event): Effect => ({
      kind: "invocation",
      invocation: { ...planned, trigger: { resource, event, blockIndex, listIndex } },
    }),
  );
  return { diagnostics: diags.items, effects };
}
