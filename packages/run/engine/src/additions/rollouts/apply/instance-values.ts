import type { InstanceKey, ModuleInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";
import { impliedType } from "@landform/schema";
import type { LazyValue } from "../../../evaluate/live-resource.js";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import type { ApplyVertex, ResourceVertex, Vertex } from "../../../graph/vertex.js";
import { resourceSchema } from "../../../providers/schemas.js";
import type { Effect, Findings } from "../../../resource/findings.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import { isChange } from "../../../walk/apply/change-tally.js";
import { storedValue } from "../../../walk/stored-values.js";
import { fillUnknowns } from "./fill-unknowns.js";

/**
 * What a reference to a resource instance of a later wave evaluates to. Health checks see the `present` object. Changes
 * see the `planned` object, with present values in place of unknown ones.
 */
export type View = "present" | "planned";

interface InstanceValue {
  readonly module: ModuleInstance;
  readonly key: InstanceKey;
  readonly value: Value | LazyValue;
}

/**
 * Keeps the values of the resource instances that a rollout changes. Each phase may expand a block's `count` or
 * `for_each` again, which resets its instances to the prior state, so their values must then be restored.
 */
export class InstanceValues {
  readonly #run: ApplyRun;
  readonly #pending = new Map<ResourceVertex, Set<ApplyVertex>>();
  readonly #done = new Map<ResourceVertex, InstanceValue[]>();
  readonly #planned = new Map<ApplyVertex, Value>();
  #view: View = "planned";

  constructor(vertices: readonly Vertex[], run: ApplyRun) {
    this.#run = run;
    const steps = vertices.filter((vertex) => vertex.kind === "apply").filter(isChange);
    for (const [block, own] of Map.groupBy(steps, ({ resource }) => resource)) this.#pending.set(block, new Set(own));
  }

  /**
   * Choose whether the next phase sees the present or the planned values of the instances that have not been applied
   * yet.
   */
  show(view: View): void {
    if (view === this.#view) return;
    this.#view = view;
    for (const block of this.#pending.keys())
      for (const effect of this.#effects(block, this.#pendingValues(block))) this.#run.record(effect);
  }

  /**
   * The effects that restore the values of the instances of `block`, after its `count` or `for_each` has been expanded
   * again.
   */
  afterExpansion(block: ResourceVertex): readonly Effect[] {
    return this.#effects(block, [...this.#pendingValues(block), ...(this.#done.get(block) ?? [])]);
  }

  /** Remember the instance values that a step has produced in its final run. */
  keep(vertex: ApplyVertex | ResourceVertex, { effects }: Findings): void {
    const block = vertex.kind === "apply" ? vertex.resource : vertex;
    if (vertex.kind === "apply") {
      this.#pending.get(block)?.delete(vertex);
      this.#planned.delete(vertex);
    }
    for (const effect of effects) {
      if (effect.kind === "instanceValue")
        addToGroup(this.#done, block, { module: effect.module.address, key: effect.key, value: effect.value });
    }
  }

  #effects({ localName: resource }: ResourceVertex, values: readonly InstanceValue[]): readonly Effect[] {
    return values.flatMap(({ module: address, key, value }): readonly Effect[] => {
      const module = this.#run.modules.at(address);
      return module === undefined ? [] : [{ kind: "instanceValue", module, resource, key, value }];
    });
  }

  #pendingValues(block: ResourceVertex): readonly InstanceValue[] {
    const view = this.#view;
    return Array.from(this.#pending.get(block) ?? [], (step) => {
      const { module, key } = step.change.address;
      const value = () => (view === "present" ? this.presentValue(step) : undefined) ?? this.#asPlanned(step);
      return { module, key, value };
    });
  }

  #asPlanned(step: ApplyVertex): Value {
    const value = this.#planned.get(step) ?? fillUnknowns(step.change.change.after, this.presentValue(step));
    this.#planned.set(step, value);
    return value;
  }

  /** The object as it is before its change is applied. For a data source, the result that the last apply stored. */
  presentValue({ change, resource }: ApplyVertex): Value | undefined {
    if (change.change.before.kind !== "null") return change.change.before;
    const current = resource.config.mode === "data" ? objectBefore(this.#run.plan.previousRunState, change) : undefined;
    const schema = current && resourceSchema(this.#run.schemas, resource.provider.provider, resource.config);
    if (current === undefined || schema === undefined) return undefined;
    const stored = storedValue(
      change.address,
      { current, deposed: new Map() },
      { schema, type: impliedType(schema.block) },
    );
    return typeof stored === "function" ? stored() : stored;
  }
}
