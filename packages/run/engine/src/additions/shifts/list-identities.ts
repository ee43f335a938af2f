import { formatReferenceable, type ModuleInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { plainKey, type Value } from "@landform/cty";
import { type Expression, formatTraversal, parseTemplate, type TraversalStep, walkExpressions } from "@landform/hcl";
import { addressIn } from "./counted-lists.js";
import { definitionOf, referencesOf } from "./list-sources.js";

/**
 * How strictly to compare expressions. With `value` they must be the same value. With `order` they need only follow the
 * same list, so `var.names`, `length(var.names)` and `var.names[*].id` all count as equal.
 */
type Aspect = "order" | "value";

/**
 * Gives each expression a string, its "identity". Two expressions get the same identity only if the code proves that
 * they refer to the same list, such as a local value and the variable that defines it. The identity of a resource or
 * module call is its address.
 */
export class ListIdentities {
  readonly #config: ModuleNode;
  readonly #known = new Map<string, string>();
  readonly #measured = new Set<string>();
  readonly #shortNames = new Map<unknown, string>();

  constructor(config: ModuleNode) {
    this.#config = config;
  }

  of(expression: Expression, module: ModuleInstance, aspect: Aspect = "order"): string {
    const inner = unwrapped(expression) ?? (aspect === "order" ? orderingPart(expression) : undefined);
    if (inner !== undefined) {
      const identity = this.of(inner, module, aspect);
      if (expression.kind === "call") this.#measured.add(identity);
      return identity;
    }
    const ofPart = (part: Expression): string => this.of(part, module, "value");
    const identity = expression.kind === "traversal" ? this.#ofReference(expression, module, aspect) : undefined;
    if (identity !== undefined) return identity;
    switch (expression.kind) {
      case "literal":
        return literalText(expression.value) ?? this.#shortName(expression);
      case "relativeTraversal":
        return ofPart(expression.source) + stepsText(expression.steps);
      case "index":
        return `${ofPart(expression.collection)}[${ofPart(expression.key)}]`;
      case "call":
        return this.#shortName(`${expression.name}(${expression.args.map(ofPart)}) ${expression.expandLast}`);
      case "tuple":
        return this.#shortName(`[${expression.elements.map(ofPart)}]`);
      default:
        return addressIn(module, this.#shortName(expression));
    }
  }

  /**
   * Whether a `count` with this identity is the length of a list, as in `length(var.names)`, rather than some other
   * number.
   */
  isLength(identity: string): boolean {
    return this.#measured.has(identity);
  }

  /**
   * The identities of the lists that `expression` indexes with `count.index`, as in `var.names[count.index]` or with
   * `element`.
   */
  indexedIn(expression: Expression, module: ModuleInstance): readonly string[] {
    const found: string[] = [];
    walkExpressions(expression, (part) => {
      const args = part.kind === "call" && part.name === "element" ? part.args : [];
      const [list, key] = part.kind === "index" ? [part.collection, part.key] : args;
      if (list && key?.kind === "traversal" && formatTraversal(key.traversal) === "count.index")
        found.push(this.of(list, module));
    });
    return found;
  }

  #ofReference(expression: Expression, module: ModuleInstance, wanted: Aspect): string | undefined {
    const [reference] = referencesOf(expression);
    if (reference === undefined) return undefined;
    const { subject, remaining } = reference;
    const aspect = remaining.length === 0 ? wanted : "value";
    const address = addressIn(module, formatReferenceable(subject));
    const key = `${aspect} ${address}`;
    if (!this.#known.has(key)) {
      // Store a provisional result before recursing, because an invalid configuration may have a reference cycle.
      this.#known.set(key, address);
      const definition = definitionOf(subject, module, this.#config);
      if (definition && !definition.becomesSet)
        this.#known.set(key, this.of(definition.expression, definition.module, aspect));
    }
    return this.#known.get(key) + stepsText(remaining);
  }

  /**
   * A short unique name, such as `#3`, for an expression or a long identity. Without it, the identities of local values
   * that are built from each other would grow exponentially.
   */
  #shortName(thing: Expression | string): string {
    const name = this.#shortNames.get(thing) ?? `#${this.#shortNames.size}`;
    this.#shortNames.set(thing, name);
    return name;
  }
}

function unwrapped(expression: Expression): Expression | undefined {
  if (expression.kind === "parentheses" || expression.kind === "templateWrap") return expression.inner;
  if (expression.kind === "template" && expression.parts.length === 1) return expression.parts[0];
  if (expression.kind !== "json" || expression.json.kind !== "string") return undefined;
  return parseTemplate(expression.json.value, expression.range.filename, expression.range.start).value;
}

/**
 * The list whose order `expression` follows: `list` in `length(list)`, `list[*].id`, `[for item in list : …]` and
 * `enabled ? list : []`. Undefined for any other expression.
 */
function orderingPart(expression: Expression): Expression | undefined {
  switch (expression.kind) {
    case "call":
      return expression.name === "length" ? expression.args[0] : undefined;
    case "splat":
      return expression.source;
    case "for":
      return expression.key || expression.keyName || expression.condition ? undefined : expression.collection;
    case "conditional":
      if (isEmpty(expression.whenFalse)) return expression.whenTrue;
      return isEmpty(expression.whenTrue) ? expression.whenFalse : undefined;
    default:
      return undefined;
  }
}

function isEmpty(expression: Expression): boolean {
  if (expression.kind === "tuple") return expression.elements.length === 0;
  return expression.kind === "literal" && literalText(expression.value) === "0";
}

/** Format traversal steps so that `.name` and `["name"]` give the same text. */
function stepsText(steps: readonly TraversalStep[]): string {
  return steps.map((step) => `[${step.kind === "splat" ? "*" : JSON.stringify(plainKey(step))}]`).join("");
}

function literalText(key: Value): string | undefined {
  return JSON.stringify(plainKey({ kind: "index", key }));
}
