import { createHash } from "node:crypto";
import {
  argumentOf,
  childrenOf,
  contentOf,
  iteratorOf,
  jsonToExpression,
  type ModuleValues,
  type Names,
} from "@landform/analysis";
import {
  asMap,
  asNumber,
  dynamicUnknown,
  elementsOf,
  formatNumber,
  isWhollyKnown,
  type Value,
  withoutMarksDeep,
} from "@landform/cty";
import { type Block, type Body, type Expression, formatSteps, formatTraversal } from "@landform/hcl";
import { mayDeclareMoveSource } from "./moved-from.js";

/**
 * Hash everything that a module tree passes to providers, evaluated without a state. Two versions of the code with the
 * same hash have the same plan. An expression that cannot be evaluated is hashed by its syntax and its known parts.
 */
export function hashProviderInputs(values: ModuleValues): string {
  const { module, children, path } = values.node;
  const { managedResources, dataResources, ephemeralResources, moduleCalls } = module;
  const form = new ComparableForms(values);
  const blocks = [...managedResources.values(), ...dataResources.values(), ...ephemeralResources.values()];
  const repeated = [...blocks, ...moduleCalls.values()].map((block) => {
    const instances = values.instancesOf(block);
    const { count, forEach } = block;
    const { enabled } = "lifecycle" in block ? block.lifecycle : block;
    const hasUnknownKeys = instances.some(({ key }) => key === undefined);
    const repetition = [enabled, ...(hasUnknownKeys ? [count, forEach] : [])].map(
      (each) => each && form.of(each, new Map()),
    );
    // Skip a module call's known arguments: their effect is already part of the called module's fingerprint.
    const called = "lifecycle" in block ? undefined : children.get(block.name)?.module;
    const isLoadedCall = called !== undefined && called.variables.size > 0 && called.program === undefined;
    const formOf = (names: Names) => form.ofBody(block.body, names, forEach, isLoadedCall);
    return [repetition, instances.map(({ key, names }) => [key, formOf(names)])];
  });
  const providers = Array.from(module.providerConfigs.values(), ({ body }) => form.ofBody(body, new Map()));
  const outputs = Array.from(module.outputs.values(), ({ expression }) => form.of(expression, new Map()));
  const below = [...children.values()].flatMap((node) =>
    values.childrenAt(node).map((child) => hashProviderInputs(child.values)),
  );
  const brokenMoves = module.moved.filter((block) => mayDeclareMoveSource(values, block)).length;
  return digest([path, repeated, providers, outputs, below, brokenMoves]);
}

export function digest(data: unknown): string {
  return createHash("sha256").update(JSON.stringify(data)).digest("base64");
}

/** A value as canonical text, ignoring marks and the difference between collection types, such as list and tuple. */
export function canonicalValueText(value: Value): string {
  return canonicalUnmarkedText(withoutMarksDeep(value).value);
}

function canonicalUnmarkedText(value: Value): string {
  if (value.kind !== "known") return value.kind;
  switch (value.type.kind) {
    case "number":
      return formatNumber(asNumber(value));
    case "map":
    case "object":
      return `{${Array.from(asMap(value), ([name, member]) => `${JSON.stringify(name)}:${canonicalUnmarkedText(member)}`).join()}}`;
    case "list":
    case "set":
    case "tuple":
      return `[${Array.from(elementsOf(value), ([, element]) => canonicalUnmarkedText(element)).join()}]`;
    default:
      return JSON.stringify(value.raw);
  }
}

const neutralArguments: ReadonlyMap<string, string> = new Map([
  ["merge", "{}"],
  ["lookup", "{}"],
  ["concat", "[]"],
  ["coalesce", "null"],
]);

/**
 * Builds comparable forms of a module's bodies and expressions. References to locals are followed. Variables and module
 * outputs are not, because they are fingerprinted where they are defined.
 */
class ComparableForms {
  readonly #values: ModuleValues;
  readonly #locals = new Map<string, string>();

  constructor(values: ModuleValues) {
    this.#values = values;
  }

