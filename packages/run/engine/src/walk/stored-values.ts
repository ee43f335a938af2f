import type { AbsResource } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import { type Type, unknownValue, type Value } from "@landform/cty";
import { concealStored } from "@landform/plan";
import {
  decodeObject,
  type InstanceState,
  type ObjectSchemas,
  type ResourceState,
  type StoredObject,
} from "@landform/state";
import type { LiveModule } from "../evaluate/live-module.js";
import type { LiveModules } from "../evaluate/live-modules.js";
import type { LazyValue } from "../evaluate/live-resource.js";
import { type Repetition, repetitionOver, single } from "../evaluate/repetition.js";
import type { ResourceVertex } from "../graph/vertex.js";
import type { Effect } from "../resource/findings.js";

export interface TypedSchemas extends ObjectSchemas {
  /** Implied by the schema. */
  readonly type: Type;
}

/** The values of a resource as the state has it, without asking anybody: what others see while it goes away. */
export function storedValues(
  vertex: ResourceVertex,
  states: readonly ResourceState[],
  schemas: TypedSchemas,
  modules: LiveModules,
): readonly Effect[] {
  const resource = vertex.localName;
  return states.flatMap((state): Effect[] => {
    const module = modules.at(state.module);
    if (module === undefined) return [];
    const repetition = repetitionOf(vertex.config, state);
    const effects: Effect[] = [{ kind: "resourceExpanded", module, resource, repetition, type: schemas.type }];
    for (const [key, instance] of state.instances) {
      effects.push({ kind: "instanceValue", module, resource, key, value: storedValue(state, instance, schemas) });
    }
    return effects;
  });
}

/** Give a block no instances in `modules`, if it can have none. The effects of `storedValues` replace these. */
export function emptyValues(vertex: ResourceVertex, type: Type, modules: readonly LiveModule[]): readonly Effect[] {
  const repetition = emptyRepetition(vertex.config);
  if (repetition === undefined) return [];
  return modules.map((module) => ({ kind: "resourceExpanded", module, resource: vertex.localName, repetition, type }));
}

/** What others see of an instance that stays as the state has it; unknown where only deposed objects are left of it. */
export function storedValue(
  address: AbsResource,
  { current }: InstanceState,
  schemas: TypedSchemas,
): Value | LazyValue {
  return current === undefined ? unknownValue(schemas.type) : () => objectValueOf(address, current, schemas);
}

/** The value of a stored object; unknown where it does not fit the schema, which its provider would have to see to. */
function objectValueOf(address: AbsResource, stored: StoredObject, schemas: TypedSchemas): Value {
  const { exactJson } = stored;
  const decoded = decodeObject(exactJson === undefined ? stored : { ...stored, attributesJson: exactJson }, schemas);
  if ("kind" in decoded) return unknownValue(schemas.type);
  return concealStored(decoded.value, stored, { address, schema: schemas.schema.block });
}

/** `count` and `for_each` may no longer be evaluated; the state knows which instances there are. */
function repetitionOf(config: ResourceConfig, { instances }: ResourceState): Repetition {
  return repetitionOver(emptyRepetition(config) ?? single, instances.keys());
}

function emptyRepetition({ count, forEach, lifecycle }: ResourceConfig): Repetition | undefined {
  if (count !== undefined) return { kind: "count", count: 0 };
  if (forEach !== undefined) return { kind: "forEach", values: new Map() };
  return lifecycle.enabled === undefined ? undefined : { kind: "disabled" };
}
