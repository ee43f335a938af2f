// A plan shows only "known after apply" for a value that is computed from known and unknown inputs. This file finds the
// known inputs in the code.

import {
  argumentOf,
  childrenOf,
  contentOf,
  elementsOf,
  iteratorOf,
  jsonToExpression,
  type ModuleValues,
  type Names,
  nestedType,
  noNames,
} from "@landform/analysis";
import type { ModuleCall, ResourceConfig } from "@landform/config";
import { dynamicUnknown, isWhollyKnown, objectValue, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import type { Block, Body, Expression, ForExpression, Traversal } from "@landform/hcl";
import { canonicalValueText, digest } from "../../proof/fingerprint.js";
import { listOf, membersOf, primitiveText } from "../values/parts.js";

/**
 * The known values from which an unknown value is computed, as texts. They are only compared, to tell whether an edit
 * changes that value.
 */
type Inputs = readonly string[];

/** The scope of an expression. `forEach` is the expression from which `each` gets its value. */
interface Scope {
  readonly names: Names;
  readonly forEach?: Expression | undefined;
}

/**
 * For each function that an edit may wrap around a new variable, the argument value that leaves its result unchanged.
 */
const neutralArguments: ReadonlyMap<string, string> = new Map([
  ["merge", "{}"],
  ["concat", "[]"],
  ["coalesce", "null"],
]);

/** Finds the known inputs of "known after apply" values in one module instance, whose `values` come from a plan. */
export class HiddenInputs {
  readonly values: ModuleValues;
  readonly #ofVariable: (name: string) => Inputs;
  readonly #found = new Map<string, Inputs>();

  constructor(values: ModuleValues, ofVariable: (name: string) => Inputs = () => []) {
    this.values = values;
    this.#ofVariable = ofVariable;
  }

  /** The instances of a module that this one calls. */
  readonly childrenAt = memoize((call: ModuleCall) => {
    const node = this.values.node.children.get(call.name);
    return (node ? this.values.childrenAt(node) : []).map(({ key, names, values }) => {
      const ofVariable = (name: string): Inputs =>
        this.of(argumentOf(call.body, name), { names, forEach: call.forEach });
      return { key, inputs: new HiddenInputs(values, ofVariable) };
    });
  });

  /**
   * The known inputs of the unknown arguments in one instance of a block. `planned` are the plan's objects for that
   * block.
   */
  inputsOfInstance({ body, count, forEach }: ResourceConfig, names: Names, planned: readonly Value[]): Inputs {
    return [...this.of(count ?? forEach), ...this.#inputsOfBody(body, { names, forEach }, planned)];
  }

  of(expression: Expression | undefined, scope: Scope = { names: noNames }): Inputs {
    if (expression === undefined) return [];
    const value = this.values.evaluate(expression, scope.names);
    if (isWhollyKnown(value)) return [];
    switch (expression.kind) {
      case "json":
        return this.of(jsonToExpression(expression.json, true), scope);
      case "traversal":
        return this.#inputsOfReference(expression.traversal, scope);
      case "index":
        return [...this.of(expression.collection, scope), ...this.#valuesAndInputsOf([expression.key], scope)];
      case "for":
        return this.#inputsOfLoop(expression, scope, value.kind === "unknown");
      case "conditional": {
        const truth = this.values.evaluate(expression.condition, scope.names);
        if (truth.kind !== "known") return this.#valuesAndInputsOf(childrenOf(expression), scope);
        return this.of(primitiveText(truth) === "true" ? expression.whenTrue : expression.whenFalse, scope);
      }
      default: {
        const operands = this.#operandsOf(expression, scope);
        // A collection with unknown parts still shows its other parts.
        if (value.kind !== "unknown") return operands.flatMap((each) => this.of(each, scope));
        return this.#valuesAndInputsOf(operands, scope);
      }
    }
  }

  #valuesAndInputsOf(expressions: readonly Expression[], scope: Scope): Inputs {
    return expressions.flatMap((each) => {
      const value = this.values.evaluate(each, scope.names);
      return [...(value.kind === "unknown" ? [] : [canonicalValueText(value)]), ...this.of(each, scope)];
    });
  }

  #operandsOf(expression: Expression, { names }: Scope): readonly Expression[] {
    if (expression.kind !== "call") return childrenOf(expression);
    const { name, args } = expression;
    if (name === "templatefile") return [...args, { ...expression, name: "file", args: args.slice(0, 1) }];
    const neutral = neutralArguments.get(name);
    return neutral ? args.filter((each) => canonicalValueText(this.values.evaluate(each, names)) !== neutral) : args;
  }

  #inputsOfLoop(loop: ForExpression, scope: Scope, isUnknown: boolean): Inputs {
    const parts = [loop.key, loop.value, loop.condition].filter((each) => each !== undefined);
    const inElements = this.#elements(loop.collection, scope).flatMap(([key, element]) => {
      const inner = { ...scope, names: new Map(scope.names).set(loop.keyName ?? "", key).set(loop.valueName, element) };
      return isUnknown ? this.#valuesAndInputsOf(parts, inner) : parts.flatMap((each) => this.of(each, inner));
    });
    return [...this.of(loop.collection, scope), ...inElements];
  }

  /** The elements of a loop's collection. An unknown collection gives a single unknown element. */
  #elements(collection: Expression | undefined, { names }: Scope) {
    const known = collection && elementsOf(this.values.evaluate(collection, names));
    return known ?? [[dynamicUnknown, dynamicUnknown] as const];
  }

  /**
   * The known inputs behind a reference to an unknown value. Managed resources are skipped, because their own arguments
   * are compared.
   */
  #inputsOfReference({ root, steps }: Traversal, { names, forEach }: Scope): Inputs {
    if (root === "each") return this.of(forEach);
    if (names.has(root)) return [];
    const { locals, moduleCalls, dataResources } = this.values.node.module;
    const [name = "", second, third] = steps.map((step) => (step.kind === "attribute" ? step.name : undefined));
    if (root === "var") return this.#cachedInputs(`var.${name}`, () => this.#ofVariable(name));
    if (root === "local") return this.#cachedInputs(`local.${name}`, () => this.of(locals.get(name)?.expression));
    const call = root === "module" ? moduleCalls.get(name) : undefined;
    if (call) return this.#inputsOfModuleOutputs(call, (call.count ?? call.forEach) ? third : second);
    const data = root === "data" ? dataResources.get(`data.${name}.${second}`) : undefined;
    if (data === undefined) return [];
    return this.#cachedInputs(`data.${name}.${second}`, () =>
      this.values.instancesOf(data).flatMap((each) => this.inputsOfInstance(data, each.names, [dynamicUnknown])),
    );
  }

  /** The known inputs of one unknown output of a module call, or of all its outputs if `name` is undefined. */
  #inputsOfModuleOutputs(call: ModuleCall, name: string | undefined): Inputs {
    return this.#cachedInputs(`module.${call.name}.${name}`, () =>
      this.childrenAt(call).flatMap(({ inputs }) =>
        [...inputs.values.node.module.outputs].flatMap(([own, { expression }]) =>
          name === undefined || name === own ? inputs.of(expression) : [],
        ),
      ),
    );
  }

  #inputsOfBody(body: Body, scope: Scope, planned: readonly Value[]): Inputs {
    const { attributes, blocks } = contentOf(body);
    const isBodyHidden = planned.some(({ kind }) => kind === "unknown");
    const inArguments = attributes.flatMap(({ name, expression }) => {
      const parts = membersNamed(planned, name);
      const value = this.values.evaluate(expression, scope.names);
      if (value.kind === "null" || parts.every(isWhollyKnown)) return [];
      // Some providers plan a whole map as unknown if one of its entries is.
      const isHidden = isBodyHidden || (!isWhollyKnown(value) && parts.some(({ kind }) => kind === "unknown"));
      return isHidden ? this.#valuesAndInputsOf([expression], scope) : this.of(expression, scope);
    });
    return [...inArguments, ...blocks.flatMap((block) => this.#inputsOfBlock(block, scope, planned))];
  }

  #inputsOfBlock(block: Block, scope: Scope, planned: readonly Value[]): Inputs {
    const parts = membersNamed(planned, nestedType(block)).flatMap((part) => listOf(part) ?? part);
    if (parts.every(isWhollyKnown)) return [];
    if (block.type !== "dynamic") return this.#inputsOfBody(block.body, scope, parts);
    const collection = argumentOf(block.body, "for_each");
    const inElements = this.#elements(collection, scope).flatMap(([key, value]) => {
      const names = new Map(scope.names).set(iteratorOf(block), objectValue({ key, value }));
      return contentOf(block.body).blocks.flatMap(({ body }) => this.#inputsOfBody(body, { ...scope, names }, parts));
    });
    return [...this.of(collection, scope), ...inElements];
  }

  #cachedInputs(reference: string, find: () => Inputs): Inputs {
    if (!this.#found.has(reference)) {
      // This placeholder ends the recursion if a value refers to itself.
      this.#found.set(reference, []);
      const inputs = find();
      this.#found.set(reference, inputs.length > 1 ? [digest(inputs)] : inputs);
    }
    return this.#found.get(reference) ?? [];
  }
}

function membersNamed(objects: readonly Value[], name: string): readonly Value[] {
  return objects.flatMap((object) => (object.kind === "unknown" ? object : (membersOf(object)?.get(name) ?? [])));
}