  /**
   * The comparable form of a block body. Null arguments and empty `dynamic` blocks count as absent. `forEach` is the
   * enclosing block's `for_each` expression.
   */
  ofBody(body: Body, names: Names, forEach?: Expression, skipsKnown = false): unknown {
    const { attributes, blocks } = contentOf(body);
    const valueFor = (expression: Expression): Value =>
      withoutMarksDeep(this.#values.evaluate(this.#withoutNeutralArguments(expression, names), names)).value;
    const given = attributes.filter(({ expression }) => {
      const value = valueFor(expression);
      return value.kind !== "null" && !(skipsKnown && isWhollyKnown(value));
    });
    const isEmptyDynamic = (block: Block): boolean => {
      const collection = block.type === "dynamic" ? argumentOf(block.body, "for_each") : undefined;
      return collection !== undefined && ["[]", "{}"].includes(canonicalValueText(valueFor(collection)));
    };
    const inner = blocks
      .filter((block) => !isEmptyDynamic(block))
      .map((block) => {
        const own = block.type === "dynamic" ? withUnknownNames(names, [iteratorOf(block)]) : names;
        return [block.type, block.labels, this.ofBody(block.body, own, forEach)];
      });
    // Treat 5 and "5" as equal, because arguments are converted between the two.
    const formOf = (expression: Expression): unknown => {
      const value = valueFor(expression);
      const isNumber = value.kind === "known" && value.type.kind === "number";
      return isNumber ? JSON.stringify(canonicalValueText(value)) : this.of(expression, names, forEach);
    };
    return [given.map(({ name, expression }) => [name, formOf(expression)]), inner];
  }

  of(written: Expression, names: Names, forEach?: Expression): unknown {
    const expression = this.#withoutNeutralArguments(written, names);
    const value = this.#values.evaluate(expression, names);
    if (isWhollyKnown(value)) return canonicalValueText(value);
    const of = (inner: Expression, own = names): unknown => this.of(inner, own, forEach);
    const ofChildren = (): unknown => [expression.kind, childrenOf(expression).map((child) => of(child))];
    switch (expression.kind) {
      case "json":
        return of(jsonToExpression(expression.json, true));
      case "traversal": {
        const { root, steps } = expression.traversal;
        const source =
          root === "local" && steps[0]?.kind === "attribute" ? this.#localDigest(steps[0].name) : undefined;
        const element = root === "each" && forEach ? this.of(forEach, new Map()) : undefined;
        return [formatTraversal(expression.traversal), canonicalValueText(value), source, element];
      }
      case "conditional": {
        const condition = this.#values.evaluate(expression.condition, names);
        if (condition.kind !== "known") return ofChildren();
        return of(condition.raw === true || condition.raw === "true" ? expression.whenTrue : expression.whenFalse);
      }
      case "object":
        return expression.items.map(({ key, value: member }) => [key.literalName ?? of(key.expression), of(member)]);
      case "call": {
        // Include the template file's text, because the call cannot be evaluated while its variables are unknown.
        const isTemplate = expression.name === "templatefile";
        return [ofChildren(), isTemplate && of({ ...expression, name: "file", args: expression.args.slice(0, 1) })];
      }
      case "relativeTraversal":
        return [of(expression.source), formatSteps(expression.steps)];
      case "for": {
        const own = withUnknownNames(names, [expression.valueName, expression.keyName ?? ""]);
        return childrenOf(expression).map((child) => of(child, child === expression.collection ? names : own));
      }
      default:
        return ofChildren();
    }
  }

  /** Remove arguments that have no effect from a function call, such as `{}` from `merge`. */
  #withoutNeutralArguments(call: Expression, names: Names): Expression {
    if (call.kind !== "call" || call.expandLast) return call;
    const neutral = neutralArguments.get(call.name);
    if (neutral === undefined) return call;
    const args = call.args.map((each) => this.#withoutNeutralArguments(each, names));
    const isNeutral = (argument: Expression): boolean =>
      canonicalValueText(this.#values.evaluate(argument, names)) === neutral;
    if (call.name === "lookup") return args[0] && args[2] && isNeutral(args[0]) ? args[2] : call;
    const [first, ...others] = args.filter((each) => !isNeutral(each));
    if (first === undefined) return call;
    return others.length === 0 ? first : { ...call, args: [first, ...others] };
  }

  #localDigest(name: string): string | undefined {
    const local = this.#values.node.module.locals.get(name);
    if (local !== undefined && !this.#locals.has(name)) {
      // Store a placeholder first, so that a local that refers to itself does not recurse forever.
      this.#locals.set(name, "");
      this.#locals.set(name, digest(this.of(local.expression, new Map())));
    }
    return this.#locals.get(name);
  }
}

function withUnknownNames(names: Names, added: readonly string[]): Names {
  return new Map([...names, ...added.map((name) => [name, dynamicUnknown] as const)]);
}
