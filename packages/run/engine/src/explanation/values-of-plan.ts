import { formatAbsResource, type InstanceKey } from "@landform/addrs";
import { ModuleValues, type ResourceValue } from "@landform/analysis";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { dynamicNull, dynamicUnknown, objectValue, tupleValue, type Value } from "@landform/cty";
import { type Dialect, languageOf } from "@landform/dialect";
import type { FunctionOptions } from "@landform/lang";
import { isComplete, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { markSensitive } from "@landform/schema";
import { decodeObject } from "@landform/state";
import { resourceSchema, type SchemaSource } from "../providers/schemas.js";
import type { ReferenceSources } from "../walk/relevance/reference-sources.js";
import { tracedFunctions } from "./traced-functions.js";

/** What a plan was made from. It can be one that was read from a file, whichever program wrote it. */
export interface ExplainInput {
  readonly plan: Plan;
  readonly config: ModuleNode;
  readonly schemas: SchemaSource;
  readonly dialect: Dialect;
  readonly functionAccess?: Pick<FunctionOptions, "crypto" | "files">;
  /** Of the root module. */
  readonly directory?: string;
}

/** The root module with a plan's variables and objects. Whatever cannot be recovered from the plan is unknown. */
export function valuesOfPlan(input: ExplainInput, sources: ReferenceSources): ModuleValues {
  const { plan, config, dialect, functionAccess, directory = "." } = input;
  const options = { dialect: languageOf(dialect), baseDirectory: directory, pureOnly: true, ...functionAccess };
  const surroundings = {
    dialect,
    workspace: plan.backend.workspace,
    rootDirectory: directory,
    workingDirectory: undefined,
    functions: tracedFunctions(options),
  };
  const given = (name: string): Value | undefined =>
    config.module.variables.get(name)?.ephemeral ? dynamicUnknown : plan.variables.get(name);
  return new ModuleValues(config, surroundings, given, plannedResources(input, sources));
}

/** The plan says which instances a resource has, because its `count` or `for_each` may not be known here. */
function plannedResources(input: ExplainInput, sources: ReferenceSources): ResourceValue {
  const { plan } = input;
  const changes = Map.groupBy(plan.changes, ({ address }) => formatAbsResource(address));
  const computed = new Map<string, Value | undefined>();
  return ({ node, address: module }, block) => {
    const isOneModule = sources
      .callsAround({ node, module })
      .every(({ call, key }) => key !== undefined || (call?.count ?? call?.forEach) === undefined);
    const name = formatAbsResource({ module, resource: block });
    if (isOneModule && !computed.has(name))
      computed.set(name, collect(block, objectsOf(name, block, changes.get(name) ?? [], input), plan));
    return computed.get(name);
  };
}

/** A data source that was read while planning is only in the prior state. */
function objectsOf(
  name: string,
  block: ResourceConfig,
  changes: readonly ResourceInstanceChange[],
  { plan, schemas }: ExplainInput,
): ReadonlyMap<InstanceKey, Value> {
  const schema = resourceSchema(schemas, block.provider, block);
  const objects = new Map<InstanceKey, Value>();
  for (const [key, { current }] of (block.mode === "data" && plan.priorState.resources.get(name)?.instances) || []) {
    const decoded = current && schema && decodeObject(current, { schema });
    objects.set(key, decoded === undefined || "kind" in decoded ? dynamicUnknown : decoded.value);
  }
  for (const { address, change, deposedKey } of changes)
    if (deposedKey === undefined && change.after.kind !== "null") objects.set(address.key, change.after);
  return new Map(
    Array.from(objects, ([key, value]) => [key, schema ? markSensitive(value, schema.block) : dynamicUnknown]),
  );
}

/** What a reference to the whole block gives. Undefined if the plan may have left instances out. */
function collect(block: ResourceConfig, objects: ReadonlyMap<InstanceKey, Value>, plan: Plan): Value | undefined {
  if ((block.count ?? block.forEach) === undefined)
    return objects.get(undefined) ?? (block.lifecycle.enabled && isComplete(plan) ? dynamicNull : undefined);
  if (!isComplete(plan)) return undefined;
  if (block.forEach) return objectValue(new Map(Array.from(objects, ([key, value]) => [String(key), value])));
  return tupleValue(Array.from(objects.values(), (_, index) => objects.get(index) ?? dynamicUnknown));
}
