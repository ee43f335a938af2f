import {
  formatAbsActionInstance,
  formatAbsResourceInstance,
  formatAction,
  formatModuleInstance,
  formatProvider,
  formatResource,
  type Module as ModulePath,
  moduleOf,
} from "@landform/addrs";
import type { Module, ModuleNode } from "@landform/config";
import { asMap, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { actionWords } from "@landform/json-output";
import {
  type ActionInvocation,
  hasEffect,
  isMove,
  type OutputChange,
  type Plan,
  type ResourceInstanceChange,
} from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import type { PolicyChange, PolicyContext, PolicyInvocation, PolicyOutput } from "./policy.js";
import type { PolicyObject } from "./policy-value.js";
import { rootVariables } from "./root-variables.js";
import { toPolicyObject, toPolicyValue } from "./to-policy-value.js";

export interface PlanToCheck {
  readonly plan: Plan;
  /** The configuration that the plan was made from. */
  readonly root: ModuleNode;
  readonly workspace: string;
  readonly schemaOf: (change: ResourceInstanceChange) => BlockSchema | undefined;
}

export interface PolicyInput {
  readonly data: Omit<PolicyContext, "deny" | "warn">;
  /** Every address that a finding may name, with the block that declares it, if the configuration still has one. */
  readonly ranges: ReadonlyMap<string, SourceRange | undefined>;
}

export function policyInput({ plan, root, workspace }: PlanToCheck): PolicyInput {
  const ranges = new Map<string, SourceRange | undefined>();
  const located = <T extends { readonly address: string }>(target: T, range: SourceRange | undefined): T => {
    ranges.set(target.address, range);
    return Object.freeze(target);
  };
  const changes: PolicyChange[] = [];
  const resources: PolicyChange[] = [];
  for (const each of plan.changes) {
    const { module, resource } = each.address;
    const isManaged = resource.mode === "managed";
    // Dropping a data source from the state deletes nothing.
    if (!isManaged && each.change.action === "delete") continue;
    const range = rangeIn(root, moduleOf(module), ({ managedResources, dataResources }) =>
      (isManaged ? managedResources : dataResources).get(formatResource(resource)),
    );
    const change = located(policyChange(each), range);
    if (hasEffect(each)) changes.push(change);
    if (isManaged && each.change.after.kind !== "null" && each.change.action !== "forget") resources.push(change);
  }
  const outputs = plan.outputChanges.map((each) =>
    located(policyOutput(each), root.module.outputs.get(each.name)?.range),
  );
  const invocations = plan.invocations.map((each) => {
    const { module, action } = each.address;
    const range = rangeIn(root, moduleOf(module), ({ actions }) => actions.get(formatAction(action)));
    return located(policyInvocation(each), range);
  });
  return {
    data: {
      mode: plan.mode,
      workspace,
      changes: Object.freeze(changes),
      resources: Object.freeze(resources),
      outputs: Object.freeze(outputs),
      invocations: Object.freeze(invocations),
      variables: toPolicyObject(rootVariables(plan, root)),
    },
    ranges,
  };
}

function policyChange(instance: ResourceInstanceChange): PolicyChange {
  const { address, change } = instance;
  const before = lazyObject(change.before);
  const after = lazyObject(change.after);
  return {
    address: formatAbsResourceInstance(address),
    module: formatModuleInstance(address.module),
    mode: address.resource.mode === "data" ? "data" : "managed",
    type: address.resource.type,
    name: address.resource.name,
    provider: formatProvider(instance.provider.provider),
    actions: Object.freeze(actionWords(change.action)),
    reason: instance.reason,
    previousAddress: isMove(instance) ? formatAbsResourceInstance(instance.previousAddress) : undefined,
    deposedKey: instance.deposedKey,
    isImport: change.importing !== undefined,
    get before() {
      return before();
    },
    get after() {
      return after();
    },
  };
}

function policyOutput({ name, action, sensitive, before, after }: OutputChange): PolicyOutput {
  return {
    address: `output.${name}`,
    name,
    actions: Object.freeze(actionWords(action)),
    isSensitive: sensitive,
    before: toPolicyValue(before),
    after: toPolicyValue(after),
  };
}

function policyInvocation({ address, config }: ActionInvocation): PolicyInvocation {
  return { address: formatAbsActionInstance(address), type: address.action.type, config: lazyObject(config)() };
}

/** Most policies read the values of few objects. */
function lazyObject(value: Value): () => PolicyObject | null {
  let object: PolicyObject | undefined;
  return () => {
    if (value.kind !== "known") return null;
    object ??= toPolicyObject(asMap(value));
    return object;
  };
}

/** The range of a block in the module at `path`. For one that was removed, that of the nearest module call. */
function rangeIn(
  node: ModuleNode,
  [name, ...rest]: ModulePath,
  blockIn: (module: Module) => { readonly range: SourceRange } | undefined,
): SourceRange | undefined {
  if (name === undefined) return (blockIn(node.module) ?? node.call)?.range;
  const child = node.children.get(name);
  return child === undefined ? node.call?.range : rangeIn(child, rest, blockIn);
}
