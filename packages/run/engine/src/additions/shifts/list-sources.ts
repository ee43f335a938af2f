import { formatReferenceable, type ModuleInstance, moduleOf, type Reference } from "@landform/addrs";
import { definitionsOf, type ModuleNode, moduleAt } from "@landform/config";
import { plainKey } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { Expression, TraversalStep } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { addressIn } from "./counted-lists.js";

/**
 * A path into a value, as attribute names, keys and indexes. An undefined step is a computed key, which may be any key.
 */
type Keys = readonly (string | undefined)[];

/** Something that an expression reads: the part at `keys` of the variable, local value or block at `address`. */
export interface Source {
  readonly address: string;
  readonly keys: Keys;
}

/**
 * The longest path that is followed. The limit ends a cycle such as `a = local.a.b`. Cutting a path short is safe,
 * because a shorter path covers a larger part of the value.
 */
const mostKeys = 6;

/** Functions that pass parts of their arguments through unchanged: for example, `merge(a, b).x` is `a.x` or `b.x`. */
const choosingFunctions = ["try", "coalesce", "merge"];

/**
 * Finds the variables, local values and blocks that an expression may get its value from, by following references
 * through local values, module inputs and module outputs.
 */
export class ListSources {
  readonly #config: ModuleNode;
  readonly #known = new Map<string, readonly Source[]>();

  constructor(config: ModuleNode) {
    this.#config = config;
  }

  /**
   * Find what the part of `expression` at `keys` may come from. A condition or an index key, such as `var.env` in
   * `var.lists[var.env]`, is not included unless it uses `count.index`.
   */
  of(expression: Expression, module: ModuleInstance, keys: Keys = []): readonly Source[] {
    const of = (parts: readonly Expression[], at: Keys = []) => parts.flatMap((part) => this.of(part, module, at));
    const ofElement = (collection: Expression, key: Expression) =>
      refersTo("count", key) ? of([collection, key]) : of([collection], [constantKey(key), ...keys]);
    switch (expression.kind) {
      case "parentheses":
      case "templateWrap":
        return of([expression.inner], keys);
      case "template":
        return of(expression.parts);
      case "conditional": {
        const { condition, whenTrue, whenFalse } = expression;
        return [...of([whenTrue, whenFalse], keys), ...(refersTo("count", condition) ? of([condition]) : [])];
      }
      case "relativeTraversal":
        return of([expression.source], keysOf(expression.steps, keys));
      case "index":
        return ofElement(expression.collection, expression.key);
      case "object":
        return expression.items.flatMap(({ key, value }) => {
          const name = key.literalName ?? constantKey(key.expression);
          if (name === undefined) return of([key.expression, value]);
          return mayMatch(name, keys[0]) ? of([value], keys.slice(1)) : [];
        });
      case "call": {
        const [map, key, ...fallback] = expression.args;
        if (expression.name === "lookup" && map && key) return [...ofElement(map, key), ...of(fallback, keys)];
        return of(expression.args, choosingFunctions.includes(expression.name) && !expression.expandLast ? keys : []);
      }
      default: {
        const at = expression.kind === "traversal" ? keys : [];
        return referencesOf(expression).flatMap((reference) => this.#ofReference(reference, module, at));
      }
    }
  }

  #ofReference({ subject, remaining }: Reference, module: ModuleInstance, at: Keys): readonly Source[] {
    if (subject.kind === "count" || subject.kind === "each") return [];
    const keys = keysOf(remaining, at).slice(0, mostKeys);
    const own = { address: addressIn(module, formatReferenceable(subject)), keys };
    const name = JSON.stringify(own);
    let sources = this.#known.get(name);
    if (sources === undefined) {
      // Store an empty result before recursing, because an invalid configuration may have a reference cycle.
      this.#known.set(name, []);
      const definition = definitionOf(subject, module, this.#config);
      sources = [own, ...new Set(definition ? this.of(definition.expression, definition.module, keys) : [])];
      this.#known.set(name, sources);
    }
    return sources;
  }
}

/**
 * Whether two references may read the same data, because one path may lead into the other, as with `var.a` and
 * `var.a.b`.
 */
export function mayOverlap(a: Source, b: Source): boolean {
  return a.address === b.address && a.keys.every((key, depth) => mayMatch(key, b.keys[depth]));
}

function mayMatch(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined || a === b;
}

/**
 * The keys of `steps`, followed by `rest`. The path ends at a splat (`[*]`), because all attributes of a list's items
 * shift together.
 */
function keysOf([step, ...steps]: readonly TraversalStep[], rest: Keys): Keys {
  if (step === undefined) return rest;
  return step.kind === "splat" ? [] : [plainKey(step)?.toString(), ...keysOf(steps, rest)];
}

function constantKey(expression: Expression): string | undefined {
  const [only, ...others] = expression.kind === "template" ? expression.parts : [expression];
  if (only?.kind !== "literal" || others.length > 0) return undefined;
  return plainKey({ kind: "index", key: only.value })?.toString();
}

interface ListDefinition {
  readonly expression: Expression;
  readonly module: ModuleInstance;
  /** True if the value is passed to a variable of a set type, which does not keep the order of the items. */
  readonly becomesSet?: boolean;
}

/**
 * The expression that defines a local value, module input or module output. Returns undefined for a reference to a
 * whole module, and for an input that differs between the instances of its module call.
 */
export function definitionOf(
  subject: Reference["subject"],
  module: ModuleInstance,
  config: ModuleNode,
): ListDefinition | undefined {
  const node = moduleAt(config, moduleOf(module));
  if (node === undefined || subject.kind === "moduleCall" || subject.kind === "moduleCallInstance") return undefined;
  const [definition] = definitionsOf(subject, { node, module }, config);
  if (definition === undefined) return undefined;
  const { expression, place } = definition;
  if (subject.kind !== "variable") return { expression, module: place.module };
  // If the input uses `count` or `each`, every instance of the module gets a different list, so there is no single
  // definition.
  if (refersTo("count", expression) || refersTo("each", expression)) return undefined;
  return { expression, module: place.module, becomesSet: node.module.variables.get(subject.name)?.type.kind === "set" };
}

export function refersTo(kind: "count" | "each", expression: Expression): boolean {
  return referencesOf(expression).some(({ subject }) => subject.kind === kind);
}

export function referencesOf(expression: Expression): readonly Reference[] {
  return referencesIn(expression, new DiagnosticList());
}
