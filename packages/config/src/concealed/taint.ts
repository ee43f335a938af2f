import { asString } from "@landform/cty";
import { type Expression, type SplatExpression, type Traversal, type TraversalStep, traversalsIn } from "@landform/hcl";

/** Which parts of a value come from a secret: all, none, or some members by name. The name `*` stands for any element. */
export type Taint = boolean | ReadonlyMap<string, Taint>;

export type ResolveTaint = (traversal: Traversal) => Taint;

/** The taint of an expression's result, found without evaluating it. A function's result is tainted as a whole. `followsCalls` lets `sensitive()` taint too. */
export function taintOf(expression: Expression, resolve: ResolveTaint, followsCalls = false): Taint {
  const of = (inner: Expression): Taint => taintOf(inner, resolve, followsCalls);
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
      return collectionOf(union(expression.elements.map(of)));
    case "object":
      // A secret key marks the whole object.
      if (expression.items.some(({ key }) => key.literalName === undefined && of(key.expression) !== false))
        return true;
      return union(expression.items.map(({ key, value }) => objectOf([[key.literalName ?? "*", of(value)]])));
    case "for": {
      const collection = of(expression.collection);
      // A loop over a marked collection has its marks.
      if (collection === true) return true;
      const element = memberOf(collection, undefined);
      const inLoop: ResolveTaint = (each) =>
        each.root === expression.valueName ? afterSteps(element, each.steps) : resolve(each);
      if (expression.key && taintOf(expression.key, inLoop, followsCalls) !== false) return true;
      return collectionOf(taintOf(expression.value, inLoop, followsCalls));
    }
    case "call":
      if (expression.name === "nonsensitive") return false;
      if (expression.name === "sensitive" && followsCalls) return true;
      if (expression.name === "keys" && !expression.expandLast) return expression.args.map(of).includes(true);
      if (passingFunctions.has(expression.name) && !expression.expandLast) return union(expression.args.map(of));
      return expression.args.some((argument) => of(argument) !== false);
    case "template":
      return expression.parts.some((part) => of(part) !== false);
    default:
      return traversalsIn(expression).some((traversal) => resolve(traversal) !== false);
  }
}

/** Their result has the members of their arguments. */
const passingFunctions: ReadonlySet<string> = new Set(["try", "coalesce", "merge", "concat", "tolist", "tomap"]);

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
  if (typeof taint === "boolean") return taint;
  return union(name === undefined ? [...taint.values()] : [taint.get(name) ?? false, taint.get("*") ?? false]);
}

export function nameOf(step: TraversalStep | undefined): string | undefined {
  if (step?.kind === "attribute") return step.name;
  return step?.kind === "index" && step.key.kind === "known" && step.key.type.kind === "string"
    ? asString(step.key)
    : undefined;
}

function afterSplat(source: Taint, { steps }: SplatExpression["each"]): Taint {
  const element = typeof source === "boolean" ? source : (source.get("*") ?? source);
  return collectionOf(
    steps.reduce((outer, step) => {
      if (step.kind === "splat") return afterSplat(outer, step.each);
      return memberOf(outer, step.kind === "literal" ? nameOf(step.step) : undefined);
    }, element),
  );
}

export function union(taints: readonly Taint[]): Taint {
  if (taints.includes(true)) return true;
  const members = new Map<string, Taint>();
  for (const taint of taints)
    for (const [name, member] of typeof taint === "boolean" ? [] : taint)
      members.set(name, members.has(name) ? union([members.get(name) ?? false, member]) : member);
  return members.size > 0 && members;
}
