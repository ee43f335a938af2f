import { type AbsResourceInstance, formatAbsResourceInstance, type ModuleInstance } from "@landform/addrs";
import { DiagnosticList, type Severity } from "@landform/diagnostics";
import type { LiveModule } from "../evaluate/live-module.js";
import { instanceData, instanceKeys, noInstanceData } from "../evaluate/repetition.js";
import { noFacts } from "../graph/resource-facts.js";
import type { ResourceVertex } from "../graph/vertex.js";
import { deferEffects, deferIfAsked } from "../resource/deferral/defer-effects.js";
import { isUnexpanded } from "../resource/deferral/unexpanded.js";
import { openEphemeral } from "../resource/ephemeral/open-ephemeral.js";
import { type Findings, nothingFound } from "../resource/findings.js";
import { instanceBlock } from "./instance-block.js";
import { resourceBlockFor } from "./resource-block-for.js";
import type { Run } from "./run.js";
import { runTasks } from "./run-tasks.js";

export interface EphemeralOptions {
  readonly conditionSeverity: Severity;
  /** Is something that the block waits for going to change, as seen from this module instance? */
  readonly isPending: (module: ModuleInstance) => boolean;
  /** Does an instance have to wait for a later plan? */
  readonly mustWait?: (address: AbsResourceInstance) => boolean;
  /** Is an instance to be opened? Each when not given. */
  readonly isSelected?: (address: AbsResourceInstance) => boolean;
}

/** Open all instances of an `ephemeral` block. */
export async function openEphemerals(vertex: ResourceVertex, run: Run, options: EphemeralOptions): Promise<Findings> {
  const diags = new DiagnosticList();
  const block = resourceBlockFor(vertex.address.resource, vertex.provider, run, noFacts, diags);
  if (block === undefined) return { diagnostics: diags.items, effects: [] };
  const resource = vertex.localName;
  const open = async (module: LiveModule, key: string | number | undefined): Promise<Findings> => {
    const found = new DiagnosticList();
    const repetition = module.resource(resource)?.repetition;
    const data = repetition && instanceData(repetition, key);
    const address = { module: module.address, resource: vertex.address.resource, key };
    if (options.isSelected?.(address) === false) return nothingFound;
    run.recorderIn(module)?.reach("ephemeral", vertex.config.range);
    const name = formatAbsResourceInstance(address);
    const scope = run.scopes.in(module, data);
    const management = { kind: "declared", config: vertex.config, module, data: data ?? noInstanceData } as const;
    const managed = instanceBlock(block, address, run, management, found);
    if (managed === undefined) return { diagnostics: found.items, effects: [] };
    const instance = { block: managed, address, name, config: vertex.config, scope };
    const { conditionSeverity } = options;
    const isUnknown = repetition?.kind === "unknown" || isUnexpanded(module);
    const mustWait = !isUnknown && options.mustWait?.(address) === true;
    const isDeferred = isUnknown || mustWait;
    const dependenciesPending = isDeferred || options.isPending(module.address);
    const { value, effects } = await openEphemeral(
      instance,
      { conditionSeverity, dependenciesPending, isDeferred },
      found,
    );
    if (value === undefined) return { diagnostics: found.items, effects };
    const told = mustWait ? deferEffects(instance, effects, "deferred_prereq") : deferIfAsked(instance, effects);
    return {
      diagnostics: found.items,
      effects: [...told, { kind: "instanceValue", module, resource, key, value }],
    };
  };
  const tasks = run.modules.instancesOf(vertex.module).flatMap((module) => {
    const repetition = module.resource(resource)?.repetition;
    return (repetition === undefined ? [] : instanceKeys(repetition)).map((key) => () => open(module, key));
  });
  return runTasks(tasks, block);
}
