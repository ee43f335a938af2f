import {
  childModuleInstance,
  formatAbsResource,
  formatModuleInstance,
  type InstanceKey,
  instanceKeyValue,
  type Resource,
} from "@landform/addrs";
import {
  directoryFromRoot,
  type ModuleCall,
  type ModuleNode,
  type ResourceConfig,
  variableValue,
} from "@landform/config";
import {
  asString,
  dynamic,
  dynamicUnknown,
  elementsOf,
  isWhollyKnown,
  nullValue,
  objectValue,
  stringValue,
  tupleValue,
  type Value,
  withMark,
} from "@landform/cty";
import { DiagnosticList, groupBy, memoize } from "@landform/diagnostics";
import { type Dialect, languageOf } from "@landform/dialect";
import {
  type Expression,
  evaluate,
  type ResolvedReference,
  type Scope,
  type ScopeReference,
  type TraversalStep,
} from "@landform/hcl";
import type { FunctionOptions } from "@landform/lang";
import { isComplete, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { markSensitive } from "@landform/schema";
import { decodeObject } from "@landform/state";
import { resourceConfig } from "../evaluate/resource-config.js";
import { keyOf, stepOf } from "../evaluate/selector.js";
import { resourceSchema, type SchemaSource } from "../providers/schemas.js";
import { valueAt } from "../resource/value-at.js";
import type { ExpressionContext, ReferenceSources } from "../walk/relevance/reference-sources.js";
import { tracedFunctions } from "./traced-functions.js";

export interface PlannedValuesInput {
  readonly plan: Plan;
  readonly schemas: SchemaSource;
  readonly dialect: Dialect;
  readonly functionAccess?: Pick<FunctionOptions, "crypto" | "files">;
  /** Of the root module. */
  readonly directory?: string;
}

/** A longer chain of named values is unknown, so that it cannot overflow the stack. */
const maxDepth = 50;

/**
 * Evaluates expressions again as the plan did, from its variables and planned objects, and only as far as it is asked.
 * Whatever cannot be recovered from the plan is unknown.
 */
export class PlannedValues {
  readonly #input: PlannedValuesInput;
  readonly #sources: ReferenceSources;
  readonly #base: Scope;
  readonly #named = new Map<string, Value>();
  #changes: ReadonlyMap<string, readonly ResourceInstanceChange[]> | undefined;
  #depth = 0;

  constructor(input: PlannedValuesInput, sources: ReferenceSources) {
    const dialect = languageOf(input.dialect);
    const functions = tracedFunctions({
      dialect,
      baseDirectory: input.directory ?? ".",
      pureOnly: true,
      ...input.functionAccess,
    });
    this.#input = input;
    this.#sources = sources;
    this.#base = { functions, dialect };
  }

  scopeAt(place: ExpressionContext): Scope {
    return { resolve: (reference) => this.#resolve(reference, place), ...this.#base };
  }

  /** The value of `ROOT.NAME`, such as `var.size`. */
  named(root: "var" | "local" | "each", name: string, place: ExpressionContext): Value {
    if (root === "each") return this.#ofInstance(name, place);
    const { node, module } = place;
    return this.#once(place, `${root}.${name}`, () =>
      root === "var"
        ? this.#variable(name, place)
        : this.#evaluate(node.module.locals.get(name)?.expression, { node, module }),
    );
  }

  /** The keys of the `for_each` of the block or call at `place`, if they are known. */
  instanceKeys(place: ExpressionContext): ReadonlySet<string> | undefined {
    const collection = this.#repetition(place.call ?? place.block, place);
    const { kind } = collection.type;
    const hasKeys = kind === "map" || kind === "object" || (kind === "set" && isWhollyKnown(collection));
    return hasKeys && collection.kind === "known" && collection.marks.size === 0 ? keysOf(collection) : undefined;
  }

  #resolve({ root, steps }: ScopeReference, place: ExpressionContext): ResolvedReference {
    const [first, second] = steps.map(nameOf);
    const taking = (stepsTaken: number, value: Value): ResolvedReference => ({ value, stepsTaken });
    if (typeof first !== "string") return taking(0, dynamicUnknown);
    switch (root) {
      case "var":
      case "local":
        return taking(1, this.named(root, first, place));
      case "count":
      case "each":
        return taking(1, this.#ofInstance(first, place));
      case "module":
        return this.#ofModule(first, steps.slice(1), place);
      case "path": {
        const module = directoryFromRoot(this.#input.directory ?? ".", place.node.module.directory);
        return taking(1, first === "cwd" ? dynamicUnknown : stringValue(first === "module" ? module : "."));
      }
      case "terraform":
      case "tofu":
        return taking(1, first === "workspace" ? stringValue(this.#input.plan.backend.workspace) : dynamicUnknown);
      case "data":
        return taking(2, this.#resource({ mode: "data", type: first, name: String(second) }, place));
      default:
        return taking(1, this.#resource({ mode: "managed", type: root, name: first }, place));
    }
  }

  /** A value that is asked for while it is being computed is unknown there. */
  #once({ module }: ExpressionContext, name: string, compute: () => Value): Value {
    const id = `${formatModuleInstance(module)} ${name}`;
    const earlier = this.#named.get(id);
    if (earlier !== undefined || this.#depth === maxDepth) return earlier ?? dynamicUnknown;
    this.#named.set(id, dynamicUnknown);
    this.#depth++;
    const value = compute();
    this.#depth--;
    this.#named.set(id, value);
    return value;
  }

  #evaluate(expression: Expression | undefined, place: ExpressionContext): Value {
    const diags = new DiagnosticList();
    const value = expression && evaluate(expression, this.scopeAt(place), diags);
    return value === undefined || diags.hasErrors ? dynamicUnknown : value;
  }

  #variable(name: string, place: ExpressionContext): Value {
    const variable = place.node.module.variables.get(name);
    if (variable === undefined) return dynamicUnknown;
    const caller = this.#sources.callOf(place);
    const argument = this.#sources.inputOf(place.node, name);
    const given =
      caller === undefined ? this.#input.plan.variables.get(name) : argument && this.#evaluate(argument, caller);
    return variableValue(variable, given);
  }

  #ofInstance(attribute: string, place: ExpressionContext): Value {
    const { key } = place;
    if (key === undefined) return dynamicUnknown;
    if (attribute !== "value") return instanceKeyValue(key);
    const collection = this.#repetition(place.call ?? place.block, place);
    if (collection.kind !== "known") return dynamicUnknown;
    return collection.type.kind === "set"
      ? instanceKeyValue(key)
      : (valueAt(collection, [{ kind: "index", key: instanceKeyValue(key) }]) ?? dynamicUnknown);
  }

  #repetition(block: ModuleCall | ResourceConfig | undefined, { node, module }: ExpressionContext): Value {
    const expression = block?.forEach ?? block?.count;
    if (expression === undefined) return dynamicUnknown;
    const { filename, start } = expression.range;
    return this.#once({ node, module }, `${filename}:${start.byte}`, () =>
      this.#evaluate(expression, { node, module }),
    );
  }

  /** Only the output that is named is evaluated, because two modules may use each other's outputs. */
  #ofModule(name: string, steps: readonly TraversalStep[], place: ExpressionContext): ResolvedReference {
    const node = place.node.children.get(name);
    if (node?.call === undefined || node.call.enabled !== undefined) return { value: dynamicUnknown, stepsTaken: 1 };
    const instance = (key: InstanceKey): ExpressionContext => ({
      node,
      module: childModuleInstance(place.module, name, key),
    });
    const isRepeated = (node.call.count ?? node.call.forEach) !== undefined;
    if (isRepeated) {
      const all = () => this.#instancesOf(node, place, (key) => this.#outputs(instance(key)));
      return { value: this.#once(place, `module.${name}`, all), stepsTaken: 1 };
    }
    const [output] = steps.map(nameOf);
    return typeof output === "string"
      ? { value: this.#output(output, instance(undefined)), stepsTaken: 2 }
      : { value: this.#outputs(instance(undefined)), stepsTaken: 1 };
  }

  #instancesOf({ call }: ModuleNode, caller: ExpressionContext, instanceAt: (key: InstanceKey) => Value): Value {
    const repetition = this.#repetition(call, caller);
    if (repetition.kind !== "known" || repetition.marks.size > 0) return dynamicUnknown;
    if (call?.count !== undefined) {
      const length = stepOf(repetition);
      return typeof length === "number"
        ? tupleValue(Array.from({ length }, (_, index) => instanceAt(index)))
        : dynamicUnknown;
    }
    if (repetition.type.kind === "set" && !isWhollyKnown(repetition)) return dynamicUnknown;
    const keys = Array.from(elementsOf(repetition), ([key]) => asString(key));
    return objectValue(new Map(keys.map((key) => [key, instanceAt(key)])));
  }

  #outputs(place: ExpressionContext): Value {
    return objectValue(
      new Map(Array.from(place.node.module.outputs.keys(), (name) => [name, this.#output(name, place)])),
    );
  }

  #output(name: string, place: ExpressionContext): Value {
    const output = place.node.module.outputs.get(name);
    const value = this.#once(place, `output.${name}`, () => this.#evaluate(output?.expression, place));
    return output?.sensitive === true ? withMark(value, "sensitive") : value;
  }

  #resource(resource: Resource, place: ExpressionContext): Value {
    const block = resourceConfig(place.node.module, resource);
    const isOneModule = this.#sources
      .callsAround(place)
      .every(({ call, key }) => key !== undefined || (call?.count ?? call?.forEach) === undefined);
    if (block === undefined || !isOneModule) return dynamicUnknown;
    const name = formatAbsResource({ module: place.module, resource });
    return this.#once(place, name, () => {
      const objects = this.#objects(name, block);
      if ((block.count ?? block.forEach) === undefined)
        return (
          objects.get(undefined) ??
          (block.lifecycle.enabled && isComplete(this.#input.plan) ? nullValue(dynamic) : dynamicUnknown)
        );
      if (!isComplete(this.#input.plan)) return dynamicUnknown;
      if (block.forEach !== undefined)
        return objectValue(new Map(Array.from(objects, ([key, value]) => [String(key), value])));
      return tupleValue(Array.from(objects.values(), (_, index) => objects.get(index) ?? dynamicUnknown));
    });
  }

  /** A data source that was read while planning is only in the prior state. */
  #objects(name: string, block: ResourceConfig): ReadonlyMap<InstanceKey, Value> {
    const { plan, schemas } = this.#input;
    const schema = resourceSchema(schemas, block.provider, block);
    const objects = new Map<InstanceKey, Value>();
    for (const [key, { current }] of (block.mode === "data" && plan.priorState.resources.get(name)?.instances) || []) {
      const decoded = current && schema && decodeObject(current, { schema });
      objects.set(key, decoded === undefined || "kind" in decoded ? dynamicUnknown : decoded.value);
    }
    this.#changes ??= groupBy(plan.changes, ({ address }) => formatAbsResource(address));
    for (const { address, change, deposedKey } of this.#changes.get(name) ?? [])
      if (deposedKey === undefined && change.after.kind !== "null") objects.set(address.key, change.after);
    return new Map(
      Array.from(objects, ([key, value]) => [key, schema ? markSensitive(value, schema.block) : dynamicUnknown]),
    );
  }
}

const keysOf = memoize(
  (collection: Value) => new Set(Array.from(elementsOf(collection), ([key]) => String(stepOf(key)))),
);

function nameOf(step: TraversalStep): InstanceKey {
  if (step.kind === "attribute") return step.name;
  return step.kind === "index" ? keyOf(stepOf(step.key)) : undefined;
}
