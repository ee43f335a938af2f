import { childModuleInstance, type InstanceKey, type ModuleInstance } from "@landform/addrs";
import {
  convertToConstraint,
  type LocalConfig,
  type ModuleCall,
  ModuleEvaluator,
  type ModuleNode,
  markInput,
  prepareInputValue,
  type ResourceConfig,
  type StaticSurroundings,
  withProgramFunctions,
} from "@landform/config";
import {
  bool,
  type CtyFunction,
  dynamic,
  dynamicUnknown,
  isConversionError,
  objectValue,
  unknownValue,
  type Value,
  withMark,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, memoize } from "@landform/diagnostics";
import type { Body, Expression, FunctionTable, Scope, TraversalStep } from "@landform/hcl";
import { argumentOf } from "../syntax.js";
import {
  collectInstances,
  countedInstances,
  type Instance,
  instanceKeyFor,
  keyedInstances,
  type Names,
  namesOfKey,
  noNames,
} from "./instances.js";

/** One instance of a module call. */
interface Child extends Instance {
  readonly values: ModuleValues;
}

/** The value of a resource block, for a reference that reads `attribute` of an instance, if that is evident. */
export type ResourceValue = (
  values: ModuleValues,
  block: ResourceConfig,
  attribute: string | undefined,
) => Value | undefined;

/** Which instances a resource has may be known. Their attributes are up to the provider. */
const unknownInstances: ResourceValue = (values, block) =>
  collectInstances(block, values.instancesOf(block), () => dynamicUnknown);

/** A longer chain of variables, outputs and module calls is unknown, so that it cannot overflow the stack. */
const maxDepth = 150;

/**
 * The values of one module instance before planning: its variables, its local values and the outputs of the modules that
 * it calls, with their marks. Whatever needs a provider, or has an error, is unknown. Each value is computed once, on demand.
 */
export class ModuleValues {
  readonly node: ModuleNode;
  readonly address: ModuleInstance;
  readonly #surroundings: StaticSurroundings;
  readonly #input: (name: string) => Value | undefined;
  readonly #resourceValue: ResourceValue;
  readonly #evaluator: ModuleEvaluator;
  readonly #computed = new Map<string, Value>();
  readonly #instances = new Map<ResourceConfig | ModuleCall, readonly Instance[]>();
  readonly #children = new Map<ModuleNode, Map<InstanceKey, ModuleValues>>();
  readonly #evaluateOnce = memoize((expression: Expression) => this.evaluate(expression));
  /** How many values are being computed, in all modules of the tree. */
  readonly #pending: { depth: number };

