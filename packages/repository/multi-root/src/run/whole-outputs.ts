import { expressionsOf } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { type Expression, type Traversal, walkExpressions } from "@landform/hcl";
import { stateReaders } from "@landform/repository/states";

type Module = ModuleNode["module"];

/**
 * Whether a configuration uses the outputs of another state as a whole, as `keys` and `for_each` do, and not only one by
 * one. Its plan then depends on which outputs exist.
 */
export function usesWholeOutputs({ module, children }: ModuleNode): boolean {
  const locals = new Set([...module.locals.values()].map(({ expression }) => expression));
  let isUsed = false;
  for (const { expression } of expressionsOf(module)) {
    // A local value that is only an alias for the outputs does not count as a use. Its own uses do.
    const continued = new Set<Expression | undefined>(locals.has(expression) ? [expression] : []);
    walkExpressions(expression, (inner) => {
      continued.add(splitAttributeAccess(inner)?.from);
      isUsed ||= !continued.has(inner) && stepsLeftToSingleOutput(inner, module, []) > 0;
    });
  }
  return isUsed || [...children.values()].some(usesWholeOutputs);
}

/** For an attribute access, index or `lookup`: the expression that it selects from, and the number of steps. */
function splitAttributeAccess(
  expression: Expression,
): { readonly from: Expression; readonly steps: number } | undefined {
  if (expression.kind === "parentheses" || expression.kind === "templateWrap")
    return { from: expression.inner, steps: 0 };
  if (expression.kind === "relativeTraversal") return { from: expression.source, steps: expression.steps.length };
  if (expression.kind === "index") return { from: expression.collection, steps: 1 };
  const [first] = expression.kind === "call" && expression.name === "lookup" ? expression.args : [];
  return first && { from: first, steps: 1 };
}

/**
 * How many more attribute steps it takes from `expression` to a single remote output. Zero or less if none are needed.
 */
function stepsLeftToSingleOutput(expression: Expression, module: Module, inLocals: readonly string[]): number {
  const selected = splitAttributeAccess(expression);
  if (selected) return stepsLeftToSingleOutput(selected.from, module, inLocals) - selected.steps;
  if (expression.kind !== "traversal") return 0;
  const { root, steps } = expression.traversal;
  const first = nameAt(steps, 0);
  const second = nameAt(steps, 1);
  const local = root === "local" && !inLocals.includes(first) ? module.locals.get(first) : undefined;
  if (local) return stepsLeftToSingleOutput(local.expression, module, [...inLocals, first]) - (steps.length - 1);
  const block = root === "data" && stateReaders.has(first) && module.dataResources.get(`data.${first}.${second}`);
  if (!block) return 0;
  // A full reference has these steps: the type, the name, an instance key if repeated, `outputs`, and the output's
  // name.
  return ((block.count ?? block.forEach) ? 5 : 4) - steps.length;
}

function nameAt(steps: Traversal["steps"], index: number): string {
  const step = steps[index];
  return step?.kind === "attribute" ? step.name : "";
}
