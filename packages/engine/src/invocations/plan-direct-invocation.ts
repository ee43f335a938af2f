import { type AbsActionInstance, formatAbsActionInstance } from "@landform/addrs";
import { isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { errorAt } from "../diagnostics.js";
import type { ActionBlockVertex, DirectInvocationVertex } from "../graph/vertex.js";
import { reportFromProvider } from "../resource/provider-diagnostics.js";
import { combineFindings, type Findings } from "../walk/findings.js";
import type { Run } from "../walk/run.js";
import { withoutEphemeral } from "./action-config.js";
import { actionProvider, requestFor } from "./action-provider.js";

/** Plan the invocations that `-invoke` asks for. */
export async function planDirectInvocation({ target, action }: DirectInvocationVertex, run: Run): Promise<Findings> {
  const instances = [...(run.modules.at(target.module)?.action(target.action) ?? [])];
  const chosen = instances.filter(([key]) => target.key === undefined || key === target.key);
  if (target.key !== undefined && chosen.length === 0) {
    const detail = `Targeted action does not exist after expansion: ${formatAbsActionInstance(target)}.`;
    return { diagnostics: [errorAt(action.config.range, "Invalid action", detail)], effects: [] };
  }
  return combineFindings(
    await run.limiter.map(chosen, ([key, config]) => planInstance({ ...target, key }, config, action, run)),
  );
}

async function planInstance(
  address: AbsActionInstance,
  config: Value,
  action: ActionBlockVertex,
  run: Run,
): Promise<Findings> {
  const name = formatAbsActionInstance(address);
  if (!isWhollyKnown(config)) {
    const detail = `The action ${name} contains unknown values while planning. This means it is referencing resources that have not yet been created, please run a complete plan/apply cycle to ensure the state matches the configuration before using the -invoke argument.`;
    return { diagnostics: [errorAt(action.config.range, "Partially applied configuration", detail)], effects: [] };
  }
  const diags = new DiagnosticList();
  const response = await actionProvider(action, run).planAction(requestFor(action, config));
  reportFromProvider(response.diagnostics, { body: action.config.body, address: name }, diags);
  const invocation = { address, provider: action.provider, config: withoutEphemeral(config) };
  return { diagnostics: diags.items, effects: [{ kind: "invocation", invocation }] };
}