  /** `input` gives the value of a variable, or undefined if it takes its default. A root module has no `caller`. */
  constructor(
    node: ModuleNode,
    surroundings: StaticSurroundings,
    input: (name: string) => Value | undefined,
    resourceValue = unknownInstances,
    caller?: { readonly values: ModuleValues; readonly childAddress: ModuleInstance },
  ) {
    const { path, module } = node;
    const functions = surroundings.functions && withProgramFunctions(surroundings.functions, module.program);
    this.node = node;
    this.address = caller?.childAddress ?? [];
    this.#pending = caller ? caller.values.#pending : { depth: 0 };
    this.#surroundings = surroundings;
    this.#input = input;
    this.#resourceValue = resourceValue;
    this.#evaluator = new ModuleEvaluator(
      { path, directory: module.directory, variables: module.variables, locals: module.locals },
      { ...surroundings, ...(functions && { functions: withEngineFunctions(functions) }) },
      {
        variable: (name) => this.variable(name),
        call: (name, steps) => this.#call(name, steps),
        resource: (address, steps) => this.#resource(address, steps),
        applying: unknownValue(bool),
        ignoresLocalErrors: true,
      },
    );
  }

  evaluate(expression: Expression, names: Names = noNames): Value {
    return this.#evaluator.evaluate(expression, new DiagnosticList(), names) ?? dynamicUnknown;
  }

  /** For callers that evaluate or decode by themselves. */
  scope(names: Names = noNames): Scope {
    return { variables: names, parent: this.#evaluator.scope };
  }

  /** The errors that make `expression` unknown. Those of the local values that it refers to are not among them. */
  errorsOf(expression: Expression, names: Names = noNames): readonly Diagnostic[] {
    const diags = new DiagnosticList();
    this.#evaluator.evaluate(expression, diags, names);
    return diags.items.filter(({ severity }) => severity === "error");
  }

  /** The value of an argument, if `body` has it. */
  argument(body: Body, name: string, names: Names = noNames): Value | undefined {
    const expression = argumentOf(body, name);
    return expression && this.evaluate(expression, names);
  }

  /** A required variable without a value is an unknown of its type. */
  variable(name: string): Value {
    return this.#once(`var.${name}`, () => {
      const variable = this.node.module.variables.get(name);
      if (variable === undefined) return undefined;
      const value = this.#input(name);
      if (value === undefined) return markInput(variable, variable.default ?? unknownValue(variable.type));
      const context = { address: `var.${name}`, dialect: this.#surroundings.dialect };
      return markInput(variable, prepareInputValue(variable, { value, source: "call" }, context, new DiagnosticList()));
    });
  }

  local(local: LocalConfig): Value {
    return this.#evaluator.localValue(local, new DiagnosticList()) ?? dynamicUnknown;
  }

  output(name: string): Value {
    return this.#once(`output.${name}`, () => {
      const output = this.node.module.outputs.get(name);
      if (output === undefined) return undefined;
      const written = this.evaluate(output.expression);
      const value = output.type ? convertToConstraint(written, output.type) : written;
      if (isConversionError(value)) return undefined;
      const marked = output.sensitive ? withMark(value, "sensitive") : value;
      return output.ephemeral ? withMark(marked, "ephemeral") : marked;
    });
  }

  /** A block whose `count` or `for_each` is unknown has one instance, without a key, in which `count` and `each` are unknown. */
  instancesOf(block: ResourceConfig | ModuleCall): readonly Instance[] {
    if (!this.#instances.has(block)) {
      const { count, forEach } = block;
      // A `count` or `for_each` that refers to its own block finds this unknown instance.
      this.#instances.set(block, [{ names: noNames }]);
      const known = count
        ? countedInstances(this.evaluate(count))
        : forEach && keyedInstances(this.#evaluateOnce(forEach));
      if (known) this.#instances.set(block, known);
      else if (this.#isEnabled(block) === false) this.#instances.set(block, []);
    }
    return this.#instances.get(block) ?? [];
  }

  /** The `count` or `each` of the instance with `key`. A plan also has instances that are gone, or not known here. */
  namesAt(block: ResourceConfig | ModuleCall | undefined, key: InstanceKey): Names {
    const instance = block && byKey(this.instancesOf(block)).get(key?.toString());
    return instance?.names ?? namesOfKey(key, block?.forEach && this.#evaluateOnce(block.forEach));
  }

  /** The instances of a module that this one calls. */
  childrenAt(node: ModuleNode): readonly Child[] {
    const { call } = node;
    if (call === undefined) return [];
    return this.instancesOf(call).map((instance) => ({
      values: this.#child(node, call, instanceKeyFor(call, instance.key)),
      ...instance,
    }));
  }

  /** The module instance at a path below this one, with any keys. If a call has been removed, the module that had it. */
  at([step, ...rest]: ModuleInstance): ModuleValues {
    const node = step && this.node.children.get(step.name);
    return node?.call ? this.#child(node, node.call, step?.key).at(rest) : this;
  }

  #child(node: ModuleNode, call: ModuleCall, key: InstanceKey): ModuleValues {
    const instances = this.#children.get(node) ?? new Map<InstanceKey, ModuleValues>();
    const input = (name: string): Value | undefined => this.argument(call.body, name, this.namesAt(call, key));
    const child =
      instances.get(key) ??
      new ModuleValues(node, this.#surroundings, input, this.#resourceValue, {
        values: this,
        childAddress: childModuleInstance(this.address, call.name, key),
      });
    this.#children.set(node, instances.set(key, child));
    return child;
  }

  /** Undefined if it is not known. */
  #isEnabled(block: ResourceConfig | ModuleCall): boolean | undefined {
    const { enabled } = "lifecycle" in block ? block.lifecycle : block;
    if (enabled === undefined) return true;
    const value = this.evaluate(enabled);
    return value.kind === "known" && typeof value.raw === "boolean" ? value.raw : undefined;
  }

  /** If `steps` lead to one output, the result has only that, because another may depend on the value that asks. */
  #call(name: string, steps: readonly TraversalStep[]): Value | undefined {
    const node = this.node.children.get(name);
    const call = node?.call;
    if (node === undefined || call === undefined) return undefined;
    const output = attributeRead(call, steps);
    const wanted = output === undefined ? [...node.module.outputs.keys()] : [output];
    const outputsOf = ({ values }: Child): Value =>
      objectValue(new Map(wanted.map((each) => [each, values.output(each)])));
    return this.#once(`module.${name} ${output ?? ""}`, () =>
      this.#isEnabled(call) === undefined ? undefined : collectInstances(call, this.childrenAt(node), outputsOf),
    );
  }

  #resource(address: string, steps: readonly TraversalStep[]): Value | undefined {
    const { managedResources, dataResources } = this.node.module;
    const block = managedResources.get(address) ?? dataResources.get(address);
    if (block === undefined) return undefined;
    const attribute = attributeRead(block, steps);
    return this.#once(`${address} ${attribute ?? ""}`, () => this.#resourceValue(this, block, attribute));
  }

  #once(key: string, compute: () => Value | undefined): Value {
    if (!this.#computed.has(key) && this.#pending.depth < maxDepth) {
      // A value that refers to itself finds this.
      this.#computed.set(key, dynamicUnknown);
      this.#pending.depth++;
      this.#computed.set(key, compute() ?? dynamicUnknown);
      this.#pending.depth--;
    }
    return this.#computed.get(key) ?? dynamicUnknown;
  }
}

const byKey = memoize((instances: readonly Instance[]) => new Map(instances.map((each) => [each.key, each])));

/** The attribute that `steps` read of an instance of the block. */
function attributeRead({ count, forEach }: ResourceConfig | ModuleCall, steps: readonly TraversalStep[]) {
  const step = steps[(count ?? forEach) ? 1 : 0];
  return step?.kind === "attribute" ? step.name : undefined;
}

/** Only the engine can call a provider's function or `compute`. As an error, a call would make `try` take its fallback. */
function withEngineFunctions(table: FunctionTable): FunctionTable {
  const unknownFunction: CtyFunction = {
    description: "",
    parameters: [],
    variadic: { name: "arguments", type: dynamic, allowNull: true },
    returnType: () => dynamic,
    call: () => dynamicUnknown,
  };
  return {
    get: (name, dialect) =>
      table.get(name, dialect) ??
      (name.startsWith("provider::") || name === "landform::compute" ? unknownFunction : undefined),
    names: () => table.names(),
  };
}
