import { asNumber, asString, formatNumber, type Value } from "@landform/cty";
import { type Expression, type SplatExpression, type Traversal, type TraversalStep, traversalsIn } from "@landform/hcl";

/**
 * Which parts of a value come from a secret: none, all, or some members by name or position. The name `*` stands for any.
 * A string is the label of the secret.
 */
export type Taint = false | string | ReadonlyMap<string, Taint>;

export type ResolveTaint = (traversal: Traversal) => Taint;

export interface TaintOptions {
  /** `sensitive()` taints too. */
  readonly followsCalls?: boolean;
  /** `nonsensitive()` ends no taint. */
  readonly ignoresNonsensitive?: boolean | undefined;
}

/** The taint of an expression's result, found without evaluating it. The result of most functions is tainted as a whole. */
export function taintOf(expression: Expression, resolve: ResolveTaint, options: TaintOptions = {}): Taint {
  const of = (inner: Expression): Taint => taintOf(inner, resolve, options);
  switch (expression.kind) {
    case "traversal":
      return resolve(expression.traversal);
    case "relativeTraversal":
      return afterSteps(of(expression.source), expression.steps);
    case "index":
      return memberOf(of(expression.collection), undefined);
    case "splat":
      return afterSplat(of(expression.source), expression.each);
    case "parentheses":
    case "templateWrap":
      return of(expression.inner);
    case "conditional":
      return union([of(expression.whenTrue), of(expression.whenFalse)]);
    case "tuple":
      return objectOf(expression.elements.map((element, index) => [String(index), of(element)]));
    case "object":
      // A secret key marks the whole object.
      return (
        wholly(expression.items.map(({ key }) => key.literalName === undefined && of(key.expression))) ||
        union(expression.items.map(({ key, value }) => objectOf([[key.literalName ?? "*", of(value)]])))
      );
    case "for": {
      const collection = of(expression.collection);
      // A loop over a marked collection has its marks.
      if (typeof collection === "string") return collection;
      const element = memberOf(collection, undefined);
      const inLoop: ResolveTaint = (each) =>
        each.root === expression.valueName ? afterSteps(element, each.steps) : resolve(each);
      const inKeys = wholly(expression.key ? [taintOf(expression.key, inLoop, options)] : []);
      return inKeys || collectionOf(taintOf(expression.value, inLoop, options));
    }
    case "call":
      if (expression.name === "nonsensitive" && options.ignoresNonsensitive !== true) return false;
      if (expression.name === "sensitive" && options.followsCalls === true) return "a sensitive value";
      return expression.expandLast ? wholly(expression.args.map(of)) : afterCall(expression, expression.args.map(of));
    case "template":
      return wholly(expression.parts.map(of));
    default:
      return wholly(traversalsIn(expression).map(resolve));
  }
}

function afterCall({ name, args }: Extract<Expression, { kind: "call" }>, taints: readonly Taint[]): Taint {
  const [first = false, second = false, third = false] = taints;
  const anyElement = (): Taint => union(taints.map((taint) => memberOf(taint, undefined)));
  switch (name) {
    case "keys":
      return taints.find(isWhole) ?? false;
    case "try":
    case "coalesce":
    case "merge":
    case "tomap":
      return union(taints);
    // Their elements change positions.
    case "concat":
    case "tolist":
    case "values":
      return taints.find(isWhole) ?? collectionOf(anyElement());
    case "one":
      return anyElement();
    case "element":
      return wholly([second]) || memberOf(first, undefined);
    case "lookup":
      return wholly([second]) || union([memberOf(first, literalText(args[1])), third]);
    default:
      return wholly(taints);
  }
}

function literalText(expression: Expression | undefined): string | undefined {
  if (expression?.kind === "template" && expression.parts.length === 1) return literalText(expression.parts[0]);
  return expression?.kind === "literal" ? keyText(expression.value) : undefined;
}

/** Whether a name in a taint stands for an element of a list. */
export function isPosition(name: string): boolean {
  return /^(?:\*|\d+)$/.test(name);
}

export function isWhole(taint: Taint): taint is string {
  return typeof taint === "string";
}

/** The taint of a value that is computed from all of these: the first label in any of their parts. */
export function wholly(taints: readonly Taint[]): string | false {
  const first = taints.find((taint) => taint !== false) ?? false;
  return typeof first === "object" ? wholly([...first.values()]) : first;
}

export function afterSteps(taint: Taint, steps: readonly TraversalStep[]): Taint {
  return steps.reduce((outer, step) => memberOf(outer, nameOf(step)), taint);
}

export function collectionOf(element: Taint): Taint {
  return objectOf([["*", element]]);
}

export function objectOf(members: readonly (readonly [string, Taint])[]): Taint {
  const tainted = members.filter(([, taint]) => taint !== false);
  return tainted.length > 0 && new Map(tainted);
}

/** Without a name, it can be any member. */
export function memberOf(taint: Taint, name: string | undefined): Taint {
  if (typeof taint !== "object") return taint;
  return union(name === undefined ? [...taint.values()] : [taint.get(name) ?? false, taint.get("*") ?? false]);
}

export function nameOf(step: TraversalStep | undefined): string | undefined {
  if (step?.kind === "attribute") return step.name;
  return step?.kind === "index" ? keyText(step.key) : undefined;
}

function keyText(key: Value): string | undefined {
  if (key.kind !== "known") return undefined;
  if (key.type.kind === "number") return formatNumber(asNumber(key));
  return key.type.kind === "string" ? asString(key) : undefined;
}

function afterSplat(source: Taint, { steps }: SplatExpression["each"]): Taint {
  // A splat takes a single object as a list of one.
  const isList = typeof source === "object" && [...source.keys()].some(isPosition);
  const element = isList ? memberOf(source, undefined) : source;
  return collectionOf(
    steps.reduce((outer, step) => {
      if (step.kind === "splat") return afterSplat(outer, step.each);
      return memberOf(outer, step.kind === "literal" ? nameOf(step.step) : undefined);
    }, element),
  );
}

export function union(taints: readonly Taint[]): Taint {
  const whole = taints.find(isWhole);
  if (whole !== undefined) return whole;
  const members = new Map<string, Taint>();
  for (const taint of taints)
    for (const [name, member] of typeof taint === "object" ? taint : [])
      members.set(name, members.has(name) ? union([members.get(name) ?? false, member]) : member);
  return members.size > 0 && members;
}
